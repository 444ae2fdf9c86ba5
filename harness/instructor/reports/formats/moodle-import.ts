/**
 * moodle.csv, the file for Moodle's grade import.
 *
 * Moodle gives no export for it, and takes every cell. So only a whole row can be left alone.
 * Promises: it has a row for each known student who has a grade, or had one in an earlier file. A
 * column stays once it was written, for as long as the policy counts it.
 * Read next: cells.ts; moodle.ts, for the worksheet.
 */
import {stringify} from 'csv-stringify/sync';
import {allLabs} from '../../../scenario/labs';
import {counted} from '../../../world/text-layout';
import {columnsOfClass, EXTRAS, extrasOfClass} from '../../points/extras';
import type {Extra} from '../../points/extras';
import {gradebookPoints} from '../../points/grade';
import type {Grade, Student} from '../../points/grade';
import {worthOf} from '../../points/policy';
import {GIVE_WORKSHEET, hasMoodleName} from '../../people/moodle-download';
import {IN_TEXT, summarizeItems} from '../matters';
import {decideCell} from './cells';
import type {Decision} from './cells';
import {labsOf} from './grades-csv';
import {listed, membersOf, mostOf, surePoints, tellDoubts, tellHeld} from './match-students';
import {haveNoNameInCommon} from './name-keys';
import {plainCell} from './plain-text';
import type {GivenMarks, GradePart, ReportContext} from './report-maker';
import {listCountingLabs} from './totals-csv';
import {labsOfPart, partInWords} from './upload';

export const ABOVE_MAXIMUM =
  ['grade is above Moodle\'s maximum', 'grades are above Moodle\'s maximum'] as const;

const IMPORTER = {canExcuse: false, canClear: true};

interface TitledPart extends GradePart {
  readonly title: string;
}

function hasWork(grade: Grade, lab: number): boolean {
  return gradebookPoints(grade, lab) !== undefined && !grade.missed?.includes(lab);
}

export function importFile(grades: readonly Grade[], context: ReportContext): string {
  const {tell} = context;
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
  const rows = grades.filter(({maybeAlso}) => maybeAlso === undefined)
    .flatMap(grade => membersOf(grade).filter(isKnown).map(student => ({grade, student})))
    .filter(row => decide(row, {}, context.memory).kind !== 'left alone');
  const [lost, sure] = [true, false].map(wanted => rows.filter(row => wanted === labs
    .some(({lab}) => !hasWork(row.grade, lab) && isLost(row, lab))));
  tellDoubts(graded, 'moodle.csv', tell);
  if (lost!.length > 0) {
    const gist = summarizeItems(lost!.map(({grade: {submission}}) => ({submission})),
      ['student is missing from moodle.csv', 'students are missing from moodle.csv']);
    tell('moodle.csv: left out, because submissions of which no email and no ID number is known ' +
      `may be theirs: ${listed(lost!.map(({grade}) => grade.submission))}`, {...gist, remedy});
  }
  return importTable(sure!, graded, context);
}

function keysOfStudent({email, id}: Student): readonly string[] {
  return [email, id].flatMap(word => (word === undefined ? [] : `moodle.csv row ${word}`));
}

function keyOfPart(part: GradePart): string {
  return `moodle.csv column ${partInWords(part)}`;
}

function decide({grade, student}: Row, part: GradePart, memory: GivenMarks | undefined): Decision {
  const mayHaveNewerMark = keysOfStudent(student).some(key => memory?.hasGiven(key));
  return decideCell({grade, part}, {exported: 'nothing', mayHaveNewerMark}, IMPORTER);
}

function listParts(graded: readonly Grade[], context: ReportContext): readonly TitledPart[] {
  const {policy, memory} = context;
  const withEarlier = (parts: readonly TitledPart[], counting: readonly TitledPart[]) => [
    ...parts,
    ...counting.filter(part => memory?.hasGiven(keyOfPart(part)) === true &&
      parts.every(other => keyOfPart(other) !== keyOfPart(part))),
  ];
  const ofLab = (lab: number, title = ''): TitledPart =>
    ({lab, title: `Lab ${lab} ${title}`.trim()});
  const ofExtra = ({kind, heading}: Extra): TitledPart => ({extra: kind, title: heading});
  const labs = withEarlier(
    listCountingLabs(graded).map(([lab, grade]) => ofLab(lab, grade?.title)),
    allLabs().filter(lab => worthOf(policy, lab) > 0).map(lab => ofLab(lab.number, lab.title)));
  const extras = withEarlier(extrasOfClass(graded).map(ofExtra),
    EXTRAS.filter(({kind}) => (policy[kind]?.points ?? 0) > 0).map(ofExtra));
  const columns = withEarlier(
    columnsOfClass(graded).map(({name, title}) => ({column: name, title})),
    Object.entries(policy.columns ?? {}).map(([column, {title = column}]) => ({column, title})));
  return [...labs.toSorted((a, b) => a.lab! - b.lab!), {title: 'Total'}, ...extras, ...columns];
}

function importTable(
  rows: readonly Row[], graded: readonly Grade[], context: ReportContext,
): string {
  const {memory} = context;
  const warn: ReportContext['tell'] = (line, gist) =>
    (context.warn ?? context.tell)(`moodle.csv: ${line}`, gist);
  const parts = listParts(graded, context);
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
  for (const part of parts) memory?.noteGiven(keyOfPart(part));
  for (const key of rows.flatMap(({student}) => keysOfStudent(student))) memory?.noteGiven(key);
  return stringify([
    ['Email address', 'ID number', 'Full name', ...parts.map(({title}) => plainCell(title))],
    ...rows.map(({grade, student}) => [
      plainCell(student.email ?? ''), plainCell(student.id ?? ''), plainCell(student.name ?? ''),
      ...parts.map(part => decide({grade, student}, part, memory))
        .map(decision => (decision.kind === 'points' ? decision.points : '-')),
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
