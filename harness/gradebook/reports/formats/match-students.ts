/**
 * Finds each student's row in a gradebook, whether or not they share their grade with partners.
 *
 * Promises: the surest key that both sides have decides, and a submission's name only if there is
 * none. A key that two rows share, or a row that two grades claim, decides nothing. Students
 * without a row, rows without points, and rows with another id than their student's are reported.
 * A waiting sender gets no row.
 * Read next: ../../people/student-index.ts; canvas.ts, moodle.ts.
 */
import {GIVE_WORKSHEET, hasMoodleName} from '../../people/moodle-download';
import {counted} from '../../../world/text-layout';
import {areSimilarIds, isRoundedId, SimilarIds} from '../../inputs/lists/saved-ids';
import {hasConfirmedZero, listExcusedExtras, stateOf} from '../../../grade/model/cells';
import {columnPoints, columnsOfClass, extrasOfClass} from '../../../grade/model/extras';
import {gradebookPoints, settledPoints} from '../../../grade/model/grade';
import type {Grade, Student} from '../../../grade/model/grade';
import {isScaled, scaledMaximum, scaleTotal} from '../../../grade/model/score-sheet';
import {haveNoNameInCommon, plainKey} from '../../model/name-keys';
import {oneLine} from '../../model/plain-text';
import {isWaitingSender} from '../senders';
import {isAddress} from '../../people/identity-keys';
import {StudentIndex} from '../../people/student-index';
import type {WordKind} from '../../people/student-index';
import type {FileItem, Subject} from '../items/item';
import {summarizeCells, unlessInCourse} from './file-items';
import type {GradePart, ReportContext} from './report-maker';

/** What is known of a submission's students, graded or not. */
export type HandedIn = Pick<Grade,
  | 'submission' | 'student' | 'students' | 'handedInNothing' | 'missed' | 'excused' | 'cells'
  | 'adjustments' | 'columns' | 'override' | 'quiz' | 'hunt' | 'isUnlisted' | 'isAnonymous'>;

/** What a row says of its student. */
export interface StudentRow {
  readonly row: number;
  /** As people write it, for messages. */
  readonly shown: string;
  readonly student: Student;
  /** The platform's own number of this student. */
  readonly number: string;
}

/** The rows that a platform means by what it calls a download; none if it is no download of its. */
export type RowsOfDownload = (submission: string) => readonly StudentRow[];

export interface Matched<One extends HandedIn = Grade> {
  /** By row. */
  readonly grades: ReadonlyMap<number, One>;
  /** Submissions, or members of a group, as a person is told of them. */
  readonly unmatched: readonly string[];
  readonly withoutGrade: readonly StudentRow[];
  /** These submissions got a row that has another id or e-mail than their students. */
  readonly doubtful?: readonly Placed[];
}

type Placed = Omit<Subject, 'labs'>;

/** One student, with a grade that may be a whole group's. */
interface Member<One extends HandedIn = HandedIn> {
  readonly grade: One;
  readonly student: Student;
}

export function matchStudents<One extends HandedIn>(
  grades: readonly One[], rows: readonly StudentRow[], rowsOfDownload: RowsOfDownload,
): Matched<One> {
  const all = grades.flatMap(grade => membersOf(grade).map((student = {}) => ({grade, student})));
  const findRows = rowSearch(all, rows, rowsOfDownload);
  const members = all.filter(({grade}) => !isWaitingSender(grade));
  const ofWaiting = new Set(all.filter(one => isWaitingSender(one.grade) && !isIdle(one))
    .flatMap(findRows).map(({row}) => row));
  const wanted = new Map<number, Member<One>[]>();
  const unmatched: string[] = [];
  for (const member of members.filter(member => !isIdle(member))) {
    const found = findRows(member);
    if (found.length === 0) unmatched.push(shownMember(member));
    for (const {row} of found) wanted.set(row, [...wanted.get(row) ?? [], member]);
  }
  const matched = new Map<number, Member<One>>();
  for (const [row, claims] of wanted) {
    if (claims.every(({grade}) => grade === claims[0]!.grade)) matched.set(row, claims[0]!);
    else unmatched.push(...claims.map(shownMember));
  }
  // A student without work or points gets only a row that no submission may belong to.
  const idle = members.filter(isIdle).toSorted((a, b) => Number(hasNews(a)) - Number(hasNews(b)));
  for (const member of idle) {
    const free = findRows(member).filter(({row}) => !wanted.has(row) && !ofWaiting.has(row));
    for (const {row} of free) matched.set(row, member);
  }
  const withNews = new Map([...matched].filter(([, member]) => hasNews(member)));
  return {
    grades: new Map([...matched].map(([row, {grade}]) => [row, grade])),
    unmatched: [...new Set(unmatched)],
    withoutGrade: rows.filter(({row}) => !withNews.has(row) && !ofWaiting.has(row)),
    doubtful: findDoubtfulRows(withNews, rows),
  };
}

