/**
 * The first view of `course status`: the table of labs, and what keeps each lab from an upload.
 *
 * Promises: it never offers `course confirm`, because staff have not read the cause yet.
 * Read next: reports/items/item-lines.ts; course-status.ts.
 */
import {allLabs} from '../../../scenario/labs';
import {alignColumns, counted} from '../../../world/text-layout';
import type {Align} from '../../../world/text-layout';
import type {CourseFolder} from '../../course-folder/course';
import {describeTeamSizes} from '../../course-folder/course-teams';
import {listReleases} from '../../../handout/releases';
import {momentInWords} from '../../model/lateness';
import {worthOf} from '../../../grade/model/policy';
import type {ClassGrades} from '../../points/class-grades';
import {withMoodleDates} from '../../points/time/fetched-dates';
import {listClassRows} from '../../reports/anonymous-view';
import {findWithheld} from '../../reports/items/changed-students';
import {countColumns, STATUS_COLUMNS} from '../../reports/items/fit-lines';
import {ALL_LABS, joinLabs, namedLabs} from '../../reports/items/item';
import type {Item} from '../../reports/items/item';
import {summarizeItems} from '../../reports/items/item-lines';
import {nameSubjects} from '../../reports/items/subject-names';
import {isNote, listDoubts} from '../../reports/items/withholding';
import {describeLabs, narrowToLab, sortItems} from '../../reports/items/wording';
import {countLabStates, countStudents, LAB_STATES} from '../../reports/lab-states';
import {reportingOptionsFor} from './course-reports';
import {setUpReporting} from '../grade/grade-reporting';
import {findUploadFiles} from '../upload-files';

export interface Status {
  readonly course: CourseFolder;
  readonly grades: ClassGrades;
  readonly items: readonly Item[];
  /** These lines say why the written reports lack something. No lab is ready until they go. */
  readonly pending: readonly string[];
  /** These lines name forgotten students, so they are no items, which reports show too. */
  readonly notes: readonly string[];
}

const PLAN_ALIGNS: readonly Align[] = ['left', 'right', 'left', 'left'];
const READ_MORE =
  'For all names, the cause and your choices, give the word in brackets to: course status KIND';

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
  const list = (some: readonly Item[]): readonly string[] => summarizeItems(sortItems(some), name);
  const doubts = items.filter(item => !isNote(item));
  const ofCourse = doubts.filter(({labs}) => labs === ALL_LABS);
  const ofColumns = doubts.filter(({labs}) => labs !== ALL_LABS && labs.length === 0);
  const labs = namedLabs(joinLabs(
    [grades.labs.map(({lab}) => lab), ...doubts.map(item => namedLabs(item.labs))]));
  const ofLabs = labs.flatMap(lab => {
    const own = doubts.filter(item => namedLabs(item.labs).includes(lab));
    const title = `Lab ${lab}: ${describeReadiness(lab, status)}`;
    return [title, ...list(own.map(item => narrowToLab(item, lab)))];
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

function describeReadiness(lab: number, {course, grades, items, pending}: Status): string {
  const withheld = course.settings.moodle && findWithheld(items, grades, lab);
  const doubts = withheld?.ofLab ?? listDoubts(items, {labs: [lab]});
  if (doubts.some(({labs}) => namedLabs(labs).includes(lab))) return 'not ready to upload';
  if (doubts.length + pending.length > 0) {
    // Free late days let an item of another lab change this one.
    const labs = pending.length > 0 ? ALL_LABS : joinLabs(doubts.map(item => item.labs));
    const cause = labs === ALL_LABS ? 'the whole course' : describeLabs(labs);
    return `not ready to upload (see ${cause})`;
  }
  if (withheld !== undefined) {
    const {size} = withheld.itemsByGrade;
    return `ready to upload${size === 0 ? '' : `, except for ${counted(size, 'student')}`}`;
  }
  if (items.every(isNote)) return 'ready to upload';
  const reporting = setUpReporting({...reportingOptionsFor(course), dryRun: true});
  const upload = findUploadFiles(reporting, grades);
  const isInFile = upload !== undefined && upload.instead === undefined &&
    (upload.labs?.includes(lab) ?? true);
  return isInFile && listDoubts(items, upload).length > 0
    ? 'ready, but the file for upload also has points that are not' : 'ready to upload';
}

function underTitle(title: string, lines: readonly string[]): readonly string[] {
  return lines.length === 0 ? [] : [title, ...lines];
}

function indent(line: string): string {
  return `  ${line}`;
}

function labTable(course: CourseFolder, grades: ClassGrades): readonly string[] {
  const policy = withMoodleDates(course.policy, grades.acts);
  const releases = listReleases(course.studentKitFolder);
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
    const due = policy.labs[number]?.due ?? grades.run.policy.labs[number]?.due;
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
      due === undefined ? '-' : describeDueDate(due),
      ...counts.map((count = 0) => (byState === undefined ? '-' : String(count))),
    ]];
  });
  const countTitles = ['graded', 'of them late', ...ungradedStates];
  const table = [['lab', 'points', 'released', 'due', ...countTitles], ...rows];
  const aligns = [...PLAN_ALIGNS, ...countTitles.map(() => 'right' as const)];
  const lines = alignColumns(table, aligns);
  if (lines.every(line => countColumns(line) <= STATUS_COLUMNS)) return lines;
  // The counts move into a table of their own, which has only the graded labs.
  const plan = table.map(row => row.slice(0, PLAN_ALIGNS.length));
  const withoutPlan = <Cell>(row: readonly Cell[]): readonly Cell[] =>
    row.toSpliced(1, PLAN_ALIGNS.length - 1);
  const counts = table.filter(row => row.at(-1) !== '-').map(withoutPlan);
  return [
    ...alignColumns(plan, PLAN_ALIGNS),
    ...counts.length === 1 ? [] : ['', ...alignColumns(counts, withoutPlan(aligns))],
  ];
}

/** Returns a text such as '10 Nov 2026, 12:00 +01:00', which leaves room for the counts. */
function describeDueDate(due: string): string {
  return momentInWords(due).replace(/(?<=^\d+ [A-Z][a-z]{2})[a-z]+/, '').replace(/UTC(?=[+-])/, '');
}
