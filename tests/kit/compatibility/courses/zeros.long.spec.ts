/** The zeros that f79e97c2 gave on a Mac go with the next grading or regrade. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import type {Grade} from '../../../../harness/grade/model/grade';
import {flotilla} from '../../cli/run-flotilla';
import {casesToTest} from '../../full-size';
import {unpacked} from '../fixtures';

const COMMANDS = {usual: ['regrade'], full: ['regrade', 'grade 1 ../download']};

describe('a course in which f79e97c2 gave correct code 0 points', () => {
  for (const command of casesToTest(COMMANDS)) {
    const fixture = unpacked('f79e97c2', 'zeros');

    it(`has the right points after course ${command}`, () => {
      const course = path.join(fixture.folder, 'course');
      const result = path.join(course, 'results/s1.json');
      const total = (): number => (JSON.parse(fs.readFileSync(result, 'utf8')) as Grade).total;
      expect(total()).to.equal(0);
      expect(flotilla(['course', 'status'], {}, course).out).to.include('course regrade 1');

      const words = ['course', ...command.split(' '), '--sandbox-at-most', '4'];
      const {code, out} = flotilla(words, {}, course);
      expect(out).to.match(/s1 +lab 1: 0 -> 5\.6/);
      expect([code, total()]).to.deep.equal([0, 5.6]);
    });
  }
});
