/**
 * Mocha, nyc and a test explorer work in a students' copy. Even the smallest copy has the warm-up.
 */
import {expect} from 'chai';
import {spawn, spawnSync} from 'node:child_process';
import type {SpawnSyncReturns} from 'node:child_process';
import {once} from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {choose} from '../../../harness/handout/choice';
import {copyFiles} from '../../../harness/handout/copy-files';
import {RECORD_FILE, releaseRecord} from '../../../harness/handout/release-record';
import {writeFiles} from '../../../harness/handout/write-copy';
import {root} from '../../../harness/host/register.js';
import {readKitFile} from '../../../harness/parts/kit-files';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {HANGS_AFTER_MS, eventually} from '../waiting';

const MOCHA = 'node_modules/mocha/bin/mocha.js';
const VOTE = 'skeleton/warm-up/vote.ts';
const UNSOLVED = readKitFile(VOTE);
const SOLVED = readKitFile('reference/warm-up/vote.ts');
const ONE_TEST = ['tests/warm-up', '--id=two-leaders'];
const OWN_TEST = `import {expect} from 'chai';
import {answer} from '#solution/warm-up/added';
describe('mine', () => { it('answers', () => { expect(answer(true)).to.equal(42); }); });
`;
const LIMITED_TESTS = `import {answer} from '#solution/warm-up/added';
it('loops', () => { answer(false); });
it('still runs', function () {
  console.log('the timeout is %d, and the answer %d', this.timeout(), answer(true));
});
`;
const ADDED = `export function answer(isAsked: boolean): number {
  if (isAsked) return 42;

  return 0;
}
`;

interface JsonReport {
  readonly tests: readonly {readonly file: string}[];
  readonly passes: readonly unknown[];
  readonly failures: readonly {readonly err: {readonly message: string; readonly stack: string}}[];
}

/** The warm-up's first function gets this code as its first line, which is line 9. */
function withCode(text: string, code: string): string {
  return text.replace(/^export function campaign.*\n/m, head => `${head}${code}\n`);
}

class Copy {
  folder = '';

