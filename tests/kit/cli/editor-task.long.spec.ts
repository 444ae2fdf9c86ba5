/** The editor's build task, read with its own patterns: a marker comes, and goes after the fix. */
import {expect} from 'chai';
import {spawn} from 'node:child_process';
import type {ChildProcess} from 'node:child_process';
import {once} from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import readline from 'node:readline';
import {stripVTControlCharacters} from 'node:util';
import {root} from '../../../harness/host/register.js';
import {copyOf, edit, flotilla} from './run-flotilla';

interface Task {
  readonly args: readonly string[];
  readonly problemMatcher: {
    readonly pattern: {readonly regexp: string};
    readonly background: {readonly beginsPattern: string; readonly endsPattern: string};
  };
}

const APPEND = 'append(entry: LogEntry): number {';
const SLIP = `${APPEND} if (entry) throw new Error('a slip');`;
/** The seed keeps a watch from moving on through all labs. */
const TESTS = ['log', '--grep', 'a log that grows', '--seed', '1'];
const tasksText = fs.readFileSync(path.join(root, '.vscode/tasks.json'), 'utf8');
const [task] = (JSON.parse(tasksText) as {readonly tasks: readonly [Task]}).tasks;
const {pattern, background} = task.problemMatcher;

/** Each marker is its file, line, severity and text. */
function readMarkers(lines: readonly string[]): readonly (readonly string[])[] {
  return lines.map(line => new RegExp(pattern.regexp).exec(line)?.slice(1))
    .filter(marker => marker !== undefined);
}

describe('a mistake in a folder with a space in its name', () => {
  let mine: ReturnType<typeof copyOf>;
  let folder: string;
  let child: ChildProcess | undefined;

  beforeEach(() => {
    mine = copyOf('reference');
    folder = `${mine.path} too`;
    fs.renameSync(mine.path, folder);
    edit(folder, 'log.ts', APPEND, SLIP);
  });
  afterEach(async () => {
    if (child?.kill() === true) await once(child, 'close');
    child = undefined;
    mine.clean();
  });

  function expectMarker(lines: readonly string[]): void {
    const markers = readMarkers(lines);
    expect(markers).to.have.length(1);
    const [file = '', line, severity, claim] = markers[0]!;
    const code = fs.readFileSync(path.resolve(root, file), 'utf8').split('\n')[Number(line) - 1];
    expect(code).to.include(SLIP);
    expect(severity).to.equal('error');
    expect(claim).to.include('RaftLog threw Error in append');
  }

  /** @returns a function that waits for the lines of the next run. */
  function startTask(
    nodeOptions: readonly string[], {tests = TESTS, LINES = '24'} = {},
  ): () => Promise<readonly string[]> {
    const words = [...nodeOptions, ...task.args, ...tests, '--subject', folder];
    const proxies = {CODESPACE_NAME: '', VSCODE_PROXY_URI: '', JUPYTERHUB_SERVICE_PREFIX: ''};
    child = spawn(process.execPath, words, {cwd: root, env: {...process.env, ...proxies, LINES}});
    const printed = readline.createInterface(child.stdout!)[Symbol.asyncIterator]();
    return async (): Promise<readonly string[]> => {
      const lines: string[] = [];
      while (!new RegExp(background.endsPattern).test(lines.at(-1) ?? '')) {
        const next = await printed.next();
        if (next.done === true) throw new Error(`the watch has ended:\n${lines.join('\n')}`);
        lines.push(stripVTControlCharacters(next.value));
      }
      return lines;
    };
  }

  it('has a marker and a link at a terminal, until it is fixed', async () => {
    const nextRun = startTask(['--require', path.join(__dirname, 'fixtures/as-terminal.js')]);
    const failing = await nextRun();
    expectMarker(failing);
    const [, link = ''] = /Picture (\S+)/.exec(failing.join('\n')) ?? [];
    expect(link).to.match(/^http:\/\/127\.0\.0\.1:/);
    expect(await (await fetch(link)).text()).to.include('<html').and.include('a slip');

    // The file keeps its length and is never empty, so no run sees half of the fix.
    const file = path.join(folder, 'log.ts');
    const fixed = fs.readFileSync(file, 'utf8').replace(SLIP, APPEND.padEnd(SLIP.length));
    fs.writeFileSync(file, fixed, {flag: 'r+'});
    const passing = await nextRun();
    expect(passing.some(line => new RegExp(background.beginsPattern).test(line))).to.equal(true);
    expect(readMarkers(passing)).to.deep.equal([]);
  });

  it('leaves the passed step and the next picture in view in 11 rows', async () => {
    const vote = path.join(folder, 'warm-up/vote.ts');
    const unsolved = fs.readFileSync(path.join(root, 'skeleton/warm-up/vote.ts'), 'utf8');
    fs.writeFileSync(vote, unsolved);
    const nextRun = startTask(['--require', path.join(__dirname, 'fixtures/as-terminal.js')],
      {tests: ['warm-up', '--step', '1'], LINES: '11'});
    const inView = (await nextRun()).slice(-10).join('\n');
    expect(inView).to.include('Picture http:').and.include('S1 and S3 are both leaders')
      .and.include('already voted').and.include('can lose data');
    const fix = '$&  if (server.votedFor !== null) return;\n';
    const solved = unsolved.replace(/^export function onVoteForMe.*\n/m, fix);
    fs.writeFileSync(vote, solved, {flag: 'r+'});
    expect((await nextRun()).at(-2))
      .to.equal('You have passed warm-up, step 1. The lines above are about warm-up, step 2.');
  });

  it('has a marker and the picture\'s path in a pipe', async () => {
    const lines = await startTask([])();
    expectMarker(lines);
    expect(lines.join(' ').replace(/\s+/g, ' '))
      .to.match(/Picture traces\/\S+\.html \(\d+ steps?; open it in a browser\)/);
  });

  it('has a marker only with the option, which npm may have taken', () => {
    const words = ['test', ...TESTS, '--subject', folder];
    expect(readMarkers(flotilla(words).out.split('\n'))).to.deep.equal([]);
    expectMarker(flotilla(words, {'npm_config_problem_line': 'true'}).out.split('\n'));
  });

  it('gives way to a file of tests that does not load', () => {
    const file = path.join(folder, 'tests/slip.test.ts');
    fs.writeFileSync(file, '\n\nthrow new Error(\'too early\');\n');
    const {out} = flotilla(['test', file, '--subject', folder, '--problem-line']);
    expect(readMarkers(out.split('\n')).map(marker => marker.slice(1)))
      .to.deep.equal([['3', 'error', 'too early']]);
  });

  it('gets no marker from another reporter', () => {
    const {code, err} = flotilla(['test', 'log', '--problem-line', '--reporter', 'dot']);
    expect(code).to.equal(2);
    expect(err).to.include('--problem-line is for the kit\'s own report');
  });
});
