/**
 * The failures of lab 7d choose their texts by what the run has shown.
 *
 * Read next: origins.long.spec.ts.
 */
import {expect} from 'chai';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {findLab} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';
import {resultOf} from '../../../../harness/scenario/results';
import {compileAll, layOver} from '../../mutants/lay-over';
import {mutantsOf} from '../../mutants/mutants-of';

/** The pattern is matched against the facts, cause, hint, code and stack. */
type Row = readonly [scenario: string, says: RegExp, ...edits: [find: string, replace: string][]];

const PUSH = 'this.inputs.push(input);';
const DELAY = 'Math.ceil(atMs - this.parts.now())';
const FRAMES = 'decoder.push(bytes).forEach(take)';
const FAILED = '() => { this.waiting = undefined; }';

const ROWS_BY_FILE: Readonly<Record<string, readonly Row[]>> = {
  'driver.ts': [
    ['driver-order', /"call 1" arrived at t=0ms, next after "a".* Stack $/,
      [PUSH, `if (input.kind !== 'call') ${PUSH}`]],
    ['driver-order', /from which end/, [PUSH, 'this.inputs.unshift(input);']],
    ['endless-load', /or was it dropped/, [PUSH, `if (input.callId !== 2) ${PUSH}`]],
    ['before-start', /t=0ms, before start/,
      ['void this.work(effects);', 'this.inputs = []; void this.work(effects);']],
    ['alarm-9', /delay of 5030ms.* equals the alarm's atMs/, [DELAY, 'atMs']],
    ['alarm-1', /delay of 60ms.* ends after the alarm/, [DELAY, `2 * ${DELAY}`]],
    ['alarm-1', /That delay is right/, ["this.take({kind: 'timer'})", 'void 0']],
    ['alarm-3', /has no timeout running/, ['(atMs === null)', '(atMs === null || this.alarm)']],
    ['alarm-4', /keeps its timeout for t=80ms/,
      ['this.arm(effect.atMs);', 'if (!this.alarm) this.arm(effect.atMs);']],
    ['long-queue', /took other inputs while/,
      ['if (this.isDue()) this', 'if (this.isDue() && this.isIdle) this'], ['max(0', 'max(1']],
    ['driver-order', /unchanged\? Code/, ['append(effect.record)', 'append(effect)']],
    ['synced-first-8', /Does each rewrite/, ['rewrite(effect.records)', 'rewrite([])']],
    ['failing-disk-3', /promise of disk\.rewrite\?/, ['this.parts.failed(error);', '']],
    ['failing-disk-1', /remember that it has called/,
      ['this.stop();', 'this.stop(); this.parts.failed(error);']],
  ],
  'transport.ts': [
    ['transport-pieces', /together with the introduction.* go on after.* Stack $/,
      [FRAMES, 'decoder.push(bytes).slice(0, from ? 99 : 1).forEach(take)']],
    ['transport-pieces', /lost only falsy/, ["if ('message' in frame) {", 'if (frame.message) {']],
    ['transport-pieces', /It delivered later messages/,
      ["if ('message' in frame) {", 'if (!Array.isArray(frame.message)) {']],
    ['introduction-1', /was right to close/, [' || isRefused) return', ') return']],
    ['restarted', /^tries to open.*,last received 9 from S1.* tries again\?/, [FAILED, '() => 0']],
    ['restarted', /Hint Does each connection have its own sender/,
      ['deliver(from, frame.message)', 'deliver(from, frame)']],
    ['transport-faults', /Hint Can a new message overtake/,
      ['waiting.push(frame)', 'waiting.splice(1, 0, frame)']],
    ['transport-never-gives-up', /What grows with each failed attempt/,
      [FAILED, '() => { if (this.triedAtMs < 1000) this.waiting = undefined; }']],
    ['slow-reader', /bytesQueued falls/,
      ['this.connection.bytesQueued', '(this.waitingBytes += frame.length)']],
  ],
};

describe('a failure of lab 7d', () => {
  const host = new InProcessHost();
  const mutants = Object.entries(ROWS_BY_FILE).flatMap(([file, rows]) =>
    rows.flatMap(([scenario, says, ...edits], n) => mutantsOf(7, file, {
      [`hint-${file.slice(0, -3)}-${n}`]: {mistake: '', edits, caughtBy: [scenario], says},
    })));
  before(() => compileAll(mutants));
  after(() => host.close());

  for (const mutant of mutants) {
    it(`says ${mutant.says.source}`, async () => {
      const definition = registry.find(findLab('7'), mutant.caughtBy[0]!);
      const {shown} = await resultOf(definition, {subject: layOver(mutant), host, explain: false});
      const {facts = [], origin, hint, places = [], stack = []} = shown.failure!.parts;
      const text = `${facts.map(({what}) => what).join()} Cause ${origin?.text} Hint ${hint} ` +
        `Code ${places.join()} Stack ${stack.join()}`;

      expect(text, text).to.match(mutant.says);
    });
  }
});
