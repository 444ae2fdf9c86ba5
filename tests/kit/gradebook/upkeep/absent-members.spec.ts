/** A roster that is given to a merge brings in the students who handed in nothing. */
import {expect} from 'chai';
import fs from 'node:fs';
import type {JournalLine, RunLine} from '../../../../harness/gradebook/journal/journal';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {addAbsentMembers} from '../../../../harness/gradebook/upkeep/absent-members';
import {merge} from '../../../../harness/gradebook/upkeep/merge';
import {gatherInto} from '../../../../harness/gradebook/upkeep/one-journal';
import {foundLab, foundLine, madeRun, writtenJournal} from '../grading/made-grades';

const MAX = {name: 'max', student: {id: 's9', name: 'Max M'}, handedInNothing: true};
const POLICY = {...DEFAULT_POLICY, quiz: {
  points: 10, file: 'points.csv', lines: [{names: ['s9'], right: 3, questions: 4}],
}};

function graded(day: number, change: Partial<RunLine> = {}): readonly JournalLine[] {
  const at = `2020-11-0${day}T08:00:00Z`;
  return [
    madeRun(['kim'], {at, ...change}), foundLine('kim', [foundLab(change.labs?.[0] ?? 1)], {at}),
  ];
}

describe('a student of a merged roster who handed in nothing', () => {
  for (const [results, journals] of Object.entries({
    'one run': [graded(1)],
    'runs over two labs': [graded(1), graded(2, {labs: [3]})],
    'two shards': [1, 2].map(index => graded(index, {shard: {index, count: 2}})),
  })) {
    it(`has a row with the points of an exam, also in later merges, in ${results}`, () => {
      const sources = journals.map(writtenJournal);
      const file = writtenJournal([]);
      gatherInto(file, sources);
      addAbsentMembers(file, [MAX]);

      const text = fs.readFileSync(file, 'utf8');
      addAbsentMembers(file, [MAX]);
      expect(fs.readFileSync(file, 'utf8')).to.equal(text);

      for (const files of [[file], [file, ...sources]]) {
        const {grades, absent, notes, extraStrangers} = merge(files, {policy: POLICY});
        expect(grades.map(({submission, quiz}) => [submission, quiz?.points]))
          .to.deep.equal([['kim', 0], ['max', 7.5]]);
        expect([...absent, ...notes, ...extraStrangers.quiz ?? []]).to.deep.equal([]);
      }
    });
  }
});
