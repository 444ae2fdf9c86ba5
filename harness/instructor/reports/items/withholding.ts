/**
 * Says which items keep an upload from going out.
 *
 * Read next: commands/upload-advice.ts; commands/course-upload.ts.
 */
import {countOf} from '../../../report/markup';
import {touchesLab} from './item';
import type {Item} from './item';
import {ITEM_KINDS} from './kinds';

/** A note withholds nothing. */
export function isNote({kind, isHarmless}: Item): boolean {
  return isHarmless === true || ITEM_KINDS[kind].withholds === 'nothing';
}

/** Returns the items that can change a grade in these labs. The default is all labs. */
export function listDoubts(items: readonly Item[], labs?: readonly number[]): readonly Item[] {
  return items.filter(item =>
    !isNote(item) && (labs === undefined || labs.some(lab => touchesLab(item.labs, lab))));
}

export function countDoubts(doubts: readonly Item[]): string {
  return `${countOf(doubts.length, 'item')} can still change a grade`;
}
