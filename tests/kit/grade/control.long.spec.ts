/** A grader whose sandbox is broken gives nobody a grade. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {readKitFile} from '../../../harness/parts/kit-files';
import {listFilesDeep} from '../../../harness/system/folder-entries';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {makeTemporaryFolder} from '../../../harness/system/temporary-folder';
import {writeFilesInto} from '../../../harness/system/write-files';
import {flotilla} from '../cli/run-flotilla';
import type {Ran} from '../cli/run-flotilla';
import {casesToTest} from '../full-size';

const PRELOADED = path.join(__dirname, '../gradebook/grading/fixtures/broken-sandbox.js');
const NODE_OPTIONS = `--require ${JSON.stringify(PRELOADED)}`;
const NO_PROGRAM = 'the servers\' program is missing';
const FAILS = 'the kit\'s own solution fails the test 1-empty';
const NO_START = 'the servers\' process ended at its start (code ';
const NO_FILE = 'Error: Cannot find module \'/nowhere.js\'';
const ALWAYS_REFERENCE = 'the reference runs in place of the submission';
const PROBLEMS_BY_BREAK = {
  [NO_PROGRAM]: NO_START,
  'the compiler is missing': `the compiler ended without an answer (code 1): ${NO_FILE}`,
  'a path is spelt in two ways': `${FAILS} (Your code imports '../../host/guest'`,
  [ALWAYS_REFERENCE]: 'the untouched skeleton passes',
  'the type checker finds no declarations': 'the kit\'s own solution gets a type error',
};
const WHOLE_CONTROL = {CONTROL_TEST: undefined};

describe('the grader\'s control', () => {
  let folder = '';
  const at = (name: string): string => path.join(folder, name);
  /** The control reports only its first failure, so most runs need only its first test. */
  const run = (words: string, variables: NodeJS.ProcessEnv = {}): Ran =>
    flotilla(words.split(' '), {CONTROL_TEST: 'empty', ...variables, NODE_OPTIONS}, folder);
  const GRADE = 'grade class --lab 1 --jobs 1 --out results --plain';

  beforeEach(() => {
    folder = makeTemporaryFolder('flotilla-control-');
    writeFilesInto(folder, [
      ['class/s1/log.ts', readKitFile('reference/log.ts')],
      ['class.csv', 'id,name,email\ns1,Ada Lovelace,\n'],
    ]);
  });
  afterEach(() => removeFolder(folder));

  function expectStopped({code, out, err}: Ran, problem: string): void {
    expect(err.trim().split('\n')).to.have.length(1);
    expect(err).to.include(
      `nobody was graded, because the grader does not work on this machine: ${problem}`);
    expect(out).not.to.include('points');
    expect(code).to.equal(1);
  }

  // The course and grade-one below get the first break in the usual run too.
  const breaks = Object.entries(PROBLEMS_BY_BREAK);
  for (const [BREAK, problem] of casesToTest({usual: breaks.slice(1), full: breaks})) {
    it(`stops grade before it writes anything if ${BREAK}`, () => {
      // The skeleton is judged by all tests of the control together.
      const extent = BREAK === ALWAYS_REFERENCE ? WHOLE_CONTROL : {};
      expectStopped(run(GRADE, {BREAK, ...extent}), problem);
      expect(fs.readdirSync(at('results'))).to.deep.equal([]);
    });
  }

  it('stops a course before it records anything, even its class list', () => {
    run('course new course --zone UTC --students class.csv');
    const files = listFilesDeep(at('course'));
    const variables = {BREAK: NO_PROGRAM, ...WHOLE_CONTROL};
    const stopped = run('course grade 1 class --course course', variables);
    expectStopped(stopped, NO_START);
    expect(stopped.err).to.include('/nowhere.js');
    expect(listFilesDeep(at('course'))).to.deep.equal(files);
  });

  it('reports a kind of process that cannot start, although another could take its place', () => {
    const BREAK = 'only a process without a watchdog gets an unknown flag';
    expectStopped(run(GRADE, {BREAK, CONTROL_TEST: 'own-tests'}), NO_START);
  });

  it('stops in the same way if the sandbox cannot be built', () => {
    expectStopped(
      run(GRADE, {BREAK: 'a file for the sandbox is missing'}), 'its sandbox cannot be set up');
  });

  it('tries the reference on a test whose error has no place in the student\'s files', () => {
    const {code, out} = run(GRADE, {BREAK: 'the program of one test is empty', BREAK_FROM: 's1'});
    expect(out).to.match(/not graded: .* fails the test 1-any-number \(.*boot is not a function/);
    expect(code).to.equal(1);
  });

  it('makes grade-one report an error of the grader, and no test', () => {
    const {code, out} =
      run('grade-one class/s1 --lab 1 --format gradescope --out one.json', {BREAK: NO_PROGRAM});
    expect(out).to.include(`Stopped: the grader does not work on this machine: ${NO_START}`);
    expect(code).to.equal(3);
    const report = JSON.parse(fs.readFileSync(at('one.json'), 'utf8')) as Record<string, unknown>;
    expect(report['tests']).to.deep.equal([]);
    expect(report['output']).to.include('not your fault');
  });

  it('notices a sandbox that breaks during the run, and leaves the grade to the next', () => {
    const broken = run(GRADE, {BREAK: NO_PROGRAM, BREAK_FROM: 's1'});
    expect(broken.out).to.include('not graded: the grader does not work on this machine');
    expect(broken.code).to.equal(1);
    expect(run(GRADE).out).to.include('s1  5.6 of 8 points');

    // A run that starts no student's code has no control.
    const repeated = run(GRADE, {BREAK: NO_PROGRAM});
    expect(repeated.out).to.include('graded before, unchanged');
    expect(repeated.code).to.equal(0);

    // The verdicts are cached by now, but those of the control never are.
    writeFilesInto(folder, [['class/s2/log.ts', readKitFile('reference/log.ts')]]);
    expectStopped(run(GRADE, {BREAK: NO_PROGRAM}), NO_START);
  });
});
