/**
 * Says which items keep an upload from going out.
 *
 * Promises: a file is withheld whole. Only `course upload` can leave out single students.
 * Read next: changed-students.ts; commands/upload-advice.ts; commands/course/course-upload.ts.
 */
import {countOf} from '../../../feedback/report/markup';
import {touchesLab} from './item';
import type {Item, UploadFile} from './item';
import {ITEM_KINDS} from './kinds';

/** The contents of an upload. */
export interface UploadScope {
  /** It is absent if the upload has the total, which every lab and every column can change. */
  readonly labs?: readonly number[] | undefined;
  /** True if it also has a column that belongs to no lab. */
  readonly hasOwnColumn?: boolean;
  /** Without this list, the item of any file counts if it is about these labs. */
  readonly files?: readonly UploadFile[];
}

/** A note withholds nothing. */
export function isNote({kind, isHarmless}: Item): boolean {
  return isHarmless === true || ITEM_KINDS[kind].withholds === 'nothing';
}

/** Returns the items that can change a grade in an upload. The default is one of everything. */
export function listDoubts(items: readonly Item[], scope: UploadScope = {}): readonly Item[] {
  return items.filter(item => !isNote(item) && canChange(item, scope));
}

function canChange(item: Item, {labs, hasOwnColumn = false, files}: UploadScope): boolean {
  if (item.file !== undefined && files !== undefined) return files.includes(item.file);
  if (labs === undefined) return true;
  if (item.labs.length === 0) return hasOwnColumn;
  if (hasOwnColumn && item.about.some(subject => subject.labs.length === 0)) return true;
  return labs.some(lab => touchesLab(item.labs, lab) || item.joinedLabs?.includes(lab));
}

export function countDoubts(doubts: readonly Item[]): string {
  return `${countOf(doubts.length, 'item')} can still change a grade`;
}
