/** A file's date is no time: under a late rule the points wait, and without one nobody is late. */
import path from 'node:path';
import {expect} from 'chai';
import {parse} from 'csv-parse/sync';
import sinon from 'sinon';
import {compactJournal} from '../../../../../harness/gradebook/commands/compact-journal';
import {mergeIntoCourse} from '../../../../../harness/gradebook/commands/course/course-grade';
import {reportCourse} from '../../../../../harness/gradebook/commands/course/course-report';
import {findAllItems} from '../../../../../harness/gradebook/commands/course/course-reports';
import {setUp} from '../../../../../harness/gradebook/commands/grade/grade-setup';
import {gradebookPoints} from '../../../../../harness/grade/model/grade';
import type {Grade} from '../../../../../harness/grade/model/grade';
import {classGradesInFolder} from '../../../../../harness/gradebook/points/class-grades';
import type {ClassGrades} from '../../../../../harness/gradebook/points/class-grades';
import {flotilla} from '../../../cli/run-flotilla';
import {
  dueOn, emailOf, gradeWithFake, handedInOn, printedBy, tickOnEachLook, TrialCourse,
} from '../../trials/trial-course';

const RULE = {late: {penaltyPerDay: 0.1}};
const WAITS = /Lab 1 is graded, but its points wait for a submission time\..*--roster.*--at\b/;

