/**
 * totals.csv has the final points. ../../../grade/model/score-sheet.spec.ts holds that its rows add
 * up.
 *
 * Only the first two tests pin the whole header. The others read cells by their titles.
 */
import {expect} from 'chai';
import {parse} from 'csv-parse/sync';
import type {Grade, Lateness} from '../../../../../harness/grade/model/grade';
import {totalsCsv} from '../../../../../harness/gradebook/reports/formats/totals-csv';
import {madeGrade, madeLab} from '../../grading/made-grades';
import {HOSTILE, hostile, REFUSED} from './example-grades';

type Row = Readonly<Record<string, string>>;

const LAB_1 = 'lab 1 lab-1 (of 10)';
const SUMMAND_TITLE = /^lab \d+$|\(of \d+\)$|^type penalty$|^change by override$/;
const DESIGN = {name: 'design', title: 'Design', points: 4, pointsMost: 5, reason: ''};

function rowsOf(...grades: readonly Grade[]): readonly Row[] {
  return parse(totalsCsv(grades), {columns: true});
}

/** Returns the cells that make up the total, in the order of their columns. */
function pointsIn(row: Row): readonly string[] {
  return Object.entries(row).filter(([title]) => SUMMAND_TITLE.test(title)).map(([, cell]) => cell);
}

function lateBy(points: number): Lateness {
  return {
    lab: 1, submittedAt: '2026-11-05T10:00:00Z', dueAt: '2026-11-03T23:59:00Z',
    daysLate: 2, daysFree: 0, points,
  };
}

