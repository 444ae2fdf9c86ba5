/**
 * Finds out whether `npm test` runs the kit in the current folder.
 *
 * A project that installs the kit may have its own tests, and a student may edit the script.
 * Read next: test-command.ts.
 */
import {fileSystem, kitModules, path} from '../host/surroundings';
import {writeTestCommand} from './test-command';
import type {TestRequest} from './test-command';

/** A script with further words is not the kit's, because they change what a command runs. */
const KIT_SCRIPT =
  /^(?:(?:npx +)?flotilla|node(?: +--[\w=-]+)* +[\w./@-]*harness\/cli\/flotilla\.js) +test$/;

/** Writes a test command for a reader who is in the current folder, or on the site. */
export function testCommandHere(request: TestRequest): string {
  const isInBrowser = kitModules.ofNode === undefined;
  if (isInBrowser) return writeTestCommand(request);
  return writeTestCommand(request, {hasNpmTest: runsKitHere()});
}

function runsKitHere(): boolean {
  try {
    const file = path.join(findProject(path.resolve('.')), 'package.json');
    const text = fileSystem.readText(file).trimStart();
    const {scripts} = JSON.parse(text) as {readonly scripts?: {readonly test?: string}};
    return KIT_SCRIPT.test(scripts?.test?.trim() ?? '');
  } catch {
    // npm runs no script either if package.json is missing or damaged.
    return false;
  }
}

/** npm takes the nearest folder that has a package.json or a node_modules. */
function findProject(folder: string): string {
  const isProject = ['package.json', 'node_modules']
    .some(name => fileSystem.exists(path.join(folder, name)));
  const parent = path.dirname(folder);
  return isProject || parent === folder ? folder : findProject(parent);
}
