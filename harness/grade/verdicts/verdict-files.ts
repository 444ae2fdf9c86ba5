/**
 * The files of the kit that a verdict can depend on.
 *
 * These are the entry points that parts declare, the sandbox, the labs with their tests, and
 * everything that any of them loads. A change to any other file regrades nobody.
 * Read next: names.ts; ../run/kit-digest.ts.
 */
import {allParts, findOwner} from '../../parts/all-parts';
import {digestKitFiles, labTestFolders} from '../../parts/build';
import type {KitPath} from '../../parts/declaration';
import {withLoadedFiles} from '../../parts/imports';
import {isScript, listKitFiles} from '../../parts/kit-files';
import {sandboxFiles} from '../../parts/sandbox-files';
import {GO_LABS} from '../../programs/languages';
import {allLabs} from '../../scenario/labs';
import type {Lab} from '../../scenario/labs';
import {computedOnce} from '../../system/computed-once';

const digestsByElective = new Map<string, string>();

export const verdictFiles = computedOnce(findVerdictFiles);

function findVerdictFiles(): readonly KitPath[] {
  const declared = allParts().flatMap(({decidesVerdicts = []}) => decidesVerdicts);
  const entryPoints = [...declared, ...labTestFolders(), 'reference', 'skeleton']
    .flatMap(listKitFiles);
  const loaded = withLoadedFiles([...entryPoints, ...sandboxFiles()].filter(isScript));
  // A lab.ts imports its commands, which decide no verdict. So its imports are not followed.
  return [...loaded, ...listKitFiles('labs').filter(isScript)].sort();
}

/** The name of the elective that owns a file of the harness. Other files give undefined. */
export function owningElective(file: KitPath): string | undefined {
  const owner = findOwner(file)?.part.name;
  return allLabs().find(({name, elective}) => elective !== undefined && name === owner)?.name;
}

/** Hashes the files of the harness that only this lab's verdicts depend on. */
export function electiveDigest({name, elective, isFromScratch}: Lab): string {
  if (elective === undefined) return '';
  let digest = digestsByElective.get(name);
  if (digest === undefined) {
    const files = verdictFiles().filter(file => owningElective(file) === name);
    if (isFromScratch === true) files.push(...listKitFiles(GO_LABS.kitFolder));
    digest = digestKitFiles(files);
    digestsByElective.set(name, digest);
  }
  return digest;
}
