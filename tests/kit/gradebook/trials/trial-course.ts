/**
 * A course in a temporary folder, whose commands run in this process with a fake worker.
 *
 * Intake, lists, the journal and the reports are the product's. The worker runs no code: it reads
 * the points of a submission from its first line.
 */
import {parse} from 'csv-parse/sync';
import fs from 'node:fs';
import path from 'node:path';
import sinon from 'sinon';
import {openCourse} from '../../../../harness/gradebook/course-folder/course';
import type {CourseFolder} from '../../../../harness/gradebook/course-folder/course';
import {writeNewCourse} from '../../../../harness/gradebook/course-folder/new-course';
import {gradeClass} from '../../../../harness/gradebook/grading/grade-class';
import type {ClassOptions, GradedClass} from '../../../../harness/gradebook/grading/grade-class';
import {digestOfBytes, keyOf} from '../../../../harness/gradebook/grading/known';
import {confirmItems} from '../../../../harness/gradebook/commands/course/course-confirm';
import {findMissingWork} from '../../../../harness/gradebook/commands/items/missing-work';
import {currentGrades} from '../../../../harness/gradebook/course-folder/course-journal';
import {gradeCourse} from '../../../../harness/gradebook/commands/course/course-grade';
import type {GradeRequest} from '../../../../harness/gradebook/commands/course/course-grade';
import {regradeCourse} from '../../../../harness/gradebook/commands/course/course-regrade';
import type {RegradeRequest} from '../../../../harness/gradebook/commands/course/course-regrade';
import type {Grading} from '../../../../harness/gradebook/commands/grade/grade';
import {reportingOptionsFor} from '../../../../harness/gradebook/commands/course/course-reports';
import {setUpReporting} from '../../../../harness/gradebook/commands/grade/grade-reporting';
import {Refused, takenOrRefused} from '../../../../harness/grade/intake/submission';
import type {Taken} from '../../../../harness/grade/intake/submission';
import type {LabFound, SubmissionFound} from '../../../../harness/grade/model/found';
import {labFilesOf} from '../../../../harness/grade/model/lab-files';
import {runDigestOf} from '../../../../harness/grade/model/policy';
import {classGradesInFolder} from '../../../../harness/gradebook/points/class-grades';
import {canvas} from '../../../../harness/gradebook/reports/formats/canvas';
import {readUploadNote} from '../../../../harness/gradebook/reports/writing/upload-note';
import {checksumOf} from '../../../../harness/runner/submission/checksum';
import type {GradedTexts} from '../../../../harness/runner/submission/checksum';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {foundLab, foundLine} from '../grading/made-grades';
import {makeScratchFolder} from '../../runner/submission/scratch-folder';
import {beginShortcuts, endShortcuts} from './trial-shortcuts';

type Row = Record<string, string>;
type Corrections = Readonly<Record<number, number>>;
type Judge = (taken: Taken, labs: readonly number[]) => Partial<SubmissionFound>;

/** With this in a request, staff say yes to the question about zeros. */
export const SAYING_YES = {ask: (): Promise<boolean> => Promise.resolve(true)} as const;

export const NAMES = ['Ada Lovelace', 'Ben Moog', 'Cleo Ash', 'Dan Roe', 'Eve Stone'] as const;
export const LABS = [1, 2, 3] as const;

/**
 * The tests use one download for any lab, and date it by its files. run-checks.long.spec.ts tries
 * the checks.
 */
const UNCHECKED = {anyway: true, fileTimes: true} as const;

export const idOf = (student: number): string => `s10${student}`;
export const emailOf = (student: number): string =>
  `${NAMES[student]!.split(' ')[0]!.toLowerCase()}@school.example`;
/** Labs are due at noon of day 0, and students hand in at eleven. */
export const dueOn = (day: number): string => `2020-11-${10 + day}T12:00:00+01:00`;
export const handedInOn = (day: number): string => `2020-11-${10 + day}T11:00:00+01:00`;

/**
 * @param corrections counts the corrected tests by lab. Each costs every submission a point.
 * @param judge replaces findings, for a test in which the first line does not decide the points.
 */
