/**
 * One clone of a course with lab 1 and a midterm, in which staff give lists, rosters and appeals.
 *
 * They only type commands, so they can work with today's kit and with an earlier release.
 * Read next: trial-stories.ts; laws/line-model.ts.
 */
import {expect} from 'chai';
import {parse} from 'csv-parse/sync';
import {stringify} from 'csv-stringify/sync';
import fs from 'node:fs';
import path from 'node:path';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import type {Ran} from '../../cli/run-flotilla';
import {writeFiles} from '../../runner/submission/drawn-skeleton';
import {makeScratchFolder} from '../../runner/submission/scratch-folder';
import {CLAIMANTS, LAB_WORTH, PENALTY_PER_DAY, SENDERS} from '../laws/line-model';
import type {Line, LinePoints} from '../laws/line-model';
import {idOf} from './event-files';
import {readReport} from './kit-process';
import type {KitProcess} from './kit-process';
import type {PageSave} from './page-script';

export const CLASS = [...SENDERS, ...CLAIMANTS];
const NAMES = [
  'Ada Lovelace', 'Ben Moog', 'Cleo Ash', 'Dan Roe', 'Eve Stone', 'Finn Berg', 'Gita Rao',
  'Hugo Lind', 'Ines Costa', 'Jon Weiss',
];
/** Work comes six hours before noon, so none of these zones changes its late days. */
const ZONES = ['Europe/Berlin', 'Europe/London', 'Europe/Helsinki'];
const MINUTE_MS = 60_000;

/** All clones share a folder for their files, a clock and a diary. */
export class Office {
  /** A failure shows this account of the term. */
  readonly diary: string[] = [];
  readonly root = makeScratchFolder('flotilla-lines-');

  constructor(readonly kit: KitProcess, private now = Date.UTC(2021, 0, 10)) {}

  tick(): {readonly now: number} {
    return {now: this.now += MINUTE_MS};
  }

  write(name: string, text: string): string {
    writeFiles(this.root, [[name, text]]);
    return path.join(this.root, name);
  }

  [Symbol.dispose](): void {
    removeFolder(this.root);
  }
}

function writeClock(daysLate: number): string {
  return `${new Date(Date.UTC(2020, 10, 1 + daysLate)).toISOString().slice(0, 10)} 06:00`;
}

function writeLine({cell, who, value, reason}: Line, folder: string): string {
  if (cell === 'owner') return `${folder},${idOf(value)},${writeClock(0)}`;
  if (cell === 'time') return `${folder},${idOf(who)},${writeClock(value)}`;
  return `${idOf(who)},${value},${reason}`;
}

export function readLinePoints(course: string): readonly LinePoints[] {
  const rows = readReport(course, 'totals.csv');
  return CLASS.map(who => {
    const cells = Object.entries(rows.find(row => row['student id'] === idOf(who)) ?? {});
    const [lab, midterm] = ['lab 1 ', 'midterm'].map(start => {
      const [, text = ''] = cells.find(([title]) => title.startsWith(start)) ?? [];
      return text === '' ? undefined : Number(text);
    });
    return {lab, midterm};
  });
}

export class LineDesk {
  /** @param nameless have a folder in the download that is not named by their id. */
  constructor(
    private readonly office: Office, readonly course: string,
    private readonly nameless: readonly number[] = [],
  ) {}

  async begin(): Promise<void> {
    const students = CLASS.map(who => `${idOf(who)},${NAMES[who]}`);
    const list = this.office.write('class.csv', ['id,name', ...students].join('\n'));
    const words = ['course', 'new', this.course, '--zone', ZONES[0]!, '--students', list];
    expect(await this.office.kit.flotilla(words, this.office.tick())).to.include({code: 0});
    this.editSettings(() => ({
      labs: {1: {points: LAB_WORTH, due: '2020-11-01 12:00'}}, formats: [],
      late: {penaltyPerDay: PENALTY_PER_DAY}, columns: {midterm: {points: 100}},
    }));
  }

  async attempt(...words: readonly string[]): Promise<Ran> {
    const {office, course} = this;
    const line = words.join(' ').replaceAll(`${office.root}${path.sep}`, '');
    office.diary.push(`${path.basename(course)}: course ${line}`);
    return await office.kit.flotilla(['course', ...words, '--course', course], office.tick());
  }

