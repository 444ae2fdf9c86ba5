/** Late work in a file that is not the lab's own, with each source of times and in old journals. */
import {expect} from 'chai';
import fs from 'node:fs';
import sinon from 'sinon';
import {compactJournal} from '../../../../../harness/gradebook/commands/compact-journal';
import {gradeCourse} from '../../../../../harness/gradebook/commands/course/course-grade';
import {withdrawHandIn} from '../../../../../harness/gradebook/commands/course/course-withdraw';
import {runGrading} from '../../../../../harness/gradebook/commands/grade/grade';
import {findGuessItems} from '../../../../../harness/gradebook/commands/items/guess-items';
import {handInTimesCommand} from '../../../../../harness/gradebook/commands/grade/hand-in-times';
import {writeJournal} from '../../../../../harness/gradebook/journal/compact';
import {journalFile} from '../../../../../harness/gradebook/journal/journal';
import type {JournalLine} from '../../../../../harness/gradebook/journal/journal';
import {readLines} from '../../../../../harness/gradebook/journal/journal-lines';
import {classGradesIn} from '../../../../../harness/gradebook/points/class-grades';
import {gzip, tarOfFiles} from '../../../grade/intake/archives';
import {
  dueOn, fakePool, handedInOn, printedBy, tickOnEachLook, TrialCourse,
} from '../../trials/trial-course';

