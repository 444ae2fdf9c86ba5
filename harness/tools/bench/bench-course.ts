/**
 * `flotilla bench course`: what everyday commands cost in a large course with seven labs.
 *
 * Promises: each command runs in a process of its own, and reports its own CPU time and peak
 * memory. So other work on the machine changes the figures little.
 * The bench needs several GB in the temporary folder. Do not edit the kit while it runs, because
 * the next command would make all reports again.
 * Read next: made-course.ts.
 */
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {print} from '../../cli/leave';
import {root} from '../../host/register.js';
import {clearReports} from '../../gradebook/reports/reports';
import {readFolderDeep} from '../../system/folder-entries';
import {removeFolder} from '../../system/remove-folder.js';
import {makeTemporaryFolder} from '../../system/temporary-folder';
import {runUserGit} from '../../system/user-git';
import {alignColumns, grouped} from '../../world/text-layout';
import {makeLargeCourse, moveLastDueDate, readModels, studentId} from './made-course';
import {median} from './median';

interface Cost {
  readonly seconds: number;
  readonly megabytes: number;
  /** The count of files in results/ that were written. */
  readonly written: number;
}

const RUNS = 3;
export const LARGE_TIMES = 10;
const OUTPUT_BYTES_MAX = 256 * 1024 * 1024;
/** This runs before a command, and writes its cost to file descriptor 3 when it ends. */
export const TELL_USAGE = `process.on('exit', () => {
  require('node:fs').writeSync(3, JSON.stringify(process.resourceUsage()));
});`;

/** Measures a course of this size, and one of ten times as many students. */
export function benchCourse(size: number): void {
  const scratch = makeTemporaryFolder('flotilla-bench-course-');
  try {
    const preload = path.join(scratch, 'tell-usage.js');
    fs.writeFileSync(preload, TELL_USAGE);
    const samples = path.join(scratch, 'samples');
    runMeasured(preload, ['grade', '--out', samples]);
    const models = readModels(samples);
    for (const students of [size, size * LARGE_TIMES]) {
      const folder = path.join(scratch, `course-${students}`);
      print('', `A course of ${grouped(students)} students with seven labs`);
      makeLargeCourse(folder, students, models);
      print(...measureCourse(folder, preload).map(line => `  ${line}`));
      removeFolder(folder);
    }
  } finally {
    removeFolder(scratch);
  }
}

export function measureCourse(folder: string, preload: string): readonly string[] {
  const results = path.join(folder, 'results');
  const measure = (...words: readonly string[]): Cost => {
    const before = timesOfFiles(results);
    const usage = runMeasured(preload, ['course', ...words, '--course', folder]);
    const written = [...timesOfFiles(results)].filter(([file, ms]) => before.get(file) !== ms);
    return {
      seconds: (usage.userCPUTime + usage.systemCPUTime) / 1e6,
      megabytes: usage.maxRSS / 1000, written: written.length,
    };
  };
  const repeat = (run: (number: number) => Cost): readonly Cost[] =>
    Array.from({length: RUNS}, (_, number) => run(number));
  clearReports(results);
  const rows = [
    costRow('report, from nothing (one run)', [measure('report')]),
    costRow(`status (median of ${RUNS})`, repeat(() => measure('status'))),
    costRow(`adjust (median of ${RUNS})`,
      repeat(student => measure('adjust', studentId(student), '3', '+1', 'oral check'))),
    costRow(`report, after a moved due date (median of ${RUNS})`, repeat(days => {
      moveLastDueDate(folder, days);
      return measure('report');
    })),
  ];
  const titles = ['', 'CPU s', 'peak MB', 'files written'];
  return [
    ...alignColumns([titles, ...rows], ['left', 'right', 'right', 'right']),
    describeCarriedFiles(folder),
  ];
}

function costRow(title: string, costs: readonly Cost[]): readonly string[] {
  const middle = (field: keyof Cost): number => median(costs.map(cost => cost[field]));
  return [
    title, middle('seconds').toFixed(1), grouped(Math.round(middle('megabytes'))),
    grouped(middle('written')),
  ];
}

export function runMeasured(preload: string, words: readonly string[]): NodeJS.ResourceUsage {
  const {status, output} = spawnSync(process.execPath,
    ['-r', preload, path.join(root, 'harness/cli/flotilla.js'), ...words],
    {cwd: root, stdio: ['ignore', 'pipe', 'pipe', 'pipe'], maxBuffer: OUTPUT_BYTES_MAX});
  if (status !== 0) throw new Error(`${words.join(' ')} ended with ${status}:\n${output.join('')}`);
  return JSON.parse(String(output[3])) as NodeJS.ResourceUsage;
}

function timesOfFiles(folder: string): ReadonlyMap<string, number> {
  const files = readFolderDeep(folder)
    .filter(entry => entry.isFile()).map(entry => path.join(entry.parentPath, entry.name));
  return new Map(files.map(file => [file, fs.statSync(file).mtimeMs]));
}

/** Git itself lists the files, so the course's own .gitignore decides. */
function describeCarriedFiles(folder: string): string {
  runUserGit(folder, ['init', '--quiet']);
  const {status, stdout} = spawnSync('git', ['ls-files', '--others', '--exclude-standard', '-z'],
    {cwd: folder, encoding: 'utf8', maxBuffer: OUTPUT_BYTES_MAX});
  if (status !== 0) return 'Git is missing, so the files that it carries are unknown.';
  const files = stdout.split('\0').filter(name => name !== '')
    .map(name => ({name, bytes: fs.lstatSync(path.join(folder, name)).size}))
    .sort((a, b) => b.bytes - a.bytes);
  const megabytes = (bytes: number): string => `${(bytes / 1e6).toFixed(1)} MB`;
  const total = files.reduce((sum, {bytes}) => sum + bytes, 0);
  return `Git carries ${grouped(files.length)} files with ${megabytes(total)}. The largest is ` +
    `${files[0]!.name}, with ${megabytes(files[0]!.bytes)}.`;
}
