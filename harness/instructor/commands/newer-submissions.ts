/**
 * Finds the submissions in Moodle's newest worksheet that are newer than the graded ones.
 *
 * Promises: a worksheet's time dates no submission here. It only raises a doubt.
 * Read next: gradebook-matters.ts; points/moodle-dates.ts.
 */
import {groupedBy} from '../../system/grouped-by';
import type {HandIn} from '../journal/hand-ins';
import {listWorksheets} from '../journal/worksheets';
import type {Person} from '../people/register';
import type {ClassGrades} from '../points/class-grades';
import {findMoodleEntries} from '../points/moodle-dates';
import type {Matter} from '../reports/formats/report-maker';
import {listingMatter} from '../reports/matters';
import type {CountedWords} from '../reports/matters';

const NOT_GRADED: CountedWords =
  ['submission in Moodle is not graded yet', 'submissions in Moodle are not graded yet'];
const REMEDY = 'Download these submissions, and grade them with --moodle and a fresh worksheet';

export function findNewerSubmissions(grades: ClassGrades): readonly Matter[] {
  return grades.labs
    .filter(({lab}) => listWorksheets(grades.acts, lab).length > 0)
    .flatMap(({lab}) => findInLab(grades, lab));
}

function findInLab(classGrades: ClassGrades, lab: number): readonly Matter[] {
  const {acts, people, grades, rowOf} = classGrades;
  const entryByPerson = findMoodleEntries(acts, people, lab);
  const findSeenMs = makeSeenTimeSearch(classGrades, lab);
  const newer = grades.flatMap(grade => {
    const members = rowOf(grade)?.people ?? [];
    const seenMs = findSeenMs(members);
    const times = members.flatMap(person => entryByPerson.get(person)?.submittedAt ?? [])
      .filter(time => Date.parse(time) > seenMs);
    return times.length === 0 ? [] : [{submission: grade.submission, labs: [lab], times}];
  });
  const what = `Moodle has a newer submission for lab ${lab} than the kit has graded`;
  return listingMatter(what, newer, NOT_GRADED, REMEDY)
    .map(matter => ({...matter, facts: newer.map(({times}) => times), isRepeated: true}));
}

/** The search returns the time up to which the kit has seen these students' work in Moodle. */
function makeSeenTimeSearch(
  {people, downloads}: ClassGrades, lab: number,
): (members: readonly Person[]) => number {
  const downloadedNames = new Set(downloads.flatMap(({members}) => members)
    .filter(({uploads}) => uploads !== undefined).map(({name}) => name));
  const owned = [...people.owners]
    .filter(([{assignment}]) => assignment.includes(lab))
    .flatMap(([handIn, owners]) => owners.map(owner => ({owner, handIn})));
  const ownedByPerson = groupedBy(owned, ({owner}) => owner);
  return members => {
    const handIns = members.flatMap(person => ownedByPerson.get(person) ?? [])
      .map(({handIn}) => handIn);
    // Work that came by mail says nothing of what Moodle had at that time.
    const downloaded = handIns.filter(({submission}) => downloadedNames.has(submission));
    return Math.max(...(downloaded.length > 0 ? downloaded : handIns).map(findLatestMs));
  };
}

/** Without Moodle's own time, only a submission after the grading is surely a new one. */
function findLatestMs({at, stated: {submittedAt, isTimeByRoster}}: HandIn): number {
  const time = isTimeByRoster === true ? at : submittedAt ?? at;
  return time === undefined ? Infinity : Date.parse(time);
}
