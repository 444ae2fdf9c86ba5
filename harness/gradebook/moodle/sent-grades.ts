/**
 * Reads and makes the journal's record of one assignment: the grades that were sent, and the marks
 * that somebody else had set.
 *
 * Promises: every clone that has the journal takes the same marks for the kit's own, whether they
 * went to Moodle directly or in a worksheet.
 * Read next: journal/given.ts; plan.ts; reports/formats/upload.ts, which notes a worksheet's marks.
 */
import {makeGivenLines, sortGiven} from '../journal/given';
import type {GivenEntry, GivenLine, SentGrade} from '../journal/given';
import type {Grade} from '../../grade/model/grade';
import {referToPerson} from '../people/find-student';
import type {ClassGrades} from '../points/class-grades';
import type {Participant} from './participants';
import type {OwnHistory} from './plan';

export interface Recorded extends Omit<SentGrade, 'assignment' | 'user'> {
  readonly participant: Participant;
  readonly grade: Grade;
}

interface Met extends Pick<Recorded, 'participant' | 'grade'> {
  readonly othersMark: number | undefined;
}

export class SentGrades {
  private readonly lines: GivenLine[];

  /** @param record appends to the journal. */
  constructor(
    private readonly grades: ClassGrades,
    private readonly place: {readonly assignment: number; readonly lab: number},
    private readonly record: (lines: readonly GivenLine[]) => void,
  ) {
    this.lines = [...sortGiven(grades.journal?.given ?? [])];
  }

  findHistory({userId, number}: Participant): OwnHistory {
    const isHers = ({sent}: GivenEntry): boolean =>
      sent?.assignment === this.place.assignment && sent.user === userId;
    const all = this.lines.flatMap(({students = []}) => students);
    const lastRead = all.findLastIndex(entry => isHers(entry) && entry.sent!.isRead === true);
    const entries = all.slice(Math.max(0, lastRead));
    const start = markOf(number, '');
    return {
      sent: entries.filter(isHers).map(({sent}) => sent!),
      worksheetPoints: entries.flatMap(({marks = [], sent}) => (sent === undefined ? marks : []))
        .filter(mark => mark.startsWith(start)).map(mark => Number(mark.slice(start.length)))
        .filter(points => !Number.isNaN(points)),
    };
  }

  /** @throws CannotWrite, FolderInUse */
  add(records: readonly Recorded[]): void {
    const {assignment} = this.place;
    this.append(records.map(({participant, grade, ...sent}) => ({
      who: this.referTo(grade),
      ...sent.points !== undefined && {marks: [markOf(participant.number, sent.points)]},
      sent: {assignment, user: participant.userId, ...sent},
    })));
  }

  /** Records each mark that is new, has changed or has gone. @throws CannotWrite, FolderInUse */
  noteOthersMarks(rows: readonly Met[]): void {
    const {lab} = this.place;
    const pointsByUser = new Map(this.lines.flatMap(({students = []}) => students)
      .flatMap(({found}) => (found?.lab === lab ? [[found.user, found.points] as const] : [])));
    const changed = rows.filter(row => row.othersMark !== pointsByUser.get(row.participant.userId));
    this.append(changed.map(({participant, grade, othersMark: points}) => ({
      who: this.referTo(grade),
      found: {lab, user: participant.userId, ...points !== undefined && {points}},
    })));
  }

  private referTo(grade: Grade): GivenEntry['who'] {
    const {grades, place: {lab}} = this;
    return grades.peopleOf(grade).map(person => referToPerson(person, grades.people, lab));
  }

  private append(students: readonly GivenEntry[]): void {
    const lines = makeGivenLines({students}, [...this.lines, ...this.grades.acts]);
    if (lines.length === 0) return;
    this.record(lines);
    this.lines.push(...lines);
  }
}

/** A worksheet's mark has this key. */
function markOf(participantNumber: number, points: number | ''): string {
  return `Grade ${participantNumber} ${points}`;
}
