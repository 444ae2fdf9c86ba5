/**
 * Gives one student's pushes to `grade`, `course grade` and `grade-one`, with a fake worker.
 *
 * The commands' own code decides which pushes are graded, and which of them count.
 * Read next: laws/any-pushes.long.spec.ts.
 */
import fs from 'node:fs';
import sinon from 'sinon';
import {gradeCourse} from '../../../../harness/gradebook/commands/course/course-grade';
import {regradeCourse} from '../../../../harness/gradebook/commands/course/course-regrade';
import {runGrading} from '../../../../harness/gradebook/commands/grade/grade';
import type {Grading} from '../../../../harness/gradebook/commands/grade/grade';
import {setUpOne} from '../../../../harness/gradebook/commands/grade/grade-one-setup';
import {setUp} from '../../../../harness/gradebook/commands/grade/grade-setup';
import type {GradedClass} from '../../../../harness/gradebook/grading/grade-class';
import {gradeWithPushes} from '../../../../harness/gradebook/grading/replaced-pushes';
import {take} from '../../../../harness/grade/intake/submission';
import type {Submission, Taken} from '../../../../harness/grade/intake/submission';
import type {SubmissionFound} from '../../../../harness/grade/model/found';
import type {Grade} from '../../../../harness/grade/model/grade';
import {labFilesOf} from '../../../../harness/grade/model/lab-files';
import type {Lab} from '../../../../harness/scenario/labs';
import {checksumOf} from '../../../../harness/runner/submission/checksum';
import {gzip, tarOfFiles} from '../../grade/intake/archives';
import {foundLab, foundLine, foundScenario} from '../grading/made-grades';
import {dateAt} from './drawn-semester';
import type {Semester} from './drawn-semester';
import {
  countPassedTests, fileWrittenAt, parseSource, printSource, TESTS_PER_LAB, TYPE_ERROR,
} from '../laws/repository-model';
import type {Push} from '../laws/repository-model';
import {fakePool, idOf, printedBy, TrialCourse} from './trial-course';
import {gradeOfStudent} from './trial-sheet';

const STUDENT = idOf(0);

function judge(
  taken: Taken, labs: readonly number[], correctedTests: number,
): Partial<SubmissionFound> {
  const {texts, digest} = taken;
  const sources = new Map([...texts].map(([file, text]) => [file, parseSource(String(text))]));
  const foundLabs = labs.map(lab => {
    const passed = Math.max(0, countPassedTests(sources, lab) - correctedTests);
    const scenarios = Array.from({length: TESTS_PER_LAB}, (_, n) =>
      foundScenario({name: `test-${n}`, weight: 1, verdict: n < passed ? 'passed' : 'failed'}));
    return foundLab(lab, passed, {scenarios, checksum: checksumOf(digest)});
  });
  const typeErrors = [...sources].filter(([, {code}]) => code === TYPE_ERROR)
    .map(([file]) => `${file}(2,7): error TS2322: Type 'null' is not assignable to type 'number'.`);
  const files = [...texts.keys()];
  return {digest, files, labFiles: labFilesOf(taken), labs: foundLabs, typeErrors};
}

async function findAlone(submission: Submission, labs: readonly Lab[]): Promise<SubmissionFound> {
  const found = judge(await take(submission), labs.map(({number}) => number), 0);
  return foundLine(submission.name, [], {found}).found;
}

export class TrialPushes {
  private readonly trial: TrialCourse;
  private readonly options: {readonly policy: string; readonly lab: readonly string[]};
  private folderCount = 0;
  private kitDigest = 'code 1';
  private correctedTests = 0;

  constructor(private readonly semester: Semester) {
    const policy = semester.policy(STUDENT);
    this.trial = new TrialCourse(policy);
    const file = this.trial.write('policy.json', JSON.stringify(policy));
    this.options = {policy: file, lab: semester.labs.map(String)};
  }

  /** Writes a folder as github-pushes.sh does at the given time. */
  async download(pushes: readonly Push[], now = Infinity): Promise<string> {
    const folder = this.newFolderName();
    const write = (at: number, archive: string | Buffer): void => {
      const time = dateAt(at).toISOString().slice(0, 19).replaceAll(':', '-');
      if (at <= now) this.trial.write(`${folder}/${STUDENT}_pushed_${time}Z.tgz`, archive);
    };
    for (const {at, sources} of pushes) {
      const files = [...sources].map(([file, one]) => [`skeleton/${file}`, printSource(one)]);
      write(at, gzip(await tarOfFiles(Object.fromEntries(files))));
    }
    for (const at of this.semester.unreadableTimes) write(at, 'no archive');
    return this.trial.at(folder);
  }

  /** Writes only the last push. Each file has the date of its last change. */
  copyNewestFiles(pushes: readonly Push[]): string {
    const folder = this.newFolderName();
    for (const [name, source] of pushes.at(-1)!.sources) {
      const file = this.trial.write(`${folder}/${STUDENT}/skeleton/${name}`, printSource(source));
      const date = dateAt(fileWrittenAt(pushes, name));
      fs.utimesSync(file, date, date);
    }
    return this.trial.at(folder);
  }

  gradeOne(download: string): Promise<Grade> {
    const out = this.trial.at('result.json');
    const setup = setUpOne(download, {...this.options, format: 'json', out});
    return gradeWithPushes(setup.submission, setup, findAlone);
  }

  /** Grades without a course, into a new folder. */
  async grade(download: string): Promise<Grade> {
    const out = this.trial.at(this.newFolderName());
    const setup = setUp(download, {...this.options, out, fileTimes: true});
    let grades: readonly Grade[] = [];
    await printedBy(async () => {
      ({grades} = await this.runWithFake(setup));
    });
    return grades[0]!;
  }

  async gradeInCourse(download: string, labs = this.semester.labs, at?: number): Promise<Grade> {
    const time = at === undefined ? {} : {at: dateAt(at).toISOString()};
    const request = {labs: labs.join(), download, anyway: true, ...time};
    await printedBy(() => gradeCourse(this.trial.open(), request, one => this.runWithFake(one)));
    return gradeOfStudent(this.trial, STUDENT);
  }

  /** Regrades after an update of the kit in which every push fails this many further tests. */
  async regrade(correctedTests: number): Promise<Grade> {
    this.correctedTests = correctedTests;
    this.kitDigest += ', updated';
    const request = {kitDigest: this.kitDigest};
    await printedBy(() => regradeCourse(this.trial.open(), request, one => this.runWithFake(one)));
    return gradeOfStudent(this.trial, STUDENT);
  }

  remove(): void {
    this.trial.remove();
  }

  private newFolderName(): string {
    return `folder-${++this.folderCount}`;
  }

  private runWithFake(setup: Grading): Promise<GradedClass> {
    const sandbox = {tier: 1, name: 'fake', isSecure: true} as const;
    const pool = fakePool({}, (taken, labs) => judge(taken, labs, this.correctedTests));
    const grader = {sandbox, pool};
    // The command begins by catching signals for good, but Ctrl-C must still stop the tests.
    const listening = sinon.stub(process, 'on').callThrough();
    listening.withArgs(sinon.match(/^SIG/)).returnsThis();
    const graded = runGrading({...setup, run: {...setup.run, kitDigest: this.kitDigest, grader}});
    listening.restore();
    return graded;
  }
}