describe('work without a hand-in time', () => {
  let trial: TrialCourse;
  beforeEach(() => {
    trial = new TrialCourse();
    trial.handIn('class/s100', 8, {day: 2});
    trial.handIn('class/s101', 7);
  });
  afterEach(() => {
    sinon.restore();
    trial.remove();
  });

  const grade = (download: string, more = {}, lab = 1): Promise<string> =>
    trial.grade(lab, download, {fileTimes: false, ...more});
  const report = (request = {}): Promise<string> =>
    printedBy(() => reportCourse(trial.open(), request));
  const grades = (): ClassGrades => classGradesInFolder(trial.open().resultsFolder)!;
  const ada = (): Grade => grades().grades.find(({student}) => student?.id === 's100')!;
  const cellsOfAda = (): string => trial.gradebook()['s100']!;
  const rowsIn = (file: string): Record<string, string>[] =>
    parse(trial.read(`results/${file}`), {columns: true});
  const rowOfAda = (file: string): Record<string, string> =>
    rowsIn(file).find(row => row['student id'] === 's100')!;
  const dueDates = (due: string): object => ({labs: {1: {points: 10, due}}});

  describe('under a late rule', () => {
    it('is graded, and its cell and total wait whatever the files\' date', async () => {
      const said = await grade('class');
      expect(said).to.match(WAITS).and.include('Waiting: s100, s101').and.not.match(/\. Upload /);
      expect(ada().labs[0]!.points).to.equal(8);
      expect(ada().late).to.deep.equal([]);
      expect(trial.gradebook()).to.include({s100: ',,,', s101: ',,,'});
    });

    it('gets its points once a roster or --at gives the time', async () => {
      await grade('class');
      await grade('class/s100', {at: handedInOn(1)});
      expect(trial.gradebook()).to.include({s100: '7,,,7', s101: ',,,'});
      const roster = trial.write('times.csv', `file,submitted_at\ns101,${handedInOn(0)}\n`);
      expect(await grade('class', {roster})).to.not.match(WAITS);
      expect(trial.gradebook()).to.include({s100: '7,,,7', s101: '7,,,7'});
    });

    it('is punctual if it was graded before the deadline, until that moves up', async () => {
      const clock = tickOnEachLook('2020-11-09');
      expect(await grade('class')).to.not.match(WAITS);
      clock.setSystemTime(Date.parse('2021-01-01'));
      await grade('class');
      compactJournal(path.join(trial.open().resultsFolder, 'journal.jsonl'));
      await report();
      expect(cellsOfAda()).to.equal('8,,,8');
      trial.edit(dueDates('2020-11-01T12:00:00+01:00'));
      expect(await report()).to.match(WAITS);
    });

    it('is punctual once an extension reaches past its grading', async () => {
      tickOnEachLook('2020-11-13');
      await grade('class');
      trial.edit({students: {s100: {labs: {1: {due: dueOn(5)}}}}});
      expect(await report()).to.include('Waiting: s101');
      expect(cellsOfAda()).to.equal('8,,,8');
    });

    it('does not wait if it earns nothing, or less than punctual work', async () => {
      await grade('class', {at: handedInOn(0)});
      trial.handIn('again/s100', 5, {day: 3});
      trial.handIn('again/s102', 0, {day: 3});
      expect(await grade('again')).to.not.match(WAITS);
      expect(trial.gradebook()).to.include({s100: '8,,,8', s102: '0,,,0'});
      trial.handIn('better/s100', 9, {day: 3});
      expect(await grade('better')).to.match(WAITS);
    });

    it('keeps the time of the same lab\'s files that came late before', async () => {
      await grade('class/s100', {at: handedInOn(2)});
      trial.write('class/s100/framing.ts', '// 8 with more of lab 2\n');
      await grade('class/s100');
      expect(cellsOfAda()).to.equal('6,,,6');
    });

    it('is not punctual by an earlier lab\'s upload, if code that it runs on is new', async () => {
      const clock = tickOnEachLook('2020-11-09');
      await grade('class');
      clock.setSystemTime(Date.parse('2021-01-01'));
      trial.write('class/s100/log.ts', '// 8 mended\n');
      await grade('class', {}, 3);
      expect(trial.gradebook()).to.include({s100: '8,,,', s101: '7,,7,14'});
    });

    it('waits with the same points, if its type errors would change the total', async () => {
      trial.edit({typeErrors: {each: 1, most: 3}});
      await grade('class', {at: handedInOn(0)});
      trial.handIn('again/s100', 8, {day: 3, version: 'untyped'});
      trial.judge = () => ({typeErrors: ['log.ts:1 is wrong']});
      expect(await grade('again')).to.match(WAITS);
      await grade('again', {at: handedInOn(3)});
      expect(cellsOfAda()).to.equal('8,,,8');
    });

    it('brings her other labs into canvas.csv once her row is back', async () => {
      await grade('class', {at: handedInOn(0)});
      trial.handIn('mail/s100', 9, {day: 1});
      await grade('mail');
      await grade('class', {at: handedInOn(0)}, 2);
      expect(rowsIn('canvas.csv').map(row => row['SIS User ID'])).to.not.include('s100');
      await grade('mail', {at: handedInOn(1)});
      expect(rowsIn('canvas.csv').find(row => row['SIS User ID'] === 's100'))
        .to.include({'Lab 2 (92)': '8'});
    });

    it('spends no free day, and puts the lab in doubt that has used it', async () => {
      trial.edit({late: {penaltyPerDay: 0.1, daysFree: 2}});
      await grade('class');
      expect(ada().daysLeft).to.equal(2);
      trial.handIn('second/s100', 9);
      await grade('second', {at: handedInOn(2)}, 2);
      expect(cellsOfAda()).to.equal(',9,,');
      const item = findAllItems(trial.open(), grades()).find(({text}) => WAITS.test(text));
      expect(item).to.deep.include({labs: [1], joinedLabs: [2]});
    });

    it('has no points in any table, and no file for Gradescope or row for Moodle', async () => {
      trial.reports = ['csv', 'html'];
      trial.edit({formats: ['moodle', 'gradescope']});
      await grade('class');
      await grade('class/s101', {at: handedInOn(0)});
      trial.handIn('second/s100', 9);
      await grade('second', {at: handedInOn(0)}, 2);
      const totals = Object.values(rowOfAda('totals.csv')).slice(-5);
      expect(totals.slice(0, 3)).to.deep.equal(['', '9', '']);
      expect(totals[3]).to.include('Lab 1 has no submission time yet');
      expect(totals[4], 'out of').to.equal('');
      expect(rowOfAda('grades.csv'))
        .to.include({'total': '', 'final lab 1': '', 'final lab 2': '9'});
      expect(rowsIn('moodle.csv').map(row => row['Email address']))
        .to.include(emailOf(1)).and.not.include(emailOf(0));
      expect(() => trial.read('results/gradescope/s100.json')).to.throw(/ENOENT/);
      expect(trial.read('results/gradescope/s101.json')).to.include('"score": 7');
      expect(trial.read('results/report/all.html')).to.include('Lab 1 waits for a submission time');
    });

    it('leaves the total to an override', async () => {
      trial.edit({students: {s100: {override: {points: 20, why: 'Agreed'}}}});
      await grade('class');
      expect(cellsOfAda()).to.equal(',,,20');
    });

    it('waits after a merge into the course too', async () => {
      const out = trial.at('assistant');
      await gradeWithFake(setUp(trial.at('class'), {out, lab: ['1']}));
      expect(await printedBy(() => mergeIntoCourse(trial.open(), [out]))).to.match(WAITS);
      expect(cellsOfAda()).to.equal(',,,');
    });
  });

  describe('with --file-times', () => {
    it('is late by its files, also if the same download was graded without it', async () => {
      await grade('class');
      await grade('class', {fileTimes: true});
      expect(cellsOfAda()).to.equal('6,,,6');
    });

    it('keeps that choice for the lab, and for no other', async () => {
      await grade('class');
      await grade('class', {}, 2);
      await report({labs: '1', fileTimes: true});
      compactJournal(path.join(trial.open().resultsFolder, 'journal.jsonl'));
      trial.edit({late: {penaltyPerDay: 0.2}});
      await report();
      expect(cellsOfAda()).to.equal('4,,,');
      await report({fileTimes: true});
      expect(cellsOfAda()).to.equal('4,4,,8');
    });
  });

  describe('without a late rule', () => {
    beforeEach(() => trial.edit({late: {}}));

    it('is not called late, and spends no excused day', async () => {
      trial.reports = ['csv'];
      trial.edit({students: {s100: {excusedDays: 3}}});
      await grade('class');
      expect(ada()).to.deep.include({total: 8, late: [], daysLeft: 3});
      expect(ada().accounts![0]!.attempts[0]).to.not.have.property('delay');
      expect(rowOfAda('totals.csv')['note']).to.equal('');
    });

    it('is put in order by its files, and worse work after the deadline is harmless', async () => {
      trial.handIn('first/s100', 9);
      await grade('class');
      await grade('first');
      expect(cellsOfAda()).to.equal('9,,,9');
    });

    it('waits once a rule comes, and no upload touches the mark that it had', async () => {
      await grade('class');
      await grade('class/s101', {at: handedInOn(0)});
      await grade('class', {at: handedInOn(0)}, 2);
      trial.edit(RULE);
      expect(await report({labs: '1-2'})).to.match(WAITS);
      expect(trial.read('results/canvas.csv')).to.include('s101').and.not.include('s100');
    });

    it('is late under a later rule at once, if its grading had --file-times', async () => {
      await grade('class', {fileTimes: true});
      trial.edit(RULE);
      await report();
      expect(cellsOfAda()).to.equal('6,,,6');
    });
  });

  it('waits without a course, until a merge brings a roster or --file-times', async () => {
    const out = trial.at('results');
    await gradeWithFake(setUp(trial.at('class'), {out, lab: ['1']}));
    const policy = trial.write('late.json', JSON.stringify({...RULE, ...dueDates(dueOn(0))}));
    const merge = (...words: string[]): string =>
      flotilla(['grade', 'merge', out, '--policy', policy, ...words]).out;
    const totals = (folder: string): readonly unknown[] =>
      classGradesInFolder(folder)!.grades.map(own => gradebookPoints(own));
    expect(merge('--out', out)).to.include('wait for a submission time');
    expect(totals(out)).to.deep.equal([undefined, undefined]);
    merge('--out', out, '--file-times');
    expect(totals(out)).to.deep.equal([6, 7]);
    flotilla(['grade', 'undo', '--out', out]);
    expect(totals(out)).to.deep.equal([undefined, undefined]);
    const times = trial.write('times.csv', `file,submitted_at\ns100,${handedInOn(0)}\n`);
    merge('--out', out, '--roster', times);
    expect(totals(out)).to.deep.equal([8, undefined]);
  });
});
