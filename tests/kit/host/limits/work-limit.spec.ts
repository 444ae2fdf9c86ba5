/**
 * Counted limits let slow code finish, and the counters change nothing that a student can see.
 *
 * No host here has a watchdog, so no verdict can come from a clock.
 * Read next: endless-loops.long.spec.ts, for the code that is stopped.
 */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import vm from 'node:vm';
import type {Effect} from '../../../../harness/host/box';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {countersFor} from '../../../../harness/host/instrumenter/counters';
import {WORK, instrument} from '../../../../harness/host/instrumenter/insertion';
import {ProcessHost} from '../../../../harness/host/process/process-host';
import {root} from '../../../../harness/host/register.js';
import {WorkLimit} from '../../../../harness/host/limits/work-limit';
import type {ExceededLimit, FewTurns} from '../../../../harness/host/limits/work-limit';
import {StudentBoxes} from '../student-boxes';

const SLOW: readonly (readonly [what: string, code: string])[] = [
  ['a loop with a fixed end', 'for (let n = 0; n < 3_000_000; n++) sum++;'],
  ['a loop that counts down', 'const last = 0; for (let n = 3_000_000; n > last; n--) sum++;'],
  ['loops inside each other', `
    const list = Array(2_000).fill(1);
    for (const outer of list) for (const inner of list) sum += outer * inner;`],
  ['a loop that reports progress', `
    while (sum < 500_000) if (++sum % 50_000 === 0) context.progress();`],
  ['long work', 'context.beginLongWork(); while (sum < 2_000_000) sum++;'],
  ['a loop that lives through many inputs', `
    while (sum < 500_000) {
      if (++sum % 50_000 === 0) await new Promise(done => setTimeout(done, 1));
    }`],
];

/** Each returns a value that depends on how its statements are nested. */
const SYNTAX = [
  'let s = ""; a: b: for (const x of [1, 2]) for (const y of [3, 4]) { s += x + y; continue a; } s',
  'let n = 0; if (n) for (;;); else do n++; while (n < 3); n',
  'let n = 0; while (n < 5) if (n++ > 2) break; n',
  'let s = ""; for (const k in {a: 1, b: 2}) switch (k) { case "a": continue; default: s += k } s',
  'const f = a => b => ({sum: a + b}); f(1)(2).sum',
  'class A { x = () => 1; get y() { return 2 } } class B extends A { constructor() { super() } }' +
    ' new B().x() + new B().y',
  '[1].map(n => JSON.stringify(n)).concat(JSON.stringify([2])?.length).join()',
  'const f = o => ({...o, b: 1}); let {a, ...r} = {...f({a: 2})}; ({a, ...r} = f(r)); r.b',
  'function* g() { for (let n = 0; ; n++) yield n } const [p, q] = g(); p + q',
  'let n = 0, s = ""; while ((s += n, n++) < 3 && s !== "x") for (let k = 2; k != 0;) k--; s',
  `const ${WORK} = 3; let n = 0; while (n < ${WORK}) n++; n`,
];

const program = (code: string): string => `export async function work(context, given) {
  let sum = 0;${code}
  context.log('done');
}`;

