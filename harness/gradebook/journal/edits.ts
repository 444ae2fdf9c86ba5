/**
 * The act that adds, replaces or removes entries. The page, a sheet and `course adjust` make it.
 *
 * Read next: points/marks/entries.ts, which reads it; marking/changes.ts, which writes it.
 */
import type {CellName, MarkBasis, StudentReference} from './acts';

/** An item belongs to a lab's rubric, and a use gives it to a student. */
export type EntryKind = 'comment' | 'adjustment' | 'column' | 'item' | 'use';

/** A line of the code that a marker saw. */
export interface Place {
  readonly file: string;
  readonly line: number;
  /** The checksum of the submission. */
  readonly checksum: string;
  readonly fileDigest: string;
}

export interface Content {
  /** A student's comment names its own line, as points/marks/typed-text.ts writes it. */
  readonly text: string;
  readonly points?: number | undefined;
  readonly place?: Place | undefined;
}

export interface Topic {
  readonly kind: EntryKind;
  /** It is 0 if `course adjust` has marked a column of the whole course. */
  readonly lab: number;
  readonly column?: string | undefined;
  /** A use has the id of its item. */
  readonly item?: string | undefined;
}

/** An item of a rubric has neither field. */
export interface Owner {
  readonly who?: StudentReference;
  readonly mistake?: string;
}

/** Says for whom a student's version was meant. Kits before 0.8.0 wrote none of this. */
export interface Origin {
  /** The versions that one save made for a whole group share this id. Confirming one keeps it. */
  readonly together?: string | undefined;
  /** True if the marker has left out a partner on purpose. */
  readonly isPersonal?: boolean;
  /** True if the item's box has removed this use. Ticking the box again brings it back. */
  readonly isUnticked?: true;
}

/** A new version of one entry. */
export interface Change extends Owner, Topic, Content, Origin {
  readonly id: string;
  /** The versions that its author saw, and all before them, since an undo may break the chain. */
  readonly replaces?: readonly string[] | undefined;
  readonly isRemoved?: boolean;
  /** The removal of an item names the versions of its uses that its author knew. */
  readonly uses?: readonly string[] | undefined;
  /** True if an old copy of a sheet has given this. It counts only if no other side stands. */
  readonly isRepeat?: true | undefined;
  /** True if `course adjust` has added these points to whatever else the entry has. */
  readonly isAdded?: boolean;
  /** True if the added points are a line of a list. Kits before 0.14.0 did not write this. */
  readonly isFromList?: true;
  /** Added points pass their basis on to these versions. */
  readonly confirms?: readonly string[];
  readonly basis?: MarkBasis | undefined;
}

export interface GivenCell extends Owner {
  readonly cell: CellName | 'keep';
  readonly value: string;
  /** True if the file only repeats what another copy gave. */
  readonly isRepeat?: true;
  /** The versions that the cell stands for from now on. */
  readonly versions?: readonly string[];
}

/** A sheet's file that was given back. Its next version is compared with these cells. */
export interface GivenFile {
  /** All copies of a sheet share this id. */
  readonly id: string;
  /** The name of the file. */
  readonly source: string;
  /** A hash of the file's path and of the person who gave it back. */
  readonly location: string;
  /** Later versions of one file have the same id here. */
  readonly copy: string;
  readonly cells: readonly GivenCell[];
}

export interface PageSave {
  /** A request that is sent twice has the same id. */
  readonly id: string;
  /** A text such as 'Removed the comment on log.ts:31'. It names no student. */
  readonly summary: string;
}

/** An edit by `course adjust` has neither a sheet nor a save. */
export interface Edit {
  readonly lab: number;
  readonly changes: readonly Change[];
  readonly sheet?: GivenFile;
  readonly save?: PageSave;
}
