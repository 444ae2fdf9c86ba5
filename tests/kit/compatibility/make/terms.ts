/**
 * Makes folders of results in which a term was graded in several ways, as a release leaves them.
 *
 * Two students hand in labs 1 and 2. An assistant's lab 2 is merged into the term's folder; or two
 * shards write into it; or Moodle calls the same students by other numbers.
 * Read next: ../courses/terms.long.spec.ts, which reads them.
 */
import fs from 'node:fs';
import path from 'node:path';
import type {Release} from './release';

const FILES: Readonly<Record<number, readonly string[]>> =
  {1: ['log.ts'], 2: ['log.ts', 'framing.ts', 'network.ts']};
/** In what each student's files are from, by lab: Ben has not begun lab 2. */
const STUDENTS = [
  {name: 'ada', moodle: 'Ada Lovelace', from: {1: 'reference', 2: 'reference'}},
  {name: 'ben', moodle: 'Ben Moog', from: {1: 'reference', 2: 'skeleton'}},
] as const;

export async function makeTerms(release: Release, work: string): Promise<void> {
  const results = path.join(work, 'terms');
  const grade = async (...words: readonly string[]): Promise<void> => {
    process.stdout.write(await release.run(['grade', ...words, '--plain'], {cwd: results}));
  };
  fs.mkdirSync(results, {recursive: true});
  for (const lab of [1, 2] as const) {
    STUDENTS.forEach(({name, moodle, from}, n) => {
      const number = 100 * lab + n;
      for (const own of [name, `${moodle}_${number}_assignsubmission_file`]) {
        const folder = path.join(work, own === name ? 'plain' : 'moodle', `${lab}`, own);
        fs.mkdirSync(folder, {recursive: true});
        for (const file of FILES[lab]!) {
          fs.copyFileSync(release.at(from[lab], file), path.join(folder, file));
        }
      }
    });
  }
  await grade('../plain/1', '--lab', '1', '--out', 'merged');
  await grade('../plain/2', '--lab', '2', '--out', 'assistant');
  fs.cpSync(path.join(results, 'merged'), path.join(results, 'shards'), {recursive: true});
  await grade('merge', 'merged', 'assistant', '--out', 'merged');
  for (const shard of ['1/2', '2/2']) {
    await grade('../plain/2', '--lab', '2', '--shard', shard, '--out', 'shards');
  }
  for (const lab of [1, 2]) await grade(`../moodle/${lab}`, '--lab', `${lab}`, '--out', 'moodle');
  keepJournals(results);
}

/** Everything else is made of them. */
function keepJournals(results: string): void {
  for (const folder of fs.readdirSync(results)) {
    for (const name of fs.readdirSync(path.join(results, folder))) {
      if (name.endsWith('.jsonl')) continue;
      fs.rmSync(path.join(results, folder, name), {recursive: true, force: true});
    }
  }
}
