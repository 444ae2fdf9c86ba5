/**
 * The process behind `flotilla run`: loads the file, or gives it to mocha if it is a test.
 *
 * Promises: `#solution/…` leads to the folder that the command chose, wherever the file lies.
 * Imports that are found neither there nor beside the file are the kit's own, packages too.
 * Read next: runner/mocha-run.ts.
 */
import fs from 'node:fs';
import {createRequire} from 'node:module';
import path from 'node:path';
import {inspect} from 'node:util';
import {root} from '../host/register.js';
import {loadedMocha} from '../runner/mocha-run';
import {isTestSource} from '../system/source-names';

const FOREIGN_FRAME = /^\s+at .*(node:|[\\/](harness|node_modules)[\\/]).*[^{]$/;

type Importer = object;
interface Loader {
  _resolveFilename(request: string, importer: Importer, ...others: readonly unknown[]): string;
}

function leadImportsTo(solution: string): void {
  const loader = require('node:module') as Loader;
  const resolve = loader._resolveFilename.bind(loader);
  const filename = path.join(root, 'package.json');
  const kit = {id: filename, filename, paths: createRequire(filename).resolve.paths('chai') ?? []};
  loader._resolveFilename = (request, importer, ...others) => {
    const [, name] = /^#solution\/(.+)$/.exec(request) ?? [];
    const file = path.join(solution, `${name}.ts`);
    if (name !== undefined && fs.existsSync(file)) return file;
    try {
      return resolve(request, importer, ...others);
    } catch (error) {
      if (/^\.|^\w:|^[\\/]/.test(request)) throw error;
      return resolve(request, kit);
    }
  };
}

async function run(file: string, solution: string): Promise<void> {
  leadImportsTo(solution);
  if (!isTestSource(file)) {
    require(file);
    return;
  }
  const mocha = await loadedMocha([file], {});
  mocha.run(failures => { process.exitCode = failures === 0 ? 0 : 1; });
}

const [, , file = '', solution = ''] = process.argv;
// Node.js would head the error with a line of the compiled code.
process.on('uncaughtException', error => {
  const lines = inspect(error).split('\n').filter(line => !FOREIGN_FRAME.test(line));
  process.stderr.write(`${lines.join('\n')}\n`);
  process.exit(1);
});
void run(file, solution);
