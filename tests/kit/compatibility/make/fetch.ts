/**
 * Makes the fixture of a course that has fetched lab 1 from a class with several kinds of date.
 *
 * The word `undated` after the fixture's name leaves the lab's due date to Moodle.
 * The word `groups` fetches from two pairs instead, who have swapped partners since their uploads.
 * The word `numbers` lists the class by its numbers in Moodle, and then forgets Ada.
 * Read next: ../README.md, which says how to call it; ../courses/fetches.long.spec.ts, its reader.
 */
import fs from 'node:fs';
import path from 'node:path';
import {forgetInCourse} from '../../../../harness/gradebook/commands/course/course-undo';
import {ChangingMoodle} from '../../gradebook/moodle/changing-moodle';
import {ConnectedCourse} from '../../gradebook/moodle/connected-course';
import {SoloMoodle} from '../../gradebook/moodle/solo-moodle';
import {filesBelow, pack} from '../archive';
import {fixture} from '../fixtures';

const KEPT = ['course.json', 'students.csv', 'results/journal.jsonl', 'results/totals.csv'];

function makeSoloCourse(moodle: SoloMoodle): ConnectedCourse {
  moodle.varyClass();
  return moodle.makeCourse();
}

function makeSwappedCourse(moodle: ChangingMoodle): ConnectedCourse {
  moodle.handIn(1, 8, '15 12:00:07');
  moodle.handIn(2, 3, '16 09:30:41');
  moodle.swap('ben', 'dan');
  const trial = new ConnectedCourse(moodle.address);
  const lines = moodle.users.map(({login}) => `${login}@uni.example\n`);
  trial.write('course/students.csv', `email\n${lines.join('')}`);
  return trial;
}

function listByNumbers(trial: ConnectedCourse, {users}: SoloMoodle): void {
  const lines = Object.values(users).map(({fullname, id}) => `${fullname},${id}\n`);
  trial.write('course/students.csv', `name,Moodle id\n${lines.join('')}`);
}

async function makeFetchFixture(archive: string, word: string | undefined): Promise<void> {
  const moodle = word === 'groups' ? new ChangingMoodle() : new SoloMoodle();
  await moodle.start();
  const trial = moodle instanceof SoloMoodle ? makeSoloCourse(moodle) : makeSwappedCourse(moodle);
  try {
    trial.reports = ['csv'];
    if (word === 'undated') trial.edit({labs: {1: {points: 10}}});
    if (word === 'numbers' && moodle instanceof SoloMoodle) listByNumbers(trial, moodle);
    await trial.fetch(1);
    if (word === 'numbers') await forgetInCourse(trial.open(), 'Ada Lovelace');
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

void makeFetchFixture(fixture(process.argv[2] ?? '', 'fetch.tar.br'), process.argv[3]);
