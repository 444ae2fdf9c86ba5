/** The workflows for a committed download, replayed over a semester with a late rule. */
import {expect} from 'chai';
import {zipSync} from 'fflate';
import fs from 'node:fs';
import path from 'node:path';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {bySize, itAtFullSize} from '../../full-size';
import {writeFiles} from '../../runner/submission/drawn-skeleton';
import {runGit, solved, TERM_POLICY} from './mock-github';
import type {Files} from './mock-github';
import {skipUnlessLikeRunner, StaffRepository} from './staff-repository';
import {commandInComments, readWorkflow} from './workflow-file';
import type {Values, Workflow} from './workflow-file';

const LABS = bySize({usual: [1], full: [1, 2]});
const LAB_1 = solved('log.ts');
const LAB_2 = solved('log.ts', 'framing.ts', 'network.ts');

/** The student called "build" is two days late for lab 1. */
const ROSTERS: Values = {
  1: 'file,id,submitted_at\nada,ada,2026-10-15T10:00:00Z\nbuild,build,2026-10-18T10:00:00Z\n',
  2: 'file,id,submitted_at\nada,ada,2026-10-28T10:00:00Z\nbuild,build,2026-10-28T10:00:00Z\n',
};

/** The files claim a date before all due dates. */
function zipOf(files: Files): Buffer {
  const entries = Object.entries(files).map(([name, text]) => [name, Buffer.from(text)]);
  return Buffer.from(zipSync(Object.fromEntries(entries), {mtime: '2026-09-01T08:00'}));
}

/** The usual run has one shard. */
function sized(file: string): Workflow {
  const workflow = readWorkflow(file);
  const grade = {...workflow.jobs['grade']!, strategy: {matrix: {shard: [1], count: [1]}}};
  return bySize({usual: {...workflow, jobs: {...workflow.jobs, grade}}, full: workflow});
}

