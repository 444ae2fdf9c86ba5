/**
 * Says where a student stands in a lab. Every report takes its counts and refusals from here.
 *
 * Promises: a student is in exactly one state, so the counts add up to the class.
 * Read next: points/refusals.ts.
 */
import type {Grade} from '../../grade/model/grade';
import {countMembers, isWaitingSender} from './senders';

/** Over several labs, a student is in the first state that applies to any of them. */
export const LAB_STATES = [
  'graded', 'refused', 'not graded yet', 'not due yet', 'handed in nothing', 'excused',
] as const;

export type LabState = (typeof LAB_STATES)[number];

export function labState(grade: Grade, lab: number): LabState {
  if (grade.excused?.includes(lab)) return 'excused';
  if (grade.labs.some(graded => graded.lab === lab)) return 'graded';
  if (grade.refusals?.some(refusal => refusal.lab === lab)) return 'refused';
  if (grade.pending?.includes(lab) || grade.unwitnessed?.includes(lab)) return 'not graded yet';
  if (isRefusedWhole(grade)) return 'refused';
  if (grade.notOverdue?.some(own => own.lab === lab && own.isOpen)) return 'not due yet';
  // An upload that waits for its owner may be hers.
  return grade.maybeAlso && grade.overdue?.includes(lab) ? 'not graded yet' : 'handed in nothing';
}

/** In a course, this takes a witness for each of her labs. Elsewhere the roster says so. */
export function isKnownToHaveNothing(grade: Grade): boolean {
  const {handedInNothing, unwitnessed, notOverdue, pending} = grade;
  return handedInNothing === true && (unwitnessed ?? notOverdue ?? pending) === undefined;
}

/** A submission that was graded alone has no class, and so no list of refused labs. */
function isRefusedWhole({refused, refusals, excused}: Grade): boolean {
  return refused !== undefined && refusals === undefined && excused === undefined;
}

/** Each member of a group counts, and a waiting sender does not. */
export function countStudents(grades: readonly Grade[]): number {
  return countMembers(grades.filter(grade => !isWaitingSender(grade)));
}

/** Counts students. The result has "graded", and each other state that somebody is in. */
export function countLabStates(
  grades: readonly Grade[], labs: readonly number[],
): ReadonlyMap<LabState, number> {
  const counts = new Map<LabState, number>();
  for (const state of LAB_STATES) {
    const count = countStudents(grades.filter(grade => stateOverLabs(grade, labs) === state));
    if (count > 0 || state === 'graded') counts.set(state, count);
  }
  return counts;
}

function stateOverLabs(grade: Grade, labs: readonly number[]): LabState {
  const states = labs.map(lab => labState(grade, lab));
  return LAB_STATES.find(state => states.includes(state)) ?? 'not graded yet';
}

/** Returns a text such as '2 graded, 1 refused'. */
export function labStatesInWords(grades: readonly Grade[], labs: readonly number[]): string {
  return [...countLabStates(grades, labs)].map(([state, count]) => `${count} ${state}`).join(', ');
}

export interface RefusalText {
  /** For example 'labs 1, 2', or 'lab 3 (earlier grades stand)'. */
  readonly place: string;
  readonly reason: string;
  /** A submission that was graded alone is refused in all labs, and has no list. */
  readonly labs?: readonly number[];
}

/** Labs that were refused for the same reason, and with the same effect, share one text. */
export function describeRefusals(grade: Grade): readonly RefusalText[] {
  if (isRefusedWhole(grade)) return [{place: 'all labs', reason: grade.refused!}];
  const {refusals = []} = grade;
  const groups = Map.groupBy(refusals, ({lab, reason}) => `${labState(grade, lab)} ${reason}`);
  return [...groups.values()].map(group => {
    const {lab, reason} = group[0]!;
    const noun = group.length === 1 ? 'lab' : 'labs';
    const labs = group.map(refusal => refusal.lab);
    const effect = labState(grade, lab) === 'graded' ? ' (earlier grades stand)' : '';
    return {place: `${noun} ${labs.join(', ')}${effect}`, reason, labs};
  });
}

export function refusalSentences(grade: Grade): readonly string[] {
  return describeRefusals(grade).map(({place, reason}) => `Refused in ${place}: ${reason}.`);
}
