/**
 * Prepares a stage on which a lab's direct tests can run.
 *
 * A direct test runs inside the box, so its file must be in the sandbox.
 * Promises: only public test files are added, and only those that these tests load. They go into a
 * copy of the guest's package, which is never used for a verdict.
 * Read next: direct-suspects.ts; ../sandbox/guest-package.ts.
 */
import crypto from 'node:crypto';
import path from 'node:path';
import {digestKitFiles} from '../../parts/build';
import type {KitPath} from '../../parts/declaration';
import {importedFiles} from '../../parts/imports';
import {liesIn, toKitPath} from '../../parts/kit-files';
import type {ScenarioDefinition} from '../../scenario/definition';
import {allLabs, folderOf} from '../../scenario/labs';
import type {Lab} from '../../scenario/labs';
import {registry} from '../../scenario/registry';
import {copyFolder} from '../../system/copy-folder';
import {copyCompiled} from '../sandbox/guest-package';
import {sharedFolder} from '../sandbox/shared-folder';
import type {Stage} from '../sandbox/stage';

/** @param part a part's letter, if the lab has parts. */
export function listDirectTests(lab: Lab, part: string | undefined): readonly ScenarioDefinition[] {
  return registry.homeScenariosOf({lab})
    .filter(test => test.part === part && registry.directFiles.has(test.body));
}

export function digestOfDirectTests(tests: readonly ScenarioDefinition[]): string {
  return digestKitFiles(listNeededFiles(tests));
}

/** @param stage has the student's own files, and no stand-ins. */
export function withDirectTests(stage: Stage, tests: readonly ScenarioDefinition[]): Stage {
  const {place, packages: {kit}} = stage.equipment;
  const name = crypto.hash('sha256', `${kit} ${digestOfDirectTests(tests)}`).slice(0, 16);
  const folder = sharedFolder(path.join(place.shared, name), empty => {
    const target = path.join(empty, 'kit');
    copyFolder(kit, target);
    for (const file of listNeededFiles(tests)) copyCompiled(file, target);
  });
  return stage.withGuestPackage(path.join(folder, 'kit'));
}

function listNeededFiles(tests: readonly ScenarioDefinition[]): readonly KitPath[] {
  const entryPoints = tests.map(({body}) => toKitPath(registry.directFiles.get(body)!));
  const files = new Set(entryPoints.filter(isPublicTestFile));
  // Iterating over a set also visits the items that are added meanwhile.
  for (const file of files) {
    const imports = importedFiles(file, {withTypes: false});
    for (const imported of imports.filter(isPublicTestFile)) files.add(imported);
  }
  return [...files].sort();
}

function isPublicTestFile(file: KitPath): boolean {
  return allLabs().some(lab => liesIn(file, `tests/${folderOf(lab)}`));
}