function isIdle({grade}: Member): boolean {
  const {handedInNothing, adjustments, columns, override, quiz, hunt} = grade;
  const mark = columns?.find(({name}) => stateOf(grade, name) !== 'missed');
  return handedInNothing === true && !hasConfirmedZero(grade) &&
    (adjustments ?? mark ?? override ?? quiz?.answers ?? hunt?.answers) === undefined;
}

/** True if the student has points, a 0 or an excuse. */
function hasNews(member: Member): boolean {
  const {grade} = member;
  return !isIdle(member) || (grade.missed ?? grade.excused) !== undefined ||
    listExcusedExtras(grade).length > 0;
}

/** A gradebook may use other ids than the course. They count only if some student's id agrees. */
function findDoubtfulRows(
  matched: ReadonlyMap<number, Member>, rows: readonly StudentRow[],
): readonly Placed[] {
  const pairs = rows.flatMap(row => {
    const {grade, student} = matched.get(row.row) ?? {};
    const {moodleId} = row.student;
    if (grade === undefined || moodleId !== undefined && moodleId === student!.moodleId) return [];
    return {row, grade, agrees: compareKeys(row, student!)};
  });
  const kinds = (['id', 'email'] as const).filter(kind => pairs.some(({agrees}) => agrees[kind]));
  return pairs
    .filter(({agrees}) => !agrees.id && !agrees.email && kinds.some(kind => agrees[kind] === false))
    .map(({row, grade: {submission}}) =>
      ({submission, shown: `${submission} as ${row.shown}`, detail: `in the row of ${row.shown}`}));
}

/** A result is undefined if one side has no such key. */
function compareKeys(
  {student, number}: StudentRow, own: Student,
): Record<'id' | 'email', boolean | undefined> {
  const {id = '', email = '', logins = []} = student;
  const words = [id, email, number, ...logins];
  const compare = (kind: 'id' | 'email', isInRow: boolean): boolean | undefined => {
    const key = own[kind] ?? '';
    if (words.some(word => areSimilarIds(key, word))) return true;
    return isInRow && key !== '' ? false : undefined;
  };
  return {
    id: compare('id', id !== '' && !isRoundedId(id)),
    email: compare('email', words.some(isAddress)),
  };
}

/**
 * The points of a grade for a gradebook. It keeps its total where further submissions may be the
 * same student's: the total would be too low. The total is scaled to make up for excuses.
 */
export function surePoints(grade: Grade, {lab, extra, column}: GradePart): number | undefined {
  if (column !== undefined) {
    return grade.held === undefined ? columnPoints(grade, column) : undefined;
  }
  if (extra !== undefined) {
    const {points, answers} = grade[extra] ?? {};
    // Missing answers are 0 points only if no other submission may have them.
    const isSure = answers !== undefined || grade.maybeAlso === undefined;
    const hasPoints = grade.held === undefined && settledPoints(grade) !== undefined;
    return isSure && hasPoints ? points : undefined;
  }
  if (lab !== undefined) return gradebookPoints(grade, lab);
  if (grade.maybeAlso !== undefined || gradebookPoints(grade) === undefined) return undefined;
  const total = scaleTotal(grade);
  return total === 'excused' ? undefined : total;
}

/** Says how to find out whose submissions these are. */
export function tellDoubts(
  grades: readonly Grade[], where: string, tell: (line: string) => void,
): void {
  const unsure = [...new Set(grades)].filter(({maybeAlso}) => maybeAlso !== undefined);
  if (unsure.length === 0) return;
  const names = unsure.map(({submission}) => submission);
  const worksheet = hasMoodleName(names) ? `give ${GIVE_WORKSHEET}, or else ` : '';
  tell(`${where}: no total for ${listed(names)}, because a name alone does not tell which ` +
    `submissions are theirs: ${worksheet}name them in the roster`);
}

