/**
 * A run's first problem in the form that compilers use: `skeleton/election.ts:29: error: CLAIM`.
 *
 * Promises: every failed test leads to a marker. Only a place that is known to be wrong gets an
 * error. A failure that names no code gets a warning on its lab's page.
 * Read next: editor-report.ts, which prints it.
 */
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../host/register.js';
import type {EarlierLab, FunctionToFix} from '../../scenario/diagnosis';
import {failedToLoad, handoutOf} from '../../scenario/outcome';
import type {ScenarioResult} from '../../scenario/outcome';
import {subjectForLab} from '../../scenario/subject';
import type {Subject} from '../../scenario/subject';
import {findQuote, possiblePlaces} from '../failure/code-quote';
import type {CodeReader, QuotedPlace} from '../failure/code-quote';
import {keepsDelay} from '../failure/deciding-delay';
import {claimSentences} from '../failure/failure-card';
import {describeThrown, findFirstProblem} from './first-problem';
import type {FinishedRun} from './first-problem';
import {findLoadErrors} from './load-report';
import type {LoadError} from './load-report';
import {tidy} from './look';
import type {Look} from './look';
import {notWrittenYet} from './not-written';
import {findOwnFile, ownCodeReader} from '../failure/own-code';
import {projectFrames} from './plain-test';
import type {PlainTest} from './plain-test';
import {findProblems} from './problems';
import type {ReportEnd} from './report-ending';
import {quoteFailure} from '../failure/report-quotes';

/** An assertion may quote a whole file. */
const CLAIM_LENGTH_MAX = 1_000;

export interface Marker {
  /** An absolute path. */
  readonly file: string;
  readonly line: number;
  readonly severity: 'error' | 'warning';
  readonly claim: string;
}

export interface MarkedRun extends FinishedRun, Pick<ReportEnd, 'explained'> {
  readonly subject: Subject;
}

interface Blame extends Pick<Marker, 'severity'> {
  readonly place: QuotedPlace;
}

/** Returns undefined for a run that has passed. */
export function findMarker(run: MarkedRun): Marker | undefined {
  const first = findFirstProblem(run);
  if (first === undefined) return undefined;
  if (first.kind === 'load error') return markLoadError(first.error, run);
  if (first.kind === 'scenario') return markProblem(run);
  if (first.kind === 'unit test') return markPlainTest(first.test, run.subject);
  if (first.kind === 'unwritten') return markUnwritten(first.result, run.subject);
  const {file, line, text} = first.error;
  return {file: locate(file, run.subject), line, severity: 'error', claim: text};
}

/** A path is never made ASCII, because an editor must find the file. */
export function writeMarker({file, line, severity, claim}: Marker, look: Look): string {
  const relative = path.relative('.', file);
  const shown = relative.startsWith(`..${path.sep}`) ? file : relative;
  const name = tidy(shown.replaceAll(path.sep, '/'), {...look, plain: false});
  const sentence = claim.trim().split(/[\n\r\u2028\u2029]+/).map(part => part.trim()).join(' ');
  const text = sentence.length > CLAIM_LENGTH_MAX
    ? `${sentence.slice(0, CLAIM_LENGTH_MAX)}…` : sentence;
  return `${name}:${line}: ${severity}: ${tidy(text, look)}`;
}

/** Mocha runs no test if a file of tests does not load, so such a run has no report. */
export function markUnloadedFile(error: unknown, file: string, owner: Subject): Marker {
  const name = path.relative(owner.folder, file).replaceAll(path.sep, '/');
  const [unparsed] = findLoadErrors([], [{file: `${owner.name}/${name}`}], owner);
  if (unparsed !== undefined) {
    return {file, line: unparsed.brokenFile.line ?? 1, severity: 'error', claim: unparsed.claim};
  }
  const place = findThrower(error, owner) ?? {file, line: 1};
  return {...place, severity: 'error', claim: describeThrown(error)};
}

function markLoadError({brokenFile, claim}: LoadError, {results, subject}: MarkedRun): Marker {
  const stopped = results.find(({shown}) => failedToLoad(shown));
  const {file, line = 1} = brokenFile;
  const code = stopped === undefined ? subject : subjectForLab(subject, stopped.lab);
  return {file: locate(file, code), line, severity: 'error', claim};
}

