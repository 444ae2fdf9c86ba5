/**
 * Gives a student's own files their names back, where a platform or a browser has changed them.
 *
 * No list knows these names, but the imports do. If '#solution/tools' is imported and missing, then
 * 'tools-1.ts' is that file. Spaces, punctuation and garbled letters are forgiven, too.
 * Promises: a file that is imported by its own name keeps it. If several files fit, none is taken,
 * and a person is told.
 * Read next: taken.ts, which calls it; near-names.ts, for the files of labs.
 */
import {path} from '../../../host/surroundings';
import {parseImports} from '../../../host/loading/parsed-imports';
import type {GradedTexts} from '../checksum';
import {
  isProgramFile, LAB_FILES, splitPath, whyPassedOver,
} from '../../../scenario/course/file-rule';
import {shownName} from './choose';
import type {Choice} from './choose';
import type {HandedIn} from './file-tree';
import {UPLOAD_MARK, withoutPercents} from './near-names';
import {readableName} from './readable-name';

export interface NamedFiles extends Pick<Choice, 'taken' | 'renamed' | 'unclear'> {
  readonly texts: GradedTexts;
}

/** An import of types may be relative, because it is gone when the code runs. */
const OWN_SPECIFIER = /^(#solution\/|\.\.?\/)(.{1,250})$/;

/** Lists the paths within the skeleton that a file imports: 'tools.ts', 'shards/waits.ts'. */
export function pathsImportedBy(importer: string, text: Buffer): readonly string[] {
  const mayNameFile = text.includes('#solution/') || text.includes('./');
  if (!mayNameFile || isProgramFile(importer)) return [];
  return parseImports(text.toString('utf8')).imports.flatMap(({specifier}) => {
    const [, start, name] = OWN_SPECIFIER.exec(specifier) ?? [];
    if (start === undefined || name === undefined) return [];
    const folder = start.startsWith('#') ? '' : splitPath(importer).folder + start;
    const file = path.join(`${folder}${name.replace(/\.[jt]s$/, '')}.ts`);
    return file.replaceAll(path.sep, '/').normalize('NFC');
  });
}

export function importedPaths(texts: Iterable<readonly [string, Buffer]>): ReadonlySet<string> {
  return new Set([...texts].flatMap(([name, text]) => pathsImportedBy(name, text)));
}

/** @param imported the paths that these files and those of earlier attempts import. */
export function withImportedNames(files: NamedFiles, imported: ReadonlySet<string>): NamedFiles {
  const [texts, taken] = [new Map(files.texts), new Map(files.taken)];
  const [renamed, unclear] = [[...files.renamed], [...files.unclear]];
  const importedFiles = new Set([...imported].map(name => splitPath(name).file));
  const namesByKey = new Map<string, readonly string[]>();
  for (const [name, item] of taken) {
    const {file} = splitPath(name);
    if (importedFiles.has(file) && !isNamedByLab(file)) continue;
    for (const key of new Set(formerNames(item).map(looseKey))) {
      namesByKey.set(key, [...namesByKey.get(key) ?? [], name]);
    }
  }
  const wanted = [...imported].filter(name => !LAB_FILES.has(name));
  for (const name of wanted.flatMap(one => [one, one.replace(/\.ts$/, '.d.ts')])) {
    const {folder, file} = splitPath(name);
    const near = (namesByKey.get(looseKey(file)) ?? [])
      .filter(other => texts.has(other) && ['', folder].includes(splitPath(other).folder));
    // 'a+b-3.ts' is no candidate for 'a&b.ts' if 'a+b.ts' is imported too.
    const fitting = near.length === 1 ? near : near.filter(other =>
      !formerNames(taken.get(other)!).some(former => former !== file && importedFiles.has(former)));
    const [only, ...others] = fitting;
    if (only === undefined || hasName(texts, name) || hasName(texts, file) ||
      whyPassedOver(name) !== undefined) continue;
    if (others.length > 0) {
      unclear.push(`there is no ${shownName(file)}, but ${fitting.map(shownName).join(' and ')}: ` +
        'none was taken');
      continue;
    }
    const restored = splitPath(only).folder + file;
    texts.set(restored, texts.get(only)!);
    taken.set(restored, taken.get(only)!);
    if (isNamedByLab(splitPath(only).file)) continue;
    texts.delete(only);
    taken.delete(only);
    renamed.push(`${shownName(splitPath(only).file)} was taken as ${shownName(file)}`);
  }
  return {texts, taken, renamed, unclear};
}

/** Case does not count, because on some machines two such names would be one file. */
export function hasName(texts: GradedTexts, name: string): boolean {
  return [...texts.keys()].some(other => other.toLowerCase() === name.toLowerCase());
}

export function isNamedByLab(file: string): boolean {
  return [...LAB_FILES].some(name => splitPath(name).file === file);
}

/** The file may have had its name with all marks, or without one. */
function formerNames({name, uploadedAs}: HandedIn): readonly string[] {
  const file = withoutPercents(uploadedAs ?? splitPath(name).file);
  const unmarked = [...file.matchAll(UPLOAD_MARK)].map(({0: mark, index}) =>
    file.slice(0, index) + file.slice(index + mark.length));
  return [file, ...unmarked];
}

function looseKey(file: string): string {
  return readableName(file).normalize('NFD').replace(/[^\p{L}\p{N}]/gu, '');
}
