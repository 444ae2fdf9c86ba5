/** A student changes tutor group in `students.csv` during the term. */
import {expect} from 'chai';
import fs from 'node:fs';
import sinon from 'sinon';
import {extendDueDate} from '../../../../../harness/gradebook/commands/course/course-adjust';
import {gradeCourse} from '../../../../../harness/gradebook/commands/course/course-grade';
import type {RunWatcher} from '../../../../../harness/gradebook/model/run-watcher';
import {
  TrialCourse, dueOn, gradeWithFake, handedInOn, idOf, printedBy, tickOnEachLook,
} from '../../trials/trial-course';

const ADA = idOf(0);
const DAY_BEFORE = '2020-11-09T12:00:00+01:00';
const groupWithDueDay = (day: number) => ({labs: {1: {due: dueOn(day)}, 2: {due: dueOn(day)}}});

describe('a change of tutor group in the class list', () => {
  let course: TrialCourse;

  beforeEach(() => {
    tickOnEachLook();
    course = new TrialCourse({
      sections: {
        Early: {labs: {1: {due: DAY_BEFORE}, 2: {due: DAY_BEFORE}}},
        Monday: groupWithDueDay(1),
        Friday: groupWithDueDay(5),
      },
    });
  });

  afterEach(() => {
    sinon.restore();
    course.remove();
  });

  function moveAdaTo(group: string): void {
    const list = course.read('students.csv').replace(/(?<=ada@school\.example,)\w*/, group);
    fs.writeFileSync(course.open().studentsFile, list);
  }

  async function gradeFridaysHandIn(lab: number): Promise<void> {
    course.handIn(`lab${lab}/${ADA}`, 10, {day: 5, version: `lab ${lab}`});
    await course.grade(lab, `lab${lab}`);
  }

  for (const [from, to, points] of [
    ['Friday', 'Monday', '10,6,,16'],
    ['Monday', 'Friday', '10,10,,20'],
  ] as const) {
    it(`gives only a graded lab the later date: from ${from} to ${to}`, async () => {
      moveAdaTo(from);
      await gradeFridaysHandIn(1);
      moveAdaTo(to);
      await gradeFridaysHandIn(2);
      expect(course.gradebook()[ADA]).to.equal(points);
    });
  }

  it('keeps the group if the cell is emptied', async () => {
    moveAdaTo('Friday');
    await gradeFridaysHandIn(1);
    moveAdaTo('');
    await gradeFridaysHandIn(2);
    expect(course.gradebook()[ADA]).to.equal('10,10,,20');
    moveAdaTo('Monday');
    await gradeFridaysHandIn(3);
    expect(course.gradebook()[ADA], 'after a later move').to.equal('10,10,5,25');
  });

  for (const [group, points] of [['Early', '5,4,,9'], ['Friday', '10,10,,20']] as const) {
    it(`gives only a graded lab the later date: from no group to ${group}`, async () => {
      moveAdaTo('');
      await gradeFridaysHandIn(1);
      expect(course.gradebook()[ADA]).to.equal('5,,,5');
      moveAdaTo(group);
      await gradeFridaysHandIn(2);
      expect(course.gradebook()[ADA]).to.equal(points);
    });
  }

  it('makes no lab late if the first group comes from a later lab\'s roster', async () => {
    const roster = course.write('roster.csv', `file,id,section\n${ADA},${ADA},Early\n`);
    moveAdaTo('');
    await gradeFridaysHandIn(1);
    course.handIn(`lab2/${ADA}`, 10, {day: 5, version: 'lab 2'});
    await course.grade(2, 'lab2', {roster});
    expect(course.gradebook()[ADA]).to.equal('5,4,,9');
  });

  it('gives partners the latest of their dates, also if they work alone later', async () => {
    moveAdaTo('Friday');
    course.handIn(`lab1/${ADA}+${idOf(1)}`, 10, {day: 5});
    await course.grade(1, 'lab1');
    await gradeFridaysHandIn(2);
    expect(course.gradebook()[idOf(1)]).to.equal('10,,,10');
  });

  it('shows in the progress of a grading, as does an extension', async () => {
    moveAdaTo('Friday');
    await printedBy(() => extendDueDate(course.open(), {student: 'ben', lab: '1', time: '3d'}));
    for (const name of ['lovelaceada_4100_1_log.ts', 'moogben_4101_2_log.ts']) {
      course.write(`canvas/${name}`, '// 10');
    }
    const totals: Record<string, number> = {};
    const watcher: RunWatcher = {onGraded: grade => void (totals[grade.submission] = grade.total)};
    const request = {labs: '1', download: course.at('canvas'), at: handedInOn(5), anyway: true};
    await printedBy(() => gradeCourse(course.open(), request,
      setup => gradeWithFake({...setup, run: {...setup.run, watcher}})));
    expect(totals).to.deep.equal({lovelaceada_4100: 10, moogben_4101: 8});
  });

  it('makes no lab late in a regrade', async () => {
    moveAdaTo('Friday');
    await gradeFridaysHandIn(1);
    moveAdaTo('Monday');
    course.corrections[1] = 1;
    await course.regrade();
    expect(course.gradebook()[ADA]).to.equal('9,,,9');
  });
});
