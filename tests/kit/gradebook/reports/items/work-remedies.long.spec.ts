/** Each item about work goes when staff do what its kind advises. */
import fs from 'node:fs';
import path from 'node:path';
import sinon from 'sinon';
import {
  adjustPoints, extendDueDate,
} from '../../../../../harness/gradebook/commands/course/course-adjust';
import {confirmItems} from '../../../../../harness/gradebook/commands/course/course-confirm';
import {excuseFromLabs} from '../../../../../harness/gradebook/commands/course/course-excuse';
import {
  gradeCourse, mergeIntoCourse,
} from '../../../../../harness/gradebook/commands/course/course-grade';
import {undoInCourse} from '../../../../../harness/gradebook/commands/course/course-undo';
import {withdrawHandIn} from '../../../../../harness/gradebook/commands/course/course-withdraw';
import {gradeClass} from '../../../../../harness/gradebook/grading/grade-class';
import type {LabFound, ScenarioFound} from '../../../../../harness/grade/model/found';
import {courseFrom} from '../../../../../harness/gradebook/points/course-labs';
import type {Item} from '../../../../../harness/gradebook/reports/items/item';
import {WORK_KINDS} from '../../../../../harness/gradebook/reports/items/work-kinds';
import {buildDigest, kitVersion} from '../../../../../harness/parts/build';
import {UNREADABLE} from '../../../../../harness/scenario/errors/fault-watch';
import {findLab} from '../../../../../harness/scenario/labs';
import {checksumOf} from '../../../../../harness/runner/submission/checksum';
import {fakePool, handedInOn, tickOnEachLook} from '../../trials/trial-course';
import type {TrialCourse} from '../../trials/trial-course';
import {gradeOfStudent, REVIEW, TrialSheet} from '../../trials/trial-sheet';
import {foundLab, foundScenario} from '../../grading/made-grades';
import {describeRemedies} from './remedies';

const COLUMNS = {columns: {review: {points: 5, title: 'Code review', lab: 1}}};
const PASSED = {verdict: 'passed', seedsRun: 1, seedsPassed: 1} as const;
const WEAK = {tier: 4, name: 'nothing', isSecure: false} as const;

/** Ada and Ben hand in on time, with 8 and 6 points. */
async function gradeTwo(trial: TrialCourse, lab = 1): Promise<void> {
  trial.handIn('class/s100', 8);
  trial.handIn('class/s101', 6);
  await trial.grade(lab, 'class');
}

/** Cleo's work comes by itself, with its time. */
function gradeCleo(trial: TrialCourse, {lab = 1, points = 9, at = handedInOn(0)} = {}) {
  trial.handIn(`mail-${points}/s102`, points);
  return trial.grade(lab, `mail-${points}/s102`, {at});
}

function gradeCleoByRoster(trial: TrialCourse, time: string) {
  trial.handIn('mail-9/s102', 9);
  const roster = trial.write('times.csv', `file,submitted_at\ns102,${time}\n`);
  return trial.grade(1, 'mail-9', {roster});
}

function gradeAsOwnedBy(trial: TrialCourse, id: string) {
  trial.handIn('mail/work', 9);
  return trial.grade(1, 'mail', {roster: trial.write('owners.csv', `file,id\nwork,${id}\n`)});
}

async function repeatOldRoster(trial: TrialCourse): Promise<void> {
  await gradeTwo(trial);
  await gradeCleoByRoster(trial, handedInOn(2));
  await gradeCleo(trial);
  await gradeCleoByRoster(trial, handedInOn(2));
}

/** Her second submission is better, but too late to count. */
async function gradeCleoTwice(trial: TrialCourse): Promise<void> {
  await gradeTwo(trial);
  await gradeCleo(trial, {points: 7});
  await gradeCleo(trial, {points: 9, at: handedInOn(5)});
}

