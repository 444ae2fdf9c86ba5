/** The journal knows every attempt and doubt, so no later edit or merge hides one. */
import {expect} from 'chai';
import fs from 'node:fs';
import sinon from 'sinon';
import {compactJournal} from '../../../../harness/gradebook/commands/compact-journal';
import {extendDueDate} from '../../../../harness/gradebook/commands/course/course-adjust';
import {confirmItems} from '../../../../harness/gradebook/commands/course/course-confirm';
import {
  gradeCourse, mergeIntoCourse,
} from '../../../../harness/gradebook/commands/course/course-grade';
import {reportCourse} from '../../../../harness/gradebook/commands/course/course-report';
import type {GradeRequest} from '../../../../harness/gradebook/commands/course/course-grade';
import {
  forgetInCourse, undoInCourse,
} from '../../../../harness/gradebook/commands/course/course-undo';
import {withdrawHandIn} from '../../../../harness/gradebook/commands/course/course-withdraw';
import {
  keepDoubtsAboutTests, keepDownloadFindings,
} from '../../../../harness/gradebook/commands/items/download-findings';
import type {Grading} from '../../../../harness/gradebook/commands/grade/grade';
import {report} from '../../../../harness/gradebook/commands/grade/grade-report';
import {setUpReporting} from '../../../../harness/gradebook/commands/grade/grade-reporting';
import {setUp} from '../../../../harness/gradebook/commands/grade/grade-setup';
import {currentGrades} from '../../../../harness/gradebook/course-folder/course-journal';
import {earlierRounds} from '../../../../harness/gradebook/grading/earlier-attempts';
import type {GradedClass} from '../../../../harness/gradebook/grading/grade-class';
import {linesOfRoster} from '../../../../harness/gradebook/grading/roster-correction';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {
  describeReplacedSubmission,
} from '../../../../harness/gradebook/points/marks/marked-submission';
import {merge} from '../../../../harness/gradebook/upkeep/merge';
import {checksumOf} from '../../../../harness/runner/submission/checksum';
import {copyFolder} from '../../../../harness/system/copy-folder';
import {gzip, tarOfFiles} from '../../grade/intake/archives';
import {fullStatus} from '../trials/status-text';
import {dueOn, gradeWithFake, printedBy, tickOnEachLook, TrialCourse} from '../trials/trial-course';
import {gradeOfStudent} from '../trials/trial-sheet';

/** The keys are days. */
type PointsByDay = Readonly<Record<number, number | 'unreadable'>>;

const JOURNAL = 'results/journal.jsonl';
const COMMAND = 'course grade 1 lab1';

async function gradeRounds(setup: Grading): Promise<GradedClass> {
  for (const {submissions, only} of await earlierRounds(setup.submissions, setup.run)) {
    await gradeWithFake({...setup, submissions, run: {...setup.run, only}});
  }
  return gradeWithFake(setup);
}

class AttemptCourse extends TrialCourse {
  async push(name: string, pushes: PointsByDay): Promise<void> {
    for (const [day, points] of Object.entries(pushes)) {
      const files = {'skeleton/log.ts': `// ${points}`, 'skeleton/network.ts': `// ${day}`};
      const archive = points === 'unreadable' ? 'no archive' : gzip(await tarOfFiles(files));
      this.write(`lab1/${name}_pushed_2020-11-${10 + Number(day)}T10-00-00Z.tgz`, archive);
    }
  }

  async upload(name: string, attempts: PointsByDay): Promise<void> {
    for (const [day, points] of Object.entries(attempts)) {
      const time = `2020-11-${10 + Number(day)}-11-00-00`;
      this.write(`lab1/Lab 1_${name}_attempt_${time}_log.ts`, `// ${points}`);
    }
  }

  setDue(day: number | undefined): void {
    this.edit({labs: {1: {points: 10, due: day === undefined ? undefined : dueOn(day)}}});
  }

  gradeAll(more: Partial<GradeRequest> = {}): Promise<string> {
    const request = {labs: '1', download: this.at('lab1'), anyway: true, fileTimes: true, ...more};
    return printedBy(() => gradeCourse(this.open(), request, gradeRounds));
  }

  status(): string {
    return fullStatus(this.open());
  }

  async confirm(): Promise<void> {
    const [, code] = /\[([0-9a-f]{6})\]/.exec(this.status()) ?? [];
    await printedBy(() => confirmItems(this.open(), [code!]));
  }

  total(id = 's100'): number {
    return gradeOfStudent(this, id).total;
  }
}

