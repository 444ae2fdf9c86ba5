/**
 * Files that stand for a lab's although their names have other words in them: 'ada_log.ts'.
 *
 * Such a name may also be a file of the student's own, like 'log-tools.ts'. Then another file
 * imports it, while nothing imports a file that was only named wrongly.
 * Promises: a file that is imported by its own name keeps it; of several nothing is taken, and a
 * person is told.
 * Read next: lab-names.ts, which finds them.
 */
import {splitPath} from '../../../scenario/course/file-rule';
import {shownName} from './choose';
import type {HandedIn} from './file-tree';
import type {NamedFiles} from './imported-names';
import type {FartherNames} from './lab-names';

export interface Candidates {
  readonly farther: FartherNames;
  /** The paths that any file imports. */
  readonly imported: ReadonlySet<string>;
  textOf(item: HandedIn): Buffer;
}

export function withFartherNames(
  files: NamedFiles, {farther, imported, textOf}: Candidates,
): NamedFiles {
  const [texts, taken] = [new Map(files.texts), new Map(files.taken)];
  const [renamed, unclear] = [[...files.renamed], [...files.unclear]];
  const importedFiles = new Set([...imported].map(name => splitPath(name).file));
  const nameOf = (item: HandedIn): string | undefined =>
    [...taken].find(([, other]) => other === item)?.[0];
  for (const [lab, candidates] of farther) {
    const free = candidates.filter(item =>
      !importedFiles.has(splitPath(nameOf(item) ?? item.name).file));
    const [only, ...others] = free;
    if (only === undefined) continue;
    const {file} = splitPath(lab);
    if (others.length > 0) {
      const names = free.map(({name}) => shownName(splitPath(name).file)).sort();
      unclear.push(`there is no ${file}, but ${names.join(' and ')}: none was taken`);
      continue;
    }
    const former = nameOf(only);
    if (former !== undefined) {
      texts.delete(former);
      taken.delete(former);
    }
    texts.set(lab, textOf(only));
    taken.set(lab, only);
    renamed.push(`${shownName(splitPath(only.name).file)} was taken as ${file}`);
  }
  return {texts, taken, renamed, unclear};
}
