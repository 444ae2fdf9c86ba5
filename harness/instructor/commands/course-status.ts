/**
 * `flotilla course status` and `course history`: how the course stands, and how it got there.
 *
 * Promises: neither writes to the results.
 * Read next: course-items.ts; act-words.ts.
 */
import {leave, print} from '../../cli/leave';
import {openCourse} from '../course-folder/course';
import type {CourseFolder, CourseOption} from '../course-folder/course';
import {CourseJournal} from '../course-folder/course-journal';
import {describeTeamSizes} from '../course-folder/course-teams';
import {listClassRows} from '../reports/anonymous-view';
import {countLabStates, countStudents, LAB_STATES} from '../reports/lab-states';
import type {ClassGrades} from '../points/class-grades';
import {journalFile} from '../journal/journal';
import {pointsByStudent} from '../points/point-changes';
import {areReportsBehind} from '../reports/report-stamp';
import {listReleases} from '../handout/releases';
import {allLabs} from '../../scenario/labs';
import {alignColumns, counted, escapeControls} from '../../world/text-layout';
import {momentInWords} from '../model/lateness';
import {worthOf} from '../model/policy';
import {isNote} from '../reports/items/withholding';
import {describeItem, NO_OBSTACLE} from '../reports/items/wording';
import {historyIn} from '../upkeep/undo';
import {historyLines} from './act-words';
import {findAllItems} from './course-reports';
import {movesSince} from './moved-elsewhere';
import {describeTeamEdit} from './team-items';

const REPORTS_BEHIND =
  'The reports may be older than the journal. Before you upload, run: course report';

export async function courseStatusCommand(options: CourseOption): Promise<void> {
  await printAndLeave(statusLines(openCourse(options)));
}

export async function courseHistoryCommand(options: CourseOption): Promise<void> {
  await printAndLeave(courseHistory(openCourse(options)));
}

export function courseHistory(course: CourseFolder): readonly string[] {
  const {resultsFolder, studentKitFolder, policy} = course;
  const history = historyIn(journalFile(resultsFolder));
  const {waiting = []} = new CourseJournal(course).recordedGrades() ?? {};
  const unfinished = new Set(waiting.map(({act}) => act));
  return [
    ...listReleases(studentKitFolder).map(({number, newLabs, kit}) => `Release ${number}: ` +
      `${newLabs.length === 0 ? 'no new lab' : `lab ${newLabs.join(', ')}`}, from kit ${kit}`),
    ...historyLines(history, policy.timeZone).map((line, index) =>
      (unfinished.has(history[index]?.act.id ?? '') ? `${line} (unfinished)` : line)),
  ];
}

export function statusLines(course: CourseFolder): readonly string[] {
  const journal = new CourseJournal(course, {acceptsNewOwners: true});
  const grades = journal.currentGrades();
  const recorded = journal.recordedGrades();
  const items = findAllItems(course, grades);
  const looks = [
    ...areReportsBehind(course.resultsFolder, recorded) ? [REPORTS_BEHIND] : [],
    ...journal.notesOnForgotten(),
    ...describeEdits(course, journal, grades),
    ...items.filter(item => !isNote(item)).map(describeItem),
    ...items.filter(isNote)
      .map(item => `${describeItem(item)} [${NO_OBSTACLE}]`),
  ];
  const students = counted(listClassRows(grades).countClass(), 'student');
  return [
    `${course.name}: ${[students, ...describeTeamSizes(course)].join('; ')}`, '',
    ...labTable(course, grades), '',
    ...looks.length === 0 ? ['Nothing needs a look.']
      : ['Needs a look:', ...looks.map(line => `  ${line}`)],
  ];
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
  return alignColumns([['lab', 'points', 'released', 'due', ...countTitles], ...rows],
    ['left', 'right', 'left', 'left', ...countTitles.map(() => 'right' as const)]);
}

function describeEdits(
  course: CourseFolder, journal: CourseJournal, grades: ClassGrades,
): readonly string[] {
  const recorded = pointsByStudent(journal.recordedGrades());
  const edits = recorded.length === 0 ? [] : movesSince(recorded, grades).lines;
  const ownerChanges = journal.findOwnerChanges();
  if (ownerChanges.length > 0) return describeTeamEdit(course, ownerChanges, edits);
  if (edits.length === 0) return [];
  return [
    'The reports are older than your edits. Write them again with: course report',
    ...edits.map(line => `  ${line}`),
  ];
}

async function printAndLeave(lines: readonly string[]): Promise<void> {
  for (const line of lines) print(escapeControls(line));
  await leave(0);
}
