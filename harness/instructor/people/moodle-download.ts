/**
 * Recognizes a download from Moodle, so that remedies can name its worksheet before a roster.
 *
 * Moodle's names have no id, and a file's date is only that of its upload, in the site's zone. The
 * worksheet has the student and the time of her hand-in, and nobody has to type it.
 * Read next: who-is-who.ts; reports/formats/moodle-rows.ts.
 */
import {listWorksheets} from '../journal/worksheets';
import type {ClassGrades} from '../points/class-grades';
import type {People} from './people';
import type {Person} from './register';

export const GIVE_WORKSHEET = 'Moodle\'s grading worksheet with --moodle';

export function hasMoodleName(names: readonly string[]): boolean {
  return names.some(name => name.includes('_assignsubmission'));
}

export function hasMoodleDownload({owners}: Pick<People, 'owners'>): boolean {
  return hasMoodleName([...owners.keys()].map(({submission}) => submission));
}

/** Names the options that can say whose submissions these are. */
export function listOwnerOptions(people: Pick<People, 'owners'>): string {
  return hasMoodleDownload(people) ? '--moodle or --roster' : '--roster';
}

/** Finds the anonymous students whose points a worksheet takes, so that they need no name yet. */
export function findHiddenStudents({people, acts}: ClassGrades): ReadonlySet<Person> {
  const onWorksheets = [...people.owners]
    .filter(([handIn]) => hasMoodleName([handIn.submission]) && people.anonymity.hides(handIn))
    .filter(([{assignment}]) => assignment.every(lab => listWorksheets(acts, lab).length > 0));
  const owners = onWorksheets.flatMap(([, own]) => own);
  return new Set(owners.filter(({student}) => (student?.id ?? student?.email) === undefined));
}
