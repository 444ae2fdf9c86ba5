/**
 * Canvas' gradebook: the rows and columns that have points, and nothing else.
 */
import {expect} from 'chai';
import {parse} from 'csv-parse/sync';
import {stringify} from 'csv-stringify/sync';
import * as fc from 'fast-check';
import {toUSVString} from 'node:util';
import type {Grade} from '../../../../../harness/grade/model/grade';
import {canvas, checkCanvas} from '../../../../../harness/gradebook/reports/formats/canvas';
import type {CanvasColumn} from '../../../../../harness/gradebook/reports/formats/report-maker';
import type {Told} from './example-grades';
import {context, grade, HOSTILE, hostile, lab, PLAIN, REFUSED, scenario} from './example-grades';

const EXPORT = [
  'Student,ID,SIS User ID,SIS Login ID,Section,Raft (901),Essay (902),Final Score',
  '    Points Possible,,,,,3.00,10.00,(read only)',
  '"Lovelace, Ada",11,u-ada,ada@example.org,"Raft, Monday",,7.5,40.0',
  '"Boole, George",12,u-george,george@example.org,Tuesday,EX,8,50.0',
  '"O\'Neil ""Kit"", Catherine",13,u-kit,kit@example.org,Tuesday,1.00,9,60.0',
  '"Student, Test",99,,,Tuesday,,,',
  '',
].join('\n');

const ADA = '"Lovelace, Ada",11,u-ada,ada@example.org,"Raft, Monday",2\n';
const KIT = '"O\'Neil ""Kit"", Catherine",13,u-kit,kit@example.org,Tuesday,2\n';
const HEAD =
  'Student,ID,SIS User ID,SIS Login ID,Section,Raft (901)\n    Points Possible,,,,,3.00\n';
const NOTHING = 'Student,ID,SIS User ID,SIS Login ID,Section\n    Points Possible,,,,\n';

const LEAVES = 'canvas.csv: leaves marks on the platform that totals.csv does not have: ';

const TOTAL: readonly CanvasColumn[] = [{title: 'Raft (901)'}];

interface Filled {
  readonly text: string;
  readonly told: readonly string[];
  readonly warned: readonly string[];
}

function fill(
  grades: readonly Grade[], text = EXPORT, columns: readonly CanvasColumn[] = TOTAL,
): Filled {
  const asked: Told = context({canvas: {text, columns}});
  const files = canvas.write(grades, asked);
  expect([...files.keys()]).to.deep.equal(['canvas.csv']);
  return {text: String(files.get('canvas.csv')), told: asked.told, warned: asked.warned};
}

function of(submission: string, student: Grade['student'] = {}): Grade {
  return {...PLAIN, submission, student};
}

