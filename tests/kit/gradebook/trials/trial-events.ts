/**
 * Staff who enter a term from drawn-events.ts. They only type commands, and read what users see.
 *
 * So the same staff can work with today's kit and with an earlier release.
 * Read next: event-files.ts; laws/any-facts.long.spec.ts.
 */
import path from 'node:path';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {makeScratchFolder} from '../../runner/submission/scratch-folder';
import {DUE_DAY_BY_LAB, teamOf} from './drawn-events';
import type {RowState, Setting, TermEvent} from './drawn-events';
import {dateOn, EventFiles, idOf} from './event-files';
import type {Work} from './event-files';
import {readReport} from './kit-process';
import type {KitProcess} from './kit-process';
import {askForCodes} from './status-codes';
import type {Fact} from '../laws/witness-model';

export class RefusedCommand extends Error {}

export class EventStaff {
  /** A failure shows this account of the term. */
  readonly diary: string[] = [];
  readonly files: EventFiles;
  /** The term begins on the day before lab 1 is due. */
  day = -1;
  size: number;
  private commandCount = 0;
  private eventCount = 0;
  private edition = 1;
  private lastLine = '';
  private answer: TermEvent['answer'];
  private readonly excusedLabsById: Record<string, readonly number[]> = {};
  /** The platform has these, by student and lab. */
  private readonly works = new Map<string, Work>();

  constructor(private readonly kit: KitProcess, readonly setting: Setting) {
    this.files = new EventFiles(makeScratchFolder('flotilla-events-'), setting);
    this.size = setting.size;
  }

  /** Staff work in the afternoon, so a deadline of the same day has passed. */
  get now(): number {
    return dateOn(this.day, 14).getTime() + this.commandCount * 60_000;
  }

  /** Tells whether the last command that wrote has ended with the advice to upload. */
  get isUploadAdvised(): boolean {
    return /\bUpload /.test(this.lastLine);
  }

  async begin(): Promise<void> {
    const list = this.files.writeClassList('class.csv', this.size);
    const platform = this.setting.platform.includes('Moodle') ? 'moodle' : 'other';
    await this.type(['new', this.files.course, '--zone', 'UTC', '--students', list,
      '--platform', platform]);
    this.files.writeSettings({});
  }

  /** Returns what the event has told the kit, if the witness's model needs it. */
  async take(event: TermEvent): Promise<Fact | undefined> {
    const {type, lab, extraDays} = event;
    const who = event.who % this.size;
    this.eventCount++;
    this.day += event.wait;
    this.answer = event.answer;
    switch (type) {
      case 'mailed file':
        return this.gradeMailedFile(who, lab);
      case 'fresh worksheet':
        return this.giveWorksheet(event);
      case 'extension': {
        const until = DUE_DAY_BY_LAB[lab]! + extraDays;
        await this.run('extend', idOf(who), String(lab), dateOn(until, 12).toISOString());
        return {type: 'extension', who, lab, until};
      }
      case 'excuse':
        return this.excuse(who, lab);
      case 'excuse by command':
        await this.run('excuse', idOf(who), String(lab));
        return {type: 'excuse', who, lab};
      case 'namesake':
        this.files.names[this.size] = this.files.names[who]!;
        return this.enrol();
      case 'enrolment':
        return this.enrol();
      case 'confirm':
        await this.confirmAll();
        return {type: 'confirmation', day: this.day};
      case 'adjustment':
        return void await this.run('adjust', idOf(who), String(lab), '+1', 'oral check');
      case 'regrade':
        this.edition++;
        return void await this.run(type);
      case 'report':
      case 'compact':
        return void await this.run(type);
      default:
        return this.gradeDownload(event);
    }
  }

  /** Undoes the newest change if there is exactly one more than `count`, and tells if it did. */
  async undoSince(count: number): Promise<boolean> {
    if (await this.countChanges() !== count + 1) return false;
    await this.run('undo', String(count + 1));
    return true;
  }

  async countChanges(): Promise<number> {
    return (await this.read('history')).match(/^ *\d+ /gm)?.length ?? 0;
  }

  /** Returns the codes that `course status` had. Without any, no command runs. */
  async confirmAll(): Promise<readonly string[]> {
    const codes = await askForCodes(words => this.read('status', ...words));
    if (codes.length > 0) await this.run('confirm', ...codes);
    return codes;
  }

  read(command: 'status' | 'history', ...words: readonly string[]): Promise<string> {
    return this.type([command, ...words, '--course', this.files.course]);
  }

  /** Runs a command that writes. */
  async run(...words: readonly string[]): Promise<void> {
    const line = words.join(' ').replaceAll(`${this.files.root}${path.sep}`, '');
    this.diary.push(`day ${this.day}: course ${line}`);
    const printed = await this.type([...words, '--course', this.files.course]);
    this.lastLine = printed.trimEnd().split('\n').at(-1)!;
  }

  remove(): void {
    removeFolder(this.files.root);
  }

  private async type(words: readonly string[]): Promise<string> {
    // The count decides the points of later work, and two kits may list different kinds of items.
    if (words[0] !== 'status' || words[1] === '--course') this.commandCount++;
    const {now, edition, answer} = this;
    const {code, out, err} = await this.kit.flotilla(['course', ...words], {now, edition, answer});
    if (code === 2) throw new RefusedCommand(err);
    // A merge ends with 1 while a download has ungraded work, as after --only.
    if (code !== 0 && !(code === 1 && words[0] === 'merge')) {
      throw new Error(`course ${words[0]} ended with ${code}:\n${out}${err}`);
    }
    return out;
  }

