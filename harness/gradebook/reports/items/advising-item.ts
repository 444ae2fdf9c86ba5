/**
 * Makes an item that a command also prints as a note, where no row of the table follows it.
 *
 * Read next: make.ts.
 */
import type {Item, Subject} from './item';
import type {ItemKind} from './kinds';
import {listingItem} from './make';

/** Only the item's text has the advice. Returns no item if there are no subjects. */
export function advisingItem(
  {cause, advice}: {readonly cause: string; readonly advice: string},
  subjects: readonly Subject[], kind: ItemKind,
): readonly Item[] {
  return listingItem(`${cause} (${advice})`, subjects, kind)
    .map(item => ({...item, details: [cause]}));
}

/** Only the item's text names the lab, because lists put the subject under its lab. */
export function describeWork(submission: string, lab: number, detail?: string): Subject {
  if (detail === undefined) return {submission, shown: `${submission} (lab ${lab})`, labs: [lab]};
  return {submission, shown: `${submission} (lab ${lab}, ${detail})`, detail, labs: [lab]};
}
