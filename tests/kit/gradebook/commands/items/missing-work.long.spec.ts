/** No file gives a 0 for missing work. Staff do, after the student's own deadline. */
import {expect} from 'chai';
import {parse} from 'csv-parse/sync';
import sinon from 'sinon';
import {adjustPoints} from '../../../../../harness/gradebook/commands/course/course-adjust';
import {compactCourse} from '../../../../../harness/gradebook/commands/course/course-compact';
import {confirmItems} from '../../../../../harness/gradebook/commands/course/course-confirm';
import {reportCourse} from '../../../../../harness/gradebook/commands/course/course-report';
import {statusLines} from '../../../../../harness/gradebook/commands/course/course-status';
import {
  forgetInCourse, undoInCourse,
} from '../../../../../harness/gradebook/commands/course/course-undo';
import {withdrawHandIn} from '../../../../../harness/gradebook/commands/course/course-withdraw';
import {currentGrades} from '../../../../../harness/gradebook/course-folder/course-journal';
import {courseFrom} from '../../../../../harness/gradebook/points/course-labs';
import {buildDigest, kitVersion} from '../../../../../harness/parts/build';
import {findLab} from '../../../../../harness/scenario/labs';
import {
  dueOn, NAMES, printedBy, SAYING_YES, tickOnEachLook, TrialCourse,
} from '../../trials/trial-course';
import {absentClass, ITEM, lastLine, upTo} from './absent-class';

