/**
 * Makes the fixture of a course in which staff have confirmed a match by name.
 *
 * Kim Lee (s1) and Ada Roe (s2) hand in lab 1 on Moodle, and the grading has no worksheet.
 *
 * With `all`, it gets the rest of schema 12. Lab 2 is overdue, and only Ada hands it in. Moodle
 * has reopened Kim's attempt, and an earlier worksheet is given again. Staff confirm both items.
 * With `typed`, staff confirm nothing, but type the code into a comment, and adjust Ada's points.
 * Read next: ../README.md, which says how to call it; ../courses/confirmations.long.spec.ts, its
 * reader.
 */
import path from 'node:path';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {fixture} from '../fixtures';
import {CourseMaker} from './course-maker';

const SETTINGS = {
  timeZone: 'UTC', seeds: 1, hiddenSeeds: {count: 0, secret: DEFAULT_POLICY.hiddenSeeds.secret},
  labs: {1: {points: 10}},
};

function writeWorksheet(maker: CourseMaker, name: string, statusOfKim: string): void {
  maker.write(name, [
    'Identifier,Full name,ID number,Status,Grade,Maximum Grade,Last modified (submission)',
    `Participant 601,Kim Lee,s1,${statusOfKim},,10.00,-`,
    'Participant 602,Ada Roe,s2,Submitted for grading,,10.00,"9 November 2020, 11:00 AM"', '',
  ].join('\n'));
}

function addActsOfSchema12(maker: CourseMaker): void {
  const labs = {...SETTINGS.labs, 2: {points: 10, due: '2020-11-10 12:00'}};
  maker.write('course/course.json', JSON.stringify({...SETTINGS, labs}));
  maker.write('lab2/Ada Roe_602_assignsubmission_file/framing.ts', 'export {};');
  writeWorksheet(maker, 'first.csv', 'Draft (not submitted)');
  writeWorksheet(maker, 'later.csv', 'Reopened');
  maker.grade('2', 'lab2', ['--moodle', '../first.csv']);
  for (const name of ['later', 'first']) maker.run(['report', '2', '--moodle', `../${name}.csv`]);
  maker.run(['confirm', ...maker.run(['status']).match(/(?<=course\s+confirm\s+)[0-9a-f]{6}/g)!]);
}

async function makeMatchesFixture(
  kit: string, archive: string, variant: string | undefined,
): Promise<void> {
  const maker = new CourseMaker(kit);
  maker.write('class.csv', 'id,name\ns1,Kim Lee\ns2,Ada Roe\n');
  maker.run(['new', 'course', '--zone', 'UTC', '--students', 'class.csv'], maker.root);
  maker.write('course/course.json', JSON.stringify(SETTINGS));
  maker.handInLab1('lab1/Kim Lee_501_assignsubmission_file');
  maker.handInLab1('lab1/Ada Roe_502_assignsubmission_file');
  maker.grade('1', 'lab1', []);
  const [, code] = /by name alone.*?course\s+confirm\s+(\w{6})/s.exec(maker.run(['status']))!;
  if (variant === 'typed') {
    maker.run(['adjust', 's1', '1', '0', `checked ${code}`]);
    maker.run(['adjust', 's2', '1', '+1', 'Oral check']);
  } else {
    maker.run(['confirm', code!]);
  }
  if (variant === 'all') addActsOfSchema12(maker);
  await maker.packInto(archive);
}

const [kit = '', name = '', variant] = process.argv.slice(2);
void makeMatchesFixture(path.resolve(kit), fixture(name, 'matches.tar.br'), variant);
