/**
 * The file names under which a platform takes the pages for its last download.
 *
 * Promises: a page never goes under a name that also belongs to another row of the grades.
 * Read next: ./formats/feedback-zip.ts.
 */
import {groupedBy} from '../../system/grouped-by';
import type {ClassGrades} from '../points/class-grades';

/** The keys are the grades' names. A later hand-in by mail may have given a grade another name. */
export function uploadsByGrade(
  {lastDownload, grades, rowOf}: ClassGrades,
): ReadonlyMap<string, readonly string[]> {
  const {members = [], labs = []} = lastDownload ?? {};
  const claims = grades.flatMap(grade => (rowOf(grade)?.handIns ?? [])
    .filter(({assignment}) => assignment.some(lab => labs.includes(lab)))
    .map(({submission}) => ({name: submission, owner: grade.submission})));
  const claimsByName = groupedBy(claims, ({name}) => name);
  return new Map(members.flatMap(({name, uploads}) => {
    const [owner, ...others] = new Set(claimsByName.get(name)?.map(claim => claim.owner));
    return uploads === undefined ? [] : [[others.length === 0 ? owner ?? name : name, uploads]];
  }));
}
