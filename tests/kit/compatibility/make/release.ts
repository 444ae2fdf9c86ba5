/**
 * A checkout of an earlier release, whose own program makes the fixtures.
 */
import {execFileSync, spawn} from 'node:child_process';
import type {ChildProcess} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';

const COPIED_AT = new Date('2026-01-01T00:00:00Z');

export class Release {
  constructor(readonly folder: string) {}

  /** Where a file of the release is. */
  at(...names: readonly string[]): string {
    return path.join(this.folder, ...names);
  }

  /** Lists the committed files, with '/' between folders. */
  files(): readonly string[] {
    const listing = execFileSync('git', ['ls-files', '-z'], {cwd: this.folder, encoding: 'utf8'});
    return listing.split('\0').filter(file => file !== '');
  }

  /** Copies files with their paths. They all get one date, so an archive of them repeats. */
  copyFiles(isWanted: (file: string) => boolean, target: string): void {
    for (const file of this.files().filter(isWanted)) {
      const copy = path.join(target, file);
      fs.cpSync(this.at(file), copy);
      fs.utimesSync(copy, COPIED_AT, COPIED_AT);
    }
  }

  start(words: readonly string[], cwd: string): ChildProcess {
    return spawn(process.execPath, [this.at('harness/cli/flotilla.js'), ...words], {
      cwd, stdio: ['ignore', 'pipe', 'inherit'], detached: true,
    });
  }

  /** What the command printed. @throws if its exit code is another one. */
  async run(
    words: readonly string[], {cwd, code = 0}: {readonly cwd: string; readonly code?: number},
  ): Promise<string> {
    const child = this.start(words, cwd);
    const said: string[] = [];
    child.stdout?.setEncoding('utf8').on('data', (text: string) => said.push(text));
    const ended = await new Promise<number | null>(resolve => child.once('close', resolve));
    if (ended === code) return said.join('');
    throw new Error(`flotilla ${words.join(' ')} ended with ${ended}, not ${code}:\n` +
      said.join(''));
  }
}
