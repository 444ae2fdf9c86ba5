/**
 * Staff who run a trial course, and upload its gradebook to a model of their platform.
 *
 * They confirm every item that they can, and tick Canvas's box for groups if an item asks for that.
 * Read next: platform-models.ts; laws/any-uploads.long.spec.ts.
 */
import {
  adjustPoints, extendDueDate,
} from '../../../../harness/gradebook/commands/course/course-adjust';
import {confirmItems} from '../../../../harness/gradebook/commands/course/course-confirm';
import {reportCourse} from '../../../../harness/gradebook/commands/course/course-report';
import type {ReportRequest} from '../../../../harness/gradebook/commands/course/course-report';
import {undoInCourse} from '../../../../harness/gradebook/commands/course/course-undo';
import {withdrawHandIn} from '../../../../harness/gradebook/commands/course/course-withdraw';
import {CANVAS_TITLES, Platform} from './platform-models';
import type {Column} from './platform-models';
import {fullStatus} from './status-text';
import {dueOn, emailOf, idOf, NAMES, printedBy, TrialCourse} from './trial-course';

export const ROUTES = ['Canvas', 'Canvas with a group', 'moodle.csv', 'worksheet'] as const;
export type Route = (typeof ROUTES)[number];

export const COMMANDS = [
  'grade', 'adjust', 'midterm', 'exam line', 'excuse', 'override', 'hold', 'extend', 'withdraw',
  'undo', 'report', 'report all',
] as const;

export interface Command {
  readonly type: (typeof COMMANDS)[number];
  readonly who: number;
  readonly lab: number;
  readonly amount: number;
}

const GROUP = [0, 1];

export class UploadStaff {
  readonly platform = new Platform();
  readonly trial: TrialCourse;
  /** A failure shows this account of the term. */
  readonly diary: string[] = [];
  /** The platform's clock at the last export. */
  exportedAt = 0;
  private readonly entries: Record<string, Record<string, unknown>> = {};
  private readonly examLines = new Map<number, string>();

  constructor(readonly route: Route) {
    const ofPlatform = this.isOnCanvas
      ? {gradebook: {columns: {quiz: CANVAS_TITLES.quiz, total: CANVAS_TITLES.total}}}
      : {gradebook: undefined, platform: 'moodle'};
    this.trial = new TrialCourse({
      labs: {1: {points: 10, due: dueOn(0)}, 2: {points: 10, due: dueOn(0)}},
      columns: {midterm: {points: 10}}, quiz: {points: 10}, formats: [], ...ofPlatform,
    });
    this.trial.reports = ['csv'];
    const students = NAMES.map((name, who) => [idOf(who), name, emailOf(who)]);
    this.trial.write('course/students.csv', ['id,name,email', ...students].join('\n'));
    this.exportAgain();
    if (route !== 'Canvas with a group') return;
    this.platform.group = GROUP;
    const members = GROUP.map(who => `${idOf(who)},Otters`);
    this.trial.write('course/teams.csv', ['id,team', ...members].join('\n'));
    this.trial.edit({teams: {'1-2': 'teams.csv'}});
  }

  get isOnCanvas(): boolean {
    return this.route.startsWith('Canvas');
  }

  exportAgain(): void {
    if (this.route === 'moodle.csv') return;
    this.diary.push('export');
    this.exportedAt = this.platform.clock;
    if (this.isOnCanvas) this.trial.write('course/students.csv', this.platform.exportCanvas());
    for (const lab of [1, 2]) this.trial.write(`${lab}.csv`, this.platform.exportWorksheet(lab));
  }

  markOnPlatform(who: number, column: Column, text: string): void {
    if (text === 'EX' && !this.isOnCanvas) return;
    this.diary.push(`a tutor enters ${text} in ${column} of ${NAMES[who]}`);
    this.platform.enter(who, column, {text, isByPerson: true});
  }

