/** A gradebook can take the points of an exam or a hunt by themselves. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {setUpReporting} from '../../../../../harness/gradebook/commands/grade/grade-reporting';
import {EXTRAS} from '../../../../../harness/grade/model/extras';
import type {Grade} from '../../../../../harness/grade/model/grade';
import {canvas} from '../../../../../harness/gradebook/reports/formats/canvas';
import {moodle} from '../../../../../harness/gradebook/reports/formats/moodle';
import {removeFolder} from '../../../../../harness/system/remove-folder.js';
import {madeGrade} from '../../grading/made-grades';
import {context} from './example-grades';

const NAMES = ['ada', 'ben', 'eve', 'kim'];
const BOOKS = [
  {maker: canvas, written: 'canvas.csv', text: [
    'Student,ID,SIS Login ID,Section,Part (902)', 'Points Possible,,,,10',
    ...NAMES.map((name, n) => `${name},1${n},${name}@example.org,A,1`),
  ]},
  {maker: moodle, written: 'moodle-worksheet.csv', text: [
    'Identifier,Full name,Email address,Maximum Grade,Grade',
    ...NAMES.map((name, n) => `Participant 1${n},${name},${name}@example.org,10,1`),
  ]},
];

describe('a column for an exam or a hunt', () => {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-extra-columns-'));
  const file = path.join(folder, 'book.csv');
  after(() => removeFolder(folder));

  for (const {kind} of EXTRAS) for (const {maker, written, text} of BOOKS) {
    const fill = (changes: readonly Partial<Grade>[]): readonly [string, string] => {
      fs.writeFileSync(file, `${text.join('\n')}\n`);
      const asked = context(setUpReporting({out: folder, ...maker === canvas
        ? {canvas: file, canvasColumn: [`${kind}=902`]} : {moodle: file, moodleLab: kind}}).files);
      const grades = NAMES.map((name, n) =>
        madeGrade(name, {student: {email: `${name}@example.org`}, ...changes[n]}));
      const rows = String(maker.write(grades, asked).get(written)).trim().split('\n');
      const cells = rows.filter(row => row.includes('@')).map(row => row.split(',').at(-1));
      return [cells.join(), [...asked.told, ...asked.warned].join()];
    };

    it(`takes the points of the ${kind} in ${written}, unless they are held or unsure`, () => {
      const answered = {[kind]: {points: 7.5, pointsMost: 10, answers: {right: 3, questions: 4}}};
      const silent = {[kind]: {points: 0, pointsMost: 10}};
      const [cells, told] =
        fill([answered, silent, {...answered, held: 'why'}, {...silent, maybeAlso: ['x']}]);
      expect(cells).to.equal('7.5,0');
      expect(told).to.not.include('out of');
    });

    it(`is left out of ${written} if no ${kind} counts, and that is reported`, () => {
      const [cells, told] = fill([]);
      expect(cells).to.equal('');
      expect(told).to.include(`no points for the ${kind} are filled in`);
    });
  }
});
