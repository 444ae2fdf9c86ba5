/**
 * The code of a function, and the values that it had, decide between a function and its helpers.
 *
 * Read next: harness/scenario/blame/ranking.ts; harness/host/slips.ts.
 */
import {expect} from 'chai';
import type {TypeErrorPlace} from '../../../harness/scenario/blame/evidence';
import {ranking, suspicionFromRanking} from '../../../harness/scenario/blame/ranking';
import {finalSuspicion} from '../../../harness/scenario/blame/suspects';
import type {RuleId} from '../../../harness/world/lab-failure';
import {evidenceAgainst} from './small-programs';
import type {FailureSetting} from './small-programs';

function blame(
  lines: readonly string[], rule?: RuleId, origins?: readonly string[],
  typeErrors?: readonly TypeErrorPlace[],
): readonly unknown[] {
  const {suspects, remark} = finalSuspicion(evidenceAgainst(lines, {rule, origins, typeErrors}));
  return [suspects.map(({name}) => name).join(), remark];
}

const ANSWER = 'function answer(n) { return help(n, n); }';

function rankedAs(
  chancesByName: Readonly<Record<string, number>>, setting: FailureSetting = {origins: ['answer']},
) {
  const evidence = evidenceAgainst([ANSWER, 'function help(a, b) { return a + b; }'], setting);
  const ranked = Object.entries(chancesByName).map(([name, chance]) =>
    ({suspect: evidence.functions.find(one => one.name === name)!, chance}));
  return [ranked, evidence] as const;
}

describe('a function that returns a constant', () => {
  const lines = [ANSWER, 'function help() { return 0; }'];

  it('is taken for a placeholder only if a cause names it', () => {
    expect(blame(lines, undefined, ['answer', 'help']))
      .to.deep.equal(['help', 'It only returns a constant. Is it still a placeholder?']);
    expect(blame(lines, undefined, ['answer'])[1]).to.equal(undefined);
  });
});