describe('the journal of schema 9', () => {
  let trial: AttemptCourse;
  beforeEach(() => {
    tickOnEachLook();
    trial = new AttemptCourse();
  });
  afterEach(() => {
    trial.remove();
    sinon.restore();
  });

  async function gradeUnderWrongDate(name = 's100'): Promise<void> {
    await trial.push(name, {0: 8, 4: 9});
    trial.setDue(9);
    await trial.gradeAll();
    trial.setDue(0);
  }

  for (const way of ['push', 'upload'] as const) {
    const edits = [
      {from: 9, to: 0, isListed: true, total: 8},
      {from: undefined, to: 3, isListed: true, total: 9},
      {from: 2, to: 0, isListed: true, total: 8},
      {from: 0, to: 3, isListed: false, total: 9},
      {from: 0, to: undefined, isListed: false, total: 6},
    ];
    for (const {from, to, isListed, total} of edits) {
      it(`follows a due date from day ${from} to day ${to}, for each ${way}`, async () => {
        await trial[way]('s100', {0: 7, 1: 9, 2: 9, 5: 6});
        trial.setDue(from);
        await trial.gradeAll();
        expect(trial.status()).to.not.include(COMMAND);
        trial.setDue(to);
        expect(new RegExp(`\\(s100\\).*${COMMAND}`).test(trial.status())).to.equal(isListed);
        if (isListed) await trial.gradeAll();
        expect(trial.status()).to.not.include(COMMAND);
        expect(trial.total()).to.equal(total);
      });
    }

    it(`does not grow if each ${way} is graded once more`, async () => {
      await trial[way]('s100', {0: 7, 1: 9, 5: 6});
      await trial[way]('s101', {0: 3});
      for (const id of ['s102', 's103']) trial.handIn(`lab1/${id}`, 5);
      trial.write('lab1/stray.ts', '');
      await trial.gradeAll();
      const journal = trial.read(JOURNAL);
      await trial.gradeAll();
      expect(trial.read(JOURNAL)).to.equal(journal);
    });

    it(`goes back to an ungraded ${way} if the later ones are withdrawn`, async () => {
      await trial[way]('s100', {0: 5, 1: 7, 2: 9, 3: 9});
      trial.setDue(5);
      await trial.gradeAll();
      for (const total of [7, 5]) {
        expect(await printedBy(() => withdrawHandIn(trial.open(), {student: 'ada', lab: '1'})))
          .to.include(COMMAND);
        await trial.gradeAll();
        expect(trial.status()).to.not.include(COMMAND);
        expect(trial.total()).to.equal(total);
      }
    });

    it(`grades the punctual ${way} if --at makes the last one late`, async () => {
      await trial[way]('s100', {0: 7, 1: 9});
      trial.setDue(1);
      await trial.gradeAll({at: dueOn(8)});
      expect(trial.total()).to.equal(7);
      expect(trial.status()).to.not.include(COMMAND);
    });
  }

  it('names the command in report, regrade and the class page, also when compacted', async () => {
    await gradeUnderWrongDate();
    trial.reports = ['html'];
    compactJournal(trial.at(`course/${JOURNAL}`));
    expect(await printedBy(() => reportCourse(trial.open())))
      .to.include(COMMAND).and.include('can still change a grade');
    expect(trial.read('results/report/index.html')).to.include('not graded yet');
    expect(await trial.regrade()).to.include(COMMAND).and.not.include('up to date');
    trial.corrections[1] = 1;
    expect(await trial.regrade()).to.include(COMMAND);
  });

  it('follows an extension, an undo and a withdrawal', async () => {
    await gradeUnderWrongDate();
    await printedBy(() => extendDueDate(trial.open(), {student: 'ada', lab: '1', time: '5d'}));
    expect(trial.status()).to.not.include(COMMAND);
    await printedBy(() => undoInCourse(trial.open()));
    await trial.gradeAll();
    await printedBy(() => undoInCourse(trial.open()));
    expect(trial.status()).to.include(COMMAND);
    await trial.gradeAll();
    await printedBy(() => withdrawHandIn(trial.open(), {student: 'ada', lab: '1'}));
    expect(trial.status()).to.not.include(COMMAND);
  });

  it('follows a grace period and a time zone', async () => {
    await trial.upload('s100', {0: 7, 1: 9});
    trial.edit({late: {graceMinutes: 1_400}});
    await trial.gradeAll();
    for (const edit of [{late: {penaltyPerDay: 0.5}}, {timeZone: 'America/New_York'}]) {
      trial.edit(edit);
      expect(trial.status()).to.include(COMMAND);
      await trial.gradeAll();
      expect(trial.status()).to.not.include(COMMAND);
    }
    expect(trial.total()).to.equal(2);
  });

  it('follows a changed id', async () => {
    await gradeUnderWrongDate();
    trial.write('course/students.csv', trial.read('students.csv').replace('s100', 's900'));
    expect(trial.status()).to.include(COMMAND);
    await trial.gradeAll();
    expect(trial.status()).to.not.include(COMMAND);
    expect(trial.total('s900')).to.equal(8);
  });

  it('leaves a forgotten student\'s attempts only to the partner', async () => {
    for (const id of ['s102', 's103']) trial.handIn(`lab1/${id}`, 5);
    trial.write('lab1/s100 log.ts', '');
    await trial.push('s100+s101', {2: 'unreadable'});
    await gradeUnderWrongDate('s100+s101');
    copyFolder(trial.folder, trial.at('clone'));
    await printedBy(() => forgetInCourse(trial.open(), 's100'));
    await printedBy(() => mergeIntoCourse(trial.open(), [trial.at('clone')]));
    expect(trial.status()).to.include(COMMAND);
    await trial.gradeAll();
    expect(trial.read(JOURNAL)).to.not.include('s100');
    expect(trial.status()).to.not.include(COMMAND).and.not.include('s100 log');
    expect(trial.status()).to.include('the push of 2020-11-12T10:00:00Z cannot be read');
    expect(trial.total('s101')).to.equal(8);
  });

  it('lists an unreadable push for as long as it may count', async () => {
    const DOUBT = '(s100): the push of 2020-11-11T10:00:00Z cannot be read';
    await trial.push('s100', {1: 'unreadable'});
    await gradeUnderWrongDate();
    expect(trial.status()).to.include(DOUBT);
    trial.setDue(5);
    expect(trial.status()).to.not.include(DOUBT);
    trial.setDue(1);
    fs.rmSync(trial.at('lab1/s100_pushed_2020-11-11T10-00-00Z.tgz'));
    await trial.gradeAll();
    expect(trial.status()).to.not.include(DOUBT);
  });

  it('names the download that an older kit has graded', async () => {
    await gradeUnderWrongDate();
    const older = trial.read(JOURNAL).replace(/,"record":.*?\}\}/, '').replace('ma":9', 'ma":8');
    trial.write(`course/${JOURNAL}`, older);
    expect(trial.status()).to.include('An older kit');
    trial.setDue(9);
    expect(trial.status()).to.not.include(COMMAND);
    expect(await trial.regrade()).to.include(COMMAND);
    await trial.gradeAll();
    expect(await trial.regrade()).to.not.include(COMMAND);
  });

  it('brings the doubts and missing students of shards through a merge', async () => {
    for (const id of ['s100', 's101', 's102']) trial.handIn(`first/${id}`, 5, {version: id});
    await trial.grade(1, 'first');
    for (const id of ['s100', 's101']) trial.handIn(`lab1/${id}`, 8, {version: id});
    trial.write('lab1/stray.ts', '');
    for (const shard of ['1/2', '2/2']) await trial.gradeAll({shard});
    const run = {outFolder: trial.open().resultsFolder, shard: {index: 1, count: 2}};
    keepDoubtsAboutTests(run, currentGrades(trial.open()), [{lab: 1, text: 'It fails mine.'}]);
    await printedBy(() => mergeIntoCourse(trial.open(), []));
    compactJournal(trial.at(`course/${JOURNAL}`));
    expect(trial.status()).to.match(/Not in lab1, .*\(s102\)/)
      .and.include('stray.ts').and.include('It fails mine.');
  });

  it('lets staff confirm a lost download and an unreadable push', async () => {
    await trial.push('s100', {1: 'unreadable', 2: 5});
    await gradeUnderWrongDate();
    await trial.confirm();
    expect(trial.status()).to.not.include(COMMAND);
    expect(trial.status()).to.include('cannot be read');
    await trial.confirm();
    expect(trial.status()).to.not.include('cannot be read');
    trial.setDue(2);
    expect(trial.status()).to.include(COMMAND);
  });

  it('lets a mark of schema 8 notice a change to a continued file', async () => {
    await gradeUnderWrongDate();
    const [line] = currentGrades(trial.open()).people.owners.keys();
    const labFiles = {1: {digest: 'other', ownDigest: line!.labFiles[1]!.digest}};
    const marked = {...line!, schema: 8, digest: 'a'.repeat(64), labFiles} as const;
    const work = {handIns: [marked, line!], labs: gradeOfStudent(trial, 's100').labs};
    expect(describeReplacedSubmission({lab: 1, checksum: checksumOf(marked.digest)}, work))
      .to.equal('an earlier submission');
  });

  it('opens a replaced push only for the record', async () => {
    await trial.push('s100', {0: 5, 1: 6, 2: 7, 3: 8});
    trial.setDue(5);
    const {submissions, run} = setUp(trial.at('lab1'), {out: trial.at('out'), lab: ['1']});
    const stat = sinon.spy(fs, 'statSync');
    await earlierRounds(submissions, run);
    expect(stat.args.join()).to.include('2020-11-13').and.not.include('2020-11-10');
  });

  it('keeps the warnings of two tutors whose downloads have the same name', async () => {
    for (const [tutor, ids] of Object.entries({ann: ['s100', 's101'], bo: ['s102', 's103']})) {
      for (const id of ids) trial.handIn(`${tutor}/lab1/${id}`, 5, {version: id});
      trial.write(`${tutor}/lab1/stray-${tutor}.ts`, '');
      await trial.grade(1, `${tutor}/lab1`);
    }
    expect(trial.status()).to.include('stray-ann').and.include('stray-bo');
    fs.rmSync(trial.at('ann/lab1/stray-ann.ts'));
    await trial.grade(1, 'ann/lab1');
    expect(trial.status()).to.include('stray-bo').and.not.include('stray-ann');
  });

  describe('with a student whom the newest download lacks', () => {
    beforeEach(async () => {
      for (const id of ['s100', 's101', 's102']) trial.handIn(`first/${id}`, 5);
      await trial.grade(1, 'first');
      trial.handIn('lab1/s100', 8);
      trial.handIn('lab1/s101', 5);
      await trial.gradeAll();
    });

    it('lists no classmate who has the same files', () => {
      expect(trial.status()).to.match(/Not in lab1, .*\(s102\)/);
    });

    it('keeps the warning after --only', async () => {
      await trial.gradeAll({only: ['s100']});
      expect(trial.status()).to.include('Not in lab1');
    });

    it('lets staff confirm that the submission counts', async () => {
      await trial.confirm();
      expect(trial.status()).to.not.include('Not in lab1');
      expect(trial.total('s102')).to.equal(5);
    });
  });

  describe('without a course', () => {
    async function gradePlainly(download: string, out: string, labs: object): Promise<void> {
      const policy = trial.write('policy.json', JSON.stringify({labs}));
      const setup = setUp(trial.at(download), {out: trial.at(out), policy, lab: ['1', '2']});
      const notes = {doubts: [], warnings: setup.warnings, leftBehind: []};
      keepDownloadFindings(setup, await gradeRounds(setup), notes);
    }

    /** Returns the printed text and the class page. */
    async function mergeAndReport(...folders: string[]): Promise<string> {
      trial.reports = ['html'];
      const policy = {...DEFAULT_POLICY, labs: {1: {due: dueOn(0)}}};
      const merged = merge(folders.map(folder => trial.at(folder)), {policy});
      const printed = await printedBy(() => report(merged, setUpReporting({out: trial.at('all')})));
      return printed + fs.readFileSync(trial.at('all/report/index.html'), 'utf8');
    }

    it('lists what an added due date and a lab\'s new worth need', async () => {
      await trial.upload('ada', {0: 7, 3: 9});
      await gradePlainly('lab1', 'out', {2: {points: 0}});
      expect(await mergeAndReport('out'))
        .to.include('grade lab1 --lab 1): ada').and.include('grade lab1 --lab 2): ada');
      await gradePlainly('lab1', 'out', {1: {due: dueOn(0)}});
      expect(await mergeAndReport('out')).to.not.include('grade lab1');
    });

    it('warns of submissions outside the roster until it has them all', async () => {
      for (const name of ['x', 'y', 'z']) trial.handIn(`lab1/${name}`, 5);
      const out = trial.at('out');
      const roster = trial.write('roster.csv', 'file,id\nx,s1\n');
      const setup = setUp(trial.at('lab1'), {out, roster, lab: ['1']});
      const notes = {doubts: [], warnings: setup.warnings, leftBehind: []};
      keepDownloadFindings(setup, await gradeRounds(setup), notes);
      for (const [row, lab] of [['y,s2', 1], ['z,s3', 2], ['', 1]] as const) {
        expect(await mergeAndReport('out')).to.include('not in the roster');
        fs.appendFileSync(roster, `${row}\n`);
        const [correction] = linesOfRoster(roster, merge([out], {}), [lab]);
        fs.appendFileSync(trial.at('out/journal.jsonl'), `${JSON.stringify(correction)}\n`);
      }
      expect(await mergeAndReport('out')).to.not.include('not in the roster');
    });

    it('keeps the warnings about both halves of a class', async () => {
      await trial.push('ada', {0: 'unreadable', 3: 9});
      for (const half of ['lab1', 'other']) {
        for (const name of ['x', 'y']) trial.handIn(`${half}/${name}${half}`, 5);
        trial.write(`${half}/stray-${half}.ts`, '');
        await gradePlainly(half, `out-${half}`, {});
      }
      expect(await mergeAndReport('out-lab1', 'out-other')).to.include('stray-lab1.ts')
        .and.include('stray-other.ts').and.include('2020-11-10T10:00:00Z cannot be read');
    });
  });
});
