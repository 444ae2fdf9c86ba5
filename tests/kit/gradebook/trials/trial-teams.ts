/**
 * Staff who enter a drawn term with teams into a trial course, by one route.
 *
 * Read next: team-files.ts; laws/any-teams.long.spec.ts.
 */
import {
  adjustPoints, extendDueDate,
} from '../../../../harness/gradebook/commands/course/course-adjust';
import {reportCourse} from '../../../../harness/gradebook/commands/course/course-report';
import {withdrawHandIn} from '../../../../harness/gradebook/commands/course/course-withdraw';
import {currentGrades} from '../../../../harness/gradebook/course-folder/course-journal';
import {take} from '../../../../harness/grade/intake/submission';
import {pointsByStudent} from '../../../../harness/gradebook/points/point-changes';
import {checksumOf} from '../../../../harness/runner/submission/checksum';
import type {Download, PersonalAct, Step, TeamTerm, Upload} from './drawn-teams';
import {fullStatusLines} from './status-text';
import {
  declareTeams, nameFolder, STUDENTS, writeDownload, writeRoster, writeUpload, writeWorksheet,
} from './team-files';
import type {Route} from './team-files';
import {dueOn, emailOf, idOf, LABS, printedBy, TrialCourse} from './trial-course';
import {ADJUSTMENT, expectSaved, makeEdit, TrialPage} from './trial-page';

export interface Standing {
  /** Points by 'lab 1', 'quiz' or 'midterm'. */
  readonly cells: Readonly<Record<string, number>>;
  /** The gradebook has a 0 for these labs, which have no cell. */
  readonly missed: readonly number[];
  readonly total: number | undefined;
  /** Each is 'hold', 'override', or an excuse such as 'excuse 1'. */
  readonly rulings: readonly string[];
}

interface PolicyEntry {
  readonly excused?: readonly number[];
  readonly labs?: object;
  readonly [setting: string]: unknown;
}

const SETTINGS = {
  late: {penaltyPerDay: 0.1, daysFree: 1},
  sections: {Friday: {labs: Object.fromEntries(LABS.map(lab => [lab, {due: dueOn(2)}]))}},
  columns: {midterm: {points: 10}},
  quiz: {points: 10},
};

export class TeamStaff {
  readonly trial: TrialCourse;
  /** A failure shows this account of the term. */
  readonly diary: string[] = [];
  private readonly entries: Record<string, PolicyEntry> = {};
  private readonly examLines = new Map<number, string>();

  constructor(readonly term: TeamTerm, readonly route: Route, settings: object = {}) {
    this.trial = new TrialCourse({...SETTINGS, ...settings});
    if (route.startsWith('declaration')) declareTeams(this.trial, term);
  }

  async enterTerm(): Promise<void> {
    for (const step of this.term.steps) await this.take(step);
    if (this.route === 'late declaration') {
      declareTeams(this.trial, this.term);
      await this.run('declare the teams', () => reportCourse(this.trial.open(), {anyway: true}));
    }
    if (this.route !== 'corrected roster') return;
    for (const step of this.term.steps) {
      if (step.type === 'download') await this.grade(step);
    }
  }

  /** Returns the output of the step's command. */
  take(step: Step): Promise<string> {
    switch (step.type) {
      case 'download':
        return this.grade(step, {hasOnlyUploaders: this.route === 'corrected roster'});
      case 'withdrawal':
        return this.withdraw(step.upload);
      case 'entry for the group':
        return this.saveForGroup(step.upload);
      case 'excuse of a team':
        return this.excuse(nameFolder(step.upload, this.route), step.upload.lab);
      default:
        return this.decide(step);
    }
  }

  /** The list has an element for each student. */
  readStandings(): readonly Standing[] {
    const points = pointsByStudent(currentGrades(this.trial.open()));
    return STUDENTS.map(student => {
      const {cells, total, grade} = points.find(({who}) => who.student?.id === idOf(student))!;
      const rulings = (grade.excused ?? []).map(lab => `excuse ${lab}`).sort();
      if (grade.held !== undefined) rulings.push('hold');
      if (grade.override !== undefined) rulings.push('override');
      return {cells: Object.fromEntries(cells), missed: grade.missed ?? [], total, rulings};
    });
  }

  readStatus(): readonly string[] {
    return fullStatusLines(this.trial.open());
  }

