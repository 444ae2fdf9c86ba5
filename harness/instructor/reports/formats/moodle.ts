/**
 * Moodle: a CSV for its grade import, and its offline grading worksheet filled in.
 *
 * Promises: the import file has a row for each student who is known and has a grade, and for nobody
 * else; a worksheet gets a grade only where Moodle says it can be changed;
 * a refusal changes nothing; whoever could not be placed is told.
 * Read next: docs/formats.md, for what to choose in Moodle.
 */
import {stringify} from 'csv-stringify/sync';
import {counted} from '../../../world/text-layout';
import {columnsOfClass, extrasOfClass} from '../../points/extras';
import {gradebookPoints} from '../../points/grade';
import type {Grade, Student} from '../../points/grade';
import type {Table} from '../../people/lists/table';
import {titleKey} from '../../people/lists/titles';
import {GIVE_WORKSHEET, hasMoodleName} from '../../people/moodle-download';
import {IN_TEXT, summarizeItems} from '../matters';
import type {MatterItem} from '../matters';
import {readGradebook} from './gradebook-table';
import {labsOf} from './grades-csv';
import {
  isTotal, listed, matchStudents, membersOf, mostOf, surePoints, tellDoubts, tellExcused, tellHeld,
  tellKept, tellUnmatched, whyUncounted,
} from './match-students';
import {moodleRows, rowsOfDownload, WORKSHEET} from './moodle-rows';
import {haveNoNameInCommon} from './name-keys';
import {plainCell} from './plain-text';
import {UnusableFile} from './report-maker';
import type {GradePart, MoodleWorksheet, ReportContext, ReportMaker} from './report-maker';
import {listCountingLabs} from './totals-csv';
import {labsOfPart, numberInCell, partInWords, Upload} from './upload';

/** Moodle refuses a worksheet without the time of the last grade. */
const IDENTITY_TITLES = [
  'Identifier', 'Full name', 'Email address', 'ID number', 'Username', 'Maximum Grade',
  'Last modified (grade)',
];

const LOCKED = ['grade is locked in Moodle', 'grades are locked in Moodle'] as const;
const ABOVE_MAXIMUM =
  ['grade is above Moodle\'s maximum', 'grades are above Moodle\'s maximum'] as const;

export const moodle: ReportMaker = {
  name: 'moodle',
  write: (grades, context) => {
    const files = new Map<string, string | Buffer>([['moodle.csv', importFile(grades, context)]]);
    if (context.moodle !== undefined) {
      files.set('moodle-worksheet.csv', filledIn(grades, context.moodle, context));
    }
    return files;
  },
};

/** To be asked before a class is graded, not after. @throws UnusableFile */
export function checkMoodle({text}: MoodleWorksheet): void {
  const table = readGradebook(text, WORKSHEET);
  columnsOf(table);
}

function hasWork(grade: Grade, lab: number): boolean {
  return gradebookPoints(grade, lab) !== undefined && !grade.missed?.includes(lab);
}

function importFile(grades: readonly Grade[], {tell, warn = tell}: ReportContext): string {
  const isKnown = (student: Student | undefined): student is Student =>
    student?.email !== undefined || student?.id !== undefined;
  const graded = grades.filter(grade => gradebookPoints(grade) !== undefined);
  tellHeld(grades, 'moodle.csv', tell);
  const unknown = graded.filter(grade => !membersOf(grade).every(isKnown));
  const remedy = hasMoodleName(unknown.map(({submission}) => submission))
    ? `Grade the download again, and give ${GIVE_WORKSHEET}, or else a roster (--roster)`
    : 'Give the e-mails in the class list or in a roster (--roster)';
  if (unknown.length > 0) {
    const gist = summarizeItems(unknown.map(({submission}) => ({submission})),
      ['submission is missing from moodle.csv', 'submissions are missing from moodle.csv']);
    tell(`moodle.csv: ${counted(unknown.length, 'submission')} left out, because no email and no ` +
      'ID number is known: ' +
      listed(unknown.map(({submission}) => submission)), {...gist, remedy});
  }
  const labs = labsOf(graded);
  const isLost = ({student}: Row, lab: number): boolean => unknown.some(grade =>
    hasWork(grade, lab) && mayBeOf(student, grade));
  const rows = graded.filter(({maybeAlso}) => maybeAlso === undefined)
    .flatMap(grade => membersOf(grade).filter(isKnown).map(student => ({grade, student})));
  const [lost, sure] = [true, false].map(wanted => rows.filter(row => wanted === labs
    .some(({lab}) => !hasWork(row.grade, lab) && isLost(row, lab))));
  tellDoubts(graded, 'moodle.csv', tell);
  if (lost!.length > 0) {
    const gist = summarizeItems(lost!.map(({grade: {submission}}) => ({submission})),
      ['student is missing from moodle.csv', 'students are missing from moodle.csv']);
    tell('moodle.csv: left out, because submissions of which no email and no ID number is known ' +
      `may be theirs: ${listed(lost!.map(({grade}) => grade.submission))}`, {...gist, remedy});
  }
  return importTable(sure!, graded, (line, gist) => warn(`moodle.csv: ${line}`, gist));
}

