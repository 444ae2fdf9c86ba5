/**
 * Makes the fixture of a course that has advised lab 1 for upload, with a 0 for Max (s3).
 *
 * Its `report 1` has written both canvas.csv and moodle.csv. A third argument keeps the files in
 * which kits before 0.12.0 remembered that.
 * Read next: ../README.md, which says how to call it; ../courses/gradebooks.long.spec.ts, its
 * reader.
 */
import path from 'node:path';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {fixture} from '../fixtures';
import {CourseMaker} from './course-maker';

const SETTINGS = {
  timeZone: 'UTC', seeds: 1, hiddenSeeds: {count: 0, secret: DEFAULT_POLICY.hiddenSeeds.secret},
  labs: {1: {points: 10, due: '2020-11-10 12:00'}, 2: {points: 10}}, formats: ['moodle'],
};
const EXPORT = [
  'Student,ID,SIS User ID,SIS Login ID,Section,Lab 1 (901),Lab 2 (902)',
  '    Points Possible,,,,,10,10',
  'Kim Lee,11,s1,kim,A,,', 'Ada Roe,12,s2,ada,A,,', 'Max Orr,13,s3,max,A,,', '',
];
const FORMER_MEMORY = ['results/memory.bin', 'results/.answers.json'];

async function makeGradebooksFixture(
  kit: string, archive: string, more: readonly string[],
): Promise<void> {
  const maker = new CourseMaker(kit);
  maker.write('class.csv', EXPORT.join('\n'));
  maker.run(['new', 'course', '--zone', 'UTC', '--students', 'class.csv'], maker.root);
  maker.write('course/course.json', JSON.stringify(SETTINGS));
  for (const id of ['s1', 's2']) maker.handInLab1(`lab1/${id}`);
  maker.grade('1', 'lab1', ['--at', '2020-11-09 12:00']);
  maker.run(['report', '1']);
  await maker.packInto(archive, more);
}

const [kit = '', name = '', former] = process.argv.slice(2);
void makeGradebooksFixture(path.resolve(kit), fixture(name, 'gradebooks.tar.br'),
  former === undefined ? [] : FORMER_MEMORY);
