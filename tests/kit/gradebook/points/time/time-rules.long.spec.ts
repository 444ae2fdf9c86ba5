/** A guess about a hand-in's time ends with the facts on which it rests. */
import fs from 'node:fs';
import path from 'node:path';
import {expect} from 'chai';
import sinon from 'sinon';
import {compactJournal} from '../../../../../harness/gradebook/commands/compact-journal';
import {confirmItems} from '../../../../../harness/gradebook/commands/course/course-confirm';
import {makeCourse} from '../../../../../harness/gradebook/commands/course/course-new';
import {reportCourse} from '../../../../../harness/gradebook/commands/course/course-report';
import {findAllItems} from '../../../../../harness/gradebook/commands/course/course-reports';
import {courseHistory} from '../../../../../harness/gradebook/commands/course/course-status';
import {currentGrades} from '../../../../../harness/gradebook/course-folder/course-journal';
import {WrongUse} from '../../../../../harness/system/wrong-use';
import {dueOn, handedInOn, printedBy, tickOnEachLook, TrialCourse} from '../../trials/trial-course';
import {beginShortcuts, endShortcuts} from '../../trials/trial-shortcuts';

const UPLOAD = /\. Upload /;
const LATE = /Canvas marks these late/;
const WAITS = /points wait for a submission time/;
const OTHER_ZONE = /graded under another time zone/;
const ROSTER = 'results/report/missing-times-1.csv';

