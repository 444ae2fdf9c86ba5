/**
 * The kit's main job on one machine: a release, a student's lab, a hand-in and a grading.
 *
 * The student's lab has one mistake, and is a day late by the course's clock.
 * Read next: surroundings.long.spec.ts, which compares the results.
 */
import {unzipSync} from 'fflate';
import crypto from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import type {Grade} from '../../../harness/grade/model/grade';
import {readKitFile} from '../../../harness/parts/kit-files';
import {copyFolder} from '../../../harness/system/copy-folder';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {writeFilesInto} from '../../../harness/system/write-files';
import {edit} from '../cli/run-flotilla';
import {bySize} from '../full-size';
import type {Machine} from './machine';
import type {Surroundings} from './table';

/** Lab 3 also starts servers, and takes three times as long. Its course leaves out lab 2. */
export const LAB = bySize({
  usual: {
    number: '1', released: ['1'], points: 8, solved: ['log.ts', 'tests/log.test.ts'],
    mistake: {
      file: 'log.ts', find: 'prevLogIndex >= this.lastIncludedIndex && ',
      replace: 'prevLogIndex > 1 && ',
    },
  },
  full: {
    number: '3', released: ['1', '3'], points: 15,
    solved: ['log.ts', 'tests/log.test.ts', 'terms.ts', 'replication.ts'],
    mistake: {file: 'terms.ts', find: 'state.votedFor = null;', replace: ''},
  },
});
const COPY_NAME = 'student-kit';
const UNGRADED_NAME = 'ungraded-course';

export interface JobResults {
  /** The digests of the released files, by their names. */
  readonly release: Readonly<Record<string, string>>;
  readonly testReport: readonly string[];
  readonly handInReport: readonly string[];
  readonly grade: Pick<Grade, 'digest' | 'labs' | 'late' | 'total' | 'slips' | 'typeErrors'>;
}

export interface DoneJob {
  readonly results: JobResults;
  readonly tier: number;
}

export function doMainJob(machine: Machine): DoneJob {
  const {home, course} = machine.folders;
  const released = release(machine);
  const copy = path.join(home, COPY_NAME);
  writeFilesInto(home, released);
  machine.install(copy);
  writeSolution(path.join(copy, 'skeleton'));
  const testReport = machine.run(copy, ['test', LAB.number, '--plain'], {exitCode: 1});
  const handInReport = machine.run(copy, ['hand-in', LAB.number, '--plain']);
  copyFolder(fs.realpathSync(course), path.join(home, UNGRADED_NAME));
  const {compared, tier} = grade(machine, machine.surroundings);
  const digests = [...released].map(([name, bytes]) => [name, crypto.hash('sha256', bytes)]);
  const results = {
    release: Object.fromEntries(digests) as Record<string, string>,
    testReport: linesWithoutTime(testReport), handInReport: linesWithoutTime(handInReport),
    grade: compared,
  };
  return {results, tier};
}

/** Repeats only the grading of a finished job, in a course that has not been graded yet. */
export function gradeAgain(machine: Machine, earlier: JobResults, sandbox: Surroundings): DoneJob {
  const {home, course} = machine.folders;
  removeFolder(course);
  copyFolder(path.join(home, UNGRADED_NAME), course);
  const {compared, tier} = grade(machine, sandbox);
  return {results: {...earlier, grade: compared}, tier};
}

function release(machine: Machine): ReadonlyMap<string, Uint8Array> {
  const {home, kit, course} = machine.folders;
  const classList = path.join(home, 'class.csv');
  fs.writeFileSync(classList, 'id,name,email\ns1,Irmak Işık,irmak@uni.example\n');
  machine.run(kit, [
    'course', 'new', course, '--zone', 'Europe/Berlin', '--students', classList,
    '--due', `${LAB.number}=2026-10-16 23:59`,
  ]);
  const file = path.join(course, 'course.json');
  const settings = JSON.parse(fs.readFileSync(file, 'utf8')) as {labs: object};
  fs.writeFileSync(file, JSON.stringify({
    ...settings, labs: {...settings.labs, 2: {points: 0}},
    name: 'Raft', seeds: 1, hiddenSeeds: {count: 0, secret: 'the same everywhere'},
    late: {penaltyPerDay: 0.1},
  }));
  machine.run(kit, ['course', 'release', ...LAB.released, '--no-proof', '--course', course]);
  const files = unzipSync(fs.readFileSync(path.join(course, `${COPY_NAME}.zip`)));
  return new Map(Object.entries(files).filter(([name]) => !name.endsWith('/')));
}

function writeSolution(skeleton: string): void {
  writeFilesInto(skeleton, LAB.solved.map(name => [name, readKitFile(`reference/${name}`)]));
  const {file, find, replace} = LAB.mistake;
  edit(skeleton, file, find, replace);
}

function grade(
  machine: Machine, {tier = 1, usesDeno = false}: Surroundings,
): {compared: JobResults['grade']; tier: number} {
  const {home, kit, course} = machine.folders;
  const handIn = fs.readFileSync(path.join(home, COPY_NAME, 'hand-in.zip'));
  const download = path.join(home, 'download');
  writeFilesInto(download, [['s1.zip', handIn]]);
  machine.run(kit, [
    'course', 'grade', LAB.number, download, '--course', course, '--at', '2026-10-17 00:30',
    '--sandbox-at-most', String(tier),
    ...usesDeno ? ['--sandbox-deno'] : [],
  ]);
  const text = fs.readFileSync(path.join(course, 'results/s1.json'), 'utf8');
  const {digest, labs, late, total, slips, typeErrors, sandbox} = JSON.parse(text) as Grade;
  return {compared: {digest, labs, late, total, slips, typeErrors}, tier: sandbox.tier};
}

/** Real time is the one thing in a report that may differ. */
function linesWithoutTime(report: string): readonly string[] {
  return report.split('\n').filter(line => !line.startsWith('Took '));
}
