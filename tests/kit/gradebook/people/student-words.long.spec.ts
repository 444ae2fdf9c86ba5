/** Each word that the class list has for a student finds them, wherever a student is named. */
import {expect} from 'chai';
import {currentGrades} from '../../../../harness/gradebook/course-folder/course-journal';
import {findStudent} from '../../../../harness/gradebook/people/find-student';
import {
  adjustPoints, extendDueDate,
} from '../../../../harness/gradebook/commands/course/course-adjust';
import {reportCourse} from '../../../../harness/gradebook/commands/course/course-report';
import {printedBy, TrialCourse} from '../trials/trial-course';

const CLASS = 'id,name,email,login\ns1,Ada Lovelace,ada@uni.example,alove\n' +
  's2,Kim Lee,kim@uni.example,klee\n';

describe('a student of a course', () => {
  let trial: TrialCourse;
  const totals = (): object => Object.fromEntries(currentGrades(trial.open()).grades
    .filter(({total}) => total > 0).map(({student, total}) => [student?.id, total]));
  const adjust = (student: string): Promise<string> => printedBy(() =>
    adjustPoints(trial.open(), {student, part: '1', points: '+2', reason: 'oral check'}));

  beforeEach(() => {
    trial = new TrialCourse({gradebook: {}});
    trial.write('course/students.csv', CLASS);
  });

  afterEach(() => trial.remove());

  for (const word of ['S1', 'ada@uni.example', 'alove']) {
    it(`is "${word}" in a download, a command, a list of points and course.json`, async () => {
      trial.handIn(`lab1/${word}`, 5, {day: 1});
      await trial.grade(1, 'lab1');
      expect(totals()).to.deep.equal({s1: 4});

      for (const other of ['s1', 'ADA@uni.example', 'ALOVE', 'Lovelace, Ada', 'ada']) {
        expect(findStudent(currentGrades(trial.open()).people, other).label).to.include('(s1)');
      }
      await adjust(word);
      trial.write('course/quiz.csv', 'id,right,questions\nklee,1,2\n');
      trial.edit({
        students: {klee: {excused: [2]}, [word]: {labs: {1: {extraDays: 1}}}},
        quiz: {points: 6, file: 'quiz.csv'},
      });
      expect(totals()).to.deep.equal({s1: 7, s2: 3});
      expect(currentGrades(trial.open()).grades.map(({excused}) => excused)).to.deep.include([2]);
    });
  }

  it('keeps adjustments and extensions under a new name and e-mail', async () => {
    trial.handIn('lab1/kim@uni.example', 5, {day: 1});
    await trial.grade(1, 'lab1');
    await adjust('klee');
    await printedBy(() => extendDueDate(trial.open(), {student: 's2', lab: '1', time: '1d'}));

    trial.write('course/students.csv', CLASS.replace('Kim Lee,kim@', 'Jiho Park,jiho@'));
    expect(await printedBy(() => reportCourse(trial.open()))).to.include('Nobody\'s points moved');
    expect(totals()).to.deep.equal({s2: 7});
  });

  it('has not left the class when a worksheet tells two namesakes apart', async () => {
    trial.write('course/students.csv', CLASS.replace('Ada Lovelace', 'Kim Lee'));
    trial.handIn('lab1/Kim Lee_501_assignsubmission_file', 8);
    trial.handIn('lab1/Kim Lee_502_assignsubmission_file', 5);
    await trial.grade(1, 'lab1');
    const moodle = trial.write('sheet.csv', 'Identifier,Full name,Email address,Grade\n' +
      'Participant 501,Kim Lee,ada@uni.example,\nParticipant 502,Kim Lee,kim@uni.example,\n');

    expect(await trial.grade(1, 'lab1', {moodle})).to.not.match(/No longer in|-> none/);
    expect(totals()).to.deep.equal({s1: 8, s2: 5});
  });

  it('keeps their points when their mistyped id goes to its true owner', async () => {
    trial.handIn('lab1/kim@uni.example', 5);
    await trial.grade(1, 'lab1');
    await adjust('s2');

    trial.write('course/students.csv',
      `${CLASS.replace('s2', 's3')}s2,Max Born,max@uni.example,\n`);
    expect(totals()).to.deep.equal({s3: 7});
  });
});
