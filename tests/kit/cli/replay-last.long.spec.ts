/**
 * `flotilla replay last` after each way in which a run can end, and replays under a debugger.
 */
import {spawn} from 'node:child_process';
import {once} from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import {expect} from 'chai';
import {root} from '../../../harness/host/register.js';
import {copyOf, edit, flotilla, program} from './run-flotilla';
import type {Ran} from './run-flotilla';

/** Commands that the kit's tests start would otherwise leave no note. */
const AS_STUDENT = {FLOTILLA_TESTED_KIT: ''};
const DEBUGGER = `--require ${JSON.stringify(path.join(__dirname, 'counting-debugger.js'))}`;
const OWN_VOTE = 'state.votesGranted = new Set([self]);';
const FREE_VOTE = 'const isFree = state.votedFor === null || state.votedFor === candidateId;';
const STANDS_AGAIN = ['election', '--id', 'direct-stands-again'];

describe('flotilla replay last', () => {
  let mine: ReturnType<typeof copyOf>;

  function run(...words: readonly string[]): Ran {
    return flotilla([...words, '--subject', mine.path], AS_STUDENT);
  }

  function debug(word: string): Ran {
    return flotilla(['replay', word, '--subject', mine.path], {NODE_OPTIONS: DEBUGGER});
  }

  function writeUnitTests(text: string): string {
    const file = path.join(mine.path, 'tests/sums.test.ts');
    fs.writeFileSync(file, text);
    return file;
  }

  /** Only a cluster with an even number of servers shows this mistake. */
  function countHalfAsMajority(): void {
    edit(mine.path, 'commit.ts', '(servers.length / 2)', '((servers.length - 1) / 2)');
  }

  beforeEach(() => {
    mine = copyOf('reference');
  });

  afterEach(() => mine.clean());

  it('knows no run of another subject, and none that the kit\'s tests have made', () => {
    const other = copyOf('reference');
    flotilla(['test', ...STANDS_AGAIN, '--subject', other.path], AS_STUDENT);
    other.clean();
    flotilla(['test', ...STANDS_AGAIN, '--subject', mine.path]);

    const {code, err} = run('replay', 'last');

    expect(err).to.match(/^flotilla: .* mine\/ has not been tested yet\. To test it: .*\n$/);
    expect(code).to.equal(2);
  });

  it('shows a direct test\'s call, stops once in it, and forgets it after a pass', () => {
    const wrong = 'debugger; state.votesGranted.add(self);';
    edit(mine.path, 'election.ts', OWN_VOTE, wrong);
    expect(run('test', 'election step 2').code).to.equal(1);

    const failed = debug('last');
    expect(failed.out).to.match(/Call +becomeCandidate\(server\)\n +Expected +votesGranted/);
    expect(failed.out).to.not.match(/story|passedCase|direct test/);
    expect(failed.err).to.include('Stops: 1\n');
    expect(failed.code).to.equal(1);

    edit(mine.path, 'election.ts', wrong, OWN_VOTE);
    const fixed = run('replay', 'last');
    expect(fixed.out).to.match(/Case 1 of 1 passes\.\n +State [^]+Call +becomeCandidate\(server\)/);
    expect(fixed.code).to.equal(0);

    run('test', ...STANDS_AGAIN);
    expect(run('replay', 'last')).to.include(
      {code: 0, out: 'The last run passed, so there is no failure to replay.\n'});
  });

  it('begins with the case that failed', () => {
    countHalfAsMajority();
    edit(mine.path, 'commit.ts', 'replicated.sort(', 'debugger; replicated.sort(');
    run('test', 'commit', '--id', 'direct-majority');

    const {out, err} = debug('last');

    expect(out).to.match(/^Case (?!1 )\d+ of \d+ fails\.$/m);
    expect(err).to.include('Stops: 1\n');
  });

  it('replays the shrunk story, or the whole run once that file is gone', () => {
    edit(mine.path, 'election.ts', FREE_VOTE, 'const isFree = true;');
    const tested = run('test', 'election', '--id', 'random-five', '--seeds', '101-140');
    const [story] = /traces\/\S+\.story/.exec(tested.out)!;

    const shrunk = run('replay', 'last');
    fs.rmSync(path.join(root, story));
    const whole = debug('last');

    expect(shrunk.out).to.include(`The last failure, shrunk to a few steps: ${story}\n`);
    expect(whole.out).to.match(/^Replay +npx flotilla replay 5-random-five-s1\d\d-/m);
    expect([shrunk.code, whole.code]).to.deep.equal([1, 1]);
    // Shrinking would stop at a breakpoint hundreds of times.
    expect(whole.out).to.not.include('.story');
  });

  it('notes a run with another reporter too', () => {
    edit(mine.path, 'election.ts', OWN_VOTE, 'state.votesGranted.add(self);');
    run('test', ...STANDS_AGAIN, '--reporter', 'dot');

    expect(run('replay', 'last').out).to.include('Case 1 of 1 fails.');
  });

  it('runs only the unit test that failed, as often as it is asked', () => {
    const file = writeUnitTests(`describe('sums', () => {
      it('adds', () => { debugger; });
      it('carries', () => { debugger; if (9 + 1 !== Number(11)) throw new Error('no carry'); });
    });`);
    run('test', file);

    const failed = debug('last');
    expect(failed.out).to.include('no carry');
    expect(failed.err).to.include('Stops: 1\n');
    expect(failed.code).to.equal(1);

    edit(mine.path, 'tests/sums.test.ts', '11', '10');
    expect(run('replay', 'last').out).to.include('1 passed, 0 failed');
    fs.rmSync(file);
    expect(run('replay', 'last').err).to.include('sums.test.ts, which is gone');
  });

  it('repeats a hook that failed, and a file of tests that did not load', () => {
    const file = writeUnitTests(`describe('sums', () => {
      before(() => { throw new Error('no abacus'); });
      it('adds', () => undefined);
    });`);
    run('test', file);
    expect(run('replay', 'last').out).to.include('no abacus');

    writeUnitTests('throw new Error(\'no beads\');');
    run('test', file);
    const {code, err} = run('replay', 'last');
    expect(err).to.include('could not be loaded').and.include('no beads');
    expect(code).to.equal(1);
  });

  it('repeats every test that ran before a failing after()', () => {
    run('test', writeUnitTests(`let isLost = false;
      after(() => { if (isLost) throw new Error('no abacus'); });
      it('loses it', () => { isLost = true; });
      it('adds', () => undefined);`));

    const {code, out} = run('replay', 'last');

    expect(out).to.include('no abacus');
    expect(code).to.equal(1);
  });

  it('says that a test has cut the last run short', () => {
    run('test', writeUnitTests('it(\'exits\', () => process.exit(0));'));

    const {code, out} = run('replay', 'last');

    expect(out).to.include('The last run ended early');
    expect(code).to.equal(1);
  });

  it('knows a step\'s early problem, although the reader has closed the pipe', async () => {
    edit(mine.path, 'commit.ts', '=== state.currentTerm', '!== state.currentTerm');
    const words = ['test', 'commit', '--step', '3', '--subject', mine.path];
    const env = {...process.env, ...AS_STUDENT};
    const child = spawn(process.execPath, [program, ...words], {cwd: root, env});
    let text = '';
    child.stdout.on('data', (chunk: Buffer) => {
      text += chunk.toString();
      if (text.includes('Problem 1')) child.stdout.destroy();
    });
    await once(child, 'close');

    expect(run('replay', 'last').out).to.include('The last failure: advanceCommitIndex');
  });

  it('names code that does not load', () => {
    edit(mine.path, 'election.ts', OWN_VOTE, `${OWN_VOTE} }`);
    run('test', ...STANDS_AGAIN);

    const {code, out} = run('replay', 'last');

    expect(out).to.include('In the last run, your code did not load.').and.include('election.ts:');
    expect(code).to.equal(1);
  });

  it('names a function that is not written yet', () => {
    fs.copyFileSync(path.join(root, 'skeleton/election.ts'), path.join(mine.path, 'election.ts'));
    run('test', ...STANDS_AGAIN);

    const {code, out} = run('replay', 'last');

    expect(out).to.include('No test failed').and.include('becomeCandidate() is not written yet');
    expect(code).to.equal(1);
  });

  it('does not say that a run with a type error passed', () => {
    edit(mine.path, 'election.ts', OWN_VOTE, `${OWN_VOTE} const count: number = 'one';`);
    run('test', ...STANDS_AGAIN);

    const {code, out} = run('replay', 'last');

    expect(out).to.match(/It found a type error:\n\S*election\.ts:\d+: /);
    expect(code).to.equal(1);
  });

  it('replays the earlier step that a passing run found broken', () => {
    run('test', 'commit', 'step', '2');
    countHalfAsMajority();
    expect(run('test', 'election', 'step', '2').out).to.include('0 failed');

    const {code, out} = run('replay', 'last');

    expect(out).to.include('but an earlier step is broken').and.include('advanceCommitIndex');
    expect(code).to.equal(1);
  });

  it('sends the student to an earlier lab that failed too', () => {
    edit(mine.path, 'election.ts', 'state.votesGranted.add(from);', '');
    run('test', 'timing', '--id', 'initial-election');

    expect(run('replay', 'last').out).to.match(/lab 5 failed too\. Fix it first: .* test 5 /);
  });

  it('runs the program that the last run of lab 12 named', () => {
    fs.writeFileSync(path.join(mine.path, 'own-raft/silent.js'), `
      require('node:readline').createInterface({input: process.stdin}).on('line', line => {
        const idle = {effects: [], state: {term: 0, isLeader: false}};
        console.log(JSON.stringify(JSON.parse(line).type === 'hello' ? {protocol: 1} : idle));
      });`);
    const tested = run('test', '12', '--id', 'alone', '--program', 'node silent.js');
    expect(tested.code, tested.err).to.equal(1);

    const {code, out} = run('replay', 'last');

    expect(out).to.include('Subject: node silent.js\n');
    expect(code).to.equal(1);
  });
});

describe('the editor\'s launch configurations', () => {
  const text = fs.readFileSync(path.join(root, '.vscode/launch.json'), 'utf8');
  const {configurations} = JSON.parse(text) as {
    readonly configurations: readonly {readonly args: string[]; readonly skipFiles: string[]}[];
  };

  it('begin with one that replays the last failure, and asks nothing', () => {
    expect(configurations[0]!.args).to.deep.equal(['replay', 'last', '--subject', 'skeleton']);
  });

  it('all step over the harness and the tests', () => {
    const patterns = ['harness', 'tests'].map(folder => `\${workspaceFolder}/${folder}/**`);
    for (const {skipFiles} of configurations) expect(skipFiles).to.include.members(patterns);
  });
});
