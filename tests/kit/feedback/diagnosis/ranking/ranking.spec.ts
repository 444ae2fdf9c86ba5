/**
 * The rules by which functions are ranked.
 *
 * Read next: harness/feedback/diagnosis/ranking/ranking.ts.
 */
import {expect} from 'chai';
import {leadsAlone, rankSuspects} from '../../../../../harness/feedback/diagnosis/ranking/ranking';
import {evidenceAgainst} from '../small-programs';
import type {FailureSetting} from '../small-programs';

function leadersIn(lines: readonly string[], setting?: FailureSetting): string {
  return rankSuspects(evidenceAgainst(lines, setting)).leaders.map(({name}) => name).join();
}

describe('untidy code in a helper', () => {
  const ANSWER = 'function answer(n) { return help(n, n); }';
  const HELPERS = [
    'function help(a, b) { return a; }',
    'function help() {}',
    'function help(index, term) { return index < term; }',
    'function help(a, b) { const c = a; let n = 0; return n > b + c; }',
    'function help(a, b) { a === b; }',
  ];
  for (const helper of HELPERS) {
    it(`moves no blame: ${helper}`, () => {
      expect(leadersIn([ANSWER, helper])).to.equal('answer');
    });
  }
});

describe('a clear lead', () => {
  const LINES = [
    'function answer(n) { help(n); }',
    'function help(n) { if (n === 1) disk.sync(); }',
  ];

  function isClear(setting?: FailureSetting): boolean {
    const ranking = rankSuspects(evidenceAgainst(LINES, setting));
    return leadsAlone(ranking.suspects[0]!, ranking);
  }

  it('does not come from the coverage of a helper alone', () => {
    expect(isClear()).to.equal(false);
  });

  it('belongs to a function that was seen doing wrong', () => {
    expect(isClear({named: [2], parts: {kind: 'safety'}})).to.equal(true);
  });
});

describe('the function that a failure has seen doing wrong', () => {
  const LINES = [
    'function vote(n) { disk.sync(n); }',
    'function answer(n) { vote(n); if (n === 1) disk.sync(); }',
  ];

  it('leads alone, although coverage points elsewhere', () => {
    expect(leadersIn(LINES)).to.equal('vote,answer');
    expect(leadersIn(LINES, {parts: {kind: 'safety'}})).to.equal('vote');
    expect(leadersIn(LINES, {parts: {origin: {text: '', functions: []}}})).to.equal('vote');
  });

  it('is named in a lab that passes, too', () => {
    expect(leadersIn(LINES, {isOfEarlierLab: true, parts: {kind: 'safety'}})).to.equal('vote');
  });
});

describe('a failure that names no function', () => {
  const ANSWER = 'function answer(n) { help(n); }';

  it('gets no suspect if coverage cannot tell the functions apart', () => {
    expect(leadersIn([ANSWER, 'function help(n) { disk.sync(n); }'], {named: []})).to.equal('');
  });

  it('suspects the function with a branch that only failures took', () => {
    expect(leadersIn([ANSWER, 'function help(n) { if (n) disk.sync(); }'], {named: []}))
      .to.equal('help,answer');
  });
});

describe('the label of a direct test', () => {
  const LINES = [
    'function vote(n) { disk.sync(n); }',
    'function answer(n) { vote(n); if (n === 1) disk.sync(); }',
  ];

  it('ranks below the call that went wrong', () => {
    const parts = {isDirect: true, call: 'answer', cause: 'fault'} as const;
    expect(leadersIn(LINES, {parts})).to.match(/^answer/);
  });

  it('does not point to the function above it if it is a class', () => {
    const parts = {isDirect: true, responsible: ['Voter (a.ts:1)']};
    expect(leadersIn(LINES, {parts})).to.match(/^answer/);
  });
});

describe('the student\'s history', () => {
  const LINES = [
    'function answer(n) { help(n); if (n === 1) disk.sync(); }',
    'function help(n) { disk.sync(n); }',
  ];
  const leadersAfter = (unchanged: readonly string[], ofStep: readonly string[]): string =>
    leadersIn(LINES, {history: {
      isUnchanged: ({name}) => unchanged.includes(name),
      isOfStep: ({name}) => ofStep.includes(name),
    }});

  it('puts a changed function above one that has passed, whatever else points there', () => {
    expect(leadersIn(LINES)).to.equal('answer');
    expect(leadersAfter(['answer'], [])).to.equal('help');
  });

  it('puts a function of the step there too, because it may lack its extension', () => {
    expect(leadersAfter(['answer', 'help'], ['help'])).to.equal('help');
  });

  it('leaves the order alone if nothing has changed', () => {
    expect(leadersAfter(['answer', 'help'], [])).to.equal('answer');
  });
});