function importTable(
  rows: readonly Row[], graded: readonly Grade[], warn: ReportContext['tell'],
): string {
  const parts: readonly (GradePart & {readonly title: string})[] = [
    ...listCountingLabs(graded)
      .map(([lab, {title = ''} = {}]) => ({lab, title: `Lab ${lab} ${title}`.trim()})),
    {title: 'Total'},
    ...extrasOfClass(graded).map(({kind, heading}) => ({extra: kind, title: heading})),
    ...columnsOfClass(graded).map(({name, title}) => ({column: name, title})),
  ];
  warn(`fills in: ${listed(parts.map(({title}) => `"${title}"`))}`);
  const lacking =
    parts.filter(part => rows.some(({grade}) => surePoints(grade, part) === undefined));
  if (lacking.length > 0) {
    warn('"-" marks points that are not there. Importing it deletes the grade that Moodle has: ' +
      `see ${listed(lacking.map(partInWords))}`);
  }
  const tooHigh = parts.flatMap(part => {
    const pointsMost = mostOf(graded, part);
    // A lab in which nobody is graded has no known maximum.
    return rows.filter(({grade}) => pointsMost > 0 && (surePoints(grade, part) ?? 0) > pointsMost)
      .map(({grade}) => {
        const {submission} = grade;
        const points = `${surePoints(grade, part)} of ${pointsMost}`;
        const shown = `${points} in ${partInWords(part)} of ${submission}`;
        return {shown, submission, ...labsOfPart(part)};
      });
  });
  if (tooHigh.length > 0) {
    const names = listed(tooHigh.map(({shown}) => shown));
    const text = 'Moodle refuses the whole file if one grade is above its item\'s maximum, ' +
      'unless your site allows unlimited grades. Lower these, or raise the maximum in Moodle: ' +
      names;
    warn(text, {...summarizeItems(tooHigh, ABOVE_MAXIMUM), remedy: IN_TEXT});
  }
  return stringify([
    ['Email address', 'ID number', 'Full name', ...parts.map(({title}) => plainCell(title))],
    ...rows.map(({grade, student}) => [
      plainCell(student.email ?? ''), plainCell(student.id ?? ''), plainCell(student.name ?? ''),
      ...parts.map(part => surePoints(grade, part) ?? '-'),
    ]),
  ]);
}

interface Row {
  readonly grade: Grade;
  readonly student: Student;
}

/** A name tells whose it is not, unless it is a group's, as 'Team 3', or has no letters. */
function mayBeOf({name = ''}: Student, {submission, student}: Grade): boolean {
  const called = student?.name ?? submission;
  return /\d/.test(called) || !haveNoNameInCommon(called, name);
}