  /** Returns the output, which is empty if the kit has refused the command. */
  async run(command: Command): Promise<string> {
    const {type, who, lab, amount} = command;
    try {
      const printed = await this.dispatch(command);
      this.diary.push(`${type}: ${NAMES[who]}, lab ${lab}, ${amount}`);
      return printed;
    } catch (error) {
      if ((error as Error).constructor.name !== 'WrongUse') throw error;
      return '';
    }
  }

  readStatus(): string {
    return fullStatus(this.trial.open());
  }

  async confirmAll(): Promise<string> {
    const status = this.readStatus();
    const codes = new Set(status.match(/(?<=confirm |\[)[0-9a-f]{6}\b/g));
    if (codes.size === 0) return '';
    if (status.includes('Assign Grades to Each Student')) this.platform.group = [];
    this.diary.push(`confirm ${codes.size} items`);
    return printedBy(() => confirmItems(this.trial.open(), [...codes]));
  }

  /** Returns the students whose rows the platform has skipped, and graded since the export. */
  upload(lab: number): readonly number[] {
    const name = {'moodle.csv': 'moodle', 'worksheet': 'moodle-worksheet'}[this.route as string];
    const text = this.trial.read(`results/${name ?? 'canvas'}.csv`);
    this.diary.push(`upload\n${text}`);
    if (this.route === 'worksheet') {
      return this.platform.importWorksheet(lab, text)
        .filter(who => this.platform.read(who, `lab ${lab}` as Column).at > this.exportedAt);
    }
    if (this.isOnCanvas) this.platform.importCanvas(text);
    else this.platform.importMoodleCsv(text);
    return [];
  }

  private dispatch({type, who, lab, amount}: Command): Promise<string> {
    const student = idOf(who);
    const course = this.trial.open();
    const adjust = (part: string, points: string): Promise<string> =>
      printedBy(() => adjustPoints(course, {student, part, points, reason: 'oral'}));
    switch (type) {
      case 'grade': return this.grade({who, lab, amount});
      case 'adjust': return adjust(String(lab), '+1');
      case 'midterm': return adjust('midterm', String(amount));
      case 'exam line': return this.toggleExamLine(who, amount);
      case 'excuse': return this.toggle(student, 'excused', [lab]);
      case 'override': return this.toggle(student, 'override', {points: amount, why: 'oral'});
      case 'hold': return this.toggle(student, 'held', 'an open case');
      case 'extend':
        return printedBy(() => extendDueDate(course, {student, lab: String(lab), time: '90d'}));
      case 'withdraw': return printedBy(() => withdrawHandIn(course, {student, lab: String(lab)}));
      case 'undo': return printedBy(() => undoInCourse(course));
      case 'report all': return this.report();
      case 'report': {
        const worksheet = this.route === 'worksheet' ? {moodle: this.trial.at(`${lab}.csv`)} : {};
        return this.report({labs: String(lab), ...worksheet});
      }
    }
  }

  /** The student hands in, and so does Eve. */
  private grade({who, lab, amount}: Omit<Command, 'type'>): Promise<string> {
    const download = `download ${this.diary.length}`;
    for (const student of new Set([who, 4])) {
      this.trial.handIn(`${download}/${idOf(student)}`, amount, {version: download + student});
      this.platform.handIn(student, lab);
    }
    return this.trial.grade(lab, download);
  }

  private toggleExamLine(who: number, right: number): Promise<string> {
    if (!this.examLines.delete(who)) this.examLines.set(who, `${idOf(who)},${right},10`);
    this.trial.write('course/exam/points.csv',
      ['student,right,questions', ...this.examLines.values()].join('\n'));
    return this.report();
  }

  private toggle(student: string, setting: string, value: unknown): Promise<string> {
    const {[setting]: old, alone: _, ...others} = this.entries[student] ?? {};
    const entry = old === undefined ? {...others, [setting]: value} : others;
    if (Object.keys(entry).length === 0) delete this.entries[student];
    else this.entries[student] = {...entry, alone: true};
    this.trial.edit({students: this.entries});
    return this.report();
  }

  private report(request: ReportRequest = {}): Promise<string> {
    return printedBy(() => reportCourse(this.trial.open(), request));
  }
}