  /** The command must succeed. Returns what it has printed. */
  async run(...words: readonly string[]): Promise<string> {
    const {code, out, err} = await this.attempt(...words);
    expect(code, `${out}${err}`).to.equal(0);
    return out;
  }

  /** Writes a list, or a roster and its download. Returns the command that gives it. */
  writeFile(name: string, lines: readonly Line[]): readonly string[] {
    const {office} = this;
    const {cell} = lines[0]!;
    const rows = lines.map(line => writeLine(line, this.nameFolder(line)));
    office.diary.push(`${name}.csv has ${rows.join('; ')}`);
    if (cell === 'midterm' || cell === 'adjustment') {
      const list = office.write(`${name}.csv`, ['id,points,reason', ...rows].join('\n'));
      return ['adjust', list, cell === 'midterm' ? cell : '1'];
    }
    const download = path.join(office.root, name);
    fs.rmSync(download, {recursive: true, force: true});
    for (const line of lines) {
      const author = line.cell === 'owner' ? 'homework' : idOf(line.who);
      this.writeWork(name, this.nameFolder(line), author);
    }
    const roster = office.write(`${name}.csv`, ['file,id,submitted_at', ...rows].join('\n'));
    return ['grade', '1', download, '--roster', roster];
  }

  type({cell, who, value, reason}: Line): Promise<string> {
    if (cell === 'time') {
      return this.run('grade', '1', this.writeWork('mail', idOf(who)), '--at', writeClock(value));
    }
    return this.run('adjust', idOf(who), cell === 'midterm' ? cell : '1', String(value), reason);
  }

  async markInSheet({cell, who, value, reason}: Line): Promise<void> {
    const file = path.join(this.office.root, `sheet-${this.office.diary.length}.csv`);
    await this.run('sheet', '1', '--out', file, '--separator', 'comma');
    const rows = parse<Record<string, string>>(fs.readFileSync(file), {columns: true, bom: true});
    const typed = cell === 'midterm'
      ? {'midterm (of 100)': value} : {'adjustment': value, 'reason for adjustment': reason};
    this.office.diary.push(`the sheet gets ${JSON.stringify(typed)} for ${idOf(who)}`);
    const edited = rows.map(row => (row['id'] === idOf(who) ? {...row, ...typed} : row));
    fs.writeFileSync(file, stringify(edited, {header: true}));
    await this.run('mark', file);
  }

  async markOnPage({cell, who, value, reason}: Line): Promise<void> {
    const save: PageSave = {
      course: this.course, id: idOf(who),
      address: cell === 'midterm' ? {kind: 'column', name: cell} : {kind: 'adjustment'},
      typed: {value: String(value), ...cell === 'adjustment' && {reason}},
    };
    this.office.diary.push(`the page saves ${value} as the ${cell} of ${idOf(who)}`);
    await this.office.kit.runScript(require.resolve('./page-script.ts'), save, this.office.tick());
  }

  async changeZone(): Promise<void> {
    this.editSettings(({timeZone}) =>
      ({timeZone: ZONES[(ZONES.indexOf(timeZone) + 1) % ZONES.length]}));
    this.office.diary.push('the course gets another zone');
    await this.run('report');
  }

  async findLastChange(): Promise<string> {
    return String(Math.max(...(await this.run('history')).match(/^ *\d+(?= )/gm)!.map(Number)));
  }

  private nameFolder({cell, who}: Line): string {
    if (cell === 'owner') return 'homework';
    return this.nameless.includes(who) ? `upload-${who}` : idOf(who);
  }

  private writeWork(download: string, name: string, author = name): string {
    return path.dirname(this.office.write(`${download}/${name}/log.ts`, `// 10 by ${author}\n`));
  }

  private editSettings(edit: (settings: {readonly timeZone: string}) => object): void {
    const file = path.join(this.course, 'course.json');
    const settings = JSON.parse(fs.readFileSync(file, 'utf8')) as {timeZone: string};
    fs.writeFileSync(file, JSON.stringify({...settings, ...edit(settings)}));
  }
}