function filledIn(
  grades: readonly Grade[], {text, ...part}: MoodleWorksheet, context: ReportContext,
): Buffer {
  const {tell} = context;
  const table = readGradebook(text, WORKSHEET);
  const upload = new Upload(table, 'moodle-worksheet.csv', context);
  for (const note of table.notes) tell(note);
  const {grade: column, most, changeable} = columnsOf(table);
  const students = moodleRows(table);
  const matched = matchStudents(grades, students, name => rowsOfDownload(students, name));
  const locked: MatterItem[] = [];
  const skipped: MatterItem[] = [];
  const otherScale = new Set<string>();
  const pointsMost = mostOf(grades, part);
  const why = whyUncounted(grades, part);
  if (why !== undefined) tell(`moodle-worksheet.csv: ${why}`);
  for (const [row, grade] of matched.grades) {
    const points = surePoints(grade, part);
    if (points === undefined) continue;
    const item = {submission: grade.submission, ...labsOfPart(part)};
    if (changeable >= 0 && /^no$/i.test(table.cell(row, changeable).trim())) {
      locked.push(item);
      continue;
    }
    const shown = most < 0 ? '' : table.cell(row, most);
    // Moodle writes numbers as its language does, and reads them so.
    const mark = /\d,\d/.test(shown) ? String(points).replace('.', ',') : String(points);
    upload.fill(students[row]!, {column, part, ...item}, mark);
    if (points > numberInCell(shown)) {
      skipped.push({...item, shown: `${mark} of ${students[row]!.shown}`});
    }
    if (shown !== '' && numberInCell(shown) !== pointsMost) otherScale.add(shown);
  }
  const again = describeRefill(part, context);
  raiseRefusals(upload, {locked, skipped}, again);
  const hasScale = table.columnOf('Scale') >= 0;
  warnOfScale(upload, {part, pointsMost, otherScale, hasScale}, again);
  if (isTotal(part)) {
    tellExcused(matched, 'moodle-worksheet.csv', tell);
    tellDoubts([...matched.grades.values()], 'moodle-worksheet.csv', tell);
  }
  tellKept(matched, 'moodle-worksheet.csv', tell);
  tellUnmatched(matched, 'moodle-worksheet.csv', tell);
  return upload.write(students, IDENTITY_TITLES);
}

function raiseRefusals(
  upload: Upload, {locked, skipped}: Record<'locked' | 'skipped', readonly MatterItem[]>,
  again: string,
): void {
  upload.raise('Moodle lets nobody change the grade of', locked, {
    words: LOCKED,
    remedy: `Unlock these grades in Moodle's gradebook, or untick "Overridden" there, ${again}`,
  });
  upload.raise('Moodle skips points above its maximum, so these get no grade', skipped, {
    words: ABOVE_MAXIMUM,
    remedy: `Lower the points or raise the maximum in Moodle, ${again}`,
  });
}

function describeRefill({lab}: GradePart, {course}: ReportContext): string {
  return course === undefined || lab === undefined
    ? 'and grade again with a fresh worksheet'
    : `and run course report ${lab} --moodle with a fresh worksheet`;
}

interface Scale {
  readonly part: GradePart;
  readonly pointsMost: number;
  /** The worksheet's maximums that differ from `pointsMost`. */
  readonly otherScale: ReadonlySet<string>;
  readonly hasScale: boolean;
}

function warnOfScale(
  upload: Upload, {part, pointsMost, otherScale, hasScale}: Scale, again: string,
): void {
  const remedy = `Set the assignment to ${pointsMost} points in Moodle, ${again}`;
  const gist = {headline: '1 assignment has another scale in Moodle', remedy, ...labsOfPart(part)};
  if (hasScale) upload.warn('Moodle skips all points, because it uses a scale', gist);
  for (const shown of otherScale) {
    upload.warn(`the maximum grade in Moodle is ${shown}, but the points are out of ${pointsMost}`,
      gist);
  }
}

interface Columns {
  readonly grade: number;
  readonly most: number;
  readonly changeable: number;
}

/** @throws UnusableFile */
function columnsOf(table: Table): Columns {
  const grade = table.columnOf('Grade');
  if (grade < 0 || table.columnOf('Identifier') < 0) {
    throw new UnusableFile(`${WORKSHEET.what} must have the columns Identifier and Grade, as ` +
      `Moodle exports it in English; it has ${listed(table.header)}`);
  }
  if (table.header.filter(title => titleKey(title) === 'grade').length > 1) {
    throw new UnusableFile(`${WORKSHEET.what} has more than one column Grade`);
  }
  return {
    grade, most: table.columnOf('Maximum Grade'),
    changeable: table.columnOf('Grade can be changed'),
  };
}
