/**
 * `flotilla course adjust` and `course extend`: points by hand, and later due dates.
 *
 * Read next: points/marks/entries.ts and points/time/personal-acts.ts, which say what they do to a
 * grade.
 */
import path from 'node:path';
import {leave} from '../../../cli/leave';
import {readStudentTable, studentsInTable} from '../../course-folder/class-list';
import type {ListedLine} from '../../course-folder/class-list';
import {openCourse} from '../../course-folder/course';
import type {CourseFolder, CourseOption} from '../../course-folder/course';
import {currentGrades} from '../../course-folder/course-journal';
import {newAct} from '../../journal/acts';
import type {ActLine} from '../../journal/acts';
import {StudentFinder} from '../../people/find-student';
import type {FoundStudent} from '../../people/find-student';
import type {People} from '../../people/people';
import {cellsOfStudent} from '../../people/resolver';
import type {Cell} from '../../people/resolver';
import {pointsByStudent} from '../../points/point-changes';
import {cleanStaffText, STAFF_TEXT_LENGTH_MAX} from '../../points/marks/staff-text';
import {makeAdjustAct} from '../../marking/adjust-entries';
import type {AdjustLine} from '../../marking/adjust-entries';
import {givesPoints, notesOnExcusedMarks} from '../../marking/excused-marks';
import {TITLES} from '../../marking/sheet-cells';
import {UnknownLab} from '../../../scenario/labs';
import {roundPoints} from '../../../scenario/points';
import {WrongUse} from '../../../system/wrong-use';
import {readMoments} from '../../inputs/lists/moments';
import {isRoundedId} from '../../inputs/lists/saved-ids';
import {findSplitNumber} from '../../inputs/lists/split-numbers';
import type {Table} from '../../inputs/lists/table';
import {ROSTER_TITLES} from '../../inputs/lists/titles';
import {CourseClock} from '../../model/course-clock';
import {lastMomentMs} from '../../model/due-day';
import {momentInWords} from '../../model/lateness';
import {dueDatesIn, worthOf} from '../../../grade/model/policy';
import type {Extension, Policy} from '../../../grade/model/policy';
import {naming} from '../../people/name-list';
import {asSentence} from '../../reports/items/wording';
import {actInWords} from '../act-words';
import {isAtTerminal, readAnswer} from '../run-checks';
import {chooseListLines, chooseTypedLines, listUndecided} from './list-choices';
import type {ListChoices} from './list-choices';
import {askAboutLines} from './list-questions';
import type {Ask} from './list-questions';
import {describeUnrecorded} from './unrecorded-text';
import {findTimeItems, notesOnExcess} from '../items/course-notes';
import {CourseChange, reportedCourse} from './course-reports';
import {wholeLab} from '../grade-options';
import {findUnfinished, recordOnce} from '../unfinished-acts';

export interface AdjustRequest extends ListChoices {
  /** A student, a team, or a CSV file with a line for each. */
  readonly student: string;
  /** A lab, or the name of a column. */
  readonly part: string;
  readonly points?: string | undefined;
  readonly reason?: string | undefined;
}

type Target = {readonly lab: number; readonly pointsMax: number} |
  {readonly column: string; readonly pointsMax: number};

const POINTS = /^([+-]?)(\d{1,6}(?:[.,]\d*)?|[.,]\d+)$/;
/** Depending on the language, 1,200 is a little more than one, or more than a thousand. */
const GROUPED_DIGITS = /^[1-9]\d{0,2}[.,]\d{3}$/;
const DAYS_MAX = 1000;

export async function courseAdjustCommand(
  ...[student, part, points, words, options]:
  [string, string, string | undefined, readonly string[], CourseOption & ListChoices]
): Promise<void> {
  const course = openCourse(options);
  const {add, replace} = options;
  const request = {student, part, points, reason: words.join(' '), add, replace};
  adjustPoints(course, isAtTerminal() ? await withAnswers(course, request, readAnswer) : request);
  await leave(0);
}

/** Asks about the lines of a list that the options leave open. @throws WrongUse */
export async function withAnswers(
  course: CourseFolder, request: AdjustRequest, ask: Ask,
): Promise<AdjustRequest> {
  if (!isList(request)) return request;
  const grades = currentGrades(course);
  const {lines} = readList(request, grades.people, targetNamed(request.part, course.policy));
  return {...request, answers: await askAboutLines(listUndecided(lines, grades, request), ask)};
}