  make(choice = choose('12')): void {
    // Commas and parentheses mean something in mocha's settings.
    this.folder = fs.realpathSync(fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla, mocha (1)')));
    const files = copyFiles(choice);
    writeFiles(new Map([...files, [RECORD_FILE, releaseRecord(files, new Set())]]), this.folder);
    const packages = path.join(this.folder, 'node_modules');
    fs.symlinkSync(path.join(root, 'node_modules'), packages, 'junction');
    this.write('skeleton/tests/own.test.ts', OWN_TEST);
  }

  reset(): void {
    this.write(VOTE, UNSOLVED);
    this.write('skeleton/warm-up/added.ts', ADDED);
  }

  /** A watcher never sees half a file. */
  write(file: string, text: string): void {
    const target = path.join(this.folder, file);
    fs.mkdirSync(path.dirname(target), {recursive: true});
    fs.writeFileSync(`${target}.new`, text);
    fs.renameSync(`${target}.new`, target);
  }

  /** A program that does not end by itself fails the test. */
  node(...words: string[]): SpawnSyncReturns<string> {
    const options = {cwd: this.folder, encoding: 'utf8', timeout: HANGS_AFTER_MS} as const;
    const ran = spawnSync(process.execPath, words, options);
    expect(ran.error).to.equal(undefined);
    return ran;
  }

  report(...words: string[]): JsonReport {
    return JSON.parse(this.node(MOCHA, ...words, '--reporter', 'json').stdout) as JsonReport;
  }

  foldersOf({tests}: JsonReport): readonly string[] {
    const folders = tests.map(({file}) => path.relative(this.folder, path.dirname(file)));
    return [...new Set(folders)].map(folder => folder.replaceAll(path.sep, '/'));
  }
}

describe('in a copy with only lab 12', () => {
  const copy = new Copy();
  before(() => copy.make());
  beforeEach(() => copy.reset());
  after(() => removeFolder(copy.folder));

  describe('mocha finds', () => testFiles(copy));
  describe('mocha reports', () => testReports(copy));
  describe('mocha', () => testOptions(copy));
  describe('a unit test', () => testUnitLimits(copy));
  describe('a student\'s file in a lab\'s folder', () => testFileBesideLab(copy));
  describe('mocha --watch', () => testWatch(copy));
  describe('another tool', () => testOtherTools(copy));
});

describe('in a copy with lab 1 and electives', () => {
  const copy = new Copy();
  before(() => {
    copy.make({...choose('0,1,8,9'), course: {8: {points: 5, share: 0.5}}});
    copy.reset();
  });
  after(() => removeFolder(copy.folder));

  it('bare mocha leaves out and names those that have no points and are as given', () => {
    const {stdout, stderr} = copy.node(MOCHA, '--dry-run', '--reporter', 'json');
    expect(copy.foldersOf(JSON.parse(stdout) as JsonReport))
      .to.include.members(['tests/warm-up', 'tests/1-log', 'tests/8-global-snapshots'])
      .and.not.include('tests/0-states').and.not.include('tests/9-paxos');
    expect(stderr).to.equal('Left out the electives that you have not begun: 0-states, 9-paxos. ' +
      'To run one: npx mocha tests/0-states\n');
  });

  it('a test explorer lists them all', () => {
    const {stdout, stderr} = copy.node(path.join(__dirname, 'test-explorer.js'), 'no such title');
    expect((JSON.parse(stdout) as {labs: string[]}).labs.join()).to.include('Lab 9');
    expect(stderr).to.equal('');
  });

  it('bare mocha runs those in which a file was changed or added', () => {
    copy.write('skeleton/paxos/paxos.ts', `${readKitFile('skeleton/paxos/paxos.ts')}// Begun.\n`);
    copy.write('skeleton/states/added.ts', '');
    expect(copy.foldersOf(copy.report('--dry-run')))
      .to.include.members(['tests/0-states', 'tests/9-paxos']);
  });

  it('"type": "module" gets one line from the launcher and from mocha', () => {
    const text = fs.readFileSync(path.join(copy.folder, 'package.json'), 'utf8');
    copy.write('package.json', text.replace('{', '{"type": "module",'));
    const runs = [copy.node('harness/cli/flotilla.js', 'test'), copy.node(MOCHA)];
    copy.write('package.json', text);
    for (const {status, stdout, stderr} of runs) {
      expect(stdout + stderr).to.match(/^flotilla: take "type": "module" out of package.json.*\n$/);
      expect(status).to.equal(2);
    }
  });
});

function testFileBesideLab(copy: Copy): void {
  const file = 'tests/12-own-raft/mine.test.ts';
  afterEach(() => fs.rmSync(path.join(copy.folder, file)));

  for (const [mistake, source] of Object.entries({
    'a syntax error': 'it("a", () => { let = ; });',
    'a missing neighbour': 'import {x} from "./gone"; it("a", () => x());',
    'a missing file of the solution': 'import {x} from "#solution/gone"; it("a", () => x());',
  })) {
    it(`fails with its line if it has ${mistake}`, () => {
      copy.write(file, `\n${source}`);
      const {status, stdout, stderr} = copy.node('harness/cli/flotilla.js', 'test', file);

      expect(stdout + stderr).to.include(`${file}:2`).and.not.include('harness/');
      expect(status).to.equal(1);
    });
  }

  for (const [code, cure] of [
    ['import.meta.dirname', 'use `__dirname`'], ['await 1', 'must be inside an async function'],
  ] as const) {
    it(`says what to write in place of ${code}, also under mocha`, () => {
      copy.write(file, `import {it} from 'mocha';\nconst a = ${code};\nit('a', () => a);`);
      for (const command of [['harness/cli/flotilla.js', 'test'], [MOCHA]]) {
        const {status, stdout, stderr} = copy.node(...command, file);
        expect((stdout + stderr).replace(/\s+/g, ' ')).to.include(cure).and.include('.test.ts:2');
        expect(status).to.equal(1);
      }
    });
  }
}

function testFiles(copy: Copy): void {
  it('all labs and the student\'s own tests', () => {
    expect(copy.foldersOf(copy.report('--dry-run')))
      .to.deep.equal(['tests/warm-up', 'tests/12-own-raft', 'skeleton/tests']);
  });

  it('only the tests below a folder, without fixtures and helpers', () => {
    const broken = 'throw new Error("loaded");';
    copy.write('extra/deep/deep.spec.ts', 'it("runs", (): void => {});');
    copy.write('extra/deep/helper.ts', broken);
    copy.write('extra/fixtures/old.spec.ts', broken);
    expect(copy.foldersOf(copy.report('./extra/'))).to.deep.equal(['extra/deep']);
  });

  it('only the file that is named', () => {
    expect(copy.report('skeleton/tests/own.test.ts').tests).to.have.length(1);
  });
}

function testReports(copy: Copy): void {
  it('the explanation, the replay command and the test\'s line, in a few kilobytes', () => {
    const {failures} = copy.report('tests/warm-up');
    const {message, stack} = failures[0]!.err;

    expect(failures).to.have.length(5);
    expect(message).to.include('S1 and S3 are both leaders').and.include('npx flotilla replay');
    expect(stack).to.include('The last steps').and.include('Hint');
    expect(stack).to.match(/\n +at the test \(tests.warm-up.01-two-leaders\.spec\.ts:14:\d+\)$/);
    expect(JSON.stringify(failures[0])).to.have.length.below(5_000);
  });

  it('the student\'s line that threw, and the prints apart from the report', () => {
    copy.write(VOTE, withCode(SOLVED, 'console.log("here I am"); throw new Error("no");'));
    const {stdout, stderr} = copy.node(MOCHA, ...ONE_TEST, '--reporter', 'json');

    expect((JSON.parse(stdout) as JsonReport).failures[0]?.err.stack)
      .to.match(/\n +at \S*campaign \(skeleton.warm-up.vote\.ts:9:1\)\n/);
    expect(stderr).to.include('here I am');
  });

  it('a function that is not written yet', () => {
    const {failures} = copy.report('tests/12-own-raft/a-01-leaders.spec.ts', '--bail');

    expect(failures).to.have.length(1);
    expect(failures[0]?.err.stack).to.include('createServer() is not written yet')
      .and.include('labs/12-own-raft/')
      .and.match(/at createServer \(skeleton.own-raft.raft\.ts:\d+:1\)/);
  });
}

function testOptions(copy: Copy): void {
  it('runs one step of another subject', () => {
    copy.write('other/warm-up/vote.ts', SOLVED);
    const {tests, passes} = copy.report('tests/warm-up', '--subject=other', '--step=2');
    expect([tests.length, passes.length]).to.deep.equal([2, 2]);
  });

  it('passes the subject and the seed on to its workers', () => {
    copy.write('broken/warm-up/vote.ts', UNSOLVED);
    copy.write('broken/warm-up/added.ts', ADDED.replace('42', '41'));
    const files = ['tests/warm-up/01-two-leaders.spec.ts', 'skeleton/tests'];
    const {failures} = copy.report(...files, '--subject=broken', '--seed=2', '-p', '--jobs', '2');

    expect(failures.map(({err}) => err.message).join('\n'))
      .to.match(/replay warm-up-two-leaders-s2-\S+ --subject broken/)
      .and.include('expected 41 to equal 42');
  });

  for (const [option, reason] of [['--verbose', 'mocha has no'], ['--id=nope', 'no lab test']]) {
    it(`refuses ${option} in one line`, () => {
      const {status, stdout, stderr} = copy.node(MOCHA, 'tests/warm-up', option!);
      expect(stdout + stderr).to.match(/^flotilla: .*\n$/).and.include(reason);
      expect(status).to.equal(2);
    });
  }
}

function testUnitLimits(copy: Copy): void {
  const file = 'skeleton/limits/limits.test.ts';
  const commands = {
    'mocha': [MOCHA],
    'nyc': ['node_modules/nyc/bin/nyc.js', process.execPath, MOCHA],
    'flotilla run': ['harness/cli/flotilla.js', 'run'],
    'flotilla test': ['harness/cli/flotilla.js', 'test'],
  };
  before(() => copy.write(file, LIMITED_TESTS));
  after(() => removeFolder(path.join(copy.folder, path.dirname(file))));

  for (const [name, words] of Object.entries(commands)) {
    it(`names the line of an endless loop, and has a short timeout, under ${name}`, () => {
      copy.write('skeleton/warm-up/added.ts', ADDED.replace('return 0;', 'while (!isAsked);'));
      const {stdout} = copy.node(...words, file);

      expect(stdout).to.match(/does not end: .*\n +at answer \(\S*added\.ts:4:\d+\)/);
      expect(stdout).to.include('the timeout is 10000, and the answer 42');
    });
  }
}

function testWatch(copy: Copy): void {
  it('runs the new code after each save, also after a syntax error', async () => {
    const words = [MOCHA, ...ONE_TEST, 'skeleton/tests', '--watch', '--reporter', 'dot'];
    const mocha = spawn(process.execPath, words, {cwd: copy.folder});
    let text = '';
    for (const stream of [mocha.stdout, mocha.stderr]) stream.on('data', data => { text += data; });
    const expectAfter = async (save: () => void, wanted: RegExp): Promise<void> => {
      text = '';
      // The watcher drops a save that follows another too closely, so the save is repeated.
      await eventually(`mocha prints ${wanted}`, () => {
        if (text === '') save();
        return wanted.test(text);
      }, {everyMs: 200, explain: () => text});
    };
    const saving = (file: string, code: string) => (): void => copy.write(file, code);
    const added = 'skeleton/warm-up/added.ts';
    try {
      await expectAfter(() => undefined, /both leaders[^]*waiting/);
      await expectAfter(saving(VOTE, SOLVED), /2 passing[^]*waiting/);
      await expectAfter(saving(VOTE, withCode(SOLVED, 'throw new Error();')), /threw[^]*waiting/);
      const broken = 'skeleton/tests/zz.test.ts';
      await expectAfter(saving(broken, 'let ('), /error TS/);
      await expectAfter(saving(added, ADDED.replace('42', '41')), /error TS/);
      await expectAfter(saving(broken, ''), /expected 41 to equal 42/);
    } finally {
      mocha.kill();
      await once(mocha, 'close');
    }
  });
}

function testOtherTools(copy: Copy): void {
  it('nyc shows only the solution, with its added files and their right lines', () => {
    copy.write(VOTE, SOLVED);
    const nyc = ['node_modules/nyc/bin/nyc.js', process.execPath];
    const {stdout} = copy.node(...nyc, MOCHA, ...ONE_TEST, 'skeleton/tests');
    const rows = [...stdout.matchAll(/^ +(\S+\.[jt]s) .*\| ([\d,-]*) *$/gm)];

    expect(rows.map(([, file, lines]) => `${file} ${lines}`))
      .to.deep.equal(['added.ts 4', 'vote.ts 9']);
  });

  it('a test explorer lists the labs, and runs one test', () => {
    const {stdout} = copy.node(path.join(__dirname, 'test-explorer.js'), 'one candidate wins');
    const {labs, stacks, count, importedFiles} = JSON.parse(stdout) as
      {labs: string[]; stacks: string[]; count: number; importedFiles: string[]};

    expect(importedFiles).to.deep.equal([]);
    expect(labs).to.include.members(['Warm-up', 'Lab 12a · own-election', 'mine']);
    expect(count).to.equal(1);
    expect(stacks[0]).to.include('The last steps').and.include('01-two-leaders.spec.ts:14:');
  });

  it('flotilla test --reporter prints only the report, and still fails on a type error', () => {
    copy.write(VOTE, withCode(SOLVED, 'const wrong: number = "x"; console.log("here", wrong);'));
    const {status, stdout, stderr} = copy.node('harness/cli/flotilla.js', 'test', 'warm-up',
      '--step', '2', '--reporter', 'xunit', '--reporter-option', 'suiteName=Mine');

    expect(stdout).to.match(/^<testsuite name="Mine" tests="2" [^]*<\/testsuite>\n$/);
    expect(stderr).to.include('1 type error').and.include('Your code printed in 2 tests');
    expect(status).to.equal(1);
  });
}
