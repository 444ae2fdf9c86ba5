/**
 * Timers that multiply are stopped at their line.
 *
 * Read next: harness/host/limits/timer-chains.ts.
 */
import {expect} from 'chai';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {LabFailure} from '../../../../harness/world/lab-failure';
import type {FailureParts} from '../../../../harness/world/lab-failure';
import {StudentBoxes} from '../student-boxes';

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
