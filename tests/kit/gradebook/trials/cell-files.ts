/**
 * Writes the files of a term from drawn-cells.ts: its class list, settings, downloads and lists.
 *
 * Read next: trial-cells.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {writeFiles} from '../../runner/submission/drawn-skeleton';
import {
  CELL_LABS, CELLS, COLUMNS, DUE_DAY_BY_LAB, LAB_BY_COLUMN, PENALTY_PER_DAY, QUESTION_COUNT,
  STUDENTS, WORTH_BY_CELL,
} from '../laws/cell-model';
import type {CellName, List, Work} from '../laws/cell-model';
import type {CellSetting} from './drawn-cells';
import {dateOn, emailOf, idOf} from './event-files';
import {writeWorksheet} from './moodle-worksheet';

export const NAMES = ['Ada Lovelace', 'Ben Moog', 'Cleo Ash', 'Dan Roe', 'Eve Stone'] as const;
const WHOLE_WORTH = CELLS.reduce((sum, cell) => sum + WORTH_BY_CELL[cell], 0);

export function titleInCanvas(cell: CellName | 'total'): string {
  const number = 900 + [...CELLS, 'total'].indexOf(cell);
  return `${typeof cell === 'number' ? `Lab ${cell}` : `Raft ${cell}`} (${number})`;
}

export class CellFiles {
  readonly course: string;

  constructor(readonly root: string, private readonly setting: CellSetting) {
    this.course = path.join(root, 'course');
  }

  writeClassList(): string {
    if (!this.setting.platform.startsWith('Canvas')) {
      const lines = STUDENTS.map(who => [idOf(who), NAMES[who], emailOf(who)]);
      return this.write('class.csv', ['id,name,email', ...lines].join('\n'));
    }
    const cells = this.listCanvasCells();
    const worths = cells.map(cell => (cell === 'total' ? WHOLE_WORTH : WORTH_BY_CELL[cell]));
    return this.write('class.csv', [
      ['Student,ID,SIS User ID,SIS Login ID,Section', ...cells.map(titleInCanvas)],
      ['    Points Possible,,,,', ...worths],
      ...STUDENTS.map(who =>
        [NAMES[who], 4100 + who, idOf(who), emailOf(who), 'A', ...cells.map(() => '')]),
    ].join('\n'));
  }

  writeSettings(): void {
    const labs = CELL_LABS.map(lab => {
      const isUndated = this.setting.undatedLabs?.includes(lab);
      const due = isUndated ? undefined : dateOn(DUE_DAY_BY_LAB[lab], 12);
      return [lab, {points: WORTH_BY_CELL[lab], due}];
    });
    const columns = COLUMNS.map(name =>
      [name, {points: WORTH_BY_CELL[name], lab: LAB_BY_COLUMN[name]}]);
    const titles = this.listCanvasCells().map(cell => [cell, titleInCanvas(cell)]);
    this.write('course/course.json', JSON.stringify({
      ...this.readSettings(),
      labs: Object.fromEntries(labs), columns: Object.fromEntries(columns),
      quiz: {points: WORTH_BY_CELL.quiz}, hunt: {points: WORTH_BY_CELL.hunt}, formats: [],
      late: {penaltyPerDay: PENALTY_PER_DAY, daysFree: this.setting.freeDays},
      ...titles.length > 0 && {gradebook: {columns: Object.fromEntries(titles)}},
    }));
  }

  /** Returns the words by which `course grade` takes the download and its roster. */
  writeDownload(folder: string, works: readonly Work[]): readonly string[] {
    for (const {who, cell, passedTests} of works) {
      const file = cell === 1 ? 'log.ts' : 'framing.ts';
      this.write(`${folder}/${idOf(who)}/${file}`, `// ${passedTests} by ${who}\n`);
    }
    const lines = works.map(({who, day}) => [idOf(who), dateOn(day, 11).toISOString()]);
    const roster = this.write(`${folder}.csv`, ['file,submitted_at', ...lines].join('\n'));
    return [path.join(this.root, folder), '--roster', roster];
  }

  /** Adds an overdue lab 3 to the settings, and returns Canvas's download with hidden names. */
  writeAnonymousLab(points: number, senders: readonly string[]): string {
    const settings = this.readSettings();
    const labs = {...settings.labs, 3: {points, due: dateOn(-2, 12)}};
    this.write('course/course.json', JSON.stringify({...settings, labs}));
    for (const [position, sender] of senders.entries()) {
      this.write(`anonymous/${sender}_${70 + position}_replication.ts`, `// 10 by ${sender}\n`);
    }
    return path.join(this.root, 'anonymous');
  }

  writeList(list: List, lines: readonly {who: number; right: number}[]): void {
    const rows = lines.map(({who, right}) => [idOf(who), right, QUESTION_COUNT]);
    this.write(`course/${list === 'quiz' ? 'exam' : list}/points.csv`,
      ['id,right,questions', ...rows].join('\n'));
  }

  /** The worksheet is of an assignment for the whole course, to which nobody hands in. */
  writeWorksheet(): string {
    const rows = STUDENTS.map(who => ({
      participant: 500 + who, student: {name: NAMES[who], email: emailOf(who)},
      status: 'No submission',
    }));
    return this.write('worksheet.csv', writeWorksheet(rows, 'UTC', WHOLE_WORTH));
  }

  private readSettings(): {readonly labs?: object} {
    return JSON.parse(fs.readFileSync(path.join(this.course, 'course.json'), 'utf8')) as object;
  }

  private listCanvasCells(): readonly (CellName | 'total')[] {
    if (this.setting.platform === 'Canvas') return [...CELLS, 'total'];
    return this.setting.platform === 'Canvas without a total' ? CELLS : [];
  }

  private write(name: string, text: string): string {
    writeFiles(this.root, [[name, text]]);
    return path.join(this.root, name);
  }
}
