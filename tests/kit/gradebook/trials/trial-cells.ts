/**
 * Staff who enter a term from drawn-cells.ts, and tell the model what they have entered.
 *
 * They only type commands, so they can work with today's kit and with an earlier release.
 * Read next: cell-files.ts; laws/any-cells.long.spec.ts.
 */
import path from 'node:path';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {makeScratchFolder} from '../../runner/submission/scratch-folder';
import {
  CELL_LABS, CellModel, DUE_DAY_BY_LAB, QUESTION_COUNT, STUDENTS,
} from '../laws/cell-model';
import type {CellFact, Lab, List, Work} from '../laws/cell-model';
import {CellFiles} from './cell-files';
import type {CellEvent, CellSetting} from './drawn-cells';
import {dateOn, idOf} from './event-files';
import type {KitProcess} from './kit-process';
import {listCodes} from './status-codes';

const MINUTE_MS = 60_000;

export class CellStaff {
  /** A failure shows this account of the term. */
  readonly diary: string[] = [];
  readonly files: CellFiles;
  readonly model: CellModel;
  reports: readonly string[] = ['csv'];
  private commandCount = 0;
  /** Each fact that `course undo` can take back has the number of its change here. */
  private readonly numberByFact = new Map<CellFact, string>();

  constructor(public kit: KitProcess, readonly setting: CellSetting) {
    this.files = new CellFiles(makeScratchFolder('flotilla-cells-'), setting);
    this.model = new CellModel(setting.freeDays, setting.undatedLabs);
  }

  /** Staff work in the afternoon, so a deadline of the same day has passed. */
  get now(): number {
    return dateOn(this.model.day, 14).getTime() + this.commandCount * MINUTE_MS;
  }

  async begin(): Promise<void> {
    const platform = this.setting.platform === 'Moodle' ? ['--platform', 'moodle'] : [];
    await this.type(['new', this.files.course, '--zone', 'UTC', ...platform,
      '--students', this.files.writeClassList()]);
    this.files.writeSettings();
  }

  /** Returns what the command has printed, or undefined if the event needs no command. */
  async take(event: CellEvent): Promise<string | undefined> {
    switch (event.type) {
      case 'wait':
        return void (this.model.day += event.days);
      case 'download':
        return this.gradeDownload(event.lab, event.senders);
      case 'zeros':
        return this.confirmZeros();
      case 'list':
        return this.writeList(event.list, event.present);
      case 'undo':
        return this.undo(event.of);
      default:
        return this.correct(event);
    }
  }

  read(command: 'status' | 'history', ...words: readonly string[]): Promise<string> {
    return this.type([command, ...words, '--course', this.files.course]);
  }

  /** Runs a command that writes. */
  run(...words: readonly string[]): Promise<string> {
    const line = words.join(' ').replaceAll(`${this.files.root}${path.sep}`, '');
    this.diary.push(`day ${this.model.day}: course ${line}`);
    return this.type([...words, '--course', this.files.course]);
  }

  private async type(words: readonly string[]): Promise<string> {
    this.commandCount++;
    const {now, reports} = this;
    const {code, out, err} = await this.kit.flotilla(['course', ...words], {now, reports});
    if (code !== 0) throw new Error(`course ${words[0]} ended with ${code}:\n${out}${err}`);
    return out;
  }

  /** Work is at most two days late, so no penalty takes it to 0. Nobody hands in twice. */
  private gradeDownload(lab: Lab, senders: readonly number[]): Promise<string> {
    const {model} = this;
    const works = senders.map((who): Work => model.find('work', who, lab) ?? {
      type: 'work', who, cell: lab, passedTests: 5 + (2 * who + lab) % 6,
      day: Math.min(model.day, DUE_DAY_BY_LAB[lab] + (who + lab) % 3),
    });
    model.facts = [...new Set([...model.facts, ...works])];
    const name = `lab-${lab}-by-${senders.join('-')}-${this.diary.length}`;
    return this.run('grade', String(lab), ...this.files.writeDownload(name, works), '--anyway');
  }

  private async confirmZeros(): Promise<string | undefined> {
    const {model} = this;
    const zeros = STUDENTS.flatMap(who => CELL_LABS
      .filter(lab => !model.isUndated(lab))
      .filter(lab => model.grade(who).cells.some(own => own.name === lab && own.state === 'due'))
      .map(cell => ({type: 'zero', who, cell, day: model.day} as const)));
    if (zeros.length === 0) return undefined;
    model.facts = [...model.facts, ...zeros];
    return this.run('confirm', ...listCodes(await this.read('status', 'no-zero')));
  }

  private writeList(list: List, present: readonly number[]): Promise<string> {
    const {model} = this;
    const lines = present.map(who =>
      ({type: 'line', who, cell: list, right: (3 + who) % (QUESTION_COUNT + 1)} as const));
    const others = model.facts.filter(({type, cell}) => type !== 'line' || cell !== list);
    model.facts = [...others, ...lines];
    this.files.writeList(list, lines);
    this.diary.push(`the ${list}'s list has ${present.map(idOf).join(' ')}`);
    return this.run('report');
  }

  /** Staff skip a correction that would repeat what stands, or that lacks work or a due date. */
  private correct(event: Extract<CellEvent, {who: number}>): Promise<string> | undefined {
    const {model} = this;
    const {type, who} = event;
    if (type === 'excuse') {
      if (model.isExcused(who, event.cell)) return undefined;
      return this.record({type, who, cell: event.cell}, 'excuse');
    }
    if (type === 'mark') {
      const {column: cell, points} = event;
      if (model.find(type, who, cell)?.points === points) return undefined;
      return this.record({type, who, cell, points}, 'adjust', String(points));
    }
    const {lab: cell} = event;
    if (type === 'adjustment') {
      if (model.find('work', who, cell) === undefined) return undefined;
      const reason = `oral check ${this.diary.length}`;
      return this.record({type, who, cell, points: 1}, 'adjust', '+1', reason);
    }
    const day = DUE_DAY_BY_LAB[cell] + event.days;
    if (model.isUndated(cell) || model.find(type, who, cell)?.day === day) return undefined;
    return this.record({type, who, cell, day}, 'extend', dateOn(day, 12).toISOString());
  }

  private async record(
    fact: CellFact, command: string, ...words: readonly string[]
  ): Promise<string> {
    this.model.facts = [...this.model.facts, fact];
    const printed = await this.run(command, idOf(fact.who), String(fact.cell), ...words);
    const numbers = (await this.read('history')).match(/^ *\d+(?= )/gm)!.map(Number);
    this.numberByFact.set(fact, String(Math.max(...numbers)));
    return printed;
  }

  private undo(type: CellFact['type']): Promise<string> | undefined {
    const {model} = this;
    const undone = model.facts.findLast(fact => fact.type === type);
    if (undone === undefined) return undefined;
    model.facts = model.facts.filter(fact => fact !== undone);
    return this.run('undo', this.numberByFact.get(undone)!);
  }
}

/** Lets `work` use a new course, and adds the diary to a failure. */
export async function withCellStaff<Result>(
  kit: KitProcess, setting: CellSetting, work: (staff: CellStaff) => Promise<Result>,
): Promise<Result> {
  const staff = new CellStaff(kit, setting);
  try {
    await staff.begin();
    return await work(staff);
  } catch (cause) {
    throw new Error([String(cause), JSON.stringify(setting), ...staff.diary].join('\n'), {cause});
  } finally {
    removeFolder(staff.files.root);
  }
}
