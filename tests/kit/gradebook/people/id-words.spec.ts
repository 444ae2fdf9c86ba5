/** An id among the words of a submission's name suggests its student. */
import {expect} from 'chai';
import {indexClassList} from '../../../../harness/gradebook/people/class-lookup';
import {findByIdWord} from '../../../../harness/gradebook/people/id-words';

const CLASS = indexClassList([
  ['20260001', 'Kim Lee'], ['20260002', 'Kim Lee'], ['20260105', 'Ann Alder'], ['1', 'Di Dale'],
  ['s17', 'Eli Elm'], ['ab-1234', 'Fay Fir'], ['2026', 'Gus Gum'], ['20261017', 'Hal Haw'],
  ['1405', 'Ida Ivy'], ['lab1', 'Jo Jute'], ['998', 'Lu Lime'], ['2027', 'Mo Moss'],
].map(([id, name]) => ({name: id!, student: {id: id!, name: name!}})));

describe('an id in a submission\'s name', () => {
  for (const [name, id] of Object.entries({
    'KimLee-20260001': '20260001', 'Kim Lee-20260002': '20260002', '20260105_lab1': '20260105',
    '20260001 (1)': '20260001', 'raft.AB-1234.final': 'ab-1234', '王小明_20260002': '20260002',
    '20260001_20260001 copy': '20260001', '20260001_2026-10-17_1405': '20260001',
    'raft-2025-20260001-20261016': '20260001', 'HalHaw-20261017': '20261017', 'lab 1405': '1405',
    'Lee, Kim, 20260001, lab 1': '20260001', '20260001_20261016_1405': '20260001',
  })) {
    it(`suggests ${id} for "${name}"`, () => {
      expect(findByIdWord([CLASS], name, '2026-10-20T10:00:00Z'))
        .to.nested.include({'students.length': 1, 'students[0].id': id, 'isSuggested': true});
    });
  }

  for (const name of [
    'hand-in (1)', 's17_final', 'x20260001', '202600011-kim', '20260001_20260002_lab1',
    '20260001+Ann Alder', 'AnnAlder-20260001', 'hand-in_20261017', 'raft-2026', 'lab1-final',
    'work 17.10.2026 1405', '998+1405_lab1', '998_1405 (1)', '1_1405', '20260001+20260044',
    '20260001_20261017_lab1', '20260105_1405', 'raft_20261016_1405', 'raft 2026-10-17 at 1405',
    'raft-2026-2027', 'raft-2027',
  ]) {
    it(`suggests nobody for "${name}"`, () => {
      expect(findByIdWord([CLASS], name, '2026-10-20T10:00:00Z')).to.equal(undefined);
    });
  }
});
