/**
 * Takes the trial uploads of staff out of a course's download.
 *
 * Promises: an upload that a student may have a part in is no trial.
 * Read next: course-folder/export-columns.ts, which says who is staff.
 */
import {WrongUse} from '../../system/wrong-use';
import {stemOf} from '../../grade/intake/open-file-tree';
import type {Submission} from '../../grade/intake/submission';
import type {Member} from '../journal/journal';
import {studentsOf} from '../../grade/model/grade';
import type {Student} from '../../grade/model/grade';
import {findInClassLists, indexClassList} from './class-lookup';
import {nameList, naming} from './name-list';
import {CERTAIN} from './student-index';
import type {Ranks, StudentIndex} from './student-index';
import type {WhoIsWho} from './who-is-who';

/** Canvas writes Bob Poe as 'poebob'. */
const WHOLE_NAME: Ranks = [['name', 'joined name']];

interface Lists {
  readonly classList: readonly Member[];
  readonly staff: readonly Member[];
  /** Moodle's worksheet names the owners of its submissions. */
  readonly inGradebooks: readonly Member[];
}

/** @throws WrongUse if nothing else is left. */
export function withoutStaff(download: WhoIsWho, lists: Lists): WhoIsWho {
  const names = listStaffUploads(download.submissions, lists).map(({name}) => name);
  if (names.length === 0) return download;
  const submissions = download.submissions.filter(({name}) => !names.includes(name));
  if (submissions.length === 0) {
    throw new WrongUse(`only staff have handed in (${nameList(names)}), and they are left out of ` +
      'a class. To try such a submission, use flotilla grade-one');
  }
  return {
    ...download, submissions,
    unknown: download.unknown.filter(name => !names.includes(name)),
    notes: [...download.notes, ...naming('Ignored, because they are uploads of staff', names)],
  };
}

function listStaffUploads(
  submissions: readonly Submission[], {classList, staff, inGradebooks}: Lists,
): readonly Submission[] {
  if (staff.length === 0) return [];
  const index = indexClassList([...classList, ...staff]);
  const ofStaff = new Set(staff.map(({student}) => student));
  const linesByName = Map.groupBy(inGradebooks, ({name}) => name);
  return submissions.filter(submission => {
    const stated = (linesByName.get(submission.name) ?? [submission]).flatMap(studentsOf);
    const isNamed = stated.length > 1 ||
      stated.flatMap(Object.keys).some(fact => fact !== 'canvasId');
    const owners = isNamed ? stated.flatMap(student => findListed(student, index))
      : findByName(submission, index);
    return owners.length > 0 && owners.every(owner => owner !== undefined && ofStaff.has(owner));
  });
}

/** A part of a name, such as 'tina', may be a student's as well. */
function findByName(
  {name, platformName, student}: Submission, index: StudentIndex<Student>,
): readonly Student[] {
  const numbered = index.find(student?.canvasId ?? '', [['number']]);
  if (numbered.length > 0) return numbered;
  const word = platformName?.name ?? stemOf(name);
  const match = findInClassLists([index], word);
  return match?.isSuggested === false ? match.students : index.find(word, WHOLE_NAME);
}

/** Returns everybody who may be this uploader. Somebody whom the list lacks is undefined. */
function findListed(
  {id, email, logins = [], name = ''}: Student, index: StudentIndex<Student>,
): readonly (Student | undefined)[] {
  const words = [id, email, ...logins].filter(word => word !== undefined);
  const found = words.length > 0
    ? words.flatMap(word => index.find(word, CERTAIN)) : index.find(name, [['name']]);
  return found.length > 0 ? found : [undefined];
}