describe('a slip in a helper', () => {
  const rows: readonly (readonly [helper: string, remark: string | undefined])[] = [
    ['function help(a, b) { return a; }', 'Line 2 declares b, which is never used.'],
    ['function help(a, _b) { return a; }', undefined],
    ...['disk.sync;', 'await disk.sync;', '[1].forEach(() => disk?.sync);'].map(code => [
      `async function help() { ${code} }`, 'Line 2 only names sync, and does not call it.',
    ] as const),
    ['async function help(a) { await a.syncing; }', undefined],
    ['function help(a) { [a].filter(Boolean); }',
      'Line 2 drops the result of filter, so it changes nothing.'],
    ['function help(a, b) { a === b; }',
      'Line 2 drops the result of an operator, so it changes nothing.'],
    ['function help(a) { return new Set(a.self); }', 'Line 2 makes a set of the letters of self.'],
    ['function help(a) { return new Set([a.self]); }', undefined],
    ['function help(a) { if (a.isOpen = true) a++; }', 'Line 2 assigns to isOpen in a condition.'],
    ['function help(a) { [a].forEach(async one => disk.sync(one)); }',
      'Line 2 gives forEach an async function, and forEach does not wait for it.'],
    ['function help(a, b) { return {a, b}; }', undefined],
    ['function help(a, b) { if (a > b) {} }', 'Line 2 begins a block that does nothing.'],
    ['function help() {}', 'Line 2 begins a block that does nothing.'],
    ['function help(index, term) { return index < term; }', 'Line 2 mixes index with term.'],
    ['function help(round, lastApplied) { return lastApplied < round; }',
      'Line 2 mixes lastApplied with round.'],
    ['function help(term, n) { return {index: Math.max(term, n)}; }',
      'Line 2 mixes index with term.'],
    ['function help(term, n) { return {index: Math.abs(term, n)}; }', undefined],
    ['function help(term) { return new Read(term); } ' +
      'class Read { constructor(index) { this.at = index; } }', 'Line 2 mixes index with term.'],
    ['function help(index, firstIndexOfTerm) { return index < firstIndexOfTerm; }', undefined],
    ['function help(a, b) { return b + (a < a); }', 'Line 2 has a on both sides of an operator.'],
    ['async function help(a) { if (a > 1) help(0); }', 'Line 2 does not await help.'],
    ['const help = (a, b) => a + b;', undefined],
    ['const help = (a, b) => a;', 'Line 2 declares b, which is never used.'],
    ['async function help() { nap(); } const nap = () => new Promise(done => done());',
      'Line 2 does not await nap.'],
    ['async function help() { nap(); } function nap() { return new Promise(done => done()); }',
      'Line 2 does not await nap.'],
    ['async function help() { nap(); } function nap() { return new Map(); }', undefined],
    ['function help(a, b) { if (true) return a + b; }', undefined],
    ['function help(a) { let n = 0; if (a) n++; return a; }',
      'Line 2 declares n, whose value is never read.'],
    ['function help(a) { const all = []; all.push(a); return a; }',
      'Line 2 declares all, whose value is never read.'],
    ['function help(a) { let n = 0; return a + n++; }', undefined],
    ['function help(a, _b, all = []) { all.push(a); }', undefined],
    ['function help(a) { const all = new Set(); return all.has(a); }',
      'Line 2 declares all, and nothing ever puts a value into it.'],
    ['function help(a) { const all = []; all[0] = a; return all; }', undefined],
    ['function help(a) { const all = []; Object.assign(all, [a]); return all; }', undefined],
    ['function help(a) { let all = []; all = [a]; return all; }', undefined],
    ['function help(a) { const b = a; let n = 0; return n > b; }',
      'Line 2 declares n with let, but never assigns a new value to it.'],
    ['function help(a) { let last = a; for (const b of [a]) if (b < last) return b; }',
      'Line 2 declares last with let, but never assigns a new value to it.'],
    ['function help(a) { const b = a; let n = b + 1; return n; }', undefined],
    ['function help(a) { const b = a; let m = b; let n = 0; return n > m; }', undefined],
    ['function help(a) { const b = a; let n = 0; [n] = [b]; return n; }', undefined],
  ];
  for (const [helper, remark] of rows) {
    it(`is ${remark === undefined ? 'not ' : ''}found in ${helper}`, () => {
      const [name, said] = blame([ANSWER, helper]);
      expect(said).to.equal(remark);
      if (remark !== undefined) expect(name).to.equal('help');
    });
  }

  it('does not count if it is a parameter that a correct solution need not use', () => {
    const slipIn = (method: string) => blame([
      `class Server { ${method}(index, data) { return data; } }`,
      `function answer(n) { return new Server().${method}(n, n); }`,
    ])[1];
    expect(slipIn('restore')).to.equal(undefined);
    expect(slipIn('apply')).to.equal('Line 1 declares index, which is never used.');
  });

  it('does not count in a function that the failure does not hold responsible', () => {
    expect(blame([
      'function idle(unused) { return 1; }', 'function answer(n) { other(); return n; }',
      'globalThis.other = idle;',
    ])).to.deep.equal(['answer', undefined]);
  });
});

