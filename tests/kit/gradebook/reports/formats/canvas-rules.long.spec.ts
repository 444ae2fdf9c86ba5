/** Canvas's groups, its LATE and EX marks, its own late policy, and its test student. */
import {expect} from 'chai';
import {strToU8, unzipSync, zipSync} from 'fflate';
import fs from 'node:fs';
import sinon from 'sinon';
import {adjustPoints} from '../../../../../harness/gradebook/commands/course/course-adjust';
import {confirmItems} from '../../../../../harness/gradebook/commands/course/course-confirm';
import {gradeCourse} from '../../../../../harness/gradebook/commands/course/course-grade';
import {reportCourse} from '../../../../../harness/gradebook/commands/course/course-report';
import {forgetInCourse} from '../../../../../harness/gradebook/commands/course/course-undo';
import {currentGrades} from '../../../../../harness/gradebook/course-folder/course-journal';
import {linesOfRoster} from '../../../../../harness/gradebook/grading/roster-correction';
import {submissionsIn} from '../../../../../harness/grade/intake/class-folder';
import type {Submission} from '../../../../../harness/grade/intake/submission';
import {studentsOf} from '../../../../../harness/grade/model/grade';
import {merge} from '../../../../../harness/gradebook/upkeep/merge';
import {gatherInto} from '../../../../../harness/gradebook/upkeep/one-journal';
import {fullStatus} from '../../trials/status-text';
import {
  gradeWithFake, handedInOn, printedBy, tickOnEachLook, TrialCourse,
} from '../../trials/trial-course';

const PAIRS = [
  'lovelaceada_4100_9001', 'moogben_4101_9001', 'ashcleo_LATE_4102_9003', 'roedan_LATE_4103_9003',
];
const SINGLES = ['lovelaceada_4100_9001', 'moogben_4101_9002', 'ashcleo_LATE_4102_9003'];
const BOX = 'Assign Grades to Each Student Individually';

