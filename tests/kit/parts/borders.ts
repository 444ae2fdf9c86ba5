/** Finds the places where the kit's files and the declarations of its parts disagree. */
import {findOwner, neededParts} from '../../../harness/parts/all-parts';
import type {Part} from '../../../harness/parts/declaration';
import {importedFiles} from '../../../harness/parts/imports';
import {existsInKit, isScript, listKitFiles} from '../../../harness/parts/kit-files';

export function missingPaths(parts: readonly Part[]): readonly string[] {
  return parts.flatMap(part => [
    ...part.layers.flat(), ...part.inSandbox ?? [], ...part.outsideSandbox ?? [],
    ...part.decidesVerdicts ?? [], ...Object.keys(part.nondeterministic ?? {}), ...part.tests ?? [],
    ...part.pages ?? [], ...Object.entries(part.decidesNoVerdict ?? {}).flat(2),
  ].filter(place => !existsInKit(place)).map(place => `${part.name} names ${place}`));
}

/** The harness's own README is about all parts, so it needs no owner. */
export function unownedFiles(parts: readonly Part[]): readonly string[] {
  return listKitFiles('harness')
    .filter(file => file !== 'harness/README.md' && findOwner(file, parts) === undefined);
}

export function pathsOwnedTwice(parts: readonly Part[]): readonly string[] {
  return parts.flatMap(({layers}) => layers.flat())
    .filter((place, n, all) => all.indexOf(place) !== n);
}

export function brokenNeeds(parts: readonly Part[]): readonly string[] {
  return parts.flatMap(part => part.needs.flatMap(name => {
    const needed = parts.find(other => other.name === name);
    if (needed === undefined) return `${part.name} needs ${name}, which is no part`;
    if (neededParts(needed, parts).includes(part)) return `${part.name} and ${name} form a circle`;
    const isKeptBack = part.audience === 'students' && needed.audience !== 'students';
    return isKeptBack ? `${part.name} needs ${name}, which students do not get` : [];
  }));
}

export function importsAcrossBorders(parts: readonly Part[]): readonly string[] {
  const sources = [...new Set(parts.flatMap(({layers}) => layers.flat()).flatMap(listKitFiles))]
    .filter(file => isScript(file) && !file.endsWith('.spec.ts'));
  return sources.flatMap(file => importedFiles(file, {withTypes: true}).flatMap(imported => {
    const [from, to] = [findOwner(file, parts)!, findOwner(imported, parts)];
    if (to === undefined) {
      const isOfLab = /^(tests\/\d|reference|skeleton|labs)/.test(imported);
      return isOfLab && file.startsWith('tests/') ? []
        : `${file} imports ${imported}, which belongs to no part`;
    }
    if (to.part === from.part) {
      return to.layer <= from.layer ? [] : `${file} imports ${imported}, of a higher layer`;
    }
    return neededParts(from.part, parts).includes(to.part) ? []
      : `${file} imports ${imported}, but ${from.part.name} does not need ${to.part.name}`;
  }));
}
