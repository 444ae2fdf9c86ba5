/**
 * Finds loose files such as 's17.pdf' that are all that their students have handed in.
 *
 * Such a file becomes a submission, so it is refused and its student gets no 0.
 * Promises: only a roster, an id or an account decides. A report beside other work stays ignored,
 * also if that work is a declared partner's upload.
 * Read next: grade/intake/class-folder.ts; who-is-who.ts.
 */
import path from 'node:path';
import {strayIn} from '../../grade/intake/class-folder';
import {stemOf} from '../../grade/intake/open-file-tree';
import type {Submission} from '../../grade/intake/submission';
import {studentsOf} from '../../grade/model/grade';
import type {Student} from '../../grade/model/grade';
import {findInClassLists, indexClassList} from './class-lookup';
import {certainKeysOf} from './identity-keys';
import {makeTeamWorkTest} from './team-uploads';
import type {GradedCourse} from './team-uploads';
import {whoIsWho} from './who-is-who';
import type {Sources} from './who-is-who';

export function withLooseFiles(
  submissions: readonly Submission[], sources: Sources, course: GradedCourse = {},
): readonly Submission[] {
  // A platform's own names cover every kind of file.
  if (submissions.some(({platformName}) => platformName !== undefined)) return submissions;
  const files = strayIn(sources.folder);
  if (files.length === 0) return submissions;
  const {submissions: known, absent} = whoIsWho(submissions, sources);
  const lists = [indexClassList(course.classList ?? [])];
  const present = new Set(known.flatMap(submission => [
    ...studentsOf(submission), ...findInClassLists(lists, stemOf(submission.name))?.students ?? [],
  ]).flatMap(certainKeysOf));
  const isPresent = (student: Student): boolean =>
    certainKeysOf(student).some(key => present.has(key));
  const hasTeamWork = makeTeamWorkTest(known, course);
  const byName = new Map(submissions.map(submission => [submission.name, submission]));
  for (const file of files) {
    const {name, base} = path.parse(file.normalize('NFC'));
    const match = findInClassLists(lists, name);
    const isOnlyWork = absent.some(line => line.name === name || line.name === base) ||
      match?.isSuggested === false && !match.students.some(isPresent);
    if (!isOnlyWork || match?.students.some(hasTeamWork) === true || byName.has(name)) continue;
    byName.set(name, {name, path: path.join(sources.folder, file)});
  }
  return [...byName.values()].sort((a, b) => (a.name < b.name ? -1 : 1));
}