  private grade(download: Download, {hasOnlyUploaders = false} = {}): Promise<string> {
    const {trial, route} = this;
    const {lab, excused} = download;
    const uploads = download.uploads.map(upload =>
      (hasOnlyUploaders ? {...upload, members: upload.members.slice(0, 1)} : upload));
    const lists = {
      ...route.includes('roster') ? writeRoster(trial, {...download, uploads}, route) : {},
      ...route === 'worksheet' ? writeWorksheet(trial, this.term, lab) : {},
    };
    this.diary.push(`grade lab ${lab}`);
    for (const upload of uploads) {
      this.diary.push(`  ${nameFolder(upload, route)} by ${upload.members.map(idOf).join()}: ` +
        `${upload.points} points on day ${upload.day}`);
    }
    if (excused !== undefined) this.diary.push(`  excused: ${idOf(excused)} and her team`);
    return trial.grade(lab, writeDownload(trial, download, route), lists);
  }

  private decide({type, who, lab, amount}: PersonalAct): Promise<string> {
    const student = this.nameStudent(who);
    const alone = this.term.alone.includes(who) ? {alone: true} : {};
    switch (type) {
      case 'adjustment':
        return this.adjust({student, part: String(lab), points: `+${amount}`, reason: 'oral'});
      case 'midterm':
        return this.adjust({student, part: 'midterm', points: String(amount)});
      case 'exam line':
        return this.addExamLine(who, amount);
      case 'extension':
        return this.run(`extend ${student} ${lab} ${amount}d`, () =>
          extendDueDate(this.trial.open(), {student, lab: String(lab), time: `${amount}d`}));
      case 'extra days':
        return this.set(student,
          {labs: {...this.entries[student]?.labs, [lab]: {extraDays: amount}}});
      case 'excused days':
        return this.set(student, {excusedDays: amount});
      case 'tutor group':
        return this.moveToFriday(who);
      case 'override':
        return this.set(student, {override: {points: amount + 0.5, why: 'copied'}, ...alone});
      case 'hold':
        return this.set(student, {held: 'an open case', ...alone});
      case 'excuse':
        return this.excuse(student, lab, alone);
    }
  }

  private nameStudent(who: number): string {
    return this.route === 'roster' ? emailOf(who) : idOf(who);
  }

  private adjust(request: Parameters<typeof adjustPoints>[1]): Promise<string> {
    return this.run(`adjust ${Object.values(request).join(' ')}`, () =>
      adjustPoints(this.trial.open(), request));
  }

  private addExamLine(who: number, right: number): Promise<string> {
    const line = `${this.nameStudent(who)},${right},10`;
    this.examLines.set(who, line);
    this.trial.write('course/exam/points.csv',
      ['student,right,questions', ...this.examLines.values()].join('\n'));
    return this.report(`the exam gets the line ${line}`);
  }

  private moveToFriday(who: number): Promise<string> {
    const list = this.trial.read('students.csv');
    this.trial.write('course/students.csv',
      list.replace(`${emailOf(who)},Raft`, `${emailOf(who)},Friday`));
    return this.report(`move ${idOf(who)} to Friday's tutor group`);
  }

  private excuse(name: string, lab: number, more: object = {}): Promise<string> {
    const labs = new Set([...this.entries[name]?.excused ?? [], lab]);
    return this.set(name, {excused: [...labs], ...more});
  }

  private set(name: string, settings: PolicyEntry): Promise<string> {
    this.entries[name] = {...this.entries[name], ...settings};
    this.trial.edit({students: this.entries});
    return this.report(`set "${name}": ${JSON.stringify(this.entries[name])}`);
  }

  private async withdraw(upload: Upload): Promise<string> {
    const {digest} = await take({name: 'upload', path: writeUpload(this.trial, upload)});
    const student = this.nameStudent(upload.members[0]!);
    const request = {student, lab: String(upload.lab), checksum: checksumOf(digest)};
    return this.run(`withdraw ${student} ${upload.lab}, with ${upload.points} points`, () =>
      withdrawHandIn(this.trial.open(), request));
  }

  private saveForGroup(upload: Upload): Promise<string> {
    const id = idOf(upload.members[0]!);
    const page = new TrialPage(this.trial, upload.lab);
    const entry = {value: '-1', reason: `review ${this.diary.length}`};
    this.diary.push(`save -1 for the group on the page of ${id} in lab ${upload.lab}`);
    expectSaved(page.send({...makeEdit(page.open(id), ADJUSTMENT, entry), isForGroup: true}));
    return page.writeReports();
  }

  private report(edit: string): Promise<string> {
    return this.run(edit, () => reportCourse(this.trial.open()));
  }

  private run(description: string, command: () => unknown): Promise<string> {
    this.diary.push(description);
    return printedBy(command);
  }
}

/** Lets `check` work with a new course, and adds the diary to a failure. */
export async function withStaff<Result>(
  staff: TeamStaff, check: (staff: TeamStaff) => Promise<Result>,
): Promise<Result> {
  try {
    return await check(staff);
  } catch (cause) {
    const lines = [String(cause), `Route: ${staff.route}`, ...staff.diary];
    throw new Error(lines.join('\n'), {cause});
  } finally {
    staff.trial.remove();
  }
}
