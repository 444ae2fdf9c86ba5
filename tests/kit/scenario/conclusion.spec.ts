/**
 * The trial edits that worked decide which function and which line are named.
 *
 * Read next: harness/scenario/repair/conclusion.ts; repair.long.spec.ts, for whole searches.
 */
import {expect} from 'chai';
import type {Edit} from '../../../harness/host/edits/function-edits';
import {ranking} from '../../../harness/scenario/blame/ranking';
import {finalSuspicion} from '../../../harness/scenario/blame/suspects';
import {conclusion} from '../../../harness/scenario/repair/conclusion';
import {evidenceAgainst, withParsedFile} from './small-programs';
import type {FailureSetting} from './small-programs';

type Repair = readonly [inside: string, kind: Edit['kind'], edit?: Partial<Edit>];

const PROGRAM = [
  'function answer(n) { return help(n) + other(n); }',
  'function help(n) { return n + 1; }',
  'function other(n) { return n + 2; }',
  'globalThis.run = answer;',
];
const LINE = (edit: string) => `Look near line 7. ${edit} there fixed the failures in a trial run.`;
const CHANGE = LINE('A small change');

/** Returns the first suspect, with a question mark if it is not named for sure, and the remark. */
function concluded(repairs: readonly Repair[], setting: FailureSetting = {}, lines = PROGRAM) {
  const {suspects, isUnsure, remark} = suspicionAfter(repairs, setting, lines);
  return [`${suspects[0]!.name}${isUnsure === true ? '?' : ''}`, remark];
}

function suspicionAfter(repairs: readonly Repair[], setting: FailureSetting, lines: string[]) {
  const evidence = evidenceAgainst(lines, {failures: 5, ...setting});
  const ranked = ranking(evidence);
  return withParsedFile(lines, file =>
    conclusion(finalSuspicion(evidence), evidence, {
      ranked, parsed: () => file,
      repairs: repairs.map(([inside, kind, edit]) => ({
        ...ranked.find(({suspect}) => suspect.name === inside)!, file, share: 0.02,
        edit: {at: 0, text: inside, line: 7, kind, weight: 1, ...edit},
      })),
    }));
}

