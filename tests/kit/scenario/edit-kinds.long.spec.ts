/**
 * Trial edits repair wrong conditions, a wrong order and missing bounds, also behind a loop or a
 * long test.
 *
 * Read next: repair.long.spec.ts, for exchanges and missing statements.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import type {Edit} from '../../../harness/host/edits/function-edits';
import {root} from '../../../harness/host/register.js';
import {Watchdog} from '../../../harness/host/watchdog';
import {lineOf} from '../host/broken-subject';
import {fixFirstFor} from '../mutants/made/named-first';
import {isRepairedBy} from './proposed-edits';

const COORDINATOR = 'mapreduce/coordinator.ts';
const FREES = 'workers[worker] = null;\n  handOut(coordinator);';

const REPAIRS: readonly (readonly [
  mistake: string, kind: Edit['kind'], lab: string, test: string,
  file: string, right: string, wrong: string,
])[] = [
  [
    'a condition that is never true', 'condition', '7d', 'transport-opening',
    'transport.ts', 'if (link === undefined)', 'if (link === null)',
  ],
  [
    'a missing clause', 'clause', '10', 'idle-starts-again',
    COORDINATOR, 'task === null || task.isOverdue', 'task.isOverdue',
  ],
  [
    'a wrong order', 'move', '10', 'one-worker',
    COORDINATOR, FREES, 'handOut(coordinator);\n  workers[worker] = null;',
  ],
  [
    'an else too many', 'exchange', '7a', 'told-7',
    'persistence.ts', 'if (log !== undefined) this.disk', 'else if (log !== undefined) this.disk',
  ],
  [
    'a missing bound', 'adjustment', '2', 'oversize-split-1',
    'framing.ts', 'Math.min(this.bytesToSkip, chunk.length)', 'chunk.length',
  ],
  [
    'a variable in place of a constant', 'exchange', '10', 'two-are-late',
    COORDINATOR, '< TASK_TIMEOUT_MS', '< nowMs',
  ],
  [
    'a count that begins at the wrong number', 'exchange', '6', 'read-majority',
    'reads.ts', 'let followers = 0;', 'let followers = 1;',
  ],
  [
    'a flag with the wrong value', 'reversal', '7d', 'failing-disk-1',
    'driver.ts', 'this.isOver = true;', 'this.isOver = false;',
  ],
  [
    'a list that nothing fills', 'loose end', '6', 'read',
    'reads.ts', 'for (const read of this.confirming) this.confirmed.push(read);', '',
  ],
  [
    'a function that nothing calls', 'loose end', '10', 'late-reduce',
    COORDINATOR, 'endPhase(coordinator, kind);', '',
  ],
  [
    'a cluster that is silent until its deadline', 'insertion', '6', 're-election',
    'timing.ts', 'start(): void {\n    this.electionTimerReset();', 'start(): void {',
  ],
  [
    'a change that is noticed in one direction only', 'exchange', '6', 'catch-up',
    'timing.ts', 'sentFrom !== nextIndex[from]', 'sentFrom < nextIndex[from]',
  ],
  [
    'a result that is not kept', 'exchange', '6', 'read-new-leader',
    'reads.ts', 'this.firstIndexOfTerm = this.server', 'this.server',
  ],
  [
    'a slip that only a long test shows', 'removal', '6', 'speed',
    'timing.ts', '(!this.isWaitingFor(follower))', '(this.isWaitingFor(follower))',
  ],
];

function withMistake(file: string, right: string, wrong: string): string {
  const text = fs.readFileSync(path.join(root, 'reference', file), 'utf8');
  expect(text.split(right), right).to.have.lengthOf(2);
  return text.replace(right, wrong);
}

describe('the kinds of trial edit', () => {
  let watchdog: Watchdog;
  before(() => { watchdog = Watchdog.start()!; });
  after(() => watchdog.stop());

  for (const [mistake, kind, lab, test, file, right, wrong] of REPAIRS) {
    it(`repair ${mistake}`, async () => {
      const line = lineOf(file, right.split('\n')[0]!);
      const isStuck = kind === 'condition';
      const isNear = (edit: Edit): boolean => edit.kind === kind && Math.abs(edit.line! - line) < 2;
      const text = withMistake(file, right, wrong);

      expect(await isRepairedBy({file, text, line, lab, test, isStuck}, isNear, watchdog))
        .to.equal(true);
    });
  }

  it('put back a statement that awaits', async () => {
    const [file, call] = ['driver.ts', 'carryOut(first);'];
    const text = withMistake(file, `${call}\n    await this.sync();`, call);
    const mistake = {file, text, line: lineOf(file, call), lab: '7d', test: 'boots-alone'};

    expect(await isRepairedBy(mistake, edit => edit.text.includes('await this.sync()'), watchdog))
      .to.equal(true);
  });

  it('give the last line of a block for a statement at its end', async () => {
    const [file, forgotten] = ['driver.ts', '    this.isIdle = true;\n'];
    const line = lineOf(file, forgotten.trim());
    const mistake = {file, text: withMistake(file, forgotten, ''), line: line - 1, lab: '7d'};
    const isAtEnd = (edit: Edit): boolean =>
      edit.text.includes('isIdle = true') && edit.line === line - 1;

    expect(await isRepairedBy({...mistake, test: 'one-at-a-time'}, isAtEnd, watchdog))
      .to.equal(true);
  });

  it('put a statement before the return that skips it', async () => {
    const [file, note] = ['driver.ts', 'this.isOver = true;'];
    const text = withMistake(file, note, `if (!this.isIdle) return;\n    ${note}`);
    const mistake = {file, text, line: lineOf(file, note), lab: '7d', test: 'failing-disk-1'};
    const isCopy = ({kind, text: added}: Edit): boolean =>
      kind === 'insertion' && added.includes(note);

    expect(await isRepairedBy(mistake, isCopy, watchdog)).to.equal(true);
  });

  it('do not overwrite the id of a client, which would hide a missing check', async () => {
    const file = 'kv-client.ts';
    const text = withMistake(file, ' || results.serial !== open.request.serial', '');
    const target = lineOf(file, 'this.asked = from;');
    const overwrites: string[] = [];
    const note = ({text: added, line, at, until}: Edit): boolean => {
      const isTarget = added === ' clientId' && line === target && until === at + 'asked'.length;
      if (isTarget || added.includes('this.clientId = ')) overwrites.push(`${line}:${added}`);
      return false;
    };
    const line = lineOf(file, 'if (results.clientId !== clientId)');
    await isRepairedBy({file, text, line, lab: '7c', test: 'over-is-over'}, note, watchdog);

    expect(overwrites).to.deep.equal([]);
  });

  const MASKS = [
    [
      'put the result of a push into a counter', '6', 'read', 'reads.ts', 'this.round++;',
      'this.queued.push(', /= this\.queued\.push/,
    ],
    [
      'make a delay negative', '7d', 'any-machine', 'driver.ts', '      this.arm(null);',
      'setTimeout(', /now\(\)\) - \(atMs/,
    ],
    [
      'put the clock into a counter', '6', 'read', 'reads.ts', 'this.round++;',
      'this.round++;', /Date/,
    ],
  ] as const;
  for (const [mask, lab, test, file, forgotten, near, pattern] of MASKS) {
    it(`do not ${mask}, which would hide a mistake`, async () => {
      const text = withMistake(file, forgotten, '');
      const mistake = {file, text, line: lineOf(file, near), lab, test};
      const proposed: string[] = [];
      const isMask = (edit: Edit): boolean => {
        proposed.push(edit.text);
        return pattern.test(edit.text);
      };

      expect(await isRepairedBy(mistake, isMask, watchdog)).to.equal(false);
      expect(proposed.length).to.be.above(0);
      expect(proposed.filter(one => pattern.test(one))).to.deep.equal([]);
    });
  }

  const SEARCHES = [
    [
      'a field that a late message lowers', '9', 'paxos/paxos.ts', 'receiveRefused',
      'Math.max(server.state.refusedFor, promised)', 'promised',
    ],
    [
      'an argument that makes a message malformed', '11', 'shards/mover.ts', 'moveShard',
      'install(to, shard,', 'install(to, number,',
    ],
    [
      'a mistake whose repair makes a failed test much longer', '11', 'shards/mover.ts',
      'moveShard', 'freeze(from, shard, number)', 'freeze(from, shard, shard)',
    ],
    [
      'a helper that keeps a loop going', '2', 'framing.ts', 'skip',
      'Math.min(this.bytesToSkip, chunk.length)', 'Math.max(this.bytesToSkip, chunk.length)',
    ],
    [
      'a guard that lets nothing through, and that no edit repairs', '7d', 'transport.ts', 'send',
      'this.waiting === undefined || this.waitingBytes > queuedBytesMax', 'queuedBytesMax',
    ],
  ] as const;
  for (const [mistake, lab, file, inside, right, wrong] of SEARCHES) {
    it(`lead to the line of ${mistake}`, async () => {
      const text = withMistake(file, right, wrong);
      const {named} = await fixFirstFor({file, text}, lab, watchdog);

      expect([named?.place.split(' ')[0], named?.isUnsure]).to.deep.equal([inside, undefined]);
      expect(named?.remark).to.include(`Look near line ${lineOf(file, right)}.`);
    });
  }
});