async function judgeCleo(trial: TrialCourse, found: Partial<LabFound>, lab = 1): Promise<void> {
  await gradeTwo(trial);
  trial.judge = ({digest}) =>
    ({labs: [foundLab(lab, 9, {checksum: checksumOf(digest), ...found})]});
  trial.write('mail-9/s102/members/quorum.ts', '// 9\n');
  await gradeCleo(trial, {lab});
  delete trial.judge;
}

function withTests(...tests: readonly Partial<ScenarioFound>[]): Partial<LabFound> {
  return {scenarios: tests.map((test, n) => foundScenario({name: `test-${n}`, ...test}))};
}

function adjustCleo(trial: TrialCourse, points: string, {part = '1', reason = 'Read.'} = {}): void {
  adjustPoints(trial.open(), {student: 's102', part, points, reason});
}

function confirm(trial: TrialCourse, {code, codedItems}: Item): void {
  confirmItems(trial.open(), [code ?? codedItems![0]!.code]);
}

function fillInRoster(trial: TrialCourse): string {
  const text = trial.read('results/report/missing-times-1.csv');
  return trial.write('times.csv', text.replace(/,\r\n/g, `,${handedInOn(2)}\r\n`));
}

/** All but Eve hand in. */
async function gradeFour(trial: TrialCourse): Promise<void> {
  trial.handIn('class/s102', 7);
  trial.handIn('class/s103', 5);
  await gradeTwo(trial);
}

async function markAllButCleo(trial: TrialCourse): Promise<void> {
  await gradeFour(trial);
  await trial.confirmMissing();
  const sheet = await TrialSheet.write(trial);
  for (const id of ['s100', 's101', 's103']) sheet.set(id, {[REVIEW]: '4'});
  await sheet.give();
}

function gradeInSandbox(trial: TrialCourse, sandbox: object, force = false): Promise<unknown> {
  const request = {labs: '1', download: trial.at('class'), anyway: true, fileTimes: true, force};
  const used = {tier: 1, name: 'fake', isSecure: true, ...sandbox} as const;
  const grader = {sandbox: used, pool: fakePool({}, () => ({sandbox: used}))};
  return gradeCourse(trial.open(), request,
    ({submissions, run}) => gradeClass(submissions, {...run, kitDigest: 'code 1', grader}));
}

function release(trial: TrialCourse): void {
  const labs = ['1', '2'].map(findLab);
  for (const {number, name} of labs) {
    trial.write(`course/student-kit/labs/${number}-${name}/lab.ts`, '');
  }
  const course = courseFrom(trial.open().policy, labs);
  trial.write('course/student-kit/package.json', JSON.stringify(
    {flotilla: {role: 'student', kit: kitVersion(), build: buildDigest(), course}}));
}

