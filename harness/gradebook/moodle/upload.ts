/**
 * Brings one assignment in line with a lab's grades: it compares, sends, and reads back.
 *
 * Promises: the journal has each grade before Moodle does, so a repeat finishes a killed run. A
 * save keeps the comment and the workflow state, and is for one student, even in a group. It is
 * left out if somebody else has saved since the comparison. It is repeated only if the site has
 * turned it away.
 * Read next: cells.ts; plan.ts; commands/course/course-upload.ts.
 */
import {definedFields} from '../../host/json';
import type {GivenLine} from '../journal/given';
import type {Grade} from '../../grade/model/grade';
import type {ClassGrades} from '../points/class-grades';
import type {Assignment} from './assignment';
import {findCells, makeNewsSearch} from './cells';
import type {Cell} from './cells';
import {PassingFailure} from './connection';
import {GradeList} from './grade-list';
import {
  digestPage, isEqualTo, PAGE_NAME, readHoldings, readSavedSeconds, readStamp,
} from './holdings';
import type {Holding} from './holdings';
import {listParticipants} from './participants';
import type {Participant} from './participants';
import {findOthersMark, isHeld, leaveAlone, planStep} from './plan';
import type {Step, Wanted} from './plan';
import {SentGrades} from './sent-grades';
import type {Recorded} from './sent-grades';
import {mapRequests} from './site';

export interface Row extends Cell {
  readonly wanted: Wanted;
  readonly holding: Holding;
  readonly step: Step;
  /** Her points in Moodle, if somebody else has set them and they differ from the kit's. */
  readonly othersMark: number | undefined;
  /** True if the kit's save got no answer, so that only reading back tells if it arrived. */
  readonly isUnanswered?: true;
  /** The time of the kit's save, if it has just sent an unreleased grade. */
  readonly savedSeconds?: number;
}

export interface Comparison {
  readonly rows: readonly Row[];
  /** These have points in the lab, but Moodle does not list them. */
  readonly unlisted: readonly Grade[];
  /** Their grades are held back or in doubt, so Moodle keeps whatever it has. */
  readonly waiting: readonly Participant[];
  /** The kit has sent these a grade, but they have left the course's class. */
  readonly departed: readonly Participant[];
}

export interface Outcome {
  readonly arrived: readonly Row[];
  readonly lost: readonly Row[];
}

export interface UploadSource {
  readonly grades: ClassGrades;
  readonly lab: number;
  /** Returns the reason why a student's grade must wait, if there is one. */
  findWait(grade: Grade): string | undefined;
  makePage(grade: Grade): Uint8Array;
  record(lines: readonly GivenLine[]): void;
}

const NO_GRADE = -1;
const NEWEST_ATTEMPT = -1;
const HTML_FORMAT = 1;
const JUST_SAVED = 'somebody has just saved there, so run this command again';

/** All methods throw WrongUse. */
export class LabUpload {
  private readonly sent: SentGrades;
  private readonly gradeList: GradeList;

  constructor(private readonly assignment: Assignment, private readonly source: UploadSource) {
    const {grades, lab, record} = source;
    this.sent = new SentGrades(grades, {assignment: assignment.id, lab}, record);
    this.gradeList = new GradeList(assignment);
  }

  /** It changes nothing. */
  async compare(): Promise<Comparison> {
    const {assignment, source: {grades, lab, makePage}} = this;
    const {cells, strangers, unlisted, waiting} =
      findCells(await listParticipants(assignment), grades, lab);
    const holdings = await this.readHoldings(cells);
    const findNews = makeNewsSearch(assignment, grades, lab);
    const rows = await mapRequests([...cells.entries()], async ([position, cell]) => {
      const {participant, grade, points} = cell;
      const holding = holdings[position]!;
      const wanted = points === undefined ? {} : {points, page: digestPage(makePage(grade))};
      const history = this.sent.findHistory(participant);
      const reason = this.findDoubt(cell, await findNews(cell));
      const row = {...cell, wanted, holding};
      // While her points may still move, so may the difference from a tutor's mark.
      if (reason !== undefined) return {...row, step: leaveAlone(reason), othersMark: undefined};
      const othersMark = findOthersMark(wanted, holding, history);
      return {...row, step: planStep(wanted, holding, history), othersMark};
    }, 'Comparing');
    const departed =
      strangers.filter(one => this.sent.findHistory(one).sent.at(-1)?.points !== undefined);
    return {rows, unlisted, waiting, departed};
  }

