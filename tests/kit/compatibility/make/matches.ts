/**
 * Makes the fixture of a course in which staff have confirmed a match by name.
 *
 * Kim Lee (s1) and Ada Roe (s2) hand in lab 1 on Moodle, and the grading has no worksheet.
 * Read next: ../README.md, which says how to call it; ../confirmations.long.spec.ts, which reads it.
 */
import path from 'node:path';
import {DEFAULT_POLICY} from '../../../../harness/instructor/points/policy';
import {fixture} from '../fixtures';
import {CourseMaker} from './course-maker';

const SETTINGS = {
  timeZone: 'UTC', seeds: 1, hiddenSeeds: {count: 0, secret: DEFAULT_POLICY.hiddenSeeds.secret},
  labs: {1: {points: 10}},
};

async function makeMatchesFixture(kit: string, archive: string): Promise<void> {
  const maker = new CourseMaker(kit);
  maker.write('class.csv', 'id,name\ns1,Kim Lee\ns2,Ada Roe\n');
  maker.run(['new', 'course', '--zone', 'UTC', '--students', 'class.csv'], maker.root);
  maker.write('course/course.json', JSON.stringify(SETTINGS));
  maker.handInLab1('lab1/Kim Lee_501_assignsubmission_file');
  maker.handInLab1('lab1/Ada Roe_502_assignsubmission_file');
  maker.grade('1', 'lab1', []);
  const [, code] = /by name alone.*?course\s+confirm\s+(\w{6})/s.exec(maker.run(['status']))!;
  maker.run(['confirm', code!]);
  await maker.packInto(archive);
}

const [kit = '', name = ''] = process.argv.slice(2);
void makeMatchesFixture(path.resolve(kit), fixture(name, 'matches.tar.br'));
