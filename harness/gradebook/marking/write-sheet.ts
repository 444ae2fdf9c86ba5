/**
 * Makes the text of a lab's marking sheet: a row for each mistake, and then one for each student.
 *
 * Promises: the open cells hold today's values. The text is UTF-8 with a byte order mark, because
 * Excel needs that to read it as such.
 * Read next: row-key.ts; read-sheet.ts.
 */
import {stringify} from 'csv-stringify/sync';
import {WrongUse} from '../../system/wrong-use';
import {isTextCell} from '../journal/acts';
import {listExcusedExtras} from '../../grade/model/cells';
import {earnedPoints, roundPoints} from '../../grade/model/grade';
import type {Grade} from '../../grade/model/grade';
import {plainKey} from '../model/name-keys';
import {oneLine} from '../model/plain-text';
import {isInSection, listedSections, listTutorGroupsOf} from '../people/listed-sections';
import {nameList} from '../people/name-list';
import type {ClassGrades} from '../points/class-grades';
import type {Entry, Subject} from '../points/marks/entries';
import {findMistakes} from '../points/own-mistakes';
import {gradeForStaff, listClassRows} from '../reports/anonymous-view';
import {labState} from '../reports/lab-states';
import {describeMissingFiles} from '../reports/missing-file-words';
import {KIND_WORDS, quoteSide, quoteValue} from './marking-words';
import {formatLatePenalty} from './mark-basis';
import {findOutdatedMark, OUTDATED_WORDS} from './outdated-marks';
import {offersColumn} from './personal-marks';
import {formatRowKey, hashCell, subjectToken} from './row-key';
import type {ShownEntry} from './row-key';
import {
  columnOfCell, DISPUTE_WORDS, listColumnsOfLab, protectText, TITLES, titleWithMaximum,
} from './sheet-cells';
import type {OpenColumn} from './sheet-cells';
import {listSheetMistakes} from './sheet-mistakes';
import {
  countingChecksum, listIdentities, listSheetStudents, nameSubmission, sortForMarking,
} from './sheet-students';
import type {SheetStudent} from './sheet-students';
import {formatCell, formatPoints, listCellEntries, showEntry} from './sheet-view';

export interface SheetPlan {
  readonly lab: number;
  readonly pointsMax: number;
  /** A new id for this sheet. */
  readonly sheet: string;
  readonly section?: string | undefined;
  /** With semicolons, numbers get decimal commas. */
  readonly separator: ',' | ';';
}

export interface WrittenSheet {
  readonly text: string;
  readonly mistakeCount: number;
  readonly studentCount: number;
}

type Cell = string | number | undefined;
type ContextColumn = Exclude<keyof typeof TITLES, 'key'>;

interface SheetRow {
  readonly subject: Subject;
  readonly student?: SheetStudent;
  readonly token: string;
  readonly checksum: string;
  readonly context: Partial<Record<ContextColumn, Cell>>;
}

const CONTEXT_COLUMNS: readonly ContextColumn[] = [
  'kind', 'id', 'name', 'section', 'submission', 'madeBy', 'tests', 'rubric', 'problem', 'excuses',
  'dispute',
];

/** @throws WrongUse */
export function makeSheet(grades: ClassGrades, plan: SheetPlan): WrittenSheet {
  const mistakes = makeMistakeRows(grades, plan);
  const titleById = new Map(mistakes.map(({subject, context}) => [subject, context.name]));
  const students = chooseStudents(grades, plan)
    .map(student => makeStudentRow(student, {grades, plan}, titleById));
  const columns = chooseColumns(grades, plan.lab, students);
  const rows = [...mistakes, ...students].map(row => fillRow(row, {grades, plan, columns}));
  const shown = CONTEXT_COLUMNS.filter(column => column === 'id' || column === 'name' ||
    rows.some(({context}) => context[column] !== undefined));
  const header = [
    ...shown.map(column =>
      titleWithMaximum(TITLES[column], column === 'tests' ? plan.pointsMax : undefined)),
    ...columns.map(({title, pointsMax}) => titleWithMaximum(oneLine(title), pointsMax)),
    TITLES.key,
  ];
  const lines = rows.map(({context, cells}) => [...shown.map(column => context[column]), ...cells]);
  return {
    text: formatCsv([header, ...lines], plan),
    mistakeCount: mistakes.length,
    studentCount: students.length,
  };
}

function chooseColumns(
  grades: ClassGrades, lab: number, students: readonly SheetRow[],
): readonly OpenColumn[] {
  return listColumnsOfLab(grades.run.policy, lab).filter(({cell}) => {
    const column = columnOfCell(cell);
    return column === undefined || students.length === 0 ||
      students.some(({subject}) => offersColumn(grades, subject, column));
  });
}

function formatCsv(lines: readonly (readonly Cell[])[], {separator}: SheetPlan): string {
  const decimalMark = separator === ';' ? ',' : '.';
  return stringify([...lines], {
    bom: true,
    delimiter: separator,
    record_delimiter: 'windows',
    // LibreOffice splits an unquoted cell at commas and semicolons alike.
    quoted_match: /[,;\n]/,
    cast: {string: protectText, number: value => String(value).replace('.', decimalMark)},
  });
}

function makeMistakeRows(grades: ClassGrades, {lab, sheet}: SheetPlan): readonly SheetRow[] {
  return listSheetMistakes(grades, lab).map(({id, title, count}) => ({
    subject: id,
    token: subjectToken('mistake', sheet, id),
    checksum: '',
    context: {kind: 'mistake', id, name: oneLine(title), madeBy: count},
  }));
}

