/**
 * Makes the fixture of a course whose filled-in worksheet has three warnings in .answers.json.
 *
 * Kim's grade is locked, Ada's attempt is reopened, and the assignment has another maximum.
 * Read next: ../README.md, which says how to call it; ../items/worksheet.long.spec.ts, its reader.
 */
import path from 'node:path';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {writeWorksheet} from '../../gradebook/trials/moodle-worksheet';
import {fixture} from '../fixtures';
import {CourseMaker} from './course-maker';

const SETTINGS = {
  timeZone: 'UTC', seeds: 1, hiddenSeeds: {count: 0, secret: DEFAULT_POLICY.hiddenSeeds.secret},
  labs: {1: {points: 10, due: '2020-11-10 12:00'}}, platform: 'moodle',
};
const KIM = {name: 'Kim Lee', email: 'kim@uni.example'};
const ADA = {name: 'Ada Roe', email: 'ada@uni.example'};
const MAX = {name: 'Max Orr', email: 'max@uni.example'};
const KEPT = ['results/.answers.json', 'results/moodle-worksheet.csv'];

async function makeWorksheetFixture(kit: string, archive: string): Promise<void> {
  const maker = new CourseMaker(kit);
  const lines = [KIM, ADA, MAX].map(({name, email}, n) => `s${n + 1},${name},${email}\n`);
  maker.write('class.csv', `id,name,email\n${lines.join('')}`);
  maker.run(['new', 'course', '--zone', 'UTC', '--students', 'class.csv'], maker.root);
  maker.write('course/course.json', JSON.stringify(SETTINGS));
  for (const id of ['s1', 's2', 's3']) maker.handInLab1(`lab1/${id}`);
  maker.grade('1', 'lab1', ['--at', '2020-11-09 12:00']);
  maker.write('sheet.csv', writeWorksheet([
    {participant: 501, student: KIM, status: 'Submitted for grading', isLocked: true},
    {participant: 502, student: ADA, status: 'Reopened'},
    {participant: 503, student: MAX, status: 'Submitted for grading'},
  ], 'UTC', 100));
  maker.run(['report', '1', '--moodle', '../sheet.csv']);
  await maker.packInto(archive, KEPT);
}

const [kit = '', name = ''] = process.argv.slice(2);
void makeWorksheetFixture(path.resolve(kit), fixture(name, 'worksheet.tar.br'));
