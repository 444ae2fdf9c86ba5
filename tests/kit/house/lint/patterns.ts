/**
 * Finds paths and globs in the configurations of ESLint and TypeScript that match no file.
 *
 * After a folder has moved, such a pattern would silently leave its files unchecked.
 */
import {braceExpand, Minimatch} from 'minimatch';
import path from 'node:path';
import {allParts} from '../../../../harness/parts/all-parts';
import type {KitPath} from '../../../../harness/parts/declaration';
import {listKitFiles, readKitFile} from '../../../../harness/parts/kit-files';
import {computedOnce} from '../../../../harness/system/computed-once';

/** A block of ESLint's configuration, or a tsconfig file. */
type Patterns = Partial<Record<'files' | 'ignores' | 'include' | 'exclude', readonly string[]>>;

const kitFiles = computedOnce((): readonly KitPath[] =>
  ['eslint.config.mjs', 'harness', 'labs', 'reference', 'skeleton', 'tests'].flatMap(listKitFiles));

/** Lists globs for the files that may use real time or real randomness. */
export function nondeterministicGlobs(parts = allParts()): readonly string[] {
  return parts.flatMap(({name, nondeterministic = {}}) =>
    Object.entries(nondeterministic).map(([place, reason]) => {
      const files = listKitFiles(place);
      const said = `The part ${name} calls ${place} nondeterministic`;
      if (files.length === 0) throw new Error(`${said}, but there is no such file or folder.`);
      if (reason.trim() === '') throw new Error(`${said}, but gives no reason.`);
      return files[0] === place ? place : `${place}/**`;
    }));
}

/** @throws Error if a pattern of ESLint's blocks matches no file. */
export function requireLintMatches(blocks: readonly Patterns[]): void {
  const patterns = blocks.flatMap(({files = [], ignores = []}) => [...files, ...ignores]);
  // A pattern with braces must match with each of its alternatives.
  for (const glob of new Set(patterns.flatMap(pattern => braceExpand(pattern)))) {
    if (!matchesFile(glob)) throw new Error(`eslint.config.mjs: ${glob} matches no file.`);
  }
}

/** @throws Error if a pattern of a tsconfig file matches no file. There a folder's name matches. */
export function requireProjectMatches(project: KitPath, text = readKitFile(project)): void {
  const {files = [], include = [], exclude = []} = JSON.parse(text) as Patterns;
  for (const pattern of [...files, ...include, ...exclude]) {
    const glob = path.posix.join(path.posix.dirname(project), pattern);
    if (matchesFile(glob) || matchesFile(`${glob}/**`)) continue;
    throw new Error(`${project}: ${pattern} matches no file.`);
  }
}

export function matchesFile(glob: string): boolean {
  const matcher = new Minimatch(glob, {dot: true});
  return kitFiles().some(file => matcher.match(file));
}
