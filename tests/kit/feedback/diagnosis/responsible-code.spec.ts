/**
 * A failure of lab 7c or 7d names the function that has the mistake, and says what was seen.
 *
 * Read next: service-hints.spec.ts.
 */
import {expect} from 'chai';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {stepsThatMatter} from '../../../../harness/feedback/failure/causal-steps';
import {findLab} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';
import {resultOf} from '../../../../harness/scenario/results';
import {compileAll, layOver} from '../../mutants/lay-over';
import {mutantsOf} from '../../mutants/mutants-of';

/** `says` is matched against the claim, last steps, cause, hint and code, in that order. */
type Row = readonly [
  scenario: string, faulty: string, says: RegExp, edit: readonly [find: string, replace: string],
];

const SERVER: readonly Row[] = [
  ['no-limit', 'isSnapshotDue', /null counts as 0/, ['snapshotBytes === null || ', '']],
  ['names-the-leader', 'refusal', /carry raft\.leaderId/, ['null : leaderId', 'null : null']],
];

const CLIENT: readonly Row[] = [
  ['next-number', 'constructor', /counter start/, ['serial = 0', 'serial = 1']],
  ['outcomes-8', 'append', /The test called append/, ["op: 'append'", "op: 'set'"]],
  ['stays', 'perform', /reset that choice/, ['this.ask(this.asked);', "this.ask('S1');"]],
  ['hints-again', 'receive', /change that choice/, ['(results.leaderHint)', "('S3')"]],
];

const ROWS_BY_FILE: Readonly<Record<string, readonly Row[]>> = {
  'kv-server': SERVER, 'kv-client': CLIENT,
  'transport': [
    ['long-message', 'accept', /Which limit/,
      ['parts.frameBytesMax}', 'parts.queuedBytesMax}']],
    ['transport-closed', 'close', /Does close\(\) record/,
      ['this.isClosed = true;\n    for', 'for']],
    ['transport-arrives', 'send', /order was wrong before/,
      ['waiting.push(frame)', 'waiting.splice(1, 0, frame)']],
    ['transport-arrives', 'accept', /accept every other server/,
      ['isRefused = from ===', 'isRefused = from !==']],
    ['piled-up-2', 'send', /bytesQueued instead/, ['this.connection.bytesQueued', '0']],
  ],
  'driver': [
    ['failing-disk-3', 'stop', /after a failed rewrite/, ['this.isOver = true;', '']],
    ['alarm-2', 'step', /erases the new one/, ['machine.step(input));',
      "machine.step(input)); if (input.kind === 'timer') this.arm(null);"]],
    ['slow-disk', 'carryOut', /still held when a rewrite resolved/,
      ['this.save(() => disk.rewrite(effect.records));',
        'disk.rewrite(effect.records); this.mustSync = false;']],
    ['before-start', 'constructor', /initial values/,
      ['private isIdle = false', 'private isIdle = true']],
    ['driver-order', 'take', /only the order is wrong/, ['inputs.push(', 'inputs.unshift(']],
    ['driver-order', 'step', /no input at all/, ["if (input.kind === 'timer') {", '{']],
    ['driver-order', 'carryOut', /effects that follow a `sync`/,
      ['||= this.hasUnsynced;', '||= this.hasUnsynced; return;']],
  ],
};

describe('the code that a failure of lab 7c or 7d names', () => {
  const host = new InProcessHost();
  const cases = Object.entries(ROWS_BY_FILE).flatMap(([file, rows]) =>
    rows.map(([scenario, faulty, says, edit], n) => {
      const [mutant] = mutantsOf(7, `${file}.ts`, {
        [`responsible-${file}-${n}`]: {mistake: '', edits: [edit], caughtBy: [], says},
      });
      return {mutant: mutant!, file, scenario, faulty, says};
    }));
  before(() => compileAll(cases.map(({mutant}) => mutant)));
  after(() => host.close());

  for (const {mutant, file, scenario, faulty, says} of cases) {
    it(`includes ${file}.${faulty} in ${scenario}, with ${says.source}`, async () => {
      const definition = registry.find(findLab('7'), scenario);
      const {failure} = (await resultOf(definition, {subject: layOver(mutant), host})).shown;
      const {claim, origin, hint, places = []} = failure!.parts;
      const steps = stepsThatMatter(failure!, 8).map(({text}) => text).join();
      const text = `${claim} ${steps} Cause ${origin?.text} Hint ${hint} Code ${places.join()}`;

      expect(text, text).to.match(says);
      expect(places.join()).to.include(`${faulty} (skeleton/${file}.ts`);
    });
  }
});