describe('late work in an earlier lab\'s file', () => {
  let course: TrialCourse;
  let clock: sinon.SinonFakeTimers;
  beforeEach(() => {
    clock = tickOnEachLook();
    const lab = {points: 10, due: dueOn(0)};
    course = new TrialCourse({labs: {3: lab, 7: lab}});
  });
  afterEach(() => {
    sinon.restore();
    course.remove();
  });

  const journal = (): string => journalFile(course.open().resultsFolder);
  const total = (): number => Math.max(...classGradesIn(journal()).grades.map(row => row.total));
  const openItems = (): string => JSON.stringify(findGuessItems(classGradesIn(journal())));
  const withdraw = (lab: number): Promise<string> =>
    printedBy(() => withdrawHandIn(course.open(), {student: 's100', lab: String(lab)}));

  /** Writes a download in which only log.ts, which decides the points, is from this day. */
  function download(day: number, points: number): string {
    const write = (file: string, text: string, written: Date): void =>
      fs.utimesSync(course.write(`day${day}/s100/${file}`, text), written, written);
    write('log.ts', `// ${points}\n`, new Date(handedInOn(day)));
    write('replication.ts', '// Lab 3.\n', new Date(handedInOn(0)));
    write('persistence.ts', '// Lab 7.\n', new Date(handedInOn(0)));
    return `day${day}`;
  }

  /** Rewrites the journal as version 0.5 wrote it, with its digests of lab 7. */
  function ageJournal(): void {
    const lines: JournalLine[] = [];
    readLines(journal(), line => lines.push(line));
    writeJournal(journal(), lines.map(line => {
      if (line.kind === 'run') return {...line, kitDigest: 'old'};
      if (line.kind !== 'found') return line;
      const labFiles = {...line.found.labFiles, 7: {digest: line.found.labFiles[7]!.ownDigest!}};
      return {...line, schema: 5, kitDigest: 'old', key: 'old', found: {...line.found, labFiles}};
    }));
  }

  const timeSources = {
    '--at': (day: number) => ({at: handedInOn(day)}),
    'the dates of files': () => ({}),
    'a column for each lab': (day: number) => ({
      roster: course.write('roster.csv', 'file,id,submitted_at_1,submitted_at_3,submitted_at_7\n' +
        `s100,s100,${handedInOn(day)},${handedInOn(0)},${handedInOn(day)}\n`),
    }),
  };

  for (const [source, timeOf] of Object.entries(timeSources)) {
    for (const lab of [3, 7]) {
      it(`pays for a gain in lab ${lab} and loses nothing, by ${source}`, async () => {
        await course.grade(lab, download(0, 5), timeOf(0));
        await course.grade(lab, download(3, 1), timeOf(3));
        expect(total()).to.equal(5);
        await course.grade(lab, download(2, 9), timeOf(2));
        expect(total()).to.equal(7);
        expect(openItems()).to.equal('[]');
      });
    }
  }

  for (const source of ['the dates of files', 'a column for each lab'] as const) {
    it(`is listed until the punctual code is graded, by ${source}`, async () => {
      await course.grade(3, download(2, 9), timeSources[source](2));
      expect(total()).to.equal(9);
      expect(openItems()).to.include('changed after the deadline');
      await course.grade(3, download(0, 5), {at: handedInOn(0)});
      expect([total(), openItems()]).to.deep.equal([7, '[]']);
    });

    it(`is listed until the submission has one time, by ${source}`, async () => {
      await course.grade(3, download(2, 9), timeSources[source](2));
      await course.grade(3, 'day2', {at: handedInOn(0)});
      expect([total(), openItems()]).to.deep.equal([9, '[]']);
    });
  }

  it('is listed if it is given the time of the punctual submission', async () => {
    await course.grade(3, download(0, 5), {at: handedInOn(0)});
    await course.grade(3, download(2, 9), {at: handedInOn(0)});
    expect(openItems()).to.include('the time of an earlier submission');
  });

  it('does not borrow the time of a submission for another lab', async () => {
    clock.setSystemTime(Date.parse(dueOn(0)));
    await course.grade(7, download(0, 5), {at: handedInOn(0)});
    clock.setSystemTime(Date.parse(dueOn(3)));
    await course.grade(3, download(2, 9), {at: handedInOn(2)});
    expect(total()).to.equal(5 + 7);
  });

  it('is withdrawn without the punctual submission', async () => {
    await course.grade(3, download(0, 5), {at: handedInOn(0)});
    await course.grade(3, download(2, 9), {at: handedInOn(2)});
    await withdraw(3);
    expect(total()).to.equal(5);
    course.write('day2/s100/election.ts', '// Lab 3 does not run this.');
    await course.grade(3, 'day2', {at: handedInOn(3)});
    expect(total()).to.equal(5);
  });

  it('stays withdrawn from lab 7 when an old journal is graded again', async () => {
    await course.grade(7, download(2, 9), {at: handedInOn(2)});
    ageJournal();
    await withdraw(7);
    course.write('day2/s100/unused.ts', '// Lab 7 does not run this.');
    await course.grade(7, 'day2', {at: handedInOn(3)});
    expect(total()).to.equal(0);
  });

  it('stays free in an old journal, until a regrade prints the move', async () => {
    await course.grade(7, download(0, 5), {at: handedInOn(0)});
    await course.grade(7, download(2, 9), {at: handedInOn(2)});
    ageJournal();
    expect(total()).to.equal(9);
    await course.grade(7, download(4, 1), {at: handedInOn(4), only: ['s100']});
    expect(total()).to.equal(9);
    expect(await course.regrade()).to.match(/s100.*lab 7.* 9 .* 7/);
    compactJournal(journal());
    expect(total()).to.equal(7);
  });

  it('gives back the punctual points in a regrade, which blames no test', async () => {
    await course.grade(7, download(0, 5), {at: handedInOn(0)});
    await course.grade(7, download(2, 1), {at: handedInOn(2)});
    ageJournal();
    expect(await course.regrade()).to.match(/lab 7: 1 .* 5 +another submission counts now/);
  });

  it('is not seen in a new copy of files that an old journal has as punctual', async () => {
    await course.grade(7, download(0, 5), {at: handedInOn(0)});
    ageJournal();
    await course.grade(7, download(4, 5));
    expect(total()).to.equal(5);
  });

  it('is not announced as the grade while the run goes on', async () => {
    await course.grade(7, download(0, 5));
    const request = {labs: '7', download: course.at(download(2, 1)), anyway: true, fileTimes: true};
    const grader = {sandbox: {tier: 1, name: 'fake', isSecure: true}, pool: fakePool({})} as const;
    // The run would leave its handlers of signals in this process.
    sinon.stub(process, 'on');
    const printed = await printedBy(() => gradeCourse(course.open(), request,
      setup => runGrading({...setup, run: {...setup.run, grader, kitDigest: 'code 1'}})));
    expect(printed).to.include('1 of 10 points (before lateness and other submissions)');
  });

  it('shows progress while the earlier attempts are graded', async () => {
    for (const day of [10, 12]) {
      const archive = gzip(await tarOfFiles({'skeleton/log.ts': `// ${day - 5}`}));
      course.write(`pushes/s100_pushed_2020-11-${day}T10-00-00Z.tgz`, archive);
    }
    const request = {labs: '7', download: course.at('pushes'), anyway: true};
    const grader = {sandbox: {tier: 1, name: 'fake', isSecure: true}, pool: fakePool({})} as const;
    sinon.stub(process, 'on');
    const printed = await printedBy(() => gradeCourse(course.open(), request,
      setup => runGrading({...setup, run: {...setup.run, grader, kitDigest: 'code 1'}})));
    expect(printed).to.include('Earlier submissions, round 1 of 1: 1 of 1 done (s100)');
  });

  it('dates lab 7 in a roster of clones, and is pointed out for lab 3', async () => {
    for (const day of [10, 12]) {
      const files = {'log.ts': `// Day ${day}.`, 'replication.ts': '// Lab 3.'};
      course.write(`pushes/ada_pushed_2020-11-${day}T10-00-00Z.tgz`, gzip(await tarOfFiles(files)));
      for (const [file, text] of Object.entries(files)) course.write(`clones/ada/${file}`, text);
    }
    const warn = sinon.stub(process.stderr, 'write');
    const csv = await printedBy(() => handInTimesCommand(course.at('clones'), course.at('pushes')));
    const [header, row] = csv.split('\n').map(line => line.split(','));
    expect([3, 7].map(lab => row![header!.indexOf(`submitted_at_${lab}`)]))
      .to.deep.equal(['2020-11-10T10:00:00Z', '2020-11-12T10:00:00Z']);
    expect(warn.args.join()).to.include('instead of the clones: ada (lab 3)');
  });
});
