/**
 * Checks that a pattern or a list of paths still names files of the kit.
 *
 * A test that says "none of these files" would pass for ever once the files have moved.
 */
import {parseRegExpLiteral, visitRegExpAST} from '@eslint-community/regexpp';
import type {AST} from '@eslint-community/regexpp';
import {expect} from 'chai';
import {existsInKit, listKitFiles, readKitFile} from '../../harness/parts/kit-files';
import {computedOnce} from '../../harness/system/computed-once';

const PLACES = ['harness', 'labs', 'reference', 'skeleton', 'tests', 'package.json'];

/** Lists the kit's files, and the folder of each package: 'node_modules/chai/'. */
export const kitPaths = computedOnce((): readonly string[] => {
  const {packages} = JSON.parse(readKitFile('package-lock.json')) as {packages: object};
  return [...PLACES.flatMap(listKitFiles), ...Object.keys(packages).map(folder => `${folder}/`)];
});

/** Returns the files and folders, after it has checked that the kit has each of them. */
export function existing(...places: readonly string[]): string[] {
  expect(places.filter(place => !existsInKit(place)), 'these are not in the kit').to.deep.equal([]);
  return [...places];
}

/** Expects that no file matches the pattern, although each of its alternatives matches a path. */
export function expectNoneToMatch(
  files: readonly string[], pattern: RegExp, paths = kitPaths(),
): void {
  expect(staleAlternatives(pattern, paths), 'these match nothing in the kit').to.deep.equal([]);
  expect(files.filter(file => pattern.test(file.replaceAll('\\', '/')))).to.deep.equal([]);
}

/** Lists the alternatives that match no path. Those in a `(?!…)` must match a path, too. */
export function staleAlternatives(pattern: RegExp, paths = kitPaths()): readonly string[] {
  const narrowed = new Set<string>();
  visitRegExpAST(parseRegExpLiteral(pattern), {
    onAlternativeEnter: alternative => narrowed.add(narrowTo(alternative, alternative.raw)),
  });
  return [...narrowed].filter(source => {
    const one = new RegExp(source, pattern.flags);
    return !paths.some(path => one.test(path));
  });
}

/** Writes the whole pattern so that a match has to go through this alternative. */
function narrowTo({parent: group}: AST.Alternative, source: string): string {
  if (group.type === 'Pattern') return source;
  const opening = group.type !== 'Assertion' ? '(?:' : group.kind === 'lookahead' ? '(?=' : '(?<=';
  const element = group.parent.type === 'Quantifier' ? group.parent : group;
  const outer = element.parent as AST.Alternative;
  const pieces = outer.elements.map(one => (one === element ? `${opening}${source})` : one.raw));
  return narrowTo(outer, pieces.join(''));
}