describe('counted limits', () => {
  const host = new InProcessHost();
  after(() => host.close());

  for (const [n, [what, code]] of SLOW.entries()) {
    it(`let slow code finish: ${what}`, async () => {
      const boxes = new StudentBoxes({host, id: `slow-${n}`, text: program(code)});
      await boxes.call('S1', 'work');
      await boxes.runFor(100);

      expect(boxes.printedBy('S1')).to.deep.equal(['done']);
    });
  }

  it('grow with the data that a box is given, by the same amount on each host', async () => {
    const text = 'export function work(context, n) { while (n > 0) n--; return "done"; }';
    const data = 'x'.repeat(100_000);
    const elsewhere = new ProcessHost();
    const outcomes = [];
    for (const either of [host, elsewhere]) {
      for (const turns of [300_000, 301_000]) {
        const boxes = new StudentBoxes({host: either, id: 'given-data', text});
        outcomes.push(await boxes.call('S1', 'work', turns, data).catch(() => 'stopped'));
      }
    }
    await elsewhere.close();

    expect(outcomes).to.deep.equal(['done', 'stopped', 'done', 'stopped']);
  });

  it('are the same after a loop was endless in other tests', async () => {
    const text = program('while (sum !== given) sum++;');
    const work = (turns: number) =>
      new StudentBoxes({host, id: 'sometimes-endless', text}).call('S1', 'work', turns);
    const failures = new Set();
    for (let n = 0; n < 10; n++) failures.add(await work(-1).catch(String));

    await work(100_000);
    expect([...failures]).to.have.length(1);
    expect([...failures][0]).to.include('does not end (skeleton/student.ts:2)');
  });

  it('stop code that catches errors by the ten thousand, although it would end', async () => {
    const text = program('for (let n = 0; n < 40_000; n++) try { throw n; } catch { sum++; }');
    const boxes = new StudentBoxes({host, id: 'many-errors', text});

    expect(await boxes.call('S1', 'work').catch(String))
      .to.include('does not end, or is far too slow (skeleton/student.ts:2)');
  });

  const COPIES = [
    'structuredClone(list)', 'JSON.stringify(list)', '({...list})', 'Object.keys(list)',
    'new Set(list)',
  ];
  for (const copy of COPIES) {
    it(`count the size of ${copy}`, () => {
      const countFor = (length: number): number => {
        const limit = new WorkLimit(() => undefined);
        const list = Array.from({length}, () => ({term: 1}));
        const globals = {
          list, Set, [WORK]: limit, structuredClone: limit.countedClone(structuredClone),
        };
        vm.runInNewContext(instrument(copy, countersFor(copy)), globals);
        return limit.count;
      };

      expect(countFor(1_000) / countFor(100)).to.be.closeTo(10, 0.1);
    });
  }
});

/** No data is given to these loops, and each ends after thousands of turns. */
const LONG_AND_CORRECT = [
  'const slots = []; while (slots.length < 65_536) slots.push(null);',
  'const o = {size: 8_192}; for (let n = 0; n < o.size; n++) new Array(8).fill(n);',
  'let all = []; while (all.length !== 4_096) all = [...all, 0];',
  'const queue = Array(9_000).fill(1); while (queue && queue.length > 0) queue.shift();',
  'let n = 0, rare = 0; while (n < 500) if ([++rare].includes(20 * n + 20)) n++;',
  'const make = () => new Map(); const all = []; for (const _ of Array(9_000)) all.push(make());',
  'let sum = 0; for (const c of "x".repeat(50_000)) sum = Math.imul(sum, c.codePointAt(0));',
  'let n = 0; while (true) if (++n === 90_000) break;',
];

const COSTLY_AND_ENDLESS = [
  'let i = 0, all = []; while (i < 2) all = [...all, i];',
  'let all = []; for (let i = 0; i < 2; i--) all = all.concat(i);',
  'const all = []; for (;;) all.unshift(0);',
  'let all = [0]; for (let i = 0; i < all.length; i++) all = all.toSpliced(0, 0, i);',
  'let all = []; const add = x => { all = [...all, x]; }; do add(1); while (all.length > 0);',
  'let all = [0]; while (all.length) { const [, ...rest] = all; rest.push(1, 2); all = rest; }',
  'let bytes = new Uint8Array(0); while (true) bytes = new Uint8Array(bytes.length + 1);',
  'const all = [0]; for (const x of all) if (!all.includes(x + 1)) all.push(x + 1);',
  'const all = []; while (true) { all.push(0); for (const x of all) if (x) break; }',
  'let all = [0]; while (all.length > 0) all = Object.keys({...all}).concat(0);',
  'let i = 0, all = []; while (i < 3_100) { all = [...all, i]; if (i < 3_050) i++; }',
];

