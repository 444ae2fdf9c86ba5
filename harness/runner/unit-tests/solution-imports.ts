/**
 * Leads `#solution/…` to the subject in plain mocha tests, which run outside a box.
 *
 * Otherwise package.json decides, and it names the skeleton, also where the reference is tested.
 * Read next: unit-tests/unit-test-hooks.ts; unit-tests/example-imports.ts.
 */
import {refuseMisspelledImport} from '../../host/loading/import-advice';
import {fileSystem, kitModules, path, root, scripts} from '../../host/surroundings';
import {PLAIN} from '../../feedback/report/look';
import type {Subject} from '../../scenario/subject';

/** The subject may lie outside the kit, where no package.json knows these names. */
const KIT_FILES_BY_IMPORT = new Map([
  ['#raft', 'harness/raft/index.ts'], ['#testing', 'harness/guests/testing/index.ts'],
]);

/**
 * Returns the folder that `#solution/…` now leads to.
 *
 * @param tests the run's files and folders. Those of the default subject choose that subject.
 */
export function leadSolutionImports(subject: Subject, tests: readonly string[]): string {
  const {folder, named} = subject;
  const isOfSubject = (place: string): boolean => (place + path.sep).startsWith(folder + path.sep);
  if (named === undefined && !tests.some(isOfSubject)) return path.join(root, 'skeleton');
  kitModules.redirect(request => findSolutionFile(request, subject));
  return folder;
}

/** Finds the file that a box would load for an import that begins with `#`. @throws SyntaxError */
export function findSolutionFile(request: string, subject: Subject): string | undefined {
  const kitFile = KIT_FILES_BY_IMPORT.get(request);
  if (kitFile !== undefined) return path.join(root, kitFile);
  const [, name] = /^#solution\/(.+)$/.exec(request) ?? [];
  if (name === undefined) return undefined;
  const file = path.join(subject.folder, `${name}.ts`);
  if (!fileSystem.exists(file)) return void refuseMisspelledImport(request);
  refuseSyntaxError(`${name}.ts`, subject);
  return fileSystem.realPath(file);
}

/** The loader would only repeat the compiler, and add a stack of the kit's own files. */
function refuseSyntaxError(file: string, subject: Subject): void {
  try {
    scripts.compile(path.join(subject.folder, file));
  } catch {
    const {findLoadErrors, loadReportLines} =
      require('../../feedback/report/load-report') as
        typeof import('../../feedback/report/load-report');
    const {ownCodeReader} = require('../../feedback/failure/own-code') as
      typeof import('../../feedback/failure/own-code');
    const errors = findLoadErrors([], [{file: `${subject.name}/${file}`}], subject);
    const text = loadReportLines(errors, ownCodeReader(subject), PLAIN).join('\n').trim();
    if (text !== '') throw Object.assign(new SyntaxError(text), {stack: text});
  }
}
