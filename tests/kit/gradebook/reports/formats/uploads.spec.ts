/** An upload is the same, whatever a spreadsheet has put around the rows of the export. */
import {expect} from 'chai';
import {canvas} from '../../../../../harness/gradebook/reports/formats/canvas';
import {moodle} from '../../../../../harness/gradebook/reports/formats/moodle';
import {context, PLAIN} from './example-grades';

const GRADES = [{...PLAIN, submission: 'ada', student: {email: 'ada@example.org'}}];

const PLATFORMS = [
  {
    name: 'Canvas',
    lines: [
      'Student;ID;SIS Login ID;Section;Raft (901);Essay (902)',
      'Points Possible;;;;3;10',
      'Ada Lovelace;11;ada@example.org;Monday;;7',
      'George Boole;12;george@example.org;Monday;;8',
    ],
    upload: [
      'Student;ID;SIS Login ID;Section;Raft (901)',
      'Points Possible;;;;3',
      'Ada Lovelace;11;ada@example.org;Monday;2',
    ],
    fill: (text: string) => canvas
      .write(GRADES, context({canvas: {text, columns: [{title: 'Raft (901)'}]}})).get('canvas.csv'),
  },
  {
    name: 'Moodle',
    lines: [
      'Identifier;Email address;Status;Grade',
      'Participant 501;ada@example.org;Submitted;',
      'Participant 502;george@example.org;No submission;',
    ],
    upload: ['Identifier;Email address;Grade', 'Participant 501;ada@example.org;2'],
    fill: (text: string) =>
      moodle.write(GRADES, context({moodle: {text}})).get('moodle-worksheet.csv'),
  },
];

const ADDITIONS: Readonly<Record<string, (lines: readonly string[]) => readonly string[]>> = {
  'a sep= line': lines => ['sep=;', ...lines],
  'a quoted sep= line': lines => ['"sep=;"', ...lines],
  'title rows': lines => ['Raft, winter term;;;', 'Exported on 3 November', '', ...lines],
  'a sep= line and a title': lines => ['sep=;', 'Raft;;;', ...lines],
  'empty rows': lines => lines.flatMap(line => [';;;;;', line, '']),
  'a row of sums': lines => [...lines, 'Total;;;;15'],
};

for (const {name, lines, upload, fill} of PLATFORMS) {
  describe(`the upload for ${name}`, () => {
    for (const [addition, addTo] of Object.entries(ADDITIONS)) {
      it(`leaves out ${addition}`, () => {
        for (const [mark, lineEnd] of [['', '\n'], ['\ufeff', '\r\n']]) {
          const fileWith = (rows: readonly string[]): string => mark + [...rows, ''].join(lineEnd);
          expect(String(fill(fileWith(addTo(lines))))).to.equal(fileWith(upload));
        }
      });
    }
  });
}
