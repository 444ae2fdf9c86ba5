/**
 * Staff who follow a route, with or without a course. Only the worker is fake.
 *
 * Read next: laws/any-route.long.spec.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import sinon from 'sinon';
import {
  adjustPoints, extendDueDate,
} from '../../../../harness/gradebook/commands/course/course-adjust';
import {
  gradeCourse, mergeIntoCourse,
} from '../../../../harness/gradebook/commands/course/course-grade';
import {reportCourse} from '../../../../harness/gradebook/commands/course/course-report';
import {gradeCommand} from '../../../../harness/gradebook/commands/grade/grade';
import type {Grading} from '../../../../harness/gradebook/commands/grade/grade';
import {gradeMergeCommand} from '../../../../harness/gradebook/commands/grade/grade-merge';
import {openCourse} from '../../../../harness/gradebook/course-folder/course';
import type {Taken} from '../../../../harness/grade/intake/submission';
import type {SubmissionFound} from '../../../../harness/grade/model/found';
import {classGradesInFolder} from '../../../../harness/gradebook/points/class-grades';
import {pointsByStudent} from '../../../../harness/gradebook/points/point-changes';
import type {StudentPoints} from '../../../../harness/gradebook/points/point-changes';
import {checksumOf} from '../../../../harness/runner/submission/checksum';
import {foundLab} from '../grading/made-grades';
import {hasDueDate} from './drawn-routes';
import type {Step} from './drawn-routes';
import {makePolicy, writeDownload, writeRoster} from './route-files';
import {EXAM_POINTS, isOnlyDownload} from '../laws/route-model';
import type {Facts, Settings} from '../laws/route-model';
import {fullStatusLines} from './status-text';
import {fakePool, printedBy, TrialCourse} from './trial-course';

const exits = require('../../../../harness/cli/leave') as
  typeof import('../../../../harness/cli/leave');
const signals = require('../../../../harness/system/processes/exit-on-signals.js') as
  typeof import('../../../../harness/system/processes/exit-on-signals.js');
const gradeSetup = require('../../../../harness/gradebook/commands/grade/grade-setup') as
  typeof import('../../../../harness/gradebook/commands/grade/grade-setup');

interface Request {
  readonly download: string;
  readonly labs: readonly number[];
  readonly roster: string;
  readonly shard?: string;
  readonly anyway?: true;
}

/** Lets whole commands run in this process, until `sinon.restore()`. */
export function keepCommandsInProcess(): void {
  const {setUp} = gradeSetup;
  sinon.replace(gradeSetup, 'setUp', (...given) => withFakeWorker(setUp(...given)));
  sinon.replace(exits, 'leave', () => Promise.resolve(undefined as never));
  sinon.replace(signals, 'exitOnSignals', () => undefined);
}

function withFakeWorker<Setup extends Grading>(setup: Setup): Setup {
  const sandbox = {tier: 1, name: 'fake', isSecure: true} as const;
  return {...setup, run: {...setup.run, grader: {sandbox, pool: fakePool({}, judge)}}};
}

function judge({texts, digest}: Taken, labs: readonly number[]): Partial<SubmissionFound> {
  const text = String(texts.get('log.ts'));
  const harm = text.includes('loses data') ? {broke: ['Log Matching']} : {};
  const foundLabs = labs.map(lab => {
    const found = foundLab(lab, Number(text.split(' ')[1]), {checksum: checksumOf(digest)});
    const scenarios =
      found.scenarios.map(one => (one.verdict === 'failed' ? {...one, ...harm} : one));
    return {...found, scenarios};
  });
  return {labs: foundLabs};
}

export abstract class Staff {
  /** A failure shows this account of the route. */
  readonly diary: string[] = [];
  protected readonly trial = new TrialCourse({columns: {talk: {points: 10}}});
  readonly home = this.trial.folder;
  private readonly copies: string[] = [];
  private hasCopyWithWrongMembers = false;

