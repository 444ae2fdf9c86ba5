/**
 * Lists the doubts that fetches and Moodle's worksheets leave about dates, drafts and groups.
 *
 * Promises: pure. They come from the journal, so they stand until their cause is gone or staff
 * confirm them.
 * Read next: points/time/moodle-dates.ts; reports/formats/moodle-record.ts.
 */
import {checksumOf} from '../../../runner/submission/checksum';
import {isFetched, listWorksheets} from '../../journal/worksheets';
import type {WorksheetEntry, WorksheetRecord} from '../../journal/worksheets';
import {lastMomentMs} from '../../model/due-day';
import type {Grade, OwnDueDate} from '../../../grade/model/grade';
import {lateRuleInWords} from '../../../grade/model/late-rule';
import {momentInWords} from '../../model/lateness';
import {dueDatesIn} from '../../../grade/model/policy';
import {findClassDate, isSameMinute} from '../../points/time/class-date';
import type {ClassGrades} from '../../points/class-grades';
import {canConfirm} from '../../points/confirmations';
import type {Doubt} from '../../points/confirmations';
import {findMoodleEntries} from '../../points/time/moodle-dates';
import {UNNUMBERED} from '../../reports/formats/feedback-zip';
import type {Item} from '../../reports/items/item';
import type {ItemKind} from '../../reports/items/kinds';
import {asHarmless, listingItem, offerConfirmation, withTeam} from '../../reports/items/make';
import {findDateQuestion} from './fetch-items';

/** A grade in the lab, with the worksheet's row of one of its students. */
interface GradedRow {
  readonly grade: Grade;
  readonly entry: WorksheetEntry;
}

interface Listing {
  readonly confirmsAs: string;
  readonly what: string;
  readonly kind: ItemKind;
  readonly remedy: string | undefined;
  readonly rows: readonly GradedRow[];
  describe?(row: GradedRow): string | undefined;
}

export function findMoodleItems(grades: ClassGrades): readonly Item[] {
  return grades.labs.flatMap(({lab}) => {
    const newest = listWorksheets(grades.acts, lab).at(-1);
    if (newest === undefined) return [];
    const check = new WorksheetCheck(grades, lab, newest);
    return [...findDateQuestion(grades, lab), ...check.findItems()];
  });
}

class WorksheetCheck {
  private readonly rows: readonly GradedRow[];

  constructor(
    private readonly grades: ClassGrades,
    private readonly lab: number,
    private readonly newest: WorksheetRecord,
  ) {
    const entries = findMoodleEntries(grades.acts, grades.people, lab);
    this.rows = grades.grades
      .filter(({labs}) => labs.some(graded => graded.lab === lab))
      .flatMap(grade => grades.peopleOf(grade)
        .flatMap(person => entries.get(person) ?? [])
        .map(entry => ({grade, entry})));
  }

  findItems(): readonly Item[] {
    const {policy} = this.grades.run;
    const ofColumn = [...this.findTie(), ...this.findOtherDate()];
    const ofWork = [...this.findDrafts(), ...this.findDefaultGroup()];
    if (lateRuleInWords(policy.late).length === 0) {
      return [...asHarmless(ofColumn), ...ofWork];
    }
    return [
      ...ofColumn, ...this.findUnread(), ...this.findDisagreements(),
      ...this.findBorrowedDates(), ...ofWork,
    ];
  }

  private findTie(): readonly Item[] {
    const {commonestDates} = this.newest;
    if (commonestDates.length < 2) return [];
    const dates = commonestDates.map(date => momentInWords(date));
    return this.confirmable({
      text: `For lab ${this.lab} in Moodle, several due dates are equally common, so none of ` +
        `them counts as an extension: ${dates.join('; ')}`,
      remedy: this.unlessInCourse('If one of them is an extension, give it in the policy'),
      kind: 'due-date-differs', labs: [this.lab], about: [],
    }, {kind: 'moodle', facts: ['tie', commonestDates]});
  }

