/** Draws mistakes in the tests that a student writes for her log in lab 1. */
import {Chance} from '../../../../harness/world/chance';
import {allMutants} from '../../mutants/lay-over';
import {applyMutant} from './drawn-code';
import {readReference, readSkeleton} from './submission';
import type {Submission, Texts} from './submission';

const FILE = 'tests/log.test.ts';
const OWN_TESTS = {unit: '1', grep: 'your own tests'};
const FALLING = 'logOf(3).append({term: 2, command: \'late\'})';
const TOO_STRICT = `expect(() => ${FALLING}).to.throw(RangeError);`;

/** Each text joins tests that are correct, and that find every broken log. */
const SLIPS: Texts = {
  'demands a class of errors': `it('throws a RangeError', () => { ${TOO_STRICT} });`,
  'calls to.be.true()':
    'it(\'accepts\', () => { expect(logOf(1).appendEntries(1, 1, [])).to.be.true(); });',
  'does not wrap a call that throws': `it('throws', () => { expect(${FALLING}).to.throw(); });`,
  'has a before hook that fails on correct logs': `describe('after a falling term', () => {
    before(() => { ${FALLING}; });
    it('has one entry', () => { expectTerms(logOf(3), 3); });
    it('has no entry', () => { expectTerms(logOf()); });
  });`,
  'has a hook that fails on broken logs, and a strict test': `describe('after a gap', () => {
    beforeEach(() => { expect(logOf(1).appendEntries(5, 1, entries([1], 5))).to.equal(false); });
    it('is empty', () => { expectTerms(logOf()); });
    it('is strict', () => { ${TOO_STRICT} });
  });`,
  'has an after hook that fails': `describe('at the end', () => {
    afterEach(() => { throw new Error('cannot clean up'); });
    it('is empty', () => { expectTerms(logOf()); });
  });`,
  'skips tests beside a strict one': `it.skip('comes later', () => { ${TOO_STRICT} });
  it('has no body yet');
  it('skips itself', function () { if (logOf(1).appendEntries(1, 2, [])) this.skip(); });
  it('is strict', () => { ${TOO_STRICT} });`,
  'gives a strict test the title of a sound one': `describe('RaftLog', () => {
    describe('append', () => { it('refuses a term that falls', () => { ${TOO_STRICT} }); });
  });`,
  'puts what the log says into a title': `const answer = logOf(1).appendEntries(1, 2, []);
  it('answers ' + answer, () => { expect(answer).to.equal(false); });
  it('is strict', () => { ${TOO_STRICT} });`,
  'has left an it.only':
    'it.only(\'is empty\', () => { expect(logOf().lastIndex).to.equal(1); });',
  'never calls done': 'it(\'waits\', done => { expectTerms(logOf()); });',
  'has a test that loops': `it('fills the log', () => {
    const terms = [1];
    while (terms.length < 3) terms[0] = 2;
    expectTerms(logOf(...terms), ...terms);
  });`,
  'has a test that loops over the log':
    'it(\'fills\', () => { const log = logOf(); while (log.lastIndex < 3) log.termAt(0); });',
  'throws while its file loads': `${FALLING};`,
  'lacks a closing brace': 'it(\'is unfinished\', () => {',
};

/** The seed chooses whether a slip comes before or after the correct tests. */
export function drawTests(seed: number): readonly Submission[] {
  const chance = new Chance(seed, 'own tests');
  const correct = readReference(FILE);
  const withSlips = Object.entries(SLIPS).map(([title, slip]) => {
    const position = chance.pick([correct.indexOf('describe(\'RaftLog\''), correct.length]);
    const text = `${correct.slice(0, position)}${slip}\n${correct.slice(position)}`;
    return {...OWN_TESTS, title, changes: {[FILE]: text}, loops: title.includes('loops')};
  });
  const weak = chance.pick(allMutants().filter(({file}) => file === FILE));
  return [
    ...withSlips,
    {...OWN_TESTS, title: `has the mistake ${weak.id}`, changes: {[FILE]: applyMutant(weak)}},
    {...OWN_TESTS, title: `has not begun ${FILE}`, changes: {[FILE]: readSkeleton(FILE)}},
    {...OWN_TESTS, title: `has an empty ${FILE}`, changes: {[FILE]: ''}},
    {...OWN_TESTS, title: `lacks ${FILE}`, changes: {}, missingFile: FILE},
  ];
}
