/**
 * Tells the kit's labs from those that an instructor has added (docs/own-lab.md).
 *
 * A test may ask of every lab only what that page asks. Lectures, mutants and rows in the tables of
 * the kit's tests are asked only of shipped labs.
 */
import {allLabs, folderOf} from '../../harness/scenario/labs';
import type {Lab} from '../../harness/scenario/labs';

const FIRST_OWN_LAB = 20;
const NUMBERED_PARENTS = ['labs', 'tests', 'tests/hidden'];
const NAMED_PARENTS = ['skeleton', 'reference', 'harness/guests', 'harness/protocols'];

export function isShipped({number}: Lab): boolean {
  return number < FIRST_OWN_LAB;
}

export function ownLabs(): readonly Lab[] {
  return allLabs().filter(lab => !isShipped(lab));
}

/** Lists the folders that may hold the files of an instructor's labs, from the kit's root. */
export function ownLabFolders(): readonly string[] {
  return ownLabs().flatMap(lab => [
    ...NUMBERED_PARENTS.map(parent => `${parent}/${folderOf(lab)}`),
    ...NAMED_PARENTS.map(parent => `${parent}/${lab.elective ?? lab.name}`),
  ]);
}

export function isOfOwnLab(file: string): boolean {
  return ownLabFolders().some(folder => file.startsWith(`${folder}/`));
}

export function shippedLabs(): readonly Lab[] {
  return allLabs().filter(isShipped);
}
