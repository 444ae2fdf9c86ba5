/**
 * moodle.csv, the file for Moodle's grade import.
 *
 * Moodle gives no export for it, and takes every cell. So only a whole row can be left alone.
 * Promises: it has a row for each known student who has a grade, or had one in an earlier file. A
 * column stays once it was written, for as long as the policy counts it. A student who had a row
 * and is no longer in the class is named. In a course, an anonymous lab has no column, because its
 * empty cells would delete the grades from Moodle's worksheet.
 * Read next: cells.ts; moodle.ts, for the worksheet.
 */
import {stringify} from 'csv-stringify/sync';
import {allLabs} from '../../../scenario/labs';
import {counted} from '../../../world/text-layout';
import {columnsOfClass, EXTRAS, extrasOfClass} from '../../../grade/model/extras';
import type {Extra} from '../../../grade/model/extras';
import {gradebookPoints} from '../../../grade/model/grade';
import type {Grade, Student} from '../../../grade/model/grade';
import {haveNoNameInCommon} from '../../model/name-keys';
import {plainCell} from '../../model/plain-text';
import {worthOf} from '../../../grade/model/policy';
import {GIVE_WORKSHEET, hasMoodleName} from '../../people/moodle-download';
import {ClassRows, isAnonymous} from '../anonymous-view';
import {ALL_LABS, joinLabs, namedLabs} from '../items/item';
import {listImportKeys} from '../report-memory';
import {decideCell} from './cells';
import type {Decision} from './cells';
import {labsOfPart, summarizeCells, unlessInCourse} from './file-items';
import {labsOf} from './grades-csv';
import {
  listed, membersOf, mostOf, surePoints, tellDoubts, tellHeld, tellScaled,
} from './match-students';
import type {GradePart, ReportContext} from './report-maker';
import {listCountingLabs} from './totals-csv';
import {LEAVES_MARKS, partInWords} from './upload';

const IMPORTER = {canExcuse: false, canClear: true};

interface TitledPart extends GradePart {
  readonly title: string;
}

function hasWork(grade: Grade, lab: number): boolean {
  return gradebookPoints(grade, lab) !== undefined && !grade.missed?.includes(lab);
}

function isKnown(student: Student | undefined): student is Student {
  return student?.email !== undefined || student?.id !== undefined;
}

export function importFile(all: readonly Grade[], context: ReportContext): string {
  const {tell} = context;
  const grades = all.filter(({isUnlisted}) => !isUnlisted);
  const graded = grades.filter(grade => gradebookPoints(grade) !== undefined);
  tellHeld(grades, 'moodle.csv', tell);
  const waiting = grades.filter(({awaitingTime}) => awaitingTime).map(({submission}) => submission);
  if (waiting.length > 0) tell(`moodle.csv: no row until each lab has a time: ${listed(waiting)}`);
  const unknown = graded.filter(grade => !membersOf(grade).every(isKnown));
  const labs = labsOf(graded);
  const isLost = ({student}: Row, lab: number): boolean => unknown.some(grade =>
    hasWork(grade, lab) && mayBeOf(student, grade));
  const imported = context.memory?.listImported() ?? [];
  const wasImported = matchAnyOf(imported);
  const rows = grades.filter(({maybeAlso, awaitingTime}) => !maybeAlso && !awaitingTime)
    .flatMap(grade => membersOf(grade).filter(isKnown)
      .map(student => ({grade, student, mayHaveNewerMark: wasImported(student)})))
    .filter(row => decide(row, {}).kind !== 'left alone');
  const [lost, sure] = [true, false].map(wanted => rows.filter(row => wanted === labs
    .some(({lab}) => !hasWork(row.grade, lab) && isLost(row, lab))));
  tellDoubts(graded, 'moodle.csv', tell);
  tellScaled(sure!.map(({grade}) => grade), 'moodle.csv', tell);
  tellLeftOut({unknown, lost: lost!.map(({grade}) => grade)}, context);
  rememberRows({imported, rows: sure!}, grades, context);
  const parts =
    listParts(graded, context).filter(({lab}) => lab === undefined || !lacksColumn(all, lab));
  return importTable({rows: sure!, parts}, graded, context);
}

/** @param lost may have handed in one of the submissions whose students are `unknown`. */
function tellLeftOut(
  {unknown, lost}: Record<'unknown' | 'lost', readonly Grade[]>, context: ReportContext,
): void {
  const roster = unknown.some(isAnonymous) ? '' : ', or else a roster (--roster)';
  const remedy = hasMoodleName(unknown.map(({submission}) => submission))
    ? `Grade the download again, and give ${GIVE_WORKSHEET}${roster}`
    : unlessInCourse(context, 'Give the e-mails in the class list or in a roster (--roster)');
  const tell = (grades: readonly Grade[], confirmsAs: string, count: string, why: string): void => {
    if (grades.length === 0) return;
    const names = grades.map(({submission}) => submission);
    context.tell(`moodle.csv: ${count}left out, because ${why}: ${listed(names)}`, {
      ...summarizeCells(names.map(submission => ({submission, labs: ALL_LABS})), 'no-row'),
      file: 'moodle.csv', confirmsAs, remedy,
      details: [`moodle.csv leaves them out, because ${why}`],
    });
  };
  const noKey = 'no email and no ID number is known';
  tell(unknown, 'no e-mail', `${counted(unknown.length, 'submission')} `, noKey);
  tell(lost, 'left out of moodle.csv', '', `submissions of which ${noKey} may be theirs`);
}

