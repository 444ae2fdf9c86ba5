/** A course keeps its hand-ins: which one counts, regrading them, and labs that were missed. */
import {expect} from 'chai';
import {parse} from 'csv-parse/sync';
import fs from 'node:fs';
import path from 'node:path';
import sinon from 'sinon';
import {currentGrades} from '../../../../harness/gradebook/course-folder/course-journal';
import {feedbackOf} from '../../../../harness/gradebook/reports/feedback';
import {remarksOn} from '../../../../harness/gradebook/reports/remarks';
import {extendDueDate} from '../../../../harness/gradebook/commands/course/course-adjust';
import {reportCourse} from '../../../../harness/gradebook/commands/course/course-report';
import {
  forgetInCourse, undoInCourse,
} from '../../../../harness/gradebook/commands/course/course-undo';
import {filesBelow} from '../../compatibility/archive';
import {dueOn, handedInOn, printedBy, tickOnEachLook, TrialCourse} from '../trials/trial-course';

/** Lab 1 is due on day 5 here. Each step is a hand-in of Ada's: its points, and its day. */
const HISTORIES: readonly {steps: string; points: number; because: string}[] = [
  {steps: '4@1 8@3', points: 8, because: 'the later one counts'},
  {steps: '8@1 4@3', points: 4, because: 'the later one counts, even if it is worse'},
  {steps: '8@3 4@3', points: 8, because: 'the better one counts at the same time'},
  {steps: '4@1 8@2 4@3', points: 4, because: 'she may go back to earlier files'},
  {steps: '8@1 4@2 8@7', points: 6, because: 'files that she had replaced are late if they return'},
  {steps: '8@1 8@7', points: 8, because: 'the same files again are not late'},
  {steps: '7@1 8@7', points: 7, because: 'a late one counts only if it earns more'},
];

