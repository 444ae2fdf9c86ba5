/**
 * Makes a large course from the gradings of a few real submissions, for the benches of courses.
 *
 * Each student submits every lab, and no two share their code or the texts of their failures. The
 * course also has resubmissions, single late submissions, and one regrade of everything.
 * Promises: the kit's own code writes the journal, its failures and the kept files.
 * Read next: bench-course.ts.
 */
import crypto from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../host/register.js';
import {openCourse} from '../../gradebook/course-folder/course';
import type {CourseFolder} from '../../gradebook/course-folder/course';
import {CourseJournal} from '../../gradebook/course-folder/course-journal';
import {writeNewCourse} from '../../gradebook/course-folder/new-course';
import {kitDigest} from '../../gradebook/grading/kit-digest';
import {keyOf} from '../../gradebook/grading/known';
import {newAct} from '../../gradebook/journal/acts';
import type {ActLine} from '../../gradebook/journal/acts';
import {HandIns} from '../../gradebook/journal/hand-ins';
import {Journal, journalFile} from '../../gradebook/journal/journal';
import type {FoundLine, Member, RunLine} from '../../gradebook/journal/journal';
import {keepFiles, keptFolderBeside} from '../../gradebook/journal/kept-files';
import {policyLine} from '../../gradebook/journal/last-policy';
import type {LabFound, ScenarioFound, SubmissionFound} from '../../grade/model/found';
import {runDigestOf} from '../../grade/model/policy';
import {FailureTexts} from '../../gradebook/points/failure-texts';
import {kitBuild} from '../../parts/build';
import {allLabs} from '../../scenario/labs';
import {checksumOf, sortedByName, submissionDigest} from '../../runner/submission/checksum';
import type {GradedTexts} from '../../runner/submission/checksum';

export const LABS: readonly number[] = [1, 2, 3, 4, 5, 6, 7];
export const FAILING_SHARE = 0.4;
export const RESUBMITTING_SHARE = 0.3;
export const LATE_RUNS_PER_LAB = 3;

/** Real gradings, from which the others are made. */
export interface Models {
  /** A submission that passes every test. The made course has its labs. */
  readonly complete: SubmissionFound;
  /** Each list has the failures of one real lab, with their texts and pictures. */
  readonly failures: readonly (readonly ScenarioFound[])[];
}

interface Attempt {
  readonly student: number;
  readonly lab: number;
  readonly number: number;
}

/** @param results a folder in which the sample class was graded. */
export function readModels(results: string, graded = LABS): Models {
  const handIns = new HandIns();
  handIns.read(journalFile(results));
  const texts = new FailureTexts();
  const gradings = handIns.all.map(({grading, labFiles, labs}) =>
    ({...grading!, labFiles, labs: labs.map(texts.read(grading!))}));
  const {kit, sandbox, labFiles, labs} = gradings.find(one => one.labs.length === graded.length)!;
  const failures = gradings.flatMap(grading => grading.labs)
    .map(({scenarios}) => scenarios.filter(({verdict}) => verdict === 'failed'))
    .filter(failed => failed.length > 0);
  const nothing = {digest: '', files: [], passedOver: [], typeErrors: [], slips: []};
  return {complete: {...nothing, kit, sandbox, labFiles, labs}, failures};
}

export function studentId(student: number): string {
  return `s${20_260_000 + student}`;
}

export function makeLargeCourse(folder: string, size: number, models: Models): void {
  const {studentsFile} = writeNewCourse(folder, {timeZone: 'UTC', platform: 'canvas'});
  const students = Array.from({length: size}, (_, student) => student);
  fs.writeFileSync(studentsFile, gradebookOf(students));
  const course = openCourse({course: folder});
  new CourseJournal(course).record();
  new Term(course, students, models).write();
}

/** Makes the last lab due this many days after the end of the term, so nobody is late. */
export function moveLastDueDate(folder: string, days: number): void {
  const {file} = openCourse({course: folder});
  const settings = JSON.parse(fs.readFileSync(file, 'utf8')) as object;
  const due = new Date(Date.UTC(2026, 5, 1 + days)).toISOString();
  fs.writeFileSync(file, JSON.stringify({...settings, labs: {[LABS.at(-1)!]: {due}}}));
}