export function fakePool(
  corrections: Corrections, judge?: Judge,
): NonNullable<ClassOptions['grader']>['pool'] {
  return {
    prepare: () => undefined, stop: () => undefined,
    async run(tasks, {labs: labsOfRun, policy, kitDigest}, onAnswer) {
      for (const task of tasks) {
        const {labs = labsOfRun} = task;
        const taken = await takenOrRefused(task.submission);
        const by = {kitDigest, runDigest: runDigestOf(policy), tier: 1} as const;
        if (taken instanceof Refused) {
          const refusal = {digest: '', refused: taken.message, labFiles: {}};
          const key = keyOf(digestOfBytes(refusal), by);
          const {found} = foundLine('', [], {found: refusal});
          const isKnown = task.keysDone.includes(key);
          onAnswer(task, isKnown ? {kind: 'known', ...refusal} : {kind: 'graded', found, key});
          continue;
        }
        const bytes = {digest: taken.digest, labFiles: labFilesOf(taken)};
        const key = keyOf(taken.digest, by);
        const [, points = 0] = /^\/\/ (\d+)/.exec(String([...taken.texts.values()][0])) ?? [];
        const {release} = taken;
        const checksum = checksumOf(taken.digest);
        const earned = (lab: number): number =>
          Math.max(0, Number(points) - (corrections[lab] ?? 0));
        const foundLabs = labs.map(lab =>
          withBrokenRule(foundLab(lab, earned(lab), {checksum}), taken.texts));
        const {found} = foundLine('', foundLabs,
          {found: {...bytes, ...release === undefined ? {} : {release}, ...judge?.(taken, labs)}});
        onAnswer(task,
          task.keysDone.includes(key) ? {kind: 'known', ...bytes} : {kind: 'graded', found, key});
      }
    },
  };
}

/** A submission may name the rule that its failures break: '// 6 breaks only-a-conflict-cuts'. */
function withBrokenRule(lab: LabFound, texts: GradedTexts): LabFound {
  const [, rule] = /^\/\/ \d+ breaks (\S+)/.exec(String([...texts.values()][0])) ?? [];
  if (rule === undefined) return lab;
  const failure = {cause: 'rule', rule, reason: `It breaks ${rule}.`, text: 'Its text.'} as const;
  const scenarios = lab.scenarios
    .map(scenario => (scenario.verdict === 'failed' ? {...scenario, ...failure} : scenario));
  return {...lab, scenarios};
}

function fakeKitDigest(corrections: Corrections): string {
  return `code ${1 + Object.values(corrections).reduce((sum, count) => sum + count, 0)}`;
}

export function gradeWithFake(
  {submissions, run}: Grading, corrections: Corrections = {}, judge?: Judge,
): Promise<GradedClass> {
  const pool = fakePool(corrections, judge);
  return gradeClass(submissions, {
    ...run, kitDigest: fakeKitDigest(corrections),
    grader: {sandbox: {tier: 1, name: 'fake', isSecure: true}, pool},
  });
}

/** Each look at the clock is a second later, so that no two lines have the same time. */
export function tickOnEachLook(now = '2021-01-01'): sinon.SinonFakeTimers {
  const clock = sinon.useFakeTimers({now: Date.parse(now), toFake: ['Date']});
  const {toISOString} = Date.prototype;
  sinon.replace(Date.prototype, 'toISOString', function tick(this: Date) {
    clock.setSystemTime(clock.now + 1_000);
    return toISOString.call(this);
  });
  return clock;
}

/** Runs a command, and returns what it has printed. */
export async function printedBy(command: () => unknown): Promise<string> {
  const printed: string[] = [];
  const {write} = process.stdout;
  process.stdout.write = text => printed.push(String(text)) > 0;
  try {
    await command();
    return printed.join('');
  } finally {
    process.stdout.write = write;
  }
}

export function confirmMissingIn(course: CourseFolder): Promise<string> {
  const codes = findMissingWork(currentGrades(course))
    .flatMap(({code, codedItems}) => codedItems?.map(item => item.code) ?? code!);
  return printedBy(() => codes.length > 0 && confirmItems(course, codes));
}

function readRows(text: string): readonly Row[] {
  return parse<Row>(text, {columns: true, relax_column_count: true});
}

export class TrialCourse {
  readonly root = makeScratchFolder('flotilla-trial-');
  folder = path.join(this.root, 'course');
  readonly corrections: Record<number, number> = {};
  /**
   * The usual reports that the test reads: 'csv', 'html' or 'json'. The others are not written. A
   * test that searches or compares the whole folder needs ALL_REPORTS.
   */
  reports: readonly string[] = [];
  judge?: Judge;

