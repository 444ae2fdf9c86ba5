/**
 * Leads `#solution/…` to the subject in plain mocha tests, which run outside a box.
 *
 * Otherwise package.json decides, and it names the skeleton, also where the reference is tested.
 * Read next: cli/mocha-setup.ts; mocha-tests.ts.
 */
import {refuseMisspelledImport} from '../host/import-advice';
import {fileSystem, kitModules, path, root} from '../host/surroundings';
import type {Subject} from '../scenario/subject';

/**
 * Returns the folder that `#solution/…` now leads to.
 *
 * @param tests the run's files and folders. Those of the default subject choose that subject.
 */
export function leadSolutionImports({folder, named}: Subject, tests: readonly string[]): string {
  const isOfSubject = (place: string): boolean => (place + path.sep).startsWith(folder + path.sep);
  if (named === undefined && !tests.some(isOfSubject)) return path.join(root, 'skeleton');
  kitModules.redirect(request => {
    const [, name] = /^#solution\/(.+)$/.exec(request) ?? [];
    if (name === undefined) return undefined;
    const file = path.join(folder, `${name}.ts`);
    if (fileSystem.exists(file)) return fileSystem.realPath(file);
    refuseMisspelledImport(request);
    return undefined;
  });
  return folder;
}
