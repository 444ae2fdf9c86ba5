/**
 * Traced code behaves like the original, and its lines are printed with the values that they had.
 *
 * Read next: values.long.spec.ts, for whole reports and `replay --values`.
 */
import {expect} from 'chai';
import vm from 'node:vm';
import {TracedCode} from '../../../../../harness/feedback/diagnosis/values/traced-code';
import {ValueRecorder} from '../../../../../harness/feedback/diagnosis/values/value-recorder';
import {isData, valueText} from '../../../../../harness/feedback/diagnosis/values/value-text';
import {MARKS} from '../../../../../harness/host/reach';
import {PLAIN} from '../../../../../harness/feedback/report/look';
import {callLines} from '../../../../../harness/feedback/diagnosis/values/value-lines';
import {decidingCalls} from '../../../../../harness/feedback/diagnosis/values/deciding-calls';
import {withParsedFile} from '../small-programs';

/** Returns what `f(2)` returns, and the report's lines for that call. */
async function traced(body: readonly string[], rowsMax = Infinity) {
  const sourceLines = ['async function f(n) {', ...body, '}'];
  const code = withParsedFile(sourceLines, file => new TracedCode(file));
  const recorder = new ValueRecorder(code, 1_000);
  const statements = recorder.nextInput();
  const result: unknown =
    await vm.runInNewContext(`${code.tracedFile.code}\nf(2)`, {[MARKS]: recorder});
  const calls = [{inside: {name: 'f', line: 1}, box: 'S1', life: 0, atMs: 0, step: 0, statements}];
  const lines = callLines({calls, sourceLines}, PLAIN, {rowsMax});
  return {result, calls, lines, text: lines.join(' ').replace(/\s+/g, ' ')};
}

const SYNTAX = [
  'const a = {n}; return a.n++ + a.n;',
  'const a = null; return a?.b.c(n) ?? typeof unknown;',
  'let a = 1, b = n; [a, b] = [b, a]; ({a = 5} = {}); return [a, b];',
  'const a = {n, g() { return this.n; }}; return [a.g(), a["g"]?.(), (a.g)(), a.g`x`];',
  'let calls = 0; const a = {get b() { return ++calls; }}; [a].push(a, a.b); return calls;',
  'out: for (;;) { for (const k in [1]) if (n--) continue out; else break out; } return n;',
  'do n++; while (n < 5); switch (n) { case 5: n++; default: break; } return(n);',
  'class A { #n = n; has(a) { return #n in a; } } return new A().has(new A());',
  'class A extends Array { constructor() { super(n); super.push(n); } } return new A().length;',
  'function* g() { return n + (yield n); } const i = g(); i.next(); return i.next(3);',
  'const g = a => b => ({a, b}); return g(await n)(...[n]);',
  'const a = {b: 1}; delete a?.b; a.c ??= n; try { throw a; } catch ({c}) { return [a, c]; }',
  'const g = k => (k > 0 ? k * g(k - 1) : 1); return `${g(n + 2)}`;',
];

const NOTES = [
  [['const a = {b: {c: 3}};', 'if (n > a.b.c) return;'], '// n = 2, a.b.c = 3, condition false'],
  [['const a = [1, 2];', 'a.pop();', 'a.pop();'], 'a.pop(); // -> a is now [1] 4 a.pop();'],
  [['const a = new Map([[1, 5]]);', 'const b = a.get(n);'], 'n = 2 -> undefined'],
  [['const a = Promise.resolve(false);', 'if (!!a) return;'], 'a = a promise, condition true'],
  [['const a = null;', 'return [a?.b];'], 'a?.b = undefined'],
  [['return {n, culprit: 1};'], '-> {n: 2}'],
  [['n++;'], 'n++; // -> 3'],
  [['[].forEach(() => {', 'n++;', '}, n);'], '[].forEach(() => { ... }, n); // n = 2'],
  [['const a = n +', '3;'], '2 const a = n + 3; // n = 2 -> 5'],
  [['const a = "\\u009b" + n;'], '-> "\\u009b2"'],
] as const;

describe('traced code', () => {
  for (const line of SYNTAX) {
    it(`computes the same as the original: ${line}`, async () => {
      const original: unknown = await vm.runInNewContext(`(async n => { ${line} })(2)`);

      expect(JSON.stringify((await traced([line])).result)).to.equal(JSON.stringify(original));
    });
  }

  for (const [body, note] of NOTES) {
    it(`is printed with ${note}`, async () => {
      expect((await traced(body)).text).to.include(note);
    });
  }

  it('keeps the first and the last turn of a long loop', async () => {
    const {lines, text} = await traced(['while (n < 90) {', 'n += 1;', '}', 'return n;'], 8);

    expect(lines).to.have.length(8);
    expect(text).to.match(/-> 3 \.\.\. 3 n \+= 1; \/\/ -> 90 .* return n;/);
  });

  it('is stopped in an endless loop', async () => {
    expect(await traced(['while (true) {}']).catch(String)).to.include('too long to be recorded');
  });
});

describe('the call that a report shows', () => {
  const callsReturning = (...sums: readonly number[]) => Promise.all(sums.map(async (sum, atMs) => {
    const [call] = (await traced([`return n + ${sum};`])).calls;
    return {...call!, atMs, statements: call!.statements.map(ran => ({...ran, call: atMs}))};
  }));

  it('is the first that a trial edit changes, and otherwise the one at the failure', async () => {
    const calls = await callsReturning(1, 1, 1);
    const failure = {atMs: 2, parts: {kind: 'contract', claim: ''}, trace: {steps: []}} as const;
    const lead = {suspects: [calls[0]!.inside], failure};
    const repairedCalls = await callsReturning(1, 5, 5);

    expect(decidingCalls(calls, {...lead, repairedCalls}).map(({atMs}) => atMs)).to.eql([1]);
    expect(decidingCalls(calls, lead).map(({atMs}) => atMs)).to.eql([2]);
  });
});

describe('the text of a value', () => {
  it('is short for any size, and for a cycle', () => {
    const cycle: Record<string, unknown> = {};
    Object.assign(cycle, {a: cycle, b: [cycle]});
    const many = Array.from({length: 100_000}, (_, n) => n);

    for (const value of [cycle, many, new Set(many), new Map(many.entries()), many.join()]) {
      expect(valueText(value)).to.have.length.below(130);
    }
    expect(valueText(many)).to.include('100000 in all');
  });

  it('runs none of the program\'s code', () => {
    const fail = () => expect.fail('it ran');
    const proxy = new Proxy([], {get: fail, ownKeys: fail, getPrototypeOf: fail});
    const value = {proxy, toString: fail, get a() { return fail(); }};

    expect([isData(proxy), valueText(value)]).to.deep.equal([false, '{proxy: {…}, toString, a}']);
  });
});
