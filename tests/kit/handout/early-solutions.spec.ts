/** A class gets no solution of a lab that has points and is not yet due, unless it is named. */
import {expect} from 'chai';
import sinon from 'sinon';
import {extendDueDate} from '../../../harness/instructor/commands/course-adjust';
import {refuseEarlySolutions} from '../../../harness/instructor/commands/early-solutions';
import type {Releasing} from '../../../harness/instructor/commands/early-solutions';
import {carriedChoice, listNamedLabs} from '../../../harness/instructor/handout/carried-choice';
import {huntedIn} from '../../../harness/instructor/handout/choice';
import {WrongUse} from '../../../harness/system/wrong-use';
import {printedBy, TrialCourse} from '../course-folder/trial-course';

const PAST = {due: '2020-11-10T12:00:00Z'};
const NOW = '2020-11-12T12:00:00Z';
const FUTURE = {due: '2020-11-14T12:00:00Z'};
const HUNT_3 = 'harness/tutor/hunt/packed/3-replication.txt';

interface Asked {
  readonly labs?: string;
  readonly unlock?: readonly string[];
  readonly hunts?: boolean;
  readonly last?: Releasing['last'];
}

function released(labs: number[], files: readonly string[] = [], handout = {}): Releasing['last'] {
  const texts = new Map(files.map(file => [file, Buffer.alloc(0)]));
  texts.set('package.json', Buffer.from(JSON.stringify({flotilla: {handout}})));
  return {labs, files: texts};
}

describe('a release for a class', () => {
  let trial: TrialCourse;
  beforeEach(() => {
    sinon.useFakeTimers({now: Date.parse(NOW), toFake: ['Date']});
    trial = new TrialCourse({labs: {}});
  });
  afterEach(() => {
    trial.remove();
    sinon.restore();
  });

  /** Returns the numbers of the labs that have their hunts. */
  function release({labs, unlock = [], hunts = false, last}: Asked): readonly number[] {
    const course = trial.open();
    const asked =
      {labs, unlock, hunts, comments: undefined, assistant: undefined, courseFor: undefined};
    const choice = carriedChoice(asked, last);
    const named = listNamedLabs(asked);
    refuseEarlySolutions(choice, {last, named, policy: course.policy, course});
    return huntedIn(choice).map(({number}) => number);
  }

  const settingsOfLab2 = [
    ['has no date', {}, 'no due date'],
    ['is due later', {labs: {2: FUTURE}}, 'not yet due'],
    ['is in its grace period', {labs: {2: PAST}, late: {graceMinutes: 3_000}}, 'not yet due'],
    ['is due later for a tutor group',
      {labs: {2: PAST}, sections: {B: {labs: {2: FUTURE}}}}, 'not yet due'],
    ['is extended by the policy',
      {labs: {2: PAST}, students: {s101: {labs: {2: {extraDays: 3}}}}}, 'an extension is running'],
    ['free days cover', {labs: {2: PAST}, late: {daysFree: 3}}, 'free late days may be running'],
    ['free hours and an excused day cover',
      {labs: {2: PAST}, late: {hoursFree: 30}, students: {s101: {excusedDays: 1}}},
      'free late days may be running'],
    ['is past all free days', {labs: {2: PAST}, late: {daysFree: 1}}, undefined],
    ['is past its date', {labs: {2: PAST}}, undefined],
    ['is past its extension',
      {labs: {2: PAST}, students: {s101: {labs: {2: {extraDays: 1}}}}}, undefined],
    ['has no points', {labs: {2: {points: 0}}}, undefined],
  ] as const;
  for (const [title, settings, why] of settingsOfLab2) {
    it(`${why === undefined ? 'may' : 'may not'} omit a needed lab that ${title}`, () => {
      trial.edit(settings);
      if (why === undefined) expect(() => release({labs: '1,3'})).to.not.throw();
      else expect(() => release({labs: '1,3'})).to.throw(WrongUse, `run on lab 2 (${why})`);
    });
  }

  it('waits for a student\'s newest extension, although she has handed in nothing', async () => {
    trial.edit({labs: {2: PAST}});
    const extend = (time: string) =>
      printedBy(() => extendDueDate(trial.open(), {student: 'ben', lab: '2', time}));
    await extend('3d');
    expect(() => release({labs: '1,3'})).to.throw('lab 2 (an extension is running)');
    await extend('1d');
    expect(() => release({labs: '1,3'})).to.not.throw();
  });

  it('guards the core labs that an elective runs on, and each part of lab 7', () => {
    for (const labs of ['11', '13']) {
      expect(() => release({labs}), labs).to.throw('labs 1, 3, 4, 5, 6, 7 (no due date)');
    }
    expect(() => release({labs: '1-6,13', unlock: ['7a']})).to.throw(/lab 7 .* --unlock 7$/);
    expect(() => release({labs: '1-6,13', unlock: ['7']})).to.not.throw();
    expect(() => release({labs: '0,8-10,12'})).to.not.throw();
  });

  it('keeps the compiled labs of earlier releases, but adds no other', () => {
    const compiled = ['framing.ts', 'network.ts'].map(file => `harness/raft/finished/${file}`);
    const last = released([1, 3], compiled);
    expect(() => release({labs: '4', last})).to.not.throw();
    expect(() => release({labs: '5', last})).to.throw('run on lab 4 (');
  });

  it('keeps its hunts, and gives a new lab none without --hunts', () => {
    const last = released([1, 2, 3], [HUNT_3]);
    expect(release({labs: '4', last})).to.deep.equal([3]);
    expect(release({labs: '4', hunts: true, last})).to.deep.equal([3, 4]);
  });

  it('has hunts with an open lab\'s solution only if the command names that lab', () => {
    const last = released([1, 2, 3, 4, 5]);
    trial.edit({labs: {1: PAST, 3: PAST, 4: FUTURE, 5: FUTURE}});
    expect(() => release({hunts: true, last}))
      .to.throw(/hunts contain labs 4, 5 \(not yet due\).*: course release 4 5 --hunts$/);
    expect(() => release({labs: '5', hunts: true, last})).to.throw('hunts contain lab 4 (');
    expect(release({labs: '3', hunts: true, last})).to.deep.equal([3]);
    expect(release({labs: '4-5', hunts: true, last})).to.deep.equal([3, 4, 5]);
    expect(release({unlock: ['4-5'], hunts: true, last})).to.deep.equal([3, 4, 5]);
  });

  it('is stricter than an update of a copy for self-study', () => {
    const last = released([1, 2, 3], [HUNT_3], {selfStudy: true});
    expect(release({labs: '5', last})).to.deep.equal([3, 5]);
  });
});
