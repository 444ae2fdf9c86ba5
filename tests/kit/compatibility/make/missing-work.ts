/**
 * Makes the fixture of a course with each act that decides about missing work.
 *
 * Lab 1 is fetched from the recorded Moodle, which has nothing by Eva and Ola, and hides Sam. Staff
 * excuse Sam from both labs, and give the 0 of a student who joins later. Lab 2 comes as files,
 * with a worksheet that says "No submission" for Eva. A comment has the code of that item.
 * Read next: ../README.md, which says how to call it; ../courses/witnesses.long.spec.ts, its
 * reader.
 */
import fs from 'node:fs';
import path from 'node:path';
import {adjustPoints} from '../../../../harness/gradebook/commands/course/course-adjust';
import {excuseFromLabs} from '../../../../harness/gradebook/commands/course/course-excuse';
import {findAbsentees} from '../../../../harness/gradebook/commands/items/missing-work';
import {currentGrades} from '../../../../harness/gradebook/course-folder/course-journal';
import {ConnectedCourse} from '../../gradebook/moodle/connected-course';
import {RecordedMoodle} from '../../gradebook/moodle/recorded-moodle';
import {filesBelow, pack} from '../archive';
import {fixture} from '../fixtures';

const KEPT = ['course.json', 'students.csv', 'results/journal.jsonl'];
const WORKSHEET = [
  'Identifier,Full name,Email address,Status,Grade,Maximum Grade,Last modified (submission)',
  'Participant 61,Ada Lovelace,ada@uni.example,Submitted for grading,,10,"9 October 2020, 9:00 AM"',
  'Participant 62,Eva Novak,eva@uni.example,No submission,,10,-',
].join('\n');

async function enterTerm(trial: ConnectedCourse): Promise<void> {
  await trial.fetch(1);
  trial.edit({moodle: undefined, platform: 'moodle'});
  excuseFromLabs(trial.open(), {student: 'sam@uni.example', labs: '1-2'});
  trial.write('course/students.csv', `${trial.read('students.csv')}Lea Late,lea@uni.example\n`);
  await trial.confirmMissing();
  trial.write('lab2/Ada Lovelace_61_assignsubmission_file/framing.ts', '// 8');
  await trial.grade(2, 'lab2', {moodle: trial.write('worksheet.csv', WORKSHEET), fileTimes: false});
  const reason = `checked ${findAbsentees(2, currentGrades(trial.open()))!.code}`;
  adjustPoints(trial.open(), {student: 'ada@uni.example', part: '2', points: '0', reason});
}

async function makeMissingWorkFixture(archive: string): Promise<void> {
  const moodle = new RecordedMoodle();
  await moodle.start();
  moodle.play('fetch');
  const trial = new ConnectedCourse(moodle.address);
  try {
    await enterTerm(trial);
    for (const name of filesBelow(trial.folder).filter(own => !KEPT.includes(own))) {
      fs.rmSync(path.join(trial.folder, name));
    }
    fs.mkdirSync(path.dirname(archive), {recursive: true});
    await pack(trial.folder, archive);
  } finally {
    moodle.stop();
    trial.remove();
  }
}

void makeMissingWorkFixture(fixture(process.argv[2] ?? '', 'course.tar.br'));
