/**
 * Decides which paths of a release must go on working, or say what replaces them.
 *
 * Up to version 0.7.0 these are all of its paths. A path that is newer counts only if it is public.
 * Read next: imports.long.spec.ts; README.md, "When code moves or goes".
 */
import fs from 'node:fs';
import path from 'node:path';
import type {KitPath} from '../../../harness/parts/declaration';
import {namesImportedByText} from '../../../harness/parts/imports';
import {isScript, liesIn} from '../../../harness/parts/kit-files';
import {ENTRY_POINTS, findWrittenPath} from '../house/lint/public-files';
import {filesBelow} from './archive';
import {withoutEnding} from './exported-names';
import {RELEASES} from './fixtures';

/** This is version 0.7.0. */
export const LAST_WHOLLY_PROMISED = '2de50f70';

/** These are the labs, their tests' helpers, and the files behind the package's entry points. */
const ALWAYS_PUBLIC = [/^(labs|tests)\//, ...ENTRY_POINTS];

/** This is version 0.9.0, the last whose pages for maintainers promise the files that they name. */
const LAST_WITH_ALL_PAGES = 'de28e06d';

const MAINTAINERS_PLACES =
  ['CONTRIBUTING.md', 'docs/architecture.md', 'docs/figures.md', 'harness', 'tests'];

export interface TestImport {
  readonly test: KitPath;
  readonly specifier: string;
}

export function isWhollyPromised(release: string): boolean {
  return RELEASES.indexOf(release) <= RELEASES.indexOf(LAST_WHOLLY_PROMISED);
}

/** Lists the files of a release's manual whose paths and examples must go on working. */
export function keepPromisingPages(pages: readonly string[], release: string): readonly string[] {
  const releasesWithAllPages = RELEASES.slice(0, RELEASES.indexOf(LAST_WITH_ALL_PAGES) + 1);
  if (releasesWithAllPages.includes(release)) return pages;
  return pages.filter(page => !MAINTAINERS_PLACES.some(place => liesIn(page, place)));
}

/** @param folder has the unpacked tests of a release. */
export function listTestImports(folder: string): readonly TestImport[] {
  return filesBelow(folder).filter(isScript).flatMap(file =>
    namesImportedByText(fs.readFileSync(path.join(folder, file), 'utf8'))
      .map(({specifier}) => ({test: `tests/${file}`, specifier})));
}

/**
 * Keeps the promised paths of a later release. All paths are without their endings.
 * @param oldPaths are those of version 0.7.0.
 */
export function keepPromisedPaths(
  paths: readonly string[], oldPaths: readonly string[], imports: readonly TestImport[],
): readonly string[] {
  const imported = imports
    .flatMap(({test, specifier}) => findWrittenPath(specifier, test) ?? [])
    .flatMap(place => [withoutEnding(place), `${place}/index`]);
  const promised = new Set([...oldPaths, ...imported]);
  return paths.filter(place =>
    promised.has(place) || ALWAYS_PUBLIC.some(pattern => pattern.test(place)));
}
