/**
 * `flotilla bench suite`: how long the README's two commands take, and the grading of one log.
 *
 * Each command runs once. With `--beside`, another checkout runs it right afterwards.
 * Read next: bench.ts.
 */
import path from 'node:path';
import {print} from '../../cli/leave';
import {root} from '../../host/register.js';
import {copyFolder} from '../../system/copy-folder';
import {removeFolder} from '../../system/remove-folder.js';
import {makeTemporaryFolder} from '../../system/temporary-folder';
import {expectKit, row, secondsOf} from './bench-labs';

type TimedTask = (kit: string, scratch: string) => number;

const TASKS_BY_TITLE: Readonly<Record<string, TimedTask>> = {
  'npm test': kit => {
    emptyCompileCache(kit);
    return secondsOf(['test'], kit);
  },
  'npm start': (kit, scratch) => {
    emptyCompileCache(kit);
    return secondsOf(['grade', '--out', scratch], kit);
  },
  'grading one lab 1': (kit, scratch) => {
    const submissions = path.join(scratch, 'submissions');
    copyFolder(path.join(root, 'reference'), path.join(submissions, 'ada'));
    const results = path.join(scratch, 'results');
    return secondsOf(['grade', submissions, '--lab', '1', '--out', results], kit);
  },
};

export function benchSuite(_size: number, beside: string | undefined): void {
  const kits = beside === undefined ? [root] : [root, expectKit(beside)];
  print('', 'One run of each. npm test and npm start begin with an empty compile cache');
  if (beside !== undefined) print(row('', ['here', 'beside', 'ratio']));
  for (const [title, task] of Object.entries(TASKS_BY_TITLE)) {
    const times = kits.map(kit => timeInScratch(task, kit));
    const cells = times.map(seconds => `${seconds.toFixed(1)} s`);
    if (beside !== undefined) cells.push((times[0]! / times[1]!).toFixed(2));
    print(row(title, cells));
  }
}

function timeInScratch(task: TimedTask, kit: string): number {
  const scratch = makeTemporaryFolder('flotilla-bench-');
  try {
    return task(kit, scratch);
  } finally {
    removeFolder(scratch);
  }
}

function emptyCompileCache(kit: string): void {
  removeFolder(path.join(kit, 'node_modules/.cache/flotilla'));
}
