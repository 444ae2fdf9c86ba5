/**
 * Counting finds an endless loop in its first run and names its line, whatever the loop calls.
 *
 * Read next: harness/host/limits/work-limit.ts.
 */
import {expect} from 'chai';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {ProcessHost} from '../../../../harness/host/process/process-host';
import {StudentBoxes} from '../student-boxes';

/** Takes much longer than the loops around it. */
const WORK = `
function busy(rounds: number): number {
  let sum = 0;
  for (let n = 0; n < rounds; n++) sum += n % 2;
  return sum;
}
`;

/** The line that is told ends with `// here`. */
const LOOPS: readonly (readonly [what: string, code: string])[] = [
  ['of several lines', `
    let turns = 0;
    while (turns >= 0) { // here
      busy(10);
      busy(100);
      turns++;
    }`],
  ['without a condition', `
    for (;;) { // here
      busy(100);
      busy(10);
    }`],
  ['whose turns are so long that they use up the sum', `
    for (;;) { // here
      busy(10_000);
    }`],
  ['whose body takes back what its head counts', `
    for (let n = 0; n < 5; n++) { // here
      n--;
    }`],
  ['over a list that it makes longer', `
    const list = [1];
    for (const last of list) list.push(last); // here`],
  ['around a loop that ends', `
    const list = [1, 2, 3];
    while (list.length > 0) { // here
      for (const one of list) {
        busy(10 * one);
      }
    }`],
  ['in a loop that would end', `
    for (const first of [1, 2, 3]) {
      let n = first;
      while (n > 0) { // here
        busy(10);
        n++;
      }
    }`],
  ['that runs callbacks', `
    do { // here
      [3, 1, 2].forEach(one => {
        busy(10 * one);
      });
    } while (true);`],
  ['of a generator', `
    function* numbers() {
      for (let n = 0; ; n++) { // here
        busy(10);
        yield n;
      }
    }
    for (const n of numbers()) {
      busy(n % 2);
    }`],
  ['that catches everything', `
    for (let n = 0; n >= 0; n++) { // here
      try {
        busy(10);
        throw 'again';
      } catch {
        busy(10);
      }
    }`],
  ['in a function that others call', `
    const inner = () => {
      while (busy(100) >= 0) { // here
        busy(10);
      }
    };
    const outer = () => {
      busy(10);
      inner();
    };
    outer();`],
  ['that is a recursion with too many branches', `
    const count = (n: number): number => {
      if (n < 2) return busy(100);
      const first = count(n - 1); // here
      return first + count(n - 2);
    };
    count(90);`],
  ['that awaits what is there', `
    const step = async () => {
      busy(10);
      await null;
      busy(10);
    };
    void (async () => {
      while (true) {
        await step(); // here
        busy(10);
      }
    })();`],
  ['that goes on in turns', `
    const ping = async () => {
      await null;
      busy(10);
      void pong(); // here
    };
    const pong = async () => {
      busy(10);
      await null;
      busy(10);
      void ping();
    };
    void pong();`],
  ['of promises that follow each other', `
    const again = (): void => void Promise.resolve().then(again); // here
    again();`],
];

describe('an endless loop', () => {
  const here = new InProcessHost();
  let elsewhere: ProcessHost;
  // Neither host has a watchdog, so only a count can stop these loops.
  before(() => { elsewhere = new ProcessHost({isUnguarded: true, inputCpuMs: Infinity}); });
  after(() => Promise.all([here.close(), elsewhere.close()]));

  for (const [n, [what, code]] of LOOPS.entries()) {
    it(`is told by its line: one ${what}`, async () => {
      const text = `${WORK}export function work() {${code}\n}\n`;
      const line = 1 + text.split('\n').findIndex(one => one.endsWith('// here'));
      const id = `loop-${what.replace(/\W+/g, '-')}`;
      const boxes = new StudentBoxes({host: n % 2 === 0 ? here : elsewhere, id, text});

      const failure = await boxes.call('S1', 'work').catch(String);

      expect(failure).to.include('does not end').and.include(`(skeleton/student.ts:${line})`);
    });
  }
});