function shownMember({grade: {submission, students}, student}: Member): string {
  const name = student.name ?? student.email ?? student.id;
  return students === undefined || name === undefined ? submission : `${submission} (${name})`;
}

/** A number alone decides nothing if the names contradict it. */
type RowById = (word: string, name: string) => StudentRow | undefined;

const ID_KINDS: readonly WordKind[] = ['id', 'account', 'number'];

/**
 * Returns a search for a student's row, or for the rows of a group whose members are unknown. One
 * student's number at the university may be another's on the platform, so all numbers are looked up
 * in the column that knows most of them.
 */
function rowSearch(
  members: readonly Member[], rows: readonly StudentRow[], rowsOfDownload: RowsOfDownload,
): (member: Member) => readonly StudentRow[] {
  const index = new StudentIndex(rows.map(row => [row, row.student, [row.number]]));
  const byId = (words: readonly string[], kinds: readonly WordKind[]): RowById => {
    const numbers = words.filter(isNumber);
    const counts = kinds.map(kind => numbers.filter(word => index.findOne(word, [[kind]])).length);
    const numberKinds = kinds.filter((_, n) => counts[n] === Math.max(1, ...counts));
    return (word, name) => {
      if (!isNumber(word)) return index.findOne(word, [kinds]);
      const row = index.findOne(word, [numberKinds]);
      return haveNoNameInCommon(row?.student.name ?? '', name) ? undefined : row;
    };
  };
  const ofStudent = byId(members.map(({student}) => student.id ?? ''), ID_KINDS);
  const ofSubmission =
    byId(members.map(({grade}) => grade.submission), [...ID_KINDS, 'submission']);
  const bySimilarId = similarIdSearch(members, rows);
  const byName = (word: string): StudentRow | undefined => index.findOne(word, [['name']]);
  const byKey = ({moodleId = '', canvasId = '', id = '', email = '', name = ''}: Student) =>
    index.findOne(moodleId, [['number in Moodle']]) ??
    index.findOne(canvasId, [['number']]) ?? ofStudent(email, name) ?? ofStudent(id, name);
  const ownedRows = new Set(members.map(({student}) => byKey(student)));
  return ({grade, student}) => {
    const own = byKey(student);
    if (own !== undefined) return [own];
    const {id = '', email = '', name = ''} = student;
    const count = membersOf(grade).length;
    const submission = count === 1 ? grade.submission : '';
    const download = rowsOfDownload(grade.submission);
    const guesses = [
      // Moodle's name for a group may be the name of one member.
      submission.startsWith(`${name}_`) ? download : [], [byName(name)],
      download.length >= count ? download : [], [ofSubmission(submission, name)],
      [byName(submission)], [bySimilarId(id, name)], [bySimilarId(submission, name)],
    ].map(guess => guess.filter(row => row !== undefined));
    const isFree = (row: StudentRow): boolean => (id === '' && email === '') || !ownedRows.has(row);
    return guesses.find(guess => guess.length > 0 && guess.every(isFree)) ?? [];
  };
}

/** A spreadsheet may have changed the id on either side. An id that fits as it is keeps its row. */
function similarIdSearch(members: readonly Member[], rows: readonly StudentRow[]): RowById {
  const exactWords = new Set(members.flatMap(({grade, student}) => [grade.submission, student.id]));
  const freeRows = new SimilarIds(rows.filter(({student}) => !exactWords.has(student.id ?? ''))
    .map(row => [row.student.id ?? '', row]));
  return (word, name) => {
    const found = freeRows.find(word)
      .filter(({student}) => !haveNoNameInCommon(student.name ?? '', name));
    return found.length === 1 ? found[0] : undefined;
  };
}

function isNumber(word: string): boolean {
  return /^\d+$/.test(plainKey(word));
}

/** Everybody who gets this grade; of a submission that names nobody, one unknown student. */
export function membersOf({student, students}: HandedIn): readonly (Student | undefined)[] {
  return students ?? [student];
}

const TOLD_MOST = 20;

