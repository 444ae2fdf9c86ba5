/**
 * Lists the codes of a stored course's open items, each with what `course confirm` would store.
 *
 * Read next: codes.long.spec.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {findAllItems} from '../../../../harness/gradebook/commands/course/course-reports';
import {openCourse} from '../../../../harness/gradebook/course-folder/course';
import {currentGrades} from '../../../../harness/gradebook/course-folder/course-journal';
import type {ConfirmedItem} from '../../../../harness/gradebook/journal/acts';
import type {Confirmable} from '../../../../harness/gradebook/points/confirmations';

type Edit = readonly [file: string, change: (text: string) => string];

/** Each variant of a course raises items that the stored one does not have. */
export const VARIANTS: Readonly<Record<string, Edit>> = {
  'as stored': ['course.json', text => text],
  'without its confirmations': ['results/journal.jsonl', text =>
    text.replace(/^.*("type":"confirm"|checked [0-9a-f]{6}).*\n/gm, '')],
  'on Moodle': ['course.json', text => JSON.stringify({...JSON.parse(text), platform: 'moodle'})],
  'with other maxima in Canvas': ['students.csv', text =>
    text.replace(/Points Possible.*/, row => row.replace(/[\d.]+/g, '3'))],
  'with marks in Canvas': ['students.csv', text =>
    text.replace(/(?<=@.*),(?=,|\r?$)/gm, ',1')],
};

/** A line is a code, a kind, a lab, the hash of the facts, and the people. */
export function listIdentities(folder: string, variant: string): readonly string[] {
  const [name, change] = VARIANTS[variant]!;
  const file = path.join(folder, name);
  const stored = fs.readFileSync(file, 'utf8');
  fs.writeFileSync(file, change(stored));
  try {
    const lines = listOpen(folder).flatMap(({code, confirms}) =>
      confirms.map(({kind, lab = '-', facts, who}) =>
        [code, kind, lab, facts, ...who.map(nameOf).sort()].join(' ')));
    return [...new Set(lines)].sort();
  } finally {
    fs.writeFileSync(file, stored);
  }
}

function listOpen(folder: string): readonly Confirmable[] {
  const course = openCourse({course: folder});
  return findAllItems(course, currentGrades(course))
    .flatMap<Partial<Confirmable>>(item => item.codedItems ?? [item])
    .filter((one): one is Confirmable => one.code !== undefined);
}

function nameOf({student, submission}: ConfirmedItem['who'][number]): string {
  return student?.id ?? student?.email ?? submission;
}
