/**
 * Finds the students who may be behind the unmatched names of a download from Moodle.
 *
 * Read next: people/moodle-download.ts.
 */
import {listWorksheets} from '../journal/worksheets';
import {hasMoodleName} from '../people/moodle-download';
import type {Person} from '../people/register';
import type {ClassGrades} from './class-grades';

/** Finds the anonymous students whose points a worksheet takes, so that they need no name yet. */
export function findHiddenStudents({people, acts}: ClassGrades): ReadonlySet<Person> {
  const onWorksheets = [...people.owners]
    .filter(([handIn]) => hasMoodleName([handIn.submission]) && people.anonymity.hides(handIn))
    .filter(([{assignment}]) => assignment.every(lab => listWorksheets(acts, lab).length > 0));
  const owners = onWorksheets.flatMap(([, own]) => own);
  return new Set(owners.filter(({student}) => (student?.id ?? student?.email) === undefined));
}
