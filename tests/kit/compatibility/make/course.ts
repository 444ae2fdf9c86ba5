/**
 * Makes the fixture of a course folder with today's kit and a fake worker.
 *
 * Its journal has a grading, points by hand, an extension, and more points that were undone. Since
 * schema 5 it also has a resubmission, a regrade and a forgotten student, and hand-ins/ is there.
 * Schema 6 adds a withdrawal and a readmitted student. Schema 7 adds a failure's text, and a
 * marking sheet that was given back and then edited once more. Schema 8 adds a resubmission after
 * marking, and late work that changes lab 3 only through lab 2's file. Schema 9 adds an attempt
 * that was not graded, a warning about its download, a rubric and a dispute.
 * Read next: ../README.md, which says how to call it; ../courses/courses.long.spec.ts, which reads
 * it.
 */
import fs from 'node:fs';
import path from 'node:path';
import {
  adjustPoints, extendDueDate,
} from '../../../../harness/gradebook/commands/course/course-adjust';
import {
  forgetInCourse, undoInCourse,
} from '../../../../harness/gradebook/commands/course/course-undo';
import {withdrawHandIn} from '../../../../harness/gradebook/commands/course/course-withdraw';
import {handedInOn, TrialCourse} from '../../gradebook/trials/trial-course';
import {
  ADJUSTMENT, COMMENT, expectSaved, onLine, TrialPage,
} from '../../gradebook/trials/trial-page';
import {BREAKS, REASON, REVIEW, TrialSheet} from '../../gradebook/trials/trial-sheet';
import {filesBelow, pack} from '../archive';
import {fixture} from '../fixtures';

const KEPT = ['course.json', 'students.csv', 'results/journal.jsonl', 'results/canvas.csv'];
const KEPT_FOLDERS = ['hand-ins/', 'results/failures/', 'marking/'];

async function markBySheet(trial: TrialCourse): Promise<void> {
  const sheet = await TrialSheet.write(trial);
  sheet.set('1/only-a-conflict-cuts', {comment: 'Cut only at a conflict.'});
  sheet.set('s101', {[REVIEW]: '4', comment: 'log.ts:1 Say more.'});
  sheet.set('s103', {adjustment: '-0.5', [REASON]: 'Long functions.\nSplit them.'});
  await sheet.give();
  sheet.set('s103', {[REVIEW]: '3'}).save();
}

async function handInAfterMarking(trial: TrialCourse): Promise<void> {
  trial.handIn('repair/s101', 10, {day: 3});
  await trial.grade(1, 'repair/s101', {at: handedInOn(3)});
  trial.handIn('lab3/s103', 5);
  await trial.grade(3, 'lab3/s103', {at: handedInOn(0)});
  trial.write('lab3/s103/framing.ts', '// 9\n');
  await trial.grade(3, 'lab3/s103', {at: handedInOn(2)});
}

async function handInTwoAttempts(trial: TrialCourse): Promise<void> {
  trial.write('lab2/Lab 2_s100_attempt_2020-11-07-11-00-00_framing.ts', '// 4');
  trial.write('lab2/Lab 2_s100_attempt_2020-11-09-11-00-00_framing.ts', '// 6');
  for (const id of ['s101', 's103']) trial.handIn(`lab2/${id}`, 2);
  trial.write('lab2/stray.ts', '');
  await trial.grade(2, 'lab2');
}

async function markWithRubric(trial: TrialCourse): Promise<void> {
  const page = new TrialPage(trial, 2);
  const sheet = await TrialSheet.write(trial, {}, 2);
  expectSaved(page.add('s100', onLine(1, 'framing.ts'), {value: 'No check.', points: '-1'}));
  expectSaved(page.tick('s101', 'No check.'));
  expectSaved(page.editItem('No check.', {value: 'Check the length.', points: '-0.5'}));
  expectSaved(page.add('s100', COMMENT, 'Clear names.'));
  expectSaved(page.set('s103', ADJUSTMENT, '2'));
  await sheet.set('s100', {comment: 'Good tests.'}).set('s103', {adjustment: '1'}).give();
}

async function makeCourseFixture(archive: string): Promise<void> {
  const trial = new TrialCourse({columns: {review: {points: 5, title: 'Code review'}}});
  trial.handIn('lab1/s100', 8);
  trial.handIn('lab1/s101', 6, {day: 2, version: BREAKS});
  trial.handIn('lab1/s102+s103', 7);
  await trial.grade(1, 'lab1');
  await forgetInCourse(trial.open(), 'eve');
  await forgetInCourse(trial.open(), 'cleo');
  await forgetInCourse(trial.open(), 'eve', {readmit: true});
  trial.handIn('mail/s100', 9);
  await trial.grade(1, 'mail/s100', {at: '2020-11-10 11:30'});
  trial.corrections[1] = 1;
  await trial.regrade();
  await adjustPoints(trial.open(), {student: 'ada', part: '1', points: '+2', reason: 'oral check'});
  await extendDueDate(trial.open(), {student: 'ben', lab: '1', time: '1d'});
  await adjustPoints(trial.open(), {student: 'dan', part: '1', points: '-3', reason: 'a mistake'});
  undoInCourse(trial.open());
  withdrawHandIn(trial.open(), {student: 'ada', lab: '1'});
  await markBySheet(trial);
  await handInAfterMarking(trial);
  await handInTwoAttempts(trial);
  await markWithRubric(trial);
  for (const name of filesBelow(trial.folder)) {
    const isKept = KEPT.includes(name) || KEPT_FOLDERS.some(folder => name.startsWith(folder));
    if (!isKept) fs.rmSync(path.join(trial.folder, name));
  }
  fs.mkdirSync(path.dirname(archive), {recursive: true});
  await pack(trial.folder, archive);
  trial.remove();
}

void makeCourseFixture(fixture(process.argv[2]!, 'course.tar.br'));
