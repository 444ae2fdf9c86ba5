/**
 * Makes the fixture of a course that has fetched lab 1 from a class with several kinds of date.
 *
 * The word `undated` after the fixture's name leaves the lab's due date to Moodle.
 * Read next: ../README.md, which says how to call it; ../fetches.long.spec.ts, its reader.
 */
import fs from 'node:fs';
import path from 'node:path';
import {SoloMoodle} from '../../moodle/solo-moodle';
import {filesBelow, pack} from '../archive';
import {fixture} from '../fixtures';

const KEPT = ['course.json', 'students.csv', 'results/journal.jsonl', 'results/totals.csv'];

async function makeFetchFixture(archive: string, dates: string | undefined): Promise<void> {
  const moodle = new SoloMoodle();
  await moodle.start();
  moodle.varyClass();
  const trial = moodle.makeCourse();
  try {
    trial.reports = ['csv'];
    if (dates === 'undated') trial.edit({labs: {1: {points: 10}}});
    await trial.fetch(1);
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
