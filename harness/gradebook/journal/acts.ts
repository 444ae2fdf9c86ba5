/**
 * The acts of a term: gradings, merges, marks, comments, extensions, confirmations and undos.
 *
 * An act is one line of the journal. The other lines that it writes carry its id. An undo is an
 * act, too: it names the act that it cancels, and readers skip every line of that act.
 * Read next: upkeep/undo.ts; hand-ins.ts, which skips the lines.
 */
import crypto from 'node:crypto';
import os from 'node:os';
import {runUserGit} from '../../system/user-git';
import type {CellKey} from '../../grade/model/cells';
import type {Student} from '../../grade/model/grade';
import type {Extension} from '../../grade/model/policy';
import type {Edit, Place} from './edits';
import type {WorksheetRecord} from './worksheets';

/** The ids of the acts that put a line into the journal. Earlier kits wrote none. */
export interface ActStamps {
  readonly act?: string;
  /** The act that brought the line here from another journal. */
  readonly merge?: string;
  /**
   * Undoing one of these acts cancels the line too. A regrade names the acts that brought its
   * hand-in, and a line of points/former-confirms.ts names the act that it completes.
   */
  readonly origin?: readonly string[];
}

/** A student as an act names them. The submission counts only without an id or an e-mail. */
export interface StudentReference {
  readonly student?: Student;
  readonly submission: string;
  /** The files of an anonymous submission. They lead to its student once the names are shown. */
  readonly checksum?: string;
}

/** Ties one comment of a text to a line of the code that its author saw. */
export interface CommentAnchor extends Place {
  /** The position of the part of `splitComments` that holds the comment. It may hold several. */
  readonly index: number;
}

/** Points by hand, for either a lab or one of the course's own columns. */
export interface Adjustment {
  readonly lab?: number;
  readonly column?: string;
  readonly points: number;
  readonly reason: string;
  /** The id of the rubric's item that gives these points. */
  readonly item?: string;
}

/** The work that a mark was given on. Acts before schema 8 do not record it. */
export interface MarkBasis {
  readonly lab: number;
  /** The submission's checksum. It is empty if there was none, and absent if nobody could tell. */
  readonly checksum?: string;
  /** An adjustment records how many points the lab lacked to its maximum. More is a bonus. */
  readonly pointsLacking?: number;
}

export interface AdjustEntry extends Adjustment {
  /** Only an adjustment of 0 has anchors, because its reason is a comment. */
  readonly anchors?: readonly CommentAnchor[];
  readonly basis?: MarkBasis;
  readonly who: StudentReference;
  /** True if the points replace the column's earlier ones. Otherwise they are added. */
  readonly replaces?: true;
}

/** A cell that staff fill in. A student has one cell in each of the course's own columns. */
export type CellName = 'adjustment' | 'reason' | 'comment' | `column:${string}`;

/** Before schema 9: the new value of one cell, in the row of either a student or a mistake. */
export interface MarkEntry {
  readonly who?: StudentReference;
  readonly mistake?: string;
  readonly cell: CellName;
  /** A text, or a number such as '-0.5'. An empty value clears the cell. */
  readonly value: string;
  /** The acts that had set the cell before. Any other one was recorded in another clone. */
  readonly after?: readonly string[];
  /** True if the file only repeats what another copy gave. Such a value never counts. */
  readonly isRepeat?: true;
  readonly basis?: MarkBasis;
  readonly anchors?: readonly CommentAnchor[];
  /** A save changes one comment of the cell. The others keep the work that they were given on. */
  readonly olderBases?: readonly CommentBasis[];
}

export interface CommentBasis {
  /** The comment's position among those that `listComments` finds in the cell. */
  readonly index: number;
  readonly basis: MarkBasis;
  /** If this is set, only the comment's first lines have this basis. */
  readonly lineCount?: number;
}

/** Before schema 9: the changed cells of a marking sheet, or of one save on a page. */
export interface Marking {
  readonly lab: number;
  /** The name of the file. */
  readonly source: string;
  /** The id that the sheet got when it was written. All its copies share it. */
  readonly sheet: string;
  /** A hash of the file's path and of the person who gave it back. */
  readonly location: string;
  /** Later versions of one file have the same id here. */
  readonly copy: string;
  /** Only a save has this, such as 'Removed the comment on log.ts:31'. It names no student. */
  readonly summary?: string;
  readonly entries: readonly MarkEntry[];
}