/** Lines for the instructor: nobody is left out silently. */
export function tellUnmatched(
  {unmatched, withoutGrade, doubtful = []}: Matched, {file, labs}: Pick<FileItem, 'file' | 'labs'>,
  context: ReportContext,
): void {
  const {tell} = context;
  const summarize = (placed: readonly Placed[], confirmsAs: string, cause: string): FileItem => ({
    ...summarizeCells(placed.map(subject => ({...subject, labs})), 'no-row'),
    file, confirmsAs, isConfirmedWithoutLabs: true, details: [cause],
    remedy: unlessInCourse(context,
      'Correct the class list or the platform\'s list, and export that again'),
  });
  if (unmatched.length > 0) {
    // A member of a group is shown after the submission's name.
    const placed = unmatched.map(shown => {
      const submission = shown.replace(/ \([^()]*\)$/, '');
      return submission === shown ? {submission} : {submission, name: shown};
    });
    const cause = `The export for ${file} has no row for them, or more than one`;
    tell(`${file}: no row, or more than one, for ${counted(unmatched.length, 'submission')}: ` +
      listed(unmatched), summarize(placed, `no row in ${file}`, cause));
  }
  if (doubtful.length > 0) {
    const why = 'went into a row with another id or e-mail, which may be a namesake\'s';
    const names = listed(doubtful.map(({shown}) => shown!));
    tell(`${file}: these points ${why} (make the lists agree): ${names}`,
      summarize(doubtful, `namesake in ${file}`, `In ${file}, their points ${why}`));
  }
  if (withoutGrade.length > 0) {
    tell(`${file}: no submission for ${counted(withoutGrade.length, 'student')}: ` +
      listed(withoutGrade.map(({shown}) => shown)));
  }
}

/** Names the submissions that are held back, were refused, or met an error of the grader. */
export function tellKept(
  untouched: readonly Grade[], where: string, tell: (line: string) => void,
): void {
  const all = [...new Set(untouched)];
  tellHeld(all, where, tell);
  const kept = all.filter(grade =>
    grade.held === undefined && grade.handedInNothing !== true &&
    settledPoints(grade) === undefined);
  if (kept.length === 0) return;
  tell(`${where}: left unchanged, because nothing was graded: ` + listed(kept.map(grade =>
    `${grade.submission}${grade.refused === undefined ? '' : ' (refused)'}`)));
}

export function tellHeld(
  grades: readonly Grade[], where: string, tell: (line: string) => void,
): void {
  const held = grades.filter(grade => grade.held !== undefined);
  if (held.length === 0) return;
  tell(`${where}: left unchanged, because the grade is held back: ` +
    listed(held.map(({submission}) => submission)));
}

export function isTotal({lab, extra, column}: GradePart): boolean {
  return (lab ?? extra ?? column) === undefined;
}

/** @returns undefined unless the part is an exam or a hunt that counts for nobody. */
export function whyUncounted(grades: readonly Grade[], {extra}: GradePart): string | undefined {
  return extra === undefined || extrasOfClass(grades).some(({kind}) => kind === extra) ? undefined
    : `no points for the ${extra} are filled in, because the policy counts none`;
}

/** The maximum of a part for a student who was graded in everything; 0 if nobody was. */
export function mostOf(grades: readonly Grade[], {lab, extra, column}: GradePart): number {
  if (column !== undefined) {
    return columnsOfClass(grades).find(({name}) => name === column)?.pointsMost ?? 0;
  }
  if (extra !== undefined) {
    return extrasOfClass(grades).find(({kind}) => kind === extra)?.pointsMost ?? 0;
  }
  return grades.reduce((most, grade) => Math.max(most, lab === undefined
    ? scaledMaximum(grade) : grade.labs.find(one => one.lab === lab)?.pointsMost ?? 0), 0);
}

/** Names the students whose total is scaled in this file. */
export function tellScaled(
  grades: Iterable<Grade>, where: string, tell: (line: string) => void,
): void {
  const names = [...new Set(grades)]
    .filter(grade => isScaled(grade) && surePoints(grade, {}) !== undefined)
    .map(grade =>
      `${grade.submission} (${grade.total} of ${grade.pointsMost} becomes ${scaleTotal(grade)})`);
  if (names.length === 0) return;
  tell(`${where}: the total is scaled to make up for an excuse: ${listed(names)}`);
}

export function listed(names: readonly string[]): string {
  const shown = names.slice(0, TOLD_MOST).map(name => oneLine(name, 60)).join('; ');
  return names.length > TOLD_MOST ? `${shown}; and ${names.length - TOLD_MOST} more` : shown;
}
