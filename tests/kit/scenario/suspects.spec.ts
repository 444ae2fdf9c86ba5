/**
 * Evidence of runs names one function, or none.
 *
 * Read next: harness/scenario/blame/suspects.ts.
 */
import {expect} from 'chai';
import type {Evidence} from '../../../harness/scenario/blame/evidence';
import {lastSuspect} from '../../../harness/scenario/blame/elimination';
import {functionsOf} from '../../../harness/scenario/blame/functions';
import {finalSuspicion} from '../../../harness/scenario/blame/suspects';
import type {Behind} from '../../../harness/scenario/protocol';
import type {FailureParts} from '../../../harness/world/lab-failure';

const FILE = 'skeleton/election.ts';
/** Statements 1 to 6: two of each function. */
const FUNCTIONS = functionsOf([undefined, ...['stand', 'vote', 'lead'].flatMap((inside, n) => (
  Array.from({length: 2}, () => ({file: FILE, inside, line: 3 * n + 1}))))]);

interface Runs {
  readonly failing: readonly (readonly number[])[];
  readonly passing?: readonly (readonly number[])[];
  readonly last?: readonly (readonly number[])[];
  readonly behind?: Behind;
  readonly file?: string;
  readonly parts?: Partial<FailureParts>;
}

function evidenceOf({failing, passing = [], last = [], file = FILE, parts}: Runs): Evidence {
  return {
    functions: FUNCTIONS, passing: passing.map(run => new Set(run)),
    failing: failing.map((run, n) => ({
      ran: new Set(run), ranLast: new Set(last[n]), group: '', tasks: [],
      parts: {kind: 'contract', claim: '', ...parts},
    })),
    isOfLab: one => one === file, isOfPart: one => one === file,
  };
}

function named(runs: Runs): unknown {
  return lastSuspect(evidenceOf(runs), () => runs.behind)?.name;
}

describe('the suspects of a lab', () => {
  const suspects = (runs: Runs): readonly string[] =>
    finalSuspicion(evidenceOf(runs)).suspects.map(({name}) => name);

  it('are one if the evidence is clear, two if it is not, and none if it points nowhere', () => {
    expect(suspects({failing: [[1, 5], [5]], passing: [[1], [1]]})).to.deep.equal(['lead']);
    expect(suspects({failing: [[1, 5]]})).to.deep.equal(['stand', 'lead']);
    expect(suspects({failing: [[1, 3, 5]]})).to.deep.equal([]);
  });

  it('begin with the origin, also if it stands in a file of an earlier lab', () => {
    const parts = {origin: {text: '', functions: ['election.stand']}};
    expect(suspects({failing: [[1, 3]], file: 'skeleton/reads.ts', parts}))
      .to.deep.equal(['stand']);
  });

  it('include the origin against all clues, and begin with it if few tests failed', () => {
    const parts = {origin: {text: '', functions: ['election.stand', 'election.vote']}};
    const passing = Array.from({length: 200}, () => [1]);
    const withFailures = (length: number): readonly string[] =>
      suspects({failing: Array.from({length}, () => [1, 3]), passing, parts});

    expect([withFailures(2), withFailures(3)])
      .to.deep.equal([['stand', 'vote'], ['vote', 'stand']]);
  });

  it('are the function that crashed, unless another one left it a wrong state', () => {
    const crash = {rule: 'survives-every-input', stack: [`lead (${FILE}:8)`]} as const;
    const origin = {text: '', functions: ['election.stand']};
    expect(suspects({failing: [[1, 5]], parts: crash})).to.deep.equal(['lead']);
    expect(suspects({failing: [[1, 5]], parts: {...crash, origin}})).to.deep.equal(['stand']);
  });
});

describe('the suspect of a failure', () => {
  it('ran in all that fail and in the fewest that pass', () => {
    expect(named({failing: [[1, 3, 4], [1, 4, 5]], passing: [[1, 3], [1, 2]]})).to.equal('vote');
  });

  it('is nobody if two are as likely, or nothing of the lab ran', () => {
    expect(named({failing: [[1, 3]], passing: [[1, 3]]})).to.equal(undefined);
    expect(named({failing: [[1]], file: 'commit.ts'})).to.equal(undefined);
    expect(named({failing: []})).to.equal(undefined);
  });

  it('is one whose task it was, if such a function ran', () => {
    const behind = {functions: ['stand', 'lead']};
    expect(named({failing: [[1, 3]], passing: [[1], [1]], behind})).to.equal('stand');
    expect(named({failing: [[3]], behind})).to.equal('vote');
  });

  it('is the last that ran, of functions that call each other', () => {
    const behind = {functions: ['stand', 'vote', 'lead'], entries: ['stand', 'vote']};
    expect(named({failing: [[1, 3, 5]], last: [[1, 3]], behind})).to.equal('vote');
    expect(named({failing: [[1, 3, 5]], last: [[1, 3, 5]], behind})).to.equal('lead');
    expect(named({failing: [[1, 5], [3, 5]], last: [[1, 5], [3, 5]], behind})).to.equal('lead');
  });

  it('is the first that was called, if all failures begin there', () => {
    const behind = {functions: ['stand', 'vote', 'lead'], entries: ['stand', 'vote']};
    expect(named({failing: [[1, 5], [1, 5]], last: [[1, 5], [1, 5]], behind})).to.equal('stand');
  });

  it('is nobody if the rule leaves it open', () => {
    expect(named({failing: [[1]], behind: {functions: []}})).to.equal(undefined);
  });

  it('ran in the first failure, if two mistakes have nothing in common', () => {
    expect(named({failing: [[1], [5]]})).to.equal('stand');
  });
});
