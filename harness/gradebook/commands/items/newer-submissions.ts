/**
 * Finds the work in Moodle's newest worksheet that the kit has not graded.
 *
 * Promises: a worksheet's time dates no submission here. It only raises a doubt. An overdue student
 * without a 0 is left to missing-work.ts.
 * Read next: gradebook-items.ts; points/time/moodle-dates.ts.
 */
import type {HandIn} from '../../journal/hand-ins';
import {isFetched, listWorksheets, saysReopened} from '../../journal/worksheets';
import type {WorksheetEntry} from '../../journal/worksheets';
import type {Grade} from '../../../grade/model/grade';
import {momentInWords} from '../../model/lateness';
import type {Person} from '../../people/register';
import type {ClassGrades} from '../../points/class-grades';
import {listConfirmed} from '../../points/confirmations';
import {findMoodleEntries} from '../../points/time/moodle-dates';
import {MISSING_WORK} from '../../points/time/witnesses';
import type {Item} from '../../reports/items/item';
import {asRepeated, listingItem, withTeam} from '../../reports/items/make';

export function findNewerSubmissions(grades: ClassGrades): readonly Item[] {
  return grades.labs
    .filter(({lab}) => listWorksheets(grades.acts, lab).length > 0)
    .flatMap(({lab}) => findInLab(grades, lab));
}

function findInLab(classGrades: ClassGrades, lab: number): readonly Item[] {
  const {acts, people, grades, peopleOf} = classGrades;
  const entryByPerson = findMoodleEntries(acts, people, lab);
  const findSeenMs = makeSeenTimeSearch(classGrades, lab);
  const listEntries = (grade: Grade): readonly WorksheetEntry[] =>
    peopleOf(grade).flatMap(person => entryByPerson.get(person) ?? []);
  const newer = grades.filter(({unwitnessed}) => !unwitnessed?.includes(lab)).flatMap(grade => {
    const seenMs = findSeenMs(peopleOf(grade));
    // The time in a reopened row is that of the reopening.
    const times = listEntries(grade).filter(entry => !saysReopened(entry))
      .flatMap(({submittedAt}) => submittedAt ?? []).filter(time => Date.parse(time) > seenMs);
    if (times.length === 0) return [];
    const detail = `handed in ${momentInWords(times[0]!)}`;
    const {submission} = grade;
    const subject = {submission, shown: submission, detail, labs: [lab], facts: times};
    return [withTeam(subject, classGrades)];
  });
  const what = `Moodle has a newer submission for lab ${lab} than the kit has graded`;
  const remedy = isFetched(acts, lab) ? `To fetch these submissions, run: course grade ${lab}`
    : 'Download these submissions, and grade them with --moodle and a fresh worksheet';
  const confirmed = listConfirmedReopenings(classGrades, lab);
  const isZeroConfirmed = (grade: Grade): boolean =>
    peopleOf(grade).some(person => confirmed.includes(person));
  const zeros = grades
    .filter(grade => grade.missed?.includes(lab) && !grade.withdrawn?.includes(lab))
    // A fetch brings the earlier attempts itself.
    .filter(grade => listEntries(grade).some(entry => !entry.fetched && saysReopened(entry)))
    .filter(grade => !isZeroConfirmed(grade))
    .map(({submission}) => ({submission, labs: [lab]}));
  return asRepeated([
    ...listingItem(what, newer, 'not-graded', remedy)
      .map(item => ({...item, confirmsAs: 'newer in Moodle'})),
    ...listingItem(`These have 0 in lab ${lab}, but Moodle has reopened their attempt`, zeros,
      'not-graded', 'Fetch the earlier attempt from Moodle, and grade it with --at')
      .map(item => ({...item, confirmsAs: 'reopened in Moodle'})),
  ]);
}

/** Lists the students whose 0 was confirmed when Moodle had already said "Reopened". */
function listConfirmedReopenings({acts, people}: ClassGrades, lab: number): readonly Person[] {
  const items = listConfirmed(MISSING_WORK, acts, people).filter(item => item.lab === lab);
  return items.flatMap(item => {
    const entries = findMoodleEntries(acts.filter(({at}) => at < item.act.at), people, lab);
    return item.people.filter(person => entries.has(person) && saysReopened(entries.get(person)!));
  });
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
  const ownedByPerson = Map.groupBy(owned, ({owner}) => owner);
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
