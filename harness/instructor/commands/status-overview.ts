/**
 * The first view of `course status`: the table of labs, and what keeps each lab from an upload.
 *
 * Promises: it never offers `course confirm`, because staff have not read the cause yet.
 * Read next: reports/items/item-lines.ts; course-status.ts.
 */
import {allLabs} from '../../scenario/labs';
import {alignColumns, counted} from '../../world/text-layout';
import type {Align} from '../../world/text-layout';
import type {CourseFolder} from '../course-folder/course';
import {describeTeamSizes} from '../course-folder/course-teams';
import {listReleases} from '../handout/releases';
import {momentInWords} from '../model/lateness';
import {worthOf} from '../model/policy';
import type {ClassGrades} from '../points/class-grades';
import {listClassRows} from '../reports/anonymous-view';
import {countColumns, STATUS_COLUMNS} from '../reports/items/fit-lines';
import {ALL_LABS, joinLabs, namedLabs} from '../reports/items/item';
import type {Item} from '../reports/items/item';
import {summarizeItem} from '../reports/items/item-lines';
import {nameSubjects} from '../reports/items/subject-names';
import {isNote, listDoubts} from '../reports/items/withholding';
import {describeLabs, narrowToLab} from '../reports/items/wording';
import {countLabStates, countStudents, LAB_STATES} from '../reports/lab-states';
import {listDecidingLabs} from './upload-files';

export interface Status {
  readonly course: CourseFolder;
  readonly grades: ClassGrades;
  readonly items: readonly Item[];
  /** These lines say why the written reports lack something. No lab is ready until they go. */
  readonly pending: readonly string[];
  /** These lines name forgotten students, so they are no items, which reports show too. */
  readonly notes: readonly string[];
}

const READ_MORE = 'For all names, the cause and your choices, run: course status KIND';

export function describeStatus(status: Status): readonly string[] {
  const {course, grades} = status;
  const students = counted(listClassRows(grades).countClass(), 'student');
  return [
    `${course.name}: ${[students, ...describeTeamSizes(course)].join('; ')}`, '',
    ...labTable(course, grades), '', ...describeItems(status),
  ];
}

function describeItems(status: Status): readonly string[] {
  const {grades, items, pending, notes} = status;
  const name = nameSubjects(grades);
  const list = (some: readonly Item[]): readonly string[] =>
    some.flatMap(item => summarizeItem(item, name));
  const doubts = items.filter(item => !isNote(item));
  const ofCourse = doubts.filter(({labs}) => labs === ALL_LABS);
  const ofColumns = doubts.filter(({labs}) => labs !== ALL_LABS && labs.length === 0);
  const labs = namedLabs(joinLabs(
    [grades.labs.map(({lab}) => lab), ...doubts.map(item => namedLabs(item.labs))]));
  const ofLabs = labs.flatMap(lab => {
    const own = doubts.filter(item => namedLabs(item.labs).includes(lab));
    const state = own.length > 0 ? 'not ready to upload' : describeWait(lab, status);
    return [`Lab ${lab}: ${state}`, ...list(own.map(item => narrowToLab(item, lab)))];
  });
  const isCalm = items.length + pending.length + notes.length === 0;
  return [
    ...underTitle('The whole course', [...pending.map(indent), ...list(ofCourse)]),
    ...ofLabs,
    ...underTitle('Columns without a lab: not ready to upload', list(ofColumns)),
    ...underTitle('Notes, which withhold nothing',
      [...notes.map(indent), ...list(items.filter(isNote))]),
    ...isCalm ? ['Nothing needs a look.'] : [],
    ...items.length > 0 ? ['', READ_MORE] : [],
  ];
}

/** The lab has no item of its own. But free late days let another lab change its points. */
function describeWait(lab: number, {grades, items, pending}: Status): string {
  const doubts = listDoubts(items, listDecidingLabs(grades, lab));
  if (doubts.length + pending.length === 0) return 'ready to upload';
  const labs = pending.length > 0 ? ALL_LABS : joinLabs(doubts.map(item => item.labs));
  const cause = labs === ALL_LABS ? 'the whole course' : describeLabs(labs);
  return `not ready to upload, because of what is listed for ${cause}`;
}

function underTitle(title: string, lines: readonly string[]): readonly string[] {
  return lines.length === 0 ? [] : [title, ...lines];
}

function indent(line: string): string {
  return `  ${line}`;
}

function labTable(course: CourseFolder, grades: ClassGrades): readonly string[] {
  const {policy, studentKitFolder} = course;
  const releases = listReleases(studentKitFolder);
  const classRows = listClassRows(grades);
  const countsByLab =
    new Map(grades.labs.map(({lab}) => [lab, countLabStates(classRows.listRows([lab]), [lab])]));
  const rareStates = LAB_STATES
    .filter(state => state !== 'graded' && state !== 'handed in nothing')
    .filter(state => [...countsByLab.values()].some(counts => counts.has(state)));
  const ungradedStates = [...rareStates, 'handed in nothing'] as const;
  const rows = allLabs().flatMap(lab => {
    const {number} = lab;
    const release = releases.find(({labs}) => labs.includes(number));
    if (worthOf(policy, lab) === 0 && release === undefined) return [];
    const due = policy.labs[number]?.due;
    const byState = countsByLab.get(number);
    const counts = [
      byState?.get('graded'),
      countStudents(classRows.listRows([number])
        .filter(({late}) => late.some(one => one.lab === number))),
      ...ungradedStates.map(state => byState?.get(state)),
    ];
    return [[
      `${number} ${lab.name}`, String(worthOf(policy, lab)),
      release === undefined ? '-' : `release ${release.number}`,
      due === undefined ? '-' : momentInWords(due),
      ...counts.map((count = 0) => (byState === undefined ? '-' : String(count))),
    ]];
  });
  const countTitles = ['graded', 'of them late', ...ungradedStates];
  return fitTable([['lab', 'points', 'released', 'due', ...countTitles], ...rows],
    ['left', 'right', 'left', 'left', ...countTitles.map(() => 'right' as const)]);
}

/** The columns that do not fit go into a further table, which repeats the first column. */
function fitTable(
  rows: readonly (readonly string[])[], aligns: readonly Align[],
): readonly string[] {
  const draw = (count: number): readonly string[] =>
    alignColumns(rows.map(row => row.slice(0, count)), aligns);
  let count = aligns.length;
  while (count > 2 && draw(count).some(line => countColumns(line) > STATUS_COLUMNS)) count--;
  if (count === aligns.length) return draw(count);
  const rest = rows.map(row => row.toSpliced(1, count - 1));
  return [...draw(count), '', ...fitTable(rest, aligns.toSpliced(1, count - 1))];
}