  constructor(protected readonly facts: Facts) {
    const lines = facts.exam.map(({name, points}) => `${name},${points},${EXAM_POINTS}`);
    if (lines.length === 0) return;
    this.trial.write('course/exam/points.csv', ['student,right,questions', ...lines].join('\n'));
  }

  /** Ends with the final settings, and returns the items that the kit then lists. */
  async follow(steps: readonly Step[]): Promise<readonly string[]> {
    for (const [n, step] of steps.entries()) {
      const settings = {...this.facts.settings, ...step.draft};
      this.edit(settings);
      if (this.mayRepeatOwners(steps.slice(0, n))) await this.mergeCopies();
      await this.take(step, steps.slice(0, n));
      if (step.catchesUp) await this.catchUp(settings);
    }
    this.edit(this.facts.settings);
    await this.catchUp(this.facts.settings);
    return this.report();
  }

  points(): readonly StudentPoints[] {
    return pointsByStudent(classGradesInFolder(path.join(this.home, 'results')));
  }

  remove(): void {
    this.trial.remove();
  }

  protected abstract writePolicy(policy: object): void;
  protected abstract grade(folder: string, request: Request): Promise<unknown>;
  protected abstract merge(copies: readonly string[]): unknown;
  protected abstract report(): Promise<readonly string[]>;

  protected run(description: string, command: () => unknown): Promise<string> {
    this.diary.push(description);
    return printedBy(command);
  }

  protected async take(step: Step, earlier: readonly Step[]): Promise<void> {
    const {download: {name, labs}, flaw, way, isReversed} = step;
    const download = await writeDownload(this.trial, step);
    const request = {download, labs, ...this.giveRoster(step, earlier)};
    const words = `grade ${name} (flaw: ${flaw})`;
    if (way === 'shards') {
      for (const shard of isReversed ? ['2/2', '1/2'] : ['1/2', '2/2']) {
        await this.run(`${words}, ${shard}`, () => this.grade(this.home, {...request, shard}));
      }
      await this.run('merge the shards', () => this.merge([]));
    } else if (way === 'assistant') {
      const copy = this.trial.at(`copy-${this.diary.length}`);
      fs.cpSync(this.home, copy, {recursive: true});
      await this.run(`${words} in ${path.basename(copy)}`, () => this.grade(copy, request));
      this.hasCopyWithWrongMembers ||= flaw === 'wrong members';
      this.copies[isReversed ? 'unshift' : 'push'](copy);
    } else {
      await this.run(words, () => this.grade(this.home, request));
    }
  }

  /** Once a roster has had wrong members, a later one may bring back earlier owners. */
  protected giveRoster(step: Step, earlier: readonly Step[]): Pick<Request, 'roster' | 'anyway'> {
    const anyway = earlier.some(({flaw}) => flaw === 'wrong members');
    return {roster: writeRoster(this.trial, step, earlier), ...anyway && {anyway}};
  }

  protected catchUp(_settings: Settings): Promise<void> {
    return this.mergeCopies();
  }

  /** A line that repeats the folder's own owners does nothing, so it cannot correct a copy. */
  private mayRepeatOwners(earlier: readonly Step[]): boolean {
    return this.hasCopyWithWrongMembers && earlier.some(({flaw}) => flaw !== 'wrong members');
  }

  private async mergeCopies(): Promise<void> {
    this.hasCopyWithWrongMembers = false;
    for (const copy of this.copies.splice(0)) {
      await this.run(`merge ${path.basename(copy)}`, () => this.merge([copy]));
    }
  }

  private edit(settings: Settings): void {
    const policy = makePolicy(settings);
    const words = `set ${JSON.stringify(policy)}`;
    if (words !== this.diary.findLast(line => line.startsWith('set '))) this.diary.push(words);
    this.writePolicy(policy);
  }
}

export class CourseStaff extends Staff {
  private hasExtended = false;
  private hasEnteredTalks = false;

  protected writePolicy(policy: object): void {
    this.trial.edit(policy);
  }

