/**
 * The code with which staff confirm a matter of a file for upload.
 *
 * Read next: commands/gradebook-matters.ts; points/confirmations.ts.
 */
import type {ClassGrades} from '../points/class-grades';
import {findOpen} from '../points/confirmations';
import type {Confirmable} from '../points/confirmations';
import type {Matter} from './formats/report-maker';
import {findTeam} from './matters';

/** Returns undefined once staff have confirmed the matter. */
export function findUploadCode(matter: Matter, grades: ClassGrades): Confirmable | undefined {
  const {kind = 'upload', labs = [], submissions = [], facts = []} = matter;
  const team = submissions.flat().flatMap(submission => findTeam({submission, labs}, grades));
  return findOpen({kind, people: [...new Set(team)], lab: labs[0], facts: [labs, facts]}, grades);
}
