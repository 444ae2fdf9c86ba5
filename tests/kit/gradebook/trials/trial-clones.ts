/**
 * Two colleagues who run one course in two git clones, and upload to a model of their platform.
 *
 * They only type commands, so they can also work with an earlier release. They upload whenever the
 * kit advises it, and never otherwise.
 * Read next: platform-models.ts; laws/any-clones.long.spec.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {makeScratchFolder} from '../../runner/submission/scratch-folder';
import {git} from './course-clones';
import type {KitProcess} from './kit-process';
import {CANVAS_TITLES, Platform} from './platform-models';
import type {Column} from './platform-models';
import type {TotalRequest} from './platform-total';
import {askForCodes} from './status-codes';
import {dueOn, emailOf, idOf, NAMES} from './trial-course';

export const GRADEBOOK_BY_ROUTE = {
  'Canvas': 'canvas.csv', 'moodle.csv': 'moodle.csv', 'worksheet': 'moodle-worksheet.csv',
} as const;
export type CloneRoute = keyof typeof GRADEBOOK_BY_ROUTE;

export interface CloneStep {
  readonly type: 'grade' | 'grade one' | 'adjust' | 'midterm' | 'excuse' | 'extend' | 'undo' |
    'report' | 'report all' | 'compact' | 'confirm';
  /** This colleague types the command: 0 or 1. */
  readonly by: number;
  readonly who: number;
  readonly lab: number;
  readonly amount: number;
  /** A tutor enters this before the export, if there is one. */
  readonly mark?: {readonly who: number; readonly column: Column; readonly text: string};
  readonly isExported: boolean;
  /** If false, items that withhold the upload stay open. */
  readonly confirms: boolean;
}

export interface Clone {
  readonly name: string;
  readonly folder: string;
}

const LABS = [1, 2];
/** A confirmation may bring up another item. */
const CONFIRMATIONS_MAX = 3;

type Excuses = Record<string, {readonly excused: readonly number[]}>;

/** Returns the end of a command's last line, from "Upload" on, or '' if it advises no upload. */
export function findAdvice(printed: string): string {
  return /\bUpload .*$/.exec(printed.trimEnd())?.[0] ?? '';
}

/** The class's download lacks only the step's student. */
function listSenders({type, who}: CloneStep): readonly number[] {
  if (type === 'grade') return [...NAMES.keys()].filter(student => student !== who);
  return type === 'grade one' ? [who] : [];
}

export class CloneStaff {
  readonly platform = new Platform();
  /** A failure shows this account of the term. */
  readonly diary: string[] = [];
  /** The platform's clock at the last export. */
  exportedAt = 0;
  private readonly root = makeScratchFolder('flotilla-clones-');
  private readonly outputByClone = new Map<Clone, string>();
  private stepCount = 0;
  private now = 0;

  constructor(private readonly kit: KitProcess, readonly route: CloneRoute) {}

  async begin(name: string): Promise<Clone> {
    const clone = this.locate(name);
    const isOnCanvas = this.route === 'Canvas';
    const students = NAMES.map((own, who) => [idOf(who), own, emailOf(who)]);
    const list = this.write('class.csv',
      isOnCanvas ? this.platform.exportCanvas() : ['id,name,email', ...students].join('\n'));
    this.advanceClock();
    await this.kit.flotilla(['course', 'new', clone.folder, '--zone', 'Europe/Berlin',
      '--students', list, '--platform', isOnCanvas ? 'canvas' : 'moodle'], {now: this.now});
    this.editSettings(clone, {
      labs: Object.fromEntries(LABS.map(lab => [lab, {points: 10, due: dueOn(0)}])),
      late: {}, columns: {midterm: {points: 10}}, formats: [],
      ...isOnCanvas && {gradebook: {columns: {total: CANVAS_TITLES.total}}},
    });
    this.exportAgain();
    git(clone.folder, 'init', '-q');
    return clone;
  }

  /** The new clone has nothing that git ignores. */
  clone(source: Clone, name: string): Clone {
    const clone = this.locate(name);
    this.diary.push(`${name} is cloned from ${source.name}`);
    this.commit(source);
    git(source.folder, 'clone', '-q', '.', clone.folder);
    return clone;
  }

  pull(clone: Clone, source: Clone): void {
    this.diary.push(`${clone.name} pulls from ${source.name}`);
    this.commit(source);
    git(clone.folder, 'pull', '-q', '--ff-only', source.folder);
  }

