/**
 * The files of a submission that are graded, read and checked.
 *
 * Promises: text is UTF-8, and the digest depends on names and bytes alone, so that the same files
 * are the same submission in any wrapping.
 * Read next: uploads.ts, for what was handed in as several files.
 */
import crypto from 'node:crypto';
import {allLabs} from '../../scenario/labs';
import {newestRelease, releaseNamedBy} from '../../scenario/release-notes';
import {choose, FILE_BYTES_MOST} from './choose';
import type {Choice} from './choose';
import type {HandedIn, FileTree} from './file-tree';
import {withFartherNames} from './farther-names';
import {withElectiveFolders} from './flat-files';
import {splitPath} from './lab-names';
import {NoCode, Refused} from './refused';

/** What a student may hand in for a lab, 'tests/…' too. Read once: labs do not change. */
export const LAB_FILES: ReadonlySet<string> =
  new Set(allLabs().flatMap(lab => lab.files.map(({file}) => file)));

export interface Taken extends Pick<Choice, 'renamed' | 'unclear'> {
  /** By the name within the skeleton: 'log.ts', 'tests/log.test.ts'; sorted. */
  readonly texts: ReadonlyMap<string, Buffer>;
  readonly passedOver: readonly string[];
  /** Of the names and bytes of the files. */
  readonly digest: string;
  /** The newest release whose notes were handed in. It is not part of the digest. */
  readonly release?: number | undefined;
  /** ISO 8601: when the newest of the files was written, if that is known. */
  readonly newestAt?: string;
  /** ISO 8601, by name: when each file was written, if that is known. */
  readonly writtenAt: ReadonlyMap<string, string>;
}

/** @throws Refused */
export async function takeFrom(tree: FileTree): Promise<Taken> {
  const all = await tree.list();
  const {taken, farther, ...remarks} =
    choose(all.filter(({name}) => releaseNamedBy(name) === undefined), LAB_FILES);
  const read = await tree.read(new Set([...taken.values(), ...[...farther.values()].flat()]
    .filter(({bytes}) => bytes <= FILE_BYTES_MOST).map(({name}) => name)));
  const texts = new Map([...taken].map(([name, item]) => [name, checkedText(read, item, name)]));
  const named = withFartherNames({texts, taken, farther}, item =>
    checkedText(read, item, splitPath(item.name).file));
  const found = withElectiveFolders(named, LAB_FILES);
  if (![...found.texts.keys()].some(name => LAB_FILES.has(name))) {
    throw new NoCode(named.unclear[0] ?? 'none of the labs\' files is in it');
  }
  return takenOf(found.texts, {
    passedOver: remarks.passedOver, writtenAt: timesOf(found.taken),
    release: newestRelease(all.map(({name}) => name)),
    renamed: [...remarks.renamed, ...named.renamed],
    unclear: [...remarks.unclear, ...named.unclear, ...found.unclear],
  });
}

function checkedText(
  read: ReadonlyMap<string, Buffer>, item: HandedIn, name: string,
): Buffer {
  const text = read.get(item.name);
  if (text === undefined) throw new Refused(`${name} changed while it was being read`);
  if (!isUtf8(text)) throw new Refused(`${name} is not UTF-8 text`);
  return text;
}

export function takenOf(
  texts: ReadonlyMap<string, Buffer>, about: Omit<Taken, 'texts' | 'digest' | 'newestAt'>,
): Taken {
  const sorted = new Map([...texts].sort(([a], [b]) => (a < b ? -1 : 1)));
  const newestAt = [...about.writtenAt.values()].sort().at(-1);
  return {
    texts: sorted, digest: digestOf(sorted), ...about, ...newestAt === undefined ? {} : {newestAt},
  };
}

function digestOf(texts: ReadonlyMap<string, Buffer>): string {
  const hash = crypto.createHash('sha256');
  for (const [name, text] of texts) hash.update(`${name}\0${text.length}\0`).update(text);
  return hash.digest('hex');
}

function timesOf(taken: ReadonlyMap<string, HandedIn>): ReadonlyMap<string, string> {
  return new Map([...taken].flatMap(([name, {modifiedAt = NaN}]) =>
    (Number.isFinite(modifiedAt) ? [[name, toTheSecond(modifiedAt)] as const] : [])));
}

function toTheSecond(ms: number): string {
  return new Date(Math.floor(ms / 1000) * 1000).toISOString();
}

function isUtf8(text: Buffer): boolean {
  try {
    new TextDecoder('utf-8', {fatal: true}).decode(text);
    return true;
  } catch {
    return false;
  }
}