describe('the conclusion from trial edits', () => {
  const reset = (visits: number) => ({text: 'this.isIdle = false;', visits});
  const rows: readonly (readonly [string, readonly Repair[], FailureSetting, ...unknown[]])[] = [
    ['names the line of the only repair', [['help', 'exchange']], {}, 'help', CHANGE],
    ['says if a statement is missing', [['help', 'insertion']], {}, 'help',
      LINE('One more statement')],
    ['prefers an exchange to a move', [['help', 'move'], ['other', 'exchange']], {}, 'other',
      CHANGE],
    ['doubts a move that hides one failure', [['help', 'move']], {failures: 1}, 'answer?',
      undefined],
    ['doubts a statement that works in two functions',
      [['help', 'insertion', reset(3)], ['other', 'insertion', reset(9)]], {}, 'help?', undefined],
    ['names the function in which that statement hardly runs, but no line',
      [['help', 'insertion', reset(200)], ['other', 'insertion', reset(1)]], {}, 'other',
      undefined],
    ['doubts that function too, if only one test has failed',
      [['help', 'insertion', reset(200)], ['answer', 'insertion', reset(1)]], {failures: 1},
      'answer?', undefined],
    ['keeps the first suspect if a statement elsewhere hides one failure',
      [['help', 'insertion']], {failures: 1}, 'answer?', undefined],
    ['keeps the function of a cause first', [['other', 'insertion']], {origins: ['help']}, 'help?',
      undefined],
    ['puts an exchange before a cause', [['other', 'exchange']], {origins: ['help']}, 'other?',
      CHANGE],
    ['keeps a cause before an exchange that hides its only failure', [['other', 'exchange']], {
      origins: ['help', 'other'], failures: 1,
      typeErrors: [{file: 'a.ts', line: 3, text: 'TS2532: wrong'}],
    }, 'help?', undefined],
    ['prefers an exchange in a helper to a statement that imitates it',
      [['help', 'exchange'], ['answer', 'insertion']], {origins: ['answer']}, 'help', CHANGE],
    ['prefers it to an added clause too', [['help', 'exchange'], ['answer', 'clause']],
      {origins: ['answer']}, 'help', CHANGE],
    ['lets a cause choose between the places of a statement',
      [['help', 'insertion', reset(3)], ['answer', 'insertion', reset(3)]], {origins: ['answer']},
      'answer', undefined],
    ['lets the clues choose between the places that tie up a loose end',
      [['help', 'loose end', {text: 'this.n++;'}], ['answer', 'loose end', {text: 'this.n++;'}]],
      {origins: ['answer']}, 'answer', undefined],
    ['gives no line for a reset that hides one failure', [['answer', 'insertion', reset(1)]],
      {failures: 1}, 'answer', undefined],
    ['gives no line for a reset in the function where the stack ends',
      [['answer', 'insertion', reset(1)]], {stack: ['answer (a.ts:1)']}, 'answer', undefined],
    ['gives no line for a reversed test that hides one failure', [['answer', 'reversal']],
      {failures: 1}, 'answer', undefined],
    ['gives no line if two exchanges hide one failure',
      [['help', 'exchange'], ['other', 'exchange']], {failures: 1}, 'help?', undefined],
    ['gives the line of a guard that fixes one failure',
      [['answer', 'insertion', {text: 'if (this.isOver) return;'}]], {failures: 1}, 'answer',
      LINE('One more statement')],
    ['keeps the first suspect if code can be removed in two others',
      [['help', 'removal'], ['other', 'removal']], {}, 'answer?', undefined],
    ['trusts the only statement for a loose end, if the cause lists its function',
      [['other', 'loose end']], {origins: ['help', 'other'], failures: 1}, 'other',
      LINE('One more statement')],
    ['names both lines if a comparison and a `+ 1` make up for each other',
      [['answer', 'exchange', {text: 'a >= b'}], ['help', 'adjustment', {line: 2, weight: 8}]], {},
      'answer',
      'Look near line 7 or 2. A small change to either fixed the failures in a trial run.'],
    ['trusts the only correction of a common slip there too', [['other', 'exchange', {weight: 8}]],
      {origins: ['help', 'other'], failures: 1}, 'other', CHANGE],
    ['says if statements stand in the wrong order', [['answer', 'move']], {failures: 1}, 'answer',
      LINE('Another order of statements')],
    ['doubts an edit that adapts the thrower to a wrong value', [['other', 'exchange']],
      {origins: ['help', 'other'], rule: 'survives-every-input', stack: ['other (a.ts:3)']},
      'help?', undefined],
    ['follows a single failure that every function can hide',
      ['help', 'other', 'answer'].map(name => [name, 'insertion', reset(1)]),
      {failures: 1, stack: ['help (a.ts:2)']}, 'answer?', undefined],
  ];
  for (const [what, repairs, setting, ...expected] of rows) {
    it(what, () => {
      expect(concluded(repairs, setting)).to.deep.equal(expected);
    });
  }

  it('lists all functions of a cause, if no edit has ruled them out', () => {
    const typeErrors = [{file: 'a.ts', line: 2, text: 'TS2532: wrong'}];
    const {suspects} = suspicionAfter([], {origins: ['help', 'other'], typeErrors}, PROGRAM);
    expect(suspects.map(({name}) => name)).to.deep.equal(['help', 'other']);
  });

  it('says so if only clues have chosen between two functions of a cause', () => {
    const lines = PROGRAM.with(1, 'function help(n) { return n.leaderHint; }');
    expect(concluded([], {origins: ['help', 'other'], hint: 'Is leaderHint right?'}, lines))
      .to.deep.equal(
        ['help', 'If it looks right, the function listed next can cause the same failure.']);
  });

  it('keeps the order of a cause if only clues speak against it', () => {
    const lines = PROGRAM.with(1, 'function help(n) { n++; n++; n++; return n.leaderHint; }');
    expect(concluded([], {origins: ['answer', 'help'], hint: 'Is leaderHint right?'}, lines))
      .to.deep.equal(['answer?', undefined]);
  });

  it('trusts a statement for an empty function that the cause lists', () => {
    const lines = PROGRAM.with(2, 'function other() {}');
    const setting = {origins: ['help', 'other'], failures: 1, hasStubs: true};
    expect(concluded([['other', 'insertion']], setting, lines))
      .to.deep.equal(['other', LINE('One more statement')]);
  });

  for (const [where, line] of [
    ['in its caller', 'function answer(n) { help(n); disk.sync(); return other(n); }'],
    ['behind a guard', 'function other(n) { if (n < 9) return n; disk.sync(); }'],
  ] as const) {
    it(`does not put a statement into a helper if it stands ${where} already`, () => {
      const lines = PROGRAM.map(old => (old.slice(0, 14) === line.slice(0, 14) ? line : old));
      const rival = line.includes('answer') ? 'answer' : 'other';
      const firstAfter = (text: string) => suspicionAfter(
        [['help', 'insertion', {text}], [rival, 'reversal']],
        {origins: ['answer', 'help', 'other']}, lines).suspects[0]!.name;
      expect(['disk.wipe();', 'disk.sync();'].map(firstAfter)).to.deep.equal(['help', rival]);
    });
  }

  describe('beside a field that nothing fills', () => {
    const lines = [
      'class Server {', 'private n = 0;', 'private m = 1;',
      'begin(k) { this.m = k; }', 'count(k) { return k + this.n + this.m; }', '}',
      'function answer(k) { const server = new Server(); server.begin(k); server.count(k); }',
    ];
    const setting = {origins: ['count'], failures: 1};

    it('trusts the exchange that fills it, against the cause', () => {
      const at = lines.join('\n').replaceAll('private ', '').indexOf('m = k');
      expect(concluded([['begin', 'exchange', {at, until: at + 1, text: 'n'}]], setting, lines))
        .to.deep.equal(['begin', CHANGE]);
    });

    it('doubts two edits that leave it empty', () => {
      const repairs = ['begin', 'count'].map((name): Repair => [name, 'exchange', {text: ';'}]);
      expect(concluded(repairs, {failures: 1}, lines)[0]).to.equal('answer?');
    });
  });

  it('counts a switched-off guard only for several failures that harm no data', () => {
    const remarkAfter = (setting: FailureSetting) =>
      concluded([['answer', 'blocker']], setting)[1];
    expect(remarkAfter({})).to.equal(CHANGE);
    expect(remarkAfter({failures: 1})).to.equal(undefined);
    expect(remarkAfter({rule: 'synced-before-sent'})).to.equal(undefined);
  });

  it('mentions Math.random() if the hint does, and no code calls it', () => {
    expect(concluded([], {origins: ['answer'], hint: 'Does it call Math.random()?'})[1])
      .to.equal('The failure mentions Math.random(), which your code for this lab never uses.');
  });

  it('mentions a setting of the hint that no code uses, and trusts the cause more', () => {
    const setting = {origins: ['answer'], hint: 'Is rpcTimeoutMs the limit?'};
    const chanceOf = (lines: readonly string[]) => ranking(evidenceAgainst(lines, setting))
      .find(({suspect}) => suspect.name === 'answer')!.chance;
    const using = ['function answer(n) { return help(n) + other(n.rpcTimeoutMs); }',
      ...PROGRAM.slice(1)];

    expect(concluded([], setting)).to.deep.equal(
      ['answer', 'The failure mentions rpcTimeoutMs, which your code for this lab never uses.']);
    expect(concluded([], setting, using)[1]).to.equal(undefined);
    expect(chanceOf(PROGRAM)).to.be.above(0.9);
  });

  it('mentions a loose end, and doubts the function that reads an empty field', () => {
    const lines = [
      'class Server {', 'private n = 0;', 'private isOver = false;',
      'stop() { this.isOver = true; }', 'count(k) { return k + this.n; }', '}',
      'function answer(k) { return new Server().count(k); }',
    ];
    const setting = {origins: ['count']};

    expect(concluded([], setting, lines))
      .to.deep.equal(['count?', 'Nothing ever puts a value into this.n.']);
    expect(concluded([], setting, lines.with(1, 'private n = 1;')))
      .to.deep.equal(['count', 'Nothing ever reads this.isOver.']);
  });

  it('blames an empty field for a result that never changes', () => {
    const lines = [
      'class Server {', 'private isBusy = false;', 'waits() { return this.isBusy; }', '}',
      'function answer(n) { if (new Server().waits()) return n; }', 'globalThis.run = answer;',
    ];
    expect(concluded([], {}, lines))
      .to.deep.equal(['waits?', 'Nothing ever puts a value into this.isBusy.']);
  });

  it('says that a constructor stands for the initial values of fields too', () => {
    const lines = [
      'class Client {', 'constructor(n) { this.n = n; }', '}',
      'function answer(n) { return new Client(n); }', 'globalThis.run = answer;',
    ];
    expect(concluded([], {origins: ['constructor']}, lines)[1]).to.include('initial values');
  });

  it('leaves a type error to decide if no edit works', () => {
    const typeErrors = [{file: 'a.ts', line: 3, text: 'TS2532: wrong'}];
    expect(concluded([], {typeErrors}))
      .to.deep.equal(['other', 'Line 3 has a type error, and the failed tests ran it.']);
  });
});
