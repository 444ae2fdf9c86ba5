/**
 * `flotilla bench labs`: how long a student waits after saving a file.
 *
 * Promises: measured from outside, from the save to the verdict, with the types checked: with a new
 * process for each save, and with `--watch`, whose process stays. With `--beside` it times two
 * checkouts in turns instead, because a machine's speed changes from minute to minute.
 * Read next: bench.ts.
 */
import {spawn, spawnSync} from 'node:child_process';
import type {ChildProcess} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {print} from '../../cli/leave';
import {root} from '../../host/register.js';
import {coreLabs, folderOf} from '../../scenario/labs';
import {copyFolder} from '../../system/copy-folder';
import {removeFolder} from '../../system/remove-folder.js';
import {makeTemporaryFolder} from '../../system/temporary-folder';
import {writeTestCommand} from '../../system/test-command';
import {WrongUse} from '../../system/wrong-use';
import {median} from './median';

const PROGRAM = 'harness/cli/flotilla.js';
const FIRST_TESTED_STEP = '2';
const RUN_END = 'Waiting for a save';

export async function benchLabs(runs: number): Promise<void> {
  print('', 'An edited file of the reference to the verdict of its lab, types checked',
    row('', ['a new process', '--watch', 'its first news']));
  const folder = makeTemporaryFolder('flotilla-bench-');
  copyFolder(path.join(root, 'reference'), folder);
  for (const lab of coreLabs()) {
    const file = path.join(folder, lab.files[0]!.file);
    const words = ['test', lab.name, '--subject', folder];
    const cold = Array.from({length: runs}, () => {
      edit(file);
      return secondsOf(words);
    });
    const {verdicts, news} = await secondsWatched(words, file, runs);
    print(row(folderOf(lab), [cold, verdicts, news].map(times => `${median(times).toFixed(2)} s`)));
  }
  removeFolder(folder);
}

/** @throws WrongUse */
export function expectKit(folder: string): string {
  if (!fs.existsSync(path.join(folder, PROGRAM))) throw new WrongUse(`${folder} is not a kit`);
  return folder;
}

export function benchLabsBeside(other: string, runs: number): void {
  expectKit(other);
  const heading = `${writeTestCommand({words: ['<lab>']})} on the reference, in turns`;
  print('', heading, row('', ['here', 'beside', 'ratio']));
  for (const lab of coreLabs()) {
    print(row(folderOf(lab), timeInTurns(['test', lab.name], other, runs)));
    const unit = `${lab.number}${lab.parts?.[0]?.letter ?? ''}`;
    const words = ['test', unit, '--step', FIRST_TESTED_STEP];
    print(row(`  step ${FIRST_TESTED_STEP}`, timeInTurns(words, other, runs)));
  }
}

/** Returns the median seconds here and in the other kit, and their ratio. */
function timeInTurns(words: readonly string[], other: string, runs: number): readonly string[] {
  const turn = (): number[] => [root, other].map(kit => secondsOf(words, kit));
  // The first turn fills the caches.
  const turns = Array.from({length: runs + 1}, turn).slice(1);
  const [here = 0, beside = 0] = [0, 1].map(kit => median(turns.map(times => times[kit]!)));
  return [`${here.toFixed(2)} s`, `${beside.toFixed(2)} s`, (here / beside).toFixed(2)];
}

export function row(name: string, cells: readonly string[]): string {
  return `  ${name.padEnd(20)}${cells.map(cell => cell.padStart(16)).join('')}`;
}

/** A comment nobody has compiled before. */
function edit(file: string): void {
  fs.appendFileSync(file, `// Saved at ${performance.now()} by process ${process.pid}.\n`);
}

/** How long a command takes that must pass. Node.js gets the flags of its npm script. */
export function secondsOf(words: readonly string[], kit = root): number {
  const {scripts} = require(path.resolve(kit, 'package.json')) as {scripts: Record<string, string>};
  const flags = scripts[words[0]!]!.split(' ').filter(word => word.startsWith('--'));
  // npm has set this variable to the bench's own folder, and the kit looks for files there first.
  const env = {...process.env, INIT_CWD: path.resolve(kit)};
  const began = performance.now();
  const {status, output} =
    spawnSync(process.execPath, [...flags, PROGRAM, ...words], {cwd: kit, env, encoding: 'utf8'});
  if (status !== 0) throw new Error(`flotilla ${words.join(' ')} failed:\n${output.join('')}`);
  return (performance.now() - began) / 1000;
}

/** Each timed save fixes a mistake, so the first news is that a test passes again. */
async function secondsWatched(
  words: readonly string[], file: string, runs: number,
): Promise<Record<'verdicts' | 'news', number[]>> {
  const child = spawn(process.execPath, [PROGRAM, ...words, '--watch'], {
    cwd: root, stdio: ['ignore', 'pipe', 'inherit'],
  });
  const [verdicts, news]: [number[], number[]] = [[], []];
  const right = fs.readFileSync(file, 'utf8');
  await outputUpTo(RUN_END, child);
  for (let run = 0; run < runs; run++) {
    fs.appendFileSync(file, 'throw new Error();\n');
    await outputUpTo(RUN_END, child);
    const began = performance.now();
    const secondsSince = (): number => (performance.now() - began) / 1000;
    fs.writeFileSync(file, right);
    edit(file);
    void outputUpTo('Passes now', child).then(() => news.push(secondsSince()));
    const out = await outputUpTo(RUN_END, child);
    if (!/\n\d+ passed, 0 failed\n/.test(out)) throw new Error(`a watched run failed:\n${out}`);
    verdicts.push(secondsSince());
  }
  child.kill();
  return {verdicts, news};
}

function outputUpTo(end: string, {stdout}: ChildProcess): Promise<string> {
  let out = '';
  return new Promise(resolve => {
    const read = (text: string): void => {
      out += text;
      if (!out.includes(end)) return;
      stdout?.off('data', read);
      resolve(out);
    };
    stdout?.setEncoding('utf8').on('data', read);
  });
}
