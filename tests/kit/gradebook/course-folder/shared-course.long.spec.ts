/** Two people share a course: through git, through a file sync, or by a copy. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import sinon from 'sinon';
import {journalFile} from '../../../../harness/gradebook/journal/journal';
import {historyLines} from '../../../../harness/gradebook/commands/act-words';
import {adjustPoints} from '../../../../harness/gradebook/commands/course/course-adjust';
import {mergeIntoCourse} from '../../../../harness/gradebook/commands/course/course-grade';
import {reportCourse} from '../../../../harness/gradebook/commands/course/course-report';
import {
  forgetInCourse, undoInCourse,
} from '../../../../harness/gradebook/commands/course/course-undo';
import {historyIn} from '../../../../harness/gradebook/upkeep/undo';
import {copyFolder} from '../../../../harness/system/copy-folder';
import {commitAll, expectClonesToMerge, git} from '../trials/course-clones';
import {printedBy, tickOnEachLook, TrialCourse} from '../trials/trial-course';
import {ALL_REPORTS} from '../trials/trial-shortcuts';

const COPY_NAMES = [
  'journal (Kim\'s conflicted copy 2026-11-03).jsonl', 'journal-LAPTOP.jsonl', 'journal 2.jsonl',
  'journal.sync-conflict-20261103-101500-ABCDEFG.jsonl', 'journal.jsonl.conflict1',
];

describe('a shared course', () => {
  let trial: TrialCourse;
  const adjust = (student: string, points: string) => printedBy(() =>
    adjustPoints(trial.open(), {student, part: '1', points, reason: 'oral check'}));
  const report = () => printedBy(() => reportCourse(trial.open()));
  const signAs = (name: string) => Object.assign(process.env, {GIT_AUTHOR_NAME: name});

  /** The assistant adjusts in a copy, and a file sync leaves that journal beside the course's. */
  async function leaveConflictedCopy(name: string): Promise<string> {
    const home = trial.folder;
    copyFolder(home, trial.folder = trial.at('laptop'));
    await adjust('ben', '+2');
    const theirs = trial.read('results/journal.jsonl');
    trial.folder = home;
    await adjust('ada', '+1');
    return trial.write(`course/results/${name}`, theirs);
  }

  beforeEach(async () => {
    sinon.stub(process, 'env').value({...process.env});
    tickOnEachLook();
    trial = new TrialCourse();
    trial.handIn('lab1/s100', 8);
    trial.handIn('lab1/s101', 6);
    // Git must ignore these reports in a course's first commit.
    trial.reports = ALL_REPORTS;
    await trial.grade(1, 'lab1');
    trial.reports = [];
  });
  afterEach(() => {
    sinon.restore();
    trial.remove();
  });

  for (const way of ['--no-rebase', '--rebase'] as const) {
    it(`merges gradings, regrades and adjustments of two clones, with pull ${way}`, async () => {
      trial.handIn('mail/s102', 5);
      trial.handIn('lab2/s100', 7);
      trial.corrections[1] = 1;
      await expectClonesToMerge(trial, async () => {
        await trial.grade(1, 'mail/s102');
        await adjust('ada', '+1');
      }, async () => {
        await trial.regrade();
        await trial.grade(1, 'mail/s102');
        await trial.grade(2, 'lab2/s100');
        await adjust('ben', '+2');
      }, way);
      expect(await trial.regrade()).to.include('The grades are up to date');
      expect(trial.gradebook()).to.include({s100: '8,7,,15', s101: '7,,,7', s102: '4,,,4'});
    });
  }

  it('works in a fresh clone, which has the files to regrade from', async () => {
    await report();
    git(trial.folder, 'init', '-q');
    commitAll(trial.folder);
    git(trial.folder, 'clone', '-q', '.', trial.at('clone'));
    trial.folder = trial.at('clone');
    await report();
    expect(git(trial.folder, 'status', '--porcelain', 'results', 'hand-ins')).to.equal('');
    trial.corrections[1] = 2;
    await trial.regrade();
    expect(trial.gradebook()).to.include({s100: '6,,,6', s101: '4,,,4'});
  });

  it('does not get a forgotten student back from a clone that had not heard of it', async () => {
    await expectClonesToMerge(trial, () => printedBy(() => forgetInCourse(trial.open(), 'ben')),
      () => adjust('ada', '+1'));
    await report();
    expect(trial.read('results/journal.jsonl')).to.not.match(/s101|Moog/);
    expect(trial.gradebook()).to.include({s100: '9,,,9'}).and.not.have.property('s101');
  });

  it('names the author of each act, and undoes a colleague\'s only by its number', async () => {
    git(trial.folder, 'init', '-q');
    await adjust('ben', '+2');
    signAs('Grace Hopper');
    await adjust('ada', '+1');
    signAs('');
    git(trial.folder, 'config', 'user.name', 'Alan Kay');
    expect(() => undoInCourse(trial.open())).to.throw(/is by Grace Hopper\. .* undo 3$/);
    await printedBy(() => undoInCourse(trial.open(), 3));
    const lines = historyLines(historyIn(journalFile(trial.open().resultsFolder)), 'UTC');
    expect(lines[2]).to.match(/Grace Hopper +Adjusted lab 1 for Ada/);
    expect(lines[3]).to.match(/Alan Kay +Undid change 3/);
  });

  for (const name of COPY_NAMES) {
    it(`takes in a file sync's "${name}" with the next command`, async () => {
      const copy = await leaveConflictedCopy(name);
      expect(await report()).to.include(name).and.include('lab 1: 6 -> 8');
      expect(trial.gradebook()).to.include({s100: '9,,,9', s101: '8,,,8'});
      // Another name may be that of somebody's backup.
      expect(fs.existsSync(copy)).to.equal(!name.includes('conflict'));
      expect(await report()).to.not.include(name);
    });
  }

  it('merges a conflicted copy that is named, and counts no act twice', async () => {
    const copy = await leaveConflictedCopy(COPY_NAMES[0]!);
    const theirs = fs.readFileSync(copy, 'utf8');
    expect(await printedBy(() => mergeIntoCourse(trial.open(), [copy]))).to.include('Merged 1 j');
    await report();
    const merged = trial.read('results/journal.jsonl');
    fs.writeFileSync(copy, theirs.replaceAll('\n', '\r\n'));
    await report();
    expect(trial.read('results/journal.jsonl')).to.equal(merged);
    expect(trial.gradebook()).to.include({s100: '9,,,9', s101: '8,,,8'});
  });

  it('merges a journal of any name that lies in results/', async () => {
    const theirs = await leaveConflictedCopy('from Kim.jsonl');
    await printedBy(() => mergeIntoCourse(trial.open(), [theirs]));
    expect(trial.gradebook()).to.include({s100: '9,,,9', s101: '8,,,8'});
  });

  it('names a conflicted copy of the class list, which it cannot merge', async () => {
    trial.write('course/students (conflicted copy).csv', 'id\n');
    expect(await report()).to.include('students (conflicted copy).csv is a conflicted copy');
  });

  it('gets the hand-ins of a copy with its merge', async () => {
    const home = trial.folder;
    copyFolder(home, trial.folder = trial.at('copy'));
    trial.handIn('mail/s102', 5);
    await trial.grade(1, 'mail/s102');
    trial.folder = home;
    await printedBy(() => mergeIntoCourse(trial.open(), [path.join(trial.root, 'copy')]));
    trial.corrections[1] = 1;
    await trial.regrade();
    expect(trial.gradebook()).to.include({s102: '4,,,4'});
  });
});