  /** Its class list is a gradebook of Canvas, so its grades can be read from canvas.csv. */
  constructor(settings: object = {}) {
    const {studentsFile} = writeNewCourse(this.folder, {
      timeZone: 'Europe/Berlin', late: {penaltyPerDay: 0.1},
      labs: Object.fromEntries(LABS.map(lab => [lab, {points: 10, due: dueOn(0)}])),
      gradebook: {columns: {total: 'Raft'}}, ...settings,
    });
    fs.writeFileSync(studentsFile, [
      'Student,ID,SIS User ID,SIS Login ID,Section,Lab 1 (91),Lab 2 (92),Lab 3 (93),Raft',
      '    Points Possible,,,,,10,10,10,30',
      ...NAMES.map((name, n) => `${name},${4100 + n},${idOf(n)},${emailOf(n)},Raft,,,,`), '',
    ].join('\r\n'));
    beginShortcuts(this);
  }

  open(): CourseFolder {
    return openCourse({course: this.folder});
  }

  at(name: string): string {
    return path.join(this.root, name);
  }

  write(name: string, text: string | Uint8Array): string {
    fs.mkdirSync(path.dirname(this.at(name)), {recursive: true});
    fs.writeFileSync(this.at(name), text);
    return this.at(name);
  }

  read(name: string): string {
    return fs.readFileSync(path.join(this.folder, name), 'utf8');
  }

  edit(settings: object): void {
    const all = {...JSON.parse(this.read('course.json')) as object, ...settings};
    fs.writeFileSync(path.join(this.folder, 'course.json'), JSON.stringify(all));
  }

  /** Writes a submission that earns these points in any lab. */
  handIn(folder: string, points: number, {day = 0, version = ''} = {}): string {
    const written = new Date(handedInOn(day));
    for (const file of ['log.ts', 'framing.ts', 'replication.ts']) {
      fs.utimesSync(this.write(`${folder}/${file}`, `// ${points} ${version}\n`), written, written);
    }
    return this.at(folder);
  }

  grade(lab: number, download: string, more: Partial<GradeRequest> = {}): Promise<string> {
    const request = {labs: String(lab), download: this.at(download), ...UNCHECKED, ...more};
    return printedBy(() => gradeCourse(this.open(), request, setup =>
      gradeWithFake(setup, this.corrections, this.judge)));
  }

  /** Grades, and then confirms all missing work. Returns what both commands have printed. */
  async gradeWithZeros(
    lab: number, download: string, more: Partial<GradeRequest> = {},
  ): Promise<string> {
    return await this.grade(lab, download, more) + await this.confirmMissing();
  }

  regrade(more: RegradeRequest = {}): Promise<string> {
    const request = {kitDigest: fakeKitDigest(this.corrections), ...more};
    return printedBy(() =>
      regradeCourse(this.open(), request, setup => gradeWithFake(setup, this.corrections)));
  }

  /** Gives 0 to the overdue students who have no submission. It is one act, or none. */
  confirmMissing(): Promise<string> {
    return confirmMissingIn(this.open());
  }

  /** Reads canvas.csv. The labs that it omits come from a whole file, which is made in memory. */
  readCanvasRows(): readonly Row[] {
    const rows = readRows(this.read('results/canvas.csv'));
    const course = this.open();
    if (!readUploadNote(course.resultsFolder).canvasLabs?.omitted.length) return rows;
    const {grades, run: {policy, kit}} = classGradesInFolder(course.resultsFolder)!;
    const {files} = setUpReporting(reportingOptionsFor(course));
    const whole = canvas.write(grades, {...files, policy, kit, tell: () => undefined});
    const missing = readRows(String(whole.get('canvas.csv')));
    return [...new Set([...missing, ...rows].map(row => row['ID']))].map(id =>
      ({...missing.find(row => row['ID'] === id), ...rows.find(row => row['ID'] === id)}));
  }

  /** The cells of labs 1 to 3 and the total, by the student's id: '8,,,8'. */
  gradebook(): Readonly<Record<string, string>> {
    const upload = this.readCanvasRows();
    const students = readRows(this.read('students.csv')).slice(1);
    return Object.fromEntries(students.map(({'SIS User ID': id}) => {
      const row = upload.find(cells => cells['SIS User ID'] === id);
      return [id, ['Lab 1 (91)', 'Lab 2 (92)', 'Lab 3 (93)', 'Raft'].map(at => row?.[at]).join()];
    }));
  }

  remove(): void {
    endShortcuts(this);
    removeFolder(this.root);
  }
}
