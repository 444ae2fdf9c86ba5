/**
 * The file names under which a platform takes the pages for its last download.
 *
 * Promises: a student's own page never goes under a name that somebody else can open.
 * Read next: ./formats/feedback-zip.ts; ./shared-feedback.ts.
 */
import {checksumOf} from '../../submission/checksum';
import {groupedBy} from '../../system/grouped-by';
import type {Person} from '../people/register';
import type {ClassGrades} from '../points/class-grades';
import type {Grade} from '../points/grade';
import type {GroupUpload, ReportContext} from './formats/report-maker';

export function findUploads(
  classGrades: ClassGrades,
): Required<Pick<ReportContext, 'uploads' | 'groupUploads'>> {
  const {lastDownload, grades, people, rowOf} = classGrades;
  const {members: submissions = [], labs = []} = lastDownload ?? {};
  const handInsByName = groupedBy(
    [...people.owners.keys()].filter(({assignment}) => assignment.some(lab => labs.includes(lab))),
    ({submission}) => submission);
  const gradeByPerson = new Map(grades.flatMap(grade =>
    (rowOf(grade)?.people ?? []).map(person => [person, grade] as const)));
  const uploads = new Map<string, readonly string[]>();
  const groupUploads: GroupUpload[] = [];
  for (const {name, uploads: files} of submissions) {
    if (files === undefined) continue;
    const newest = handInsByName.get(name)?.at(-1);
    const owners = newest === undefined ? [] : people.ownersOf(newest);
    const members = [...new Set(owners.flatMap(person => gradeByPerson.get(person) ?? []))];
    const hasOutsider = owners.some(person => !gradeByPerson.has(person));
    const [first] = members;
    if (first === undefined) continue;
    // Partners who share a grade may each have uploaded, and each upload gets an answer.
    if (members.length > 1 || hasOutsider || uploads.has(first.submission)) {
      const commonLabs = findCommonLabs(classGrades, members, owners);
      groupUploads.push({name, files, members, commonLabs, hasOutsider});
    } else {
      // A later hand-in by mail may have given the grade another name.
      uploads.set(first.submission, files);
    }
  }
  return {uploads, groupUploads};
}

function findCommonLabs(
  {labs, people, rowOf}: ClassGrades, members: readonly Grade[], owners: readonly Person[],
): readonly number[] {
  const isJointWork = (member: Grade, lab: number): boolean => {
    const handIns = rowOf(member)!.handIns.filter(({assignment}) => assignment.includes(lab));
    const graded = member.labs.find(own => own.lab === lab);
    const deciding = graded?.checksum === undefined ? handIns.slice(-1)
      : rowOf(member)!.handIns.filter(({digest, asked}) =>
        asked.includes(lab) && checksumOf(digest) === graded.checksum);
    return deciding.some(handIn => owners.every(owner => people.ownersOf(handIn).includes(owner)));
  };
  return labs.map(({lab}) => lab).filter(lab => members.every(member => isJointWork(member, lab)));
}
