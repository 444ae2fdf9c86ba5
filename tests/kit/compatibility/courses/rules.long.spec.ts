/**
 * Every stored course is graded by today's rules, and one item says what that has moved.
 *
 * Read next: make/pairs.ts, which says who handed in what.
 */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {compactCourse} from '../../../../harness/gradebook/commands/course/course-compact';
import {confirmItems} from '../../../../harness/gradebook/commands/course/course-confirm';
import {
  gradeCourse, mergeIntoCourse,
} from '../../../../harness/gradebook/commands/course/course-grade';
import {
  copyForPreview, tellPreview,
} from '../../../../harness/gradebook/commands/course/course-preview';
import {reportCourse} from '../../../../harness/gradebook/commands/course/course-report';
import {CourseChange} from '../../../../harness/gradebook/commands/course/course-reports';
import {
  forgetInCourse, undoInCourse,
} from '../../../../harness/gradebook/commands/course/course-undo';
import {policyHere} from '../../../../harness/gradebook/commands/grade-options';
import {openCourse} from '../../../../harness/gradebook/course-folder/course';
import {CourseJournal} from '../../../../harness/gradebook/course-folder/course-journal';
import {RULES_VERSION} from '../../../../harness/gradebook/journal/former-rules';
import {renewedPolicy} from '../../../../harness/gradebook/journal/last-policy';
import {runDigestOf} from '../../../../harness/grade/model/policy';
import {pointsByStudent} from '../../../../harness/gradebook/points/point-changes';
import {fullStatus, fullStatusLines} from '../../gradebook/trials/status-text';
import {printedBy, TrialCourse} from '../../gradebook/trials/trial-course';
import {unpack} from '../archive';
import {fixture} from '../fixtures';

const FLOTILLA = path.resolve(__dirname, '../../../../harness/cli/flotilla.js');
const TOTALS = [16, 11, 7, 7];
const MOVES = 'reports: Ben Moog (s2) 16 -> 11; Cleo Ash (s3) 6 -> 7; Dan Roe (s4) 6 -> 7.';
const LISTED_MOVES =
  'reports. - Ben Moog (s2): 16 -> 11 - Cleo Ash (s3): 6 -> 7 - Dan Roe (s4): 6 -> 7 Check';
const JOURNAL = 'results/journal.jsonl';

