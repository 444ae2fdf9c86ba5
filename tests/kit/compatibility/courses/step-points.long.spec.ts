/**
 * A graded course keeps its totals until its instructor adds step points, or removes them.
 *
 * Read next: make/steps.ts, which says who handed in what.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {reportCourse} from '../../../../harness/gradebook/commands/course/course-report';
import {makeCourse} from '../../../../harness/gradebook/commands/course/course-new';
import {CourseJournal} from '../../../../harness/gradebook/course-folder/course-journal';
import {readLines} from '../../../../harness/gradebook/journal/journal-lines';
import {pointsByStudent} from '../../../../harness/gradebook/points/point-changes';
import {printedBy, TrialCourse} from '../../gradebook/trials/trial-course';
import {unpack} from '../archive';
import {fixture} from '../fixtures';

const WITHOUT_STEPS = [10, 1.83];
const WITH_STEPS = [10, 4.29];

describe('step points in a stored course', () => {
  let trial: TrialCourse;
  afterEach(() => trial.remove());

  const totals = () =>
    pointsByStudent(new CourseJournal(trial.open()).recordedGrades()).map(({total}) => total);
  const report = () => printedBy(() => reportCourse(trial.open()));
  const beginNextYear = () => printedBy(() => makeCourse(trial.at('next'), {from: trial.folder}));
  const readNextYear = () => fs.readFileSync(trial.at('next/course.json'), 'utf8');

  async function unpackCourse(name: string): Promise<void> {
    trial = new TrialCourse();
    fs.rmSync(trial.folder, {recursive: true});
    fs.mkdirSync(trial.folder);
    await unpack(fixture(name, 'steps.tar.br'), trial.folder);
  }

  it('move nothing in a course of 0.9.0, until a report finds the field', async () => {
    await unpackCourse('de28e06d');
    expect(await report()).to.include('Nobody\'s points moved.');
    expect(totals()).to.deep.equal(WITHOUT_STEPS);
    trial.edit({stepPoints: [3, 4]});
    expect(await report())
      .to.include('Lab 4 now has step points. That moves the points of: Learner s2 (s2)\n')
      .and.include('lab 4: 1.83 -> 4.29');
    expect(totals()).to.deep.equal(WITH_STEPS);
    expect(trial.read('results/journal.jsonl')).to.include('"schema":14');
  });

  it('count in a course of schema 11, until the field is emptied', async () => {
    await unpackCourse('schema-11');
    expect(totals()).to.deep.equal(WITH_STEPS);
    expect(await report()).to.include('Nobody\'s points moved.');
    trial.edit({stepPoints: []});
    expect(await report()).to.include('Lab 4 has no step points any more.');
    expect(totals()).to.deep.equal(WITHOUT_STEPS);
  });

  it('have the step of each public test in a journal of schema 11', async () => {
    await unpackCourse('schema-11');
    const steps = new Set<string>();
    readLines(path.join(trial.folder, 'results/journal.jsonl'), line => {
      if (line.kind !== 'found') return;
      for (const {isHidden, step} of line.found.labs[0]!.scenarios) {
        steps.add(`${isHidden ? 'hidden' : 'public'} ${step}`);
      }
    });
    expect([...steps])
      .to.have.members(['public 2', 'public 3', 'public 4', 'public 5', 'hidden undefined']);
  });

  it('come with the next year of a course that has none', async () => {
    await unpackCourse('de28e06d');
    expect(await beginNextYear()).to.include('In labs 3, 4, 5 and 7, unfinished work can earn');
    expect(JSON.parse(readNextYear())).to.deep.include({stepPoints: [3, 4, 5, 7]});
  });

  it('pass on to the next year of a course that has them', async () => {
    await unpackCourse('schema-11');
    expect(await beginNextYear()).to.include('In labs 3, 4, 5 and 7, unfinished work can earn');
    expect(JSON.parse(readNextYear())).to.deep.include({stepPoints: [3, 4, 5, 7]});
  });
});