export function lacksColumn(all: readonly Grade[], lab: number): boolean {
  return new ClassRows(all.filter(({isUnlisted}) => isUnlisted)).hidesNames(lab);
}

function matchAnyOf(students: readonly Student[]): (student: Student) => boolean {
  const keys = new Set(students.flatMap(listImportKeys));
  return student => listImportKeys(student).some(key => keys.has(key));
}

/** A student who has left the class may still need her marks, so they are named and not cleared. */
function rememberRows(
  {imported, rows}: {readonly imported: readonly Student[]; readonly rows: readonly Row[]},
  grades: readonly Grade[], {memory, tell, unreached = []}: ReportContext,
): void {
  for (const row of rows) memory?.noteImported(row);
  const isInClass = matchAnyOf([...grades, ...unreached].flatMap(membersOf).filter(isKnown));
  const left = imported.filter(student => !isInClass(student)).map(({email, id}) => email ?? id!);
  if (left.length === 0) return;
  const marks = listed(left.map(name => `any uploaded mark of ${name}`));
  tell(`moodle.csv: ${LEAVES_MARKS}: ${marks}`, {
    ...summarizeCells(left.map(name => ({name, facts: [name], labs: ALL_LABS})), 'marks-stay'),
    file: 'moodle.csv', confirmsAs: 'marks stay', isHarmless: true,
    details: ['They are no longer in the class, so moodle.csv leaves their marks in Moodle'],
    remedy: 'If their marks should go, clear them in Moodle',
  });
}

function keyOfPart(part: GradePart): string {
  return `moodle.csv column ${partInWords(part)}`;
}

function decide({grade, mayHaveNewerMark}: Row, part: GradePart): Decision {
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
  {rows, parts}: {readonly rows: readonly Row[]; readonly parts: readonly TitledPart[]},
  graded: readonly Grade[], context: ReportContext,
): string {
  const {memory} = context;
  const warn: ReportContext['tell'] = (line, gist) =>
    (context.warn ?? context.tell)(`moodle.csv: ${line}`, gist);
  warn(`fills in: ${listed(parts.map(({title}) => `"${title}"`))}`);
  const lacking =
    parts.filter(part => rows.some(({grade}) => surePoints(grade, part) === undefined));
  if (lacking.length > 0) {
    warn('"-" marks points that are not there. Importing it deletes the grade that Moodle has: ' +
      `see ${listed(lacking.map(partInWords))}`);
  }
  warnOfExcess({rows, parts}, graded, warn);
  for (const part of parts) memory?.noteColumn(keyOfPart(part));
  return stringify([
    ['Email address', 'ID number', 'Full name', ...parts.map(({title}) => plainCell(title))],
    ...rows.map(row => [
      ...[row.student.email, row.student.id, row.student.name].map(text => plainCell(text ?? '')),
      ...parts.map(part => decide(row, part))
        .map(decision => (decision.kind === 'points' ? decision.points : '-')),
    ]),
  ]);
}

function warnOfExcess(
  {rows, parts}: {readonly rows: readonly Row[]; readonly parts: readonly TitledPart[]},
  graded: readonly Grade[], warn: ReportContext['tell'],
): void {
  const cells = parts.flatMap(part => {
    const pointsMost = mostOf(graded, part);
    // A lab in which nobody is graded has no known maximum.
    return rows.filter(({grade}) => pointsMost > 0 && (surePoints(grade, part) ?? 0) > pointsMost)
      .map(({grade}) => {
        const {submission} = grade;
        const points = surePoints(grade, part);
        const detail = `${points} of ${pointsMost} in ${partInWords(part)}`;
        const facts = [part.lab ?? part.extra ?? part.column, points, pointsMost];
        return {submission, detail, labs: labsOfPart(part), facts};
      });
  });
  if (cells.length === 0) return;
  const cause = 'Moodle refuses the whole file if one grade is above its item\'s maximum, ' +
    'unless your site allows unlimited grades';
  const names = listed(cells.map(({detail, submission}) => `${detail} of ${submission}`));
  // A total that is too high only follows from its labs, if one of those is.
  const ofLabs = cells.map(({labs}) => labs).filter(labs => namedLabs(labs).length > 0);
  warn(`${cause}. Lower these, or raise the maximum in Moodle: ${names}`, {
    ...summarizeCells(cells, 'above-maximum'), ...ofLabs.length > 0 && {labs: joinLabs(ofLabs)},
    file: 'moodle.csv', confirmsAs: 'too high', details: [`moodle.csv: ${cause}`],
  });
}

interface Row {
  readonly grade: Grade;
  readonly student: Student;
  readonly mayHaveNewerMark: boolean;
}

/** A name tells whose it is not, unless it is a group's, as 'Team 3', or has no letters. */
function mayBeOf({name = ''}: Student, {submission, student}: Grade): boolean {
  const called = student?.name ?? submission;
  return /\d/.test(called) || !haveNoNameInCommon(called, name);
}
