/**
 * The cause, the hint and the code of a failure in labs 7c and 7d follow what the run showed.
 *
 * Read next: tests/7-kv/d-driver-rules.ts and tests/7-kv/d-transport-rules.ts.
 */
import {expect} from 'chai';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {findLab} from '../../../harness/scenario/labs';
import {registry} from '../../../harness/scenario/registry';
import {resultOf} from '../../../harness/scenario/results';
import {compileAll, layOver} from '../mutants/lay-over';
import {mutantsOf} from '../mutants/mutants-of';

/** `says` is matched against the reason, the cause and the hint, in that order. */
type Row = readonly [
  mistake: string, scenario: string, edit: readonly [find: string, replace: string],
  code: string | undefined, says: RegExp,
];

const ADDS_NOW = ['this.arm(effect.atMs)', 'this.arm(this.parts.now() + effect.atMs)'] as const;
const TRIED_AT_0 = ['triedAtMs = -Infinity', 'triedAtMs = 0'] as const;
const HOLDS_TOO = ['else this.letOut(effect)', 'this.letOut(effect)'] as const;
const ONE_BATCH = ['while (this.inputs.length', 'if (this.inputs.length'] as const;

const DRIVER: readonly Row[] = [
  ['adds the time to an alarm', 'alarm-1', ADDS_NOW,
    'carryOut', /delay of \d{12,}ms to setTimeout, which equals the alarm's atMs\. Node/],
  ['adds the time to an alarm', 'former-alarm', ADDS_NOW, 'carryOut', /equals the alarm's atMs/],
  ['passes atMs as the delay', 'alarm-9', ['atMs - this.parts.now()', 'atMs'],
    'arm', /delay of 5030ms to setTimeout, which equals the alarm's atMs\. atMs is/],
  ['sets no timeout', 'former-alarm', ['this.arm(effect.atMs);', ''],
    'carryOut', /never called setTimeout/],
  ['gives up after an early timeout', 'alarm-7', ['else this.arm(atMs);', ''],
    'arm', /ended at t=30ms, when parts\.now\(\) was still 15ms before the alarm/],
  ['never rings', 'former-alarm', ["this.take({kind: 'timer'})", 'void 0'],
    'step', /If simpler tests of the timer fail too/],
  ['holds no answers', 'driver-order',
    ['if (this.mustSync) this.held', "if (this.mustSync && effect.kind === 'send') this.held"],
    'carryOut', /send "2" to S2, still had to wait for the disk/],
  ['lets effects out backwards', 'driver-order', ['of leaving)', 'of leaving.reverse())'],
    'sync', /had saved every record before send "2" to S2/],
  ['keeps effects that have left', 'driver-order', ['    this.held = [];\n', ''],
    'sync', /left when sync 1 resolved, and again when sync 2 resolved/],
  ['also sends what it holds', 'driver-order', HOLDS_TOO, 'carryOut', /first left at t=0ms/],
  ['also sends what it holds', 'call-in-answer', HOLDS_TOO,
    'carryOut', /answered call 1 a second time, and the test makes/],
  ['holds the wrong effects', 'driver-order',
    ['if (this.mustSync) this.held', 'if (!this.mustSync) this.held'],
    'carryOut', /Only the later effect had to wait/],
  ['ignores a null alarm', 'alarm-5',
    ['this.arm(effect.atMs)', 'if (effect.atMs) this.arm(effect.atMs)'],
    'carryOut', /"a" had switched the alarm off at t=20ms/],
  ['never answers', 'driver-order', ['else this.parts.answer(effect.callId, effect.value);', ''],
    'letOut', /never called parts\.answer/],
  ['answers without the value', 'driver-order', ['effect.value', 'null'],
    'letOut', /called parts\.answer\(1, null\)\. No effect/],
  ['takes only one batch', 'one-at-a-time', ONE_BATCH,
    'step', /"call 1" arrived at t=1ms, while the driver was busy/],
  ['takes only one batch', 'call-in-answer', ONE_BATCH, 'step', /from within parts\.answer/],
  ['stays idle at work', 'one-at-a-time', ['    this.isIdle = false;\n', ''],
    undefined, /is it set before the first `await`/],
  ['ignores the boot', 'driver-order', ['this.work(effects)', 'this.work([])'],
    'start', /none of the writes and messages that start\(\) was given/],
  ['ignores a rewrite', 'synced-first-8',
    ['await this.save(() => disk.rewrite(effect.records));', ''],
    'carryOut', /never called disk\.rewrite/],
  ['goes on after a disk error', 'failing-disk-1', ['    this.stop();\n', ''],
    'fail', /called parts\.failed at t=10ms, but it went on/],
  ['reports no disk error', 'failing-disk-1',
    ['this.parts.failed(error)', 'if (!this.isOver) this.parts.failed(error)'],
    'fail', /even if it has just stopped the driver/],
  ['sends after stop()', 'after-stop',
    ['Leaving): void {\n    if (this.isOver) return;', 'Leaving): void {'],
    'sync', /stop\(\) was called at t=5ms, while disk\.sync was running/],
];

const TRANSPORT: readonly Row[] = [
  ['pauses before its first attempt', 'transport-arrives', TRIED_AT_0,
    'tryToOpen', /sockets\.connect was never called for S2\..* starts near 0/],
  ['pauses before its first attempt', 'transport-opening', TRIED_AT_0,
    'tryToOpen', /sockets\.connect was not called for S2 until t=\d+ms/],
  ['never pauses', 'paced-1', ['    this.triedAtMs = nowMs;\n', ''],
    'tryToOpen', /at t=0ms and at t=5ms, although reconnectMs is 50/],
  ['pauses after each message', 'reached-again-1',
    ['< reconnectMs) return;', '< reconnectMs) return void (this.triedAtMs = nowMs);'],
    'tryToOpen', /and not from the last message/],
  ['keeps no message', 'transport-arrives', ['    this.waiting.push(frame);\n', ''],
    'tryToOpen', /at t=0ms, and sockets\.connect was called at t=0ms/],
  ['writes only to a full queue', 'transport-wire', ['bytesQueued <=', 'bytesQueued >'],
    'send', /after the introduction was written/],
  ['counts messages for bytes', 'piled-up-2', ['+= frame.length', '+= 1'],
    'send', /^Opening a connection can take a long.* length in bytes of each waiting frame/],
  ['does not listen', 'transport-arrives',
    ['parts.sockets.listen(connection => this.accept(connection));', ''],
    'constructor', /S2 accepted no connection from S1/],
  ['writes no introduction', 'transport-arrives', ['[encodeFrame({...introduction})]', '[]'],
    'tryToOpen', /S1 began its connection to S2 with .* before any message/],
  ['repeats its introduction', 'transport-arrives',
    ['this.waiting.push(frame)', 'this.waiting.push(this.waiting[0], frame)'],
    'send', /wrote its introduction after the first frame/],
  ['forgets its links', 'transport-arrives', ['this.links.get(to)', 'undefined'],
    'send', /on 8 connections/],
  ['delivers under its own name', 'transport-pieces',
    ['deliver(from, frame', 'deliver(this.parts.self, frame'], 'accept', /its sender was S2/],
  ['hangs up at a bad frame', 'bad-frame-1',
    ["} else if ('message' in frame)", "} else if ('error' in frame) connection.close(); else"],
    'accept', /one that has an `error`/],
  ['delivers the frame', 'transport-pieces', ['from, frame.message)', 'from, frame)'],
    'accept', /wrapped in an object/],
  ['delivers the introduction', 'transport-pieces', ["} else if ('message'", "} if ('message'"],
    'accept', /That is the introduction of S2/],
];

const ROWS_BY_FILE: Readonly<Record<string, readonly Row[]>> = {
  'driver': DRIVER,
  'transport': TRANSPORT,
  'kv-server': [
    ['waits for too large a disk', 'saved-again', ['2 * this.snap', '200 * this.snap'],
      'isSnapshotDue', /which two numbers does it compare/],
  ],
  'kv-store': [
  ],
  'kv-client': [
  ],
};

describe('the advice for a mistake in the service or the runtime', () => {
  const host = new InProcessHost();
  const cases = Object.entries(ROWS_BY_FILE).flatMap(([file, rows]) =>
    rows.map(([mistake, scenario, edit, code, says], n) => {
      const [mutant] = mutantsOf(7, `${file}.ts`, {
        [`advice-${file}-${n}`]: {mistake, edits: [edit], caughtBy: [], says},
      });
      return {title: `fits a ${file} that ${mistake}`, mutant: mutant!, scenario, code, says};
    }));
  before(() => compileAll(cases.map(({mutant}) => mutant)));
  after(() => host.close());

  for (const {title, mutant, scenario, code, says} of cases) {
    it(`${title}, in ${scenario}`, async () => {
      const definition = registry.find(findLab('7'), scenario);
      const {shown} = await resultOf(definition, {subject: layOver(mutant), host, explain: false});
      const {claim, why, origin, hint, places} = shown.failure!.parts;

      expect([why?.text, origin?.text, hint].join(' '), claim).to.match(says);
      expect(places?.[0]?.split(' ')[0]).to.equal(code);
    });
  }
});