  /** Each merges the other's work into her own. They keep all excuses, and the last export. */
  mergeBothWays(first: Clone, second: Clone): void {
    this.diary.push(`${first.name} and ${second.name} merge`);
    const students = {...this.readExcuses(first), ...this.readExcuses(second)};
    for (const clone of [first, second]) this.commit(clone);
    git(first.folder, 'fetch', '-q', second.folder);
    git(second.folder, 'fetch', '-q', first.folder);
    for (const clone of [first, second]) {
      git(clone.folder, 'merge', '-q', '--no-edit', '-X', 'ours', 'FETCH_HEAD');
      this.editSettings(clone, {students});
      this.saveExport(clone);
    }
  }

  /** Does a whole step, and returns the file that was uploaded, or ''. */
  async take(clone: Clone, step: CloneStep): Promise<string> {
    this.prepare(step);
    if (step.isExported) this.saveExport(clone);
    let printed = await this.runStep(clone, step);
    if (step.confirms) printed = await this.confirmUntilAdvised(clone, printed);
    if (findAdvice(printed) === '') return '';
    this.upload(clone, step.lab);
    return this.readResult(clone, GRADEBOOK_BY_ROUTE[this.route]);
  }

  /** Does the part of a step that happens outside the course. */
  prepare(step: CloneStep): void {
    const {mark, isExported, lab} = step;
    this.advanceClock();
    for (const sender of listSenders(step)) this.platform.handIn(sender, lab);
    if (mark !== undefined && (mark.text !== 'EX' || this.route === 'Canvas')) {
      this.diary.push(`a tutor enters ${mark.text} in ${mark.column} of ${idOf(mark.who)}`);
      this.platform.enter(mark.who, mark.column, {text: mark.text, isByPerson: true});
    }
    if (isExported) this.exportAgain();
  }

  /** Moodle's worksheets stay outside the course, so both colleagues have the last ones. */
  saveExport({folder}: Clone): void {
    if (this.route !== 'Canvas') return;
    fs.copyFileSync(path.join(this.root, 'class.csv'), path.join(folder, 'students.csv'));
  }

  /** Returns the last output, which is empty if the kit has refused the command. */
  async runStep(clone: Clone, step: CloneStep): Promise<string> {
    this.outputByClone.delete(clone);
    if (step.type === 'excuse') this.toggleExcuse(clone, step);
    const printed = await this.run(clone, await this.chooseWords(clone, step));
    if (this.route !== 'worksheet') return printed;
    const worksheet = path.join(this.root, `${step.lab}.csv`);
    return this.run(clone, ['report', String(step.lab), '--moodle', worksheet]);
  }

  /** Returns the last output. */
  async confirmUntilAdvised(clone: Clone, printed: string): Promise<string> {
    let last = printed;
    for (let count = 0; count < CONFIRMATIONS_MAX && /Check course status/.test(last); count++) {
      const codes = await this.readCodes(clone);
      if (codes.length === 0) break;
      last = await this.run(clone, ['confirm', ...codes]);
    }
    return last;
  }

  /** Returns the students whose rows the platform has skipped, and graded since the export. */
  upload(clone: Clone, lab: number): readonly number[] {
    const text = this.readResult(clone, GRADEBOOK_BY_ROUTE[this.route]);
    this.diary.push(`${clone.name} uploads\n${text}`);
    if (this.route === 'worksheet') {
      return this.platform.importWorksheet(lab, text)
        .filter(who => this.platform.read(who, `lab ${lab}` as Column).at > this.exportedAt);
    }
    if (this.route === 'Canvas') this.platform.importCanvas(text);
    else this.platform.importMoodleCsv(text);
    return [];
  }

  /** Returns what the commands of the clone's last step have printed. */
  readOutput(clone: Clone): string {
    return this.outputByClone.get(clone) ?? '';
  }

  readStatus(clone: Clone): Promise<string> {
    return this.type(clone, ['status']);
  }

  /** A missing file reads as ''. canvas.csv has the export's line ends, which git converts. */
  readResult({folder}: Clone, name: string): string {
    const file = path.join(folder, 'results', name);
    return fs.existsSync(file) ? fs.readFileSync(file, 'utf8').replaceAll('\r\n', '\n') : '';
  }

  findPlatformTotal({folder: course}: Clone, line: TotalRequest['line']): Promise<string> {
    const request: TotalRequest = {course, line, isOnCanvas: this.route === 'Canvas'};
    return this.kit.runScript(require.resolve('./platform-total.ts'), request, {now: this.now});
  }

  /** Lets several clones do the same thing at the same time. */
  rewindClock(): void {
    this.now = Date.UTC(2020, 10, 20, this.stepCount);
  }

  remove(): void {
    removeFolder(this.root);
  }

  private readCodes(clone: Clone): Promise<readonly string[]> {
    return askForCodes(words => this.type(clone, ['status', ...words]));
  }