describe('a helper without a slip', () => {
  it('is named if its result is tested and never changes', () => {
    expect(blame([
      'function answer(n) { if (isDue(n)) disk.sync(); }', 'function isDue(n) { return n > 5; }',
    ])).to.deep.equal(['isDue', 'It never returned a true value in the short tests.']);
  });

  it('is not named for a constant result if it ran only in failures', () => {
    expect(blame([
      'function answer(n) { if (n > 0 && isDue(n)) disk.sync(); }',
      'function isDue(n) { return n > 5; }',
    ])[1]).to.equal(undefined);
  });

  it('is no more suspect for a call of clearTimeout that the hint misses', () => {
    const firstFor = (call: string) => finalSuspicion(evidenceAgainst([
      'function answer(n) { stop(n); return n; }', `function stop(n) { disk.${call}?.(n); }`,
    ], {hint: `Which ${call} stops it?`})).suspects[0]?.name;

    expect([firstFor('endTimer'), firstFor('clearTimeout')]).to.deep.equal(['stop', 'answer']);
  });

  it('follows the function that the cause names, as long as it is in doubt', () => {
    const {suspects, isUnsure} = suspicionFromRanking(...rankedAs({help: 0.6, answer: 0.4}));
    expect([suspects.map(({name}) => name), isUnsure]).to.deep.equal([['answer', 'help'], true]);
    expect(suspicionFromRanking(...rankedAs({help: 0.8, answer: 0.2})).suspects[0]?.name)
      .to.equal('help');
  });

  it('comes first if the cause names a string that it compares with', () => {
    const lines = [
      'function answer(n) { sort(n); return make(); }', 'function make() { return "sync"; }',
      'function sort(kind) { return kind === "sync"; }',
    ];
    const evidence = evidenceAgainst(lines, {origins: ['a.=sync']});
    const inFolder = evidence.functions.map(one => ({...one, file: 'skeleton/a.ts'}));

    expect(finalSuspicion({...evidence, functions: inFolder}).suspects[0]?.name).to.equal('sort');
  });

  it('is no more suspect for a name of the hint that it only fetches', () => {
    const lines = ['function answer(n) { next(n); }', 'function next(n) { return n.nextIndex; }'];
    const chances = (hint: string) =>
      ranking(evidenceAgainst(lines, {hint})).map(({chance}) => chance);

    expect(chances('Has nextIndex moved?')).to.deep.equal(chances(''));
  });

  it('gains much less by a keyword if the failure has a cause', () => {
    const lines = ['function answer(n) { save(); return n; }', 'function save() { disk.sync(); }'];
    const oddsOfHelper = (setting: FailureSetting) => {
      const {chance} =
        ranking(evidenceAgainst(lines, setting)).find(({suspect}) => suspect.name === 'save')!;
      return chance / (1 - chance);
    };
    const gain = (origins: readonly string[]) =>
      oddsOfHelper({origins, rule: 'synced-before-sent'}) / oddsOfHelper({origins});

    expect(gain(['answer'])).to.be.below(gain([]) / 2);
  });

  it('comes first if it uses the keyword of the rule', () => {
    expect(blame([
      'function answer(n) { save(); return n; }', 'function save() { disk.sync(); }',
    ], 'synced-before-sent')).to.deep.equal(['save,answer', undefined]);
  });
});

describe('a suspect with a chance below 70 %', () => {
  const rows: readonly (readonly [string, Record<string, number>, FailureSetting, boolean])[] = [
    ['is named if it is far ahead', {help: 0.5, answer: 0.15}, {}, true],
    ['is not named if another one is close', {help: 0.6, answer: 0.4}, {}, false],
    ['is not named if its chance is poor', {help: 0.3, answer: 0.1}, {}, false],
    ['is named if the rule is its task', {answer: 0.6, help: 0.4}, {}, true],
    ['is not named for a single cause', {answer: 0.6, help: 0.2}, {origins: ['answer']}, false],
    ['is not named against a cause', {answer: 0.6, help: 0.2}, {origins: ['help'], failures: 3},
      false],
  ];
  for (const [what, chancesByName, setting, isNamed] of rows) {
    it(what, () => {
      expect(suspicionFromRanking(...rankedAs(chancesByName, setting)).isUnsure).to.equal(!isNamed);
    });
  }
});

describe('a type error in a helper', () => {
  const LINES = [
    'function answer(n) { return help(n); }', 'function help(n) {', '  if (n === 0)',
    '    return n;', '  return n + 1;', '}',
  ];
  const remarkOn = (line: number, code: string, file = 'a.ts') =>
    blame(LINES, undefined, [], [{file, line, text: `${code}: wrong`}])[1];

  it('leads to its line if the failure ran it', () => {
    expect(remarkOn(5, 'TS2532')).to.equal('Line 5 has a type error, and the failed tests ran it.');
  });

  it('does not count in a line that only passing tests ran, or in another file', () => {
    expect([remarkOn(4, 'TS2532'), remarkOn(5, 'TS2532', 'b.ts')])
      .to.deep.equal([undefined, undefined]);
  });

  it('does not count if it only asks for an annotation', () => {
    expect(remarkOn(5, 'TS7006')).to.equal(undefined);
  });
});

describe('a case without a break', () => {
  it('is named only if the failures ran it', () => {
    const typeErrors = [{file: 'a.ts', line: 3, text: 'TS7029: Fallthrough case in switch.'}];
    const blamed = (value: number) => blame([
      ANSWER, 'function help(a, b) { switch (a) {', `case ${value}: b++;`, 'default: return b; } }',
    ], undefined, ['answer'], typeErrors);

    expect(blamed(1)).to.deep.equal(
      ['help', 'The case in line 3 runs on into the next one. Is a break missing?']);
    expect(blamed(0)[1]).to.equal(undefined);
  });
});
