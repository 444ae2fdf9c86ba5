/**
 * The code with which staff confirm a matter of a file for upload.
 *
 * Read next: commands/gradebook-matters.ts; points/confirmations.ts.
 */
import type {ClassGrades} from '../points/class-grades';
import {findOpen} from '../points/confirmations';
import type {Confirmable} from '../points/confirmations';
import type {Matter} from './formats/report-maker';
import {findTeam, formerWords} from './matters';

/** Returns undefined once staff have confirmed the matter. */
export function findUploadCode(matter: Matter, grades: ClassGrades): Confirmable | undefined {
  const {text, labs, submissions = [], facts = [], formerFacts = facts} = matter;
  const names = submissions.flat();
  const team = names.flatMap(submission => findTeam({submission, labs: labs ?? []}, grades));
  // The numbers in these texts are facts, but the names of rows are not.
  const words = names.reduce((rest, name) => rest.replace(name, ''), text);
  return findOpen({
    kind: 'upload', people: team, facts: [labs, words, ...facts],
    former: [[...formerWords(matter), ...formerFacts]],
  }, grades);
}
