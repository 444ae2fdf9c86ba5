/**
 * Turns the problems of a report into plain data for the page's cards.
 *
 * Promises: the cards have the report's problems and suspects, in the report's order.
 * Read next: report/problem-lines.ts, which prints the same data;
 * ../page/problems/failure-card.ts.
 */
import type {CodeQuote, CodeReader} from '../../report/code-quote';
import {withoutRepaired} from '../../report/problem-lines';
import type {ExplainedProblems} from '../../report/problem-lines';
import {claimSentences} from '../../report/render-failure';
import {quoteFailure, quoteFixFirst} from '../../report/report-quotes';
import type {FixFirst} from '../../scenario/diagnosis';
import type {ScenarioResult} from '../../scenario/outcome';
import type {Fact, FailureParts} from '../../world/lab-failure';

/** A failure stores a place as 'name (file:line)', or as 'file:line' if it has no name. */
const PLACE = /^(?:(.*) \()?(skeleton\/[^:]+):(\d+)/;
const PLACES_MAX = 3;

export interface CodePlace {
  readonly name: string;
  readonly file: string;
  readonly line: number;
}

export interface ProblemCard {
  readonly testTitle: string;
  readonly testCount: number;
  readonly token: string;
  readonly claim: string;
  readonly why: FailureParts['why'];
  readonly cause: string | undefined;
  readonly hint: string | undefined;
  readonly facts: readonly Fact[];
  /** This code shows the failure without a test. */
  readonly snippet: string | undefined;
  /** The student's code at the line that the failure names, or else at the line to fix. */
  readonly quote?: CodeQuote | undefined;
  /** The most likely place comes first. */
  readonly places: readonly CodePlace[];
  readonly remark?: string | undefined;
  /** This lab fails too, and must be fixed first: '3' or '7a'. */
  readonly earlierLab?: string;
}

export function describeProblems(
  explained: ExplainedProblems, {isVerbose = false} = {}, read: CodeReader = () => undefined,
): readonly ProblemCard[] {
  const {problems, fixFirst} = explained;
  const others = isVerbose ? problems.slice(1) : withoutRepaired(explained).problems;
  const first = describeFailure(toldResult(explained), problems[0]!.failures.length, read);
  const quote = first.quote ?? quoteFixFirst(fixFirst, read);
  return [
    withFixFirst({...first, quote}, fixFirst),
    ...others.map(({failures}) => describeFailure(failures[0], failures.length, read)),
  ];
}

/** The first problem is told by its shortened run, if it has one. */
export function toldResult({short, problems}: ExplainedProblems): ScenarioResult {
  return short?.result ?? problems[0]!.failures[0];
}

function describeFailure(
  {title, shown}: ScenarioResult, testCount: number, read: CodeReader,
): ProblemCard {
  const {parts, token} = shown.failure!;
  const {why, hint, origin, code, facts = [], stack = [], places = []} = parts;
  return {
    testCount, token, why, hint, facts,
    testTitle: title,
    claim: claimSentences(parts).join(' '),
    cause: origin?.text,
    snippet: code?.join('\n') || undefined,
    quote: quoteFailure(parts, read),
    places: readPlaces([...places, ...stack]),
  };
}

function withFixFirst(card: ProblemCard, fixFirst: FixFirst | undefined): ProblemCard {
  if (fixFirst === undefined) return card;
  if (fixFirst.kind === 'earlier lab') {
    const earlierLab = `${fixFirst.lab.number}${fixFirst.part?.letter ?? ''}`;
    return {...card, earlierLab, places: []};
  }
  const suspects = readPlaces([fixFirst.place, ...fixFirst.otherPlaces ?? []]);
  // A suspect has the first line of its function, but a stack has the line that threw.
  const places = suspects.map(suspect =>
    card.places.find(place => isSameFunction(place, suspect)) ?? suspect);
  return {...card, places, remark: fixFirst.remark};
}

function readPlaces(texts: readonly string[]): readonly CodePlace[] {
  const places: CodePlace[] = [];
  for (const text of texts) {
    const [, fullName, file, line] = PLACE.exec(text) ?? [];
    if (file === undefined) continue;
    // 'async Election.onVote' becomes 'onVote'.
    const name = fullName?.split(/[. ]/).at(-1) ?? `line ${line}`;
    const place = {name, file, line: Number(line)};
    if (!places.some(known => isSameFunction(known, place))) places.push(place);
  }
  return places.slice(0, PLACES_MAX);
}

function isSameFunction(first: CodePlace, second: CodePlace): boolean {
  return first.name === second.name && first.file === second.file;
}
