/**
 * Writes the files of a term from drawn-events.ts: its class list, downloads and worksheets.
 *
 * Read next: trial-events.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {DUE_DAY_BY_LAB, EVENT_LABS} from './drawn-events';
import type {RowState, Setting} from './drawn-events';
import {writeWorksheet} from './moodle-worksheet';

export interface Work {
  readonly who: number;
  readonly lab: number;
  /** It was sent at eleven on this day. Labs are due at noon. */
  readonly day: number;
  /** Without points, it has no code and is refused. */
  readonly points?: number;
}

const NAMES = [
  'Ada Lovelace', 'Ben Moog', 'Cleo Ash', 'Dan Roe', 'Eve Stone', 'Finn Berg', 'Gita Rao',
  'Hugo Lind', 'Ines Costa', 'Jon Weiss', 'Kim Park', 'Lena Novak', 'Max Dahl', 'Nora Quinn',
  'Omar Haddad', 'Pia Falk', 'Rui Sousa', 'Sara Young', 'Tom Ibsen', 'Uma Verma', 'Vera Zorn',
  'Will Egan', 'Yara Jaber', 'Zoe Tamm', 'Axel Ulm', 'Bea Olsen', 'Carl Grant', 'Dora Kemp',
];
const LATE_BY_RULE = {
  'none': {}, 'penalty': {penaltyPerDay: 0.1}, 'free days': {penaltyPerDay: 0.1, daysFree: 1},
};

export const idOf = (who: number): string => `s${100 + who}`;
export const emailOf = (who: number): string => `${idOf(who)}@school.example`;
export const dateOn = (day: number, hour: number): Date =>
  new Date(Date.UTC(2020, 10, 3 + day, hour));
const participantOf = (who: number, lab: number): number => 100 * lab + who;

export class EventFiles {
  readonly course: string;
  /** A student who enrols late may get another student's name. */
  readonly names = [...NAMES];
  /** Anonymous Moodle shows the names in these labs. */
  readonly revealedLabs = new Set<number>();

  constructor(readonly root: string, private readonly setting: Setting) {
    this.course = path.join(root, 'course');
  }

  hidesNames(lab: number): boolean {
    return this.setting.platform === 'anonymous Moodle' && !this.revealedLabs.has(lab);
  }

  writeClassList(name: string, size: number): string {
    const lines = this.names.slice(0, size).map((own, who) => [idOf(who), own, emailOf(who)]);
    return this.write(name, ['id,name,email', ...lines].join('\n'));
  }

  writeSettings(excusedLabsById: Readonly<Record<string, readonly number[]>>): void {
    const {hasPairs, lateRule} = this.setting;
    if (hasPairs) this.write('course/pairs.csv', 'id,team\ns100,ab\ns101,ab\ns102,cd\ns103,cd\n');
    const file = path.join(this.course, 'course.json');
    const labs = EVENT_LABS.map(lab => [lab, {points: 10, due: dateOn(DUE_DAY_BY_LAB[lab]!, 12)}]);
    const students = Object.entries(excusedLabsById)
      .map(([id, excused]) => [id, {excused, alone: true}]);
    fs.writeFileSync(file, JSON.stringify({
      ...JSON.parse(fs.readFileSync(file, 'utf8')) as object,
      labs: Object.fromEntries(labs), late: LATE_BY_RULE[lateRule], formats: ['moodle'],
      students: Object.fromEntries(students), ...hasPairs && {teams: {'1-2': 'pairs.csv'}},
    }));
  }

  writeDownload(folder: string, works: readonly Work[]): string {
    for (const work of works) this.writeWork(`${folder}/${this.prefixOf(work)}`, work);
    return path.join(this.root, folder);
  }

  writeMailedFolder(folder: string, work: Work): string {
    return path.dirname(this.writeWork(`${folder}/${idOf(work.who)}/`, work));
  }

  writeRoster(folder: string, works: readonly Work[]): string {
    const lines = works.map(work => [this.submissionOf(work), dateOn(work.day, 11).toISOString()]);
    return this.write(`${folder}-roster.csv`, ['file,submitted_at', ...lines].join('\n'));
  }

  writeWorksheet(
    folder: string, lab: number, rows: ReadonlyMap<number, Work | RowState>,
  ): string {
    const isNamed = !this.hidesNames(lab);
    const lines = [...rows].filter(([, row]) => row !== 'no row').map(([who, row]) => ({
      participant: participantOf(who, lab),
      student: isNamed ? {name: this.names[who]!, email: emailOf(who)} : undefined,
      ...typeof row === 'string'
        // Moodle shows the time of reopening as that of a submission.
        ? {status: row, ...row === 'Reopened' && {submittedAt: dateOn(DUE_DAY_BY_LAB[lab]!, 13)}}
        : {status: 'Submitted for grading', submittedAt: dateOn(row.day, 11)},
    }));
    return this.write(`${folder}.csv`, writeWorksheet(lines, 'UTC'));
  }

  submissionOf({who, lab}: Work): string {
    const name = this.hidesNames(lab) ? 'Participant' : this.names[who]!;
    if (this.setting.platform === 'folders') return idOf(who);
    if (this.setting.platform === 'Canvas') {
      return `${name.split(' ').reverse().join('').toLowerCase()}_${4100 + who}`;
    }
    return `${name}_${participantOf(who, lab)}_assignsubmission_file`;
  }

  private prefixOf(work: Work): string {
    const name = this.submissionOf(work);
    if (this.setting.platform !== 'Canvas') return `${name}/`;
    const marked = work.day > DUE_DAY_BY_LAB[work.lab]! ? name.replace('_', '_LATE_') : name;
    return `${marked}_${9000 + participantOf(work.who, work.lab)}_`;
  }

  private writeWork(prefix: string, {who, lab, day, points}: Work): string {
    const name = points === undefined ? 'answers.pdf' : ['log.ts', 'framing.ts'][lab - 1];
    const file = this.write(`${prefix}${name}`, `// ${points} by ${who} on day ${day}\n`);
    fs.utimesSync(file, dateOn(day, 11), dateOn(day, 11));
    return file;
  }

  private write(name: string, text: string): string {
    const file = path.join(this.root, name);
    fs.mkdirSync(path.dirname(file), {recursive: true});
    fs.writeFileSync(file, text);
    return file;
  }
}
