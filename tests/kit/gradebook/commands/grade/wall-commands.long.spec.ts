/** Staff's commands under Deno: when it is missing, and when a submission is not TypeScript. */
import {expect} from 'chai';
import {parse} from 'csv-parse/sync';
import {unzipSync} from 'fflate';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {openSandbox, sandboxReport} from '../../../../../harness/gradebook/grading/sandbox-tier';
import {findDeno} from '../../../../../harness/grade/sandbox/deno';
import {
  ProgramForbidden, ProgramStage,
} from '../../../../../harness/grade/sandbox/program-stage';
import type {Grade} from '../../../../../harness/grade/model/grade';
import {NOT_GRADED_YET} from '../../../../../harness/gradebook/reports/remarks';
import {removeFolder} from '../../../../../harness/system/remove-folder.js';
import {flotilla} from '../../../cli/run-flotilla';
import type {Ran} from '../../../cli/run-flotilla';
import {casesToTest} from '../../../full-size';
import {installedLanguage} from '../../../protocols/own-raft/installed-languages';
import {skipBecause} from '../../../skip';
import {writeFiles} from '../../../runner/submission/drawn-skeleton';
import {shortGrading} from '../../grading/short-grading';

const SHORT = shortGrading('basic-agree', 'append');
const WITHOUT_DENO = path.join(__dirname, '../../grading/fixtures/without-deno.js');
const DENO = '--sandbox-deno --sandbox-at-most 4';
const UNCONFINED = `${DENO} --allow-unconfined`;
const NOT_GRADED = 'add --allow-unconfined to go without:\n  pat\n';
const GRADE = 'grade class --lab 12 --policy policy.json --jobs 1';
const GRADE_ONE = 'grade-one class/pat --lab 12 --policy policy.json --out one.json --format';
const EXAM = 'quiz --exam class --labs 1 --questions 1';
const NAMES_PAT = 'these submissions run unconfined: pat\n';
const MISSING_LANGUAGE = {file: 'raft.py', run: 'no-such-tool raft.py'};
const LABS = {12: {points: 40, due: '2026-10-16T23:59:00Z'}};