describe('totals.csv', () => {
  it('has only the student, the labs, the sums and a note, if nothing else counts', () => {
    const ben = madeGrade('ben', {labs: [madeLab(1, 4.76), madeLab(4, 3)], total: 7.76});
    expect(totalsCsv([ben])).to.equal(
      `submission,${LAB_1},lab 4 lab-4 (of 10),total,note,out of\nben,4.76,3,7.76,,20\n`);
  });

  it('has its columns in a fixed order, if everything counts', () => {
    const kim = madeGrade('kim', {
      student: {id: 's1', name: 'Kim', email: 'kim@example.edu'}, late: [lateBy(1)],
      columns: [DESIGN], quiz: {points: 2, pointsMost: 3}, hunt: {points: 1, pointsMost: 2},
      typePenalty: 0.5, override: {points: 7, why: 'oral check'}, total: 7, daysLeft: 2,
    });
    expect(Object.keys(rowsOf(kim)[0]!)).to.deep.equal([
      'submission', 'student id', 'student name', 'student email', LAB_1, 'design (of 5)',
      'quiz (of 3)', 'hunt (of 2)', 'type penalty', 'change by override', 'total', 'note',
      'out of', 'free days left',
    ]);
  });

  it('has the free days or hours that are left, unless the grade is held back', () => {
    const held = madeGrade('kim', {daysLeft: 2, held: 'an inquiry'});
    const rows = rowsOf(madeGrade('ada', {daysLeft: 0}), held);
    expect(rows.map(row => [row['out of'], row['free days left']]))
      .to.deep.equal([['10', '0'], ['', '']]);
    expect(rowsOf(madeGrade('ada', {hoursLeft: 30}))[0]).to.include({'free hours left': '30'});
  });

  it('tells a missing line of an exam from wrong answers', () => {
    const quiz = {points: 0, pointsMost: 3};
    const wrong = madeGrade('ada', {quiz: {...quiz, answers: {right: 0, questions: 3}}});
    expect(rowsOf(wrong, madeGrade('kim', {quiz})).map(row => row['note']))
      .to.deep.equal(['', 'No line in the list of the quiz.']);
  });

  for (const [late, note] of [
    [{...lateBy(0), hours: {late: 30, free: 30}}, 'Lab 1 was 30 hours late, which cost nothing.'],
    [{...lateBy(2), isTimeUnknown: true}, 'Canvas marks lab 1 as late, which cost 2 points.'],
  ] as const) {
    it(`notes: ${note}`, () => {
      expect(rowsOf(madeGrade('kim', {late: [late]}))[0]!['note']).to.equal(note);
    });
  }

  it('shows a lab after lateness and adjustments, and all else that counts', () => {
    const kim = madeGrade('kim', {
      late: [lateBy(1)], adjustments: [{lab: 1, points: -0.25, reason: 'untidy'}],
      columns: [DESIGN], quiz: {points: 2, pointsMost: 3, answers: {right: 2, questions: 3}},
      hunt: {points: 1, pointsMost: 2, answers: {right: 1, questions: 2}},
      typePenalty: 0.5, total: 15.25,
    });
    const ada = madeGrade('ada', {override: {points: 7, why: 'oral check'}, total: 7});
    const [kimRow, adaRow] = rowsOf(kim, ada);
    expect(pointsIn(kimRow!)).to.deep.equal(['8.75', '4', '2', '1', '-0.5', '']);
    expect(pointsIn(adaRow!)).to.deep.equal(['10', '', '', '', '0', '-3']);
    expect(kimRow).to.include({
      total: '15.25',
      note: 'Lab 1 was 2 days late, which cost 1 point. Staff adjusted lab 1 down by 0.25 points.',
    });
    expect(adaRow).to.include(
      {total: '7', note: 'No mark: design. The total is set by an override: oral check'});
  });

  it('has a row for each member of a group', () => {
    const students = [{id: 's1', name: 'Kim'}, {id: 's2'}];
    const rows = rowsOf(madeGrade('pair', {student: students[0]!, students}));
    const shared = {submission: 'pair', [LAB_1]: '10', total: '10', note: ''};
    expect(rows).to.have.length(2);
    expect(rows[0]).to.include({...shared, 'student id': 's1', 'student name': 'Kim'});
    expect(rows[1]).to.include({...shared, 'student id': 's2', 'student name': ''});
    expect(rows[0]).to.not.have.property('student email');
  });

  it('tells nothing of a grade that is held back, not even by a column', () => {
    const kim = madeGrade('kim', {
      held: 'a suspicion', typePenalty: 1, columns: [DESIGN], override: {points: 3, why: 'copied'},
    });
    const [adaRow, kimRow] = rowsOf(madeGrade('ada'), kim);
    expect(adaRow).to.deep.equal(rowsOf(madeGrade('ada'))[0]);
    expect(Object.values(kimRow!).filter(cell => cell !== '')).to.deep.equal(['kim', 'Held back.']);
  });

  const WITHOUT_POINTS: readonly (readonly [Partial<Grade>, string, string])[] = [
    [{excused: [1]}, '', 'Excused: lab 1.'],
    [{notGraded: [1]}, '', 'No graded submission: lab 1.'],
    [{notGraded: [1], handedInNothing: true}, '', 'Handed in nothing: lab 1.'],
    [{notGraded: [1], missed: [1]}, '0', 'Not handed in: lab 1.'],
    [{notGraded: [1], missed: [1], withdrawn: [1]}, '0', 'A submission was withdrawn: lab 1.'],
    [{notGraded: [1], refusals: [{lab: 1, reason: 'empty'}]}, '', 'Refused in lab 1: empty.'],
    [{notGraded: [1], pending: [1], slips: ['no disk']}, '',
      'Not graded yet: lab 1. The grader could not finish, so points may be missing.'],
    [{maybeAlso: ['k-lee']}, '', 'Points may be missing, if this student is also k-lee.'],
  ];
  for (const [change, points, note] of WITHOUT_POINTS) {
    it(`explains a lab without points: ${note}`, () => {
      const [, kim] = rowsOf(madeGrade('ada'), madeGrade('kim', {labs: [], ...change}));
      expect(kim).to.include({submission: 'kim', total: points, note});
      expect(pointsIn(kim!)).to.deep.equal([points]);
    });
  }

  it('says what an excused student\'s total is out of', () => {
    const [ada, kim] = rowsOf(madeGrade('ada'), madeGrade('kim', {excused: [2], pointsMost: 10}));
    expect(kim).to.include({'note': 'Excused: lab 2.', 'out of': '10'});
    expect(ada!.note).to.equal('');
  });

  it('names the cap, and leaves out step points of which it has left nothing', () => {
    const noteOf = (more: object): string =>
      rowsOf(madeGrade('kim', {labs: [{...madeLab(7, 7), ...more}]}))[0]!.note!;
    expect(noteOf({capped: {points: 9.53, atMost: 7}, stepGains: [{points: 0.16, kept: 0}]}))
      .to.equal('Lab 7 can lose data, so the safety cap cut it from 9.53 to 7 points.');
    expect(noteOf({capped: {points: 9, atMost: 7, parts: [{part: 'b', points: 3, atMost: 1}]}}))
      .to.equal('Lab 7b can lose data, so the safety cap cut it from 3 to 1 point.');
  });

  it('has the sum of each lab\'s adjustments, without their reasons', () => {
    const adjustments = [[2, 0.1], [1, -8], [2, 0.2], [1, 1], [3, 1], [3, -1]]
      .map(([lab, points]) => ({lab: lab!, points: points!, reason: 'copied from Ada'}));
    expect(rowsOf(madeGrade('kim', {labs: [madeLab(1, 8)], adjustments}))[0]!.note)
      .to.equal('Staff adjusted lab 1 down by 7 points. Staff adjusted lab 2 up by 0.3 points.');
  });

  it('gives a refused submission no 0', () => {
    const rows = rowsOf({...REFUSED, quiz: {points: 0, pointsMost: 3}});
    expect(rows.map(pointsIn)).to.deep.equal([[]]);
    expect(rows[0]).to.include(
      {submission: 'mallory', total: '', note: 'Refused in all labs: skeleton/log.ts is a link.'});
  });

  for (const [name, text] of Object.entries(HOSTILE)) {
    it(`holds ${name} as text, in one row`, () => {
      const rows = rowsOf({...hostile(text), columns: [{...DESIGN, name: text}]});
      expect(rows).to.have.length(1);
      const {'change by override': change, ...others} = rows[0]!;
      expect(change).to.equal('-3');
      for (const cell of Object.entries(others).flat()) {
        expect(cell).to.not.match(/^[=+\-@\t\r]|[\x00-\x1f\x7f-\x9f]/);
        expect(cell.length).to.be.at.most(2_000);
      }
    });
  }
});
