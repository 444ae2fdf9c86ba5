/** A student without a submission gets 0 only on a witness from after her own deadline. */
import {expect} from 'chai';
import {parse} from 'csv-parse/sync';
import fs from 'node:fs';
import sinon from 'sinon';
import {adjustPoints, extendDueDate} from '../../../harness/instructor/commands/course-adjust';
import {compactCourse} from '../../../harness/instructor/commands/course-compact';
import {confirmItems} from '../../../harness/instructor/commands/course-confirm';
import {mergeIntoCourse} from '../../../harness/instructor/commands/course-grade';
import {reportCourse} from '../../../harness/instructor/commands/course-report';
import {findAllMatters} from '../../../harness/instructor/commands/course-reports';
import {forgetInCourse, undoInCourse} from '../../../harness/instructor/commands/course-undo';
import {withdrawHandIn} from '../../../harness/instructor/commands/course-withdraw';
import {currentGrades} from '../../../harness/instructor/course-folder/course-journal';
import {settledPoints} from '../../../harness/instructor/model/grade';
import {courseFrom} from '../../../harness/instructor/points/course-labs';
import {pointsByStudent} from '../../../harness/instructor/points/point-changes';
import type {Matter} from '../../../harness/instructor/reports/formats/report-maker';
import {buildDigest, kitVersion} from '../../../harness/parts/build';
import {findLab} from '../../../harness/scenario/labs';
import {dueOn, NAMES, printedBy, tickOnEachLook, TrialCourse} from './trial-course';

const ITEM = 'No submission for lab 1';
const SUBMITTED = 'Submitted for grading -  - ';
const NOTHING = 'No submission - Assignment is overdue by: 9 days -  - ';
const REOPENED = 'Reopened - 9 days late -  - ';
/** The tests run on day 5, and so before this extension ends. */
const LONG_EXTENSION = '8d';

