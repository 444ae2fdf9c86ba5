/**
 * Terms that an earlier release graded: nobody loses a lab when today's kit goes on with them.
 *
 * That release read only one of the journals in a folder, and took one student of Moodle for two.
 * Read next: make/terms.ts, which says who handed in what.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {studentsOf} from '../../../../harness/grade/model/grade';
import {classGradesIn} from '../../../../harness/gradebook/points/class-grades';
import {gatherFolder} from '../../../../harness/gradebook/upkeep/one-journal';
import {flotilla} from '../../cli/run-flotilla';
import {unpacked} from '../fixtures';

const JOURNALS = {
  merged: ['journal.jsonl', 'merged.jsonl'],
  shards: ['journal-1-of-2.jsonl', 'journal-2-of-2.jsonl', 'journal.jsonl'],
  moodle: ['journal.jsonl'],
} as const;

describe('a term graded by 86a432e', () => {
  const terms = unpacked('86a432e', 'terms');
  const journalsIn = (folder: string): readonly string[] =>
    fs.readdirSync(folder).filter(name => name.endsWith('.jsonl')).sort();

  for (const [name, journals] of Object.entries(JOURNALS)) {
    it(`has both labs of both students for the next run, from ${name}/`, () => {
      const folder = path.join(terms.folder, name);
      expect(journalsIn(folder)).to.deep.equal(journals);
      const file = path.join(folder, 'journal.jsonl');
      const before = fs.readFileSync(file);
      gatherFolder(file);
      expect(fs.readFileSync(file).subarray(0, before.length).equals(before)).to.equal(true);
      const {grades, absent} = classGradesIn(file);
      expect(grades.map(({labs}) => labs.map(({lab, points}) => [lab, points])))
        .to.deep.equal([[[1, 5.6], [2, 7]], [[1, 5.6], [2, 0]]]);
      expect(absent).to.deep.equal([]);
      if (name === 'moodle') {
        expect(grades.flatMap(studentsOf).map(student => student.name))
          .to.deep.equal(['Ada Lovelace', 'Ben Moog']);
      }
    });
  }

  it('can be merged with an assistant\'s results of that release', () => {
    const [own, assistant] = ['moodle', 'assistant'].map(name => path.join(terms.folder, name));
    const out = path.join(terms.folder, 'today');
    const {code, err} = flotilla(['grade', 'merge', own!, assistant!, '--out', out, '--plain']);
    expect([code, err]).to.deep.equal([0, '']);
    expect(journalsIn(out)).to.deep.equal(['journal.jsonl']);
    expect(classGradesIn(path.join(out, 'journal.jsonl')).grades.map(({total}) => total))
      .to.deep.equal([12.6, 5.6, 7, 0]);
  });
});
