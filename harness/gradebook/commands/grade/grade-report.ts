/**
 * What `flotilla grade` says and writes when the grading is over.
 *
 * Read next: reports/reports.ts.
 */
import path from 'node:path';
import {print} from '../../../cli/leave';
import {TOTALS_FILE} from '../../reports/formats/totals-csv';
import {ClassRows} from '../../reports/anonymous-view';
import {Findings} from '../../reports/findings';
import {gradeTable} from '../../reports/grade-table';
import {FORMER} from '../../reports/writing/own-files';
import {pastedCodeLines} from '../../reports/pasted-code';
import type {ClassGrades} from '../../points/class-grades';
import {troubleOf} from '../../reports/remarks';
import {findGradebook, REPORT_PAGE, writeReports} from '../../reports/reports';
import {isUnmatched} from '../../reports/senders';
import {paintFor, tidy} from '../../../feedback/report/look';
import {counted} from '../../../world/text-layout';
import {allLabs} from '../../../scenario/labs';
import type {Lab} from '../../../scenario/labs';
import type {Grade} from '../../../grade/model/grade';
import {oneLine} from '../../model/plain-text';
import {hasOpenSeeds} from '../../../grade/model/policy';
import {waitsForSandbox} from '../../../grade/model/sandbox-identity';
import {findFlagItems} from '../../reports/items/flag-items';
import {findUploadItems} from '../items/gradebook-items';
import {findCommonItems, findResultItems, findUngraded} from '../items/result-items';
import {adviseWithoutCourse} from '../upload-advice';
import {findUploadFiles} from '../upload-files';
import {OPEN_SEEDS} from '../grade-options';
import type {Reporting} from './grade-reporting';
import {nameList} from '../../people/name-list';
import {compare} from '../../reports/compare';
import {withJoinedLabs} from '../../reports/items/changed-students';
import type {Item} from '../../reports/items/item';
import {listDoubts} from '../../reports/items/withholding';
import {itemTexts} from '../../reports/items/wording';
import {MOVED_POINTS, writeMovedPoints} from '../../reports/moved-points';
import type {MovedPoints} from '../../reports/moved-points';

/** Lines of a list, and tests on one of them. */
const [MOVED_TOLD, TESTS_TOLD] = [12, 3];
const UNCLEAR_FILES_TOLD = 10;

export interface ReportOn {
  /** Whose rows are shown, if not everybody's. */
  readonly only?: ReadonlySet<string>;
  /** Replaces the table that has a column for each lab. */
  readonly table?: typeof gradeTable;
  /** False leaves out the line that counts the written files. */
  readonly countsFiles?: boolean;
}

/** The exit code: 1 if the grader failed on somebody. */
export function report(
  classGrades: ClassGrades, reporting: Reporting,
  {only, table = gradeTable, countsFiles = true}: ReportOn = {},
): number {
  const {look, former} = reporting;
  const say = (line: string): void => print(tidy(line, look));
  const {grades} = classGrades;
  const shown = grades.filter(grade => only === undefined ||
    classGrades.standingOf(grade).handIns.some(({submission}) => only.has(submission)));
  print('');
  for (const line of table(shown, labsOfTable(shown, classGrades))) say(line);
  if (shown.length < grades.length) {
    print(`and ${counted(grades.length - shown.length, 'other')}, not graded in this run`);
  }
  print('');
  const notGraded = grades.filter(({slips}) => slips.length > 0);
  const told = findResultItems(classGrades);
  // A course prints the repeated items at its end.
  const items = reporting.files.course === undefined
    ? [...findUngraded(classGrades), ...told] : told.filter(({isRepeated}) => !isRepeated);
  for (const line of [...itemTexts(items), ...notesOnFailures(classGrades)]) say(line);
  for (const line of [...pastedCodeLines(shown), ...unclearFileLines(shown)]) say(line);
  if (classGrades.run.shard === undefined) {
    const written = writeAll(classGrades, reporting, say);
    if (countsFiles) say(written);
  } else {
    say(howToMerge(reporting));
  }
  if (former !== undefined) {
    print('\nCompared with before:');
    for (const line of compare(former, classGrades)) say(`  ${line}`);
  }
  return notGraded.length > 0 ? 1 : 0;
}

function unclearFileLines(grades: readonly Grade[]): readonly string[] {
  const lines = grades.flatMap(({submission, unclearFiles = []}) =>
    unclearFiles.map(remark => `  ${oneLine(`${submission}: ${remark}`)}`));
  if (lines.length === 0) return [];
  const more = lines.length - UNCLEAR_FILES_TOLD;
  return [
    'Files that need a look:', ...lines.slice(0, UNCLEAR_FILES_TOLD),
    ...more > 0 ? [`  and ${more} more on the class page`] : [],
  ];
}

/** Whose points a corrected test has moved, in a few lines; all of them are in a file. */
export function reportMoved(
  moved: readonly MovedPoints[] | undefined, {look, outFolder, outShown}: Reporting,
): void {
  if (moved === undefined) return;
  writeMovedPoints(outFolder, moved);
  if (moved.length === 0) return;
  const gained = moved.filter(({before, now}) => now > before).length;
  print('\nThe kit or the tests have changed, and the same files have other points: ' +
    `${gained} gained, ${moved.length - gained} lost.`);
  for (const {submission, lab, before, now, because} of moved.slice(0, MOVED_TOLD)) {
    const tests = because.length > TESTS_TOLD
      ? [...because.slice(0, TESTS_TOLD), `${because.length - TESTS_TOLD} more`] : because;
    print(tidy(`  ${submission}  lab ${lab}: ${before} -> ${now}  ` +
      (tests.length === 0 ? 'its tests are worth other shares' : tests.join(', ')), look));
  }
  const more = moved.length - MOVED_TOLD;
  print(`  ${more > 0 ? `and ${more} more, ` : ''}all in ${outShown}/${MOVED_POINTS}`);
}