function gradebookOf(students: readonly number[]): string {
  const rows = students.map(student => [
    nameOf(student), canvasId(student), studentId(student), emailOf(student), 'Raft',
    ...LABS.map(() => ''),
  ]);
  const titles = ['Student', 'ID', 'SIS User ID', 'SIS Login ID', 'Section'];
  const header = [...titles, ...LABS.map(lab => `Lab ${lab} (90${lab})`)];
  return [header, ...rows].map(cells => `${cells.join()}\n`).join('');
}

class Term {
  private readonly filesByLab = new Map(LABS.map(lab => [lab, referenceFiles(lab)]));

  constructor(
    private readonly course: CourseFolder,
    private readonly students: readonly number[],
    private readonly models: Models,
  ) {}

  write(): void {
    const graded: (readonly [Attempt, string, string])[] = [];
    const labs = this.models.complete.labs.map(({lab}) => lab);
    for (const lab of labs) {
      for (const attempts of this.downloadsOf(lab)) {
        const act = newAct({type: 'grade', labs: [lab], source: `lab${lab}.zip`});
        this.writeRun(act, this.runLine([lab], 'an earlier kit', attempts), attempts, attempt => {
          const line = this.foundLine(attempt, 'an earlier kit');
          keepFiles(keptFolderBeside(this.course.resultsFolder), this.filesOf(attempt));
          graded.push([attempt, line.at!, act.id]);
          return line;
        });
      }
    }
    const today = kitDigest();
    const regrade = newAct({type: 'regrade', labs});
    this.writeRun(regrade, this.runLine(labs, today, []), graded, ([attempt, at, actId]) => {
      const line = this.foundLine(attempt, today);
      return {...line, at, regradedAt: line.at!, origin: [actId]};
    });
  }

  /** The last download has the whole class, so feedback.zip answers everybody. */
  private downloadsOf(lab: number): readonly (readonly Attempt[])[] {
    const all = this.students.map(student => ({student, lab, number: 1}));
    const early = all.filter(attempt => draw('again', attempt) < RESUBMITTING_SHARE)
      .map(attempt => ({...attempt, number: 0}));
    const singles = early.splice(0, LATE_RUNS_PER_LAB).map(attempt => [attempt]);
    return [early, ...singles, all];
  }

  private writeRun<Item>(
    act: ActLine, run: RunLine, items: readonly Item[], lineOf: (item: Item) => FoundLine,
  ): void {
    const file = journalFile(this.course.resultsFolder);
    const journal = new Journal(file, act);
    try {
      journal.append(run);
      for (const item of items) journal.append(lineOf(item));
    } finally {
      journal.close();
    }
  }

  private runLine(labs: readonly number[], digest: string, attempts: readonly Attempt[]): RunLine {
    const {policy, file: policyFile} = this.course;
    const present = new Map(attempts.map(attempt => [attempt.student, attempt]));
    const members = attempts.length === 0 ? [] : this.students.map((student): Member => {
      const attempt = present.get(student);
      const listed = {student: studentOf(student)};
      if (attempt === undefined) {
        return {name: studentId(student), ...listed, handedInNothing: true};
      }
      const name = submissionOf(student);
      const checksum = checksumOf(submissionDigest(this.filesOf(attempt)));
      return {name, ...listed, uploads: [`${name}_${attempt.lab}0${student}_lab.zip`], checksum};
    });
    return {
      kind: 'run', schema: 4, at: new Date().toISOString(), kit: kitBuild(), kitDigest: digest,
      ...policyLine({policy, policyFile}), runDigest: runDigestOf(policy), labs, members,
    };
  }

