/**
 * Every command that runs students' code for staff refuses a weak sandbox, unless it is asked.
 *
 * Read next: harness/gradebook/commands/sandbox-options.ts.
 */
import {expect} from 'chai';
import {Command} from 'commander';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {addLabCommands} from '../../../../../harness/cli/lab-commands';
import {root} from '../../../../../harness/host/register.js';
import {samplesFolder} from '../../../../../harness/gradebook/grading/make-samples';
import {allParts} from '../../../../../harness/parts/all-parts';
import {listKitFiles, readKitFile} from '../../../../../harness/parts/kit-files';
import {removeFolder} from '../../../../../harness/system/remove-folder.js';
import {flotilla} from '../../../cli/run-flotilla';
import type {Ran} from '../../../cli/run-flotilla';
import {
  commandNames, commandOfLine, programIn, takenFrom,
} from '../../../compatibility/taken-lines';
import {casesToTest} from '../../../full-size';
import {writeFiles} from '../../../runner/submission/drawn-skeleton';
import {shortGrading} from '../../grading/short-grading';

interface CodeUse {
  readonly line: string;
  /** The first output that needs the student's code to have run. */
  readonly result: RegExp;
  /** The exit code without a secure sandbox, if it is not 2. */
  readonly refusedWith?: number;
}

const POINTS = /ada:? +[\d.]+ of 8 points/;
const QUESTION = /ada: 1 question/;
const REPLAYED = /: passed/;
const BARE_MACHINE = JSON.stringify(path.join(__dirname, '../../grading/fixtures/bare-machine.js'));
const TOKEN = '1-append-s1-v0.4.0';

/** The rows run in order, and the regrades need the grading before them. */
const USES: readonly CodeUse[] = [
  {line: 'grade class --lab 1', result: POINTS},
  {line: 'grade class --lab 1 --questions --out asked', result: POINTS},
  {
    line: 'grade attempts --lab 1 --policy policy.json --file-names {name}_{time} --out late',
    result: /Earlier submissions are graded first/,
  },
  // A platform needs a report in any case, so this is "no result".
  {line: 'grade-one class/ada --lab 1 --format json --out a.json', result: POINTS, refusedWith: 3},
  {line: 'quiz --exam class --labs 1 --questions 1', result: QUESTION},
  // A dry run still lists the files, and says why the points are unknown.
  {line: 'course grade 1 class --course raft --dry-run', result: POINTS, refusedWith: 0},
  {line: 'course grade 1 class --course raft', result: POINTS},
  {line: 'course regrade --course raft --student ada --dry-run', result: POINTS},
  {line: 'course regrade --course raft --student ada', result: POINTS},
  {line: 'course exam class --course raft --labs 1 --questions 1', result: QUESTION},
  {line: `grade replay ada ${TOKEN}`, result: REPLAYED},
  {line: `course replay ada ${TOKEN} --course raft`, result: REPLAYED},
];

const SAMPLE = USES.filter(({line}) => /^(grade attempts|grade-one|course exam)/.test(line));

/** These commands of staff start no code of a student. */
const WITHOUT_CODE = [
  'course', 'course adjust', 'course compact', 'course edit', 'course excuse', 'course extend',
  'course forget',
  'course history', 'course mark', 'course merge', 'course new', 'course release', 'course report',
  'course confirm', 'course open', 'course sheet', 'course status', 'course undo',
  'course token', 'course upload',
  'course withdraw', 'grade compact', 'grade forget', 'grade history', 'grade merge', 'grade undo',
  'gradescope', 'hand-in-times', 'handout', 'languages', 'learn', 'samples', 'similarity',
];

function staffCommands(): readonly string[] {
  const students = new Command();
  addLabCommands(students);
  for (const part of allParts()) {
    if (part.name !== 'labs' && part.name !== 'instructor') part.addCommands?.(students);
  }
  const others = commandNames(students);
  return commandNames(programIn(root)).filter(name => !others.includes(name));
}