  /** Returns the rows that were due, with what Moodle holds now. */
  async send(rows: readonly Row[]): Promise<Outcome> {
    const due = rows.filter(({step}) => step.kind === 'send');
    this.sent.noteOthersMarks(rows);
    this.sent.add(due.map(({participant, grade, wanted}) => ({participant, grade, ...wanted})));
    const tried = await mapRequests(due, row => this.sendRow(row), 'Sending');
    const holdings = await this.readHoldings(due);
    const read = tried.map((row, position) => ({...row, holding: holdings[position]!}));
    const lost = read.filter(({participant, wanted, holding, step}) =>
      step.kind !== 'send' || !isHeld(wanted, holding, this.sent.findHistory(participant)));
    const arrived = read.filter(row => !lost.includes(row));
    const found = rows.filter(row => row.step.kind === 'same' && this.isUnrecorded(row));
    this.sent.add([...found, ...arrived].map(recordAsRead));
    return {arrived, lost};
  }

  private readHoldings(cells: readonly Cell[]): Promise<readonly Holding[]> {
    return readHoldings(this.assignment, cells.map(({participant}) => participant));
  }

  private findDoubt({grade, points = 0, mayBeNamesake}: Cell, news?: string): string | undefined {
    if (news !== undefined) return `Moodle has ${news}, so run: course grade ${this.source.lab}`;
    if (mayBeNamesake) return 'the class list has this name with another id or e-mail';
    if (points > this.assignment.grade) return 'Moodle takes no points above its maximum';
    return this.source.findWait(grade);
  }

  /** A killed run or another clone may have sent it. An unreleased page cannot be checked. */
  private isUnrecorded({participant, wanted, holding}: Row): boolean {
    const last = this.sent.findHistory(participant).sent.at(-1);
    if (holding.unreleased !== undefined) return false;
    if (last === undefined) return wanted.points !== undefined;
    return last.isRead !== true || last.points !== wanted.points || last.page !== wanted.page;
  }

  private async sendRow(row: Row): Promise<Row> {
    const {site} = this.assignment;
    const area = row.points === undefined
      ? (await site.call('core_files_get_unused_draft_itemid')).itemid
      : await site.upload(PAGE_NAME, this.source.makePage(row.grade));
    const tried = await site.connection.repeat(() => this.saveIfUntouched(row, area));
    if (tried.step.kind !== 'send' || row.holding.unreleased === undefined) return tried;
    // A tutor may save again before the class is read back.
    return {...tried, savedSeconds: await readSavedSeconds(this.gradeList, row.participant)};
  }

  private async saveIfUntouched(row: Row, area: number): Promise<Row> {
    const {participant, points, holding} = row;
    const {connection} = this.assignment.site;
    // A large class takes minutes, while tutors mark on. Another request's pause can take as long.
    do {
      if (await readStamp(this.assignment, participant, this.gradeList) !== holding.stamp) {
        return {...row, step: leaveAlone(JUST_SAVED)};
      }
    } while (connection.isPaused);
    try {
      if (points === undefined && holding.isOfEarlierAttempt) {
        // Moodle ignores the clearing of an attempt that has no grade, and keeps the gradebook's.
        await this.save(row, holding.points!, area);
      }
      await this.save(row, points ?? NO_GRADE, area);
      return row;
    } catch (error) {
      if (!(error instanceof PassingFailure) || error.wasTurnedAway) throw error;
      await connection.waitAfter(error);
      return {...row, isUnanswered: true};
    }
  }

  private async save({participant, holding}: Row, points: number, area: number): Promise<void> {
    const {text = '', format = HTML_FORMAT} = holding.comment ?? {};
    await this.assignment.site.call('mod_assign_save_grade', {
      assignmentid: this.assignment.id, userid: participant.userId, grade: points,
      attemptnumber: NEWEST_ATTEMPT, addattempt: 0, applytoall: 0,
      workflowstate: holding.workflowState, 'plugindata[files_filemanager]': area,
      'plugindata[assignfeedbackcomments_editor][text]': text,
      'plugindata[assignfeedbackcomments_editor][format]': format,
    });
  }
}

function recordAsRead({participant, grade, wanted, savedSeconds}: Row): Recorded {
  return {participant, grade, ...wanted, isRead: true, ...definedFields({savedSeconds})};
}

export function hasOtherPoints({wanted, holding}: Row): boolean {
  return !isEqualTo(holding.points)(wanted.points);
}