export interface ExtendEntry {
  readonly who: StudentReference;
  readonly lab: number;
  readonly extension: Extension;
  /** The other members, if the command has named a team. */
  readonly partners?: readonly StudentReference[];
  /** The extensions that were known already, although another machine's clock dated them later. */
  readonly after?: readonly string[];
}

export type ExcuseEntry = {readonly who: StudentReference} & (
  | {readonly lab: number}
  /** The name of a column, 'quiz' or 'hunt'. Schema 14 added this. */
  | {readonly part: string}
);

export interface Withdrawal {
  readonly lab: number;
  /** The digest of the whole hand-in. */
  readonly digest: string;
  /** The digest of the files that matter for the lab. */
  readonly files: string;
}

/** An item of `course status` that staff have found right. */
export interface ConfirmedItem {
  readonly kind: string;
  readonly lab?: number;
  /** An item about the whole class names nobody. */
  readonly who: readonly StudentReference[];
  /** A hash of the item's facts, such as checksums and times. */
  readonly facts: string;
  /** In a confirmed match: this upload was sent by the students of the item. */
  readonly upload?: ConfirmedUpload;
}

export interface ConfirmedUpload {
  readonly name: string;
  readonly labs: readonly number[];
  /** Brightspace's numbers tell the uploads of namesakes apart. */
  readonly numbers?: readonly string[];
}

/** The students for whom a download had nothing. */
export interface Absence {
  readonly lab: number;
  readonly who: readonly StudentReference[];
}

export type ActDetails =
  | {
    readonly type: 'grade';
    readonly labs: readonly number[];
    readonly source: string;
    /** These labs were asked for too, but were worth 0 points. */
    readonly labsLeftOut?: readonly number[];
    /** True if the grading had --file-times. */
    readonly acceptsFileTimes?: true;
    readonly worksheet?: WorksheetRecord;
    /** The moment before the kit began to fetch this worksheet. Schema 13 added this. */
    readonly fetchedAt?: string;
    /** Only schema 12 has these. They give a 0 to the students who were due and not excused. */
    readonly absences?: readonly Absence[];
    /** The download lacked these students, although its roster gave them a submission time. */
    readonly timedAbsences?: readonly Absence[];
  }
  | {readonly type: 'worksheet'; readonly worksheet: WorksheetRecord}
  | {readonly type: 'regrade'; readonly labs: readonly number[]}
  | {readonly type: 'merge'}
  | ({readonly type: 'edit'} & Edit)
  /** Kits before schema 9 wrote these two. points/marks/former-marks.ts translates them. */
  | {readonly type: 'adjust'; readonly entries: readonly AdjustEntry[]}
  | ({readonly type: 'mark'} & Marking)
  | ({readonly type: 'extend'} & ExtendEntry)
  | {readonly type: 'excuse'; readonly entries: readonly ExcuseEntry[]}
  | Withdrawal & {readonly type: 'withdraw'; readonly entries: readonly Pick<AdjustEntry, 'who'>[]}
  | {
    readonly type: 'confirm';
    readonly items: readonly ConfirmedItem[];
    /** The codes that staff have typed. Only `history` uses them. */
    readonly codes?: readonly string[];
  }
  /** The student whom these acts forgot may come back. */
  | {readonly type: 'readmit'; readonly lifts: readonly string[]}
  | {readonly type: 'undo'; readonly undoes: string}
  | {
    readonly type: 'forget';
    /** The due dates that partners had through the forgotten student. */
    readonly kept: readonly ExtendEntry[];
    /** Hashes of the lines that are gone, so that no merge brings them back. */
    readonly dropped?: readonly string[];
    /** Hashes of the student's ids and names, since schema 6. */
    readonly marks?: Marks;
  };

export type ActLine = ActDetails & Pick<ActStamps, 'merge' | 'origin'> & {
  readonly kind: 'act';
  readonly schema: 4 | 5 | 6 | 7 | 8 | 9 | 10 | 12 | 13 | 14;
  readonly id: string;
  /** ISO 8601. */
  readonly at: string;
  /** The author, since schema 5. */
  readonly by?: string;
  /** True if the act cannot be undone, because the journal was rewritten after it. */
  readonly isFinal?: true;
  /** Its number in the history. A rewrite records it, because it drops earlier acts. */
  readonly number?: number;
};