describe('commands that run students\' code for staff', () => {
  let folder = '';
  const run = (line: string): Ran => flotilla(line.split(' '), shortGrading('append'), folder);

  function runBare(line: string): Ran {
    const short = shortGrading('append');
    const preloads = `${short['NODE_OPTIONS']} --require ${BARE_MACHINE}`;
    return flotilla(line.split(' '), {...short, NODE_OPTIONS: preloads}, folder);
  }

  before(() => {
    folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-weak-'));
    const log = readKitFile('reference/log.ts');
    writeFiles(folder, [
      ['attempts/ada_2026-10-15-10-00/log.ts', log],
      ['attempts/ada_2026-10-18-10-00/log.ts', `${log}// This came late.\n`],
      ['policy.json', '{"labs": {"1": {"due": "2026-10-16T23:59:00Z"}}}'],
    ]);
    fs.cpSync(path.join(root, 'reference'), path.join(folder, 'class/ada'), {recursive: true});
    fs.appendFileSync(path.join(folder, 'class/ada/log.ts'), '// This is no sample.\n');
    expect(run('course new raft --zone UTC').code).to.equal(0);
  });
  after(() => removeFolder(folder));

  for (const {line, result, refusedWith = 2} of casesToTest({usual: SAMPLE, full: USES})) {
    it(`run no code without a sandbox, unless they are asked to: ${line}`, () => {
      const refused = runBare(line);
      const said = refused.out + refused.err;
      expect(refused.code, said).to.equal(refusedWith);
      expect(said).to.match(/no code was run, .* Deno is not installed.* add --allow-unconfined/);
      expect(said).to.not.match(result).and.not.match(/^ +at /m);

      const {code, out, err} = runBare(`${line} --allow-unconfined`);
      expect([code, err]).to.deep.equal([0, '']);
      expect(out).to.match(result);
    });
  }

  it('need no sandbox for the samples, but for all other code of the same run', () => {
    const sample = path.join(folder, 'mixed/ada');
    fs.cpSync(path.join(samplesFolder(), 'ada-complete'), sample, {recursive: true});
    const alone = 'grade-one mixed/ada --lab 1 --format json --out sample.json';
    expect(runBare(alone).out).to.match(POINTS);
    expect(runBare(`${alone} --require-sandbox`).out).to.include('--require-sandbox: the best');
    expect(runBare('grade mixed --lab 1 --out samples').out).to.match(POINTS);
    expect(runBare(`grade replay ada ${TOKEN} --out samples`).out).to.match(REPLAYED);

    fs.cpSync(path.join(folder, 'class/ada'), path.join(folder, 'mixed/ben'), {recursive: true});
    expect(runBare('grade mixed --lab 1 --out samples').err).to.include('no code was run');
  });

  it('do not let a sample bring along the kept submissions of a course', () => {
    expect(run('course new kept --zone UTC').code).to.equal(0);
    expect(run('course grade 1 class --course kept').code).to.equal(0);
    const file = path.join(folder, 'kept/course.json');
    const settings = JSON.parse(fs.readFileSync(file, 'utf8')) as object;
    fs.writeFileSync(file, JSON.stringify({...settings, seeds: 2}));
    const sample = path.join(folder, 'sample/kim');
    fs.cpSync(path.join(samplesFolder(), 'ada-complete'), sample, {recursive: true});
    expect(runBare('course grade 1 sample --course kept').err).to.include('no code was run');
  });

  it('refuse options that contradict each other', () => {
    const {code, err} = run('grade class --lab 1 --allow-unconfined --require-sandbox');
    expect([code, err.trim().split('\n').length], err).to.deep.equal([2, 1]);
  });

  for (const {line, result} of casesToTest({usual: SAMPLE.slice(-1), full: USES})) {
    it(`accept Deno as a secure sandbox: ${line}`, () => {
      // An exam's folder can be used only once.
      for (const exam of ['exam', 'raft/exam']) removeFolder(path.join(folder, exam));
      const {code, out, err} = run(`${line} --sandbox-at-most 4 --sandbox-deno`);
      expect([code, err]).to.deep.equal([0, '']);
      expect(out).to.match(result).and.not.include('Not secure');
    });
  }

  it('all take the options of the sandbox', () => {
    const program = programIn(root);
    for (const {line} of USES) {
      const {options} = takenFrom(program, `${line} --sandbox-at-most 4 --require-sandbox`);
      expect(options, line).to.include({sandboxAtMost: '4', requireSandbox: true});
      expect(takenFrom(program, `${line} --sandbox-deno`).options).to.include({sandboxDeno: true});
      expect(takenFrom(program, `${line} --allow-unconfined`).options)
        .to.include({allowUnconfined: true});
    }
  });

  it('are all in the table, unless they are known to run no code', () => {
    const names = staffCommands();
    const tried = USES.map(({line}) => commandOfLine(line, names));
    expect(names.filter(name => !tried.includes(name))).to.have.members(WITHOUT_CODE);
  });

  it('get their sandbox only where a weak one is refused', () => {
    const finders = listKitFiles('harness')
      .filter(file => !file.startsWith('harness/grade/sandbox/'))
      .filter(file => /\bfindSandbox\(/.test(readKitFile(file)));
    // A worker's engine compares its sandbox with the one that the run began with.
    expect(finders).to.have.members(
      ['harness/gradebook/grading/sandbox-tier.ts', 'harness/gradebook/grading/worker.ts']);
  });

  it('do not include the marking of hunts, which reads stories as text', () => {
    const marker = path.join(folder, 'ran');
    const code = `require('node:fs').writeFileSync(${JSON.stringify(marker)}, '');\n`;
    writeFiles(folder, [['hunts/ada/commit.ts', code], ['hunts/ada/tests/hunt-4-1.ts', code]]);
    const {out, err} = run('hunt commit --grade hunts');
    expect(out, err).to.include('hunt-4-1.ts holds no story');
    expect(fs.existsSync(marker)).to.equal(false);
  });
});
