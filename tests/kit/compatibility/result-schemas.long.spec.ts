/** A course's results pass today's schema, and that of the last release. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import sinon from 'sinon';
import {
  adjustPoints, extendDueDate,
} from '../../../harness/gradebook/commands/course/course-adjust';
import {withdrawHandIn} from '../../../harness/gradebook/commands/course/course-withdraw';
import type {Grade} from '../../../harness/grade/model/grade';
import {dueOn, printedBy, tickOnEachLook, TrialCourse} from '../gradebook/trials/trial-course';
import {problemsOf} from '../gradebook/reports/formats/grade-schema';
import {releasedResultSchema} from './result-schemas';

interface Course {
  readonly settings: object;
  /** The results must have these fields, or the course would show nothing new. */
  readonly fields: readonly (keyof Grade)[];
}

const COURSES: Readonly<Record<string, Course>> = {
  'the usual settings': {
    settings: {},
    fields: [
      'adjustments', 'ownDueDates', 'missed', 'overdue', 'refusals', 'withdrawn',
      'handedInNothing',
    ],
  },
  'free days, tutor groups and rules for single students': {
    settings: {
      late: {daysFree: 1, penaltyPerDay: 0.1, daysMost: 2},
      sections: {Raft: {labs: {2: {due: dueOn(1)}}}},
      students: {s100: {held: 'talk', excused: [2]}, s104: {override: {points: 3, why: 'oral'}}},
    },
    fields: ['daysLeft', 'held', 'excused', 'override'],
  },
  'late hours in steps, and a quiz': {
    settings: {
      late: {hoursFree: 5, of: 'earned', steps: [{hours: 30, penalty: 0.1}, {penalty: 0.5}]},
      quiz: {points: 5, file: 'quiz.csv'},
    },
    fields: ['hoursLeft', 'quiz', 'columns'],
  },
};

/** The term has a group, a resubmission, a refusal, a stranger, and each act. */
async function runTerm(trial: TrialCourse): Promise<void> {
  trial.handIn('lab1/s103+s104', 8, {day: 2});
  trial.handIn('lab1/s101', 7);
  trial.handIn('lab1/s102', 6);
  trial.handIn('lab1/stranger', 4, {day: 4});
  await trial.grade(1, 'lab1');
  trial.handIn('again/s102', 9, {day: 1});
  await trial.gradeWithZeros(1, 'again');
  trial.write('lab2/lovelaceada_LATE_4100_1_log.ts', '// 7');
  trial.write('lab2/moogben_LATE_4101_2_log.ts', '// 6');
  trial.write('lab2/ashcleo_4102_3_hand-in.zip', 'no zip');
  await trial.gradeWithZeros(2, 'lab2');
  await printedBy(() => {
    extendDueDate(trial.open(), {student: 's101', lab: '2', time: '1h'});
    adjustPoints(trial.open(), {student: 's101', part: '1', points: '+1', reason: 'oral'});
    adjustPoints(trial.open(), {student: 's102', part: 'design', points: '4'});
    withdrawHandIn(trial.open(), {student: 's100', lab: '2'});
  });
}

describe('the results of today\'s kit', () => {
  const problemsForRelease = releasedResultSchema();
  let trial: TrialCourse;

  beforeEach(() => tickOnEachLook());
  afterEach(() => {
    sinon.restore();
    trial.remove();
  });

  for (const [name, {settings, fields}] of Object.entries(COURSES)) {
    it(`pass the last release's schema in a course with ${name}`, async () => {
      trial = new TrialCourse({columns: {design: {points: 5}}, ...settings});
      trial.reports = ['json'];
      trial.write('course/quiz.csv', 'id,right,questions\ns100,1,2\n');
      await runTerm(trial);
      const results = fs.readdirSync(path.join(trial.folder, 'results'))
        .filter(file => file.endsWith('.json'))
        .map(file => JSON.parse(trial.read(`results/${file}`)) as Grade)
        .filter(result => 'submission' in result);

      expect(results.flatMap(Object.keys)).to.include.members([...fields]);
      expect(results.flatMap(problemsOf)).to.deep.equal([]);
      expect(results.flatMap(problemsForRelease)).to.deep.equal([]);
      expect(problemsForRelease({...results[0], total: 'none'})).to.not.deep.equal([]);
    });
  }
});
