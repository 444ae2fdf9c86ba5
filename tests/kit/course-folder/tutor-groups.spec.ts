/** A student changes tutor group in `students.csv` during the term. */
import {expect} from 'chai';
import fs from 'node:fs';
import sinon from 'sinon';
import {TrialCourse, dueOn, idOf, tickOnEachLook} from './trial-course';

const ADA = idOf(0);
const groupWithDueDay = (day: number) => ({labs: {1: {due: dueOn(day)}, 2: {due: dueOn(day)}}});

describe('a change of tutor group in the class list', () => {
  let course: TrialCourse;

  beforeEach(() => {
    tickOnEachLook();
    course = new TrialCourse({
      sections: {
        Early: {labs: {1: {due: '2020-11-09T12:00:00+01:00'}}},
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

  it('counts a first group from the start of term', async () => {
    moveAdaTo('');
    await gradeFridaysHandIn(1);
    expect(course.gradebook()[ADA]).to.equal('5,,,5');
    moveAdaTo('Early');
    await gradeFridaysHandIn(2);
    expect(course.gradebook()[ADA]).to.equal('4,5,,9');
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
