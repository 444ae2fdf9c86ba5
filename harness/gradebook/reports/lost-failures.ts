/**
 * Says whose pages lack the texts of their failures, because files in failures/ are gone.
 *
 * Read next: points/failure-texts.ts.
 */
import {FAILURES} from '../journal/failure-files';
import {naming} from '../people/name-list';
import type {ClassGrades} from '../points/class-grades';

export function notesOnLostFailures({grades, hasLostTexts}: ClassGrades): readonly string[] {
  return naming(`Files in ${FAILURES}/ beside the journal are missing or damaged. No points ` +
    'depend on them. Restore or merge that folder, or grade again with --force. Until then these ' +
    'pages do not show their failures in full',
  grades.filter(hasLostTexts).map(({submission}) => submission));
}
