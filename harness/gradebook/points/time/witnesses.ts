/**
 * Finds the journal's witnesses that a student has handed in nothing for a lab.
 *
 * A witness is a fetch from Moodle that says "No submission", or a confirmation by staff. It gives
 * a 0 only if it came after her own deadline. No file is one, because the kit cannot tell its age.
 * A fetch gives no 0 to a student whom an earlier fetch after her deadline lacked, because she may
 * have joined the class since.
 * The downloads and worksheets that earlier kits took for witnesses keep counting.
 * Promises: pure. Only an undo takes a witness back, but a roster's time outweighs every download.
 * Read next: student-grade.ts, which asks; commands/items/missing-work.ts;
 * commands/course/zero-question.ts.
 */
import type {ActLine} from '../../journal/acts';
import {
  FETCHED_SOURCE, listWorksheetActs, saysNoSubmission, worksheetIn,
} from '../../journal/worksheets';
import type {People} from '../../people/people';
import type {Person} from '../../people/register';
import {listConfirmed} from '../confirmations';
import {findMoodleEntries} from './moodle-dates';

/** The kind of the item whose confirmation gives zeros. */
export const MISSING_WORK = 'missing work';

/** A grading before this schema gave a 0 to everybody who was overdue, then or later. */
const WITNESS_SCHEMA = 12;
/** Before this schema, a worksheet that staff gave as a file was a witness too. */
const FETCH_ONLY_SCHEMA = 13;

interface Witness {
  readonly atMs: number;
  /** These students had handed in nothing. */
  readonly absent: Pick<ReadonlySet<Person>, 'has'>;
  /** The kit has seen all that these had handed in, so a withdrawal leaves them with nothing. */
  readonly seen?: Pick<ReadonlySet<Person>, 'has'>;
  readonly fetch?: {
    /** It also has the students whose rows a filter has hidden. */
    readonly listed: ReadonlySet<Person>;
    /** The fetches of kits up to 0.12.0 did not, and their zeros stay. */
    readonly sparesJoiners: boolean;
  };
}

interface MissingWork {
  readonly lab: number;
  readonly deadlineMs: number;
  readonly isWithdrawn: boolean;
}

const EVERYBODY = {has: (): boolean => true};

export class Witnesses {
  private readonly witnessesByLab = new Map<number, readonly Witness[]>();

  constructor(private readonly acts: readonly ActLine[], private readonly people: People) {}

  has(person: Person, {lab, deadlineMs, isWithdrawn}: MissingWork): boolean {
    const lackedMs = this.findLackedMs(person, {lab, deadlineMs});
    return this.list(lab).some(({atMs, absent, seen, fetch}) =>
      atMs > deadlineMs && (fetch?.sparesJoiners !== true || atMs < lackedMs) &&
      (absent.has(person) || isWithdrawn && seen?.has(person) === true));
  }

  /** Returns the time of the first fetch after her deadline that lacked her, or Infinity. */
  findLackedMs(person: Person, {lab, deadlineMs}: Omit<MissingWork, 'isWithdrawn'>): number {
    return Math.min(...this.list(lab)
      .filter(({atMs, fetch}) => fetch && atMs > deadlineMs && !fetch.listed.has(person))
      .map(({atMs}) => atMs));
  }

  /** True if a kit that needed no witnesses has graded this lab. */
  hasFormerRule(lab: number): boolean {
    return this.list(lab).some(({absent}) => absent === EVERYBODY);
  }

  private list(lab: number): readonly Witness[] {
    const witnesses = this.witnessesByLab.get(lab) ??
      [...this.listDownloads(lab), ...this.listWorksheets(lab), ...this.listConfirmations(lab)];
    this.witnessesByLab.set(lab, witnesses);
    return witnesses;
  }

  private listDownloads(lab: number): readonly Witness[] {
    const timed = findTimedStudents(this.acts, this.people, lab);
    return this.acts.flatMap((act): readonly Witness[] => {
      if (act.type !== 'grade' || !act.labs.includes(lab) || act.schema < 5) return [];
      if (act.schema < WITNESS_SCHEMA) return [{atMs: Infinity, absent: EVERYBODY}];
      return (act.absences ?? []).filter(absence => absence.lab === lab).map(({who}) => ({
        atMs: Date.parse(act.at), seen: EVERYBODY,
        absent: new Set(who.flatMap(reference => this.people.find(reference))
          .filter(person => !timed.has(person))),
      }));
    });
  }

  /** A worksheet counts if it was the lab's own when it came. */
  private listWorksheets(lab: number): readonly Witness[] {
    const acts = this.acts.filter(act => act.type === 'grade' || act.type === 'worksheet');
    return acts
      .filter(act => act.schema < FETCH_ONLY_SCHEMA || fetchTimeOf(act) !== undefined)
      .filter(act => worksheetIn(act) !== undefined &&
        listWorksheetActs(acts.filter(({at}) => at <= act.at), lab).includes(act))
      .map(act => readWorksheetWitness(act, this.people, lab));
  }

  private listConfirmations(lab: number): readonly Witness[] {
    return listConfirmed(MISSING_WORK, this.acts, this.people)
      .filter(item => item.lab === lab)
      .map(({act, people}) => ({atMs: Date.parse(act.at), absent: new Set(people)}));
  }
}

/** Finds the students who have handed in by a roster's word, and their partners. */
export function findTimedStudents(
  acts: readonly ActLine[], people: People, lab: number,
): ReadonlySet<Person> {
  return new Set(acts.flatMap(act => (act.type === 'grade' ? act.timedAbsences ?? [] : []))
    .filter(absence => absence.lab === lab)
    .flatMap(({who}) => who.flatMap(reference => people.find(reference)))
    .flatMap(person => people.teams.teamOf(person, lab)?.members ?? [person]));
}

/** Moodle may not know a declared team, so a partner's row in another state speaks for her too. */
function readWorksheetWitness(act: ActLine, people: People, lab: number): Witness {
  const entries = findMoodleEntries([act], people, lab);
  const isAbsent = (person: Person): boolean =>
    [person, ...people.teams.teamOf(person, lab)?.members ?? []]
      .flatMap(member => entries.get(member) ?? []).every(saysNoSubmission);
  const atMs = Date.parse(fetchTimeOf(act) ?? act.at);
  const witness = {atMs, seen: entries, absent: new Set([...entries.keys()].filter(isAbsent))};
  if (act.type !== 'grade' || act.source !== FETCHED_SOURCE) return witness;
  const {entries: rows, fetched} = act.worksheet!;
  const hidden = rows.filter(row => row.fetched?.status === 'hidden');
  const listed = new Set([...entries.keys(), ...hidden.flatMap(({who}) => people.find(who))]);
  return {...witness, fetch: {listed, sparesJoiners: fetched !== undefined}};
}

/** A fetch counts from its start. Its act is dated after the download has ended. */
function fetchTimeOf(act: ActLine): string | undefined {
  return act.type === 'grade' ? act.fetchedAt : undefined;
}