describe('commands under Deno', () => {
  let folder = '';
  let program = '';
  const read = (file: string): string => fs.readFileSync(path.join(folder, file), 'utf8');
  const readGrade = (file: string): Grade => JSON.parse(read(file)) as Grade;
  const hasProgramRun = (): boolean => fs.existsSync(path.join(folder, 'ran'));
  const run = (line: string, variables = SHORT): Ran =>
    flotilla(line.split(' '), variables, folder);

  function runLosingDeno(line: string, looks: number): Ran {
    const preloads = `${SHORT['NODE_OPTIONS']} --require ${JSON.stringify(WITHOUT_DENO)}`;
    return run(line, {...SHORT, NODE_OPTIONS: preloads, DENO_LOOKS: String(looks)});
  }

  function editJson(file: string, change: object): void {
    writeFiles(folder, [[file, JSON.stringify({...JSON.parse(read(file)) as object, ...change})]]);
  }

  function usePython(context: Mocha.Context, file = 'policy.json'): void {
    editJson(file, {labs: LABS, languages: {python: installedLanguage(context, 'python3')}});
  }

  beforeEach(function () {
    folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-wall-'));
    if (findDeno() === undefined) skipBecause(this, 'needs Deno');
    program = `open(${JSON.stringify(path.join(folder, 'ran'))}, 'w')\n`;
    writeFiles(folder, [
      ['class/ada/own-raft/raft.ts', 'export {};\n'],
      ['class/pat/own-raft/raft.py', program],
      ['policy.json', JSON.stringify({labs: LABS, languages: {python: MISSING_LANGUAGE}})],
    ]);
  });
  afterEach(() => removeFolder(folder));

  it('refuse --sandbox-deno in one line if there is no Deno', () => {
    const {code, err} = runLosingDeno(`${GRADE} ${DENO}`, 0);
    expect(err).to.match(/^flotilla: --sandbox-deno: Deno is not installed.*\n$/);
    expect(code).to.equal(2);
    expect(runLosingDeno(`${GRADE_ONE} json ${DENO}`, 0).code).to.equal(2);
  });

  for (const line of [`${GRADE} --only ada`, EXAM]) {
    it(`stop if Deno goes after the first check: ${line}`, () => {
      const {code, out, err} = runLosingDeno(`${line} ${DENO}`, 1);
      expect(out + err).to.include('the run began with a sandbox of tier 4 with Deno');
      expect(code).to.not.equal(0);
    });
  }

  it('cannot build or start a program where only Deno gives security', async () => {
    const sandbox = await openSandbox({require: false, atMost: 4, usesDeno: true});
    try {
      const stage = sandbox.openCompiled(new Map());
      const language = {...MISSING_LANGUAGE, name: 'python'};
      expect(() => new ProgramStage(stage, '', language, sandbox.report))
        .to.throw(ProgramForbidden);
      expect(() => new ProgramStage(stage, '', language)).to.throw(ProgramForbidden);
    } finally {
      await sandbox.close();
    }
  });

  it('leave programs to a better sandbox', async function () {
    const {code, out, err} = run(`${GRADE} ${DENO} --format feedback`);
    expect(out).to.include(NOT_GRADED).and.not.include('grader itself failed');
    expect(out, err).to.include('these submissions are not graded here: pat\n');
    expect(code).to.equal(1);
    const [ada, pat] = parse<Record<string, string>>(read('results/grades.csv'), {columns: true});
    expect(ada).to.include(
      {'sandbox wall': findDeno()!.name, 'sandbox secure': 'yes', 'final lab 12': '0'});
    expect(pat).to.include({'final lab 12': '', 'total': ''});
    expect(read('results/report/index.html')).to.include('programs need a better sandbox')
      .and.not.include('error of the grader');
    expect(read('results/feedback/pat.html')).to.include(NOT_GRADED_YET)
      .and.not.include('grader itself');

    // Lab 12 still waits after another lab was graded.
    writeFiles(folder, [['class/pat/log.ts', 'export {};\n']]);
    const otherLab = run(`${GRADE.replace('--lab 12', '--lab 1')} ${DENO} --only pat`);
    expect(otherLab.out).to.include(NOT_GRADED);

    if ((await sandboxReport({require: false})).tier > 2) return;
    usePython(this);
    expect(run(`${GRADE} --only pat`).code).to.equal(0);
    expect(readGrade('results/pat.json').labs).to.have.length(2);

    // A program that has its grade does not wait again.
    expect(run(`${GRADE} ${DENO} --only pat`).code).to.equal(0);
    expect(readGrade('results/pat.json').slips).to.deep.equal([]);
  });

  it('call no result secure, now or later, of a run in which a program ran', function () {
    usePython(this);
    const onlyAda = `${GRADE} ${DENO} --only ada`;
    expect(run(onlyAda).out).to.match(/^Sandbox: .* Secure\.$/m).and.not.include('unconfined');

    const {out} = run(`${GRADE} ${UNCONFINED}`);
    expect(out.slice(0, out.indexOf('1 of 2'))).to.include('Not secure').and.include(NAMES_PAT);
    expect(hasProgramRun()).to.equal(true);
    expect(readGrade('results/ada.json').sandbox)
      .to.include({isSecure: false, wall: findDeno()!.name});

    // The grade still has its lab 12 from the run with the program.
    run(onlyAda.replace('--lab 12', '--lab 1'));
    expect(readGrade('results/ada.json').labs).to.have.length(2);
    expect(readGrade('results/ada.json').sandbox.isSecure).to.equal(false);

    run(onlyAda);
    expect(readGrade('results/ada.json').sandbox.isSecure).to.equal(true);
  });

  it('count a program in an earlier attempt', function () {
    usePython(this);
    writeFiles(folder, [
      ['attempts/pat_2026-10-15-10-00/own-raft/raft.py', program],
      ['attempts/pat_2026-10-18-10-00/own-raft/raft.ts', 'export {};\n'],
    ]);
    const line = `${GRADE.replace('class', 'attempts')} --file-names {name}_{time} ${DENO}`;
    expect(run(line).code).to.equal(1);
    expect(readGrade('results/pat.json').labs).to.deep.equal([]);
    expect(hasProgramRun()).to.equal(false);

    expect(run(`${line} --allow-unconfined`).out).to.include(NAMES_PAT);
    expect(readGrade('results/pat.json').sandbox.isSecure).to.equal(false);
  });

  for (const shard of casesToTest({usual: ['1/2'], full: ['1/2', '2/2']})) {
    it(`count the programs of all shards in shard ${shard}`, function () {
      usePython(this);
      expect(run(`${GRADE} ${UNCONFINED} --shard ${shard}`).out).to.include(NAMES_PAT);
    });
  }

  it('refuse or name the program of grade-one', function () {
    usePython(this);
    const refused = run(`${GRADE_ONE} gradescope ${DENO}`);
    expect(read('one.json')).to.include(NOT_GRADED_YET).and.not.include('grader itself');
    expect(refused.out).to.include('needs sandbox tier 1 or 2').and.include('--allow-unconfined');
    expect([refused.code, hasProgramRun()]).to.deep.equal([3, false]);

    expect(run(`${GRADE_ONE} gradescope ${UNCONFINED}`).out).to.include(NAMES_PAT);
    expect(JSON.parse(read('one.json'))).to.have.property('extra_data')
      .that.includes({isSecure: false, sandboxWall: findDeno()!.name});
  });

  it('build a zip for Gradescope only after a choice about programs', () => {
    const build = 'gradescope --policy policy.json --out autograder.zip';
    const {code, err} = run(build);
    expect(err).to.match(/^flotilla: .* Add --require-sandbox .* or --allow-unconfined .*\n$/);
    expect([code, fs.existsSync(path.join(folder, 'autograder.zip'))]).to.deep.equal([2, false]);
    expect(run(`${build} --lab 1`).code).to.equal(0);
  });

  for (const flag of ['--require-sandbox', '--allow-unconfined']) {
    it(`obey the choice in a zip for Gradescope: ${flag}`, function () {
      usePython(this);
      run(`gradescope --lab 12 --policy policy.json --out autograder.zip ${flag}`);
      const files = unzipSync(fs.readFileSync(path.join(folder, 'autograder.zip')));
      writeFiles(folder, [['autograder.json', Buffer.from(files['autograder.json']!)]]);
      run(`grade-one class/pat --settings autograder.json --format json --out one.json ${DENO}`);
      expect([fs.existsSync(path.join(folder, 'one.json')), hasProgramRun()])
        .to.deep.equal([true, flag === '--allow-unconfined']);
    });
  }

  it('do not call a course up to date while a program waits', () => {
    run('course new raft --zone UTC');
    editJson('raft/course.json', {labs: LABS});
    run(`course grade 12 class --course raft --anyway --only pat ${DENO}`);
    expect(run('course status --course raft').out).to.match(/\[not-graded\].*\n +ada, pat$/m);
    expect(run('course regrade --course raft').out).to.include(NOT_GRADED)
      .and.not.include('up to date');
    expect(run('course withdraw pat 12 --course raft').out)
      .to.include('Withdrew the ungraded submission of pat');
  });

  it('count the programs that a course replays or grades again', function () {
    run('course new raft --zone UTC');
    usePython(this, 'raft/course.json');
    const inCourse = (line: string): Ran => run(`course ${line} --course raft ${DENO}`);
    expect(inCourse('grade 12 class --anyway --allow-unconfined').out).to.include(NAMES_PAT);
    fs.rmSync(path.join(folder, 'ran'));
    inCourse('replay pat --allow-unconfined');
    expect(hasProgramRun()).to.equal(true);

    fs.rmSync(path.join(folder, 'ran'));
    editJson('raft/course.json', {seeds: 2});
    expect(inCourse('replay pat').err).to.match(/nothing was replayed.*--allow-unconfined/);
    const regraded = inCourse('regrade');
    expect(regraded.out).to.match(/Not graded by today's tests yet.*: pat$/m)
      .and.match(/^Not graded again, .*: pat\. .* --allow-unconfined/m);
    expect(hasProgramRun()).to.equal(false);

    removeFolder(path.join(folder, 'class/pat'));
    const {out} = inCourse('grade 12 class --anyway --allow-unconfined');
    expect(out.slice(0, out.indexOf('1 of 1'))).to.include(NAMES_PAT);
    expect(readGrade('raft/results/ada.json').sandbox.isSecure).to.equal(false);
  });
});
