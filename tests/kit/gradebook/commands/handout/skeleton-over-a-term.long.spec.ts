/** One course changes its skeleton, and goes through releases, grading, an update and next year. */
import {expect} from 'chai';
import {unzipSync} from 'fflate';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../../harness/host/register.js';
import {runGit} from '../../../../../harness/handout/copy-git';
import type {LabGrade} from '../../../../../harness/grade/model/grade';
import {readKitFile} from '../../../../../harness/parts/kit-files';
import {listFilesDeep} from '../../../../../harness/system/folder-entries';
import {writeFilesInto} from '../../../../../harness/system/write-files';
import {EditedKit} from '../../../compatibility/manual/edited-kit';
import {shortGrading} from '../../grading/short-grading';

const IMPORT = 'import {needWhole} from \'#solution/checks\';\n';
const CHECKS = `export function needWhole(n: number): void {
  if (!Number.isInteger(n)) throw new RangeError(\`\${n} is not a whole number\`);
}
`;
const EXAMPLE = 'return this.lastIncludedIndex + this.kept.length;';
const TRIAL = '// I am only trying this lab.\n';
const POLICY = {seeds: 1, hiddenSeeds: {count: 0, secret: 'only for this test'}};
/** Labs 1 and 3 are graded with one test each. Types are still checked. */
const SHORT_GRADING: NodeJS.ProcessEnv = {...shortGrading('append', 'receiver-1'), ALL_STEPS: '1'};
const ALL_TESTS = {variables: {}};

