/**
 * Words the warnings about a roster's lines that only their submissions reveal.
 *
 * Read next: roster.ts.
 */
import type {Submission} from '../../../grade/intake/submission';
import {studentsOf} from '../../../grade/model/grade';
import {nameList} from '../name-list';

type TimedLine = Pick<Submission, 'name' | 'submittedAt' | 'submittedAtByLab'>;

/** Such a line may be a misspelling of a submission that the roster seems to leave out. */
export function notesOnUnusedTimes(
  roster: string, unused: readonly TimedLine[],
): readonly string[] {
  const timed = unused.filter(({submittedAt, submittedAtByLab}) => submittedAt ?? submittedAtByLab);
  if (timed.length === 0) return [];
  return [`${roster}: these times match no submission (correct the column "file", or remove the ` +
    `lines): ${nameList(timed.map(({name}) => name))}`];
}

/** A student has one grade, and the list cannot say which of two submissions counts. */
export function notesOnSeveral(
  roster: string, submissions: readonly Submission[],
): readonly string[] {
  const owned = new Map<string, string[]>();
  for (const submission of submissions) {
    for (const {id, email} of studentsOf(submission)) {
      const key = id ?? email;
      if (key !== undefined) owned.set(key, [...owned.get(key) ?? [], submission.name]);
    }
  }
  const several = [...owned].filter(([, names]) => names.length > 1)
    .map(([student, names]) => `${student} (${names.join(', ')})`);
  return several.length === 0 ? [] : [
    `${roster}: of students with several submissions here the newest counts; if groups have ` +
      `changed, give each lab its own roster: ${several.join('; ')}`,
  ];
}