describe('the hand-ins of a course', () => {
  let trial: TrialCourse;
  let clock: sinon.SinonFakeTimers;
  const report = () => printedBy(() => reportCourse(trial.open()));
  const gradeOf = (id: string) =>
    currentGrades(trial.open()).grades.find(({student}) => student?.id === id)!;
  const keptFolders = () =>
    fs.readdirSync(trial.at('course/hand-ins')).filter(name => !name.startsWith('.'));

  beforeEach(() => {
    clock = tickOnEachLook();
    const labs = {1: {points: 10, due: dueOn(5)}, 2: {points: 10, due: dueOn(9)}};
    trial = new TrialCourse({labs});
  });
  afterEach(() => {
    sinon.restore();
    trial.remove();
  });

  for (const {steps, points, because} of HISTORIES) {
    it(`give ${points} points for ${steps} in either order: ${because}`, async () => {
      const inOrder = [...steps.split(' ').entries()];
      for (const [lab, order] of [[1, inOrder], [2, inOrder.toReversed()]] as const) {
        trial.edit({labs: {1: {points: 10, due: dueOn(5)}, 2: {points: 10, due: dueOn(5)}}});
        for (const [n, step] of order) {
          const [earned = 0, day = 0] = step.split('@').map(Number);
          trial.handIn(`lab${lab}/attempt${n}`, earned);
          const rows = `file,id,submitted_at\nattempt${n},s100,${handedInOn(day)}`;
          const roster = trial.write('roster.csv', rows);
          await trial.grade(lab, `lab${lab}/attempt${n}`, {roster});
        }
      }
      expect(trial.gradebook()['s100']).to.equal(`${points},${points},,${2 * points}`);
    });
  }

  describe('with the same time and the same files of the lab', () => {
    /** The day of a later lab's file, and the day that a roster gives for the whole upload. */
    type Days = readonly [written: number, stated?: number];

    /** Ada's uploads are graded in one order, and Ben's in the other. */
    async function gradeInBothOrders(daysByName: Record<string, Days>) {
      const uploads = Object.entries(daysByName);
      for (const [id, order] of [['s100', uploads], ['s101', uploads.toReversed()]] as const) {
        for (const [name, [written, stated]] of order) {
          trial.handIn(`${name}/${id}`, 8);
          const date = new Date(handedInOn(written));
          fs.utimesSync(trial.write(`${name}/${id}/replication.ts`, `// 8 ${name}\n`), date, date);
          const roster = trial.write('roster.csv', 'file,id,submitted_at,submitted_at_1\n' +
            [id, id, handedInOn(stated ?? 0), handedInOn(0)].join());
          await trial.grade(1, `${name}/${id}`, stated === undefined ? {} : {roster});
        }
      }
      return [gradeOf('s100'), gradeOf('s101')];
    }

    it('are chosen alike in either order', async () => {
      const [ada, ben] = await gradeInBothOrders({first: [0], second: [0]});
      expect(ada!.labs[0]!.checksum).to.be.a('string').and.equal(ben!.labs[0]!.checksum);
    });

    const ties: readonly {mistyped: Days; clean: Days; cost: number; counted: string}[] = [
      {mistyped: [0], clean: [0], cost: 1, counted: 'clean'},
      {mistyped: [2], clean: [0], cost: 1, counted: 'clean'},
      {mistyped: [2], clean: [0], cost: 0, counted: 'mistyped'},
      {mistyped: [0], clean: [2], cost: 0, counted: 'clean'},
      {mistyped: [2, 2], clean: [1, 3], cost: 0, counted: 'clean'},
      {mistyped: [1, 3], clean: [2, 2], cost: 0, counted: 'mistyped'},
      {mistyped: [1, 8], clean: [2, 2], cost: 1, counted: 'clean'},
    ];
    for (const {cost, counted, ...days} of ties) {
      it(`count the ${counted} of ${JSON.stringify(days)}, if an error costs ${cost}`, async () => {
        const namesByDigest = new Map<string, string>();
        trial.edit({typeErrors: {each: cost, most: 3}});
        trial.judge = ({texts, digest}) => {
          const isMistyped = String(texts.get('replication.ts')).includes('mistyped');
          namesByDigest.set(digest, isMistyped ? 'mistyped' : 'clean');
          return {typeErrors: isMistyped ? ['an error'] : []};
        };
        for (const {digest, total} of await gradeInBothOrders(days)) {
          expect([namesByDigest.get(digest), total]).to.deep.equal([counted, 8]);
        }
      });
    }
  });

  it('are said to have other points by the regrade, and by no later grading', async () => {
    trial.handIn('lab1/s100', 8);
    trial.handIn('mail/s101', 5);
    await trial.grade(1, 'lab1/s100');
    trial.corrections[1] = 1;
    expect(await trial.regrade()).to.include('The kit or the tests have changed, and the same');
    for (const download of ['mail/s101', 'lab1/s100']) {
      expect(await trial.grade(1, download)).to.not.include('other points');
    }
    expect(trial.read('results/moved-points.csv')).to.include('s100,1,8,7');
  });

  it('have the same figures in the class page\'s head and in the lab\'s card', async () => {
    trial.handIn('lab1/s100', 10, {day: 6});
    trial.handIn('lab1/s101', 10);
    trial.handIn('lab1/s102', 10);
    const rows = [6, 0, 0].map((day, n) => `s10${n},s10${n},${handedInOn(day)}`);
    const roster = trial.write('roster.csv', ['file,id,submitted_at', ...rows].join('\n'));
    trial.reports = ['html'];
    await trial.gradeWithZeros(1, 'lab1', {roster});
    const pageOf = (name: string): string =>
      trial.read(`results/report/${name}.html`).replace(/(?:<[^>]*>|\s)+/g, ' ');
    expect(pageOf('index')).to.include('The median is 9 of 10.');
    expect(pageOf('all'))
      .to.match(/Lab 1 · [^·]* median 9 of 10, average 5.8 [^·]* 2 all 5 scores/);
  });

  it('keep a resubmission when the class is graded again, and the run says so', async () => {
    trial.handIn('lab1/s100', 2, {day: 1});
    trial.handIn('mail/s100', 8, {day: 4});
    await trial.grade(1, 'lab1/s100');
    expect(await trial.grade(1, 'mail/s100')).to.not.include('Another submission counts');
    expect(await trial.grade(1, 'lab1/s100')).to
      .match(/^Another submission counts.*: s100 \(lab 1 counts checksum \w+ from .+\)$/m);
    expect(trial.gradebook()['s100']).to.equal('8,,,8');
  });

  it('count the better one if only Canvas says that one of two was on time', async () => {
    const downloaded = new Date(handedInOn(6));
    for (const [upload, points] of [['lovelaceada_4100', 3], ['moogben_4101', 9]] as const) {
      const file = trial.write(`canvas/${upload}_900${points}_log.ts`, `// ${points}`);
      fs.utimesSync(file, downloaded, downloaded);
    }
    trial.handIn('mail/s100', 7, {day: 4});
    trial.handIn('mail/s101', 6, {day: 4});
    await trial.grade(1, 'canvas');
    await trial.grade(1, 'mail');
    expect(trial.gradebook()).to.include({s100: '7,,,7', s101: '9,,,9'});
  });

  it('can each be undone, unless a later grading was given the same files', async () => {
    trial.handIn('lab1/s100', 2, {day: 1});
    trial.handIn('lab1/s101', 5, {day: 1});
    trial.handIn('mail/s100', 8, {day: 4});
    for (const download of ['lab1', 'mail/s100', 'lab1']) await trial.grade(1, download);
    expect(() => undoInCourse(trial.open(), 1)).to.throw('undo change 3 first');
    await printedBy(() => undoInCourse(trial.open(), 2));
    expect(trial.gradebook()).to.include({s100: '2,,,2', s101: '5,,,5'});
  });

  it('take the time of --at, which a later --at corrects and nothing else does', async () => {
    trial.handIn('mail/s100', 8);
    const steps = [['2020-11-17', 5], [undefined, 5], ['2020-11-16 09:00', 7]] as const;
    for (const [at, points] of steps) {
      await trial.grade(1, 'mail/s100', at === undefined ? {} : {at});
      expect(gradeOf('s100').total).to.equal(points);
    }
    const refusal = await trial.grade(1, 'mail/s100', {at: 'soon'}).catch(String);
    expect(refusal).to.include('--at').and.include('soon');
  });

  it('are not made late by Moodle\'s time of the same files, handed in again', async () => {
    const name = 'Ada Lovelace_71_assignsubmission_file_';
    trial.handIn(`moodle/${name}`, 8);
    for (const day of ['Wednesday, 11', 'Tuesday, 17']) {
      const time = `${day} November 2020, 9:00 AM`;
      const moodle = trial.write('sheet.csv', [
        'Identifier,Full name,Email address,Status,Grade,Maximum Grade,Last modified (submission)',
        `Participant 71,Ada Lovelace,ada@school.example,Submitted,,10,"${time}"`,
      ].join('\n'));
      await trial.grade(1, 'moodle', {moodle});
    }
    expect(gradeOf('s100').total).to.equal(8);
  });

  it('are all graded by a corrected test, also a late one that the download lacks', async () => {
    trial.handIn('lab1/s100', 8);
    trial.handIn('lab1/s101', 2);
    trial.handIn('mail/ben@school.example', 8, {day: 6});
    await trial.grade(1, 'lab1');
    await trial.grade(1, 'mail/ben@school.example');
    trial.corrections[1] = -1;
    await trial.grade(1, 'lab1');
    expect(trial.gradebook()).to.include({s100: '9,,,9', s101: '8,,,8'});
  });

  it('are regraded without the download, after a dry run that changes no file', async () => {
    trial.handIn('lab1/s100+s101', 8, {day: 6});
    await trial.grade(1, 'lab1/s100+s101');
    fs.rmSync(trial.at('lab1'), {recursive: true});
    const files = () => filesBelow(trial.folder).map(name => [name, trial.read(name)]);
    const before = files();
    trial.corrections[1] = 3;
    expect(await trial.regrade({dryRun: true})).to.include('Ben Moog (s101)  lab 1: 7 -> 4');
    expect(files()).to.deep.equal(before);
    expect(await trial.regrade({labs: '2'})).to.include('up to date. Nobody\'s points moved');
    await trial.regrade({labs: 'log'});
    expect(trial.gradebook()).to.include({s100: '4,,,4', s101: '4,,,4'});
  });

  it('go with their grading when that is undone, although they were regraded', async () => {
    trial.handIn('lab1/s100', 8);
    await trial.grade(1, 'lab1/s100');
    trial.corrections[1] = 1;
    await trial.regrade();
    await printedBy(() => undoInCourse(trial.open(), 1));
    expect(gradeOf('s100').labs).to.deep.equal([]);
  });

  it('are not graded once somebody has edited them, until a download repairs them', async () => {
    trial.handIn('lab1/s100', 5);
    await trial.grade(1, 'lab1/s100');
    const file = path.join('hand-ins', keptFolders()[0]!, 'framing.ts');
    trial.write(`course/${file}`, '// 10\n');
    trial.corrections[1] = 1;
    expect(await trial.regrade()).to.include('needs s100 once more');
    expect(gradeOf('s100').total).to.equal(5);
    await trial.grade(1, 'lab1/s100');
    expect(trial.read(file)).to.equal('// 5 \n');
  });

  it('lose a forgotten student\'s files, also undone ones, but not her group\'s', async () => {
    trial.handIn('lab1/s100', 5);
    trial.handIn('lab2/s100+s101', 6);
    trial.handIn('mail/s100', 7);
    await trial.grade(1, 'lab1/s100');
    await trial.grade(2, 'lab2/s100+s101');
    await trial.grade(1, 'mail/s100');
    await printedBy(() => undoInCourse(trial.open()));
    expect(keptFolders()).to.have.length(3);
    await printedBy(() => forgetInCourse(trial.open(), 'ada'));
    expect(keptFolders().map(name => trial.read(`hand-ins/${name}/log.ts`))).to.eql(['// 6 \n']);
    trial.corrections[2] = 1;
    await trial.regrade();
    expect(gradeOf('s101').total).to.equal(5);
  });

  it('are not taken back by an undo that follows an edit of course.json', async () => {
    trial.handIn('lab1/s100', 5);
    await trial.grade(1, 'lab1/s100');
    trial.edit({late: {penaltyPerDay: 0.2}});
    expect(() => undoInCourse(trial.open())).to.throw(/cannot reverse an edit.* undo 1$/);
    await report();
    expect(() => undoInCourse(trial.open())).to.throw(/cannot reverse an edit/);
    expect(gradeOf('s100').total).to.equal(5);
  });

  describe('if one is missing', () => {
    const cellsOf = (id: string) => {
      const row = parse<Record<string, string>>(trial.read('results/grades.csv'), {columns: true})
        .find(cells => cells['student id'] === id)!;
      return [row['lab 2 lab-2 (of 10)'], row['points most'], trial.gradebook()[id]];
    };

    beforeEach(async () => {
      clock.setSystemTime(Date.parse(handedInOn(8)));
      for (const folder of ['lab1/s100', 'lab1/s101', 'lab1/s102', 'lab2/s100', 'lab2/s102']) {
        trial.handIn(folder, 8, {version: folder});
      }
      await trial.grade(1, 'lab1');
      trial.reports = ['csv'];
    });

    it('count as 0 of the lab\'s points once witnessed after her own due date', async () => {
      await trial.grade(2, 'lab2');
      await printedBy(() => extendDueDate(trial.open(), {student: 'ben', lab: '2', time: '2d'}));
      clock.setSystemTime(Date.parse(dueOn(10)));
      await report();
      expect(cellsOf('s101')).to.deep.equal(['', '10', '8,,,8']);
      expect(cellsOf('s104')).to.deep.equal(['', '20', ',,,']);
      await trial.confirmMissing();
      expect(cellsOf('s104')).to.deep.equal(['0', '20', '0,0,,0']);
      clock.setSystemTime(Date.parse(dueOn(12)));
      await report();
      expect(cellsOf('s101')).to.deep.equal(['', '20', '8,,,8']);
      await trial.confirmMissing();
      expect(cellsOf('s101')).to.deep.equal(['0', '20', '8,0,,8']);
      expect(remarksOn(gradeOf('s101'))).to.include('Not handed in, and so 0 points: lab 2.');
      trial.edit({visibility: {public: 'hidden'}});
      await report();
      expect(feedbackOf(gradeOf('s101')).pointsMost).to.equal(10);
    });

    it('are no 0 while the names of the hand-ins are hidden', async () => {
      clock.setSystemTime(Date.parse(dueOn(12)));
      trial.write('hidden/anon_x9Yab_9001_framing.ts', '// 8');
      trial.write('named/lovelaceada_4100_9001_framing.ts', '// 8');
      await trial.gradeWithZeros(2, 'hidden');
      expect(trial.gradebook()).to.include({s100: '8,,,8', s101: '8,,,8'});
      await trial.gradeWithZeros(2, 'named');
      expect(trial.gradebook()).to.include({s100: '8,8,,16', s101: '8,0,,8'});
    });

    it('are no 0 for an excused student, or for one whom the run has left out', async () => {
      clock.setSystemTime(Date.parse(dueOn(12)));
      trial.edit({students: {s101: {excused: [2]}}});
      await trial.grade(2, 'lab2', {only: ['s100']});
      expect(cellsOf('s101')).to.deep.equal(['', '10', '8,EX,,16']);
      expect(cellsOf('s102')).to.deep.equal(['', '20', '8,,,8']);
    });
  });
});
