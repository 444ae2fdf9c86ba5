/**
 * Lists the students who have only handed in the files of other labs.
 *
 * Promises: no points change. A student who also has an upload with the lab's files is not listed.
 * Read next: model/other-labs.ts; guess-items.ts, which collects these.
 */
import type {ClassGrades} from '../points/class-grades';
import {adviseConfirming} from '../points/confirmations';
import type {Item} from '../reports/items/item';
import {listingItem, unlessConfirmed} from '../reports/items/make';

export function findWrongUploads(grades: ClassGrades): readonly Item[] {
  const items = grades.grades.flatMap(({submission, labs, accounts = []}) => accounts
    .filter(({attempts}) => attempts.find(({isCounted}) => isCounted)?.isOfOtherLabs)
    .flatMap(({lab}) => {
      const item = {shown: `${submission} (lab ${lab})`, submission, labs: [lab]};
      const checksum = labs.find(graded => graded.lab === lab)?.checksum;
      return unlessConfirmed(item, {kind: 'wrong upload', facts: [checksum]}, grades);
    }));
  return listingItem('These submissions have no file of their lab, so they earn nothing (if ' +
    `you accept the right files, grade those${adviseConfirming('otherwise', grades)})`, items,
  'not-judged');
}