interface Ending {
  readonly doubts: readonly Item[];
  readonly isInEarnest?: boolean;
}

/** When all else is said: what to set before grading in earnest, and the files to open. */
export function sayWhatIsNext(
  {run, grades}: Pick<ClassGrades, 'run' | 'grades'>, {look, outFolder}: Reporting,
  {doubts, isInEarnest = true}: Ending,
): void {
  if (isInEarnest && hasOpenSeeds(run.policy, run.policyDigest)) {
    print(paintFor(look).dim(OPEN_SEEDS));
  }
  if (run.shard !== undefined || grades.length === 0) return;
  print(nameGradesFile(outFolder, doubts));
  print(`Open ${classPagePath(outFolder)}`);
}

/** A gradebook may lack some students and labs, so it is not said to have the grades. */
export function nameGradesFile(outFolder: string, doubts: readonly Item[] = []): string {
  const gradebook = findGradebook(outFolder);
  const file = pathForCaller(path.join(outFolder, gradebook ?? TOTALS_FILE));
  return adviseWithoutCourse(doubts, file, {isGradebook: gradebook !== undefined});
}

/** Returns the items that can change a grade in the written results of a run without a course. */
export function findOpenDoubts(grades: ClassGrades, reporting: Reporting): readonly Item[] {
  if (grades.run.shard !== undefined) return [];
  const items = withJoinedLabs([...findItems(grades, reporting), ...findFlagItems(grades)], grades);
  return listDoubts(items, findUploadFiles(reporting, grades));
}

/** Only a course can confirm an item, so these have no codes. */
function findItems(grades: ClassGrades, reporting: Reporting): readonly Item[] {
  return [
    ...findUngraded(grades), ...findCommonItems(new Findings(reporting.outFolder), grades),
    ...findUploadItems(reporting, grades, {isWriting: true}),
  ].map(({code: _code, ...item}) => item);
}

export function classPagePath(outFolder: string): string {
  return pathForCaller(path.join(outFolder, REPORT_PAGE));
}

/** npm runs a script in the folder of its package.json, wherever it was called. */
function pathForCaller(file: string): string {
  const here = process.env['INIT_CWD'] ?? process.cwd();
  const way = path.relative(here, file);
  return way.startsWith('..') ? file : way;
}

/** Returns a line that counts the files. */
function writeAll(
  classGrades: ClassGrades, reporting: Reporting, tell: (line: string) => void,
): string {
  const {outFolder, outShown, makers, files, readLatest, recordGiven} = reporting;
  const items = files.course === undefined ? findItems(classGrades, reporting) : [];
  const context = {...files, items, tell};
  const {counts, setAside} =
    writeReports(classGrades, {outFolder, makers, context, readLatest, recordGiven});
  if (setAside.length > 0) {
    tell(`Not in these results: ${nameList(setAside)}. What an earlier run had of them is in ` +
      `${outShown}/${FORMER}/.`);
  }
  const said = [...counts].filter(([, count]) => count > 0)
    .map(([name, count]) => `${name} (${counted(count, 'file')})`);
  return `In ${outShown}/: ${said.join(', ')}`;
}

/** A shard cannot know whether the others write to its folder, because they may start later. */
function howToMerge({outShown}: Reporting): string {
  return 'When all shards are done, merge them. Also name the folders of any that wrote ' +
    `elsewhere: npm run grade -- merge ${outShown} --out results`;
}

function notesOnFailures(classGrades: ClassGrades): readonly string[] {
  const {grades} = classGrades;
  const notGraded = grades.filter(({slips}) => !slips.every(waitsForSandbox));
  return [
    ...notesOnPrograms(classGrades),
    ...notGraded.length === 0 ? [] : [
      `The grader itself failed on ${counted(notGraded.length, 'submission')}. Nobody should ` +
        'lose points for that. Run `grade` again to try again:',
      ...notGraded.map(grade => `  ${grade.submission}  ${troubleOf(grade) ?? ''}`),
    ],
  ];
}

/** A course keeps only the files that it has graded, so these need their download again. */
export function notesOnPrograms({grades}: ClassGrades): readonly string[] {
  const waiting = grades.filter(({slips}) => slips.some(waitsForSandbox));
  if (waiting.length === 0) return [];
  return [
    'These submissions for lab 12 are not in TypeScript, and were not graded. Grade their ' +
      `download again, and ${loadSandboxTier().howToRunPrograms()}:`,
    ...waiting.map(({submission}) => `  ${submission}`),
  ];
}

/** Anonymous work says nothing about its authors' other labs. */
function labsOfTable(shown: readonly Grade[], classGrades: ClassGrades): readonly Lab[] {
  const labs = labsIn(classGrades);
  if (shown.length === 0 || !shown.every(isUnmatched)) return labs;
  const rows = new ClassRows(shown);
  return labs.filter(({number}) => rows.hidesNames(number));
}

/** Each lab has the points that it is worth in the course. */
function labsIn({labs}: ClassGrades): readonly Lab[] {
  return allLabs().flatMap(lab => {
    const found = labs.find(one => one.lab === lab.number);
    return found === undefined ? [] : [{...lab, points: found.pointsMost}];
  });
}

/** That file loads the whole sandbox, which a merge does not need. */
function loadSandboxTier(): typeof import('../../grading/sandbox-tier') {
  return require('../../grading/sandbox-tier') as typeof import('../../grading/sandbox-tier');
}