describe('few turns', () => {
  function runWithFewTurns(code: string): ExceededLimit | undefined {
    let exceeded: ExceededLimit | undefined;
    const limit = new WorkLimit(found => { exceeded = found; }, {fewTurns: 'direct test'});
    limit.beginStep();
    try {
      vm.runInNewContext(instrument(code, countersFor(code)), {[WORK]: limit});
    } catch (error) {
      if (exceeded === undefined) throw error;
    }
    return exceeded;
  }

  for (const code of LONG_AND_CORRECT) {
    it(`do not stop: ${code}`, () => expect(runWithFewTurns(code)).to.equal(undefined));
  }

  for (const code of COSTLY_AND_ENDLESS) {
    it(`stop: ${code}`, () => expect(runWithFewTurns(code)).to.include({isEarly: true}));
  }

  it('are given to no ordinary box', async () => {
    const host = new InProcessHost();
    const text = program('for (const n of Array(20_000).keys()) sum += [n].concat(n).length;');
    const boxes = new StudentBoxes({host, id: 'all-turns', text});
    await boxes.call('S1', 'work').finally(() => host.close());

    expect(boxes.printedBy('S1')).to.deep.equal(['done']);
  });
});

describe('a loop that prints much', () => {
  const ENDLESS = 'const log = []; while (sum < 2) { log.push({term: 1, command: "x"});';

  async function listFaults(code: string, fewTurns?: FewTurns) {
    const host = new InProcessHost();
    const step = host.step.bind(host);
    const faults: Effect[] = [];
    host.step = async batch => {
      const effects = await step(batch.map(item =>
        (item.spec && fewTurns ? {...item, spec: {...item.spec, fewTurns}} : item)));
      faults.push(...effects.flat().filter(({kind}) => kind === 'fault'));
      return effects;
    };
    const boxes = new StudentBoxes({host, id: 'printing', text: program(code)});
    await boxes.call('S1', 'work').catch(() => undefined).finally(() => host.close());
    return JSON.stringify(faults);
  }

  for (const [fewTurns, turnsMax] of [['first try', 150], ['direct test', 300]] as const) {
    for (const print of ['console.log(log);', 'for (const entry of log) console.log(entry);']) {
      it(`ends within ${turnsMax} turns in a ${fewTurns}: ${print}`, async () => {
        const faults = await listFaults(`${ENDLESS} ${print} }`, fewTurns);
        expect(Number(/ran more than (\d+) times/.exec(faults)?.[1])).to.be.within(100, turnsMax);
      });
    }
  }

  it('goes on while it nears its end, and so does a later loop', async () => {
    const code = `while (sum < 900) console.log(++sum, 'x'.repeat(2_000));
      for (const n of Array(900).keys()) console.log(n);`;
    expect(await listFaults(code, 'first try')).to.equal('[]');
  });

  it('has all its turns in a graded run', async () => {
    const code = 'for (const n of Array(5_000).keys()) console.log(n, "x".repeat(2_000));';
    expect(await listFaults(code)).to.equal('[]');
  });
});

describe('the counters', () => {
  for (const code of SYNTAX) {
    it(`change no result: ${code}`, () => {
      const limit = new WorkLimit(() => undefined);
      limit.beginStep();
      const counted = instrument(code, countersFor(code));

      expect(vm.runInNewContext(counted, {[WORK]: limit})).to.equal(vm.runInNewContext(code));
      expect(limit.count).to.be.above(0);
    });
  }

  it('keep the line of an error in a statement whose lines the compiler has joined', async () => {
    const text = `export function work() {
      return Array.of(
        () => 1,
        () => 2,
        JSON.parse('{'),
        3,
        4,
      );
    }`;
    const hosts = [new InProcessHost(), new ProcessHost()];
    for (const host of hosts) {
      const boxes = new StudentBoxes({host, id: 'joined-lines', text});
      const failure = await boxes.call('S1', 'work').catch(String);
      await host.close();

      expect(failure, host.name).to.include('(skeleton/student.ts:5)');
    }
  });

  it('are left out for a debugger, so that it stops only in the student\'s code', () => {
    const script = `
      require('./harness/host/register.js');
      const {InProcessHost} = require('./harness/host/in-process-host.ts');
      const {StudentBoxes} = require('./tests/kit/host/student-boxes.ts');
      const text = 'export const source = () => String(source);';
      new StudentBoxes({host: new InProcessHost(), id: 'debugged', text})
        .call('S1', 'source').then(console.log);`;
    const sourceWith = (...options: readonly string[]): string =>
      spawnSync(process.execPath, [...options, '-e', script], {cwd: root, encoding: 'utf8'}).stdout;

    expect(sourceWith('--inspect=0')).to.match(/^\(\) => String\(\S*source\)\n$/);
    expect(sourceWith()).to.include(WORK);
  });
});