  private findOtherDate(): readonly Item[] {
    const [commonest, ...others] = this.listClassDates();
    if (commonest === undefined || others.length > 0) return [];
    const own = dueDatesIn(this.grades.run.policy, this.lab);
    if (own.length === 0 || own.some(date => isSameMinute(date, commonest))) return [];
    const forWhom = this.newest.fetched?.dueAt === commonest ? '' : ' for most students';
    return this.confirmable({
      text: `In Moodle, lab ${this.lab} is due ${momentInWords(commonest)}${forWhom}, ` +
        `but the course's date counts: ${momentInWords(own[0]!)}`,
      remedy: this.adviseOnMoodle(),
      kind: 'due-date-differs', labs: [this.lab], about: [],
    }, {kind: 'moodle', facts: ['other date', commonest, own]});
  }

  private listClassDates(): readonly string[] {
    const {fetched, commonestDates} = this.newest;
    if (fetched === undefined) return commonestDates;
    const dueAt = findClassDate(this.newest, this.grades.run.policy.labs[this.lab]?.due);
    return dueAt === null ? [] : [dueAt];
  }

  private findUnread(): readonly Item[] {
    return this.list({
      what: `These are late for lab ${this.lab}, and may have an extension in Moodle, because ` +
        'their "Status" or "Due date" in its worksheet is missing or cannot be read',
      kind: 'lateness-differs',
      confirmsAs: 'unread status',
      remedy: `Set Moodle's language to English, download the worksheet again, and ${
        this.howToGiveWorksheet()}`,
      rows: this.rows.filter(({grade, entry}) => entry.isUnread && this.isLate(grade)),
    });
  }

  private findDisagreements(): readonly Item[] {
    const remedy = this.adviseOnMoodle();
    return [
      ...this.list({
        what: `Late for lab ${this.lab} here, but on time in Moodle`,
        kind: 'lateness-differs',
        confirmsAs: 'late only here',
        remedy, describe: describeTime,
        rows: this.rows.filter(row => this.isLateOnlyHere(row)),
      }),
      ...this.list({
        what: `On time for lab ${this.lab} here, but late in Moodle`,
        kind: 'lateness-differs',
        confirmsAs: 'late only in Moodle',
        remedy, describe: describeTime,
        rows: this.rows.filter(row => this.isLateOnlyInMoodle(row)),
      }),
    ];
  }

  /** Lateness by the times of files has another cause, and is listed with its own remedy. */
  private isLateOnlyHere({grade, entry}: GradedRow): boolean {
    return entry.isLate === false &&
      grade.late.some(({lab, isByFileTimes}) => lab === this.lab && isByFileTimes !== true);
  }

  /** Moodle knows neither the course's grace, nor the dates that the course gives a student. */
  private isLateOnlyInMoodle({grade, entry}: GradedRow): boolean {
    if (entry.isLate !== true || this.isLate(grade)) return false;
    if (grade.awaitingTime?.includes(this.lab)) return false;
    const own = this.findOwnDate(grade);
    const isMoodlesDate = own?.isFromMoodle === true && isSameMinute(own.dueAt, entry.dueAt ?? '');
    if (own !== undefined && !isMoodlesDate) return false;
    const {policy} = this.grades.run;
    const dueAt = own?.dueAt ?? policy.labs[this.lab]?.due;
    if (dueAt === undefined) return false;
    if (entry.submittedAt === undefined) return true;
    // The worksheet leaves out the seconds, by which Moodle may find work late in the last minute.
    if (isSameMinute(entry.submittedAt, dueAt)) return false;
    return Date.parse(entry.submittedAt) <= lastMomentMs(dueAt, policy);
  }

  /** One worksheet may have been given for several labs, and its extensions be for the last. */
  private findBorrowedDates(): readonly Item[] {
    const dueMs = (lab: number): number => Date.parse(this.grades.run.policy.labs[lab]?.due ?? '');
    const later = this.newest.labs.find(lab => dueMs(lab) > dueMs(this.lab));
    if (later === undefined) return [];
    return this.list({
      what: `Labs ${this.lab} and ${later} were graded from one assignment, but have different ` +
        `due dates. These students' extensions also count in lab ${this.lab}`,
      kind: 'lateness-differs',
      confirmsAs: 'extension of another lab',
      remedy: `Grade lab ${this.lab} by itself, from its own assignment`,
      rows: this.rows.filter(({grade}) => this.findOwnDate(grade)?.isFromMoodle === true),
    });
  }