function isList({student}: AdjustRequest): boolean {
  return /\.csv$/i.test(student);
}

/** @throws WrongUse */
export function adjustPoints(course: CourseFolder, request: AdjustRequest): void {
  const change = new CourseChange(course);
  const before = change.journal.currentGrades();
  const {people} = before;
  const target = targetNamed(request.part, course.policy);
  const list = isList(request) ? readList(request, people, target) : undefined;
  if (list === undefined && (request.add === true || request.replace === true)) {
    throw new WrongUse('--add and --replace are for a CSV file: typed points always count');
  }
  const lines = list?.lines ?? findAllInClass(people, request.student, labOf(target))
    .map(student => ({...student, points: pointsFrom(request, target)}));
  const {fresh, notes} =
    list === undefined ? chooseTypedLines(lines, before) : chooseListLines(lines, before, request);
  const asked = {
    request: lines.map(({label, points}) => [label, points]),
    addsUp: lines.some(({points}) => points.replaces !== true),
  };
  const listNotes = [...list?.notes ?? [], ...notes];
  if (fresh.length === 0 && findUnfinished(change.journal.file, asked) === undefined) {
    for (const note of listNotes) change.say(note);
    change.finish(change.record(), `Nothing is new in ${path.basename(request.student)}.`);
    return;
  }
  const cell = 'lab' in target ? `lab ${target.lab}` : target.column;
  recordOnce(change.journal.file, {
    ...asked, skipsRepeats: list !== undefined,
    record(id) {
      const {act, warnings} = makeAdjustAct(fresh, before, reportedCourse(course).readFiles);
      change.record({...act, id});
      for (const warning of [...listNotes, ...warnings]) change.say(warning);
    },
    finish: act => reportAdjustment(change, act, lines, cell),
  });
}

function reportAdjustment(
  change: CourseChange, act: ActLine, lines: readonly AdjustLine[], cell: string,
): void {
  const grades = change.record();
  const isNamed = ({label}: {readonly label: string}): boolean =>
    lines.some(line => line.label === label);
  const fixed = pointsByStudent({
    ...grades, grades: grades.grades.filter(({override}) => override !== undefined),
  }).filter(isNamed).map(({label}) => label);
  for (const note of naming('An override in course.json keeps the total', fixed)) change.say(note);
  const marks = lines.filter(({points}) => givesPoints(points)).flatMap(({who, label, points}) =>
    grades.people.find(who).map(person => ({...points, person, label})));
  for (const note of notesOnExcusedMarks(grades, marks)) change.say(note);
  for (const note of notesOnExcess(grades)) change.say(note);
  change.finish(grades, asSentence(actInWords(act)),
    (student, moved) => [cell, 'total'].includes(moved) && isNamed(student));
}

function targetNamed(part: string, policy: Policy): Target {
  const columns = Object.entries(policy.columns ?? {});
  const [column, settings] = columns.find(([name]) => name === part) ?? [];
  if (column !== undefined) return {column, pointsMax: settings!.points};
  try {
    const lab = wholeLab(part, 'adjust');
    const pointsMax = worthOf(policy, lab);
    if (pointsMax > 0) return {lab: lab.number, pointsMax};
    throw new WrongUse(`lab ${lab.number} is worth 0 points in this course`);
  } catch (error) {
    if (!(error instanceof UnknownLab)) throw error;
    throw new WrongUse(`"${part}" is neither a lab nor a column. A column of your own is a ` +
      'setting in course.json: "columns": {"design": {"points": 10}}');
  }
}

function labOf(target: Target): number | undefined {
  return 'lab' in target ? target.lab : undefined;
}

