/** A run exits with 0 only if every chosen test has passed, or is reported as left out. */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {ProgressStore} from '../../../../harness/runner/progress-store';
import {findSubject} from '../../../../harness/scenario/subject';
import {copyOf, edit, flotilla} from '../../cli/run-flotilla';
import type {Ran} from '../../cli/run-flotilla';

const SCENARIOS = 'tests/4-commit/01-counting.spec.ts';
const FAILING = 'it("fails", () => { throw new Error("no"); });';

/** Each of these files would let mocha alone exit with 0. */
const ESCAPES = [
  {
    does: 'exits in a test',
    source: 'it("leaves", () => {\n process.exit(0); }); it("b", () => {});',
    told: 'own.test.ts:2 ended the process during the test "leaves", and left 2 tests unfinished',
  },
  {
    does: 'exits while it loads', source: `${FAILING}\nprocess.exit(0);`,
    told: 'own.test.ts:2 ended the process before the first test',
  },
  {
    does: 'exits in a hook', source: `${FAILING} after(() => process.exit(0));`,
    told: 'ended the process during the "after all" hook',
  },
  {
    does: 'exits in a timer',
    source: 'it("waits", done => { setTimeout(() => process.exit(0), 1); });',
    told: 'ended the process during the test "waits"',
  },
  {
    does: 'empties the later suites',
    source: `it("a", function () { this.test!.parent!.suites = []; });
      describe("later", () => { ${FAILING} });`,
    told: '1 test did not run, because a test or a hook has changed mocha\'s suites',
  },
];

function mocha(...words: readonly string[]): Ran {
  const program = path.join(root, 'node_modules/mocha/bin/mocha.js');
  const {status, stdout, stderr} =
    spawnSync(process.execPath, [program, ...words], {cwd: root, encoding: 'utf8'});
  return {code: status, out: stdout, err: stderr};
}

describe('the verdict of a run', () => {
  let mine: ReturnType<typeof copyOf>;
  beforeEach(() => { mine = copyOf('reference'); });
  afterEach(() => mine.clean());

  const test = (words: readonly string[], env = {}): Ran =>
    flotilla(['test', ...words, '--subject', mine.path], env);
  const commands = {
    test: (...files: string[]) => test(files),
    run: (file: string) => flotilla(['run', file]),
    mocha: (...files: string[]) => mocha(...files, `--subject=${mine.path}`),
  };
  function write(source: string, name = 'own.test.ts'): string {
    const file = path.join(mine.path, 'tests', name);
    fs.writeFileSync(file, source);
    return file;
  }
  function breakCommit(): void {
    edit(mine.path, 'commit.ts', 'Math.min(leaderCommit, lastNewIndex)', 'leaderCommit');
  }

  for (const [name, start] of Object.entries(commands)) {
    for (const {does, source, told} of ESCAPES) {
      it(`is a failure under ${name} if a file ${does}`, () => {
        const {code, out, err} = start(write(source));

        expect((out + err).replace(/\s+/g, ' ')).to.include(told);
        expect(code).to.equal(1);
      });
    }
  }

  it('is a failure if a test waits for ever, whatever exit code it has set', () => {
    const {code, err} = commands.mocha(write(`it("hangs", function () {
      this.timeout(0);
      setImmediate(() => this.test!.clearTimeout());
      process.exitCode = 0;
      return new Promise(() => undefined);
    });`));

    expect(err).to.include('the process ended during the test "hangs"');
    expect(code).to.equal(1);
  });

  it('stays a failure under run if the exit code is reset afterwards', () => {
    const file = write(`${FAILING} process.on("exit", () => { process.exitCode = 0; });`);

    expect(commands.run(file).code).to.equal(1);
  });

  it('is kept under mocha if a teardown in JavaScript exits with 0', () => {
    const teardown = write('exports.mochaGlobalTeardown = () => process.exit(0);', 'teardown.js');
    const runWith = (source: string): Ran => commands.mocha(write(source), '--require', teardown);

    expect(runWith(FAILING).code).to.equal(1);
    expect(runWith('it("passes", () => {});').code).to.equal(0);
  });

  it('is a failure if a file of `mine` exits while it loads', () => {
    write('process.exit(0);', 'own.spec.ts');
    const {code, err} = test(['mine']);

    expect(err).to.include('own.spec.ts:1 ended the process before the first test');
    expect(code).to.equal(1);
  });

  it('counts a retried test and a skipped suite as reported', () => {
    const {code, out} = commands.test(write(`let tries = 0;
      it("retries", function () { this.retries(1); if (tries++ === 0) throw new Error("no"); });
      describe("off", () => { before(function () { this.skip(); }); ${FAILING} });`));

    expect(out).to.match(/\n1 passed, 0 failed, 1 skipped\n$/);
    expect(code).to.equal(0);
  });

  it('counts the scenarios that a failed root hook has kept from running', () => {
    const file = write('before(() => { throw new Error("no"); });');
    const {code, out} = commands.test(SCENARIOS, file);

    expect(out).to.match(/\d+ tests did not run, because a unit test or a hook has stopped/);
    expect(code).to.equal(1);
  });

  describe('with .only', () => {
    it('narrows a run of unit tests, before --grep does', () => {
      const file = write(`it.only("one", () => {}); it.only("two", () => {}); ${FAILING}`);

      expect(test([file]).out).to.match(/\n2 passed, 0 failed\n$/);
      expect(test([file, '--grep', 'two']).out).to.match(/\n1 passed, 0 failed\n$/);
    });

    for (const name of ['test', 'mocha'] as const) {
      it(`drops no scenario under ${name}, and is named once`, () => {
        // Unwritten code fails the scenarios too, and needs no diagnosis.
        fs.copyFileSync(path.join(root, 'skeleton/commit.ts'), path.join(mine.path, 'commit.ts'));
        const file = write('describe.only("focus", () => { it("passes", () => {}); });');
        const {code, err} = commands[name]('tests/4-commit', file);

        expect(err.match(/\.only is ignored.*"focus" in .*own\.test\.ts/g)).to.have.length(1);
        expect(code).not.to.equal(0);
      });
    }
  });

  describe('with --bail', () => {
    const readRecords = (): readonly string[] => {
      const {records} = new ProgressStore(findSubject(mine.path)).load();
      return [...records.values()].flatMap(({tests}) => tests)
        .map(({name, verdict, order}) => `${name} ${verdict} in run ${order}`);
    };

    it('explains the first failure, and keeps the records of the tests after it', () => {
      test(['commit']);
      const before = readRecords();
      breakCommit();
      const {code, out} = test(['commit', '--bail']);

      const [, passed, leftOut] = /\n(\d+) passed, 1 failed, (\d+) skipped\n$/.exec(out) ?? [];
      expect(out).to.include(`${leftOut} tests did not run, because --bail stops`);
      expect(out).to.include('Problem 1').and.include('learnCommitIndex');
      expect(out).to.not.match(/\d of [\d.]+ points/);
      expect(readRecords().filter(record => !before.includes(record)))
        .to.have.length(Number(passed) + 1);
      expect(code).to.equal(1);
    });

    it('takes the option that npm has kept, with another reporter too', () => {
      const file = write(FAILING + FAILING);
      const {out} = test([file, '--reporter', 'json'], {npm_config_bail: 'true'});

      expect((JSON.parse(out) as {failures: unknown[]}).failures).to.have.length(1);
    });

    it('still works under mocha', () => {
      expect(commands.mocha(write(FAILING + FAILING), '--bail').out).to.include('1 failing');
    });
  });
});
