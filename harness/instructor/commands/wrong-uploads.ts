/**
 * Lists the students who have only handed in the files of other labs.
 *
 * Promises: no points change. A student who also has an upload with the lab's files is not listed.
 * Read next: model/other-labs.ts; guess-matters.ts, which collects these.
 */
import type {ClassGrades} from '../points/class-grades';
import {adviseConfirming} from '../points/confirmations';
import type {Matter} from '../reports/formats/report-maker';
import {IN_TEXT, listingMatter, unlessConfirmed} from '../reports/matters';

export function findWrongUploads(grades: ClassGrades): readonly Matter[] {
  const items = grades.grades.flatMap(({submission, labs, accounts = []}) => accounts
    .filter(({attempts}) => attempts.find(({isCounted}) => isCounted)?.isOfOtherLabs)
    .flatMap(({lab}) => {
      const item = {shown: `${submission} (lab ${lab})`, submission, labs: [lab]};
      const checksum = labs.find(graded => graded.lab === lab)?.checksum;
      return unlessConfirmed(item, {kind: 'wrong upload', facts: [checksum]}, grades);
    }));
  return listingMatter('These submissions have no file of their lab, so they earn nothing (if ' +
    `you accept the right files, grade those${adviseConfirming('otherwise', grades)})`, items,
  ['submission has no file of its lab', 'submissions have no file of their lab'], IN_TEXT);
}
