/** `course status` and the class page: what is meant, released and graded, each item once. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {gradeClass} from '../../../../../harness/gradebook/grading/grade-class';
import type {ClassOptions} from '../../../../../harness/gradebook/grading/grade-class';
import {
  adjustPoints, extendDueDate,
} from '../../../../../harness/gradebook/commands/course/course-adjust';
import {gradeCourse} from '../../../../../harness/gradebook/commands/course/course-grade';
import {reportCourse} from '../../../../../harness/gradebook/commands/course/course-report';
import {regradeCourse} from '../../../../../harness/gradebook/commands/course/course-regrade';
import {
  courseHistory, statusLines,
} from '../../../../../harness/gradebook/commands/course/course-status';
import type {Grading} from '../../../../../harness/gradebook/commands/grade/grade';
import {currentGrades} from '../../../../../harness/gradebook/course-folder/course-journal';
import {expectNoneToMatch} from '../../../kit-paths';
import {flotilla} from '../../../cli/run-flotilla';
import {textOf} from '../../reports/html/made-pages';
import {fullStatus} from '../../trials/status-text';
import {dueOn, fakePool, printedBy, SAYING_YES, TrialCourse} from '../../trials/trial-course';

const CLASS = ['s100', 's101', 's102', 's103'];
const SECURE = {tier: 1, name: 'fake', isSecure: true} as const;

describe('the status of a course', () => {
  let trial: TrialCourse;
  beforeEach(() => {
    const labs = {1: {points: 10, due: dueOn(0)}, 2: {points: 10}};
    trial = new TrialCourse({name: 'Raft 26', labs});
    for (const student of CLASS) trial.handIn(`lab1/${student}`, 8, {version: student});
  });
  afterEach(() => trial.remove());

  /** A fake grader with the kit's true digest. It is stopped after `count` submissions. */
  function grader({count = Infinity, sandbox = SECURE}: {
    count?: number; sandbox?: NonNullable<ClassOptions['grader']>['sandbox'];
  } = {}): (grading: Grading) => ReturnType<typeof gradeClass> {
    const stopper = new AbortController();
    const pool = fakePool({});
    const run: typeof pool.run = async (tasks, orders, onAnswer) => {
      await pool.run(tasks.slice(0, count), orders, (task, answer) => onAnswer(task,
        answer.kind === 'graded' ? {...answer, found: {...answer.found, sandbox}} : answer));
      if (count < tasks.length) stopper.abort();
    };
    return ({submissions, run: options}) => gradeClass(submissions,
      {...options, signal: stopper.signal, grader: {sandbox, pool: {...pool, run}}});
  }

  function grade(labs: string, download: string, how = grader()): Promise<string> {
    const request =
      {labs, download: trial.at(download), anyway: true, fileTimes: true, ...SAYING_YES};
    return printedBy(() => gradeCourse(trial.open(), request, how)).catch(String);
  }

  const status = (): string => fullStatus(trial.open());
  const classPage = (): string => textOf(trial.read('results/report/index.html'));
  const adjust = (): Promise<string> => printedBy(() =>
    adjustPoints(trial.open(), {student: 'ada', part: '1', points: '+1', reason: 'why'}));

  it('advises compacting a journal that nears the limits of git\'s hosts', async () => {
    await grade('1', 'lab1');
    expect(status()).not.to.include('course compact');
    const padded = trial.read('results/journal.jsonl').replace(/}\n$/, `${' '.repeat(45e6)}}\n`);
    trial.write('course/results/journal.jsonl', padded);
    expect(status()).to.include('course compact');
  });

  it('is calm after a whole grading, as is the page, which opens on that lab', async () => {
    trial.reports = ['html'];
    await grade('1', 'lab1');
    for (const student of CLASS) trial.handIn(`lab2/${student}`, 8, {version: `${student} again`});
    await grade('2', 'lab2');
    expect(status()).to.include('Nothing needs a look');
    expect(classPage()).to.include('Nothing needs a look').and.match(/Raft 26 .* Lab 2: \d/);
    await grade('1', path.relative(trial.root, trial.handIn('s104', 5)));
    await adjust();
    expect(classPage()).to.match(/Raft 26 .* Lab 1: \d/).and.include('median is 8 of 10');
  });

  it('counts a missed lab as 0 in the figures of the class', async () => {
    trial.reports = ['html'];
    await grade('1', 'lab1');
    expect(textOf(trial.read('results/report/all.html')))
      .to.include('average 6.4').and.include('5 scores · 1 missed, as 0');
  });

  for (const kind of ['first hand-ins', 'resubmissions']) {
    it(`shows a stopped run of ${kind}, until it is finished`, async () => {
      await grade(kind === 'resubmissions' ? '1' : '2', 'lab1');
      for (const student of CLASS) {
        // Work on the next lab would raise a doubt about the download.
        fs.rmSync(path.join(trial.handIn(`more/${student}`, 9, {version: student}), 'framing.ts'));
      }
      expect(await grade('1', 'more', grader({count: 1}))).to.include('Stopped');
      const note = 'lab 1 is unfinished (give more to course grade 1 again)';
      expect(courseHistory(trial.open()).at(-1)).to.match(/from more.* \(unfinished\)$/);
      await trial.confirmMissing();
      expect(status()).to.include('Give more to course grade 1 again').and.match(/^1 log .* 1$/m)
        .and.match(/\[not-graded\].*s101.*s102.*s103/).and.not.match(/\[not-graded\].*s100/);
      expect(await adjust()).to.include(note).and.not.include('Upload');
      expect(trial.gradebook()['s101']).to.not.match(/^0/);
      expect(await grade('1', 'more')).to.include('Upload');
      expect(status()).to.include('Nothing needs a look');
      expect(courseHistory(trial.open()).join()).to.not.include('unfinished');
    });
  }

  it('forgets a stopped run once a newer download is graded', async () => {
    await grade('1', 'lab1', grader({count: 1}));
    for (const student of CLASS) trial.handIn(`lab1/${student}`, 9);
    await grade('1', 'lab1');
    expect(status()).to.include('Nothing needs a look');
  });

  it('offers no upload after a stopped regrade', async () => {
    await grade('1', 'lab1');
    trial.edit({seeds: 2});
    const regrade = (how = grader()): Promise<string> =>
      printedBy(() => regradeCourse(trial.open(), {}, how)).catch(String);
    expect(await regrade(grader({count: 1}))).to.include('Stopped');
    expect(await adjust()).to.include('Check course status before you upload');
    expect(await regrade()).to.include('Upload');
    expect(status()).to.include('Nothing needs a look');
  });

  const EXTENSIONS: Readonly<Record<string, () => Promise<string>>> = {
    'course extend': async () => {
      const said = await printedBy(() =>
        extendDueDate(trial.open(), {student: 'ada', lab: '1', time: '1h'}));
      expect(said).to.include('gives no time');
      return said;
    },
    'course.json': () => {
      trial.edit({students: {s100: {labs: {1: {extraDays: 1}}}}});
      return printedBy(() => reportCourse(trial.open()));
    },
  };

  for (const [source, extend] of Object.entries(EXTENSIONS)) {
    it(`lists unknown lateness until its time is given, despite ${source}`, async () => {
      trial.reports = ['html'];
      const listed = /gives no time, so their extension.*Ada Lovelace/;
      trial.write('canvas/lovelaceada_LATE_4100_1_log.ts', '// 8');
      await grade('1', 'canvas');
      await extend();
      expect(status()).to.match(listed);
      expect(classPage()).to.match(listed);

      await trial.grade(1, 'canvas', {at: '2020-11-19 12:00'});
      expect(status()).to.not.include('gives no time');
    });
  }

  for (const [year, isLate] of [[2020, true], [2999, false]] as const) {
    it(`weighs a LATE mark against a tutor group's date in ${year}`, async () => {
      const list = trial.read('students.csv').replace(/(?<=ada@school\.example,)\w*/, 'Friday');
      fs.writeFileSync(trial.open().studentsFile, list);
      trial.edit({sections: {Friday: {labs: {1: {due: `${year}-11-20T12:00:00Z`}}}}});
      trial.write('canvas/lovelaceada_LATE_4100_1_log.ts', '// 8');
      await grade('1', 'canvas');
      expect(currentGrades(trial.open()).grades.flatMap(({late}) => late))
        .to.have.length(isLate ? 1 : 0);
      expect(status().includes('gives no time')).to.equal(isLate);
    });
  }

  it('lists a better late upload without a time, even if the earlier one counts', async () => {
    trial.edit({late: {penaltyPerDay: 0.5}});
    trial.write('first/lovelaceada_4100_1_log.ts', '// 8');
    trial.write('second/lovelaceada_LATE_4100_2_log.ts', '// 9');
    await grade('1', 'first');
    await grade('1', 'second');
    expect(status()).to.match(/count as just after the deadline.*Ada Lovelace \(s100\)/);
  });

  const ITEMS: readonly [string, string, () => unknown][] = [
    ['a changed kit', 'by older tests', () => grade('1', 'lab1',
      grading => grader()({...grading, run: {...grading.run, kitDigest: 'an older kit'}}))],
    ['changed seeds', 'by older tests', async () => {
      await grade('1', 'lab1');
      trial.edit({seeds: 2});
    }],
    ['an assumed late day', 'count as just after the deadline', async () => {
      trial.write('canvas/lovelaceada_LATE_4100_1_log.ts', '// 8');
      trial.write('canvas/moogben_LATE_4101_2_log.ts', '// 7');
      await grade('1', 'canvas');
    }],
    ['a stopped run', 'is unfinished', () => grade('1', 'lab1', grader({count: 2}))],
    ['strangers', 'whose submission this is', async () => {
      for (const stranger of ['t1', 't2']) trial.handIn(`lab1/${stranger}`, 3);
      await grade('1', 'lab1');
    }],
    ['grading without a sandbox', 'ran in a weak sandbox',
      () => grade('1', 'lab1', grader({sandbox: {tier: 4, name: 'none', isSecure: false}}))],
  ];

  for (const [title, words, prepare] of ITEMS) {
    it(`tells of ${title} once, as does the class page`, async () => {
      trial.reports = ['html'];
      await prepare();
      await printedBy(() => reportCourse(trial.open()));
      for (const text of [status(), classPage()]) {
        expect(text).to.not.include('Nothing needs a look');
        expect(text.split(words), text).to.have.length(2);
      }
    });
  }

  it('says what to do about a setting, and about a flag', async () => {
    trial.reports = ['html'];
    trial.edit({students: {s100: {held: 'a question'}}});
    await grade('2', 'lab1', grader({sandbox: {tier: 4, name: 'none', isSecure: false}}));
    const remedy = 'To release a grade, remove its';
    expect(statusLines(trial.open(), 'held').join(' ')).to.include('(s100)').and.include(remedy);
    const command = 'course grade 2 DOWNLOAD --force';
    expect(statusLines(trial.open(), 'weak-sandbox').join(' ')).to.include(command);
    expect(classPage()).to.include(remedy).and.include(command);
  });

  it('loads neither the compiler nor the player', async () => {
    await grade('1', 'lab1');
    const counting = path.join(__dirname, '../../../cli/counting.js');
    const variables = {COUNTS: trial.at('counts'), NODE_OPTIONS: `-r ${JSON.stringify(counting)}`};
    // The first run may have to fill the compile cache.
    for (let run = 0; run < 2; run++) {
      expect(flotilla(['course', 'status'], variables, trial.folder).out).to.include('Raft 26');
    }
    const {loaded} = JSON.parse(fs.readFileSync(variables.COUNTS, 'utf8')) as {loaded: string[]};
    expectNoneToMatch(loaded, /node_modules.(typescript|esbuild)/);
  });

  it('names a conflicted copy of the journal', async () => {
    await grade('1', 'lab1');
    fs.copyFileSync(trial.at('course/results/journal.jsonl'),
      trial.at('course/results/journal (conflicted copy).jsonl'));
    expect(status()).to.match(/\[record\].*journal \(conflicted copy\)\.jsonl/);
  });

  it('links the kept code on the instructor\'s page only', async () => {
    trial.reports = ['html'];
    await grade('1', 'lab1');
    expect(trial.read('results/report/submissions/s100.html')).to.include('// 8 s100');
    expect(trial.read('results/feedback/s100.html')).to.include('// 8 s100');
  });
});
