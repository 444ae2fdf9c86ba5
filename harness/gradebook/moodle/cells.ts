/**
 * Finds each participant's grade in the course, and the points and the page that she should have.
 *
 * Promises: a student is found by her number in Moodle, if a fetch has recorded it. Otherwise she
 * is matched as in a worksheet. A grade that is held back or still in doubt has no cell.
 * Read next: upload.ts; reports/formats/match-students.ts; reports/formats/cells.ts.
 */
import {listWorksheets} from '../journal/worksheets';
import type {WorksheetEntry} from '../journal/worksheets';
import type {Grade} from '../../grade/model/grade';
import type {ClassGrades} from '../points/class-grades';
import {findMoodleEntries} from '../points/time/moodle-dates';
import {ClassRows} from '../reports/anonymous-view';
import {decideCell} from '../reports/formats/cells';
import {matchStudents, surePoints} from '../reports/formats/match-students';
import {rowsOfDownload} from '../reports/formats/moodle-rows';
import {isUnmatched, isWaitingSender} from '../reports/senders';
import type {Assignment} from './assignment';
import {hasWork, readDueSeconds} from './participants';
import type {Participant} from './participants';
import {listStudents} from './record';

export interface Cell {
  readonly participant: Participant;
  readonly grade: Grade;
  /** It is undefined if the cell should be empty. */
  readonly points: number | undefined;
  /** True if only her name agrees with the class list. */
  readonly mayBeNamesake: boolean;
}

export interface Cells {
  readonly cells: readonly Cell[];
  /** Moodle lists these, but the course has no grade for them. */
  readonly strangers: readonly Participant[];
  /** These have points in the lab, but Moodle does not list them. */
  readonly unlisted: readonly Grade[];
  /** Their grades are held back or in doubt. */
  readonly waiting: readonly Participant[];
}

const MINUTE_MS = 60_000;
const OWN_MARK = {exported: 'own mark', mayHaveNewerMark: false} as const;

export function findCells(
  participants: readonly Participant[], {grades}: ClassGrades, lab: number,
): Cells {
  const students = listStudents(participants);
  const rows = participants.map(({name, number, group}, row) => ({
    row, shown: name, student: students[row]!, number: String(number), group: group?.name ?? '',
  }));
  const classRows = new ClassRows(grades);
  const candidates = grades.filter(grade => !isUnmatched(grade) || classRows.hasRow(grade, lab));
  const matched = matchStudents(candidates, rows, name => rowsOfDownload(rows, name));
  const cells = participants.flatMap((participant, row) => {
    const grade = matched.grades.get(row);
    const decision = decideCell({grade, part: {lab}}, OWN_MARK, {canExcuse: false, canClear: true});
    if (grade === undefined || decision.kind === 'left alone') return [];
    const points = decision.kind === 'points' ? decision.points : undefined;
    const mayBeNamesake = matched.doubtful?.some(item => item.submission === grade.submission);
    return {participant, grade, points, mayBeNamesake: mayBeNamesake === true};
  });
  const listed = new Set(matched.grades.values());
  const withCell = new Set(cells.map(({participant}) => participant));
  return {
    cells, strangers: participants.filter((_, row) => !matched.grades.has(row)),
    waiting: participants.filter((one, row) => matched.grades.has(row) && !withCell.has(one)),
    unlisted: candidates.filter(grade =>
      !listed.has(grade) && !isWaitingSender(grade) && surePoints(grade, {lab}) !== undefined),
  };
}

/** The search names a change in Moodle since the last grading that can move her points. */
export function makeNewsSearch(
  assignment: Assignment, grades: ClassGrades, lab: number,
): (cell: Cell) => Promise<string | undefined> {
  const entries = findMoodleEntries(grades.acts, grades.people, lab);
  const {fetched} = grades.people.sightings;
  const newest = listWorksheets(grades.acts, lab).at(-1);
  const usualDate = newest?.fetched?.dueAt ?? newest?.commonestDates.at(-1);
  return async ({participant, grade}) => {
    const entry = grades.peopleOf(grade).map(person => entries.get(person)).find(Boolean);
    const isMissed = grade.missed?.includes(lab) === true;
    const {submission, extensionSeconds} = participant;
    const seenMs = entry === undefined && !isMissed ? Infinity : findSeenMs(entry);
    // A student who has changed her group may now see work that was graded for other students.
    const isNewer = hasWork(submission) && submission.timemodified * 1000 > seenMs &&
      !fetched.findVersion(assignment.id, submission.groupid, submission.timemodified * 1000);
    if (isNewer) return 'a newer submission';
    const knownDate = entry?.dueAt ?? entry?.fetched?.dueAt ?? usualDate;
    const isLate = isMissed || grade.late.some(late => late.lab === lab);
    if (!isLate || knownDate === undefined) return undefined;
    const dueSeconds =
      Math.max(extensionSeconds, await readDueSeconds(assignment, participant) ?? 0);
    return dueSeconds * 1000 >= Date.parse(knownDate) + MINUTE_MS ? 'a later due date' : undefined;
  };
}

/** A downloaded worksheet leaves out the seconds. */
function findSeenMs(entry: WorksheetEntry | undefined): number {
  if (entry?.submittedAt === undefined) return -Infinity;
  const ms = Date.parse(entry.submittedAt);
  return ms % MINUTE_MS === 0 ? ms + MINUTE_MS - 1 : ms;
}
