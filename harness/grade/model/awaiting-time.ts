/**
 * Says which cells of a grade wait for a hand-in time, in the same words for every report.
 *
 * Read next: gradebook/points/time/undated-work.ts, which decides that a lab waits.
 */
import type {Grade} from './grade';

/** Without a lab it is about the total, which waits with any lab unless staff have set it. */
export function isAwaitingTime({awaitingTime = [], override}: Grade, lab?: number): boolean {
  if (lab !== undefined) return awaitingTime.includes(lab);
  return awaitingTime.length > 0 && override === undefined;
}

export function awaitedTimeSentences({awaitingTime = []}: Grade): readonly string[] {
  return awaitingTime.map(lab =>
    `Lab ${lab} has no submission time yet, so its points and the total are not final.`);
}
