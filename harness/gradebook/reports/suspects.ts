/**
 * Says which code a graded failure points to. Every page and text takes its suspects from here.
 *
 * Promises: a suspect comes from the grader's search for this very problem. Without a search, a
 * failure points only to the place where the code stopped.
 * Read next: ../../grade/engine/suspected-function.ts, which searches.
 */
import {
  isFrameLine, readPlaces, readSuspects, refineSuspects,
} from '../../feedback/failure/failure-card';
import type {CodePlace} from '../../feedback/failure/failure-card';
import {GRADED_SUSPECTS_MAX} from '../../scenario/diagnosis';
import type {FunctionToFix, LabGrade, ScenarioGrade} from '../../grade/model/grade';

const NAMED_PLACE =
  /\b[\w.#]{1,80} \(skeleton\/[\w./-]{1,200}:\d+\)|skeleton\/[\w./-]{1,200}:\d+/g;

export interface Suspects {
  /** The most likely place comes first. */
  readonly places: readonly CodePlace[];
  readonly label: 'Fix first' | 'Suspect (a guess)' | 'Look at';
}

/** Returns the result of the search for these failures. Older results have longer lists. */
export function findSearched(
  {fixFirst}: LabGrade, failures: readonly ScenarioGrade[],
): FunctionToFix | undefined {
  if (fixFirst === undefined) return undefined;
  const {scenarios, otherPlaces = []} = fixFirst;
  if (!failures.some(({name}) => scenarios.includes(name))) return undefined;
  return {...fixFirst, otherPlaces: otherPlaces.slice(0, GRADED_SUSPECTS_MAX - 1)};
}

/** The grader tries no edits, so the first of its suspects is always a guess. */
export function suspectLabel({isUnsure}: FunctionToFix): Suspects['label'] {
  return isUnsure === true ? 'Suspect (a guess)' : 'Fix first';
}

/** @param failures of one mistake. The first one is the one that the page tells. */
export function findSuspects(lab: LabGrade, failures: readonly ScenarioGrade[]): Suspects {
  const failure = failures.find(({isRuleOnly}) => isRuleOnly !== true) ?? failures[0]!;
  const searched = findSearched(lab, failures);
  if (searched === undefined) return {places: findCrashPlaces(failure), label: 'Look at'};
  const places = refineSuspects(readSuspects(searched), listNamedPlaces(failure));
  return {places, label: suspectLabel(searched)};
}

/** A text that is short of room has no frames. */
function findCrashPlaces(failure: ScenarioGrade): readonly CodePlace[] {
  const {text = '', cause} = failure;
  const frames = text.split('\n').filter(isFrameLine).map(line => line.replace(' at ', ''));
  const stack = readPlaces(frames);
  return stack.length === 0 && cause === 'fault' ? listNamedPlaces(failure) : stack;
}

function listNamedPlaces({card, reason = '', text = ''}: ScenarioGrade): readonly CodePlace[] {
  if (card !== undefined && card.places.length > 0) return card.places;
  // Results of earlier kits have no card, and a file that does not load has no stack.
  const told = card === undefined ? `${reason}\n${text}` : reason;
  return readPlaces(told.match(NAMED_PLACE) ?? []);
}
