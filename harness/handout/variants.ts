/** Lists the models that students' own tests run on. A class is a solution, so no copy gets one. */
import type {KitPath} from '../parts/declaration';
import {importedFiles} from '../parts/imports';
import {listKitFiles, readKitFile} from '../parts/kit-files';
import {folderOf} from '../scenario/labs';
import type {Lab} from '../scenario/labs';
import {WrongUse} from '../system/wrong-use';

/** The grader would run students' tests on a class that their copy lacks. @throws WrongUse */
export function refuseClassVariants(labs: readonly Lab[]): void {
  const file = labs.flatMap(listVariants).find(variant => !isModel(variant));
  if (file === undefined) return;
  throw new WrongUse(`${file} exports no "model", and students get no class, because it would ` +
    'be a solution. Write it like the files beside it, or remove it');
}

/** Lists the models with all files that they load. */
export function listModelFiles(lab: Lab): readonly KitPath[] {
  const files = new Set(listVariants(lab).filter(isModel));
  // Iterating over a set also visits the items that are added meanwhile.
  for (const file of files) {
    for (const imported of importedFiles(file, {withTypes: false})) files.add(imported);
  }
  return [...files];
}

function listVariants(lab: Lab): readonly KitPath[] {
  return ['correct', 'broken']
    .flatMap(kind => listKitFiles(`tests/${folderOf(lab)}/variants/${kind}`))
    .filter(file => file.endsWith('.ts'));
}

function isModel(file: KitPath): boolean {
  return /^export const model\b/m.test(readKitFile(file));
}
