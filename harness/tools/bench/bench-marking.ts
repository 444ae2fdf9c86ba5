/**
 * `flotilla bench marking`: how long a marker waits in `course open`, beside `course status`.
 *
 * The course starts without reports, so the command writes them while the marker works. That is the
 * worst case for both time and memory. The figures are wall time, so run nothing beside it.
 * Read next: made-course.ts; bench-course.ts.
 */
import {fork} from 'node:child_process';
import type {ChildProcess} from 'node:child_process';
import {once} from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import readline from 'node:readline';
import {setTimeout as wait} from 'node:timers/promises';
import {print} from '../../cli/leave';
import {root} from '../../host/register.js';
import {MARKING_PATHS} from '../../gradebook/marking/edits/protocol';
import type {
  Edit, EditAnswer, LabMarking, SubjectMarks,
} from '../../gradebook/marking/edits/protocol';
import {areUploadsHeld} from '../../gradebook/reports/writing/held-uploads';
import {fileNamesOf} from '../../gradebook/reports/html/file-names';
import {removeFolder} from '../../system/remove-folder.js';
import {makeTemporaryFolder} from '../../system/temporary-folder';
import {alignColumns, grouped} from '../../world/text-layout';
import {LARGE_TIMES, runMeasured, TELL_USAGE} from './bench-course';
import {makeLargeCourse, readModels} from './made-course';
import {median} from './median';

const LABS = [3, 4];
const MARKED_LAB = 4;
const STATUS_RUNS = 3;
const STUDENTS_MARKED = 15;
const LOOK_EVERY_MS = 100;
/** The bench asks for the cost and then kills the command, because Ctrl-C would take long. */
const TELL_USAGE_ON_MESSAGE =
  'process.on("message", () => process.send(process.resourceUsage())).channel?.unref();';

interface Waits {
  readonly savingMs: number[];
  readonly openingMs: number[];
}

/** Measures a course of this size, and one of ten times as many students. */
export async function benchMarking(size: number): Promise<void> {
  const scratch = makeTemporaryFolder('flotilla-bench-marking-');
  try {
    const preload = path.join(scratch, 'tell-usage.js');
    fs.writeFileSync(preload, TELL_USAGE);
    const samples = path.join(scratch, 'samples');
    const labOptions = LABS.flatMap(lab => ['--lab', String(lab)]);
    runMeasured(preload, ['grade', ...labOptions, '--out', samples]);
    const models = readModels(samples, LABS);
    for (const students of [size, size * LARGE_TIMES]) {
      const folder = path.join(scratch, `course-${students}`);
      print('', `Marking lab ${MARKED_LAB} of ${grouped(students)} students with two labs`);
      makeLargeCourse(folder, students, models);
      print(...(await measureMarking(folder, preload)).map(line => `  ${line}`));
      removeFolder(folder);
    }
  } finally {
    removeFolder(scratch);
  }
}

async function measureMarking(folder: string, preload: string): Promise<readonly string[]> {
  const statusMs: number[] = [];
  const statusKilobytes: number[] = [];
  for (let run = 0; run < STATUS_RUNS; run++) {
    const {maxRSS} = await timed(statusMs, () =>
      runMeasured(preload, ['course', 'status', '--course', folder]));
    statusKilobytes.push(maxRSS);
  }
  const {savingMs, openingMs, maxRSS} = await measureOpen(folder);
  const row = (title: string, times: readonly number[], kilobytes: number): readonly string[] => [
    `${title} (${times.length} times)`,
    grouped(Math.round(median(times))),
    grouped(Math.round(Math.max(...times))),
    (median(times) / median(statusMs)).toFixed(3),
    grouped(Math.round(kilobytes / 1000)),
  ];
  return alignColumns([
    ['', 'median ms', 'longest ms', 'share of status', 'peak MB'],
    row('course status', statusMs, median(statusKilobytes)),
    row('saving', savingMs, maxRSS),
    row('opening the next student', openingMs, maxRSS),
  ], ['left', 'right', 'right', 'right', 'right']);
}

async function measureOpen(folder: string): Promise<Waits & {readonly maxRSS: number}> {
  const preload = path.join(path.dirname(folder), 'tell-usage-on-message.js');
  fs.writeFileSync(preload, TELL_USAGE_ON_MESSAGE);
  const command = fork(path.join(root, 'harness/cli/flotilla.js'),
    ['course', 'open', String(MARKED_LAB), '--course', folder],
    {execArgv: ['-r', preload], stdio: ['ignore', 'pipe', 'inherit', 'ipc']});
  const ended = once(command, 'exit');
  try {
    const address = await readAddress(command);
    const results = path.join(folder, 'results');
    while (!areUploadsHeld(results) && command.exitCode === null) await wait(LOOK_EVERY_MS);
    const waits = await markStudents(address);
    command.send('usage');
    const [{maxRSS}] = await once(command, 'message') as [NodeJS.ResourceUsage];
    return {...waits, maxRSS};
  } finally {
    command.kill('SIGKILL');
    await ended;
  }
}

async function readAddress({stdout}: ChildProcess): Promise<string> {
  for await (const line of readline.createInterface(stdout!)) {
    const [, address] = /^Open (\S+)\/$/.exec(line) ?? [];
    if (address !== undefined) return address;
  }
  throw new Error('course open has ended without an address');
}

/** Each page is opened right after a save, with the two requests that its script makes. */
async function markStudents(address: string): Promise<Waits> {
  const ask = async (place: string, options?: RequestInit): Promise<string> => {
    const response = await fetch(address + place, options);
    if (!response.ok) throw new Error(`${place}: ${await response.text()}`);
    return response.text();
  };
  const waits: Waits = {savingMs: [], openingMs: []};
  const {students} = JSON.parse(await ask(MARKING_PATHS.lab)) as LabMarking;
  const files = fileNamesOf(students.map(({submission}) => submission));
  for (const [position, {key}] of students.slice(0, STUDENTS_MARKED).entries()) {
    const marks = await timed(waits.openingMs, async () => {
      await ask(`/report/submissions/${files[position]}.html`);
      await ask(MARKING_PATHS.lab);
      const text = await ask(`${MARKING_PATHS.subject}?key=${encodeURIComponent(key)}`);
      return JSON.parse(text) as SubjectMarks;
    });
    const edit: Edit = {
      id: `bench-edit-${position}`, type: 'set', subject: key, seen: marks.seenOnEmptyLine,
      address: {kind: 'line', file: 'commit.ts', line: 30}, value: 'This counts earlier terms too.',
    };
    const answer = await timed(waits.savingMs, () =>
      ask(MARKING_PATHS.save, {method: 'POST', body: JSON.stringify(edit)}));
    if ((JSON.parse(answer) as EditAnswer).outcome !== 'saved') throw new Error(answer);
  }
  return waits;
}

async function timed<Result>(
  times: number[], work: () => Result | Promise<Result>,
): Promise<Result> {
  const beganMs = performance.now();
  const result = await work();
  times.push(performance.now() - beganMs);
  return result;
}