export type NumberedAct = ActLine & {readonly number: number};

const ID_BYTES = 6;
/**
 * An older kit would not obey these acts, so it must refuse their journal. An edit's schema tells
 * points/former-confirms.ts that it cannot be from `course confirm`.
 */
const SCHEMA_BY_TYPE: Partial<Record<ActDetails['type'], ActLine['schema']>> = {
  withdraw: 6, forget: 6, readmit: 6, adjust: 8, mark: 8, edit: 13, worksheet: 13, grade: 13,
  confirm: 13, excuse: 14,
};

/** Readers find an act's line by this start, without parsing the other lines. */
export const ACT_START = Buffer.from('{"kind":"act"');

export function newAct(details: ActDetails): ActLine {
  const schema = SCHEMA_BY_TYPE[details.type] ?? 5;
  return {kind: 'act', schema, id: newActId(), at: new Date().toISOString(), ...details};
}

/** A mark must be newer than every value that it replaces, even if another clock was ahead. */
export function newActAfter(known: readonly ActLine[], details: ActDetails): ActLine {
  const act = newAct(details);
  const newestMs = known.reduce((newest, {at}) => Math.max(newest, Date.parse(at)), 0);
  return Date.parse(act.at) > newestMs ? act : {...act, at: new Date(newestMs + 1).toISOString()};
}

/** The students whose points or dates an act changes. */
export function namedStudents(act: ActLine): readonly StudentReference[] {
  if (act.type === 'extend') return [act.who, ...act.partners ?? []];
  if (act.type === 'forget') return act.kept.map(({who}) => who);
  if (act.type === 'edit') return act.changes.flatMap(({who}) => who ?? []);
  if (act.type === 'mark') return act.entries.flatMap(({who}) => who ?? []);
  const hasEntries = act.type === 'adjust' || act.type === 'withdraw' || act.type === 'excuse';
  return hasEntries ? act.entries.map(({who}) => who) : [];
}

export function excusedKey(entry: ExcuseEntry): CellKey {
  return 'lab' in entry ? entry.lab : entry.part;
}

export function isFromAdjust(act: ActLine): boolean {
  return act.type === 'adjust' || act.type === 'edit' && (act.sheet ?? act.save) === undefined;
}

export function isTextCell(cell: CellName): boolean {
  return cell === 'comment' || cell === 'reason';
}

export function newActId(): string {
  return crypto.randomBytes(ID_BYTES).toString('hex');
}

/** The name that git would put on a commit in this folder, or else the user's login. */
export function authorIn(folder: string): string {
  const name = process.env['GIT_AUTHOR_NAME'] || runUserGit(folder, ['config', 'user.name']).output;
  try {
    return name?.trim() || os.userInfo().username;
  } catch {
    return 'a user without a name';
  }
}

/** @param acts in the journal's order. An undo that was undone itself cancels nothing. */
export function undoneIds(acts: readonly ActLine[]): ReadonlySet<string> {
  const undone = new Set<string>();
  for (const act of acts.toReversed()) {
    if (act.type === 'undo' && !isCancelled(act, undone)) undone.add(act.undoes);
  }
  return undone;
}

/** Gives each act its number in the history. Numbers from another journal do not count here. */
export function withNumbers(acts: readonly ActLine[]): readonly NumberedAct[] {
  let number = 0;
  return [...new Map(acts.map(act => [`${act.id} ${act.merge}`, act])).values()].map(act => {
    number = Math.max(number + 1, act.merge === undefined ? act.number ?? 0 : 0);
    return {...act, number};
  });
}

export function isCancelled(
  {id, act, merge, origin = []}: ActStamps & {readonly id?: string}, undone: ReadonlySet<string>,
): boolean {
  return [id, act, merge, ...origin].some(one => one !== undefined && undone.has(one));
}

/**
 * A 'submission' was the student's alone. A 'shared' one named them, and has an alias now.
 * The word that was 'typed' after `forget` only serves to recognize the same command.
 */
export type MarkKind =
  | 'id' | 'email' | 'canvas' | 'moodle' | 'login' | 'name' | 'mailbox' | 'submission' | 'shared'
  | 'typed';
export type Marks = Readonly<Partial<Record<MarkKind, readonly string[]>>>;
