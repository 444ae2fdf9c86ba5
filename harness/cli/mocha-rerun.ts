/**
 * Forgets the subject's modules. `npx mocha --watch` loads this file first in every run.
 *
 * Mocha forgets only watched files, and none after a run whose files did not load. The modules
 * that import the subject, such as the given half of a server, would keep its old code too.
 * Read next: mocha-config.ts.
 */
import path from 'node:path';
import {root, stackMapper} from '../host/register.js';
import {findSubject} from '../scenario/subject';
import {passedRequest} from './mocha-flags';

/** This folder loads files on behalf of others, and keeps none of them. */
const LOADERS = path.join(root, 'harness/host', path.sep);

function forgetSubject(folders: readonly string[]): void {
  const modules = Object.keys(require.cache)
    .filter(file => file.endsWith('.ts') && !file.startsWith(LOADERS))
    .flatMap(file => require.cache[file] ?? []);
  const stale = new Set(
    modules.filter(({id}) => folders.some(folder => id.startsWith(folder + path.sep))));
  // Mocha may have forgotten a file already, while its importer still holds it.
  for (const {children} of modules) {
    const forgotten = children.filter(child => require.cache[child.id] !== child);
    for (const child of forgotten) if (child.id.endsWith('.ts')) stale.add(child);
  }
  // Iterating over a set also visits the items that are added meanwhile.
  for (const old of stale) {
    delete require.cache[old.id];
    for (const importer of modules) if (importer.children.includes(old)) stale.add(importer);
  }
}

stackMapper.keepNoMaps();
forgetSubject([findSubject(passedRequest().flags.subject).folder, path.join(root, 'skeleton')]);