function pointsFrom(
  {points: text = '', reason: given = ''}: Pick<AdjustRequest, 'points' | 'reason'>, target: Target,
): AdjustLine['points'] {
  const {pointsMax, ...part} = target;
  const [, sign, digits] = POINTS.exec(text.trim().replace(/^[−–]/, '-')) ?? [];
  const isZero = digits !== undefined && !/[1-9]/.test(digits);
  if (digits === undefined || sign === '' && 'lab' in target && !isZero) {
    throw new WrongUse(`the points must be written as ${
      'lab' in target ? '+2 or -0.5' : '8, +2 or -0.5'}, not "${text}"`);
  }
  const points = roundPoints(Number(`${sign}${digits.replace(',', '.')}`));
  const whole = Number(digits.replace(/[.,]/, ''));
  if (GROUPED_DIGITS.test(digits) && whole <= pointsMax) {
    throw new WrongUse(`"${text}" may mean ${sign}${whole} or ${points}. Write one of these`);
  }
  if (Math.abs(points) > pointsMax) {
    throw new WrongUse(`${text} is more than the ${pointsMax} points that it is worth`);
  }
  const reason = cleanStaffText(given);
  if (reason === '' && 'lab' in target || reason.length > STAFF_TEXT_LENGTH_MAX) {
    throw new WrongUse(`give a reason of at most ${STAFF_TEXT_LENGTH_MAX} characters after the ` +
      'points, such as "oral check". The student will see it');
  }
  return {...part, points, reason, ...sign === '' && 'column' in target ? {replaces: true} : {}};
}

function readList(
  {student: file, points: extra}: AdjustRequest, people: People, target: Target,
): {readonly lines: readonly AdjustLine[]; readonly notes: readonly string[]} {
  if (extra !== undefined) throw new WrongUse(`${file} has the points: leave out "${extra}"`);
  const table = readStudentTable(file);
  if (table.columnOf(TITLES.key) >= 0) {
    throw new WrongUse(`${file} is a marking sheet: give it back with course mark`);
  }
  const points = table.columnOf('points');
  if (points < 0) {
    throw new WrongUse(`${file} has no points: it needs the columns id, points and reason`);
  }
  refuseSplitNumbers(table, points, file);
  table.refuseLongRows(file);
  const reason = table.columnOf(table.columnOf('reason') >= 0 ? 'reason' : 'comment');
  const submissions = table.columnOf(...ROSTER_TITLES.file);
  const finder = new StudentFinder(people);
  const lines = studentsInTable(table).flatMap((listed, row) => {
    const text = table.cell(row, points);
    if (text === '') return [];
    const {line} = table.rows[row]!;
    // Spreadsheets drop a plus sign.
    const signed = 'lab' in target && /^[\d.,]/.test(text) ? `+${text}` : text;
    try {
      const cells = cellsOfLine(listed, table.idCell(row, submissions));
      return refuseRemoved(people, finder.find(cells, labOf(target))).map(student => ({
        isFromList: true, ...student,
        points: pointsFrom({points: signed, reason: table.cell(row, reason)}, target),
      }));
    } catch (error) {
      throw error instanceof WrongUse ? new WrongUse(`${file}:${line}: ${error.message}`) : error;
    }
  });
  const twice = lines.find(({person}, n) => lines.findIndex(one => one.person === person) < n);
  if (twice !== undefined) throw new WrongUse(`${file} has two lines for ${twice.label}`);
  const unrecorded = describeUnrecorded(table, {points, reason, isForLab: 'lab' in target});
  const notes = unrecorded === undefined ? [] : [`${file}: ${unrecorded}`];
  if (lines.length > 0) return {lines, notes};
  throw new WrongUse(notes[0] ?? `${file} has no points: its column "points" is empty`);
}

/** Without quotes, a decimal comma makes two cells of 7,5. @throws WrongUse */
function refuseSplitNumbers(table: Table, column: number, file: string): void {
  for (const [row, {line}] of table.rows.entries()) {
    const joined = findSplitNumber(table, row, column);
    if (joined === undefined) continue;
    throw new WrongUse(`${file}:${line}: ${joined} may be one number or two cells. If you mean ` +
      `${joined.replace(',', '.')} points, write them with a dot. Otherwise write ` +
      `${table.cell(row, column)}.0, or separate the columns with semicolons`);
  }
}

/** The class may not know a Canvas number or a rounded id, so they never come first. */
function cellsOfLine({student, accounts}: ListedLine, submission: string): readonly Cell[] {
  const {canvasId, ...facts} = student;
  const logins = accounts.filter(account => account !== submission.normalize('NFC'));
  const own = cellsOfStudent({...facts, logins});
  const cells = own.filter(({word}) => !isRoundedId(word));
  const isNameOnly = cells.every(({column}) => column === 'name');
  if (isNameOnly && logins.length < accounts.length) {
    cells.unshift({word: submission, column: 'submission'});
  }
  if (cells.length === 0) return own;
  return canvasId === undefined ? cells : [...cells, {word: canvasId, column: 'number'}];
}

