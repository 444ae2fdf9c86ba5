/**
 * Finds the files that a test loads by the paths and names of an earlier release.
 *
 * The tables of former names count for a verdict only if one of its files needs them.
 * Read next: host/former-paths.js, which serves such imports.
 */
import path from 'node:path';
import {kitModules, root} from '../../../host/surroundings';
import type {KitPath} from '../../../parts/declaration';
import {ENDINGS, resolveImport} from '../../../parts/imports';
import {readKitFile, toKitPath} from '../../../parts/kit-files';
import {computedOnce} from '../../../system/computed-once';

const FORMER_PATHS = 'harness/host/former-paths.json';
const FORMER_EXPORTS = 'harness/host/former-exports.json';

export const FORMER_TABLES: readonly KitPath[] = [FORMER_PATHS, FORMER_EXPORTS];

/** This captures the names and the path of `{a, b} from './file'`, or a quoted path alone. */
const QUOTED_PATH = /(?:\{([\w$\s,]*)\}\s*from\s*)?['"]([\w./-]+)['"]/g;

/** Each moved name has its place of today: 'path' or 'path#newName'. */
type RowsByPath = Readonly<Record<KitPath, {readonly moved?: Readonly<Record<string, string>>}>>;

const formerExports = computedOnce(() => JSON.parse(readKitFile(FORMER_EXPORTS)) as RowsByPath);

/** Lists the tables that an import needs, and the files that they lead to. */
export function filesOfFormerImport(
  specifier: string, importer: KitPath, importerText: string,
): readonly KitPath[] {
  const place = specifier.startsWith('.')
    ? path.posix.join(path.posix.dirname(importer), specifier)
    : /^flotilla\/(.+\/.+)/.exec(specifier)?.[1];
  if (place === undefined) return [];
  const homes = homesOfMovedNames(place, specifier, importerText);
  const file = resolveImport(specifier, importer);
  if (ENDINGS.some(ending => file === place + ending)) return homes;
  try {
    const loaded = kitModules.resolve(specifier, path.join(root, importer));
    return [...homes, toKitPath(loaded), FORMER_PATHS];
  } catch {
    // A variant imports files that only a submission has.
    return homes;
  }
}

function homesOfMovedNames(place: KitPath, specifier: string, text: string): readonly KitPath[] {
  const bare = place.replace(/\.[jt]s$/, '');
  const {moved} = formerExports()[bare] ?? formerExports()[`${bare}/index`] ?? {};
  if (moved === undefined) return [];
  const words = wordsThatMayBeImported(specifier, text);
  return Object.entries(moved)
    .filter(([name]) => words.includes(name))
    .flatMap(([, home]) => resolveImport(`./${home.replace(/#.*/, '')}`, '') ?? [])
    .flatMap(home => [home, FORMER_EXPORTS]);
}

/** A module that is loaded whole may be asked for any word of the text. */
function wordsThatMayBeImported(specifier: string, text: string): readonly string[] {
  const imports = [...text.matchAll(QUOTED_PATH)];
  return imports
    .filter(([, , source]) => source === specifier)
    .flatMap(([, names = text]) => names.match(/[\w$]+/g) ?? []);
}
