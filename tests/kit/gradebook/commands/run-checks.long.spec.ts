/** A grading that makes no sense stops before it writes, and its sensible neighbour goes on. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {TrialCourse} from '../trials/trial-course';
import {ALL_REPORTS} from '../trials/trial-shortcuts';

const CLASS = ['s100', 's101', 's102', 's103', 's104'];
const FILES = {1: 'log.ts', 2: 'framing.ts'} as const;

describe('the checks of a course\'s grading', () => {
  let trial: TrialCourse;
  beforeEach(() => void (trial = new TrialCourse()));
  afterEach(() => trial.remove());

  /** Each student has written the labs `begun`, and has the skeleton of the labs `given`. */
  function handIn(
    download: string, students: readonly string[],
    {begun = [], given = [], day = 1}: {begun?: (1 | 2)[]; given?: (1 | 2)[]; day?: number},
  ): void {
    const written = new Date(`2020-11-${String(day).padStart(2, '0')}T12:00:00Z`);
    for (const student of students) {
      for (const lab of [...begun, ...given]) {
        const skeleton = fs.readFileSync(path.join(root, 'skeleton', FILES[lab]), 'utf8');
        const text = begun.includes(lab)
          ? `// 8\nexport const by = '${student} ${download}';\n` : `// ${student}\n${skeleton}`;
        fs.utimesSync(trial.write(`${download}/${student}/${FILES[lab]}`, text), written, written);
      }
    }
  }

  const grade = (labs: string, download: string, more = {}): Promise<string> =>
    trial.grade(1, download, {labs, anyway: false, ...more});

  function courseFiles(): readonly string[] {
    return fs.readdirSync(trial.folder, {recursive: true, encoding: 'utf8'}).sort()
      .filter(name => fs.statSync(path.join(trial.folder, name)).isFile())
      .filter(name => !name.startsWith('.flotilla') && !/\.git\w+$/.test(name))
      .map(name => `${name} ${trial.read(name)}`);
  }

  async function gradeLab1(given: (1 | 2)[] = [2]): Promise<void> {
    handIn('first', CLASS, {begun: [1], given});
    await grade('1', 'first');
  }

  /** Each case prepares the download 'it'. */
  const SENSELESS: readonly [string, string, string, () => unknown][] = [
    ['nobody has the lab\'s files', '2', 'No submission has a file of lab 2',
      () => handIn('it', CLASS, {begun: [1]})],
    ['a latecomer has no file of the lab', '2', 'No submission has a file of lab 2',
      () => handIn('it', ['s100'], {begun: [1]})],
    ['everybody has the skeleton, with other comments', '2', 'still the skeleton in 5 of 5',
      () => handIn('it', CLASS, {begun: [1], given: [2]})],
    ['only one student who works ahead has begun', '2', 'still the skeleton in 4 of 5', () => {
      handIn('it', CLASS, {begun: [1], given: [2]});
      handIn('it', ['s104'], {begun: [2]});
    }],
    ['nobody has begun one of two labs', '1-2', 'Lab 2 is missing or still the skeleton',
      () => handIn('it', CLASS, {begun: [1], given: [2]})],
    ...([['1', '2'], ['2', '1']] as const).map(([first, second]): typeof SENSELESS[number] => [
      `lab ${first}'s download is given for lab ${second}`, second,
      `already graded as lab ${first}: the files are the same in 5 of 5`, async () => {
        handIn('it', CLASS, {begun: [1, 2]});
        await grade(first, 'it');
      }]),
    ['a student\'s zip of lab 1 has only the skeleton of lab 2', '2', 'already graded as lab 1',
      async () => {
        handIn('it', ['s100'], {begun: [1], given: [2]});
        await grade('1', 'it');
      }],
    ['the next lab\'s download would replace the class\'s hand-ins', '1', 'the download of lab 2',
      async () => {
        await gradeLab1();
        handIn('it', CLASS, {begun: [1, 2]});
      }],
    ['the download is another class\'s', '1', 'Nobody in this download is in students.csv',
      () => handIn('it', ['t1', 't2'], {begun: [1]})],
    ['everybody would be late', '1', 'Everybody would be late for lab 1, due 10 November 2020',
      () => handIn('it', CLASS, {begun: [1], day: 20})],
  ];

  for (const [title, labs, said, prepare] of SENSELESS) {
    it(`stop if ${title}, and go on with --anyway`, async () => {
      trial.reports = ALL_REPORTS;
      await prepare();
      const before = courseFiles();
      const refusal = await grade(labs, 'it').catch((error: Error) => String(error));
      expect(refusal).to.match(/^WrongUse: nothing was graded\. .* add --anyway$/)
        .and.include(said);
      expect(await grade(labs, 'it', {dryRun: true})).to.include(said);
      expect(courseFiles()).to.deep.equal(before);
      trial.reports = [];
      expect(await grade(labs, 'it', {anyway: true})).to.include('Warning: ').and.include(said);
      expect(courseFiles()).to.not.deep.equal(before);
    });
  }

  it('stop if nothing in the download is code', async () => {
    for (const student of CLASS) trial.write(`it/${student}/essay.pdf`, 'words');
    expect(await grade('1', 'it').catch(String))
      .to.include('No submission can be graded (s100: there is no .ts file in it)');
  });

  const SENSIBLE: readonly [string, string, () => unknown][] = [
    ['a latecomer hands in one zip for two labs', '2', async () => {
      handIn('it', ['s100'], {begun: [1, 2]});
      await grade('1', 'it');
    }],
    ['a few students were ahead, and hand in the same again', '2', async () => {
      handIn('it', ['s100', 's101'], {begun: [1, 2]});
      await grade('1', 'it');
      handIn('it', ['s102', 's103', 's104'], {begun: [1, 2]});
    }],
    ['a graded download is given for both its labs', '1-2', async () => {
      handIn('it', CLASS, {begun: [1, 2]});
      await grade('1', 'it');
    }],
    ['a download that was meant is given again', '2', async () => {
      handIn('it', ['t1', 't2', 't3'], {begun: [1]});
      await grade('2', 'it', {anyway: true});
    }],
    ['one student hands in the skeleton', '1', () => handIn('it', ['s100'], {given: [1]})],
    ['one student has only the first of two labs', '1-2',
      () => handIn('it', ['s100'], {begun: [1]})],
    ['one student joins late', '1', () => handIn('it', ['t1'], {begun: [1]})],
    ['the names are hidden', '1', () => handIn('it', [1, 2].map(number =>
      `Participant_${number}_assignsubmission_file`), {begun: [1]})],
    ['Moodle gives only names', '1', () => handIn('it', ['Ben Moog', 'Cleo Ash'].map(name =>
      `${name}_${name.charCodeAt(0)}_assignsubmission_file`), {begun: [1]})],
    ['the class hands in a lab again', '1', async () => {
      await gradeLab1();
      handIn('it', CLASS, {begun: [1], given: [2]});
    }],
    ['latecomers have gone on to the next lab', '1', async () => {
      handIn('first', ['s100', 's101'], {begun: [1]});
      await grade('1', 'first');
      handIn('it', ['s102', 's103', 's104'], {begun: [1, 2], day: 20});
    }],
  ];

  for (const [title, labs, prepare] of SENSIBLE) {
    it(`let a run go on if ${title}`, async () => {
      await prepare();
      expect(await grade(labs, 'it')).to.not.include('Warning');
    });
  }

  it('let a class pass whose files only look late, because its points wait', async () => {
    handIn('it', CLASS, {begun: [1], day: 20});
    expect(await grade('1', 'it', {fileTimes: false})).to.include('wait for a submission time');
  });
});
