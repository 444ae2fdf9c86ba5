/**
 * The last lines of a hunt: how to go on, and what seeds cannot see.
 *
 * Read next: command.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {shellOption, shellWord} from '../../../system/shell-option';
import {writeCommand} from './test-flags';
import type {AskedTests} from './test-flags';

const SEEDS_SUGGESTED = 200;
/** Raft is the package itself, or lies beside it or one of its parents. */
const RAFT_PLACES = ['.', '../raft1', '../raft', '../../raft1', '../../raft'];

/** Writes the command for the seeds from `first` to `last`. */
export function goOnCommand(asked: AskedTests, first: number, last: number): string {
  const {run, test, failfast, jobs} = asked.options;
  return writeCommand(asked, [
    ...run === undefined ? [] : [shellOption('--run', run)],
    ...test === undefined ? [] : ['--test', test],
    ...failfast === true ? ['--failfast'] : [],
    ...jobs === undefined ? [] : ['--jobs', jobs],
    `--seeds ${first}-${last}`,
  ]);
}

export function cleanHuntLines(asked: AskedTests, seeds: readonly number[]): readonly string[] {
  const last = seeds.at(-1)!;
  const count = seeds.length === 1 ? SEEDS_SUGGESTED : seeds.length;
  const {run, test} = asked.options;
  const pattern = test ?? run;
  const race = pattern === undefined ? 'go test -race' : `go test -race -run ${shellWord(pattern)}`;
  const raft = RAFT_PLACES.map(place => path.join(asked.packageFolder, place))
    .find(folder => fs.existsSync(path.join(folder, 'raft.go')));
  return [
    '',
    'A rare bug may need more seeds:',
    `  ${goOnCommand(asked, last + 1, last + count)}`,
    'Seeds miss most data races, such as a map without its lock. For those, run in your package:',
    `  ${race}`,
    'These were only your own tests. For harder tests of your Raft:',
    `  npx flotilla go-labs ${raft === undefined ? 'YOUR_CHECKOUT' : shellWord(raft)}`,
  ];
}
