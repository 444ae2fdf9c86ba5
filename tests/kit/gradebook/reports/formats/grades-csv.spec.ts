/**
 * grades.csv: one row a student, and no formulas.
 */
import {expect} from 'chai';
import {parse} from 'csv-parse/sync';
import type {Grade} from '../../../../../harness/grade/model/grade';
import {gradesCsv} from '../../../../../harness/gradebook/reports/formats/grades-csv';
import {context, grade, HOSTILE, hostile, lab, PLAIN, REFUSED, scenario, WHOLE}
  from './example-grades';

type Row = Readonly<Record<string, string>>;

/** The header of each release begins with these columns, or with the first of them. */
const RELEASED_ORDER = [
  'submission', 'student id', 'student name', 'student email', 'lab 5 election (of 3)', 'points',
  'points most', 'type penalty', 'late penalty', 'override', 'total', 'scenarios passed',
  'scenarios failed', 'not written', 'refused', 'note', 'grader slips', 'sandbox tier', 'digest',
  'policy', 'kit', 'safety broken', 'never graded', 'excused', 'handed in', 'newest refused',
  'tutor group', 'feedback page', 'held back', 'quiz', 'quiz most', 'quiz right', 'quiz questions',
  'hunt', 'hunt most', 'hunt caught', 'hunt mistakes', 'design (of 10)', 'by hand', 'reasons',
];

function rowsOf(grades: readonly Grade[]): readonly Row[] {
  const [text] = gradesCsv.write(grades, context()).values();
  return parse(String(text), {columns: true});
}

describe('grades.csv', () => {
  it('has a row a submission and a column a lab', () => {
    const other = grade([lab([scenario()], {lab: 1, name: 'log'})], {submission: 'ben'});
    expect(String([...gradesCsv.write([PLAIN, other, REFUSED], context()).values()][0])).to.equal([
      'submission,student id,student name,student email,lab 1 log (of 1),lab 5 election (of 3),' +
        'points,points most,type penalty,late penalty,override,total,scenarios passed,' +
        'scenarios failed,not written,refused,note,grader slips,sandbox tier,digest,policy,kit,' +
        'safety broken,never graded,excused,handed in,newest refused,tutor group,feedback page,' +
        'held back,final lab 1,final lab 5',
      'ada,,,,,2,2,3,0,0,,2,2,1,0,,,0,1,sha256:aaaaaaaaaaaa,sha256:0123456789ab,0.1.0,,,,yes,,,' +
        'ada.html,,,2',
      'ben,,,,1,,1,1,0,0,,1,1,0,0,,,0,1,sha256:aaaaaaaaaaaa,sha256:0123456789ab,0.1.0,,,,yes,,,' +
        'ben.html,,1,',
      'mallory,,,,,,0,20,0,0,,0,0,0,0,skeleton/log.ts is a link,,0,1,,sha256:0123456789ab,0.1.0,' +
        ',,,yes,,,mallory.html,,,',
      '',
    ].join('\n'));
  });

  it('keeps each released column in its place, and shows a lab\'s final points last', () => {
    const [row] = rowsOf([{
      ...PLAIN, quiz: {points: 1, pointsMost: 2}, hunt: {points: 1, pointsMost: 2},
      columns: [{name: 'design', title: 'Design', points: 8, pointsMost: 10, reason: ''}],
      adjustments: [{lab: 5, points: 0.5, reason: 'oral check'}],
    }]);
    expect(Object.keys(row!).slice(0, RELEASED_ORDER.length)).to.deep.equal(RELEASED_ORDER);
    expect(row).to.include({'lab 5 election (of 3)': '2', 'final lab 5': '2.5'});
  });

  it('says where safety broke, what does not count, and who handed in nothing', () => {
    const unsafe = lab([scenario()], {safetyBroken: ['Log Matching']});
    const [ada, zoe] = rowsOf([
      grade([unsafe], {notGraded: [1, 3], excused: [7], newestRefused: 'it is empty'}),
      grade([], {submission: 'zoe', handedInNothing: true, notGraded: [1, 3, 5]}),
    ]);
    expect(ada).to.include({
      'safety broken': 'lab 5', 'never graded': 'lab 1, lab 3', 'excused': 'lab 7',
      'handed in': 'yes', 'newest refused': 'it is empty',
    });
    expect(zoe).to.include({'lab 5 election (of 1)': '', 'handed in': 'nothing', 'total': '0'});
  });

  it('has no total while the grader owes a student their only grade', () => {
    const slips = ['not graded: it needs another machine'];
    const [ungraded, partlyGraded, overridden] = rowsOf([
      grade([], {slips}),
      {...PLAIN, slips},
      grade([], {slips, override: {points: 3, why: 'oral check'}, total: 3}),
    ]);
    expect(ungraded).to.include({points: '', total: ''});
    expect(partlyGraded).to.include({points: '2', total: '2'});
    expect(overridden).to.include({total: '3'});
  });

  it('has a row for each member of a group', () => {
    const students = [{name: 'Ada', id: '1', section: 'Tuesday'}, {email: 'ben@example.org'}];
    const [ada, ben, ...others] = rowsOf([{...PLAIN, student: students[0]!, students}]);
    expect(ada).to.include({
      'submission': 'ada', 'student name': 'Ada', 'total': '2', 'tutor group': 'Tuesday',
    });
    expect(ben).to.include({
      'submission': 'ada', 'student name': '', 'student email': 'ben@example.org', 'total': '2',
    });
    expect(others).to.deep.equal([]);
  });

  it('has who it was, and what was given and taken', () => {
    expect(rowsOf([WHOLE])[0]).to.include({
      'student id': 's1234', 'student name': 'Ada Lovelace', 'student email': 'ada@example.org',
      'late penalty': '0.1', 'type penalty': '0.5', 'override': '15', 'total': '15',
      'note': 'shown in the office hour', 'grader slips': '1',
    });
  });

  for (const [name, text] of Object.entries(HOSTILE)) {
    it(`holds ${name} as text, in one row`, () => {
      const rows = rowsOf([hostile(text), PLAIN]);
      expect(rows.length).to.equal(2);
      for (const cell of Object.values(rows[0] ?? {})) {
        expect(cell).to.not.match(/^[=+\-@\t\r]|[\x00-\x1f\x7f-\x9f]/);
        expect(cell.length).to.be.lessThan(500);
      }
      expect(rows[1]?.['submission']).to.equal('ada');
    });
  }
});
