/**
 * Makes a course in which lab 1 was graded, with its downloads beside it.
 *
 * Ada hands in the reference and gets a point by hand. Kim hands in the skeleton, and later mails
 * the reference. Then the class is graded again. Max hands in nothing.
 * Read next: ../courses/courses.long.spec.ts, whose fake worker reads points from each file's first
 * line.
 */
import fs from 'node:fs';
import path from 'node:path';
import {filesBelow} from '../archive';
import type {Release} from './release';

const HAND_INS = [
  {folder: 'lab1/s1', source: 'reference', points: 8, day: '2020-11-05'},
  {folder: 'lab1/s2', source: 'skeleton', points: 0, day: '2020-11-05'},
  {folder: 'mail/s2', source: 'reference', points: 8, day: '2020-11-09'},
];
const COMMANDS = [
  'grade 1 ../lab1', 'grade 1 ../mail/s2', 'adjust s1 1 +1 oral', 'grade 1 ../lab1',
];
const LEFT_OUT = /^course\/(?:\.flotilla|results\/(?:report\/submissions|feedback))\//;

export async function makeCourseWithDownloads(release: Release, work: string): Promise<void> {
  for (const {folder, source, points, day} of HAND_INS) {
    for (const name of ['log.ts', 'tests/log.test.ts']) {
      const file = path.join(work, folder, name);
      fs.mkdirSync(path.dirname(file), {recursive: true});
      fs.writeFileSync(file, `// ${points}\n${fs.readFileSync(release.at(source, name), 'utf8')}`);
      fs.utimesSync(file, new Date(day), new Date(day));
    }
  }
  fs.writeFileSync(path.join(work, 'class.csv'),
    'id,name\ns1,Ada Lovelace\ns2,Kim Lee\ns3,Max Ott\n');
  await release.run([
    'course', 'new', 'course', '--zone', 'UTC', '--students', 'class.csv', '--platform', 'other',
    '--due', '1=2020-11-10 23:59',
  ], {cwd: work});
  for (const command of COMMANDS) {
    await release.run(['course', ...command.split(' ')], {cwd: path.join(work, 'course')});
  }
  for (const name of filesBelow(work)) if (LEFT_OUT.test(name)) fs.rmSync(path.join(work, name));
}