describe('the version of the rules', () => {
  let trial: TrialCourse;
  afterEach(() => trial.remove());

  const recorded = () => new CourseJournal(trial.open()).recordedGrades()!;
  const totals = () => pointsByStudent(recorded()).map(({total}) => total);
  const totalsById = () =>
    Object.fromEntries(pointsByStudent(recorded()).map(({who, total}) => [who.student?.id, total]));
  const report = (course = trial.open()) => printedBy(() => reportCourse(course));
  const findItem = (course = trial.open()) =>
    fullStatusLines(course).find(line => line.includes('corrected rules'));
  const confirm = () =>
    printedBy(() => confirmItems(trial.open(), [/confirm (\w+)/.exec(findItem()!)![1]!]));

  async function unpackCourse(name: string, archive = 'pairs.tar.br'): Promise<void> {
    trial = new TrialCourse();
    trial.reports = ['csv'];
    fs.rmSync(trial.folder, {recursive: true});
    fs.mkdirSync(trial.folder);
    await unpack(fixture(name, archive), trial.folder);
  }

  /** Git ignores the reports, so a course without these is like a fresh clone. */
  function addReports(name: string): Promise<void> {
    return unpack(fixture(name, 'reports.tar.br'), path.join(trial.folder, 'results'));
  }

  async function cloneCourse(name: string) {
    const folder = trial.at('clone');
    await unpack(fixture(name, 'pairs.tar.br'), folder);
    return openCourse({course: folder});
  }

  function flotilla(...words: string[]): string {
    const options = {cwd: path.dirname(trial.folder), encoding: 'utf8'} as const;
    const {stdout, stderr} = spawnSync(process.execPath, [FLOTILLA, ...words], options);
    return stdout + stderr;
  }

  it('gives no item to a course whose reports show no move', async () => {
    await unpackCourse('rules-2');
    await addReports('rules-2');
    expect(totals()).to.deep.equal(TOTALS);
    expect(findItem()).to.equal(undefined);
    expect(await report()).to.include('Nobody\'s points moved.');
    fs.rmSync(path.join(trial.folder, 'results/grades.csv'));
    expect(findItem()).to.equal(undefined);
  });

  it('names only the rules of version 3 for a course of version 2 without reports', async () => {
    await unpackCourse('rules-2');
    expect(findItem()).to.include('a withdrawal holds').and.not.to.include('midnight');
  });

  it('has the recorded moves in a course that has taken up today\'s rules', async () => {
    await unpackCourse('rules-change-1');
    expect(findItem()).to.include(LISTED_MOVES);
  });

  it('moves only the wrong totals of 837bfbce', async () => {
    await unpackCourse('837bfbce', 'teams.tar.br');
    await addReports('837bfbce');
    expect(totalsById()).to.include({s1: 3, s2: 7, s3: 7, s5: undefined, s6: undefined, s7: 7});
    expect(findItem()).to.include('reports. - Learner s6 (s6): 7 -> none ' +
      '- Learner s2 (s2): 3 -> 7 - Learner s3 (s3): 0 -> 7 Check');
  });

  it('is not blamed for an edit of grades.csv in a course with old gradings', async () => {
    await unpackCourse('schema-6', 'course.tar.br');
    const journal = trial.read(JOURNAL).replaceAll('"policy":{', '"policy":{"rulesVersion":3,');
    trial.write(`course/${JOURNAL}`, journal);
    await report();
    const grades = trial.read('results/grades.csv');
    expect(grades).to.include(',,9,');
    trial.write('course/results/grades.csv', grades.replace(',,9,', ',,10,'));
    expect(findItem()).to.equal(undefined);
  });

  it('is 3 in a course of schema 10, which has its declared team', async () => {
    await unpackCourse('schema-10', 'teams.tar.br');
    expect(totalsById()).to.include({s1: 3, s2: 7, s3: 7, s7: 7, s8: 7});
    expect(findItem()).to.equal(undefined);
    expect(await report()).to.include('Nobody\'s points moved.');
  });

  it('has the extensions of a team and from Moodle in a course of schema 10', async () => {
    await unpackCourse('schema-10', 'teams.tar.br');
    const dueDates = pointsByStudent(recorded()).flatMap(({who, grade: {ownDueDates = []}}) =>
      ownDueDates.map(({dueAt, isFromMoodle = false}) =>
        [who.student?.id, new Date(dueAt).getUTCDate(), isFromMoodle]));
    expect(dueDates).to.have.deep.members(
      [['s7', 11, false], ['s8', 11, false], ['s9', 13, true], ['s10', 13, true]]);
    expect(totalsById()).to.include({s9: 7, s10: 7});
  });

  it('asks once more for an item of schema 10 whose code had its wording', async () => {
    await unpackCourse('schema-10', 'teams.tar.br');
    const status = () => fullStatus(trial.open());
    const before = totals();
    const [, code] = /only a draft.*?course\s+confirm\s+(\w{6})/s.exec(status())!;
    await printedBy(() => confirmItems(trial.open(), [code!]));
    expect(status()).not.to.include('only a draft');
    expect(totals()).to.deep.equal(before);
    await printedBy(() => undoInCourse(trial.open(), recorded().acts.length));
    expect(status()).to.include('only a draft');
  });

  it('gives a journal a schema that older kits refuse, also after compact', async () => {
    await unpackCourse('rules-2');
    await report();
    await printedBy(() => compactCourse(trial.open()));
    expect(trial.read('results/journal.jsonl')).to.include('"kind":"run","schema":14');
  });

  it('is refused if a newer kit has written it', async () => {
    await unpackCourse('schema-10', 'teams.tar.br');
    const journal = trial.read('results/journal.jsonl');
    trial.write('course/results/journal.jsonl',
      journal.replaceAll('"rulesVersion":3', `"rulesVersion":${RULES_VERSION + 1}`));
    expect(recorded).to.throw(`newer version of the kit (version ${RULES_VERSION + 1} of the`);
  });

  describe('in a course of 2de50f70 without reports', () => {
    beforeEach(() => unpackCourse('2de50f70'));

    it('lists the rules, also after a report has shown today\'s totals', async () => {
      const item = findItem();
      expect(item).to.include('midnight').and.to.include('equal items of a rubric count once');
      await report();
      await report();
      expect(findItem()).to.equal(item);
    });

    it('lists the rules if grades.csv is no report', () => {
      trial.write('course/results/grades.csv', 'Student,Points\nAda,3\n');
      expect(findItem()).to.include('found no earlier reports');
    });
  });

  describe('in a course of 2de50f70', () => {
    beforeEach(async () => {
      await unpackCourse('2de50f70');
      await addReports('2de50f70');
    });

    it('is today\'s before any command, and status names the moves without writing', () => {
      const journal = trial.read(JOURNAL);
      expect(totals()).to.deep.equal(TOTALS);
      expect(findItem()).to.include(LISTED_MOVES);
      expect(fullStatus(trial.open())).not.to.include('older than your edits');
      expect(trial.read(JOURNAL)).to.equal(journal);
    });

    it('withholds the upload until the item is confirmed, and an undo reopens it', async () => {
      trial.edit({platform: 'moodle'});
      const {runDigest} = recorded().run;
      expect(await report()).to.include(MOVES).and.to.include('Nobody else\'s points moved.');
      expect(recorded().run.runDigest).to.equal(runDigest);
      const countItems = (text: string) => Number(/(\d+) items? can still/.exec(text)?.[1] ?? 0);
      const before = countItems(await report());
      expect(countItems(await confirm())).to.equal(before - 1);
      expect(findItem()).to.equal(undefined);
      expect(totals()).to.deep.equal(TOTALS);
      await printedBy(() => undoInCourse(trial.open()));
      expect(findItem()).to.include(LISTED_MOVES);
    });

    it('keeps the item through compact, and then its confirmation', async () => {
      await printedBy(() => compactCourse(trial.open()));
      expect(findItem()).to.include(LISTED_MOVES);
      await confirm();
      await printedBy(() => compactCourse(trial.open()));
      expect(findItem()).to.equal(undefined);
      expect(totals()).to.deep.equal(TOTALS);
    });

    it('takes a forgotten student out of the item, which keeps its code', async () => {
      const item = findItem()!;
      await printedBy(() => forgetInCourse(trial.open(), 's3'));
      expect(findItem())
        .to.equal(item.replaceAll(/- Cleo Ash \(s3\): 6 -> 7 |Cleo Ash \(s3\), /g, ''));
      expect(trial.read(JOURNAL)).not.to.include('Cleo');
    });

    it('is not blamed for an edit', async () => {
      trial.edit({labs: {1: {points: 20, due: '2020-11-25'}}});
      expect(await report()).to.include('(s3)  lab 1: 7 -> 14');
      expect(findItem()).to.include(LISTED_MOVES);
    });

    it('is no edit that would stop an undo, and is not blamed for the undo', async () => {
      const extension = recorded().acts.at(-1)!;
      expect(new CourseJournal(trial.open()).isEditedSince(extension)).to.equal(false);
      await printedBy(() => undoInCourse(trial.open(), 2));
      expect(totals()).to.deep.equal([16, 11, 7, 5]);
      expect(findItem()).to.include(LISTED_MOVES);
    });

    it('keeps the item through a grading that fails', async () => {
      trial.write('lab1/s3/log.ts', 'export {};');
      const download = path.join(trial.folder, '../lab1');
      const request = {labs: '1', download, anyway: true, fileTimes: true};
      const failure = new Error('the grader broke');
      await printedBy(async () => {
        const grading = gradeCourse(trial.open(), request, () => Promise.reject(failure));
        expect(await grading.catch((error: unknown) => error)).to.equal(failure);
      });
      fs.rmSync(path.join(trial.folder, 'results/grades.csv'));
      expect(findItem()).to.include(LISTED_MOVES);
    });

    it('lists the rules if git has restored the journal after a report', async () => {
      const journal = trial.read(JOURNAL);
      await report();
      trial.write(`course/${JOURNAL}`, journal);
      expect(findItem()).to.include('found no earlier reports');
    });

    it('is printed by a preview', async () => {
      fs.mkdirSync(trial.at('scratch'));
      const change = new CourseChange(copyForPreview(trial.open(), trial.at('scratch')));
      const preview = {grades: change.record(), untried: [], summary: 'Tried.'};
      expect(await printedBy(() => tellPreview(change, preview)))
        .to.include(MOVES).and.to.include('Nobody else\'s points would move.');
    });

    it('names the moves after a pull from an assistant who had no reports', async () => {
      const clone = await cloneCourse('2de50f70');
      await report(clone);
      expect(findItem(clone)).to.include('found no earlier reports');
      const [own, theirs] = [trial.folder, clone.folder].map(folder => path.join(folder, JOURNAL));
      fs.copyFileSync(theirs!, own!);
      await report();
      fs.copyFileSync(own!, theirs!);
      expect([findItem(), findItem(clone)].join())
        .to.include(LISTED_MOVES).and.not.to.include('midnight');
    });

    it('keeps the item through a merge with an assistant\'s copy', async () => {
      const clone = await cloneCourse('2de50f70');
      await report(clone);
      await printedBy(() => mergeIntoCourse(trial.open(), [clone.folder]));
      expect(findItem()).to.include(LISTED_MOVES);
    });

    it('is an item of a new course that takes the results over', () => {
      expect(flotilla('course', 'new', 'next', '--from', 'course/results')).to.include(MOVES);
      expect(findItem(openCourse({course: trial.at('next')}))).to.include(LISTED_MOVES);
    });

    it('is printed once for the results without their course', () => {
      fs.renameSync(path.join(trial.folder, 'results'), trial.at('results'));
      for (const name of ['course.json', 'exam']) {
        fs.renameSync(path.join(trial.folder, name), trial.at(name));
      }
      trial.write('lab1/s3/log.ts', 'export {};');
      expect(flotilla('grade', 'lab1', '--lab', '1', '--file-times', '--dry-run'))
        .to.include(MOVES);
      expect(flotilla('grade', 'merge', 'results')).to.include(MOVES);
      expect(flotilla('grade', 'merge', 'results')).to.match(/^Merged/);
    });

    it('is taken up by grade and by grade merge, on the same seeds', () => {
      const {resultsFolder, policy: {hiddenSeeds}} = trial.open();
      const {run} = recorded();
      const here = policyHere(undefined, resultsFolder);
      expect(here.notes.join()).to.include('as in the last run');
      for (const {policy} of [here, renewedPolicy(run)!]) {
        expect(policy).to.deep.include({hiddenSeeds});
        expect(runDigestOf(policy)).to.equal(run.runDigest);
      }
    });
  });
});
