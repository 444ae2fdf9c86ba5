/**
 * Narrows the functions of a lab down to the one that most likely has the mistake.
 *
 * The suspects are the functions that ran in all failures. A fixed list of questions follows, the
 * strongest evidence first. Each keeps the suspects that it points to most, and nothing is weighed.
 * Promises: a function is named alone if strong evidence has chosen it, or if no later question
 * prefers another. docs/figures.md says how often the name is right.
 * Read next: duties.ts and coverage.ts, which answer the questions.
 */
import type {Slip} from '../../host/reach';
import {Coverage} from './coverage';
import {dutyInFailure} from './duties';
import type {Duty} from './duties';
import {ranIn} from './evidence';
import type {Evidence} from './evidence';
import type {SourceFunction} from './functions';

export interface Suspicion {
  /** The most likely function comes first. Empty if the evidence points nowhere. */
  readonly suspects: readonly SourceFunction[];
  /** A sentence about the first one, if its code shows something odd. */
  readonly remark?: string | undefined;
}

/** The suspects with the highest answer stay. */
type Question = (suspect: SourceFunction) => number | boolean;

const SUSPECTS_MAX = 3;

const SLIP_TEXTS: Readonly<Record<Slip['kind'], (names: readonly string[]) => string>> = {
  unused: ([name]) => `declares ${name}, which is never used`,
  empty: () => 'begins a block that does nothing',
  mixed: ([one, other]) => `mixes ${one} with ${other}`,
  same: ([name]) => `has ${name} on both sides of an operator`,
  unawaited: ([name]) => `does not await ${name}`,
};

/** Undefined if the failures alone do not decide, so that passing tests have to be repeated. */
export function suspicionFromFailures(evidence: Evidence): Suspicion | undefined {
  const duties = evidence.failing.map(run => dutyInFailure(run, evidence));
  const suspects = narrowed(ranInAllFailures(evidence), strongQuestions(duties));
  return suspects.length === 1 ? {suspects, remark: slipText(suspects[0]!)} : undefined;
}

export function suspicionFromAllRuns(evidence: Evidence): Suspicion {
  const duties = evidence.failing.map(run => dutyInFailure(run, evidence));
  const coverage = new Coverage(evidence);
  const left = narrowed(ranInAllFailures(evidence), [
    ...strongQuestions(duties), one => coverage.hasStuckResult(one),
    one => evidence.isOfPart(one.file),
  ]);
  const questions = weakQuestions(duties, coverage);
  const best = narrowed(left, questions);
  const [first] = best;
  if (first === undefined || best.length >= SUSPECTS_MAX) return {suspects: []};
  const rivals = left.filter(one => !best.includes(one) &&
    questions.some(ask => Number(ask(one)) > Number(ask(first))));
  const constant = coverage.hasStuckResult(first)
    ? `It ${coverage.constantResult(first) === true ? 'always' : 'never'} returned a true value ` +
      'in the short tests.' : undefined;
  return {
    suspects: [...best, ...rivals.sort(byAnswers(questions))].slice(0, SUSPECTS_MAX),
    remark: slipText(first) ?? constant,
  };
}

/** Lists all functions that ran in all failures, the most likely first. */
export function allSuspects(evidence: Evidence): readonly SourceFunction[] {
  const duties = evidence.failing.map(run => dutyInFailure(run, evidence));
  const questions = [...strongQuestions(duties), ...weakQuestions(duties, new Coverage(evidence))];
  return ranInAllFailures(evidence).toSorted(byAnswers(questions));
}

function byAnswers(
  questions: readonly Question[],
): (a: SourceFunction, b: SourceFunction) => number {
  return (a, b) =>
    questions.map(ask => Number(ask(b)) - Number(ask(a))).find(gap => gap !== 0) ?? 0;
}

function strongQuestions(duties: readonly Duty[]): readonly Question[] {
  return [
    // It wrote the wrong state, or its link of the chain is missing.
    one => duties.some(({hasOrigin, responsible}) => hasOrigin && responsible.has(one)),
    one => duties.some(({responsible}) => responsible.has(one) || responsible.size === 0),
    one => one.slip !== undefined && !mayIgnoreParameter(one, duties),
    // After a wrong state, any function may crash.
    one => !duties.some(({hasOrigin}) => hasOrigin) && duties.some(({crashed}) => crashed === one),
  ];
}

/** A given signature may have a parameter that a correct function does not need. */
function mayIgnoreParameter(one: SourceFunction, duties: readonly Duty[]): boolean {
  const ranks = duties.filter(({hasOrigin}) => hasOrigin).map(({named}) => named.indexOf(one));
  return one.slip?.kind === 'unused' && one.slip.line === one.line &&
    ranks.some(rank => rank > 0) && !ranks.includes(0);
}

function weakQuestions(duties: readonly Duty[], coverage: Coverage): readonly Question[] {
  const failuresWhere = (holds: (duty: Duty) => boolean): number => duties.filter(holds).length;
  return [
    one => failuresWhere(({keywords}) => keywords.some(word => one.words.has(word))),
    one => failuresWhere(({hasOrigin, named}) => hasOrigin && named[0] === one),
    one => -coverage.fewestPasses(one),
    one => coverage.hasStuckCondition(one),
    one => failuresWhere(({onStack}) => onStack.includes(one)),
    one => failuresWhere(({named}) => named.includes(one)),
  ];
}

/** Two mistakes may have no function in common, and then the first failure decides. */
function ranInAllFailures({functions, failing, isOfLab}: Evidence): readonly SourceFunction[] {
  const inFirst = functions.filter(one => isOfLab(one.file) && ranIn(one, failing[0]!.ran));
  const inAll = inFirst.filter(one => failing.every(({ran}) => ranIn(one, ran)));
  return inAll.length > 0 ? inAll : inFirst;
}

function narrowed(
  suspects: readonly SourceFunction[], questions: readonly Question[],
): readonly SourceFunction[] {
  return questions.reduce((left, ask) => {
    const answers = left.map(one => Number(ask(one)));
    return left.filter((_, n) => answers[n] === Math.max(...answers));
  }, suspects);
}

function slipText({slip}: SourceFunction): string | undefined {
  return slip && `Line ${slip.line} ${SLIP_TEXTS[slip.kind](slip.names)}.`;
}
