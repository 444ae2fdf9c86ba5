/**
 * Makes a small folder of results: lab 1 of two students, whom a roster names.
 *
 * Ada hands in the reference a day late, and Ben hands in the skeleton on time.
 * Read next: ../courses/courses.long.spec.ts, which reads it.
 */
import fs from 'node:fs';
import path from 'node:path';
import type {Release} from './release';

const POLICY = {labs: {1: {points: 10, due: '2020-11-10T12:00:00Z'}}, late: {penaltyPerDay: 0.1}};
const ROSTER = [
  'file,id,name,email,submitted_at',
  'ada,s100,Ada Lovelace,ada@school.example,2020-11-11T11:00:00Z',
  'ben,s101,Ben Moog,ben@school.example,2020-11-10T11:00:00Z', '',
];

export async function makeClassWithRoster(release: Release, work: string): Promise<void> {
  for (const [name, source] of Object.entries({ada: 'reference', ben: 'skeleton'})) {
    fs.cpSync(release.at(source, 'log.ts'), path.join(work, 'download', name, 'log.ts'));
  }
  fs.writeFileSync(path.join(work, 'policy.json'), JSON.stringify(POLICY));
  fs.writeFileSync(path.join(work, 'roster.csv'), ROSTER.join('\n'));
  process.stdout.write(await release.run([
    'grade', 'download', '--lab', '1', '--roster', 'roster.csv', '--policy', 'policy.json',
    '--out', 'roster', '--plain',
  ], {cwd: work}));
  for (const name of fs.readdirSync(path.join(work, 'roster'))) {
    if (/\.(jsonl|csv)$/.test(name)) continue;
    fs.rmSync(path.join(work, 'roster', name), {recursive: true});
  }
}
