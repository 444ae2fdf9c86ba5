/**
 * Timers that multiply are stopped at their line, and an endless loop is waited for only once.
 *
 * Read next: harness/host/timer-chains.ts; harness/host/loop-guard.ts.
 */
import {expect} from 'chai';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {LoopGuard} from '../../../harness/host/loop-guard';
import type {LoopGuards} from '../../../harness/host/module-loader';
import {Reach} from '../../../harness/host/reach';
import {Watchdog} from '../../../harness/host/watchdog';
import {LabFailure} from '../../../harness/world/lab-failure';
import type {FailureParts} from '../../../harness/world/lab-failure';
import {StudentBoxes} from './student-boxes';

type Row = readonly [what: string, code: string];

/** The failure must name the line that ends with `// here`. */
const MULTIPLYING: readonly Row[] = [
  ['a timeout that is set twice', `
    const ask = () => {
      send();
      for (const ms of [20, 30]) setTimeout(ask, ms); // here
    };
    ask();`],
  ['an interval that is never cleared', `
    setInterval(() => {
      setInterval(send, 50); // here
    }, 10);`],
  ['a loop that is started again and again', `
    const beat = async () => {
      for (;;) {
        send();
        await new Promise(done => setTimeout(done, 50)); // here
      }
    };
    setInterval(beat, 10);`],
];

const CORRECT: readonly Row[] = [
  ['old timers that ring and do nothing', 'setInterval(() => setTimeout(() => 0, 500), 1);'],
  ['timers that answer once', 'for (let n = 0; n < 500; n++) setTimeout(send, 100 + n);'],
  ['timers that only look', 'for (let n = 0; n < 50; n++) setInterval(() => 0, 100);'],
  ['slow chains among fast ones', `
    for (let n = 0; n < 8; n++) for (const ms of [10, 400]) setInterval(send, ms);`],
  ['a timeout for each heartbeat', `
    setInterval(() => { send(); setTimeout(() => 0, 900); }, 2);`],
];

const ENDLESS: readonly Row[] = [
  ['without braces', 'for (let n = 0; n !== given; n++) Math.sqrt(n);'],
  ['that catches everything', `
    for (let n = 0; n !== given; n++) {
      try { for (const one of [1, 2]) Math.sqrt(one); } catch { continue; }
    }`],
];

const program = (code: string): string => `export function work(context, given) {
  const send = () => context.send('S2', 'hello');${code}\n}`;

async function failureOf(act: () => Promise<unknown>): Promise<FailureParts | undefined> {
  try {
    await act();
    return undefined;
  } catch (error) {
    if (error instanceof LabFailure) return error.parts;
    throw error;
  }
}

describe('timers', () => {
  const host = new InProcessHost();
  after(() => host.close());
  const run = (what: string, text: string): Promise<FailureParts | undefined> => {
    const boxes = new StudentBoxes({host, id: what.replaceAll(' ', '-'), text, servers: 2});
    return failureOf(() => boxes.call('S1', 'work').then(() => boxes.runFor(1_200)));
  };

  for (const [what, code] of MULTIPLYING) {
    it(`are stopped at the line that sets them: ${what}`, async () => {
      const text = program(code);
      const line = text.split('\n').findIndex(one => one.endsWith('// here')) + 1;
      const failure = await run(what, text);
      expect(failure?.rule).to.equal('timers-do-not-multiply');
      expect(failure?.claim).to.include(`(skeleton/student.ts:${line})`);
    });
  }

  for (const [what, code] of CORRECT) {
    it(`are left alone: ${what}`, async () => {
      expect(await run(what, program(code))).to.equal(undefined);
    });
  }
});

describe('an endless loop', () => {
  for (const [what, code] of ENDLESS) {
    it(`is waited for once, and may still end in other tests: ${what}`, async () => {
      const watchdog = Watchdog.start(50);
      const host = new InProcessHost({watchdog});
      const id = what.replaceAll(' ', '-');
      const work = (turns: number): Promise<FailureParts | undefined> => failureOf(() =>
        new StudentBoxes({host, id, text: program(code)}).call('S1', 'work', turns));
      const [first, ending, again] = [await work(-1), await work(20_000), await work(-1)];
      await host.close();
      await watchdog?.stop();

      expect(first?.claim).to.include('still at it after 0.05 s');
      expect(ending).to.equal(undefined);
      expect(again?.claim).to.include('stopped early in a loop that was endless in an earlier');
      expect(again?.stack?.[0]).to.equal(first?.stack?.[0]);
    });
  }

  it('is not waited for again where a failure is repeated to see what ran', async () => {
    const watchdog = Watchdog.start(200);
    const loops: LoopGuards = new Map();
    const text = `function spin() {\n  for (;;) Math.sqrt(2);\n}\n${program('spin();')}`;
    const work = (host: InProcessHost): Promise<FailureParts | undefined> => failureOf(() =>
      new StudentBoxes({host, id: 'repeated-loop', text}).call('S1', 'work'))
      .finally(() => host.close());
    const reach = new Reach();
    const first = await work(new InProcessHost({watchdog, loops}));
    const again = await work(new InProcessHost({watchdog, loops, reach}));
    await watchdog?.stop();
    const {ran, statements} = reach.take();

    expect(again?.claim).to.include('stopped early');
    expect(again?.stack).to.have.lengthOf(2).and.to.deep.equal(first?.stack);
    expect(ran.map(n => statements[n]?.inside)).to.include('spin');
  });

  it('with slow turns ends itself when its time is up again, without the debugger', async () => {
    const watchdog = Watchdog.start(50)!;
    let debuggerStops = 0;
    const leave = watchdog.leave.bind(watchdog);
    watchdog.leave = () => {
      const stuck = leave();
      if (stuck !== undefined) debuggerStops++;
      return stuck;
    };
    const host = new InProcessHost({watchdog});
    const text = program('for (;;) new Array(2_000).fill(1).sort();');
    const work = (): Promise<FailureParts | undefined> =>
      failureOf(() => new StudentBoxes({host, id: 'slow-turns', text}).call('S1', 'work'));
    const [first, second, third] = [await work(), await work(), await work()];
    await host.close();
    await watchdog.stop();

    expect(second?.claim).to.equal(first?.claim);
    expect(third?.claim).to.include('stopped early');
    expect(debuggerStops).to.equal(1);
  });

  it('makes no stack for each turn of a stopped box', () => {
    const found = {kind: 'fault', fault: 'loop', text: '', file: '', line: 1, stack: []} as const;
    const box = {stretch: 0, isStopped: true, isOverdue: false, stop: () => undefined};
    const turn = new LoopGuard(found, 'turn').counterFor(box, {isRepeat: false});

    expect(turn).to.throw().with.property('stack', '');
  });
});