/** @throws WrongUse */
export function findInClass(people: People, word: string): FoundStudent {
  return findAllInClass(people, word, undefined)[0]!;
}

export function findAllInClass(
  people: People, word: string, lab: number | undefined,
): readonly FoundStudent[] {
  return refuseRemoved(people, new StudentFinder(people).find([{word}], lab));
}

/** A team keeps its members who are still in the class. @throws WrongUse */
function refuseRemoved(people: People, found: readonly FoundStudent[]): readonly FoundStudent[] {
  const present = found.filter(({person}) => !people.removed.has(person));
  if (present.length > 0) return present;
  throw new WrongUse(`${found[0]!.label} is no longer in students.csv`);
}

export interface ExtendRequest {
  readonly student: string;
  readonly lab: string;
  /** '3d', '12h', or a day and a time. */
  readonly time: string;
}

export async function courseExtendCommand(
  ...[student, lab, words, options]: [string, string, readonly string[], CourseOption]
): Promise<void> {
  extendDueDate(openCourse(options), {student, lab, time: words.join(' ')});
  await leave(0);
}

/** @throws WrongUse */
export function extendDueDate(course: CourseFolder, request: ExtendRequest): void {
  const change = new CourseChange(course);
  const {people, acts, run} = change.journal.currentGrades();
  const {number: lab} = wholeLab(request.lab, 'extend');
  const members = findAllInClass(people, request.student, lab);
  const labels = members.map(({label}) => label);
  const dates = dueDatesIn(run.policy, lab);
  if (dates.length === 0) {
    throw new WrongUse(`lab ${lab} has no due date: set labs.${lab}.due in course.json first` +
      (course.settings.moodle ? `, or fetch Moodle's with: course grade ${lab}` : ''));
  }
  const extension = extensionFrom(request.time, course.policy);
  const {due} = extension;
  const endMs = (date: string): number => lastMomentMs(date, course.policy);
  if (due !== undefined && dates.every(date => endMs(due) < endMs(date))) {
    throw new WrongUse(`lab ${lab} is due later anyway: ${momentInWords(dates[0]!)}`);
  }
  const after = acts
    .filter(({type, at}) => type === 'extend' && Date.parse(at) > Date.now())
    .map(({id}) => id);
  const [who, ...partners] = members.map(member => member.who);
  const act = newAct({
    type: 'extend', who: who!, lab, extension,
    ...partners.length > 0 && {partners}, ...after.length > 0 && {after},
  });
  recordOnce(change.journal.file, {
    request: ['extend', ...labels, lab, extension],
    record: id => change.record({...act, id}),
    finish: () => {
      const grades = change.record();
      const own = pointsByStudent(grades)
        .filter(({label}) => labels.includes(label))
        .map(({grade}) => grade);
      const items = findTimeItems(grades, time => own.includes(time.grade) && time.lab === lab);
      for (const {text} of items) change.say(text);
      change.finish(grades, `${actInWords(act)}.`, ({label}) => labels.includes(label));
    },
  });
}

function extensionFrom(time: string, policy: Policy): Extension {
  const [, count, unit] = /^\+?(\d+) ?(d|days?|h|hours?)$/i.exec(time) ?? [];
  if (count !== undefined && Number(count) <= DAYS_MAX) {
    return /^d/i.test(unit!) ? {extraDays: Number(count)} : {extraHours: Number(count)};
  }
  if (/^\d{4}-\d\d-\d\d/.test(time)) return {due: dueDateFrom(time, 'the extension', policy)};
  throw new WrongUse(`an extension is 3d, 12h, or a date such as 2026-11-30 23:59, not "${time}"`);
}

/** A day without a time means 23:59 on the course's clock. @throws ListMistake */
export function dueDateFrom(text: string, place: string, policy: Policy): string {
  const whole = /^\d{4}-\d\d-\d\d$/.test(text) ? `${text} 23:59` : text;
  return readMoments([{place, text: whole}], CourseClock.of(policy)).moments[0]!;
}
