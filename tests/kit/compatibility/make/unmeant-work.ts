/**
 * Makes the fixture of a course in which nobody's lab 1 counts as it was meant.
 *
 * Ann's second attempt is the skeleton, Bob's log.ts lacks an export, and Cem's draft lies beside
 * his zip. Dee is late, which the marking sheet records. Her lab 3 throws while it loads, and comes
 * without the earlier labs.
 * Read next: ../README.md, which says how to call it; ../courses/unmeant-work.long.spec.ts, its
 * reader.
 */
import {zipSync} from 'fflate';
import fs from 'node:fs';
import path from 'node:path';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {readKitFile} from '../../../../harness/parts/kit-files';
import {shortGrading} from '../../gradebook/grading/short-grading';
import {fixture} from '../fixtures';
import {CourseMaker} from './course-maker';

const SETTINGS = {
  timeZone: 'UTC', seeds: 1, hiddenSeeds: {count: 0, secret: DEFAULT_POLICY.hiddenSeeds.secret},
  labs: {1: {due: '2020-11-10 12:00'}}, late: {penaltyPerDay: 0.1},
};

async function makeUnmeantWork(archive: string): Promise<void> {
  Object.assign(process.env, shortGrading('append', 'own-tests', 'receiver-1'));
  const maker = new CourseMaker(path.resolve('.'));
  const log = readKitFile('reference/log.ts');
  const attempt = (id: string, day: string, file: string): string =>
    `lab1/Lab 1_${id}_attempt_2020-11-${day}-10-00-00_${file}`;
  maker.write('class.csv', 'id,name\nann,Ann Ash\nbob,Bob Berg\ncem,Cem Can\ndee,Dee Dorn\n');
  maker.run(['new', 'course', '--zone', 'UTC', '--students', 'class.csv'], maker.root);
  maker.write('course/course.json', JSON.stringify(SETTINGS));
  maker.handInLab1('early/ann');
  maker.grade('1', 'early', ['--at', '2020-11-08 10:00']);
  maker.write(attempt('ann', '09', 'log.ts'), readKitFile('skeleton/log.ts'));
  maker.write(attempt('bob', '09', 'log.ts'), log.replace('export class', 'class'));
  maker.write(attempt('cem', '09', 'log.ts'), `${log};`);
  fs.writeFileSync(path.join(maker.root, attempt('cem', '09', 'work.zip')),
    zipSync({'log.ts': Buffer.from(log)}));
  maker.write(attempt('dee', '11', 'log.ts'), log);
  maker.grade('1', 'lab1', []);
  for (const [id, start] of [['cem', ''], ['dee', 'throw new Error();\n']] as const) {
    maker.write(`lab3/${id}/terms.ts`, readKitFile('reference/terms.ts'));
    maker.write(`lab3/${id}/replication.ts`, start + readKitFile('reference/replication.ts'));
  }
  maker.grade('3', 'lab3', ['--at', '2020-11-20 12:00']);
  maker.run(['sheet', '1', '--out', 'sheet.csv']);
  await maker.packInto(archive, ['sheet.csv']);
}

void makeUnmeantWork(fixture(process.argv[2] ?? '', 'course.tar.br'));