  private findDrafts(): readonly Item[] {
    return this.list({
      what: `Graded in lab ${this.lab}, but in Moodle only a draft that was never submitted`,
      kind: 'draft',
      confirmsAs: 'draft',
      remedy: this.unlessInCourse('If a draft should not count, override its points in the policy'),
      rows: this.rows.filter(({entry}) => entry.isDraft),
    });
  }

  /** With declared teams, team-items.ts lists such a submission. */
  private findDefaultGroup(): readonly Item[] {
    if (this.grades.people.teams.isDeclared(this.lab)) return [];
    const rows = this.rows.filter(({grade}) => this.isOfDefaultGroup(grade));
    return this.list({
      what: 'Moodle shares one submission among all students without a group, so they all get ' +
        `its points in lab ${this.lab}`,
      kind: 'team-differs',
      confirmsAs: 'default group',
      remedy: 'Find out whose work it is, and adjust the points of the others',
      rows: rows.length > 1 ? rows : [],
    });
  }

  /** A grade has the name of its newest upload, which may be for another lab. */
  private isOfDefaultGroup(grade: Grade): boolean {
    const checksum = grade.labs.find(({lab}) => lab === this.lab)?.checksum;
    const counting = this.grades.standingOf(grade).handIns.findLast(({asked, digest}) =>
      asked.includes(this.lab) && (checksum === undefined || checksumOf(digest) === checksum));
    return UNNUMBERED.test(counting?.submission ?? '');
  }

  private list(listing: Listing): readonly Item[] {
    const {kind, confirmsAs, what, remedy, rows, describe} = listing;
    // Without a course, partners share one grade.
    const subjects = [...Map.groupBy(rows, ({grade}) => grade)].map(([{submission}, [row]]) => {
      const detail = describe?.(row!);
      const subject = {submission, shown: submission, ...detail && {detail}, labs: [this.lab]};
      return withTeam(subject, this.grades);
    });
    const people = [...new Set(rows.flatMap(({entry}) => this.grades.people.find(entry.who)))];
    const facts = [...new Set(rows.map(({entry}) => entry.dueAt))].sort();
    return listingItem(what, subjects, kind, remedy)
      .flatMap(item => this.confirmable(item, {kind: confirmsAs, people, facts}));
  }

  private confirmable(item: Item, doubt: Doubt): readonly Item[] {
    return offerConfirmation(item, {...doubt, lab: this.lab}, this.grades);
  }

  private unlessInCourse(remedy: string): string | undefined {
    return canConfirm(this.grades) ? undefined : remedy;
  }

  /** Only a worksheet's file has its times in the zone of the teacher's profile. */
  private adviseOnMoodle(): string {
    return isFetched(this.grades.acts, this.lab)
      ? `If the date in Moodle is wrong, correct it there, and run: course grade ${this.lab}`
      : 'If the date in Moodle is wrong, or the time zone in your Moodle profile is not the ' +
        'course\'s, correct that. Then grade the download again with a new worksheet';
  }

  private howToGiveWorksheet(): string {
    return canConfirm(this.grades)
      ? `run: course report ${this.lab} --moodle WORKSHEET` : 'grade again with it';
  }

  private isLate({late}: Grade): boolean {
    return late.some(({lab}) => lab === this.lab);
  }

  private findOwnDate({ownDueDates = []}: Grade): OwnDueDate | undefined {
    return ownDueDates.find(({lab}) => lab === this.lab);
  }
}

function describeTime({entry: {submittedAt}}: GradedRow): string | undefined {
  return submittedAt && `handed in ${momentInWords(submittedAt)}`;
}
