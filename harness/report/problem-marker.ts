/**
 * A run's first problem in the form that compilers use: `skeleton/election.ts:29: error: CLAIM`.
 *
 * Promises: every failed test leads to a marker. Only a place that is known to be wrong gets an
 * error. A failure that names no code gets a warning on its lab's page.
 * Read next: editor-report.ts, which prints it.
 */
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../host/register.js';
import type {EarlierLab, FunctionToFix} from '../scenario/diagnosis';
import {failedToLoad, handoutOf} from '../scenario/outcome';
import type {ScenarioResult} from '../scenario/outcome';
import {subjectForLab} from '../scenario/subject';
import type {Subject} from '../scenario/subject';
import {LabFailure} from '../world/lab-failure';
import {findQuote, possiblePlaces} from './code-quote';
import type {CodeReader, QuotedPlace} from './code-quote';
import {keepsDelay} from './deciding-delay';
import {claimSentences} from './failure-card';
import {findLoadErrors} from './load-report';
import {tidy} from './look';
import type {Look} from './look';
import {findOwnFile, ownCodeReader} from './own-code';
import {projectFrames} from './plain-test';
import type {PlainTest} from './plain-test';
import {findProblems} from './problems';
import type {ReportEnd} from './report-ending';
import {quoteFailure} from './report-quotes';

/** An assertion may quote a whole file. */
const CLAIM_LENGTH_MAX = 1_000;

export interface Marker {
  /** An absolute path. */
  readonly file: string;
  readonly line: number;
  readonly severity: 'error' | 'warning';
  readonly claim: string;
}

export interface MarkedRun extends Pick<ReportEnd, 'explained' | 'typeErrors'> {
  readonly results: readonly ScenarioResult[];
  readonly plainTests: readonly PlainTest[];
  readonly subject: Subject;
}

interface Blame extends Pick<Marker, 'severity'> {
  readonly place: QuotedPlace;
}

/** Returns undefined for a run that has passed. */
export function findMarker(run: MarkedRun): Marker | undefined {
  return markLoadError(run) ?? markProblem(run) ?? markPlainTest(run) ?? markTypeError(run) ??
    markUnwritten(run);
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
  return {...place, severity: 'error', claim: describeError(error)};
}

function markLoadError({results, subject}: MarkedRun): Marker | undefined {
  const stopped = results.find(({shown}) => failedToLoad(shown));
  const parts = stopped?.shown.failure?.parts;
  if (stopped === undefined || parts?.brokenFile === undefined) return undefined;
  const {file, line = 1} = parts.brokenFile;
  const code = subjectForLab(subject, stopped.lab);
  return {file: locate(file, code), line, severity: 'error', claim: parts.claim};
}

function markProblem({results, explained, subject}: MarkedRun): Marker | undefined {
  const [problem] = explained?.problems ?? findProblems(results);
  if (problem === undefined) return undefined;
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

function markPlainTest({plainTests, subject}: MarkedRun): Marker | undefined {
  const failed = plainTests.find(({state}) => state === 'failed');
  if (failed === undefined) return undefined;
  const {error} = failed;
  const claim = describeError(error);
  const place = findThrower(error, subject);
  if (place !== undefined) return {...place, severity: 'error', claim};
  // A timeout or a thrown string has no frame of the test.
  const file = failed.file ?? path.join(root, 'README.md');
  return {file, line: 1, severity: 'error', claim: `${failed.title}: ${claim}`};
}

function describeError(error: unknown): string {
  if (error instanceof LabFailure) return claimSentences(error.parts).join(' ');
  if (error instanceof Error) return error.message || error.name;
  return `thrown: ${String(error)}`;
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

function markTypeError({typeErrors = [], subject}: MarkedRun): Marker | undefined {
  const [first] = typeErrors;
  if (first === undefined) return undefined;
  const {file, line, text} = first;
  return {file: locate(file, subject), line, severity: 'error', claim: text};
}

/** A `todo()` is no mistake, so it gets only a warning. */
function markUnwritten({results, subject}: MarkedRun): Marker | undefined {
  const waiting = results.filter(({shown}) => shown.notWritten !== undefined);
  const [result] = waiting.toSorted((a, b) => a.shown.notWritten!.lab - b.shown.notWritten!.lab);
  if (result === undefined) return undefined;
  const {functionName, file, line} = result.shown.notWritten!;
  const missing = functionName === 'describe' ? 'Your tests are' : `${functionName}() is`;
  const code = subjectForLab(subject, result.lab);
  return {
    file: file === null ? path.join(root, handoutOf(result)) : locate(file, code),
    line: line ?? 1, severity: 'warning', claim: `${missing} not written yet.`,
  };
}

function locate(shownAs: string, subject: Subject): string {
  return findOwnFile(shownAs, subject) ?? path.resolve(shownAs);
}
