/** --watch sees every save, however an editor or git makes it, and reads nothing stale. */
import {expect} from 'chai';
import {spawn} from 'node:child_process';
import type {ChildProcess} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {copyOf, program} from './run-flotilla';

const APPEND = 'append(entry: LogEntry): number {';

/** A person at an editor: saves, and reads what is printed next. */
class Watching {
  private out = '';
  private readonly child: ChildProcess;
  private heard = (): void => undefined;

  constructor(folder: string, labs = ['log']) {
    this.child = spawn(process.execPath, [
      program, 'test', ...labs, '--grep', 'a log that grows', '--watch', '--subject', folder,
    ]);
    this.child.stdout!.setEncoding('utf8').on('data', (text: string) => {
      this.out += text;
      this.heard();
    });
  }

  /** What the next run prints, from its subject to its sum. */
  async nextRun(): Promise<string> {
    const end = /Waiting for a save in \S+ \(Ctrl-C ends\)\n/;
    while (!end.test(this.out)) await new Promise<void>(resolve => { this.heard = resolve; });
    const [run = ''] = this.out.split(end);
    this.out = this.out.slice(this.out.search(end)).replace(end, '');
    return run;
  }

  async end(): Promise<void> {
    const closed = new Promise(resolve => this.child.on('close', resolve));
    this.child.kill();
    await closed;
  }
}

describe('--watch', () => {
  let mine: ReturnType<typeof copyOf>;
  let watching: Watching;
  let file: string;
  let right: string;
  before(async () => {
    mine = copyOf('reference');
    file = path.join(mine.path, 'log.ts');
    right = fs.readFileSync(file, 'utf8');
    watching = new Watching(mine.path);
    expect(await watching.nextRun()).to.match(/3 passed, 0 failed\n/);
  });
  after(async () => {
    await watching.end();
    mine.clean();
  });

  /** Returns the file with a mistake at the start of `append`. */
  const broken = (mistake = 'if (entry) return 0;'): string => {
    const [before, after, ...more] = right.split(APPEND);
    expect([after, more]).to.deep.equal([String(after), []]);
    return `${before}${APPEND} ${mistake}${after}`;
  };
  /** Writes over the file without emptying it first, so no run can see it empty. */
  const writeLonger = (text: string): void => fs.writeFileSync(file, text, {flag: 'r+'});

  it('sees files that are written, and leads to their lines as they are now', async () => {
    const text = broken('\n    if (entry) throw new Error(\'a slip\');');
    const lineIn = (out: string): number => Number(/mine\/log\.ts:(\d+)/.exec(out)?.[1]);
    writeLonger(text);
    const first = await watching.nextRun();
    expect(first).to.match(/, [12] failed\n/);
    writeLonger(`\n\n\n// Four lines more.\n${text}`);
    expect(lineIn(await watching.nextRun())).to.be.above(4).and.equal(lineIn(first) + 4);
  });

  it('sees files that an editor renames over the old ones, again and again', async () => {
    for (const text of [broken(), right]) {
      fs.writeFileSync(`${file}___new`, text);
      fs.linkSync(file, `${file}~`);
      fs.renameSync(`${file}___new`, file);
      fs.rmSync(`${file}~`);
      expect(await watching.nextRun())
        .to.match(text === right ? /, 0 failed\n/ : /, [12] failed\n/);
    }
  });

  it('begins with a test that failed last time', async () => {
    writeLonger(broken());
    const [, title] = /\d+ stopped passing: (.{20})/.exec(await watching.nextRun()) ?? [];
    writeLonger(right.padEnd(broken().length));
    expect(await watching.nextRun()).to.contain(`\nPasses now: ${title}`);
  });

  it('runs again if no lab is named', async () => {
    const other = copyOf('reference');
    const watchingAll = new Watching(other.path, []);
    await watchingAll.nextRun();
    fs.appendFileSync(path.join(other.path, 'log.ts'), 'throw new Error();\n');
    const second = await watchingAll.nextRun();
    await watchingAll.end();
    other.clean();

    expect(second).to.match(/\nYour code threw Error .*\n0 passed, 3 failed\n/s);
  });

  it('sees a file that is removed, and one that is new', async () => {
    fs.renameSync(file, `${mine.path}-log`);
    expect(await watching.nextRun()).to.match(/\n0 passed, 3 failed\n/);
    fs.renameSync(`${mine.path}-log`, file);
    expect(await watching.nextRun()).to.match(/3 passed, 0 failed\n/);
  });

  it('sees a folder that is replaced', async () => {
    for (const [n, saved] of [broken(), 'export {};\n'].entries()) {
      const other = `${mine.path}-other`;
      fs.cpSync(mine.path, other, {recursive: true});
      fs.writeFileSync(path.join(other, 'log.ts'), saved);
      fs.renameSync(mine.path, `${mine.path}-old-${n}`);
      fs.renameSync(other, mine.path);
      fs.rmSync(`${mine.path}-old-${n}`, {recursive: true});
      expect(await watching.nextRun()).to.match(/[123] failed\n/);
    }
  });
});
