/**
 * The rules by which functions are ranked.
 *
 * Read next: harness/diagnosis/ranking/ranking.ts; harness/diagnosis/code/oddities.ts.
 */
import {expect} from 'chai';
import {rankSuspects} from '../../../harness/diagnosis/ranking/ranking';
import {evidenceAgainst} from './small-programs';
import type {FailureSetting} from './small-programs';

function blame(lines: readonly string[], setting?: FailureSetting): readonly unknown[] {
  const {leaders, remark} = rankSuspects(evidenceAgainst(lines, setting));
  return [leaders.map(({name}) => name).join(), remark];
}

const ANSWER = 'function answer(n) { return help(n, n); }';

describe('an oddity in a helper', () => {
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
    ], {named: [2]})[1];
    expect(slipIn('restore')).to.equal(undefined);
    expect(slipIn('apply')).to.equal('Line 1 declares index, which is never used.');
  });

  it('does not decide in a function that the failure does not hold responsible', () => {
    expect(blame([
      'function idle(unused) { return 1; }', 'function answer(n) { other(); return n; }',
      'globalThis.other = idle;',
    ], {named: [2]})).to.deep.equal(['answer', undefined]);
  });
});

describe('the function that a failure has seen doing wrong', () => {
  const LINES = [
    'function vote(n) { disk.sync(n); }',
    'function answer(n) { vote(n); if (n === 1) disk.sync(); }',
  ];
  const typeErrors = [{file: 'a.ts', line: 2, text: 'TS2532: wrong'}];

  it('leads alone, although other clues point elsewhere', () => {
    expect(blame(LINES, {typeErrors})[0]).to.equal('answer,vote');
    expect(blame(LINES, {typeErrors, parts: {kind: 'safety'}})[0]).to.equal('vote');
    expect(blame(LINES, {typeErrors, parts: {origin: {text: '', functions: []}}})[0])
      .to.equal('vote');
  });

  it('is named in a lab that passes, too', () => {
    expect(blame(LINES, {isOfEarlierLab: true, parts: {kind: 'safety'}})[0]).to.equal('vote');
  });
});

describe('a failure that names no function', () => {
  it('gets no suspect if coverage cannot tell the functions apart', () => {
    expect(blame(['function answer(n) { help(n); }', 'function help(n) { disk.sync(n); }'],
      {named: []})[0]).to.equal('');
  });

  it('suspects the function with a branch that only failures took', () => {
    expect(blame(['function answer(n) { help(n); }', 'function help(n) { if (n) disk.sync(); }'],
      {named: []})[0]).to.equal('help,answer');
  });
});

describe('a type error in a helper', () => {
  const LINES = [
    'function answer(n) { return help(n); }', 'function help(n) {', '  if (n === 0)',
    '    return n;', '  return n + 1;', '}',
  ];
  const remarkOn = (line: number, code: string, file = 'a.ts') =>
    blame(LINES, {named: [2], typeErrors: [{file, line, text: `${code}: wrong`}]})[1];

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