describe('missing work', () => {
  let trial: TrialCourse;
  let clock: sinon.SinonFakeTimers;

  function upTo(count: number): readonly number[] {
    return Array.from({length: count}, (_, student) => student);
  }

  function listClass(size: number): void {
    const lines = upTo(size).map(n => `u${n},First${n} Last${n},u${n}@school.example`);
    trial.write('course/students.csv', ['id,name,email', ...lines].join('\n'));
  }

  beforeEach(() => {
    clock = tickOnEachLook(dueOn(5));
    trial = new TrialCourse({platform: 'moodle', gradebook: {}});
    trial.checksDownloads = true;
    listClass(12);
  });
  afterEach(() => {
    sinon.restore();
    trial.remove();
  });

  function grade(students: readonly number[], more: object = {}): Promise<string> {
    const folder = `download-${students.join('-')}`;
    for (const n of students) trial.handIn(`${folder}/u${n}`, 8, {version: `of ${n}`});
    return trial.grade(1, folder, more);
  }

  function readCell(student: number): number | undefined {
    const own = pointsByStudent(currentGrades(trial.open()))
      .find(({who}) => who.student?.id === `u${student}`);
    return settledPoints(own!.grade, 1);
  }

  function listZeros(): readonly string[] {
    return pointsByStudent(currentGrades(trial.open()))
      .filter(own => own.grade.missed?.includes(1)).map(({who}) => who.student!.id!).sort();
  }

  function findItems(words = ITEM): readonly Matter[] {
    return findAllMatters(trial.open(), currentGrades(trial.open()))
      .filter(({text}) => text.includes(words));
  }

  function extend(student: number, time = LONG_EXTENSION): Promise<string> {
    return printedBy(() => extendDueDate(trial.open(), {student: `u${student}`, lab: '1', time}));
  }

  function lastLine(printed: string): string {
    return printed.trimEnd().split('\n').at(-1)!;
  }

  describe('a download as the witness', () => {
    it('gives nobody a 0 for one mailed folder, until staff confirm the item', async () => {
      trial.reports = ['csv'];
      const printed = await grade([0]);
      expect(listZeros()).to.deep.equal([]);
      expect(printed).to.include(ITEM).and.to.include('First1 Last1 (u1)');
      expect(await printedBy(() => reportCourse(trial.open())))
        .to.match(/^u1 .* no submission, and no 0 yet$/m);
      expect(lastLine(printed)).to.match(/1 graded, 11 not graded yet\..* before you upload/);
      expect(trial.read('results/moodle.csv')).to.not.include('u1@');
      expect(trial.read('results/totals.csv')).to.include('No submission, and no 0 yet: lab 1');

      const confirmed = await trial.confirmMissing();
      expect(confirmed).to.include('(u1)  lab 1: none -> 0');
      expect(lastLine(confirmed)).to.include('Upload ');
      expect(listZeros()).to.have.length(11);
      await printedBy(() => undoInCourse(trial.open()));
      expect(listZeros()).to.deep.equal([]);
    });

    for (const {size, senders, zeros} of [
      {size: 12, senders: 9, zeros: 3},
      {size: 12, senders: 8, zeros: 0},
      {size: 4, senders: 2, zeros: 2},
      {size: 5, senders: 2, zeros: 0},
      {size: 2, senders: 1, zeros: 0},
    ]) {
      it(`gives ${zeros} zeros if ${senders} of ${size} students have handed in`, async () => {
        listClass(size);
        await grade(upTo(senders));
        expect(listZeros()).to.have.length(zeros);
        expect(findItems()).to.have.length(zeros === 0 ? 1 : 0);
      });
    }

    it('does not add up downloads, and takes no regrade for one', async () => {
      await grade([0, 1, 2, 3, 4]);
      await grade([5, 6, 7, 8, 9]);
      trial.corrections[1] = 1;
      await trial.regrade();
      expect([readCell(0), readCell(11)]).to.deep.equal([7, undefined]);
    });

    it('counts partners, and leaves out the excused and the extended', async () => {
      trial.write('course/pairs.csv', 'id,team\nu0,a\nu2,a\nu1,b\nu3,b\n');
      const students = Object.fromEntries([4, 5, 6].map(n => [`u${n}`, {excused: [1]}]));
      trial.edit({teams: {'1-3': 'pairs.csv'}, students});
      for (const student of [7, 8, 9]) await extend(student);
      await grade([0, 1]);
      expect(listZeros()).to.deep.equal(['u10', 'u11']);
      expect(findItems()).to.deep.equal([]);
    });

    for (const [platform, nameFile] of Object.entries({
      Moodle: (name: string, n: number) => `${name}_7${n}_assignsubmission_file/log.ts`,
      Canvas: (name: string, n: number) =>
        `${name.toLowerCase().split(' ').reverse().join('')}_410${n}_9${n}_log.ts`,
    })) {
      it(`counts the senders whom ${platform} gives only a name`, async () => {
        const lines = NAMES.map((name, n) => `u${n},${name}`);
        trial.write('course/students.csv', ['id,name', ...lines].join('\n'));
        for (const n of upTo(4)) trial.write(`named/${nameFile(NAMES[n]!, n)}`, `// 8 of ${n}`);
        await trial.grade(1, 'named');
        expect(listZeros()).to.deep.equal(['u4']);
      });

      it(`gives no 0 if a roster has a time under her name on ${platform}`, async () => {
        const lines = NAMES.map((name, n) => `u${n},${name}`);
        trial.write('course/students.csv', ['id,name', ...lines].join('\n'));
        for (const n of upTo(3)) trial.write(`named/${nameFile(NAMES[n]!, n)}`, `// 8 of ${n}`);
        const times = upTo(4).map(n =>
          `${nameFile(NAMES[n]!, n).replace(/(?:\/|_9\d_)log\.ts$/, '')},${dueOn(-1)}`);
        const roster = trial.write('roster.csv', ['file,submitted_at', ...times].join('\n'));
        await trial.grade(1, 'named', {roster});
        expect(listZeros()).to.not.include('u3');
        expect(findItems()[0]!.text).to.match(/submission time[^:]*: [^.]*\(u3\)/);
      });
    }

    it('leaves out those whom the download\'s own roster excuses', async () => {
      const lines = upTo(12).map(n => `u${n},u${n},${n > 8 ? '1' : ''}`);
      const roster = trial.write('roster.csv', ['file,id,excused', ...lines].join('\n'));
      await grade(upTo(8), {roster});
      expect(listZeros()).to.deep.equal(['u8']);
    });

    for (const [kind, header, timed] of [
      ['a time for everybody', 'file,submitted_at', upTo(11)],
      ['a time for a few', 'file,submitted_at', [0, 10]],
      ['a time for the lab', 'file,submitted_at_1', upTo(11)],
    ] as const) {
      it(`gives no 0 to a student who has handed in, by a roster with ${kind}`, async () => {
        const lines = timed.map(n => `u${n},${dueOn(-1)}`);
        const roster = trial.write('roster.csv', [header, ...lines].join('\n'));
        expect(lastLine(await grade(upTo(10), {roster}))).to.not.include('Upload ');
        expect(findItems()[0]!.text).to.match(/roster gives a submission time[^:]*: First10 /);
        await grade(upTo(9));
        expect(listZeros()).to.deep.equal(['u11']);
        await trial.confirmMissing();
        expect(listZeros()).to.deep.equal(['u10', 'u11']);
      });
    }

    it('says why a download that has come gives no 0, and names the ways out', async () => {
      await grade(upTo(8));
      expect(findItems()[0]!.text).to.include('the fullest had 8 submissions')
        .and.to.include('"excused"').and.to.include('course extend NAME 1');
      await grade(upTo(12));
      listClass(13);
      await printedBy(() => reportCourse(trial.open()));
      expect(findItems()[0]!.text).to.match(/not yet in students\.csv[^:]*: First12 /)
        .and.to.not.include('No download');
    });

    it('says "nothing" only of a student with a witness, and names an extension', async () => {
      trial.reports = ['csv', 'html'];
      await extend(11);
      await grade(upTo(10));
      listClass(13);
      await printedBy(() => reportCourse(trial.open()));
      const readColumn = (file: string, title: string): readonly string[] => {
        const rows = parse<Record<string, string>>(trial.read(file), {columns: true, bom: true});
        return [10, 11, 12].map(n => rows.find(row => row['student id'] === `u${n}`)![title]!);
      };
      expect(readColumn('results/grades.csv', 'handed in'))
        .to.deep.equal(['nothing', 'unknown', 'unknown']);
      expect(readColumn('results/totals.csv', 'note')[1]).to.match(/^Lab 1 is extended until /);
      expect(trial.read('results/report/all.html').match(/data-states="[^"]*nothing/g))
        .to.have.length(1);
    });

    it('counts nobody as having handed in nothing before her deadline', async () => {
      await extend(11);
      expect(lastLine(await grade(upTo(10))))
        .to.include('10 graded, 1 not due yet, 1 handed in nothing');
    });

    it('counts nobody as not due yet in a lab without a due date', async () => {
      trial.edit({labs: {1: {points: 10}}, late: {}});
      expect(lastLine(await grade(upTo(10)))).to.include('10 graded, 2 handed in nothing');
    });

    it('writes the 0 of a student whose only upload --only has skipped', async () => {
      await grade(upTo(11));
      for (const n of [0, 11]) trial.handIn(`second/u${n}`, 8, {version: `second of ${n}`});
      await trial.grade(2, 'second', {only: ['u0'], anyway: true});
      expect(listZeros()).to.deep.equal(['u11']);
    });

    it('counts what --only skips', async () => {
      await grade(upTo(11), {only: ['u0']});
      expect(listZeros()).to.deep.equal(['u11']);
    });

    it('counts what another shard grades', async () => {
      for (const shard of ['1/2', '2/2']) await grade(upTo(11), {shard});
      await printedBy(() => mergeIntoCourse(trial.open(), []));
      expect(listZeros()).to.deep.equal(['u11']);
    });

    it('takes no early download for a witness, but the same one after the deadline', async () => {
      clock.setSystemTime(Date.parse(dueOn(0)) - 600_000);
      await grade(upTo(11));
      expect(findItems()).to.deep.equal([]);
      clock.setSystemTime(Date.parse(dueOn(1)));
      expect(await printedBy(() => reportCourse(trial.open()))).to.include(ITEM);
      expect(listZeros()).to.deep.equal([]);
      await grade(upTo(11));
      expect(listZeros()).to.deep.equal(['u11']);
      const {length} = currentGrades(trial.open()).acts;
      await grade(upTo(11));
      expect(currentGrades(trial.open()).acts).to.have.length(length);
    });

    it('clears a 0 after an extension, and asks again once that has run out', async () => {
      await grade(upTo(8));
      await trial.confirmMissing();
      await extend(11, '1d');
      expect(readCell(11)).to.equal(0);
      await extend(11);
      expect(trial.read('results/moodle.csv')).to.include('First11 Last11,-,-');
      clock.setSystemTime(Date.parse(dueOn(9)));
      expect(readCell(11)).to.equal(undefined);
      await trial.confirmMissing();
      expect(readCell(11)).to.equal(0);
    });

    it('keeps its zeros when students join, and gives them none', async () => {
      await grade(upTo(11));
      listClass(20);
      await printedBy(() => reportCourse(trial.open()));
      await printedBy(() => compactCourse(trial.open()));
      expect(listZeros()).to.deep.equal(['u11']);
      expect(findItems()[0]!.headline).to.equal('8 students have no submission and no 0');
    });

    it('gives no 0 for a code in a reason', async () => {
      await grade([0]);
      const reason = `seen ${findItems()[0]!.code}`;
      await printedBy(() =>
        adjustPoints(trial.open(), {student: 'u0', part: '1', points: '0', reason}));
      expect([findItems(), listZeros()]).to.deep.equal([[], []]);
    });

    it('leaves a 0 after a withdrawal only if the class\'s download has come', async () => {
      await grade([0]);
      await printedBy(() => withdrawHandIn(trial.open(), {student: 'u0', lab: '1'}));
      expect(readCell(0)).to.equal(undefined);
      await grade(upTo(12));
      expect(readCell(0)).to.equal(0);
    });

    it('forgets a student whom it lacked', async () => {
      await grade(upTo(10));
      await printedBy(() => forgetInCourse(trial.open(), 'u11'));
      expect(JSON.stringify(currentGrades(trial.open()).acts)).to.not.match(/u11|Last11/);
      expect(listZeros()).to.deep.equal(['u10']);
    });
  });

  describe('Moodle\'s worksheet as the witness', () => {
    beforeEach(() => listClass(4));

    /** A student whose status is undefined has no row. */
    function writeWorksheet(statuses: readonly (string | undefined)[]): string {
      const lines = statuses.flatMap((status, n) => {
        if (status === undefined) return [];
        const day = status === REOPENED ? 'Saturday, 14' : 'Tuesday, 10';
        const time = status.startsWith('No ') ? '-' : `${day} November 2020, 11:00 AM`;
        const who = `First${n} Last${n},u${n}@school.example`;
        return `Participant 7${n},${who},"${status}",,10,"${time}"`;
      });
      const header =
        'Identifier,Full name,Email address,Status,Grade,Maximum Grade,Last modified (submission)';
      return trial.write('worksheet.csv', [header, ...lines].join('\n'));
    }

    function report(statuses: readonly (string | undefined)[]): Promise<string> {
      const moodle = writeWorksheet(statuses);
      return printedBy(() => reportCourse(trial.open(), {labs: '1', moodle}));
    }

    it('gives 0 for "No submission" alone, and quotes the other states in one item', async () => {
      listClass(6);
      const moodle = writeWorksheet([SUBMITTED, NOTHING, REOPENED, 'Keine Abgabe', SUBMITTED]);
      await grade([0], {moodle});
      const rows = parse<Record<string, string>>(
        trial.read('results/moodle-worksheet.csv'), {columns: true, bom: true});
      expect(rows.map(row => `${row['Identifier']}: ${row['Grade']}`))
        .to.deep.equal(['Participant 70: 8', 'Participant 71: 0']);
      const items = findItems('u2');
      expect(items).to.have.length(1);
      expect(items[0]!.text).to.match(/"Reopened", [^:]*reopened[^:]*: First2 /)
        .and.to.include('"Keine Abgabe" for: First3')
        .and.to.include('"Submitted for grading" for: First4')
        .and.to.match(/no row [^:]*: First5/);
      expect(findItems('newer submission')).to.deep.equal([]);
    });

    it('advises a fresh worksheet once a confirmation has given a 0', async () => {
      const statuses = [SUBMITTED, NOTHING, NOTHING, REOPENED];
      await grade([0], {moodle: writeWorksheet(statuses)});
      expect(lastLine(await trial.confirmMissing()))
        .to.include('Nobody else\'s points moved. ').and.to.include('download a fresh worksheet');
      expect(fs.existsSync(trial.at('course/results/moodle-worksheet.csv'))).to.equal(false);
      expect(lastLine(await report(statuses))).to.match(/Upload \S+ \(without 1 reopened row\)/);
      await printedBy(() => confirmItems(trial.open(), [findItems('0 for First3')[0]!.code!]));
      expect(lastLine(await report(statuses))).to.include('Upload ').and.not.include('reopened');
    });

    it('asks again despite a code in a reason, once Moodle has her work', async () => {
      await grade([0], {moodle: writeWorksheet([SUBMITTED, NOTHING, NOTHING])});
      const reason = `seen ${findItems()[0]!.code}`;
      await printedBy(() =>
        adjustPoints(trial.open(), {student: 'u0', part: '1', points: '0', reason}));
      expect(await report([SUBMITTED, NOTHING, NOTHING, SUBMITTED])).to.include(ITEM);
    });

    it('lets no download give a 0 once the lab has a worksheet', async () => {
      await grade([0, 1, 2], {moodle: writeWorksheet([SUBMITTED, SUBMITTED, SUBMITTED])});
      await grade([0, 1, 2]);
      expect(readCell(3)).to.equal(undefined);
    });

    it('keeps graded work and zeros, whatever a later worksheet says', async () => {
      await grade([0, 1], {moodle: writeWorksheet([SUBMITTED, SUBMITTED, NOTHING, NOTHING])});
      await report([REOPENED, undefined, undefined, REOPENED]);
      expect(upTo(4).map(readCell)).to.deep.equal([8, 8, 0, 0]);
      expect(findItems('newer submission')).to.deep.equal([]);
      expect(findItems('has reopened').map(({text}) => text))
        .to.deep.equal(['These have 0 in lab 1, but Moodle has reopened their attempt: u3']);
    });

    it('takes a repeated worksheet for a witness once an extension has run out', async () => {
      const statuses = [SUBMITTED, NOTHING, NOTHING, NOTHING];
      await extend(3);
      await grade([0], {moodle: writeWorksheet(statuses)});
      clock.setSystemTime(Date.parse(dueOn(9)));
      expect(findItems()[0]!.text).to.include('only before the deadline of: First3');
      await report(statuses);
      expect(listZeros()).to.deep.equal(['u1', 'u2', 'u3']);
    });

    it('gives no 0 to a student whose extension it cannot read', async () => {
      const extended = 'No submission - Extension granted until: 20 Brumaire, 11:00 -  - ';
      await grade([0], {moodle: writeWorksheet([SUBMITTED, NOTHING, NOTHING, extended])});
      expect(listZeros()).to.deep.equal(['u1', 'u2']);
      expect(findItems()[0]!.text).to.match(/cannot read[^:]*: First3/);
    });

    it('tells of a reopened attempt unless the confirmed item has named it', async () => {
      await grade([0], {moodle: writeWorksheet([SUBMITTED, REOPENED, NOTHING])});
      await trial.confirmMissing();
      await report([SUBMITTED, REOPENED, NOTHING, REOPENED]);
      expect(findItems('has reopened').map(({text}) => text))
        .to.deep.equal(['These have 0 in lab 1, but Moodle has reopened their attempt: u3']);
    });

    it('gives no 0 to the declared partner of a student whose attempt is reopened', async () => {
      trial.write('course/pairs.csv', 'id,team\nu1,a\nu2,a\n');
      trial.edit({teams: {'1-3': 'pairs.csv'}});
      await grade([0], {moodle: writeWorksheet([SUBMITTED, REOPENED, NOTHING, NOTHING])});
      expect(listZeros()).to.deep.equal(['u3']);
    });
  });

  describe('a lab that was never graded', () => {
    it('is a harmless item if it is released, overdue and worth points', async () => {
      const due = dueOn(0);
      trial.edit({labs: {1: {due}, 2: {due}, 3: {due: dueOn(9)}, 4: {due, points: 0}, 5: {due}}});
      const labs = ['1', '2', '3', '4'].map(findLab);
      for (const {number, name} of labs) {
        trial.write(`course/student-kit/labs/${number}-${name}/lab.ts`, '');
      }
      const course = courseFrom(trial.open().policy, labs);
      trial.write('course/student-kit/package.json', JSON.stringify(
        {flotilla: {role: 'student', kit: kitVersion(), build: buildDigest(), course}}));

      expect(lastLine(await grade(upTo(12)))).to.include('Upload ');
      const items = findItems('never graded');
      expect(items.map(item => item.labs)).to.deep.equal([[2]]);
      await printedBy(() => confirmItems(trial.open(), [items[0]!.code!]));
      expect(findItems('never graded')).to.deep.equal([]);
      expect(currentGrades(trial.open()).grades.filter(({missed}) => missed)).to.deep.equal([]);
    });
  });
});
