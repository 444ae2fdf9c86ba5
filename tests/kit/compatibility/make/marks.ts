/**
 * Makes the fixture of a course with --file-times for Max (s3), and then with Canvas's marks.
 *
 * Canvas's download is graded as labs 1 and 2, which have different due dates. Ada (s2) is LATE,
 * and staff have confirmed that.
 * Read next: ../README.md, which says how to call it; ../courses/file-times.long.spec.ts, its
 * reader.
 */
import fs from 'node:fs';
import path from 'node:path';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {fixture} from '../fixtures';
import {CourseMaker} from './course-maker';

const SETTINGS = {
  timeZone: 'UTC', seeds: 1, hiddenSeeds: {count: 0, secret: DEFAULT_POLICY.hiddenSeeds.secret},
  labs: {1: {points: 10, due: '2020-11-10 12:00'}, 2: {points: 10, due: '2020-11-17 12:00'}},
  late: {penaltyPerDay: 0.1},
};
const EXPORT = [
  'Student,ID,SIS User ID,SIS Login ID,Section,Lab 1 (91),Lab 2 (92)',
  '    Points Possible,,,,,10,10',
  'Kim Lee,4101,s1,kim,A,,', 'Ada Roe,4102,s2,ada,A,,', 'Max Orr,4103,s3,max,A,,', '',
];
const WRITTEN = new Date('2020-11-11T11:00:00Z');

async function makeMarksFixture(kit: string, archive: string): Promise<void> {
  const maker = new CourseMaker(kit);
  maker.write('class.csv', EXPORT.join('\n'));
  maker.run(['new', 'course', '--zone', 'UTC', '--students', 'class.csv'], maker.root);
  maker.write('course/course.json', JSON.stringify(SETTINGS));
  maker.handInLab1('mail/s3');
  fs.utimesSync(path.join(maker.root, 'mail/s3/log.ts'), WRITTEN, WRITTEN);
  maker.grade('1', 'mail/s3', ['--file-times']);
  const log = fs.readFileSync(path.join(kit, 'reference/log.ts'), 'utf8');
  for (const name of ['leekim_4101_9001', 'roeada_LATE_4102_9002']) {
    maker.write(`canvas/${name}_log.ts`, log);
  }
  maker.grade('1-2', 'canvas', []);
  const codes = maker.run(['status']).matchAll(/Canvas marks these late.*confirm (\w{6})/g);
  maker.run(['confirm', ...[...codes].map(([, code]) => code!)]);
  await maker.packInto(archive);
}

const [kit = '', name = ''] = process.argv.slice(2);
void makeMarksFixture(path.resolve(kit), fixture(name, 'marks.tar.br'));
