/**
 * A course is set up from each recorded Moodle, whose class, groups and settings then change.
 * Each test goes on where the one before it has ended.
 */
import {expect} from 'chai';
import {makeMoodleCourse} from '../../../../harness/gradebook/commands/course/course-new';
import {findAllItems} from '../../../../harness/gradebook/commands/course/course-reports';
import {statusLines} from '../../../../harness/gradebook/commands/course/course-status';
import {currentGrades} from '../../../../harness/gradebook/course-folder/course-journal';
import {gradebookPoints} from '../../../../harness/grade/model/grade';
import {isNote} from '../../../../harness/gradebook/reports/items/withholding';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {printedBy} from '../trials/trial-course';
import {ConnectedCourse, failureOf} from './connected-course';
import {RecordedMoodle, RELEASES, TOKEN} from './recorded-moodle';

const AS_HANDED_IN = {ada: 8, ben: 8, dora: 3, finn: 3, jon: 6, zoe: 6};
const REFUSALS = {
  '4.5.17': {'hidden grades': '"Show grades"'},
  '5.3.2': {
    'hidden grades': '"Show grades"', 'a late penalty': '"Grade penalties"',
    'two markers': 'several markers',
  },
};

function readPoints(trial: ConnectedCourse, lab: number) {
  return Object.fromEntries(currentGrades(trial.open()).grades
    .map(grade => [grade.student!.email!.split('@')[0], gradebookPoints(grade, lab)]));
}

function listItems(trial: ConnectedCourse) {
  return findAllItems(trial.open(), currentGrades(trial.open())).filter(item => !isNote(item));
}

for (const release of RELEASES) describe(`a class that changes in Moodle ${release}`, () => {
  const moodle = new RecordedMoodle('changes', release);
  let trial: ConnectedCourse;
  let other: ConnectedCourse;
  const setUp = async (course: ConnectedCourse, scene = 'setup') => {
    moodle.play(scene);
    removeFolder(course.folder);
    const printed = await printedBy(() =>
      makeMoodleCourse(course.folder, {moodle: moodle.address, zone: 'UTC'}, TOKEN));
    course.edit({labs: {1: {points: 10}, 2: {points: 10}}, late: {penaltyPerDay: 0.1}});
    return printed;
  };
  before(async () => {
    await moodle.start();
    trial = new ConnectedCourse(moodle.address);
    other = new ConnectedCourse(moodle.address);
  });
  after(() => {
    moodle.stop();
    trial.remove();
    other.remove();
  });

  it('refuses to take the class from a tutor who sees only his group', async () => {
    expect(await failureOf(setUp(trial, 'tutor'))).to.include('only some groups');
  });

  it('lists the active students without staff, and names the settings to change', async () => {
    expect(await setUp(trial)).to.include('with 6 students').and.include('leaves out 1 student')
      .and.include('"Lab 1" has a maximum of 10 in Moodle, but lab 1 is worth 8');
    expect(trial.read('students.csv')).to.include(',Ada Lovelace,ada@uni.example,4\n');
  });

  it('takes the due date, each override and the better attempt from Moodle', async () => {
    // All earn 8. Ben is two days late, and Finn misses his earlier date by a day. Dora's group has
    // a later date, and Zoë has none. Jon's second attempt is late, and earns 3.
    moodle.play('dates');
    await trial.fetch(1);
    expect(readPoints(trial, 1)).to.deep.equal({ada: 8, ben: 6, dora: 8, finn: 7, jon: 8, zoe: 8});
    expect(listItems(trial)).to.deep.equal([]);
    expect(statusLines(trial.open()).join('\n')).to.match(/^1 log .* 16 Oct 2020, 23:59/m);
  });

  it('keeps the owners if partners swap after a fetch', async () => {
    moodle.play('pairs');
    await trial.fetch(2);
    expect([readPoints(trial, 2), listItems(trial)]).to.deep.equal([AS_HANDED_IN, []]);
    moodle.play('swapped');
    await trial.fetch(2);
    expect(readPoints(trial, 2)).to.deep.equal(AS_HANDED_IN);
    expect(listItems(trial).map(({kind}) => kind)).to.deep.equal(['team-differs']);
  });

  it('names both partners who swapped before the first fetch, and nobody else', async () => {
    await setUp(other);
    moodle.play('swapped');
    await other.fetch(2);
    const text = listItems(other).map(item => item.text).join();
    expect(text.match(/\w+(?=@\S+ may have joined)/g)).to.have.members(['ben', 'finn']);
  });

  for (const [scene, words] of Object.entries(REFUSALS[release])) {
    it(`refuses an upload with ${scene} before it saves anything`, async () => {
      moodle.play(scene);
      expect(await failureOf(trial.upload(1))).to.include(words);
      expect(moodle.listSaves()).to.deep.equal([]);
    });
  }

  it('gives the line of a joiner, and no 0 for a lab before her time', async () => {
    moodle.play('joiner');
    const [line] = /,Eva Novak,eva@uni\.example,\d+/.exec(await trial.fetch(1))!;
    trial.write('course/students.csv', `${trial.read('students.csv')}${line}\n`);
    moodle.play('joiner');
    await trial.fetch(1);
    expect(readPoints(trial, 1)).to.include({ada: 8, eva: undefined});
  });
});
