/**
 * Mistakes that cost no points: the comments of a lab do not rule them out, so a scenario for them
 * would refuse correct work. They show in a real cluster that is busy, or has run for long.
 *
 * Read next: lay-over.ts.
 */
import {expect} from 'chai';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {Watchdog} from '../../../harness/host/limits/watchdog';
import type {ScenarioDefinition} from '../../../harness/scenario/definition';
import {resultOf} from '../../../harness/scenario/results';
import {findSubject} from '../../../harness/scenario/subject';
import {DriverStory} from '../../7-kv/d-driver';
import {expectNothing} from '../../7-kv/d-rule';
import type {Rule} from '../../7-kv/d-rule';
import {append, arm, result, send, sync} from '../../7-kv/d-words';
import {expectFewSnapshots} from '../../7-kv/long-life';
import {layOver} from './lay-over';
import type {Mutant} from './mutant';

const RECORD_ENTRIES = 150_000;

const IN_THE_BATCH: Rule = {
  id: 'driver-does-not-wait-for-the-batch',
  rule: 'what rests on nothing new does not wait for the rest of the batch',
  why: 'A batch may be long. A leader that is silent meanwhile is replaced.',
  hint: 'What lets out the heartbeat: the end of its own step, or the end of the batch?',
};

const SLEEPS: Rule = {
  id: 'driver-sleeps-without-an-alarm',
  rule: 'a driver without an alarm sets no timer',
  why: 'A server that has nothing to do should cost nothing.',
};

interface LongWork {
  readonly title: string;
  readonly mutant: Mutant;
  readonly options?: Partial<ScenarioDefinition['options']>;
  readonly body: ScenarioDefinition['body'];
}

const works: readonly LongWork[] = [{
  title: 'a heartbeat leaves in the middle of a long batch of reads',
  mutant: {
    id: 'd-lets-out-behind-the-batch', lab: 7, file: 'driver.ts',
    mistake: 'lets nothing out before a whole batch is done, however long that is',
    edits: [
      {find: 'if (this.mustSync) this.held.push(effect);\n          else this.letOut(effect);',
        replace: 'this.held.push(effect);'},
      {find: 'if (this.mustSync && !this.isOver) await this.save(() => this.parts.disk.sync());',
        replace: 'if (this.isOver) return;\n' +
          '    await this.save(async () => { if (this.mustSync) await this.parts.disk.sync(); });'},
    ],
    caughtBy: [],
    says: /^The driver sent "heartbeat" 400ms after its step/,
  },
  body: async scene => {
    const timers = [[send('heartbeat')]];
    const driver = new DriverStory(scene, {syncMs: 30, stepMs: 2, timers}).start(arm(20));
    driver.call(callId => [append('entry'), sync, result(callId)]);
    await driver.pass(25);
    for (let n = 0; n < 200; n++) driver.call(callId => [result(callId)]);
    await driver.pass(500);
    const record = await driver.record();
    const wanted = record.events.find(event => event.kind === 'stepped' && event.name === 'timer');
    const n = record.events.findIndex(event => event.kind === 'send');
    const lateMs = (record.events[n]?.atMs ?? Infinity) - (wanted?.atMs ?? 0);
    await expectNothing(scene, 'S1', lateMs === 0 ? undefined
      : record.found(IN_THE_BATCH, `The driver sent "heartbeat" ${lateMs}ms after its step`, n));
  },
}, {
  title: 'a record with 150,000 entries is read back',
  mutant: {
    id: 'a-one-call-for-all', lab: 7, file: 'persistence.ts',
    mistake: 'puts back all entries of a record in one call, which takes no more than some 120,000',
    edits: [{
      find: 'for (const entry of record.entries) entries.push(entry);',
      replace: 'entries.push(...record.entries);',
    }],
    caughtBy: [],
    says: /threw RangeError: .*f\(\.\.\.list\).*persistence\.ts:\d+/,
  },
  options: {servers: 1, initial: {S1: {log: '1 '.repeat(RECORD_ENTRIES)}}},
  body: async ({cluster}) => {
    expect(await cluster.one('new', {servers: 1})).to.equal(RECORD_ENTRIES + 2);
  },
}, {
  title: 'many entries that are applied in a row need few snapshots',
  mutant: {
    id: 'c-saves-at-each-entry-in-a-row', lab: 7, file: 'kv-server.ts',
    mistake: 'hands over its state for each entry until the disk has been written',
    edits: [{
      find: 'snapshotBytes === null || storedBytes === this.storedAtSnapshot',
      replace: 'snapshotBytes === null',
    }],
    caughtBy: [],
    says: /^Too many snapshots: 300, at most 100/,
  },
  body: expectFewSnapshots,
}, {
  title: 'a driver without an alarm sleeps',
  mutant: {
    id: 'd-polls-without-an-alarm', lab: 7, file: 'driver.ts',
    mistake: 'looks at its clock every millisecond though no alarm is set',
    edits: [{find: '    if (atMs === null) return;\n', replace: ''}],
    caughtBy: [],
    says: /^Too many timers: \d+, at most 3/,
  },
  body: async scene => {
    let timers = 0;
    scene.world.observe({
      effect: (_box, effect) => { if (effect.kind === 'arm' && effect.atMs !== null) timers++; },
    });
    await new DriverStory(scene).start(arm(null)).pass(300);
    await expectNothing(scene, 'S1', timers <= 3 ? undefined : {
      rule: SLEEPS, what: '', cost: `Too many timers: ${timers}, at most 3 allowed for 300ms ` +
        'without an alarm.', facts: [],
    });
  },
}];

describe('mutants that cost no points', () => {
  const host = new InProcessHost({watchdog: Watchdog.start()});
  after(() => host.close());

  for (const {title, mutant, options, body} of works) {
    const definition: ScenarioDefinition = {
      lab: 7, labName: 'any', section: '§5', group: 'any', title, name: 'any', points: 1,
      seeds: [1], options: {points: 1, ...options}, body,
    };

    it(title, async () => {
      const {shown} = await resultOf(definition, {subject: findSubject('reference'), host});
      expect(shown.failure?.parts.claim ?? 'nothing failed').to.equal('nothing failed');
    });

    it(`${mutant.id}: ${mutant.mistake}`, async () => {
      const result = await resultOf(definition, {subject: layOver(mutant), host});
      expect(result.shown.failure?.parts.claim).to.match(mutant.says);
    });
  }
});