describe('the workflows for a committed download', () => {
  let staff: StaffRepository;
  before(async function prepare() {
    await skipUnlessLikeRunner(this);
    staff = new StaffRepository();
    staff.write('policy.json', JSON.stringify(TERM_POLICY));
    for (const [lab, roster] of Object.entries(ROSTERS)) staff.write(`lab${lab}.csv`, roster);
  });
  after(() => staff?.remove());

  /** Ada's submission is a clone, and the other one has a .gitignore that hides everything. */
  function writeAwkwardClass(folder: string, files: Files): void {
    writeFiles(path.join(folder, 'ada'), Object.entries(files));
    runGit(path.join(folder, 'ada'), 'init');
    runGit(path.join(folder, 'ada'), 'add', '-A');
    runGit(path.join(folder, 'ada'), 'commit', '--allow-empty', '-m', 'Work');
    writeFiles(path.join(folder, 'build'), Object.entries({...files, '.gitignore': '*\n'}));
  }

  /** Commits, runs the workflow, and types its merge command. */
  function gradeOnGitHub(
    file: string, lab: string, download: string, roster = `lab${lab}.csv`,
  ): void {
    staff.commit();
    const inputs = {lab, labs: lab, download, roster};
    const {failures, artifacts} = staff.runnerFor(sized(file)).run(inputs);
    expect(failures).to.deep.equal([]);
    const results = path.join(artifacts, 'results');
    const merge = commandInComments(file, ' merge ').replace('lab1', `lab${lab}`);
    const target = staff.at(/\.\.\/[\w-]+/.exec(merge)![0]);
    removeFolder(target);
    fs.renameSync(fs.existsSync(results) ? results : artifacts, target);
    staff.type(merge);
  }

  /** Lab 1 comes as a packed folder, and lab 2 as a plain one with names that the kit ignores. */
  function gradeTerm(file: string, downloads: string): void {
    writeAwkwardClass(staff.at('../lab1'), LAB_1);
    fs.mkdirSync(staff.at(downloads), {recursive: true});
    staff.type(commandInComments(file, 'tar '));
    gradeOnGitHub(file, '1', `${downloads}/lab1.tgz`);
    if (!LABS.includes(2)) return;
    staff.write(`${downloads}/lab2/ada/hand-in.zip`, zipOf(LAB_2));
    writeFiles(staff.at(`${downloads}/lab2/build`), Object.entries(LAB_2));
    gradeOnGitHub(file, '2', `${downloads}/lab2`);
  }

  function expectOnlyTheLateLabCharged(results: string): void {
    const lateDays = ['ada', 'build'].map(name => {
      const grade = staff.readGrade(results, name);
      expect(grade.labs.map(({lab, points}) => [lab, points > 0]), name)
        .to.deep.equal(LABS.map(lab => [lab, true]));
      return grade.late.map(({lab, daysLate}) => ({lab, daysLate}));
    });
    expect(lateDays).to.deep.equal([[], [{lab: 1, daysLate: 2}]]);
  }

  it('grade a term of a course, whose journal and hand-ins are committed', () => {
    staff.type('npx flotilla course new raft26 --zone UTC --policy policy.json');
    staff.write('raft26/students.csv', 'id,name\nada,Ada Lovelace\nbuild,Bo Uild\n');
    gradeTerm('github-course.yml', 'raft26/downloads');
    expectOnlyTheLateLabCharged('raft26/results');

    staff.commit();
    const ignored = runGit(staff.folder, 'ls-files', '--others', 'raft26').split('\n');
    expect(ignored.filter(file => /journal|hand-ins|downloads/.test(file))).to.deep.equal([]);
    expect(runGit(staff.folder, 'ls-files', 'raft26')).to.include('results/journal.jsonl')
      .and.match(bySize({usual: /hand-ins\/\w+\/log\.ts/, full: /hand-ins\/\w+\/network\.ts/}));
  });

  it('grade a term without a course', () => {
    gradeTerm('github-matrix.yml', 'downloads');
    expectOnlyTheLateLabCharged('results');
  });

  for (const file of ['github-matrix.yml', 'github-course.yml']) {
    const isCourse = file === 'github-course.yml';
    const failuresWith = (download: string): string => {
      const inputs = {lab: '1', labs: '1', download};
      return staff.runnerFor(sized(file)).run(inputs).failures[0] ?? '';
    };

    it(`refuse a folder that git has committed only in part: ${file}`, () => {
      writeAwkwardClass(staff.at(`clones-${file}`), LAB_1);
      const copy = {...LAB_1, '.gitignore': 'hand-in.zip\n'};
      writeFiles(staff.at(`copies-${file}/ada`), Object.entries(copy));
      staff.commit();
      expect(failuresWith(`clones-${file}`)).to.include('git left files out');
      expect(failuresWith(`copies-${file}`)).to.include('git left files out');
    });

    it(`do not date a zip by its files: ${file}`, () => {
      const both = {'cleo.zip': zipOf(LAB_1), 'dan.zip': zipOf(LAB_1)};
      staff.write(`${file}.zip`, Buffer.from(zipSync(both)));
      if (isCourse) fs.appendFileSync(staff.at('raft26/students.csv'), 'cleo,Cleo\ndan,Dan\n');
      gradeOnGitHub(file, '1', `${file}.zip`, '');
      for (const name of ['cleo', 'dan']) {
        const grade = staff.readGrade(isCourse ? 'raft26/results' : 'results', name);
        expect(grade.awaitingTime, name).to.deep.equal([1]);
      }
    });
  }

  itAtFullSize('publish the site of a course from what is committed', () => {
    staff.type('npx flotilla course new raft27 --zone UTC --policy policy.json');
    staff.type('npx flotilla course release 1 --no-proof --course raft27');
    staff.commit();
    const workflow = {...readWorkflow('github-pages.yml'), env: {OPTIONS: '--course raft27'}};
    const {failures, artifacts} = staff.runnerFor(workflow).run();
    expect(failures).to.deep.equal([]);
    const published = fs.readdirSync(path.join(artifacts, 'github-pages'));
    expect(published).to.include('index.html').and.include('flotilla-kit.zip');
  });
});