describe('missing work', () => {
  let trial: TrialCourse;
  let clock: sinon.SinonFakeTimers;
  const {listClass, grade, readCell, listZeros, findItems, extend} = absentClass(() => trial);

  beforeEach(() => {
    clock = tickOnEachLook(dueOn(5));
    trial = new TrialCourse({platform: 'moodle', gradebook: {}});
    listClass(12);
  });
  afterEach(() => {
    sinon.restore();
    trial.remove();
  });

  describe('in a download', () => {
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

    it('is no 0, however full the download is and however often it comes', async () => {
      await extend(11);
      await grade(upTo(10));
      clock.setSystemTime(Date.parse(dueOn(9)));
      expect(lastLine(await grade(upTo(10)))).to.not.include('Upload ');
      expect([readCell(10), readCell(11)]).to.deep.equal([undefined, undefined]);
      expect(findItems()[0]!.text).to.include('course status no-zero').and.not.include('confirm');
      expect(statusLines(trial.open(), 'no-zero').join(' ')).to.include('course excuse NAME 1')
        .and.to.include('course extend NAME 1');
    });

    it('takes one command and one answer, which one undo takes back', async () => {
      const ask = sinon.stub().resolves(true);
      const printed = await grade(upTo(10), {ask});
      expect(ask.args).to.deep.equal([['Give them 0?']]);
      expect(printed).to.include('2 students:\n  First10 Last10 (u10)\n  First11 Last11 (u11)\n')
        .and.to.include('course excuse NAME 1').and.to.not.include(ITEM);
      expect(lastLine(printed))
        .to.match(/10 graded, 2 handed in nothing\. Nobody else's points moved\. Upload /);
      expect(trial.read('results/moodle.csv')).to.include('First11 Last11,0,0');
      await grade(upTo(10), {ask});
      expect(ask.callCount).to.equal(1);
      await printedBy(() => undoInCourse(trial.open()));
      expect([readCell(0), readCell(11)]).to.deep.equal([8, undefined]);
    });

    it('stays open after a no, and the question has named everybody', async () => {
      listClass(14);
      const printed = await grade(upTo(2), {ask: () => Promise.resolve(false)});
      expect(printed.match(/^ {2}First\d+ Last\d+ \(u\d+\)$/gm)).to.have.length(12);
      expect(printed).to.include(ITEM);
      expect(listZeros()).to.deep.equal([]);
    });

    it('gets one question for several labs', async () => {
      const ask = sinon.stub().resolves(true);
      const printed = await grade(upTo(11), {ask, labs: '1-2'});
      expect(printed.match(/^Lab \d is overdue/gm)).to.have.length(2);
      expect(ask.callCount).to.equal(1);
      expect(currentGrades(trial.open()).grades.flatMap(({missed = []}) => missed))
        .to.deep.equal([1, 2]);
    });

    for (const [occasion, students, options] of [
      ['after a single submission', [0], {}],
      ['after --only', upTo(3), {only: ['u0', 'u1', 'u2']}],
      ['after --shard', upTo(3), {shard: '1/1'}],
      ['after --dry-run', upTo(3), {dryRun: true}],
      ['while a sender is unknown', [0, 1, 77], {}],
    ] as const) {
      it(`gets no question ${occasion}`, async () => {
        const ask = sinon.stub().resolves(true);
        await grade(students, {...options, ask});
        expect(ask.callCount).to.equal(0);
      });
    }

    it('gets the question once the unknown sender\'s work is withdrawn', async () => {
      await grade([...upTo(11), 77], SAYING_YES);
      await printedBy(() => withdrawHandIn(trial.open(), {student: 'u77', lab: '1'}));
      await grade(upTo(11), SAYING_YES);
      expect(listZeros()).to.deep.equal(['u11']);
    });

    it('counts partners, and leaves out the excused and the extended', async () => {
      trial.write('course/pairs.csv', 'id,team\nu0,a\nu2,a\nu1,b\nu3,b\n');
      const students = Object.fromEntries([4, 5, 6].map(n => [`u${n}`, {excused: [1]}]));
      trial.edit({teams: {'1-3': 'pairs.csv'}, students});
      for (const student of [7, 8, 9]) await extend(student);
      await grade([0, 1], SAYING_YES);
      expect(listZeros()).to.deep.equal(['u10', 'u11']);
      expect(findItems()).to.deep.equal([]);
    });

    for (const [platform, nameFile] of Object.entries({
      Moodle: (name: string, n: number) => `${name}_7${n}_assignsubmission_file/log.ts`,
      Canvas: (name: string, n: number) =>
        `${name.toLowerCase().split(' ').reverse().join('')}_410${n}_9${n}_log.ts`,
    })) {
      it(`gives no 0 if a roster has a time under her name on ${platform}`, async () => {
        const lines = NAMES.map((name, n) => `u${n},${name}`);
        trial.write('course/students.csv', ['id,name', ...lines].join('\n'));
        for (const n of upTo(3)) trial.write(`named/${nameFile(NAMES[n]!, n)}`, `// 8 of ${n}`);
        const times = upTo(4).map(n =>
          `${nameFile(NAMES[n]!, n).replace(/(?:\/|_9\d_)log\.ts$/, '')},${dueOn(-1)}`);
        const roster = trial.write('roster.csv', ['file,submitted_at', ...times].join('\n'));
        await trial.grade(1, 'named', {roster, ...SAYING_YES});
        expect(listZeros()).to.deep.equal(['u4']);
        expect(findItems()[0]!.text).to.match(/submission time[^:]*: [^.]*\(u3\)/);
      });
    }

    it('leaves out those whom the download\'s own roster excuses', async () => {
      const lines = upTo(12).map(n => `u${n},u${n},${n > 8 ? '1' : ''}`);
      const roster = trial.write('roster.csv', ['file,id,excused', ...lines].join('\n'));
      await grade(upTo(8), {roster, ...SAYING_YES});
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
        expect(lastLine(await grade(upTo(10), {roster, ...SAYING_YES}))).to.not.include('Upload ');
        expect(findItems()[0]!.text).to.match(/roster gives a submission time[^:]*: First10 /);
        await grade(upTo(9), SAYING_YES);
        expect(listZeros()).to.deep.equal(['u11']);
        await trial.confirmMissing();
        expect(listZeros()).to.deep.equal(['u10', 'u11']);
      });
    }

    it('says "nothing" only of a student with a witness, and names an extension', async () => {
      trial.reports = ['csv', 'html'];
      await extend(11);
      await grade(upTo(10), SAYING_YES);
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
      expect(lastLine(await grade(upTo(10), SAYING_YES)))
        .to.include('10 graded, 1 not due yet, 1 handed in nothing');
    });

    it('counts nobody as not due yet in a lab without a due date', async () => {
      trial.edit({labs: {1: {points: 10}}, late: {}});
      expect(lastLine(await grade(upTo(10)))).to.include('10 graded, 2 handed in nothing');
    });

    it('writes the 0 of a student whose only upload --only has skipped', async () => {
      await grade(upTo(11), SAYING_YES);
      for (const n of [0, 11]) trial.handIn(`second/u${n}`, 8, {version: `second of ${n}`});
      await trial.grade(2, 'second', {only: ['u0'], anyway: true});
      expect(listZeros()).to.deep.equal(['u11']);
    });

    it('gets no question before the deadline, and an item after it', async () => {
      clock.setSystemTime(Date.parse(dueOn(0)) - 600_000);
      await grade(upTo(11), SAYING_YES);
      expect(findItems()).to.deep.equal([]);
      clock.setSystemTime(Date.parse(dueOn(1)));
      expect(await printedBy(() => reportCourse(trial.open()))).to.include(ITEM);
      expect(listZeros()).to.deep.equal([]);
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
      await grade(upTo(11), SAYING_YES);
      listClass(20);
      await printedBy(() => reportCourse(trial.open()));
      await printedBy(() => compactCourse(trial.open()));
      expect(listZeros()).to.deep.equal(['u11']);
      expect(findItems()[0]!.about).to.have.lengthOf(8);
    });

    it('keeps its item when a comment or a reason has the code', async () => {
      await grade([0]);
      const code = findItems()[0]!.code!;
      for (const [points, reason] of [['0', `checked ${code}`], ['+1', `${code} is NOT checked`]]) {
        const printed = await printedBy(() =>
          adjustPoints(trial.open(), {student: 'u0', part: '1', points, reason}));
        expect(printed).to.include(ITEM).and.to.not.include('Confirmed');
      }
      await printedBy(() => confirmItems(trial.open(), [code]));
      expect(listZeros()).to.have.length(11);
    });

    it('has a code of its own after a withdrawal, and no part in the question', async () => {
      await grade(upTo(11));
      await printedBy(() => withdrawHandIn(trial.open(), {student: 'u0', lab: '1'}));
      await grade(upTo(11), SAYING_YES);
      expect(readCell(0)).to.equal(undefined);
      expect(findItems()[0]!.text).to.include('You have withdrawn the work of: First0');
      await trial.confirmMissing();
      expect(readCell(0)).to.equal(0);
    });

    it('is a 0 again if work that came after the 0 is withdrawn', async () => {
      await grade(upTo(11), SAYING_YES);
      await grade([11], {at: dueOn(1)});
      expect(await printedBy(() => withdrawHandIn(trial.open(), {student: 'u11', lab: '1'})))
        .to.include('Lab 1 now counts as not handed in, with 0 points.');
    });

    it('forgets a student whom it lacked', async () => {
      await grade(upTo(10), SAYING_YES);
      await printedBy(() => forgetInCourse(trial.open(), 'u11'));
      expect(JSON.stringify(currentGrades(trial.open()).acts)).to.not.match(/u11|Last11/);
      expect(listZeros()).to.deep.equal(['u10']);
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
