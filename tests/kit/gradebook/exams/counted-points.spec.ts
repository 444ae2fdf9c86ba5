/** A list of points that is counted again, after people have edited it. */
import {expect} from 'chai';
import * as fc from 'fast-check';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {listWithCount} from '../../../../harness/gradebook/exams/counted-points';
import type {CountedPoints} from '../../../../harness/gradebook/exams/counted-points';
import {readExtraPoints} from '../../../../harness/gradebook/inputs/extra-points';
import {removeFolder} from '../../../../harness/system/remove-folder.js';

function counted(submission: string, right?: number): CountedPoints {
  return {submission, right: right ?? 0, questions: 4, isThere: right !== undefined};
}

describe('a list of points that is counted again', () => {
  let file = '';
  before(() => {
    file = path.join(fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-count-')), 'points.csv');
  });
  after(() => removeFolder(path.dirname(file)));

  function count(...all: readonly CountedPoints[]): ReadonlyMap<string, string> {
    const {text, keptBySubmission} = listWithCount(file, all);
    fs.writeFileSync(file, text);
    return keptBySubmission;
  }

  it('keeps lines, columns and points that were typed, as a spreadsheet saves them', () => {
    fs.writeFileSync(file, '\uFEFFsubmission;right;questions;counted;note;email\r\n' +
      'ada;2,5;4;2 of 4;half right;\r\nben;1;4;1 of 4;;\r\n;3;3;;oral;kim@uni.example\r\n');

    const kept = count(counted('ada', 1), counted('ben', 2), counted('eve', 4), counted('zoe'));

    expect([...kept]).to.deep.equal([['ada', '2,5 of 4']]);
    expect(fs.readFileSync(file, 'utf8').split('\n')).to.deep.equal([
      'submission,right,questions,counted,note,email', 'ada,"2,5",4,1 of 4,half right,',
      'ben,2,4,2 of 4,,', ',3,3,,oral,kim@uni.example', 'eve,4,4,4 of 4,,', '',
    ]);
  });

  it('adds its columns to a list that lacks them', () => {
    fs.writeFileSync(file, 'email,right,questions\nkim@uni.example,3,3,asked on Monday\n');
    count(counted('ada', 1));
    expect(readExtraPoints(file).map(({names, right}) => [names, right]))
      .to.deep.equal([[['kim@uni.example'], 3], [['ada'], 1]]);
    expect(fs.readFileSync(file, 'utf8')).to.include('asked on Monday');
  });

  it('refuses a file that is no such list', () => {
    fs.writeFileSync(file, 'name,lab 1\nada,8\n');
    expect(() => count(counted('ada', 1))).to.throw(/the columns should be submission, right/);
  });

  it('has the typed points of each student, or else the last ones that were counted', async () => {
    const NAMES = ['ada', '=ben', 'Müller, Kim'];
    const step = fc.record({
      name: fc.constantFrom(...NAMES), right: fc.integer({min: 0, max: 3}), isTyped: fc.boolean(),
    });
    await fc.assert(fc.property(fc.array(step, {minLength: 1, maxLength: 8}), steps => {
      fs.rmSync(file, {force: true});
      const expected = new Map<string, number>();
      for (const {name, right, isTyped} of steps) {
        if (isTyped && expected.has(name)) {
          const line = new RegExp(`(${name}"?),[\\d.]+,`);
          fs.writeFileSync(file, fs.readFileSync(file, 'utf8').replace(line, `$1,${right}.5,`));
          expected.set(name, right + 0.5);
          continue;
        }
        count(...NAMES.map(one => counted(one, one === name ? right : undefined)));
        if (Number.isInteger(expected.get(name) ?? 0)) expected.set(name, right);
      }
      expect(new Map(readExtraPoints(file).map(({names, right}) => [names[0], right])))
        .to.deep.equal(expected);
    }), {seed: 1, numRuns: 60});
  });
});