describe('Canvas gradebooks', () => {
  it('say in one line that a group needs a roster, where one member has its points', () => {
    const {told} = fill(
      [of('otters_11', {canvasId: '11'}), of('oneilcatherine_13', {canvasId: '13'})]);
    expect(told.filter(line => line.includes('--roster')).join('\n'))
      .to.match(/^canvas\.csv: otters_11 \(Lovelace, Ada\): these look like groups.*$/);
  });

  for (const name of ['Raft Final Score', 'Final Grade for Raft', 'Current Points']) {
    it(`warn that Canvas ignores a column called "${name}"`, () => {
      const title = `${name} (901)`;
      const {warned} = fill([of('11')], EXPORT.replace('Raft (901)', title), [{title}]);
      expect(warned.join()).to.include(`Canvas ignores "${title}"`);
    });
  }

  it('do not warn of a column that only has the word "Final"', () => {
    const title = 'Final Project (901)';
    const {warned} = fill([of('11')], EXPORT.replace('Raft (901)', title), [{title}]);
    expect(warned.join()).to.not.include('ignores');
  });

  it('take the points of each student, and leave out all other marks', () => {
    const {text, warned} = fill([
      of('one', {id: 'ada@example.org'}), of('two', {id: 'u-george'}), of('13'),
    ]);
    expect(text).to.equal(HEAD + ADA + KIT);
    expect(warned[0]).to.equal(`${LEAVES}EX in total of Boole, George`);
  });

  for (const [how, submission, student] of [
    ['login', 'x', {id: 'ADA@example.org'}], ['email', 'x', {email: 'ada@example.org'}],
    ['number', 'x', {id: '11'}], ['name', 'x', {name: 'Ada Lovelace'}],
    ['name of the folder', 'ada-lovelace', {}], ['download', 'lovelaceada_11_345_raft', {}],
    ['late download', 'lovelaceada_LATE_11_345_raft', {}],
  ] as const) {
    it(`find a student by ${how}`, () => {
      expect(fill([of(submission, student)]).text).to.equal(HEAD + ADA);
    });
  }

  it('guess nobody: what two students or two submissions share decides nothing', () => {
    const twins = EXPORT.replace('"Boole, George"', '"Lovelace, Ada"');
    const {text, told} = fill([of('x', {name: 'Ada Lovelace'})], twins);
    expect(text).to.equal(NOTHING);
    expect(told[0]).to.equal('canvas.csv: no row, or more than one, for 1 submission: x');

    const both = fill([of('a', {id: '11'}), of('b', {id: 'u-ada'}), REFUSED]);
    expect(both.text).to.equal(NOTHING);
    expect(both.told.join('\n')).to.match(/for 3 submissions: mallory; a; b$/m);
  });

  it('never take a number for another one: downloads are named by the column ID alone', () => {
    const withoutAda = EXPORT.replace(/^"Lovelace.*\n/m, '').replace('u-george', '11');
    const {text, told} = fill([of('lovelaceada_11_345_raft')], withoutAda.replace('EX', ''));
    expect(text).to.equal(NOTHING);
    expect(told[0]).to.match(/for 1 submission: lovelaceada_11_345_raft$/);
  });

  it('look up all numbers of a roster in one column, and believe none against the names', () => {
    // Ada's is George's in Canvas, and hers in Canvas is that of somebody who is not in this table.
    const numbered = EXPORT.replace('u-ada', '12').replace('u-george', '21').replace('u-kit', '22');
    const {text} = fill([
      of('a', {id: '12'}), of('b', {id: '22'}), of('gone', {id: '11'}), of('c', {id: '21'}),
    ], numbered);
    expect(text).to.equal(HEAD + ADA.replace('u-ada', '12') + KIT.replace('u-kit', '22'));
    const stranger = fill([of('gone', {id: '13', name: 'Grace Hopper'})]);
    expect(stranger.text).to.equal(NOTHING);
    expect(stranger.told[0]).to.match(/for 1 submission: gone$/);
  });

  it('take the points of a group for each of its members, and name who has no row', () => {
    const [ada, grace] = [{id: 'u-ada', name: 'Ada'}, {name: 'Grace Hopper'}];
    const {text, told} = fill([{...of('submission_7', ada), students: [ada, {id: '13'}, grace]}]);
    expect(text).to.equal(HEAD + ADA + KIT);
    expect(told[0]).to.match(/for 1 submission: submission_7 \(Grace Hopper\)$/);
  });

  it('keep the grade of a submission that the grader failed on', () => {
    const {text} = fill([{...grade([]), submission: '13', slips: ['not graded: it died']}]);
    expect(text).to.equal(NOTHING);
  });

  it('keep separator, line ends, byte order mark and short rows', () => {
    const odd = '\ufeffStudent;ID;Section;Raft (901)\r\nPoints Possible;;;3\r\n' +
      '"Ada;\n Love";11;Mon;"0,5"\r\nBob;12;Tue';
    expect(fill([of('11'), of('12')], odd).text).to.equal(
      odd.replace('"0,5"', '2').replace('12;Tue', '12;Tue;2'));
  });

  it('keep the value of any cell that names a student', async () => {
    const cell = fc.oneof(fc.string(), fc.string({unit: 'grapheme'}),
      fc.constantFrom(...Object.values(HOSTILE).map(text => text.slice(0, 40))))
      .map(text => toUSVString(text).replace(/\r(?!\n)|\ufeff/g, ''));
    const rows = fc.array(fc.tuple(cell, cell, cell), {minLength: 1, maxLength: 5});
    const lineEnds = fc.constantFrom('\n', '\r\n');
    await fc.assert(fc.property(rows, fc.constantFrom(',', ';', '\t'), lineEnds,
      (others, delimiter, lineEnd) => {
        const table = [
          ['Student', 'ID', 'Section', 'Raft (901)', 'Note'],
          ...others.map(([name, section, note], n) => [name, String(n + 1), section, '', note]),
        ];
        const text = stringify(table, {
          delimiter, record_delimiter: lineEnd, quoted_match: /[\r\n]/,
        });
        const got = parse(fill([of('1')], text).text, {delimiter}) as string[][];
        fc.pre(!text.includes('Points Possible'));
        expect(got).to.deep.equal([table[0]!.slice(0, 4), [...table[1]!.slice(0, 3), '2']]);
      }), {seed: 1, numRuns: 300});
  });

  it('take one lab a column, less what lateness cost, and keep what a refused one has', () => {
    const columns = [{title: 'Raft (901)', lab: 5}, {title: '902', lab: 6}];
    const late = {
      lab: 5, submittedAt: '2026-01-01T00:00Z', dueAt: '2026-01-02T00:00Z', daysLate: 1,
      daysFree: 0, points: 0.25,
    };
    const {text, told, warned} = fill([
      {...of('11'), late: [late]}, {...REFUSED, submission: '13'},
    ], EXPORT, columns);
    expect(text).to.equal(HEAD + ADA.replace(',2', ',1.75'));
    expect(told).to.include('canvas.csv: left unchanged, because nothing was graded: 13 (refused)');
    expect(warned).to.deep.equal([
      `${LEAVES}1.00 in lab 5 of O'Neil "Kit", Catherine`,
      `${LEAVES}7.5 in lab 6 of Lovelace, Ada; 9 in lab 6 of O'Neil "Kit", Catherine`,
      'canvas.csv: "902" is out of 10.00 in Canvas, and the points are out of 0',
      'canvas.csv: fills in: "Raft (901)" (lab 5)',
    ]);
  });

  it('leave out a student to whom the assignment is not given, and say so', () => {
    const {text, warned} = fill([of('11'), of('13')], EXPORT.replace('1.00', 'N/A'));
    expect(text).to.equal(HEAD + ADA);
    expect(warned[0]).to.match(/Canvas would skip the points, .* not assigned to: O'Neil/);
  });

  for (const [note, says] of [
    ['Manual Posting (scores hidden from instructors)', 'exported while Canvas hid the names'],
    ['Manual Posting (Punkte ausgeblendet)', 'exported while Canvas hid the names'],
    ['Manual Posting', 'is not assigned to: Lovelace'],
  ] as const) {
    it(`explain a column of N/A under the note "${note}"`, () => {
      const exported = [
        'Student,ID,Section,Raft (901),Essay (902)', `,,,${note},Manual Posting (hidden)`,
        'Points Possible,,,3.00,9', '"Lovelace, Ada",11,A,N/A,N/A', '',
      ].join('\n');
      const {text, warned} = fill([of('11')], exported);
      expect(text).not.to.include('Lovelace');
      expect(warned).to.have.length(1);
      expect(warned[0]).to.include(says);
      expect(fill([], exported).warned.join()).not.to.include(says);
    });
  }

  it('refuse one column for two labs', () => {
    const columns = [{title: 'Raft (901)', lab: 5}, {title: '901', lab: 6}];
    expect(() => checkCanvas({text: EXPORT, columns})).to.throw(/"901" is named twice/);
  });

  it('say when Canvas counts out of another number', () => {
    const {warned} = fill([{...grade([lab([scenario()])]), submission: '11'}]);
    expect(warned[0]).to.equal(
      'canvas.csv: "Raft (901)" is out of 3.00 in Canvas, and the points are out of 1');
  });

  for (const [what, text, title, says] of [
    ['no such column', EXPORT, 'Raft', /no column "Raft"; it has Raft \(901\); Essay \(902\)$/],
    ['a column twice', EXPORT.replace('Essay (902)', 'Raft (901)'), '901', /more than one column/],
    ['a column nobody may write', EXPORT, 'Final Score', /read only/],
    ['no gradebook', 'a,b\n1,2\n', '901', /must have the columns Student, ID and Section/],
    ['an empty file', '', '901', /is empty/],
    ['half a quote', 'Student,ID,Section,"901\nx', '901', /is not CSV: /],
  ] as const) {
    it(`refuse ${what} before anybody is graded`, () => {
      expect(() => checkCanvas({text, columns: [{title}]})).to.throw(says)
        .with.property('name', 'UnusableFile');
    });
  }

  it('are left alone when none was named', () => {
    expect(canvas.write([PLAIN], context()).size).to.equal(0);
  });

  for (const [name, text] of Object.entries(HOSTILE)) {
    it(`stay a table of the same shape with ${name}`, () => {
      const {text: filled, told} = fill([hostile(text), of('11')]);
      expect(filled).to.equal(HEAD + ADA);
      expect(told.every(line => !/[\x00-\x1f\x7f-\x9f]/.test(line))).to.equal(true);
    });
  }
});
