/**
 * The journal's record of a grading worksheet from Moodle, or of what Moodle said in a fetch.
 *
 * A grading carries the record of its worksheet, so one undo takes back both. A worksheet that is
 * given without a download is an act of its own.
 * Read next: reports/formats/moodle-record.ts, which makes a record; points/time/moodle-dates.ts.
 */
import {isDeepStrictEqual} from 'node:util';
import {undoneIds} from './acts';
import type {ActLine, StudentReference} from './acts';

export const REPLACED_WORKSHEET = 'These dates were ignored, because a later worksheet has ' +
  'replaced them. To return to them, find that one in the history, and undo it';

/** A grading has this source if the kit has fetched its download and its worksheet. */
export const FETCHED_SOURCE = 'Moodle';

/** One attempt that has work in it. Editing an attempt replaces its files and its time. */
export interface FetchedAttempt {
  /** Moodle counts from 0. */
  readonly number: number;
  readonly at: string;
  readonly fileCount: number;
}

/** Moodle's own words about one participant. A field that is absent is unknown. */
export interface FetchedEntry {
  /**
   * The state of her newest attempt: 'new', 'draft', 'submitted' or 'reopened'. It is 'hidden' if
   * a filter has hidden her or a partner, and then only her group is known.
   */
  readonly status: string;
  /** Her due date with any override, and without her extension. It is null if she has none. */
  readonly dueAt?: string | null;
  readonly extendedTo?: string;
  /** Only an assignment with groups has this. The default group is 0. */
  readonly group?: number;
  /** When her own row beside her group's was last saved. It is null if that never happened. */
  readonly ownSavedAt?: string | null;
  /** Her attempts or those of her group, the oldest first. */
  readonly attempts: readonly FetchedAttempt[];
}

/** Moodle's own words about the assignment. */
export interface FetchedAssignment {
  /** Moodle's id of it. */
  readonly assignment: number;
  /** It includes an override of the login that fetched. It is null if there is no date. */
  readonly dueAt: string | null;
  /** Says when Moodle saves the own row of every member of a group. */
  readonly stamps?: 'each save' | 'first save';
}

/** One row of a worksheet, or one participant of a fetch. All times are in ISO 8601. */
export interface WorksheetEntry {
  readonly who: StudentReference;
  /** Moodle's number for her. A group assignment has none, and kits up to 0.9.0 stored none. */
  readonly participant?: string;
  /** The later of the student's extension and her own due date, if she has either. */
  readonly dueAt?: string;
  /** This time is only compared with the graded one. It never dates a submission. */
  readonly submittedAt?: string;
  /** Absent if the row has no submission, or the kit does not understand its status. */
  readonly isLate?: boolean;
  /** The first part of Moodle's status, such as 'Reopened'. Kits up to 0.11.0 stored none. */
  readonly state?: string;
  readonly isDraft?: true;
  /** True if the row may have an extension or a due date that the kit cannot read. */
  readonly isUnread?: true;
  /** Kits up to 0.12.0 stored a fetch as a worksheet, without this. */
  readonly fetched?: FetchedEntry;
}

export interface WorksheetRecord {
  readonly labs: readonly number[];
  /** The commonest dates in the column "Due date", the earliest first. A fetch has none. */
  readonly commonestDates: readonly string[];
  readonly entries: readonly WorksheetEntry[];
  /** True if no row says who its student is. Kits before 0.11.0 did not store this. */
  readonly hidesNames?: true;
  /** Kits up to 0.12.0 stored a fetch as a worksheet, without this. */
  readonly fetched?: FetchedAssignment;
}

/** A row with an unread date says nothing, because her deadline may not have passed. */
export function saysNoSubmission({state = '', isUnread, fetched}: WorksheetEntry): boolean {
  if (fetched !== undefined) return lacksWork(fetched) && !fetched.ownSavedAt;
  return isUnread !== true && /^No submission$/i.test(state);
}

/** Moodle stamps her own row when her group saves, and the stamp stays when she leaves it. */
export function saysSavedElsewhere({fetched}: WorksheetEntry): boolean {
  return fetched !== undefined && lacksWork(fetched) && Boolean(fetched.ownSavedAt);
}

function lacksWork({status, attempts}: FetchedEntry): boolean {
  return status === 'new' && attempts.length === 0;
}

/** Moodle's downloads have only the newest attempt, and a reopened one is still empty. */
export function saysReopened(
  {state = '', fetched}: Pick<WorksheetEntry, 'state' | 'fetched'>,
): boolean {
  return fetched?.status === 'reopened' || /^Reopened\b/i.test(state);
}

/** Lists the records that count for a lab, the oldest first. */
export function listWorksheets(acts: readonly ActLine[], lab: number): readonly WorksheetRecord[] {
  return listWorksheetActs(acts, lab).map(act => worksheetIn(act)!);
}

/**
 * Lists the acts of those records. A course may grade a lab again with each later one. Those
 * assignments have other dates, so their worksheets count only if the lab's own has none.
 */
export function listWorksheetActs(acts: readonly ActLine[], lab: number): readonly ActLine[] {
  const gradings = acts.filter(act => act.type === 'grade').filter(({labs}) => labs.includes(lab));
  const highestLab = Math.min(...gradings.map(({labs}) => Math.max(...labs)));
  const given = acts
    .filter(act => worksheetIn(act)?.labs.includes(lab))
    .sort((a, b) => a.at.localeCompare(b.at));
  const own = given.filter(act => Math.max(...worksheetIn(act)!.labs) <= highestLab);
  return own.length > 0 ? own : given;
}

/** True if the lab's newest dates came with a fetch, so that staff have never seen a worksheet. */
export function isFetched(acts: readonly ActLine[], lab: number): boolean {
  const newest = listWorksheetActs(acts, lab).at(-1);
  return newest?.type === 'grade' && newest.source === FETCHED_SOURCE;
}

export function worksheetIn(act: ActLine | undefined): WorksheetRecord | undefined {
  return act?.type === 'grade' || act?.type === 'worksheet' ? act.worksheet : undefined;
}

/** Such a record is left out, so that repeating a command takes back no later extension. */
export function hasReplacedWorksheet(act: ActLine, history: readonly ActLine[]): boolean {
  const record = worksheetIn(withoutNewerFields(act));
  const undone = undoneIds(history);
  const acts = history.filter(({id}) => !undone.has(id)).map(withoutNewerFields);
  const wasGiven = acts.some(earlier => isDeepStrictEqual(worksheetIn(earlier), record));
  return wasGiven && hasNewWorksheet(withoutNewerFields(act), acts);
}

function withoutNewerFields(act: ActLine): ActLine {
  if (!('worksheet' in act) || act.worksheet === undefined) return act;
  const entries =
    act.worksheet.entries.map(({participant: _number, state: _state, ...entry}) => entry);
  const {hidesNames: _hidesNames, ...record} = act.worksheet;
  return {...act, worksheet: {...record, entries}};
}

/** Returns false if the act's record is already the newest in each lab that it counts for. */
export function hasNewWorksheet(act: ActLine | undefined, acts: readonly ActLine[]): boolean {
  const record = worksheetIn(act);
  if (record === undefined) return false;
  const isSame = (other: WorksheetRecord | undefined): boolean => isDeepStrictEqual(other, record);
  const lists = record.labs.map(lab => listWorksheets(acts, lab)).filter(list => list.some(isSame));
  return lists.length === 0 || lists.some(list => !isSame(list.at(-1)));
}
