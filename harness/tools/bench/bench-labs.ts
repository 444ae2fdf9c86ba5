/**
 * `flotilla bench labs`: how long a student waits after saving a file.
 *
 * Promises: measured from outside, from the save to the verdict, with the types checked: with a new
 * process for each save, and with `--watch`, whose process stays.
 * Read next: bench.ts.
 */
import {spawn, spawnSync} from 'node:child_process';
import type {ChildProcess} from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {root} from '../../host/register.js';
import {coreLabs, folderOf} from '../../scenario/labs';
import {copyFolder} from '../../system/copy-folder';
import {removeFolder} from '../../system/remove-folder.js';

const PROGRAM = path.join(root, 'harness/cli/flotilla.js');

export interface LabBench {
  readonly runs: number;
  readonly print: (...lines: readonly string[]) => void;
  readonly median: (numbers: readonly number[]) => number;
}

export async function benchLabs({runs, print, median}: LabBench): Promise<void> {
  print('', 'An edited file of the reference to the verdict of its lab, types checked',
    `  ${''.padEnd(22)}${'a new process'.padStart(14)}${'--watch'.padStart(12)}`);
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-bench-'));
  copyFolder(path.join(root, 'reference'), folder);
  for (const lab of coreLabs()) {
    const file = path.join(folder, lab.files[0]!.file);
    const words = ['test', lab.name, '--subject', folder];
    const cold = Array.from({length: runs}, () => secondsOf(words, () => edit(file)));
    const warm = await secondsWatched(words, () => edit(file), runs);
    const shown = [median(cold), median(warm)].map(seconds => `${seconds.toFixed(2)} s`);
    print(`  ${folderOf(lab).padEnd(22)}${shown[0]!.padStart(14)}${shown[1]!.padStart(12)}`);
  }
  removeFolder(folder);
}

/** A comment nobody has compiled before. */
function edit(file: string): void {
  fs.appendFileSync(file, `// Saved at ${performance.now()} by process ${process.pid}.\n`);
}

/** How long a command takes that must pass. */
export function secondsOf(words: readonly string[], before = (): void => undefined): number {
  const began = performance.now();
  before();
  const {status, stdout} = spawnSync(process.execPath, [PROGRAM, ...words], {
    cwd: root, encoding: 'utf8',
  });
  if (status !== 0) throw new Error(`flotilla ${words.join(' ')} failed:\n${stdout}`);
  return (performance.now() - began) / 1000;
}

async function secondsWatched(
  words: readonly string[], save: () => void, runs: number,
): Promise<readonly number[]> {
  const child = spawn(process.execPath, [PROGRAM, ...words, '--watch'], {
    cwd: root, stdio: ['ignore', 'pipe', 'inherit'],
  });
  const seconds: number[] = [];
  await verdictOf(child);
  for (let run = 0; run < runs; run++) {
    const began = performance.now();
    save();
    await verdictOf(child);
    seconds.push((performance.now() - began) / 1000);
  }
  child.kill();
  return seconds;
}

/** Resolves when the next run is over. @throws Error if it did not pass. */
function verdictOf({stdout}: ChildProcess): Promise<void> {
  let out = '';
  return new Promise((resolve, reject) => {
    const read = (text: string): void => {
      out += text;
      if (!out.includes('Waiting for a save')) return;
      stdout?.off('data', read);
      if (/\n\d+ passed, 0 failed\n/.test(out)) resolve();
      else reject(new Error(`a watched run failed:\n${out}`));
    };
    stdout?.setEncoding('utf8').on('data', read);
  });
}
