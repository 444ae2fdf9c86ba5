/**
 * The messages between a page that is open for marking and the command that serves it.
 *
 * Promises: it imports nothing, so the browser's script can use it. Every message is plain JSON.
 * Every text in a message may be a student's or a colleague's, so it is never markup.
 * Read next: lab-marking.ts, which describes a lab; save-edit.ts, which answers an edit.
 */

export const MARKING_PATHS = {
  /** GET. The answer is a `ServedLab`. */
  lab: '/marking/lab',
  /** GET with `?key=` and a subject's key. The answer is a `SubjectMarks`. */
  subject: '/marking/subject',
  /** GET with `?key=` and a student's key. The answer is a list of `CodeChange`. */
  changes: '/marking/changes',
  /** POST with an `Edit`. The answer is an `EditAnswer`. */
  save: '/marking/save',
} as const;

/** Names a student or a mistake. A student's key holds no name, and a mistake's key is its id. */
export type SubjectKey = string;
/** The subject of the rubric's items. */
export const RUBRIC_KEY = 'rubric';

export interface LabMarking {
  readonly lab: number;
  /** An adjustment lies between this and its negative. */
  readonly pointsMax: number;
  readonly columns: readonly MarkedColumn[];
  /** One sentence that says who counts as unmarked in this lab. */
  readonly unmarkedRule: string;
  readonly sections: readonly string[];
  /** They are in the order of marking: by tutor group, and partners together. */
  readonly students: readonly ListedStudent[];
  readonly mistakes: readonly ListedMistake[];
  /** The oldest item comes first, so a new one changes no number key. */
  readonly rubric: readonly ListedItem[];
  /** The texts that staff have written in this lab. The most frequent comes first. */
  readonly earlierTexts: readonly EarlierText[];
  /** The entries under "Before you upload" that one click settles. */
  readonly doubts: readonly Doubt[];
}

export interface ServedLab extends LabMarking {
  /** It changes with every change of the course, also with one that only a page shows. */
  readonly revision: number;
}

export interface MarkedColumn {
  readonly name: string;
  readonly title: string;
  readonly pointsMax: number;
  /** True if the column belongs to no lab. Its mark is personal, and every lab shows it. */
  readonly isShared: boolean;
}

export interface ListedStudent {
  readonly key: SubjectKey;
  readonly label: string;
  /** The `submission` of the student's grade. Partners share it while their marks are equal. */
  readonly submission: string;
  /** The name of the student's pages, from `fileNamesOf`. It is absent if they have no page. */
  readonly file?: string;
  readonly sections: readonly string[];
  readonly isUnmarked: boolean;
  /** Says why the tests gave no points, if a mark by hand should decide: 'does not load'. */
  readonly problem?: string;
}

export interface ListedMistake {
  readonly key: SubjectKey;
  readonly title: string;
  readonly studentCount: number;
  readonly comments: readonly Entry[];
}

export interface ListedItem extends Entry {
  readonly studentCount: number;
}

export interface EarlierText {
  readonly kind: 'comment' | 'reason';
  readonly text: string;
  readonly count: number;
}

/** A mistake and the rubric have only the kind 'comment'. */
export type EntryPlace =
  | {readonly kind: 'comment'}
  /** A former line is in a file that has changed since. Its comment is shown without a place. */
  | {readonly kind: 'line' | 'former line'; readonly file: string; readonly line: number}
  | {readonly kind: 'column'; readonly name: string}
  | {readonly kind: 'adjustment'};

/** A place may have several comments, so each has an id. The page draws that of a new one. */
export type EntryAddress = EntryPlace & {readonly id?: string};

export interface EntryValue {
  /** A text, or a number such as '-0.5'. It is empty if the entry is not set. */
  readonly value: string;
  /** An adjustment has a reason. A column's mark may have one, and keeps it if this is absent. */
  readonly reason?: string;
  /** A comment that is saved with points becomes an item of the rubric. */
  readonly points?: string;
}

/** An entry as the marker had it on the screen. The page sends it back unchanged. */
export interface Seen extends EntryValue {
  /** The submission that counted. It is empty if there was none, and for a mistake. */
  readonly checksum: string;
  /** The acts that had last set the entry, and those that disputed it. */
  readonly acts: readonly string[];
  readonly testPoints?: number;
  readonly latePenalty?: string;
  /** Only an item of the rubric has this. */
  readonly studentCount?: number;
}

