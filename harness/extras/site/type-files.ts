/**
 * Collects the files that TypeScript needs to check a skeleton in the browser.
 *
 * Read next: page/type-worker.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import type {CopyFiles} from '../../handout/copy-files';
import {packageFolder, TYPES} from '../../host/folders.js';
import {importedFiles} from '../../parts/imports';
import {isKitFile} from '../../parts/kit-files';
import {BUILT_IN_TYPES} from '../../scenario/errors/type-check';
import {listFilesDeep} from '../../system/folder-entries';
import type {Texts} from './site-data';

const OF_COPY =
  /^(package\.json|tsconfig\.json|harness\/(raft\/(index|absent\/.*)|guests\/testing\/index)\.ts)$/;
const DECLARATIONS = /^package\.json$|^(?!node_modules|ts\d).*\.d\.ts$/;
const STANDARD_LIBRARY = /^lib\/lib\.(es|decorators).*\.d\.ts$/;

export interface TypeFiles {
  readonly files: Texts;
  /** The absolute paths of those that come from packages. */
  readonly inputs: readonly string[];
}

export function collectTypeFiles(copy: CopyFiles): TypeFiles {
  const files: Record<string, string> = {};
  const inputs: string[] = [];
  // Iterating over a set or a map also visits the items that are added meanwhile.
  const needed = new Set([BUILT_IN_TYPES, ...copy.keys().filter(file => OF_COPY.test(file))]);
  for (const file of needed) {
    files[file] = copy.get(file)?.toString() ?? '';
    if (!isKitFile(file)) continue;
    for (const imported of importedFiles(file, {withTypes: true})) needed.add(imported);
  }
  const foldersByName = new Map(['typescript', ...TYPES].map(name => [name, packageFolder(name)]));
  for (const [name, folder] of foldersByName) {
    const wanted = name === 'typescript' ? STANDARD_LIBRARY : DECLARATIONS;
    for (const file of listFiles(folder).filter(listed => wanted.test(listed))) {
      const input = path.join(folder, file);
      inputs.push(input);
      files[`node_modules/${name}/${file}`] = fs.readFileSync(input, 'utf8');
    }
    const {dependencies = {}} =
      JSON.parse(files[`node_modules/${name}/package.json`] ?? '{}') as {dependencies?: Texts};
    for (const other of Object.keys(dependencies)) {
      foldersByName.set(other, packageFolder(other, folder));
    }
  }
  return {files, inputs};
}

function listFiles(folder: string): readonly string[] {
  const files = listFilesDeep(folder);
  return files.map(file => file.replaceAll('\\', '/')).sort();
}
