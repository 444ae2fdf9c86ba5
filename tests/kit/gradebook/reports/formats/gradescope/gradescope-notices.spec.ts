/** The ids and dates in Gradescope's metadata, from the file to the log and the student's text. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {setUpOne} from '../../../../../../harness/gradebook/commands/grade/grade-one-setup';
import {gradeAlone} from '../../../../../../harness/gradebook/points/grade-alone';
import type {GradescopeResults}
  from '../../../../../../harness/gradebook/reports/formats/gradescope/results';
import {removeFolder} from '../../../../../../harness/system/remove-folder.js';
import {makeScratchFolder} from '../../../../runner/submission/scratch-folder';
import {foundLab, foundLine} from '../../../grading/made-grades';

const october = (day: number): string => `2026-10-${day}T20:59:00.000000-07:00`;
const tryOn = (day: number, score = 8): object => ({submission_time: october(day), score});

const ADA = {id: 7001, sid: 's1', email: 'ada@uni.example'};
const BOB = {id: 7002, sid: 's2', email: 'bob@uni.example'};
const THREE_DAYS = {labs: {1: {extraDays: 3}}};

describe('an autograder whose lab is due on 16 October', () => {
  let folder = '';
  beforeEach(() => {
    folder = makeScratchFolder('flotilla-notices-');
    fs.mkdirSync(path.join(folder, 'submission'));
  });
  afterEach(() => removeFolder(folder));

  function save(name: string, value: object): string {
    fs.writeFileSync(path.join(folder, name), JSON.stringify(value));
    return path.join(folder, name);
  }

  /** Ada submits on the 18th, unless the facts say otherwise. */
  function run(
    facts: object, rules: object = {}, refused?: string,
  ): GradescopeResults & {readonly log: string} {
    const metadata = save('metadata.json', {
      id: 71, created_at: october(18), assignment: {due_date: october(16)}, users: [ADA], ...facts,
    });
    const policy = save('policy.json', {
      timeZone: 'America/New_York', labs: {1: {due: '2026-10-16'}}, late: {penaltyPerDay: 0.1},
      ...rules,
    });
    const options = {format: 'gradescope', out: 'unused.json', lab: ['1'], policy, metadata};
    const setup = setUpOne(path.join(folder, 'submission'), options);
    const {found} = foundLine('', refused === undefined ? [foundLab(1, 10)] : []);
    const grade = {...gradeAlone(found, setup.submission, setup), ...refused && {refused}};
    const results = JSON.parse(setup.format.write(grade).text) as GradescopeResults;
    return {...results, log: setup.notes.join('\n')};
  }

  for (const name of ['s1', '7001', 'ada@uni.example']) {
    it(`applies an extension under ${name}, alone and in a pair`, () => {
      for (const users of [[ADA], [BOB, ADA]]) {
        expect(run({users}, {students: {[name]: THREE_DAYS}}).output).to.not.include('late');
      }
      expect(run({users: [BOB]}, {students: {[name]: THREE_DAYS}}).output).to.include('days late');
    });
  }

  it('keeps partners apart who have the same placeholder for an id', () => {
    const users = [BOB, ADA].map(user => ({...user, sid: 'n/a'}));
    expect(run({users}, {students: {[ADA.email]: THREE_DAYS}}).output).to.not.include('late');
  });

  it('names the last punctual submission after a late one, whatever its score was', () => {
    const {output} = run({previous_submissions: [tryOn(16), tryOn(14), tryOn(17)]});
    expect(output).to.include('submission of 16 October 2026, 23:59 UTC-04:00 was on time')
      .and.include('"Activate"');
    expect(run({previous_submissions: [tryOn(16, 0)]}).output).to.equal(output);
  });

  it('names it also if the late submission is refused', () => {
    expect(run({previous_submissions: [tryOn(15)]}, {}, 'it is empty').output)
      .to.include('"Activate"').and.include('Nothing was graded');
  });

  it('names none that was late or not graded, and none within an extension', () => {
    const previous = [tryOn(17), {...tryOn(15), autograder_error: true}, null];
    expect(run({previous_submissions: previous}).output).to.not.include('Activate');
    expect(run({previous_submissions: [tryOn(15)]}, {students: {s1: THREE_DAYS}}).output)
      .to.not.include('Activate');
  });

  it('names both dates if Gradescope has another, and counts the policy\'s', () => {
    const {log, output} = run({assignment: {due_date: october(19)}});
    expect(log).to.match(/19 October.*16 October.*The policy's date counts/);
    expect(output).to.match(/19 October.*\n.*16 October.*\nThe course's date counts/)
      .and.include('2 days late');
  });

  it('names them only in the log if the work is on time', () => {
    const {log, output} = run({assignment: {due_date: october(19)}, created_at: october(15)});
    expect(log).to.include('19 October');
    expect(output).to.not.include('19 October');
  });

  it('names no second date if they agree, or if the policy has none', () => {
    const users = [{...ADA, assignment: {due_date: october(17)}}];
    for (const {log, output} of [run({}), run({users}), run({users}, {labs: {}})]) {
      expect(log + output).to.not.include('date counts');
    }
  });
});