  private async excuse(who: number, lab: number): Promise<Fact> {
    this.excusedLabsById[idOf(who)] = [...new Set([...this.excusedLabsById[idOf(who)] ?? [], lab])];
    this.files.writeSettings(this.excusedLabsById);
    this.diary.push(`${idOf(who)} is excused from lab ${lab}`);
    await this.run('report');
    return {type: 'excuse', who, lab};
  }

  private async enrol(): Promise<Fact> {
    this.diary.push(`${this.files.names[this.size]} enrols as ${idOf(this.size)}`);
    this.files.writeClassList('course/students.csv', ++this.size);
    await this.run('report');
    return {type: 'enrolment'};
  }

  /** Work is at most two days late, so no penalty takes it to 0. */
  private makeWork(who: number, lab: number): Work {
    const day = Math.min(this.day, DUE_DAY_BY_LAB[lab]! + [0, -1, 1, 0, 2][(who + lab) % 5]!);
    return {who, lab, day, points: 5 + (who + this.eventCount) % 5};
  }

  private async gradeMailedFile(who: number, lab: number): Promise<Fact> {
    const work = this.makeWork(who, lab);
    const folder = this.files.writeMailedFolder(`mail-${this.commandCount}`, work);
    await this.run('grade', String(lab), folder, '--at', dateOn(work.day, 11).toISOString());
    return {type: 'download', day: this.day, lab, senders: [who], graded: [who]};
  }

  /** The first member of a team uploads. A download has at least one student of the class. */
  private listSenders({type, who, missing, hasStranger}: TermEvent): readonly number[] {
    const uploaderOf = (student: number): number => teamOf(student % this.size, this.setting)[0]!;
    const present = [...Array(this.size).keys()].filter(student =>
      student === uploaderOf(student) && !missing.map(uploaderOf).includes(student));
    const listed = type === 'lone download' || present.length === 0 ? [uploaderOf(who)] : present;
    return hasStranger ? [...listed, this.size] : listed;
  }

  private listWorks(event: TermEvent): readonly Work[] {
    const {type, lab} = event;
    return this.listSenders(event).map((who, position) => {
      const key = `${who} ${lab}`;
      const isRefused = type === 'refused upload' && position === 0;
      if (isRefused) this.works.set(key, {who, lab, day: this.day});
      if (!this.works.has(key)) this.works.set(key, this.makeWork(who, lab));
      return this.works.get(key)!;
    });
  }

  private async gradeDownload(event: TermEvent): Promise<Fact> {
    const {type, lab} = event;
    if (type === 'reveal') this.files.revealedLabs.add(lab);
    const works = this.listWorks(event);
    const senders = works.map(({who}) => who);
    const name = `download-${this.commandCount}`;
    this.diary.push(`${name} has ${senders.map(idOf).join(' ')}; answer: ${event.answer}`);
    const {options, stateByStudent} = this.writeLists(name, event, works);
    const words = ['grade', String(lab), this.files.writeDownload(name, works), ...options];
    const isPartial = type === 'download with --only';
    if (type === 'download in shards') {
      for (const shard of ['2/2', '1/2']) await this.run(...words, '--anyway', '--shard', shard);
      await this.run('merge');
    } else {
      const only = isPartial ? ['--only', this.files.submissionOf(works[0]!)] : [];
      await this.run(...words, '--anyway', ...only);
    }
    return {
      type: 'download', day: this.day, lab, senders, stateByStudent,
      graded: isPartial ? senders.slice(0, 1) : senders, isAnonymous: this.files.hidesNames(lab),
      saysYes: event.answer === 'yes' && !isPartial && type !== 'download in shards',
    };
  }

  private async giveWorksheet(event: TermEvent): Promise<Fact | undefined> {
    const {lab} = event;
    const works = [...this.works.values()].filter(work => work.lab === lab);
    if (this.setting.platform !== 'Moodle' || works.length === 0) return undefined;
    // The lab's only grading may have been undone.
    const titles = Object.keys(readReport(this.files.course, 'totals.csv')[0] ?? {});
    if (!titles.some(title => title.startsWith(`lab ${lab} `))) return undefined;
    const {options, stateByStudent} = this.writeLists(`fresh-${this.commandCount}`, event, works);
    await this.run('report', String(lab), ...options, '--anyway');
    const senders = works.map(({who}) => who);
    return {type: 'download', day: this.day, lab, senders, graded: [], stateByStudent};
  }

  private writeLists(name: string, {lab, states}: TermEvent, works: readonly Work[]): {
    options: readonly string[]; stateByStudent?: ReadonlyMap<number, RowState>;
  } {
    const {platform, times} = this.setting;
    if (platform !== 'Moodle' && platform !== 'anonymous Moodle') {
      if (times === 'roster') return {options: ['--roster', this.files.writeRoster(name, works)]};
      return {options: times === 'file dates' ? ['--file-times'] : []};
    }
    const idle = [...Array(this.size).keys()].filter(who => works.every(work => work.who !== who));
    const stateByStudent = new Map(idle.map((who, n) => [who, states[n % states.length]!]));
    for (const [who, state] of stateByStudent) this.diary.push(`  ${idOf(who)}: ${state}`);
    const rows = new Map<number, Work | RowState>(
      [...works.map(work => [work.who, work] as const), ...stateByStudent]);
    return {options: ['--moodle', this.files.writeWorksheet(name, lab, rows)], stateByStudent};
  }
}

/** Lets `work` use a new course, and adds the diary to a failure. */
export async function withEventStaff<Result>(
  kit: KitProcess, setting: Setting, work: (staff: EventStaff) => Promise<Result>,
): Promise<Result> {
  const staff = new EventStaff(kit, setting);
  try {
    await staff.begin();
    return await work(staff);
  } catch (cause) {
    throw new Error([String(cause), JSON.stringify(setting), ...staff.diary].join('\n'), {cause});
  } finally {
    staff.remove();
  }
}