describe('the remedies for work', () => {
  beforeEach(() => tickOnEachLook());
  afterEach(() => sinon.restore());

  describeRemedies(WORK_KINDS, {
    'not-graded': {
      raise: trial => judgeCleo(trial, {slips: ['1-log: the worker died']}),
      advice: 'course grade {lab} DOWNLOAD',
      follow: trial => gradeCleo(trial),
    },
    'outdated': {
      async raise(trial) {
        await gradeTwo(trial);
        trial.edit({seeds: 7});
      },
      advice: 'course regrade',
      follow: trial => trial.regrade(),
    },
    'never-graded': {
      async raise(trial) {
        release(trial);
        await gradeTwo(trial);
      },
      advice: 'course grade',
      follow: trial => trial.grade(2, 'class'),
    },
    'no-zero': [
      {when: 'she gets 0', raise: gradeFour, advice: 'should get 0', follow: confirm},
      {
        when: 'she is excused', raise: gradeFour, advice: 'course excuse',
        follow: trial => excuseFromLabs(trial.open(), {student: 's104', labs: '1'}),
      },
      {
        when: 'she gets more time', raise: gradeFour, advice: 'course extend',
        follow: trial =>
          extendDueDate(trial.open(), {student: 's104', lab: '1', time: '2021-02-01'}),
      },
    ],
    'no-time': {
      async raise(trial) {
        await gradeTwo(trial);
        trial.handIn('mail/s102', 9);
        await trial.grade(1, 'mail', {fileTimes: false});
      },
      advice: 'results/report/missing-times-1.csv',
      follow: trial => trial.grade(1, 'mail', {fileTimes: false, roster: fillInRoster(trial)}),
    },
    'guessed-time': {
      async raise(trial) {
        trial.write('canvas/lovelaceada_4100_1_log.ts', '// 9');
        trial.write('canvas/moogben_LATE_4101_2_log.ts', '// 8');
        await trial.grade(1, 'canvas');
      },
      advice: 'results/report/missing-times-1.csv',
      follow: trial => trial.grade(1, 'canvas', {roster: fillInRoster(trial)}),
    },
    'odd-time': {
      async raise(trial) {
        await gradeTwo(trial);
        await gradeCleo(trial, {at: '2019-11-12 11:00'});
      },
      advice: '--at TIME',
      follow: trial => gradeCleo(trial, {at: '2020-11-12 11:00'}),
    },
    'old-time': [
      {
        when: 'the old time is forced', raise: repeatOldRoster, advice: '--at TIME',
        follow: trial => gradeCleo(trial, {at: handedInOn(2)}),
      },
      {
        when: 'the roster is corrected', raise: repeatOldRoster, advice: '--roster FILE',
        follow: trial => gradeCleoByRoster(trial, handedInOn(0)),
      },
    ],
    'old-line': {
      async raise(trial) {
        await gradeAsOwnedBy(trial, 's102');
        const [home, clone] = [trial.folder, trial.at('clone')];
        fs.cpSync(home, clone, {recursive: true});
        trial.folder = clone;
        await gradeAsOwnedBy(trial, 's103');
        trial.folder = home;
        await gradeAsOwnedBy(trial, 's102');
        mergeIntoCourse(trial.open(), [clone]);
      },
      advice: '--anyway',
      follow: trial => gradeAsOwnedBy(trial, 's102'),
    },
    'other-attempt': [
      {
        when: 'a time is corrected', raise: gradeCleoTwice, advice: 'If a time is wrong',
        follow: trial => gradeCleo(trial, {points: 9, at: '2020-11-10 11:30'}),
      },
      {
        when: 'a submission is taken out', raise: gradeCleoTwice, advice: 'course withdraw',
        follow(trial) {
          const {checksum} = gradeOfStudent(trial, 's102').labs[0]!;
          withdrawHandIn(trial.open(), {student: 's102', lab: '1', checksum});
        },
      },
    ],
    'late-input': {
      async raise(trial) {
        await gradeTwo(trial, 3);
        const changed = new Date(handedInOn(2));
        fs.utimesSync(path.join(trial.handIn('clone/s102', 9), 'log.ts'), changed, changed);
        await trial.grade(3, 'clone');
      },
      advice: 'one time for all labs',
      follow: trial => trial.grade(3, 'clone/s102', {at: handedInOn(2)}),
    },
    'without-lab-7': {
      settings: {labs: {1: {points: 10}, 13: {points: 10}}},
      raise: trial => judgeCleo(trial, withTests({verdict: 'failed'}), 13),
      advice: '"7": {"points": 0}',
      async follow(trial) {
        trial.edit({labs: {1: {points: 10}, 7: {points: 0}, 13: {points: 10}}});
        await trial.regrade({labs: '13'});
      },
    },
    'stand-in-points': {
      settings: {labs: {1: {points: 10}, 7: {points: 10}}},
      raise: trial => judgeCleo(trial, {
        ...withTests({part: 'b', weight: 7}, {part: 'b', verdict: 'failed', stoodIn: PASSED}),
        brokenEarlier: [{lab: 1, files: ['log.ts'], test: {name: 'any', isHidden: false}}],
        standIns: 'judged', isByPart: true,
      }, 7),
      advice: '0 "read CHECKSUM"',
      follow: (trial, {about}) =>
        adjustCleo(trial, '0', {part: '7', reason: `read ${about[0]!.detail!.split(' ').at(-1)}`}),
    },
    'not-judged': [
      {
        when: 'a refused upload is replaced, also after its download is graded again',
        async raise(trial) {
          trial.write('canvas/lovelaceada_4100_1_log.ts', '// 9');
          trial.write('canvas/ashcleo_4102_2_report.pdf', '%PDF-1.4');
          await trial.grade(1, 'canvas');
        },
        advice: 'ask for the right files',
        async follow(trial) {
          await gradeCleo(trial);
          await trial.grade(1, 'canvas');
        },
      },
      {
        when: 'code that does not load gets points by hand',
        raise: trial =>
          judgeCleo(trial, withTests({verdict: 'failed', cause: 'fault', rule: UNREADABLE})),
        advice: 'give points or a comment by hand',
        follow: trial => adjustCleo(trial, '+3'),
      },
    ],
    'refunded-twice': {
      async raise(trial) {
        await gradeTwo(trial);
        await gradeCleo(trial, {points: 7, at: handedInOn(2)});
        adjustCleo(trial, '+2');
        extendDueDate(trial.open(), {student: 's102', lab: '1', time: '3d'});
      },
      advice: 'course undo NUMBER',
      follow: trial => undoInCourse(trial.open(), 3),
    },
    'suspect-code': {
      raise: trial =>
        judgeCleo(trial, {pastedCode: [{file: 'log.ts', firstLine: 3, lastLine: 40}]}),
      advice: 'course adjust',
      follow(trial, item) {
        adjustCleo(trial, '-2');
        confirm(trial, item);
      },
    },
    'weak-sandbox': {
      raise(trial) {
        trial.handIn('class/s100', 8);
        return gradeInSandbox(trial, WEAK);
      },
      advice: '--force',
      follow: trial => gradeInSandbox(trial, {}, true),
    },
    'low-score': {
      settings: {stepPoints: [1]},
      raise: trial => judgeCleo(trial, withTests({step: 1, verdict: 'failed'})),
      advice: 'an adjustment',
      follow: trial => adjustCleo(trial, '+4'),
    },
    'unmarked': [
      {
        when: 'a sheet has the mark, although a student with a 0 has none',
        settings: COLUMNS, raise: markAllButCleo, advice: 'course mark FILE',
        follow: async trial => (await TrialSheet.write(trial)).set('s102', {[REVIEW]: '0'}).give(),
      },
      {
        when: 'one mark is entered',
        settings: COLUMNS, raise: markAllButCleo, advice: 'course adjust STUDENT COLUMN POINTS',
        follow: trial => adjustCleo(trial, '3', {part: 'review'}),
      },
    ],
    'disputed': {
      settings: COLUMNS,
      async raise(trial) {
        await gradeTwo(trial);
        const kim = await TrialSheet.write(trial);
        const lou = kim.copyTo('lou.csv');
        await kim.set('s100', {[REVIEW]: '4'}).give();
        await lou.set('s100', {[REVIEW]: '3'}).save().giveAs({copy: true});
      },
      advice: 'course sheet',
      follow: async trial => (await TrialSheet.write(trial)).set('s100', {[REVIEW]: '2'}).give(),
    },
    'stale-mark': {
      async raise(trial) {
        await gradeTwo(trial);
        await gradeCleo(trial, {points: 5});
        adjustCleo(trial, '+3');
        await gradeCleo(trial, {points: 6, at: '2020-11-10 11:30'});
      },
      advice: 'course sheet',
      follow: async trial => (await TrialSheet.write(trial)).keep().give(),
    },
  });
});