  private advanceClock(): void {
    this.stepCount++;
    this.rewindClock();
  }

  private async chooseWords(clone: Clone, step: CloneStep): Promise<readonly string[]> {
    const {type, who, lab, amount} = step;
    switch (type) {
      case 'grade':
      case 'grade one': return ['grade', String(lab), this.writeDownload(step), '--anyway'];
      case 'adjust': return ['adjust', idOf(who), String(lab), '+1', 'oral check'];
      case 'midterm': return ['adjust', idOf(who), 'midterm', String(amount), 'on paper'];
      case 'extend': return ['extend', idOf(who), String(lab), '90d'];
      case 'report': return ['report', String(lab)];
      case 'report all':
      case 'excuse': return ['report'];
      // Only the clone that has filled in a worksheet knows its items.
      case 'confirm':
        return this.route === 'worksheet' ? ['report'] : [type, ...await this.readCodes(clone)];
      default: return [type];
    }
  }

  private writeDownload(step: CloneStep): string {
    const {lab, amount} = step;
    const folder = `download-${this.stepCount}`;
    for (const sender of listSenders(step)) {
      const name = `${folder}/${idOf(sender)}/${lab === 1 ? 'log.ts' : 'framing.ts'}`;
      const sentAt = new Date(Date.UTC(2020, 10, 5, this.stepCount));
      fs.utimesSync(this.write(name, `// ${amount} by ${sender} in ${folder}\n`), sentAt, sentAt);
    }
    return path.join(this.root, folder);
  }

  private exportAgain(): void {
    if (this.route === 'moodle.csv') return;
    this.diary.push('export');
    this.exportedAt = this.platform.clock;
    if (this.route === 'Canvas') this.write('class.csv', this.platform.exportCanvas());
    else for (const lab of LABS) this.write(`${lab}.csv`, this.platform.exportWorksheet(lab));
  }

  private toggleExcuse(clone: Clone, {who, lab}: CloneStep): void {
    const {[idOf(who)]: old, ...others} = this.readExcuses(clone);
    const students = old === undefined ? {...others, [idOf(who)]: {excused: [lab]}} : others;
    this.diary.push(`${clone.name} sets the students to ${JSON.stringify(students)}`);
    this.editSettings(clone, {students});
  }

  private readExcuses(clone: Clone): Excuses {
    return this.readSettings(clone).students ?? {};
  }

  private readSettings({folder}: Clone): {readonly students?: Excuses} {
    return JSON.parse(fs.readFileSync(path.join(folder, 'course.json'), 'utf8')) as object;
  }

  private editSettings(clone: Clone, settings: object): void {
    const text = JSON.stringify({...this.readSettings(clone), ...settings});
    fs.writeFileSync(path.join(clone.folder, 'course.json'), text);
  }

  private commit({folder}: Clone): void {
    git(folder, 'add', '-A');
    git(folder, 'commit', '-qm', 'Work', '--allow-empty');
  }

  private async run(clone: Clone, words: readonly string[]): Promise<string> {
    const printed = await this.type(clone, words);
    this.outputByClone.set(clone, this.readOutput(clone) + printed);
    const line = words.join(' ').replaceAll(`${this.root}${path.sep}`, '');
    const answer = printed.trimEnd().split('\n').at(-1) || 'refused';
    this.diary.push(`${clone.name}: course ${line}\n  ${answer}`);
    return printed;
  }

  private async type({folder}: Clone, words: readonly string[]): Promise<string> {
    this.now += 60_000;
    const {code, out, err} =
      await this.kit.flotilla(['course', ...words, '--course', folder], {now: this.now});
    if (code === 2) return '';
    if (code !== 0) throw new Error(`course ${words[0]} ended with ${code}:\n${out}${err}`);
    return out.replaceAll(/\S*course[\\/]results/g, 'results');
  }

  /** A course is named after its folder. */
  private locate(name: string): Clone {
    return {name, folder: path.join(this.root, name, 'course')};
  }

  private write(name: string, text: string): string {
    const file = path.join(this.root, name);
    fs.mkdirSync(path.dirname(file), {recursive: true});
    fs.writeFileSync(file, text);
    return file;
  }
}

/** Lets `work` use new staff, and adds their diary to a failure. */
export async function withCloneStaff<Result>(
  kit: KitProcess, route: CloneRoute, work: (staff: CloneStaff) => Promise<Result>,
): Promise<Result> {
  const staff = new CloneStaff(kit, route);
  try {
    return await work(staff);
  } catch (cause) {
    throw new Error([String(cause), ...staff.diary].join('\n'), {cause});
  } finally {
    staff.remove();
  }
}
