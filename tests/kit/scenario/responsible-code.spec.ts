/**
 * A failure of lab 7c or 7d names the function that has the mistake, and says what was seen.
 *
 * Read next: service-hints.spec.ts.
 */
import {expect} from 'chai';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {stepsThatMatter} from '../../../harness/report/causal-steps';
import {findLab} from '../../../harness/scenario/labs';
import {registry} from '../../../harness/scenario/registry';
import {resultOf} from '../../../harness/scenario/results';
import {compileAll, layOver} from '../mutants/lay-over';
import {mutantsOf} from '../mutants/mutants-of';

/** `says` is matched against the claim, last steps, cause, hint and code, in that order. */
type Row = readonly [
  scenario: string, faulty: string, says: RegExp, edit: readonly [find: string, replace: string],
];

const LOADS_NOTHING = ['this.store.restore(data);', 'this.store = new KvStore();'] as const;
const ONLY_THE_CALLER = /Nothing in kv-server.ts calls KvStore.restore.* Code restore [^,]*$/;
const TAKE = 'this.raft.takeSnapshot(index, data);';
const REFUSE_ALL = 'this.refuseWaiters(() => true);';
const NOTE = 'session.serial, outcome}';
const SEND = '...this.open.request}';

const STORE: readonly Row[] = [
  ['operations-5', 'perform', /held "ab" before that write, and held "abc" after/,
    ["(this.read(key) ?? '') + operation.value", "operation.value + (this.read(key) ?? '')"]],
  ['operations-5', 'perform', /followed by the text/,
    ["(this.read(key) ?? '')", "this.read(key) ?? ''"]],
  ['operations-5', 'apply', /if apply performed it twice/,
    ['return outcome;', 'return this.perform(operation);']],
  ['operations-3', 'apply', /Another operation went wrong first.* serial unchanged/,
    [NOTE, 'session.serial + 1, outcome}']],
  ['retried', 'apply', /whose outcome is 1\. The retry got no entry/,
    [NOTE, 'session.serial, outcome: null}']],
  ['retried', 'apply', /under its clientId/, ['set(session.clientId', 'set(operation.key']],
  ['waiting-together', 'apply', /The retry got an entry/, ['return known;', 'return null;']],
  ['exact-snapshot', 'snapshot', /was saving the state/, ['[...this.values]', 'this.values']],
  ['exact-snapshot', 'restore', /Map must be built again/, ['new Map(values)', 'values']],
];

const SERVER: readonly Row[] = [
  ['snapshot-brings-it-back', 'restore', ONLY_THE_CALLER, LOADS_NOTHING],
  ['travels-with-a-snapshot', 'restore', ONLY_THE_CALLER, LOADS_NOTHING],
  ['any-outcome-in-a-snapshot', 'restore', /store that apply uses/,
    ['this.store.restore', 'new KvStore().restore']],
  ['odd-keys-in-a-snapshot', 'saveSnapshot', /is one string/,
    [TAKE, 'this.raft.takeSnapshot(index, JSON.stringify(data));']],
  ['exact-snapshot', 'saveSnapshot', /Which index/,
    [TAKE, 'this.raft.takeSnapshot(index - 1, data);']],
  ['exact-snapshot', 'apply', /No snapshot taken.* Does apply call/,
    ['this.saveSnapshot(index);', 'void 0;']],
  ['odd-keys-in-a-snapshot', 'saveSnapshot', /go on with the same store/,
    [TAKE, `${TAKE} this.store = new KvStore();`]],
  ['odd-keys-in-a-snapshot', 'restore', /with `data`/, ['.restore(data)', '.restore(index)']],
  ['operations-1', 'answerRead', /No entry has written/, ['.read(key)', ".read(key) ?? ''"]],
  ['exact-snapshot', 'saveSnapshot', /restoring this snapshot: \{"values":\{\}/,
    ['this.store.snapshot()', 'JSON.parse(JSON.stringify(this.store))']],
  ['no-limit', 'isSnapshotDue', /null counts as 0/, ['snapshotBytes === null || ', '']],
  ['operations-2', 'apply', /applied its entry at index 2/, ['term === term', 'term !== term']],
  ['operations-5', 'apply', /both pass that outcome on/, ['outcome} :', 'outcome: null} :']],
  ['operations-2', 'handleRequest', /not have the form/, ['submit(request)', 'submit(operation)']],
  ['retried', 'handleRequest', /did not answer the retry/,
    ['return respond({ok: true, outcome});', 'return;']],
  ['no-session', 'handleRequest', /leave every write to apply/,
    ['const place =', 'this.store.apply(request); const place =']],
  ['names-the-leader', 'refusal', /carry raft\.leaderId/, ['null : leaderId', 'null : null']],
  ['asked-again', 'leadershipEnded', /before it stepped down/,
    [REFUSE_ALL, `${REFUSE_ALL} this.store = new KvStore();`]],
  ['another-entry', 'leadershipEnded', /leadershipEnded ran at that moment/,
    [REFUSE_ALL, 'for (const one of this.waiters.values()) one.respond({ok: true, outcome: 1});']],
];

const CLIENT: readonly Row[] = [
  ['unreliable-one-key', 'receive', /KvResults.* no request since t=\d{1,4}ms/,
    ['this.refused(results.leaderHint)', 'this.wake()']],
  ['next-number', 'constructor', /counter start/, ['serial = 0', 'serial = 1']],
  ['outcomes-1', 'ask', /not all have the same serial/,
    [SEND, '...this.open.request, serial: ++this.serial}']],
  ['outcomes-1', 'ask', /the same clientId/, [SEND, "...this.open.request, clientId: 'C1'}"]],
  ['outcomes-1', 'perform', /sent no request for the get/, ['this.ask(this.asked);', '']],
  ['outcomes-8', 'append', /The test called append/, ["op: 'append'", "op: 'set'"]],
  ['never-gives-up', 'append', /Which `op`/, ["op: 'append'", "op: 'set'"]],
  ['outcomes-6', 'receive', /It got false/, ['(results.outcome)', '(results.outcome || null)']],
  ['refused', 'askNext', /last asked S1, S1/, ['(this.asked) + 1', '(this.asked)']],
  ['refused', 'receive', /1000ms after a refusal.* How long/,
    ['this.refused(results.leaderHint)', 'this.wake(() => this.askNext(), 1000)']],
  ['hears-nothing', 'askNext', /all went to S1/, ['(this.asked) + 1', '(this.asked)']],
  ['hears-nothing', 'ask', /Is the delay/, ['requestTimeoutMs);', 'requestTimeoutMs * 1000);']],
  ['stays', 'perform', /leave that choice alone/, ['this.ask(this.asked);', "this.ask('S1');"]],
  ['hints-again', 'receive', /change that choice/, ['(results.leaderHint)', "('S3')"]],
];

const ROWS_BY_FILE: Readonly<Record<string, readonly Row[]>> = {
  'kv-store': STORE, 'kv-server': SERVER, 'kv-client': CLIENT,
  'transport': [
    ['long-message', 'accept', /Which limit/,
      ['parts.frameBytesMax}', 'parts.queuedBytesMax}']],
    ['transport-closed', 'close', /Does close\(\) note/,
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
