/**
 * A failure's claim, and the parts that a card shows beside it on the site and on graded pages.
 *
 * Read next: extras/site/engine/problem-cards.ts; gradebook/reports/html/student/problem-card.ts.
 */
import {parseFrame} from '../../host/stack-frames';
import {ERROR_OF_KIT} from '../../scenario/errors/kit-error';
import {ERROR_OF_TEST, TEST_STOPPED} from '../../scenario/errors/test-error';
import type {BrokenFile, Fact, FailureParts} from '../../world/lab-failure';
import {bugAdvice} from '../report/bug-advice';

/** A program in another language names its files without 'skeleton/'. */
const STUDENTS_FILE = /^(?:skeleton\/[^:]+|[\w./-]+\.(?![cm]?[jt]s$)\w+)$/;
const PLACES_MAX = 3;
const KIT_LINE = 'This is a bug in the lab kit, not in your Raft.';
const TEST_ADVICE = 'Please send these lines to the author of the test.';

export interface CodePlace {
  readonly name: string;
  readonly file: string;
  readonly line: number;
}

export interface FailureCard {
  readonly why?: FailureParts['why'];
  readonly cause?: string | undefined;
  readonly hint?: string | undefined;
  readonly facts: readonly Fact[];
  /** This code shows the failure without a test. */
  readonly snippet?: string | undefined;
  /** The most likely place comes first. */
  readonly places: readonly CodePlace[];
  /** Set if the code did not load. The card then shows no test and no run. */
  readonly brokenFile?: BrokenFile | undefined;
}

export function claimSentences(parts: FailureParts): string[] {
  if (parts.kind !== 'kit') return [parts.claim];
  // A student's servers or test can cause such a history, by leaving many operations open.
  if (parts.rule === 'history-too-long-to-judge') return [parts.claim];
  if (parts.rule === ERROR_OF_KIT) return [parts.claim, bugAdvice()];
  if (parts.rule === ERROR_OF_TEST) return [parts.claim, TEST_ADVICE];
  if (parts.rule === TEST_STOPPED) return [parts.claim];
  return [KIT_LINE, parts.claim, bugAdvice()];
}

export function describeLoadCard(brokenFile: BrokenFile, hint: string | undefined): FailureCard {
  const {file, line} = brokenFile;
  const places = line === undefined ? [] : [{name: `line ${line}`, file, line}];
  return {hint, brokenFile, places, facts: []};
}

export function describeCard(parts: FailureParts): FailureCard {
  if (parts.brokenFile !== undefined) return describeLoadCard(parts.brokenFile, parts.hint);
  const {why, hint, origin, code, wrongCall, facts = [], stack = [], places = []} = parts;
  return {
    why, hint,
    facts: wrongCall === undefined ? facts : [{who: 'Note', what: wrongCall}, ...facts],
    cause: origin?.text,
    snippet: code?.join('\n') || undefined,
    places: readPlaces([...places, ...stack]),
  };
}

/** Returns the first few functions that these texts name. */
export function readPlaces(texts: readonly string[]): readonly CodePlace[] {
  return readAllPlaces(texts).slice(0, PLACES_MAX);
}

/** A list of suspects is never cut, because its last function may have the mistake. */
export function readSuspects(
  {place, otherPlaces = []}: {readonly place: string; readonly otherPlaces?: readonly string[]},
): readonly CodePlace[] {
  return readAllPlaces([place, ...otherPlaces]);
}

function readAllPlaces(texts: readonly string[]): readonly CodePlace[] {
  const places: CodePlace[] = [];
  for (const text of texts) {
    const frame = parseFrame(text);
    if (frame === undefined || !STUDENTS_FILE.test(frame.file)) continue;
    const {file, line, functionName: name = `line ${line}`} = frame;
    const place = {name, file, line};
    if (!places.some(known => isSameFunction(known, place))) places.push(place);
  }
  return places;
}

/** A suspect has the first line of its function, but a stack has the line that threw. */
export function refineSuspects(
  suspects: readonly CodePlace[], places: readonly CodePlace[],
): readonly CodePlace[] {
  return suspects.map(suspect => places.find(place => isSameFunction(place, suspect)) ?? suspect);
}

function isSameFunction(first: CodePlace, second: CodePlace): boolean {
  return first.name === second.name && first.file === second.file;
}

/** A frame may be dimmed. */
export function isFrameLine(line: string): boolean {
  return line.replace('\u001b[2m', '').startsWith(' at ');
}