describe('the rules for times:', () => {
  const realVeto = {reports: [], vetoesFileTimes: true};
  let trial: TrialCourse;
  let clock: sinon.SinonFakeTimers;
  beforeEach(() => {
    clock = tickOnEachLook('2020-11-11T09:00:00Z');
    trial = new TrialCourse();
    beginShortcuts(realVeto);
  });
  afterEach(() => {
    sinon.restore();
    endShortcuts(realVeto);
    trial.remove();
  });

  const grade = (lab: number, download: string, more = {}) =>
    trial.grade(lab, download, {fileTimes: false, ...more});
  const report = (request = {}) => printedBy(() => reportCourse(trial.open(), request));
  const findItem = (words: RegExp) => findAllItems(trial.open(), currentGrades(trial.open()))
    .find(({text}) => words.test(text));
  const confirm = (words: RegExp) =>
    printedBy(() => confirmItems(trial.open(), [findItem(words)!.code!]));
  const cellsOf = (id: string) => trial.gradebook()[id];
  const goTo = (day: number) => clock.setSystemTime(Date.parse(handedInOn(day)));
  const setDue = (...dates: string[]) => trial.edit(
    {labs: Object.fromEntries(dates.map((due, n) => [n + 1, {points: 10, due}]))});
  const compact = () => compactJournal(path.join(trial.open().resultsFolder, 'journal.jsonl'));

  describe('Canvas\'s mark', () => {
    beforeEach(() => {
      trial.write('canvas/lovelaceada_4100_1_log.ts', '// 9');
      trial.write('canvas/moogben_LATE_4101_2_log.ts', '// 8');
    });

    it('costs nothing once the deadline is after the grading', async () => {
      await grade(1, 'canvas');
      await confirm(LATE);
      expect(cellsOf('s101')).to.match(/^7,/);
      setDue(dueOn(3));
      await report();
      expect(cellsOf('s101')).to.match(/^8,/);
      expect(findItem(LATE)).to.equal(undefined);
    });

    it('needs no look if the work was graded within her extension', async () => {
      trial.edit({students: {s101: {labs: {1: {due: dueOn(3)}}}}});
      await grade(1, 'canvas');
      expect(findItem(LATE)).to.equal(undefined);
    });

    it('is an item if the date had moved before the grading', async () => {
      setDue(dueOn(3));
      goTo(4);
      expect(await grade(1, 'canvas')).to.not.match(UPLOAD);
      expect(cellsOf('s101')).to.match(/^7,/);
      expect(findItem(LATE)!.labs).to.deep.equal([1]);
    });

    it('is confirmed for one deadline', async () => {
      goTo(5);
      await grade(1, 'canvas');
      await confirm(LATE);
      await grade(1, 'canvas');
      expect(findItem(LATE)).to.equal(undefined);
      setDue(dueOn(3));
      await report();
      expect(findItem(LATE)!.text).to.include('moogben');
    });

    it('needs no look and no roster without a late rule', async () => {
      trial.edit({late: {}});
      await grade(1, 'canvas');
      expect(findItem(LATE)).to.equal(undefined);
      expect(() => trial.read(ROSTER)).to.throw(/ENOENT/);
    });

    it('holds for the last lab, and for those that are due with it', async () => {
      setDue(dueOn(0), dueOn(4), dueOn(4));
      goTo(5);
      await grade(1, 'canvas', {labs: '1-3'});
      expect([cellsOf('s100'), cellsOf('s101')]).to.deep.equal([',9,9,', ',7,7,']);
      expect(findItem(WAITS)!.labs).to.deep.equal([1]);
    });

    it('asks only for the time of the lab for which it holds', async () => {
      setDue(dueOn(0), dueOn(1));
      goTo(5);
      expect(await grade(1, 'canvas', {labs: '1-2'})).to.include('(file, submitted_at_2)');
      const roster = trial.write('times.csv', `file,submitted_at_2\nmoogben_4101,${dueOn(2)}\n`);
      expect(await grade(1, 'canvas', {labs: '1-2', roster})).to.not.match(LATE);
    });

    it('holds for an earlier lab once that is graded alone', async () => {
      setDue(dueOn(0), dueOn(1));
      goTo(5);
      await grade(1, 'canvas', {labs: '1-2'});
      await grade(1, 'canvas');
      expect(cellsOf('s100')).to.equal('9,9,,18');
    });

    it('gets its time from the roster that the item names', async () => {
      goTo(5);
      await grade(1, 'canvas');
      expect(findItem(LATE)!.text).to.include(ROSTER);
      const text = trial.read(ROSTER);
      expect(text).to.equal('\ufefffile,submitted_at_1\r\nmoogben_4101,\r\n');
      const roster = trial.write('times.csv', text.replace('4101,', '4101,2020-11-13 11:00'));
      await grade(1, 'canvas', {roster});
      expect(cellsOf('s101')).to.match(/^5,/);
      expect(() => trial.read(ROSTER)).to.throw(/ENOENT/);
    });

    it('asks for one download\'s time after the other, if both have a late upload', async () => {
      const fillIn = (time: string) =>
        trial.write('times.csv', trial.read(ROSTER).replace('4101,', `4101,${time}`));
      goTo(5);
      await grade(1, 'canvas');
      trial.write('newer/moogben_LATE_4101_3_log.ts', '// 9');
      await grade(1, 'newer');
      expect(trial.read(ROSTER)).to.match(/,download\r\nmoogben_4101,,"newer \(graded .*\r\n$/);
      expect(findItem(LATE)!.details!.join()).to.match(/Ben Moog \(s101\).*the one in newer /);
      await grade(1, 'newer', {roster: fillIn('2020-11-14 11:00')});
      expect(trial.read(ROSTER)).to.match(/\nmoogben_4101,,"canvas \(graded /);
      await grade(1, 'canvas', {roster: fillIn('2020-11-12 11:00')});
      expect(findItem(LATE)).to.equal(undefined);
      expect(findItem(/not used/)).to.equal(undefined);
      expect(cellsOf('s101')).to.match(/^6,/);
    });

    it('needs no time for a worse upload after a punctual one', async () => {
      goTo(5);
      await grade(1, 'canvas');
      trial.write('newer/lovelaceada_LATE_4100_3_log.ts', '// 5');
      await grade(1, 'newer');
      expect(findItem(LATE)!.about).to.have.length(1);
      expect(trial.read(ROSTER)).to.not.include('lovelaceada');
      await grade(1, 'canvas/moogben_LATE_4101_2_log.ts', {at: handedInOn(1)});
      expect(findItem(LATE)).to.equal(undefined);
      expect(cellsOf('s100')).to.match(/^9,/);
    });
  });

  describe('--file-times', () => {
    beforeEach(() => {
      trial.handIn('class/s100', 8, {day: 1});
      trial.handIn('mail/s104', 8);
    });

    it('is its own confirmation, and a second one records nothing', async () => {
      await grade(1, 'class', {fileTimes: true});
      expect(cellsOf('s100')).to.equal('7,,,7');
      expect(findItem(/times of files/)).to.equal(undefined);
      const history = courseHistory(trial.open());
      await grade(1, 'class', {fileTimes: true});
      await report({labs: '1', fileTimes: true});
      expect(courseHistory(trial.open())).to.deep.equal(history);
    });

    it('covers no later upload until it is given again, also after compacting', async () => {
      await grade(1, 'class', {fileTimes: true});
      trial.handIn('again/s100', 10);
      expect(await grade(1, 'again')).to.match(WAITS);
      compact();
      expect(await report()).to.match(WAITS);
      await grade(1, 'again', {fileTimes: true});
      compact();
      await report();
      expect(cellsOf('s100')).to.equal('10,,,10');
    });

    it('covers no later upload that was first graded for another lab', async () => {
      await grade(1, 'class', {fileTimes: true});
      goTo(7);
      trial.handIn('again/s100', 10);
      await grade(2, 'again', {fileTimes: true});
      await grade(1, 'again');
      expect(cellsOf('s100')).to.equal(',10,,');
      compact();
      await report({labs: '1', fileTimes: true});
      expect(cellsOf('s100')).to.equal('10,10,,20');
    });

    it('is not offered for a student who had a 0, and does not cover her', async () => {
      await grade(1, 'class', {fileTimes: true});
      await trial.confirmMissing();
      expect(cellsOf('s104')).to.equal('0,,,0');
      goTo(7);
      await grade(1, 'mail');
      expect(findItem(WAITS)!.text).to.include('had a 0').and.not.include('--file-times');
      expect(await report({labs: '1', fileTimes: true})).to.match(WAITS).and.not.match(UPLOAD);
      expect(await grade(1, 'mail', {fileTimes: true})).to.match(WAITS);
      expect(cellsOf('s104')).to.not.match(/^\d/);
    });

    it('lets a 0 that was given by mistake set no price', async () => {
      goTo(3);
      await grade(1, 'class', {fileTimes: true});
      await trial.confirmMissing();
      expect(await grade(1, 'mail')).to.match(WAITS).and.not.match(UPLOAD);
      await grade(1, 'mail', {at: handedInOn(0)});
      expect(cellsOf('s104')).to.equal('8,,,8');
    });

    it('covers a student whose 0 an extension has taken back', async () => {
      await grade(1, 'class', {fileTimes: true});
      await trial.confirmMissing();
      trial.edit({students: {s104: {labs: {1: {due: dueOn(3)}}}}});
      goTo(5);
      await grade(1, 'mail', {fileTimes: true});
      expect(cellsOf('s104')).to.equal('8,,,8');
    });
  });

  it('the roster of missing times may be filled in where it is, a part at a time', async () => {
    trial.handIn('class/s100', 8);
    trial.handIn('class/s101', 7);
    trial.handIn('mail/s102', 6);
    await grade(1, 'class');
    expect(await grade(1, 'mail')).to.include(ROSTER);
    const roster = path.join(trial.folder, ROSTER);
    fs.writeFileSync(roster, trial.read(ROSTER).replace('s100,', 's100,2020-11-11 09:00'));
    await grade(1, 'class', {roster});
    expect(cellsOf('s100')).to.equal('7,,,7');
    expect(trial.read(ROSTER)).to.match(/_1\r\ns101,\r\ns102,\r\n$/);
    expect(currentGrades(trial.open()).grades).to.have.length(5);
  });

  describe('a time zone', () => {
    const create = (zone: string) =>
      printedBy(() => makeCourse(trial.at(`new ${zone}`), {zone}));
    const gradeAt = (time: string) => grade(1, 'class',
      {roster: trial.write('times.csv', `file,submitted_at\ns100,${time}\n`)});
    beforeEach(() => {
      setDue('2020-11-10 23:59');
      trial.edit({timeZone: 'UTC'});
      trial.handIn('class/s100', 8);
    });

    it('is printed by its name for a new course', async () => {
      expect(await create('UTC')).to.include('time zone is UTC');
      expect(await create('Europe/London')).to.include('time zone is Europe/London');
    });

    for (const [zone, meant] of [
      ['BST', 'Europe/London'], ['EST', 'America/New_York'], ['Singapore', 'Asia/Singapore'],
    ] as const) {
      it(`is refused as ${zone}, with ${meant} as the advice`, () => {
        expect(() => makeCourse(trial.at('new'), {zone})).to.throw(WrongUse, meant);
        expect(fs.existsSync(trial.at('new'))).to.equal(false);
      });
    }

    it('is read as before if course.json abbreviates it, and is an item', async () => {
      trial.edit({timeZone: 'BST'});
      expect(await gradeAt('2020-11-10T21:00:00Z')).to.not.match(UPLOAD);
      expect(cellsOf('s100')).to.equal('7,,,7');
      const {text, remedy, labs} = findItem(/timeZone/)!;
      expect([text, remedy, labs].join()).to.match(/Asia\/Dhaka.*Europe\/London.*,1$/);
      trial.edit({timeZone: 'Europe/London'});
      await report();
      expect(findItem(/zone/i)).to.equal(undefined);
      expect(cellsOf('s100')).to.equal('8,,,8');
    });

    it('is an item after a change, until the roster is read again', async () => {
      await gradeAt('2020-11-10 23:30');
      trial.edit({timeZone: 'Europe/Berlin'});
      expect(await report()).to.not.match(UPLOAD);
      compact();
      await grade(1, 'class');
      expect(findItem(OTHER_ZONE)).to.deep.include(
        {labs: [1], about: [{submission: 's100', detail: '2020-11-10 23:30', labs: [1]}]});
      await gradeAt('2020-11-10 23:30');
      expect(findItem(OTHER_ZONE)).to.equal(undefined);
      expect(cellsOf('s100')).to.equal('8,,,8');
    });

    it('says where the filled-in roster has gone', async () => {
      await grade(1, 'class');
      const roster = path.join(trial.folder, ROSTER);
      fs.writeFileSync(roster, trial.read(ROSTER).replace('s100,', 's100,2020-11-10 23:30'));
      await grade(1, 'class', {roster});
      trial.edit({timeZone: 'Europe/Berlin'});
      await report();
      const [named] = /results\S+\.csv/.exec(findItem(OTHER_ZONE)!.remedy!)!;
      await grade(1, 'class', {roster: path.join(trial.folder, named.replace('-N/', '-1/'))});
      expect(findItem(OTHER_ZONE)).to.equal(undefined);
      expect(cellsOf('s100')).to.equal('8,,,8');
    });

    it('is settled by a second grading if the roster had offsets', async () => {
      await gradeAt('2020-11-10T23:30:00Z');
      trial.edit({timeZone: 'Europe/Berlin'});
      await report();
      expect(findItem(OTHER_ZONE)!.labs).to.deep.equal([1]);
      await gradeAt('2020-11-10T23:30:00Z');
      expect(findItem(OTHER_ZONE)).to.equal(undefined);
      expect(cellsOf('s100')).to.equal('7,,,7');
    });

    it('is no item after a change that moves nobody\'s lateness', async () => {
      await gradeAt('2020-11-10 20:00');
      trial.edit({timeZone: 'Europe/Berlin'});
      await report();
      expect(findItem(OTHER_ZONE)).to.equal(undefined);
    });
  });
});
