/**
 * Lists the students who are overdue and have no 0 yet, and the labs that nobody has graded.
 *
 * Promises: each cause in a lab has an item and a code of its own, and that code gives 0 only to
 * the item's students. Confirming an ungraded lab gives nobody a 0.
 * Read next: points/time/witnesses.ts; course/zero-question.ts; course-items.ts.
 */
import {allLabs} from '../../../scenario/labs';
import type {CourseFolder} from '../../course-folder/course';
import {listReleases} from '../../../handout/releases';
import type {ActLine} from '../../journal/acts';
import {
  FETCHED_SOURCE, isFetched, listWorksheetActs, listWorksheets,
  saysNoSubmission, saysReopened, saysSavedElsewhere, worksheetIn,
} from '../../journal/worksheets';
import type {WorksheetEntry} from '../../journal/worksheets';
import {lastMomentMs} from '../../model/due-day';
import {oneLine} from '../../model/plain-text';
import {dueDatesIn, worthOf} from '../../../grade/model/policy';
import {nameList} from '../../people/name-list';
import type {Standing} from '../../people/standings';
import type {Person} from '../../people/register';
import {studentLabel} from '../../people/student-label';
import type {ClassGrades} from '../../points/class-grades';
import {canConfirm, findOpen} from '../../points/confirmations';
import type {Confirmable} from '../../points/confirmations';
import {findMoodleEntries} from '../../points/time/moodle-dates';
import {findTimedStudents, MISSING_WORK, Witnesses} from '../../points/time/witnesses';
import type {Item} from '../../reports/items/item';
import {asRepeated, offerConfirmation, summarizeSubjects} from '../../reports/items/make';
import {isWaitingSender} from '../../reports/senders';

const NO_SIGN = 'The kit has no sign of any work by';
const JOINED = 'They may have joined late, because an earlier fetch after the deadline lacked';
const MOVED = 'They may have handed in with another group, because Moodle shows a submission, ' +
  'but none in today\'s group, for';

interface Overdue {
  readonly person: Person;
  readonly standing: Standing;
  readonly deadlineMs: number;
  readonly isWithdrawn: boolean;
  /** Her row in Moodle's worksheets, or a partner's that stands in the way of her 0. */
  readonly entry?: WorksheetEntry | undefined;
}

/** The students who lack a 0 for the same reason. */
interface Cause {
  readonly reason: string;
  readonly students: readonly Overdue[];
  readonly open: Confirmable;
}

/** The overdue students of a lab, of whose work the kit has no sign. */
export interface Absentees extends Confirmable {
  readonly lab: number;
  readonly labels: readonly string[];
}

export function findAbsentees(lab: number, grades: ClassGrades): Absentees | undefined {
  const cause = listOpenCauses(lab, grades).find(({reason}) => reason === NO_SIGN);
  return cause && {...cause.open, lab, labels: cause.students.map(labelOf)};
}

export function findMissingWork(grades: ClassGrades): readonly Item[] {
  return asRepeated(grades.labs.flatMap(({lab}) =>
    listOpenCauses(lab, grades).map(cause => describeCause(lab, cause, grades))));
}

function describeCause(lab: number, {reason, students, open}: Cause, grades: ClassGrades): Item {
  const subjects = students.map(({standing}) => ({submission: standing.name, labs: [lab]}));
  const isReopened = students.some(({entry}) => entry?.state !== undefined && saysReopened(entry));
  const remedy = isReopened
    ? 'Fetch the earlier attempt from Moodle, and grade it with --at'
    : adviseSearch(lab, reason, grades);
  // A script gets no question about zeros, so it reads the code here.
  const code = canConfirm(grades) ? ` (code ${open.code})` : '';
  const text = [
    `No submission for lab ${lab}, and no 0 yet`,
    `${reason}: ${nameList(students.map(labelOf))}`,
    ...remedy === undefined ? [] : [remedy],
    `For a 0, an excuse or more time, see: course status no-zero${code}`,
  ].join('. ');
  return {
    ...summarizeSubjects(subjects, 'no-zero'), ...canConfirm(grades) && open,
    text, details: [...warnOfSenders(lab, grades), `${reason} these students`], remedy,
  };
}

