/**
 * An endless loop is told by its first line, in each run, whatever the loop calls.
 *
 * Read next: harness/host/watchdog-worker.ts.
 */
import {expect} from 'chai';
import {IS_FULL_SIZE} from '../full-size';
import {StudentBoxes} from './student-boxes';
import {Hosts} from './three-hosts';

/** Takes much longer than the loops around it. */
const WORK = `
function busy(rounds: number): number {
  let sum = 0;
  for (let n = 0; n < rounds; n++) sum += Math.sqrt(n);
  return sum;
}
`;

/** The line that is told ends with `// here`. */
const LOOPS: readonly (readonly [what: string, code: string])[] = [
  ['of several lines', `
    let turns = 0;
    while (turns >= 0) { // here
      busy(10);
      busy(10_000);
      turns++;
    }`],
  ['without a condition', `
    for (;;) {
      busy(10_000); // here
      busy(10);
    }`],
  ['around a loop that ends', `
    const list = [1, 2, 3];
    while (list.length > 0) { // here
      for (const one of list) {
        busy(1_000 * one);
      }
    }`],
  ['in a loop that would end', `
    for (const first of [1, 2, 3]) {
      let n = first;
      while (n > 0) { // here
        busy(1_000);
        n++;
      }
    }`],
  ['that runs callbacks', `
    do {
      [3, 1, 2].forEach(one => { // here
        busy(1_000 * one);
      });
    } while (true);`],
  ['of a generator', `
    function* numbers() {
      for (let n = 0; ; n++) {
        busy(1_000);
        yield n;
      }
    }
    for (const n of numbers()) { // here
      busy(n % 2);
    }`],
  ['that catches everything', `
    for (let n = 0; n >= 0; n++) { // here
      try {
        busy(1_000);
        throw new Error('again');
      } catch {
        busy(1_000);
      }
    }`],
  ['in a function that others call', `
    const inner = () => {
      while (busy(100) >= 0) { // here
        busy(1_000);
      }
    };
    const outer = () => {
      busy(10);
      inner();
    };
    outer();`],
  ['that is a recursion with too many branches', `
    const count = (n: number): number => {
      if (n < 2) return busy(10); // here
      const first = count(n - 1);
      return first + count(n - 2);
    };
    count(90);`],
  ['that awaits what is there', `
    const step = async () => {
      busy(1_000);
      await null;
      busy(1_000);
    };
    void (async () => {
      while (true) {
        await step(); // here
        busy(1_000);
      }
    })();`],
  ['that goes on in turns', `
    const ping = async () => {
      await null; // here
      busy(1_000);
      void pong();
    };
    const pong = async () => {
      busy(1_000);
      await null;
      busy(1_000);
      void ping();
    };
    void pong();`],
];

/** The usual run takes nested loops, a recursion and promises. */
const USUAL = /^(around a loop|that is a recursion|that goes on in turns)/;

describe('an endless loop', () => {
  const hosts = new Hosts();
  after(() => hosts.close());

  const tried = LOOPS.filter(([what]) => IS_FULL_SIZE || USUAL.test(what));
  for (const [n, [what, code]] of tried.entries()) {
    it(`is told by its line: one ${what}`, async () => {
      const text = `${WORK}export function work() {${code}\n}\n`;
      const line = 1 + text.split('\n').findIndex(one => one.endsWith('// here'));
      const id = `loop-${what.replace(/\W+/g, '-')}`;
      const both = [hosts.inProcess, hosts.process];
      for (const host of IS_FULL_SIZE ? both : [both[n % 2]!]) {
        const boxes = new StudentBoxes({host, id, text});
        const error: unknown = await boxes.call('S1', 'work').catch((thrown: unknown) => thrown);
        expect(String(error), host.name).to.include(`(skeleton/student.ts:${line})`);
      }
    });
  }
});
