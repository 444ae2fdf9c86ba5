/**
 * Makes the fixture of a course on Canvas with a lab's column, an exam and a column for the total.
 *
 * Lab 1 is worth 10, its review 5, lab 2 is worth 20, and the exam 6. Ada (s100) does everything.
 * Ben (s101) is excused from lab 1, but has a mark in its review. Cleo (s102) has missed lab 1.
 * Dan (s103) has no line in the exam. Eve (s104) is excused from lab 2.
 *
 * A third argument adds what is new in schema 14: a midterm of 15 and a hunt of 3. Ada is excused
 * from the review, Cleo from the midterm, Dan from the exam, and Eve from the hunt.
 * Read next: ../README.md, which says how to call it; ../courses/cells.long.spec.ts, its reader.
 */
import fs from 'node:fs';
import path from 'node:path';
import type {CellEvent} from '../../gradebook/trials/drawn-cells';
import {KitProcess} from '../../gradebook/trials/kit-process';
import {withCellStaff} from '../../gradebook/trials/trial-cells';
import {filesBelow, pack} from '../archive';
import {fixture} from '../fixtures';

const KEPT = /^(?:course\.json|students\.csv|(?:exam|hunt|hand-ins|results)\/)/;
const EVENTS: readonly CellEvent[] = [
  {type: 'wait', days: 1},
  {type: 'download', lab: 1, senders: [0, 1, 3, 4]},
  {type: 'zeros'},
  ...[0, 1, 3, 4].map(who => ({type: 'mark', who, column: 'review1', points: 4} as const)),
  {type: 'excuse', who: 1, cell: 1},
  {type: 'excuse', who: 4, cell: 2},
  {type: 'wait', days: 4},
  {type: 'download', lab: 2, senders: [0, 1, 2, 3]},
  {type: 'list', list: 'quiz', present: [0, 1, 2, 4]},
];
const EVENTS_OF_SCHEMA_14: readonly CellEvent[] = [
  ...[0, 1, 2, 3, 4].map(who => ({type: 'mark', who, column: 'midterm', points: 12} as const)),
  {type: 'list', list: 'hunt', present: [0, 1, 2, 3]},
  {type: 'excuse', who: 0, cell: 'review1'},
  {type: 'excuse', who: 2, cell: 'midterm'},
  {type: 'excuse', who: 3, cell: 'quiz'},
  {type: 'excuse', who: 4, cell: 'hunt'},
];

async function makeCellsFixture(
  folder: string, archive: string, events: readonly CellEvent[],
): Promise<void> {
  const kit = new KitProcess(folder);
  try {
    await withCellStaff(kit, {platform: 'Canvas', freeDays: 0}, async staff => {
      const {course} = staff.files;
      staff.reports = ['csv', 'json'];
      for (const event of events) await staff.take(event);
      process.stdout.write(await staff.run('report'));
      for (const name of filesBelow(course).filter(own => !KEPT.test(own))) {
        fs.rmSync(path.join(course, name));
      }
      fs.mkdirSync(path.dirname(archive), {recursive: true});
      await pack(course, archive);
    });
  } finally {
    await kit.close();
  }
}

const [kit = '', name = '', all] = process.argv.slice(2);
void makeCellsFixture(path.resolve(kit), fixture(name, 'cells.tar.br'),
  all === undefined ? EVENTS : [...EVENTS, ...EVENTS_OF_SCHEMA_14]);