function warnOfSenders(lab: number, {grades}: ClassGrades): readonly string[] {
  const hasSender = grades.some(grade => isWaitingSender(grade) &&
    [...grade.labs, ...grade.refusals ?? []].some(own => own.lab === lab));
  return hasSender ? ['A submission for this lab belongs to no known student, and may be theirs. ' +
    'Before you give a 0, run: course status unknown-sender'] : [];
}

function adviseSearch(lab: number, reason: string, {acts}: ClassGrades): string | undefined {
  if (reason === JOINED) return undefined;
  if (reason === MOVED) {
    return 'If so, give each member of that group a line in a roster, with the submission\'s ' +
      `name, and run: course grade ${lab} --roster roster.csv`;
  }
  const newest = listWorksheetActs(acts, lab).at(-1);
  if (newest === undefined) return undefined;
  return newest.type === 'grade' && newest.source === FETCHED_SOURCE
    ? 'Look them up in Moodle, which hides a student who is suspended or filtered out of your ' +
      `table of submissions. Then run: course grade ${lab}`
    : 'Grade their work, or give a fresh worksheet of all participants with --moodle';
}

/** True if this act decides a 0. It must then be recorded, even if it repeats an earlier one. */
export function bringsWitness(act: ActLine, grades: ClassGrades): boolean {
  if (isFirstFetchAfterDeadline(act, grades)) return true;
  const witnesses = new Witnesses([...grades.acts, act], grades.people);
  return grades.labs.some(({lab}) => listUnwitnessed(lab, grades)
    .some(({person, ...missing}) => witnesses.has(person, {...missing, lab})));
}

/** Such a fetch shows who was not in the class at her deadline. */
function isFirstFetchAfterDeadline(act: ActLine, {acts, run: {policy}}: ClassGrades): boolean {
  const findFetchMs = (one: ActLine): number =>
    (one.type === 'grade' ? Date.parse(one.fetchedAt ?? '') || 0 : 0);
  return act.type === 'grade' && act.labs.some(lab => {
    const lastMs = Math.max(0, ...listWorksheetActs(acts, lab).map(findFetchMs));
    const fetchedDate = worksheetIn(act)?.fetched?.dueAt ?? [];
    return dueDatesIn(policy, lab).concat(fetchedDate).map(date => lastMomentMs(date, policy))
      .some(deadlineMs => lastMs <= deadlineMs && deadlineMs < findFetchMs(act));
  });
}

function listUnwitnessed(lab: number, grades: ClassGrades): readonly Overdue[] {
  return grades.grades.filter(({unwitnessed}) => unwitnessed?.includes(lab)).map(grade => {
    const standing = grades.standingOf(grade);
    const deadlineMs = grades.findDeadlineMs(standing, lab);
    const isWithdrawn = grade.withdrawn?.includes(lab) === true;
    return {person: standing.person, standing, deadlineMs, isWithdrawn};
  });
}

function withMoodleRows(
  students: readonly Overdue[], lab: number, {acts, people}: ClassGrades,
): readonly Overdue[] {
  if (students.length === 0) return [];
  const entries = findMoodleEntries(acts, people, lab);
  // A fetch lists all whom Moodle shows. It may have hidden a student since she handed in.
  const given = listWorksheetActs(acts, lab);
  const lastFetch = given.findLastIndex(act => act.type === 'grade' && act.fetchedAt !== undefined);
  const recent = lastFetch > 0 ? findMoodleEntries(given.slice(lastFetch), people, lab) : entries;
  return students.map(student => {
    const partners = people.teams.teamOf(student.person, lab)?.members ?? [];
    const other = [student.person, ...partners].flatMap(member => entries.get(member) ?? [])
      .find(entry => !saysNoSubmission(entry));
    const own = recent.has(student.person) ? entries.get(student.person) : undefined;
    return {...student, entry: other ?? own};
  });
}

