/**
 * Files that stand for a lab's although their names have other words in them: 'ada_log.ts'.
 *
 * Such a name may also be a file of the student's own, like 'log-tools.ts'. Then another file
 * imports it, while nothing imports a file that was only named wrongly.
 * Promises: a file that is imported by its own name keeps it; of several nothing is taken, and a
 * person is told.
 * Read next: lab-names.ts, which finds them.
 */
import {shownName} from './choose';
import type {Choice} from './choose';
import type {HandedIn} from './file-tree';
import {splitPath} from './lab-names';

interface WithTexts extends Pick<Choice, 'taken' | 'farther'> {
  readonly texts: ReadonlyMap<string, Buffer>;
}

type Found = Pick<Choice, 'renamed' | 'unclear' | 'taken'> & Pick<WithTexts, 'texts'>;

/** Ends of paths, such as '/log-1.ts' and '/log-1''. An import has one of them. */
const LAST_PART = /\/[\w.-]+['"]?/g;

/** @param textOf reads a candidate. */
export function withFartherNames(
  {texts, taken, farther}: WithTexts, textOf: (item: HandedIn) => Buffer,
): Found {
  const all = [...texts.values()]
    .flatMap(text => text.toString('utf8').match(LAST_PART) ?? []).join('\n');
  const found = {
    texts: new Map(texts), taken: new Map(taken), renamed: [] as string[], unclear: [] as string[],
  };
  // A near name that was taken for a lab's is still what others may import.
  for (const [name, item] of taken) {
    const own = splitPath(name).folder + splitPath(item.name).file;
    if (isImported(all, item) && !hasName(texts, own)) {
      found.texts.set(own, texts.get(name)!);
      found.taken.set(own, item);
    }
  }
  for (const [lab, candidates] of farther) {
    const free = candidates.filter(item => !isImported(all, item));
    const [only, ...others] = free;
    if (only === undefined) continue;
    const {file} = splitPath(lab);
    if (others.length > 0) {
      const names = free.map(({name}) => shownName(splitPath(name).file)).sort();
      found.unclear.push(`there is no ${file}, but ${names.join(' and ')}: none was taken`);
      continue;
    }
    found.texts.set(lab, textOf(only));
    const former = [...taken].find(([, item]) => item === only)?.[0];
    if (former !== undefined) {
      found.texts.delete(former);
      found.taken.delete(former);
    }
    found.taken.set(lab, only);
    found.renamed.push(`${shownName(splitPath(only.name).file)} was taken as ${file}`);
  }
  return found;
}

/** 'import … from './log-1'', with or without an ending. */
function isImported(texts: string, {name}: HandedIn): boolean {
  const {file} = splitPath(name);
  const stem = file.replace(/\.ts$/, '');
  return /^[\w.-]+$/.test(stem) &&
    ['\'', '"', '.ts', '.js'].some(end => texts.includes(`/${stem}${end}`));
}

/** In any case: on some machines two such names would be one file. */
export function hasName(texts: ReadonlyMap<string, Buffer>, name: string): boolean {
  return [...texts.keys()].some(other => other.toLowerCase() === name.toLowerCase());
}
