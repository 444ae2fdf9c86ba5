/**
 * Turns the problems of a report into plain data for the page's cards.
 *
 * Promises: the cards have the report's problems and suspects, in the report's order.
 * Read next: feedback/report/problem-lines.ts, which prints the same data;
 * ../page/problems/failure-card.ts.
 */
import type {CodeQuote, CodeReader, QuotedPlace} from '../../../feedback/failure/code-quote';
import {
  claimSentences, describeCard, describeLoadCard, readSuspects, refineSuspects,
} from '../../../feedback/failure/failure-card';
import type {FailureCard} from '../../../feedback/failure/failure-card';
import {describeStoppedTests} from '../../../feedback/report/load-report';
import type {LoadError} from '../../../feedback/report/load-report';
import {
  listOtherProblems, listRemarks, withoutRepaired,
} from '../../../feedback/report/problem-lines';
import type {ExplainedProblems} from '../../../feedback/report/problem-lines';
import {
  quoteBrokenFile, quoteFailure, quoteFixFirst,
} from '../../../feedback/failure/report-quotes';
import type {FixFirst} from '../../../scenario/diagnosis';
import type {ScenarioResult} from '../../../scenario/outcome';

export interface ProblemCard extends FailureCard {
  readonly testTitle: string;
  readonly testCount: number;
  /** Only the cards after the first problem's have this field. */
  readonly losesData?: boolean;
  readonly token: string;
  readonly claim: string;
  /** The student's code at the line that the failure names, or else at the line to fix. */
  readonly quote?: CodeQuote | undefined;
  /** The place of a type error in the failing code. */
  readonly typeError?: QuotedPlace | undefined;
  readonly remark?: string | undefined;
  /** This lab fails too, and must be fixed first: '3' or '7a'. */
  readonly earlierLab?: string;
}

export function describeProblems(
  explained: ExplainedProblems, {isVerbose = false} = {}, read: CodeReader = () => undefined,
): readonly ProblemCard[] {
  const {problems, fixFirst, advice} = explained;
  const others = isVerbose ? listOtherProblems(explained) : withoutRepaired(explained).problems;
  const first = describeFailure(toldResult(explained), problems[0]!.failures.length, read);
  const quote = first.quote ?? quoteFixFirst(fixFirst, read);
  const hint = advice?.hint ?? first.hint;
  if (explained.isSearching === true) {
    const remark = 'Looking for the function to fix…';
    return [{...first, hint, remark, typeError: advice?.typeError, places: []}];
  }
  return [
    withFixFirst({...first, quote, hint, typeError: advice?.typeError}, fixFirst),
    ...others.map(({harm, failures}) => (
      {...describeFailure(failures[0], failures.length, read), losesData: harm === 'data'}
    )),
  ];
}

/** Such a card belongs to no test, so it has no title and no token. */
export function describeLoadError(
  {claim, hint, brokenFile, testCount}: LoadError, read: CodeReader = () => undefined,
): ProblemCard {
  return {
    ...describeLoadCard(brokenFile, hint),
    claim, testCount,
    testTitle: '',
    token: '',
    quote: quoteBrokenFile(brokenFile, read),
    remark: describeStoppedTests(testCount)[0],
  };
}

/** The first problem is told by its shortened run, if it has one. */
export function toldResult({short, problems}: ExplainedProblems): ScenarioResult {
  return short?.result ?? problems[0]!.failures[0];
}

export function describeFailure(
  {title, shown}: ScenarioResult, testCount: number, read: CodeReader,
): ProblemCard {
  const {parts, token} = shown.failure!;
  return {
    ...describeCard(parts),
    testCount, token,
    testTitle: title,
    claim: claimSentences(parts).join(' '),
    quote: quoteFailure(parts, read),
  };
}

function withFixFirst(card: ProblemCard, fixFirst: FixFirst | undefined): ProblemCard {
  if (fixFirst === undefined) return card;
  if (fixFirst.kind === 'earlier lab') {
    const earlierLab = `${fixFirst.lab.number}${fixFirst.part?.letter ?? ''}`;
    return {...card, earlierLab, places: []};
  }
  const suspects = readSuspects(fixFirst);
  const remark = listRemarks(fixFirst).join(' ') || undefined;
  return {...card, places: refineSuspects(suspects, card.places), remark};
}