describe('in a course on Canvas,', () => {
  let trial: TrialCourse;
  beforeEach(() => {
    tickOnEachLook();
    trial = new TrialCourse({formats: ['feedback']});
  });
  afterEach(() => {
    sinon.restore();
    trial.remove();
  });

  const status = (): string => fullStatus(trial.open());
  const report = (): Promise<string> => printedBy(() => reportCourse(trial.open()));
  const adjust = (student: string, points: string, reason: string): Promise<string> =>
    printedBy(() => adjustPoints(trial.open(), {student, part: '1', points, reason}));
  const pointsIn = (lab: number): string =>
    Object.values(trial.gradebook()).map(cells => cells.split(',')[lab - 1]).join();
  const roster = (...lines: readonly string[]): {roster: string} =>
    ({roster: trial.write('roster.csv', `${lines.join('\n')}\n`)});

  function download(names: readonly string[], {file = 'log.ts', folder = 'lab'} = {}): void {
    for (const name of names) {
      const code = strToU8(`// 8 ${name.split('_').at(-1)}\n`);
      const packed = zipSync({'log.ts': code}, {mtime: handedInOn(0)});
      trial.write(`${folder}/${name}_${file}`, file.endsWith('.zip') ? packed : code);
    }
  }

  /** Stores a pair's upload as kits before 0.9.0 did, with a submission for each copy. */
  async function gradeCopiesApart(asStored: (copy: Submission) => Submission): Promise<void> {
    download(PAIRS.slice(0, 2));
    const request = {labs: '1', download: trial.at('lab'), anyway: true};
    await printedBy(() => gradeCourse(trial.open(), request, setup =>
      gradeWithFake({...setup, submissions: setup.submissions[0]!.copies!.map(asStored)})));
  }

  function excusedOf(id: string): readonly number[] | undefined {
    const {grades} = currentGrades(trial.open());
    return grades.find(grade => studentsOf(grade).some(student => student.id === id))!.excused;
  }

  function exportMark(id: string, mark: string): void {
    const row = new RegExp(`(,${id},.*?,Raft,)[^,]*`);
    trial.write('course/students.csv', trial.read('students.csv').replace(row, `$1${mark}`));
  }

  async function confirm(words: string): Promise<void> {
    const [, code] = /(?:confirm |\[)([0-9a-f]{6})/.exec(status().split(words)[1]!)!;
    await printedBy(() => confirmItems(trial.open(), [code!]));
  }

  describe('files that share a file number', () => {
    for (const file of ['log.ts', 'work.zip']) {
      it(`are one team's upload, with its LATE mark and one shared page: ${file}`, async () => {
        download(PAIRS, {file});
        await trial.grade(1, 'lab', {anyway: false});
        await adjust('s101', '-3', 'copied from a friend');
        expect(pointsIn(1)).to.equal('8,5,7,7,');
        expect(status()).to.not.match(/Individually|look like groups|not in students/);
        const answers = unzipSync(fs.readFileSync(trial.at('course/results/feedback.zip')));
        expect(Object.keys(answers))
          .to.have.members([`lovelaceada_4100_9001_${file}`, `ashcleo_LATE_4102_9003_${file}`]);
        const answer = answers[`lovelaceada_4100_9001_${file}`]!;
        const page = file === 'log.ts' ? answer : unzipSync(answer)['feedback.html']!;
        expect(Buffer.from(page).toString()).to.include('whole group').and.not.include('a friend');
      });
    }

    it('agree with declared teams', async () => {
      trial.write('course/teams.csv', 'id,team\ns100,A\ns101,A\ns102,B\ns103,B\n');
      trial.edit({teams: {'1-3': 'teams.csv'}});
      download(PAIRS);
      await trial.grade(1, 'lab');
      expect(pointsIn(1)).to.equal('8,8,7,7,');
      expect(status()).to.not.match(/teams are declared|different work|look like groups/);
    });

    for (const lines of [
      ['file,submitted_at', `roedan_4103,${handedInOn(2)}`],
      ['file,submitted_at', `roedan_4103,${handedInOn(2)}`, `ashcleo_4102,${handedInOn(2)}`],
      ['file,id,submitted_at', ...['s102', 's103'].map(id => `roedan_4103,${id},${handedInOn(2)}`)],
      ['file,id,submitted_at',
        ...PAIRS.map((name, n) => `${name}_log.ts,s10${n},${handedInOn(n < 2 ? 0 : 2)}`)],
    ]) {
      it(`take their time from a roster with ${lines.length - 1} of: ${lines[0]}`, async () => {
        download(PAIRS);
        expect(await trial.grade(1, 'lab', roster(...lines))).to.not.match(/the roster[,:]/);
        expect(pointsIn(1)).to.equal('8,8,6,6,');
      });
    }

    it('take their time from a later roster that names one member', async () => {
      download(PAIRS);
      await trial.grade(1, 'lab');
      const times = roster('file,submitted_at', `roedan_4103,${handedInOn(2)}`);
      const journal = trial.at('course/results/journal.jsonl');
      gatherInto(journal, [], linesOfRoster(times.roster, merge([journal])));
      await report();
      expect(pointsIn(1)).to.equal('8,8,6,6,');
    });

    it('keep their points for one member when the other is forgotten', async () => {
      download(PAIRS);
      await trial.grade(1, 'lab');
      await printedBy(() => forgetInCourse(trial.open(), 's101'));
      expect(trial.gradebook().s100).to.match(/^8,/);
      await trial.grade(1, 'lab');
      expect(trial.gradebook().s100).to.match(/^8,/);
      expect(trial.read('results/journal.jsonl')).to.not.match(/moog/i);
    });

    it('take the earlier of a roster\'s two times, and say so', async () => {
      download(PAIRS);
      await trial.grade(1, 'lab', roster(
        'file,submitted_at', `roedan_4103,${handedInOn(2)}`, `ashcleo_4102,${handedInOn(3)}`));
      expect(pointsIn(1)).to.equal('8,8,6,6,');
      expect(status()).to.match(/ashcleo_4102\+roedan_4103 is one upload.*different times/);
    });

    it('are on time if one member\'s extension has spared her copy the mark', async () => {
      download(['lovelaceada_4100_9001', 'moogben_LATE_4101_9001']);
      await trial.grade(1, 'lab');
      expect(pointsIn(1)).to.equal('8,8,,,');
    });

    for (const lines of [
      ['lovelaceada_4100_9001_log.ts,3', 'moogben_4101_9001_log.ts,2'],
      ['lovelaceada_4100,3'],
    ]) {
      it(`leave a roster's excuse to its member: ${lines.join(' ')}`, async () => {
        download(PAIRS.slice(0, 2));
        await trial.grade(1, 'lab', roster('file,excused', ...lines));
        expect([excusedOf('s100'), excusedOf('s101')])
          .to.deep.equal([[3], lines.length === 2 ? [2] : undefined]);
      });
    }

    it('let commands and the policy name a member by her copy', async () => {
      trial.edit({students: {moogben_4101: {excused: [2]}}});
      download(PAIRS);
      await trial.grade(1, 'lab', {only: ['moogben_4101']});
      await adjust('moogben_4101', '-3', 'did not contribute');
      expect(pointsIn(1)).to.match(/^8,5,/);
      expect([excusedOf('s100'), excusedOf('s101')]).to.deep.equal([undefined, [2]]);
      expect(status()).to.not.include('this id or name: moogben');
    });

    it('get one shared page if an earlier kit has stored them apart', async () => {
      await gradeCopiesApart(copy => copy);
      await adjust('s101', '-3', 'copied from a friend');
      const answers = unzipSync(fs.readFileSync(trial.at('course/results/feedback.zip')));
      expect(Object.keys(answers)).to.deep.equal(['lovelaceada_4100_9001_log.ts']);
      expect(Buffer.from(Object.values(answers)[0]!).toString())
        .to.match(/lab 1/i).and.not.include('a friend');
    });

    it('keep their shared page if a newer download lacks one copy', async () => {
      download(PAIRS.slice(0, 2));
      await trial.grade(1, 'lab');
      download(PAIRS.slice(0, 1), {folder: 'newer'});
      await trial.grade(1, 'newer');
      await adjust('s100', '-3', 'copied from a friend');
      const answers = unzipSync(fs.readFileSync(trial.at('course/results/feedback.zip')));
      expect(Buffer.from(answers['lovelaceada_4100_9001_log.ts']!).toString())
        .to.match(/lab 1/i).and.not.include('a friend');
    });

    it('count once if an earlier kit has stored them under their file names', async () => {
      await gradeCopiesApart(({name, path, uploads}) =>
        ({name: `${name}_9001_log`, path, uploads: uploads!}));
      await adjust('moogben_4101_9001_log', '-3', 'did not contribute');
      await trial.grade(1, 'lab');
      expect(pointsIn(1)).to.equal('8,5,,,');
      expect(currentGrades(trial.open()).grades).to.have.length(5);
    });

    it('leave a member\'s later lab her own', async () => {
      download(PAIRS);
      await trial.grade(1, 'lab');
      download(['lovelaceada_4100_9101', 'ashcleo_4102_9102'], {folder: 'next'});
      await trial.grade(2, 'next');
      expect(pointsIn(2)).to.equal('8,,8,,');
    });

    it('count once if they come anonymously, and then with names', async () => {
      download(['anon_aB1_9001', 'anon_cD2_9001'], {folder: 'hidden'});
      await trial.grade(1, 'hidden', {anyway: false});
      download(PAIRS.slice(0, 2));
      await trial.grade(1, 'lab');
      expect(pointsIn(1)).to.equal('8,8,,,');
      expect(status()).to.not.include('anon_');
    });

    it('count each of several files once', () => {
      download(PAIRS.slice(0, 2));
      download(['lovelaceada_4100_9002', 'moogben_4101_9002'], {file: 'commit.ts'});
      expect(submissionsIn(trial.at('lab')).map(({uploads}) => uploads!.map(({name}) => name)))
        .to.deep.equal([['log.ts', 'commit.ts']]);
    });

    it('are no team if their bytes differ', () => {
      trial.write('lab/ada_1001_2026_lab.zip', 'one');
      trial.write('lab/kim_1002_2026_lab.zip', 'two');
      expect(submissionsIn(trial.at('lab')).map(({name}) => name))
        .to.deep.equal(['ada_1001_2026_lab', 'kim_1002_2026_lab']);
    });
  });

  it('partners with different points are a doubt, which is settled for the lab', async () => {
    download(['pairs1_4101_9001']);
    await trial.grade(1, 'lab', roster('file,id', 'pairs1_4101,s100', 'pairs1_4101,s101'));
    expect(status()).to.not.include(BOX);
    await adjust('s101', '-3', 'did not contribute');
    expect(status()).to.include(BOX)
      .and.include('Ada Lovelace (s100): has 8 - Ben Moog (s101): has 5');
    await confirm(BOX);
    await adjust('s100', '-1', 'style');
    expect(status()).to.not.include(BOX);
  });

  describe('a roster of times', () => {
    beforeEach(() => download(SINGLES));

    it('may leave students out', async () => {
      await trial.grade(1, 'lab', roster('file,submitted_at', `ashcleo_4102,${handedInOn(2)}`));
      expect(pointsIn(1)).to.equal('8,8,6,,');
      expect(status()).to.not.match(/roster|LATE/);
    });

    it('is doubted for a time that matches no submission', async () => {
      await trial.grade(1, 'lab', roster('file,submitted_at', `ashkleo_4120,${handedInOn(2)}`));
      expect(status()).to.match(/match no submission.*ashkleo_4120/);
    });

    for (const [title, cell] of [['submitted_at', handedInOn(2)], ['excused', '1']]) {
      it(`makes no student of a team's name with "${title}"`, async () => {
        trial.write('course/pairs.csv', 'id,team\ns100,Pair 2\ns101,Pair 2\n');
        trial.edit({teams: {1: 'pairs.csv'}});
        await trial.grade(1, 'lab', roster(`file,${title}`, `pair 2,${cell}`));
        expect(status()).to.include(': 5 students').and.match(/no submission.*: pair 2/);
      });
    }

    it('is believed once staff confirm a late time without LATE', async () => {
      await trial.grade(1, 'lab', roster('file,submitted_at', `moogben_4101,${handedInOn(3)}`));
      expect(status()).to.match(/does not mark their files LATE.*Ben Moog \(s101\)/);
      await confirm('does not mark');
      expect(status()).to.not.include('does not mark');
      expect(pointsIn(1)).to.equal('8,5,7,,');
    });
  });

  it('EX is a doubt until the kit excuses the lab too', async () => {
    download(SINGLES);
    exportMark('s104', 'EX');
    await trial.grade(1, 'lab');
    expect(status()).to.match(/leaves marks .* Eve Stone \(s104\): EX in lab 1/);
    trial.edit({students: {s104: {excused: [1]}}});
    await report();
    expect(status()).to.not.include('leaves marks');
  });

  it('one confirmation settles the lower marks of a lab\'s LATE students', async () => {
    download([...SINGLES, 'roedan_LATE_4103_9004']);
    await trial.grade(1, 'lab');
    exportMark('s102', '6.3');
    exportMark('s100', '6.3');
    expect(status()).to.match(/own late policy.*Cleo Ash \(s102\): 6\.3 -> 7 in lab 1/);
    await confirm('own late policy');
    exportMark('s103', '5.6');
    expect(status()).to.not.match(/own late policy|\[foreign-mark].*(?:Cleo Ash|Dan Roe)/);
    expect(status()).to.match(/somebody else may have set.*Ada Lovelace/);
  });

  for (const [key, blanked, members] of [
    ['id', /\w+@school\.example/g, ['s100', 's101']],
    ['email', /s10\d/g, ['ada@school.example', 'ben@school.example']],
    ['name', /s10\d|\w+@school\.example/g, ['Ada Lovelace', 'Ben Moog']],
  ] as const) {
    it(`the remedy for a group works if the class list only has the ${key}`, async () => {
      trial.write('course/students.csv', trial.read('students.csv').replace(blanked, ''));
      download(['pairs1_4101_9001']);
      await trial.grade(1, 'lab');
      expect(status()).to.include('"teams"').and.include(`each member: file, ${key}`);
      await trial.grade(1, 'lab', roster(`file,${key}`, ...members.map(m => `pairs1_4101,${m}`)));
      expect(trial.read('results/canvas.csv')).to.match(/4100,.*Raft,8,[^]*4101,.*Raft,8,/);
    });
  }

  it('the test student is left out', async () => {
    download([...SINGLES, 'studenttest_4199_9009']);
    trial.reports = ['csv'];
    expect(await trial.grade(1, 'lab')).to.include('test student: studenttest_4199');
    expect(status() + trial.read('results/totals.csv')).to.not.include('studenttest');
  });
});
