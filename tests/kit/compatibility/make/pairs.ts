/**
 * Makes the fixture of a course whose totals depend on the version of the rules.
 *
 * s1 and s2 hand in together, and have 9 and 4 in the exam's list. s3 hands in at 23:59:30 on the
 * due day, and s4 at that time on the last day of an extension.
 * Read next: ../README.md, which says how to call it; ../courses/rules.long.spec.ts, which reads
 * it.
 */
import {execFileSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {writeFilesInto} from '../../../../harness/system/write-files';
import {makeScratchFolder} from '../../runner/submission/scratch-folder';
import {filesBelow, pack} from '../archive';
import {fixture} from '../fixtures';

const KEPT = ['course.json', 'students.csv', 'exam/points.csv', 'results/journal.jsonl'];
const SETTINGS = {
  timeZone: 'Europe/Berlin', seeds: 1,
  hiddenSeeds: {count: 0, secret: DEFAULT_POLICY.hiddenSeeds.secret},
  labs: {1: {points: 10, due: '2020-11-20'}}, late: {penaltyPerDay: 0.1}, quiz: {points: 10},
};
const ROSTER = [
  'file,id,submitted_at', 'otters,s1,2020-11-20 12:00', 'otters,s2,2020-11-20 12:00',
  's3,s3,2020-11-20 23:59:30', 's4,s4,2020-11-22 23:59:30',
];

async function makePairsFixture(kit: string, archive: string): Promise<void> {
  const root = makeScratchFolder('flotilla-pairs-');
  const folder = path.join(root, 'course');
  const write = (name: string, text: string): void =>
    writeFilesInto(root, [[name, Buffer.from(text)]]);
  const run = (cwd: string, ...words: readonly string[]): void => {
    execFileSync(process.execPath, [path.join(kit, 'harness/cli/flotilla.js'), 'course', ...words],
      {cwd, stdio: 'inherit'});
  };
  write('class.csv', 'id,name\ns1,Ada Lovelace\ns2,Ben Moog\ns3,Cleo Ash\ns4,Dan Roe\n');
  write('roster.csv', ROSTER.join('\n'));
  const log = fs.readFileSync(path.join(kit, 'reference/log.ts'), 'utf8');
  for (const name of ['otters', 's3', 's4']) write(`lab1/${name}/log.ts`, log);
  run(root, 'new', 'course', '--zone', 'Europe/Berlin', '--students', 'class.csv');
  write('course/course.json', JSON.stringify(SETTINGS));
  write('course/exam/points.csv', 'id,right,questions\ns1,9,10\ns2,4,10\n');
  run(folder, 'grade', '1', '../lab1', '--roster', '../roster.csv', '--jobs', '1');
  run(folder, 'extend', 's4', '1', '2020-11-22');
  for (const name of filesBelow(folder)) {
    if (!KEPT.includes(name)) fs.rmSync(path.join(folder, name));
  }
  fs.mkdirSync(path.dirname(archive), {recursive: true});
  await pack(folder, archive);
  removeFolder(root);
}

void makePairsFixture(path.resolve(process.argv[2]!), fixture(process.argv[3]!, 'pairs.tar.br'));
