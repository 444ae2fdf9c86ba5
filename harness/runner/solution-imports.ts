/**
 * Leads `#solution/…` to the subject in plain mocha tests, which run outside a box.
 *
 * Otherwise package.json decides, and it names the skeleton, also where the reference is tested.
 * Read next: cli/mocha-setup.ts; mocha-tests.ts.
 */
import {refuseMisspelledImport} from '../host/import-advice';
import {fileSystem, kitModules, path, root, scripts} from '../host/surroundings';
import {PLAIN} from '../report/look';
import type {Subject} from '../scenario/subject';

/**
 * Returns the folder that `#solution/…` now leads to.
 *
 * @param tests the run's files and folders. Those of the default subject choose that subject.
 */
export function leadSolutionImports(subject: Subject, tests: readonly string[]): string {
  const {folder, named} = subject;
  const isOfSubject = (place: string): boolean => (place + path.sep).startsWith(folder + path.sep);
  if (named === undefined && !tests.some(isOfSubject)) return path.join(root, 'skeleton');
  kitModules.redirect(request => {
    const [, name] = /^#solution\/(.+)$/.exec(request) ?? [];
    if (name === undefined) return undefined;
    const file = path.join(folder, `${name}.ts`);
    if (!fileSystem.exists(file)) return void refuseMisspelledImport(request);
    refuseSyntaxError(`${name}.ts`, subject);
    return fileSystem.realPath(file);
  });
  return folder;
}

/** The loader would only repeat the compiler, and add a stack of the kit's own files. */
function refuseSyntaxError(file: string, subject: Subject): void {
  try {
    scripts.compile(path.join(subject.folder, file));
  } catch {
    const {findLoadErrors, loadReportLines} =
      require('../report/load-report') as typeof import('../report/load-report');
    const {ownCodeReader} = require('../report/own-code') as typeof import('../report/own-code');
    const errors = findLoadErrors([], [{file: `${subject.name}/${file}`}], subject);
    const text = loadReportLines(errors, ownCodeReader(subject), PLAIN).join('\n').trim();
    if (text !== '') throw Object.assign(new SyntaxError(text), {stack: text});
  }
}