function markProblem({results, explained, subject}: MarkedRun): Marker {
  const problem = (explained?.problems ?? findProblems(results))[0]!;
  const result = chooseToldResult(problem.failures[0], explained?.short?.result);
  const claim = claimSentences(result.shown.failure!.parts).join(' ');
  const fixFirst = explained?.fixFirst;
  if (fixFirst?.kind === 'earlier lab') return markEarlierLab(fixFirst, claim, subject);
  const code = subjectForLab(subject, result.lab);
  const blame = findBlame(result, fixFirst, ownCodeReader(code));
  if (blame === undefined) {
    return {file: path.join(root, handoutOf(result)), line: 1, severity: 'warning', claim};
  }
  const {place: {file, line}, severity} = blame;
  return {file: locate(file, code), line, severity, claim};
}

/** The last screen tells the shortened run, unless that lacks the deciding delay. */
function chooseToldResult(first: ScenarioResult, short?: ScenarioResult): ScenarioResult {
  return short !== undefined && keepsDelay(short, first) ? short : first;
}

/** A proven line says more than the line that threw, and that says more than a function. */
function findBlame(
  {shown}: ScenarioResult, found: FunctionToFix | undefined, read: CodeReader,
): Blame | undefined {
  const {parts} = shown.failure!;
  const ofSearch = found && blameFunction(found, read);
  if (ofSearch?.severity === 'error' && found?.line !== undefined) return ofSearch;
  const stoppedAt = quoteFailure(parts, read);
  if (stoppedAt !== undefined) return {place: stoppedAt, severity: 'error'};
  if (ofSearch !== undefined) return ofSearch;
  const suspect = findQuote(parts.places ?? [], read);
  return suspect && {place: suspect, severity: 'warning'};
}

function blameFunction(found: FunctionToFix, read: CodeReader): Blame | undefined {
  const head = findQuote([found.place], read);
  if (head === undefined) return undefined;
  const place = {file: head.file, line: found.line ?? head.line};
  return {place, severity: found.isUnsure === true ? 'warning' : 'error'};
}

/** No function of that lab is suspected yet, so the marker is at the top of its first file. */
function markEarlierLab({lab, part}: EarlierLab, claim: string, subject: Subject): Marker {
  const first = part?.files[0] ?? lab.files[0]?.file;
  const file = first === undefined
    ? path.join(root, handoutOf({lab: lab.number, labName: lab.name}))
    : path.join(subject.folder, first);
  const advice = `Fix lab ${lab.number}${part?.letter ?? ''} first: it fails too.`;
  return {file, line: 1, severity: 'warning', claim: `${claim} ${advice}`};
}

function markPlainTest(failed: PlainTest, subject: Subject): Marker {
  const {error} = failed;
  const claim = describeThrown(error);
  const place = findThrower(error, subject);
  if (place !== undefined) return {...place, severity: 'error', claim};
  // A timeout or a thrown string has no frame of the test.
  const file = failed.file ?? path.join(root, 'README.md');
  return {file, line: 1, severity: 'error', claim: `${failed.title}: ${claim}`};
}

/** The student's own frames come first. A test may also lie outside her folder. */
function findThrower(error: unknown, subject: Subject): Pick<Marker, 'file' | 'line'> | undefined {
  if (!(error instanceof Error)) return undefined;
  const frames = projectFrames(error.stack ?? '', {plain: false, colour: false});
  const harness = path.join(root, 'harness', path.sep);
  const isTestFile = ({file}: QuotedPlace): boolean =>
    fs.existsSync(file) && !path.resolve(file).startsWith(harness);
  const place = findQuote(frames, ownCodeReader(subject)) ??
    frames.flatMap(possiblePlaces).find(isTestFile);
  return place && {file: locate(place.file, subject), line: place.line};
}

/** A `todo()` is no mistake, so it gets only a warning. */
function markUnwritten(result: ScenarioResult, subject: Subject): Marker {
  const todo = result.shown.notWritten!;
  const {file, line} = todo;
  const code = subjectForLab(subject, result.lab);
  return {
    file: file === null ? path.join(root, handoutOf(result)) : locate(file, code),
    line: line ?? 1, severity: 'warning', claim: `${notWrittenYet({...todo, file: null})}.`,
  };
}

function locate(shownAs: string, subject: Subject): string {
  return findOwnFile(shownAs, subject) ?? path.resolve(shownAs);
}
