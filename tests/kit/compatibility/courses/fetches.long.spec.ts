/** A stored fetch keeps its points, whether it was recorded as a worksheet or as Moodle said it. */
import {expect} from 'chai';
import {parse} from 'csv-parse/sync';
import {findAllItems} from '../../../../harness/gradebook/commands/course/course-reports';
import {currentGrades} from '../../../../harness/gradebook/course-folder/course-journal';
import {gradebookPoints} from '../../../../harness/grade/model/grade';
import type {ConnectedCourse} from '../../gradebook/moodle/connected-course';
import {SoloMoodle} from '../../gradebook/moodle/solo-moodle';
import {unpack} from '../archive';
import {fixture} from '../fixtures';

describe('a stored fetch from Moodle', () => {
  let moodle: SoloMoodle;
  let trial: ConnectedCourse;
  beforeEach(async () => {
    moodle = new SoloMoodle();
    await moodle.start();
    moodle.varyClass();
    trial = moodle.makeCourse();
  });
  afterEach(() => {
    moodle.stop();
    trial.remove();
  });

  const points = () => Object.fromEntries(currentGrades(trial.open()).grades
    .map(grade => [grade.student!.email!.split('@')[0], gradebookPoints(grade, 1)]));

  /** Returns the totals that the fixture's own kit wrote. */
  async function open(name: string): Promise<object> {
    await unpack(fixture(name, 'fetch.tar.br'), trial.folder);
    trial.edit({moodle: {course: moodle.address}});
    const rows = parse<Record<string, string>>(trial.read('results/totals.csv'),
      {columns: true, bom: true});
    return Object.fromEntries(
      rows.map(row => [row['student email']!.split('@')[0], Number(row['total'])]));
  }

  it('keeps the points of 0.12.0 until the next fetch, which lists its moves', async () => {
    const stored = await open('d478c426');
    expect(points()).to.deep.equal(stored).and.to.deep.equal({ada: 7, ben: 2, cleo: 8, dan: 0});
    expect(await trial.fetch(1)).to.match(/Ben Moog.*2 -> 8/).and.to.match(/Cleo Ash.*8 -> 6/);
    expect(points()).to.deep.equal({ada: 7, ben: 8, cleo: 6, dan: 0});
  });

  it('asks before it takes Moodle\'s date for a lab that 0.12.0 has graded', async () => {
    await open('d478c426');
    trial.edit({labs: {1: {points: 10}}});
    await trial.fetch(1);
    expect(points()).to.include({ada: 8, cleo: 8});
    expect(findAllItems(trial.open(), currentGrades(trial.open())).map(({text}) => text).join())
      .to.include('an earlier kit has graded this lab');
  });

  it('has numbers, attempts and dates, also for a lab without a date of its own', async () => {
    const stored = await open('fetch-1');
    expect(points()).to.deep.equal(stored).and.to.deep.equal({ada: 7, ben: 8, cleo: 6, dan: 0});
    expect(currentGrades(trial.open()).grades.map(({student}) => student!.moodleId))
      .to.have.members(['11', '12', '13', '14']);
  });

  it('knows its students by their numbers, and a forgotten one under a new name', async () => {
    await unpack(fixture('moodle-numbers-1', 'fetch.tar.br'), trial.folder);
    trial.edit({moodle: {course: moodle.address}});
    const cells = () => currentGrades(trial.open()).grades
      .map(grade => `${grade.student!.moodleId} ${gradebookPoints(grade, 1)}`);
    expect(cells()).to.have.members(['12 8', '13 6', '14 0']);
    Object.assign(moodle.users.ada, {fullname: 'Grace King', email: 'king@uni.example'});
    await trial.fetch(1);
    expect(cells()).to.have.members(['12 8', '13 6', '14 0']);
    expect(trial.read('results/journal.jsonl')).to.not.match(/King|"moodleId":"11"/);
  });

  it('has groups, and the members\' own rows that show a swap before the fetch', async () => {
    const stored = await open('fetch-groups-1');
    expect(points()).to.deep.equal(stored).and.to.deep.equal({ada: 8, ben: 3, cleo: 3, dan: 8});
    expect(findAllItems(trial.open(), currentGrades(trial.open())).map(({text}) => text).join())
      .to.match(/but Dan Test[^;]* may have joined/).and.to.match(/but Ben Test[^;]* may have/);
  });
});