  protected grade(course: string, {labs, ...request}: Request): Promise<unknown> {
    return gradeCourse(openCourse({course}), {...request, labs: labs.join(), anyway: true});
  }

  protected merge(copies: readonly string[]): unknown {
    return mergeIntoCourse(this.trial.open(), copies);
  }

  protected async report(): Promise<readonly string[]> {
    await this.run('report', () => reportCourse(this.trial.open()));
    return fullStatusLines(this.trial.open());
  }

  protected override async catchUp(settings: Settings): Promise<void> {
    await super.catchUp(settings);
    await this.extend(settings);
    await this.enterTalks();
  }

  private async extend(settings: Settings): Promise<void> {
    const {extension} = this.facts;
    if (this.hasExtended || extension === undefined || !hasDueDate(settings, extension.lab)) return;
    this.hasExtended = true;
    const {student, lab, days} = extension;
    await this.run(`extend ${student} ${lab} ${days}d`, () =>
      extendDueDate(this.trial.open(), {student, lab: String(lab), time: `${days}d`}));
  }

  /** An adjustment does not follow a corrected roster, so this list has a line per member. */
  private async enterTalks(): Promise<void> {
    const {talks} = this.facts;
    if (this.hasEnteredTalks || talks.length === 0) return;
    this.hasEnteredTalks = true;
    const lines = talks.flatMap(({members, points}) => members.map(id => `${id},${points}`));
    const list = this.trial.write('talks.csv', ['id,points', ...lines].join('\n'));
    await this.run(`adjust by the list ${lines.join(' ')}`, () =>
      adjustPoints(this.trial.open(), {student: list, part: 'talk'}));
  }
}

/** They use `grade` and `grade merge`, with a policy file. */
export class PlainStaff extends Staff {
  constructor(facts: Facts) {
    super(facts);
    fs.rmSync(path.join(this.home, 'course.json'));
  }

  protected writePolicy(policy: object): void {
    fs.writeFileSync(plainOptions(this.home).policy, JSON.stringify(policy));
  }

  protected grade(folder: string, {download, labs, ...request}: Request): Promise<unknown> {
    return gradeCommand(download, {...request, ...plainOptions(folder), lab: labs.map(String)});
  }

  protected merge(copies: readonly string[], more: object = {}): unknown {
    const folders = (copies.length === 0 ? [this.home] : copies).map(one => plainOptions(one).out);
    return gradeMergeCommand(folders, {...plainOptions(this.home), ...more});
  }

  protected async report(): Promise<readonly string[]> {
    this.trial.reports = ['html'];
    await this.run('merge by the policy', () => this.merge([]));
    this.trial.reports = [];
    const page = ['results/report/all.html', 'results/report/index.html']
      .find(file => fs.existsSync(path.join(this.home, file)))!;
    const [box] = /Before you upload<\/h2>.*?<\/section>/s.exec(this.trial.read(page))!;
    return box.split('</details>').map(item => item.replaceAll(/<[^>]*>/g, ' '));
  }

  protected override async take(step: Step, earlier: readonly Step[]): Promise<void> {
    if (!this.mergesRoster(step, earlier)) return super.take(step, earlier);
    const {name, labs} = step.download;
    const options = {...this.giveRoster(step, earlier), lab: labs.map(String)};
    await this.run(`merge the roster of ${name} (flaw: ${step.flaw})`, () =>
      this.merge([], options));
  }

  /** A merged roster names labs, so it cannot tell two downloads of one lab apart. */
  private mergesRoster({download, way}: Step, earlier: readonly Step[]): boolean {
    const first = earlier.find(one => one.download === download);
    const isGraded = first !== undefined && first.way !== 'assistant' &&
      first.flaw !== 'early download';
    return way === 'merged roster' && isGraded && isOnlyDownload(download, this.facts);
  }
}

function plainOptions(folder: string): {readonly out: string; readonly policy: string} {
  return {out: path.join(folder, 'results'), policy: path.join(folder, 'policy.json')};
}