export interface Entry extends EntryValue {
  readonly address: EntryAddress;
  readonly seen: Seen;
  /** The id of the rubric's item from which this comment has its text and points. */
  readonly item?: string;
}

export interface SubjectMarks {
  readonly key: SubjectKey;
  readonly label: string;
  /** The submission that counts. If it is not the one on the page, the page is out of date. */
  readonly checksum: string;
  /** The columns and the adjustment, even if empty. Then the comments. */
  readonly entries: readonly Entry[];
  /** A new comment carries this. */
  readonly seenOnEmptyLine: Seen;
  readonly doubts: readonly Doubt[];
  /** The other members of the group that handed in this lab. */
  readonly partners: readonly Pick<ListedStudent, 'key' | 'label'>[];
  /** A mistake lacks this. */
  readonly student?: ListedStudent;
  /** The lab's points with the adjustment. They are absent if the lab does not count. */
  readonly points?: number;
}

export interface Doubt {
  readonly subject: SubjectKey;
  readonly label: string;
  readonly kind:
    'dispute' | 'other submission' | 'risen' | 'above maximum' | 'entered twice' | 'unsure score';
  /** One sentence. */
  readonly text: string;
  readonly rows: readonly DoubtRow[];
}

export interface DoubtRow {
  /** A mark, or one side of a dispute. It is empty if the choices are about the whole doubt. */
  readonly text: string;
  readonly choices: readonly DoubtChoice[];
}

export interface DoubtChoice {
  /** The button's text, such as 'Keep all'. */
  readonly label: string;
  readonly settling: Settling;
}

export interface CodeChange {
  /** Names the file and the line, or says why no lines can be shown. */
  readonly title: string;
  /** Each line begins with '+', '-' or a space. */
  readonly lines: readonly string[];
  /** The number of the first line, in the code that was marked and in today's. A note has none. */
  readonly start?: {readonly before: number; readonly now: number};
}

export interface Setting extends EntryValue {
  readonly type: 'set';
  readonly subject: SubjectKey;
  readonly address: EntryAddress;
  readonly seen: Seen;
  /** True if this takes back a removal, so that it is no new entry for the group. */
  readonly isPutBack?: boolean;
  /** The id of the rubric's item that the marker means. The edit then never adds an item. */
  readonly item?: string | undefined;
}

/** Gives a student an item of the rubric, or takes all its uses away. */
export interface Ticking {
  readonly type: 'tick';
  readonly subject: SubjectKey;
  readonly item: string;
  readonly isGiven: boolean;
  /** The places at which the marker saw the student have this item. */
  readonly places: readonly EntryAddress[];
  /** The item's text and points, with the student's submission. */
  readonly seen: Seen;
}

export interface Settling {
  readonly type: 'settle';
  readonly subject: SubjectKey;
  /** A digest of the choice, and of everything that the marker saw when they made it. */
  readonly choice: string;
}

export type Edit = (Setting | Ticking | Settling) & {
  /** True if the partners get a new entry too, and if an edit reaches the entry's counterparts. */
  readonly isForGroup?: boolean;
  /** The page draws 8 to 64 letters, digits or hyphens. It sends the same id when it retries. */
  readonly id: string;
};

export interface Saved {
  readonly outcome: 'saved';
  readonly marks: SubjectMarks;
  /** Sentences that the marker should read, such as that the lab is now above its maximum. */
  readonly notes: readonly string[];
}

/**
 * Nothing was recorded. To insist, the page sends the edit with a new id and `theirs.seen`.
 * With the cause 'item', `theirs` is today's value of the item that the edit has named.
 */
export interface Conflict {
  readonly outcome: 'conflict';
  readonly cause: 'colleague' | 'sheet' | 'undo' | 'resubmission' | 'item';
  /** One sentence, which names the colleague or the sheet. */
  readonly text: string;
  readonly mine: EntryValue;
  readonly theirs: EntryValue & {readonly seen: Seen};
  readonly marks: SubjectMarks;
}

export interface Refused {
  readonly outcome: 'refused';
  /** One sentence. */
  readonly text: string;
}

export type EditAnswer = Saved | Conflict | Refused;