  private foundLine(attempt: Attempt, digestOfKit: string): FoundLine {
    const {complete} = this.models;
    const texts = this.filesOf(attempt);
    const digest = submissionDigest(texts);
    const at = new Date().toISOString();
    const submittedAt = timeOf(attempt);
    const labFiles = Object.fromEntries(Object.keys(complete.labFiles).map(lab =>
      [lab, {digest: crypto.hash('sha256', digest + lab).slice(0, 16), writtenAt: submittedAt}]));
    const by = {kitDigest: digestOfKit, runDigest: runDigestOf(this.course.policy)};
    return {
      kind: 'found', schema: 5, at, submission: submissionOf(attempt.student),
      stated: {students: [studentOf(attempt.student)], submittedAt}, labs: [attempt.lab],
      key: keyOf(digest, {...by, tier: 1}), ...by,
      found: {
        ...complete, digest, files: [...texts.keys()], labFiles,
        times: {startedAt: at, wallSeconds: Math.round(draw('time', attempt) * 60_000) / 1000},
        labs: [{...this.labOf(attempt), checksum: checksumOf(digest)}],
      },
    };
  }

  private labOf(attempt: Attempt): LabFound {
    const {complete, failures} = this.models;
    const lab = complete.labs.find(found => found.lab === attempt.lab)!;
    if (draw('fails', attempt) >= FAILING_SHARE) return lab;
    const failed = failures[Math.floor(draw('mistake', attempt) * failures.length)]!;
    const scenarios = lab.scenarios.map((test, position) => {
      const failure = failed[position];
      return failure === undefined ? test : failingLike(test, failure, attempt);
    });
    return {...lab, scenarios};
  }

  private filesOf({student, lab, number}: Attempt): GradedTexts {
    const comment = Buffer.from(`// Attempt ${number} of student ${student} in lab ${lab}.\n`);
    const files = [...this.filesByLab.get(lab)!];
    return new Map(files.map(([name, text]) => [name, Buffer.concat([text, comment])]));
  }
}

function failingLike(test: ScenarioFound, failure: ScenarioFound, attempt: Attempt): ScenarioFound {
  const {name, part, section, group, title, isHidden, weight} = test;
  const {stoodIn: _stoodIn, part: _part, ...told} = failure;
  const ms = Math.floor(draw(name, attempt) * 10_000);
  return {
    ...told, name, ...part !== undefined && {part}, section, group, title, isHidden, weight,
    reason: `${told.reason} (t=${ms}ms)`,
    ...told.text !== undefined && {text: `${told.text}\nt=${ms}ms`},
  };
}

/** A submission has the files of its lab and of all earlier ones. */
function referenceFiles(last: number): GradedTexts {
  const names = allLabs().filter(({number}) => LABS.includes(number) && number <= last)
    .flatMap(({files}) => files.map(({file}) => file));
  return sortedByName(new Map(names.map(name =>
    [name, fs.readFileSync(path.join(root, 'reference', name))])));
}

/** Returns a number from 0 to 1 that is the same on every machine. */
function draw(purpose: string, attempt: Attempt): number {
  const digest = crypto.hash('sha256', JSON.stringify([purpose, attempt]), 'buffer');
  return digest.readUInt32LE() / 2 ** 32;
}

function timeOf(attempt: Attempt): string {
  const secondOfDay = Math.floor(draw('second', attempt) * 86_400);
  const day = attempt.lab * 14 + attempt.number;
  return new Date(Date.UTC(2026, 0, day, 0, 0, secondOfDay)).toISOString();
}

function studentOf(student: number): NonNullable<Member['student']> {
  return {
    id: studentId(student), name: nameOf(student), email: emailOf(student), section: 'Raft',
    canvasId: canvasId(student),
  };
}

function familyName(student: number): string {
  const bytes = crypto.hash('sha256', String(student), 'buffer').subarray(0, 8);
  return String.fromCharCode(...bytes.map(byte => 'a'.charCodeAt(0) + byte % 26));
}

function nameOf(student: number): string {
  return `Alex ${familyName(student)}`;
}

function emailOf(student: number): string {
  return `alex.${familyName(student)}@school.example`;
}

function canvasId(student: number): string {
  return String(410_000 + student);
}

function submissionOf(student: number): string {
  return `${familyName(student)}alex_${canvasId(student)}`;
}
