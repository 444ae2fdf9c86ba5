/**
 * The only ways in which two places may differ on a public test. The manual explains each.
 *
 * Keep a new row narrow: it must not allow a pair of verdicts that any other fault could cause.
 * Read next: docs/grading.md, "At home and in the grader", which links to the same places.
 */
import type {ScenarioDefinition} from '../../../../harness/scenario/definition';
import type {Place, Result, Results} from './comparison';
import {findUnit} from './submission';
import type {Submission} from './submission';

/** One test in one place. */
export interface Side {
  readonly place: Place;
  /** Undefined if the place has not reported the test. */
  readonly result: Result | undefined;
  /** The results of all the submission's tests in this place. */
  readonly results: Results;
}

export interface Difference {
  readonly submission: Submission;
  readonly test: ScenarioDefinition;
  /** A row describes this side. The law tries both sides of a pair here. */
  readonly odd: Side;
  readonly other: Side;
}

export interface MeantDifference {
  readonly name: string;
  /** A page and its anchor, from the kit's root. */
  readonly manual: string;
  /** Says whether the place cannot take this submission at all. */
  readonly rulesOut?: (place: Place, submission: Submission) => boolean;
  readonly allows?: (difference: Difference) => boolean;
}

function isGrader({place}: Side): boolean {
  return place === 'sandbox' || place === 'deno';
}

/** The grader's run on the student's own files must still have the other place's verdict. */
function isOfStandIns({odd, other}: Difference): boolean {
  const ownVerdict = odd.result?.ownVerdict;
  return isGrader(odd) && !isGrader(other) &&
    ownVerdict !== undefined && other.result?.verdict === ownVerdict;
}

function followsLoop({result, results}: Side): boolean {
  const inOrder = [...results.values()];
  return inOrder.slice(0, inOrder.indexOf(result!)).some(({hasLooped}) => hasLooped === true);
}

export const MEANT_DIFFERENCES: readonly MeantDifference[] = [
  {
    name: 'recheck',
    manual: 'docs/grading.md#the-grader-checks-its-verdicts',
    allows: ({submission, odd, other}) => submission.shows === 'recheck' &&
      isGrader(odd) && odd.result?.failsRecheck === true &&
      !isGrader(other) && other.result?.verdict === 'passed',
  },
  {
    name: 'stand-ins',
    manual: 'docs/grading.md#one-broken-lab-costs-only-that-lab',
    allows: difference => difference.submission.shows?.startsWith('stand-ins') === true &&
      isOfStandIns(difference) && difference.odd.result?.verdict === 'passed',
  },
  {
    name: 'stand-ins show a hidden mistake',
    manual: 'docs/grading.md#one-broken-lab-costs-only-that-lab',
    allows: difference => difference.submission.shows === 'stand-ins show a hidden mistake' &&
      isOfStandIns(difference) && difference.odd.result?.verdict === 'failed' &&
      difference.other.result?.verdict === 'passed',
  },
  {
    // These depend on the machine, so no submission of the law may come near them.
    name: 'emergency limits',
    manual: 'docs/grading.md#what-a-score-means',
  },
  {
    name: 'skipped after a loop',
    manual: 'HANDOUT.md#when-something-fails',
    allows: ({submission, odd}) => submission.loops === true &&
      !isGrader(odd) && odd.result?.isAfterLoop === true && followsLoop(odd),
  },
  {
    name: 'a program does not start',
    manual: 'docs/grading.md#at-home-and-in-the-grader',
    allows: ({submission, odd, other}) => submission.shows === 'a program does not start' &&
      odd.result?.isRefused === true && other.result?.verdict === 'failed',
  },
  {
    name: 'direct tests',
    manual: 'docs/writing-tests.md#direct-tests',
    allows: ({test, odd}) =>
      test.options.isUngraded === true && isGrader(odd) && odd.result === undefined,
  },
  {
    name: 'tests that need Node.js',
    manual: 'docs/site.md#limits',
    allows: ({test, odd}) =>
      test.options.needsNode === true && odd.place === 'site' && odd.result?.verdict === 'not run',
  },
  {
    name: 'electives',
    manual: 'docs/site.md#limits',
    rulesOut: (place, {unit}) => place === 'site' && findUnit(unit).lab.elective !== undefined,
  },
  {
    name: 'missing files',
    manual: 'docs/grading.md#at-home-and-in-the-grader',
    rulesOut: (place, {missingFile}) => place === 'site' && missingFile !== undefined,
  },
  {
    name: 'other languages',
    manual: 'docs/sandbox.md#other-languages',
    rulesOut: (place, {changes}) => place === 'deno' && 'own-raft/raft.py' in changes,
  },
];