/** @throws WrongUse */
function chooseStudents(grades: ClassGrades, {lab, section}: SheetPlan): readonly SheetStudent[] {
  const rows = listClassRows(grades);
  const students = listSheetStudents(grades).filter(({grade}) => rows.hasRow(grade, lab));
  const all = sortForMarking(grades, students, lab);
  if (section === undefined) return all;
  const {policy} = grades.run;
  const sectionsOf = ({person}: SheetStudent): readonly string[] =>
    listTutorGroupsOf(person.student, policy);
  const chosen = all.filter(one => isInSection(one.person.student, section, policy) ||
    [...sectionsOf(one), ...listedSections(one.person.student)]
      .map(plainKey).includes(plainKey(section)));
  if (chosen.length > 0) return chosen;
  if (rows.hidesNames(lab)) {
    throw new WrongUse(`lab ${lab} is anonymous, so its students' tutor groups are not known`);
  }
  const known = [...new Set(all.flatMap(sectionsOf))];
  const advice = known.length === 0 ? 'students.csv has no column "section"'
    : `there are ${nameList(known)}`;
  throw new WrongUse(`no student is in the tutor group "${section}": ${advice}`);
}

function makeStudentRow(
  student: SheetStudent, {grades, plan: {lab, sheet}}: Omit<Filling, 'columns'>,
  titleById: ReadonlyMap<Subject, Cell>,
): SheetRow {
  const {person, grade} = student;
  const {id, email, name, section} = person.student ?? {};
  const excuses = listExcusedExtras(grade)
    .filter(cell => grades.run.policy.columns?.[cell.key] && (cell.lab ?? lab) === lab)
    .map(({title}) => oneLine(title!));
  return {
    subject: person,
    student,
    token: subjectToken('student', sheet, listIdentities(student)[0]!),
    checksum: countingChecksum(grade, lab),
    context: {
      kind: 'student',
      id: id ?? email,
      name,
      section,
      submission: nameSubmission(grades, student, lab),
      tests: earnedPoints(grade, lab),
      problem: describeFirstProblem(gradeForStaff(grade), lab, titleById),
      excuses: excuses.length === 0 ? undefined : excuses.join(', '),
    },
  };
}

function describeFirstProblem(
  grade: Grade, lab: number, titleById: ReadonlyMap<Subject, Cell>,
): Cell {
  const graded = grade.labs.find(own => own.lab === lab);
  if (graded === undefined) return labState(grade, lab);
  if (graded.missingFiles !== undefined) return describeMissingFiles(graded)[0];
  const [worst] = findMistakes(graded);
  if (worst !== undefined) return titleById.get(worst.id);
  const isUnwritten = graded.scenarios.some(({verdict}) => verdict === 'not written');
  return isUnwritten ? 'parts are not written yet' : '';
}

interface Filling {
  readonly grades: ClassGrades;
  readonly plan: SheetPlan;
  readonly columns: readonly OpenColumn[];
}

interface FilledRow extends Pick<SheetRow, 'context'> {
  /** The open cells, and then the key. */
  readonly cells: readonly Cell[];
}

function fillRow(row: SheetRow, {grades, plan, columns}: Filling): FilledRow {
  const {subject, student, token, checksum, context} = row;
  const {lab, sheet} = plan;
  const rubric = sumRubric(grades, subject, lab);
  const hashByCell = new Map([
    ['tests', hashCell(String(context.tests ?? ''))],
    ['rubric', hashCell(formatPoints(rubric))],
    ['late', hashCell(student === undefined ? '' : formatLatePenalty(student.grade, lab))],
  ]);
  const cells: Cell[] = [];
  for (const {cell} of columns) {
    const value = formatCell(cell, listCellEntries(grades, {subject, lab, cell}));
    hashByCell.set(cell, hashCell(value));
    cells.push(isTextCell(cell) || value === '' ? value : Number(value));
  }

  const shownByCell = new Map<string, ShownEntry[]>();
  const doubts: string[] = [];
  for (const {cell, title} of [...columns, {cell: 'rubric', title: KIND_WORDS.use} as const]) {
    if (cell === 'reason') continue;
    const shown: ShownEntry[] = [];
    for (const entry of listCellEntries(grades, {subject, lab, cell})) {
      const own = listDoubts(grades, entry, entry.lab === lab ? student : undefined);
      const isOneOfMany = (cell === 'comment' || cell === 'rubric') && !entry.isRemoved;
      const name = isOneOfMany ? `${title} ${quoteValue(entry)}` : title;
      doubts.push(...own.map(doubt => `${name} ${doubt}`));
      shown.push(showEntry(entry, own.length > 0));
    }
    shownByCell.set(cell, shown);
  }
  const key = formatRowKey({lab, sheet, subject: token, checksum, hashByCell, shownByCell});
  const dispute = doubts.length === 0 ? undefined : doubts.join('\n');
  return {context: {...context, rubric, dispute}, cells: [...cells, key]};
}

function sumRubric({entries}: ClassGrades, subject: Subject, lab: number): number | undefined {
  const uses = entries.countingUses(subject).filter(use => use.lab === lab);
  if (uses.length === 0) return undefined;
  return roundPoints(uses.reduce((sum, {points = 0}) => sum + points, 0));
}

function listDoubts(grades: ClassGrades, entry: Entry, student?: SheetStudent): readonly string[] {
  const outdated = student && findOutdatedMark(grades, student, entry);
  const rivals = entry.rivals.map(side => `${DISPUTE_WORDS} ${quoteSide(side, Infinity)}`);
  return outdated === undefined ? rivals : [OUTDATED_WORDS[outdated.cause], ...rivals];
}
