/**
 * Lists the students who have only handed in the files of other labs.
 *
 * Promises: no points change. A student who also has an upload with the lab's files is not listed.
 * Read next: model/other-labs.ts; guess-items.ts, which collects these.
 */
import type {ClassGrades} from '../../points/class-grades';
import {advisingItem, describeWork} from '../../reports/items/advising-item';
import type {Item} from '../../reports/items/item';
import {unlessConfirmed} from '../../reports/items/make';

export function findWrongUploads(grades: ClassGrades): readonly Item[] {
  const subjects = grades.grades.flatMap(({submission, labs, accounts = []}) => accounts
    .filter(({attempts}) => attempts.find(({isCounted}) => isCounted)?.isOfOtherLabs)
    .flatMap(({lab}) => {
      const subject = describeWork(submission, lab);
      const checksum = labs.find(graded => graded.lab === lab)?.checksum;
      return unlessConfirmed(subject, {kind: 'wrong upload', facts: [checksum]}, grades);
    }));
  return advisingItem({
    cause: 'These submissions have no file of their lab, so they earn nothing',
    advice: 'if you accept the right files, grade those',
  }, subjects, 'not-judged').map(item => ({...item, topic: 'no file of this lab'}));
}
