/**
 * Makes a class, and results of it as a release leaves them: graded lab by lab and once again, in
 * shards, and by a run that was killed.
 *
 * Read next: ../courses/result-reports.long.spec.ts, which reads them.
 */
import {unzipSync, zipSync} from 'fflate';
import fs from 'node:fs';
import path from 'node:path';
import {filesBelow} from '../archive';
import {eventually} from '../../waiting';
import type {Release} from './release';

const SAMPLES = [
  'ada-complete', 'ben-untouched', 'cleo-votes-for-everybody', 'finn-does-not-compile',
  'gita-log-only.zip',
];
/** Zips cannot be older than 1980, and files of a checkout have the date of the checkout. */
const HANDED_IN = new Date('2026-03-01T11:00:00Z');
const HANDED_IN_AGAIN = new Date('2026-03-03T08:00:00Z');
const LABS = [1, 2, 3, 4, 5, 6, 7];

/** @param settings the folder with policy.json and roster.csv. */
export async function makeResults(
  release: Release, {work, settings}: {readonly work: string; readonly settings: string},
): Promise<void> {
  const submissions = path.join(work, 'class/submissions');
  makeClass(release, submissions);
  for (const file of ['policy.json', 'roster.csv']) {
    fs.copyFileSync(path.join(settings, file), path.join(work, 'class', file));
  }
  const grade = async (...words: readonly string[]): Promise<void> => {
    process.stdout.write(await release.run([
      'grade', 'submissions', '--policy', 'policy.json', '--roster', 'roster.csv', '--plain',
      ...words,
    ], {cwd: path.join(work, 'class')}));
  };
  for (const lab of LABS) await grade('--lab', String(lab), '--out', '../results/class');
  handInAgain(path.join(submissions, 'gita-log-only.zip'));
  await grade('--out', '../results/class');
  for (const shard of ['1/2', '2/2']) {
    await grade('--lab', '1', '--lab', '2', '--shard', shard, '--out', '../results/shards');
  }
  await release.run(['grade', 'merge', 'shards', '--out', 'merged'], {
    cwd: path.join(work, 'results'),
  });
  await gradeAndKill(release, path.join(work, 'class'));
  dropPages(path.join(work, 'results'));
}

function makeClass(release: Release, submissions: string): void {
  fs.mkdirSync(submissions, {recursive: true});
  for (const name of SAMPLES) {
    fs.cpSync(release.at('harness/grade/samples', name), path.join(submissions, name), {
      recursive: true,
    });
  }
  const whole = fs.readFileSync(path.join(submissions, 'gita-log-only.zip'));
  fs.writeFileSync(path.join(submissions, 'ida-damaged.zip'), whole.subarray(0, 5_000));
  for (const file of filesBelow(submissions)) {
    fs.utimesSync(path.join(submissions, file), HANDED_IN, HANDED_IN);
  }
}

/** With other bytes, so that she is graded again. What is stored plainly packs better here. */
function handInAgain(zip: string): void {
  const files = unzipSync(fs.readFileSync(zip));
  const log = new TextDecoder().decode(files['skeleton/log.ts']);
  files['skeleton/log.ts'] = new TextEncoder().encode(`${log}\n// Handed in again.\n`);
  fs.writeFileSync(zip, zipSync(files, {mtime: HANDED_IN_AGAIN, level: 0}));
  fs.utimesSync(zip, HANDED_IN_AGAIN, HANDED_IN_AGAIN);
}

/** kill -9 as soon as two submissions are in the journal, in the middle of the third. */
async function gradeAndKill(release: Release, cwd: string): Promise<void> {
  const out = path.join(cwd, '../results/killed');
  const child = release.start([
    'grade', 'submissions', '--policy', 'policy.json', '--lab', '1', '--jobs', '1', '--out', out,
  ], cwd);
  const journal = path.join(out, 'journal.jsonl');
  const graded = (): number => (fs.existsSync(journal)
    ? fs.readFileSync(journal, 'utf8').split('"kind":"grade"').length - 1 : 0);
  await eventually('two are graded', () => graded() >= 2);
  child.kill('SIGKILL');
  await new Promise(resolve => child.once('close', resolve));
}

/** Large, and made anew at every report. */
function dropPages(results: string): void {
  for (const run of fs.readdirSync(results)) {
    for (const pages of ['report', 'feedback']) {
      fs.rmSync(path.join(results, run, pages), {recursive: true, force: true});
    }
  }
}