function labelOf({person, standing}: Overdue): string {
  return studentLabel(person, standing.names);
}

function listOpenCauses(lab: number, grades: ClassGrades): readonly Cause[] {
  const overdue = withMoodleRows(listUnwitnessed(lab, grades), lab, grades);
  if (overdue.length === 0) return [];
  const hasWorksheet = listWorksheets(grades.acts, lab).length > 0;
  const isByFetch = isFetched(grades.acts, lab);
  const timed = findTimedStudents(grades.acts, grades.people, lab);
  const witnesses = new Witnesses(grades.acts, grades.people);
  const byReason = Map.groupBy(overdue, ({entry, person, isWithdrawn, deadlineMs}) => {
    const isRowEmpty = entry !== undefined && saysNoSubmission(entry);
    if (hasWorksheet && !isRowEmpty) return (isByFetch ? describeStatus : describeRow)(entry);
    if (isWithdrawn) return 'You have withdrawn the work of';
    if (witnesses.findLackedMs(person, {lab, deadlineMs}) < Infinity) return JOINED;
    return timed.has(person)
      ? 'A roster gives a submission time, but its download had no work by' : NO_SIGN;
  });
  return [...byReason].flatMap(([reason, students]) => {
    // A new deadline makes a new item, because the earlier confirmation came before it.
    const facts = students.map(({deadlineMs, entry}) => `${deadlineMs} ${readState(entry)}`).sort();
    const people = students.map(({person}) => person);
    const open = findOpen({kind: MISSING_WORK, lab, people, facts}, grades);
    return open === undefined ? [] : {reason, students, open};
  });
}

function readState(entry: WorksheetEntry | undefined): string | undefined {
  return entry?.fetched?.status ?? entry?.state;
}

function describeStatus(entry: WorksheetEntry | undefined): string {
  if (entry !== undefined && saysSavedElsewhere(entry)) return MOVED;
  const state = readState(entry);
  return state === undefined ? 'The last fetch from Moodle did not list'
    : `Moodle says "${oneLine(state)}" for`;
}

function describeRow(entry: WorksheetEntry | undefined): string {
  if (entry?.fetched !== undefined) return describeStatus(entry);
  if (entry === undefined) return 'Moodle\'s worksheet has no row with the e-mail or id of';
  if (entry.state === undefined) return 'Moodle\'s worksheet has no status for';
  const quote = `"${oneLine(entry.state)}"`;
  if (saysReopened(entry)) {
    return `Moodle says ${quote}, and its downloads lack the attempt before the reopened one, for`;
  }
  return entry.isUnread === true
    ? `The kit cannot read a date or the status where Moodle says ${quote} for`
    : `Moodle says ${quote} for`;
}

/** @throws WrongUse if the releases cannot be read. */
export function findUngradedLabs(course: CourseFolder, grades: ClassGrades): readonly Item[] {
  const {policy, studentKitFolder} = course;
  const isOverdue = (lab: number): boolean => {
    const dates = dueDatesIn(policy, lab);
    return dates.length > 0 && dates.every(date => lastMomentMs(date, policy) < Date.now());
  };
  const ungraded = allLabs().filter(lab => worthOf(policy, lab) > 0 && isOverdue(lab.number) &&
    grades.labs.every(graded => graded.lab !== lab.number));
  if (ungraded.length === 0) return [];
  const released = listReleases(studentKitFolder).at(-1)?.labs ?? [];
  return ungraded.filter(({number}) => released.includes(number)).flatMap(({number: lab}) => {
    const text = `Lab ${lab} is released and overdue, but was never graded, so no total has it`;
    return offerConfirmation({kind: 'never-graded', labs: [lab], about: [], text},
      {kind: 'ungraded lab', lab, facts: []}, grades);
  });
}