/** Returns the reference's commit.ts, with one function left to write. */
function withTwoFunctions(): string {
  const text = readKitFile('reference/commit.ts').replace(
    /(export function advanceCommitIndex\([^]*?\{\n)[^]*?\n\}/,
    '$1  return todo(4, \'advanceCommitIndex\', server);\n}');
  return `import {todo} from '#raft';\n${text}`;
}

/** The one test of a short grading earns all that it is worth. */
function expectPassed({points, scenarios}: LabGrade): void {
  expect(scenarios.map(({verdict}) => verdict)).to.deep.equal(['passed']);
  expect(points).to.be.above(0).and.equal(scenarios[0]!.pointsMost);
}

describe('a course with its own skeleton', () => {
  let kit: EditedKit;
  const at = (file: string) => path.join(kit.folder, '..', file);
  const read = (file: string) => fs.readFileSync(at(file), 'utf8');
  const write = (file: string, text: string) => writeFilesInto(at('.'), [[file, text]]);
  const replace = (file: string, find: string | RegExp, text: string) =>
    kit.replace(`../${file}`, find, text);

  /** Returns the exit code and all that was printed. */
  function run(
    line: string, {cwd = 'course', program = kit.folder, variables = SHORT_GRADING} = {},
  ): string {
    const {status, stdout, stderr} = spawnSync(process.execPath,
      [path.join(program, 'harness/cli/flotilla.js'), ...line.split(' ')],
      {cwd: at(cwd), encoding: 'utf8', env: {...process.env, ...variables}});
    return `${status}: ${stdout}${stderr}`;
  }

  function succeed(line: string, where = {}): string {
    const output = run(line, where);
    expect(output).to.match(/^0: /);
    return output;
  }

  function gradeOne(name: string, options: string, where = {}) {
    succeed(`grade-one ${at(name)} --format json --out ${at('one.json')} ${options}`, where);
    return JSON.parse(read('one.json'));
  }

  function unzip(zip: string, folder: string): void {
    const entries = unzipSync(fs.readFileSync(at(zip)), {filter: ({name}) => !name.endsWith('/')});
    writeFilesInto(at(folder), Object.entries(entries));
  }

  const filesWith = (folder: string, text: string) => listFilesDeep(at(folder))
    .filter(file => !file.startsWith('.git') && read(`${folder}/${file}`).includes(text));

  before(() => {
    kit = new EditedKit();
    write('policy.json', JSON.stringify(POLICY));
    write('class.csv', 'id,name,email\ns1,Ada,a@uni.example\ns2,Ben,b@uni.example\n');
    succeed('course new course --zone UTC --policy policy.json --students class.csv', {cwd: '.'});
    succeed('course edit skeleton/log.ts');
    replace('course/skeleton/log.ts', /return todo\(1, 'lastIndex'\);\n {2}}/,
      `${EXAMPLE}\n  }\n\n  private kept: LogEntry[] = [];`);
    replace('course/skeleton/log.ts', /^import /m, `${IMPORT}$&`);
    replace('course/skeleton/log.ts', 'return todo(1, \'termAt\'', 'needWhole(index);\n    $&');
    write('course/skeleton/checks.ts', CHECKS);
    write('course/skeleton/commit.ts', `${TRIAL}import '#solution/later';\n${
      readKitFile('reference/commit.ts')}`);
    write('course/skeleton/later.ts', `${TRIAL}export {};\n`);
  });
  after(() => kit.remove());

  it('names what a release gives away, and stops without a yes', () => {
    const output = run('course release 1 --no-proof');
    expect(output).to.match(/^2: /).and.include('newly given: RaftLog.lastIndex (lab 1)')
      .and.include('added or changed: needWhole').and.include('no test has checked')
      .and.include('add --yes').and.match(/earns [\d.]+ of 8 points in lab 1/);
    expect(['student-kit', 'student-kit.zip', 'skeleton/.released']
      .filter(file => fs.existsSync(at(`course/${file}`)))).to.deep.equal([]);
  });

  it('stops at a type error in the given code', () => {
    write('course/skeleton/checks.ts', CHECKS.replace('n: number', 'n: string'));
    const output = run('course release 1 --no-proof --yes');
    write('course/skeleton/checks.ts', CHECKS);
    expect(output).to.match(/^2: [^]*type error: skeleton\/log\.ts:\d+ TS2345/);
  });

  it('makes a checked release with the example and the helper, and nothing of lab 4', () => {
    expect(succeed('course release 1 --proof quick --yes')).to.include('there is no piece');
    expect(read('course/student-kit/skeleton/log.ts')).to.include(EXAMPLE);
    expect(read('course/student-kit/skeleton/checks.ts')).to.equal(CHECKS);
    expect(filesWith('course/student-kit', TRIAL)).to.deep.equal([]);
    expect(succeed('course release --no-proof')).to.include('Nothing has changed');
  });

  it('supplies the helper to an upload that lacks it, but never replaces hers', () => {
    const solved = `${IMPORT}needWhole(1);\n${readKitFile('reference/log.ts')}`;
    for (const name of ['s1', 's2']) write(`lab1/${name}/log.ts`, solved);
    write('lab1/s2/checks.ts', 'export function needWhole(n: number) { throw new Error(); }\n');
    succeed('course grade 1 ../lab1 --jobs 1 --plain');
    const [ada, ben] = ['s1', 's2'].map(name => JSON.parse(read(`course/results/${name}.json`)));
    expectPassed(ada.labs[0]);
    expect(ada.typeErrors).to.deep.equal([]);
    expect(ben.labs[0].points).to.equal(0);
    const alone = gradeOne('lab1/s1', '--lab 1 --policy policy.json', {cwd: '.'});
    expect(alone.labs[0]).to.include({points: 0, checksum: ada.labs[0].checksum});
  });

  it('gives Gradescope the released texts only', () => {
    succeed('gradescope --lab 1 --out ../autograder.zip');
    unzip('autograder.zip', 'autograder');
    expect(filesWith('autograder', TRIAL)).to.deep.equal([]);
    fs.symlinkSync(path.join(root, 'node_modules'), at('autograder/node_modules'), 'junction');
    const where = {cwd: 'autograder', program: at('autograder')};
    expectPassed(gradeOne('lab1/s1', '--settings autograder.json', where).labs[0]);
  });

  it('gives a whole lab away only by --unlock', () => {
    expect(run('course release 2-4 --no-proof --yes'))
      .to.match(/^2: [^]*nothing to write in lab 4\..* --unlock 4\n/);
    expect(fs.existsSync(at('course/student-kit/skeleton/commit.ts'))).to.equal(false);
  });

  it('announces the points that everybody gets for the given code', () => {
    write('course/skeleton/commit.ts', withTwoFunctions());
    const output = succeed('course release 2-4 --no-proof --yes', ALL_TESTS);
    expect(output).to.include('newly given: learnCommitIndex (lab 4), takeCommitted (lab 4)')
      .and.include('has pieces of: reference/commit.ts').and.not.include('RaftLog');
    const points = Number(/earns ([\d.]+) of \d+ points in lab 4/.exec(output)![1]);
    expect(points).to.be.above(0);
    const graded =
      gradeOne('course/student-kit/skeleton', '--lab 4 --policy course.json', ALL_TESTS);
    expect(graded.labs[0].points).to.equal(points);
  });

  it('still finds the rest of that solution in a page', () => {
    const page = 'course/pages/labs/4-commit/README.md';
    const solution = readKitFile('reference/commit.ts');
    write(page, `${readKitFile('labs/4-commit/README.md')}\n\`\`\`ts\n${solution}\`\`\`\n`);
    const output = run('course release --proof quick');
    fs.rmSync(at(page));
    expect(output).to.match(/^1: [^]*README\.md has a piece of reference\/commit\.ts/);
  });

  it('finds no copying in the released texts', () => {
    for (const name of ['s1', 's2']) write(`lab4/${name}/commit.ts`, withTwoFunctions());
    expect(succeed('similarity lab4', {cwd: '.'})).to.match(/100 ?%/);
    expect(succeed('similarity ../lab4')).to.not.match(/\d ?%/);
  });

  it('builds its site from the release, whatever is being tried', () => {
    const released = read('course/skeleton/log.ts');
    write('course/skeleton/log.ts', TRIAL + released);
    succeed('site ../site');
    write('course/skeleton/log.ts', released);
    unzip('site/flotilla-kit.zip', 'download');
    expect(filesWith('download', EXAMPLE)).to.have.length(1);
    expect(filesWith('download', TRIAL)).to.deep.equal([]);
  });

  it('merges a newer kit\'s change without asking, and stops at a conflict', () => {
    kit.replace('skeleton/log.ts', 'an empty log that', 'a blank log that');
    expect(succeed('course release --no-proof')).to.include('merged with the kit\'s newer code');
    expect(read('course/student-kit/revised/log.ts'))
      .to.include('a blank log').and.include(EXAMPLE);
    kit.replace('skeleton/log.ts', '\'lastIndex\');', '$& // Begin here.');
    expect(run('course release --no-proof --yes')).to.match(/^2: .*course edit skeleton\/log\.ts/);
    kit.replace('skeleton/log.ts', ' // Begin here.', '');
    expect(succeed('course edit')).to.include('log.ts now has the kit\'s newer text too');
  });

  it('comes along into next year from fresh clones, and asks again', () => {
    runGit(at('course'), ['init', '--quiet']);
    runGit(at('course'), ['add', '.']);
    runGit(at('course'), ['commit', '--quiet', '--message=This year']);
    runGit(at('.'), ['clone', '--quiet', 'course', 'clone']);
    expect(succeed('course new next --from clone', {cwd: '.', program: root})).to.include('log.ts');
    const where = {cwd: 'next', program: root};
    expect(run('course release 1 --no-proof', where)).to.match(/^2: [^]*RaftLog\.lastIndex/);
    succeed('course release 1 --no-proof --yes', where);
    expect(read('next/student-kit/skeleton/log.ts'))
      .to.include(EXAMPLE).and.include('an empty log');
    expect(read('next/student-kit/skeleton/checks.ts')).to.equal(CHECKS);
  });

  it('takes over code that was changed in the kit, as the refusal says', () => {
    const file = 'skeleton/terms.ts';
    kit.write(file, `import '#solution/extra';\n${readKitFile(file)}`);
    kit.write('skeleton/extra.ts', 'export {};\n');
    const [, advice] = /^2: .*npx flotilla (.*)\n/.exec(run('course release --no-proof --yes'))!;
    expect(succeed(advice!)).to.include('terms.ts, skeleton/extra.ts. Undo them in the kit.');
    kit.write(file, readKitFile(file));
    fs.rmSync(kit.at('skeleton/extra.ts'));
    succeed('course release --no-proof --yes');
    expect(read('course/student-kit/revised/terms.ts')).to.include('#solution/extra');
    expect(read('course/student-kit/skeleton/extra.ts')).to.equal('export {};\n');
  });
});
