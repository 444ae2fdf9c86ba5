/**
 * A submission that came in several pieces: each read by itself, and put together.
 *
 * Students upload a zip and then a corrected file, a zip and their notes, or each file by itself.
 * Promises: files that lie open count before those in an archive; two archives that say different
 * things are refused, not chosen from; what was passed over is listed, with the reason.
 * Read next: downloads.ts, which says what belongs together.
 */
import fs from 'node:fs';
import path from 'node:path';
import type {GradedTexts} from '../../submission/checksum';
import {listOf, shownName} from './choose';
import {ARCHIVE_BYTES_MOST, isSkipped, megabytes} from './file-tree';
import type {HandedIn, FileTree} from './file-tree';
import {describeFile, Folder, readCapped} from './folder';
import {isArchive, openFileTree, openNested} from './open-file-tree';
import {NoCode, Refused, refusalFrom} from './refused';
import {takeFrom, takenOf} from './taken';
import type {Taken} from './taken';

export interface Upload {
  readonly path: string;
  /** As its student called it: 'log.ts'. A folder's is not used. */
  readonly name: string;
  /** Its name with the platform's mark, if it had one: 'log-1.ts'. */
  readonly uploadedAs?: string;
}

/** What is opened at once: all single files together, a folder, or an archive. */
interface Part {
  /** An archive's name; '' for what lies open. */
  readonly archive: string;
  /** What is said to be passed over if there is no code in it. */
  readonly shown: readonly string[];
  open(): FileTree | Promise<FileTree>;
  /** Whether archives in it are parts of their own. */
  readonly isShallow?: boolean;
}

interface TakenPart extends Part {
  readonly taken: Taken;
}

interface RefusedPart extends Part {
  readonly refusal: Refused;
}

const ARCHIVES_MOST = 20;

/** The budget of one submission: archives inside folders or archives that may be opened. */
class Allowance {
  private archives = ARCHIVES_MOST;
  private bytes = ARCHIVE_BYTES_MOST;

  /** @throws Refused */
  takeArchives(count: number): void {
    this.archives -= count;
    if (this.archives < 0) throw new Refused(`it holds more than ${ARCHIVES_MOST} archives`);
  }

  /** @throws Refused, except for a single archive, whose own size is weighed elsewhere. */
  takeBytes(bytes: number): void {
    this.bytes -= bytes;
    if (this.bytes >= 0 || bytes > ARCHIVE_BYTES_MOST) return;
    throw new Refused(`its archives have more than ${megabytes(ARCHIVE_BYTES_MOST)}`);
  }
}

/** @param earlier the files of earlier attempts, if these add to them. @throws Refused */
export function takeUploads(uploads: readonly Upload[], earlier?: GradedTexts): Promise<Taken> {
  return takeParts(partsOf(uploads), new Allowance(), earlier);
}

/** Takes the files that count from a folder, an archive, or archives within it. @throws Refused */
export async function takeTree(
  tree: FileTree, allowance = new Allowance(), earlier?: GradedTexts,
): Promise<Taken> {
  try {
    return await takeFrom(tree, earlier);
  } catch (error) {
    if (!(error instanceof NoCode)) throw error;
    const archives = (await tree.list())
      .filter(({name, not}) => not === undefined && !isSkipped(name) && isArchive(name));
    if (archives.length === 0) throw error;
    allowance.takeArchives(archives.length);
    return takeParts(archives.map(({name}) => ({
      archive: shownName(name), shown: [shownName(name)],
      open: () => openWithin(tree, name, allowance),
    })), allowance, earlier);
  }
}

async function openWithin(
  tree: FileTree, name: string, allowance: Allowance,
): Promise<FileTree> {
  const packed = await tree.archive(name);
  allowance.takeBytes(typeof packed === 'string' ? sizeOf(packed) : packed.length);
  return typeof packed === 'string' ? openAlone(packed, name) : openNested(name, packed);
}

async function takeParts(
  parts: readonly Part[], allowance: Allowance, earlier: GradedTexts | undefined,
): Promise<Taken> {
  const taken: TakenPart[] = [];
  const refused: RefusedPart[] = [];
  for (const part of parts) {
    try {
      const tree = await part.open();
      const isShallow = part.isShallow === true;
      taken.push({
        ...part,
        taken: await (isShallow ? takeFrom(tree, earlier) : takeTree(tree, allowance, earlier)),
      });
    } catch (error) {
      if (!(error instanceof Refused)) throw error;
      refused.push({...part, refusal: error});
    }
  }
  if (taken.length === 0) throw whyNone(refused);
  return parts.length === 1 ? taken[0]!.taken : together(taken, refused);
}

/** The archives that lie open in a folder. */
export function archivesIn(folder: string): readonly Upload[] {
  return entriesOf(folder)
    .filter(entry => entry.isFile() && !entry.name.startsWith('.') && isArchive(entry.name))
    .map(({name}) => ({path: path.join(folder, name), name}))
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}

function entriesOf(folder: string): readonly fs.Dirent[] {
  try {
    return fs.readdirSync(folder, {withFileTypes: true});
  } catch (error) {
    throw refusalFrom(error, 'the folder cannot be read');
  }
}

function partsOf(uploads: readonly Upload[]): readonly Part[] {
  const isFolder = (upload: Upload): boolean =>
    fs.lstatSync(upload.path, {throwIfNoEntry: false})?.isDirectory() === true;
  const folders = uploads.filter(isFolder);
  const files = uploads.filter(upload => !folders.includes(upload));
  const single = files.filter(({name}) => !isArchive(name));
  const archives = [
    ...files.filter(({name}) => isArchive(name)),
    ...folders.flatMap(folder => archivesIn(folder.path)),
  ];
  weigh(archives);
  return [
    ...single.length === 0 ? [] : [{
      archive: '', shown: single.map(({name}) => shownName(name)),
      open: () => new SingleFiles(single),
    }],
    ...folders.map(({path: folder}) => (
      {archive: '', shown: openIn(folder), open: () => new Folder(folder),
        isShallow: archivesIn(folder).length > 0})),
    ...archives.map(({path: file, name}) => (
      {archive: shownName(name), shown: [shownName(name)], open: () => openAlone(file, name)})),
  ];
}

/** What lies in a folder beside archives. */
function openIn(folder: string): readonly string[] {
  return entriesOf(folder).filter(({name}) => !isArchive(name)).map(({name}) => shownName(name));
}

/** @throws Refused if they are more than one submission may have. */
function weigh(archives: readonly Upload[]): void {
  if (archives.length > ARCHIVES_MOST) {
    throw new Refused(`it holds more than ${ARCHIVES_MOST} archives`);
  }
  const bytes = archives.reduce((sum, {path: file}) =>
    sum + sizeOf(file), 0);
  if (archives.length > 1 && bytes > ARCHIVE_BYTES_MOST) {
    throw new Refused(`its archives have ${megabytes(bytes)}, and at most ` +
      `${megabytes(ARCHIVE_BYTES_MOST)} are accepted`);
  }
}

function sizeOf(file: string): number {
  return fs.lstatSync(file, {throwIfNoEntry: false})?.size ?? 0;
}

/** A hard link may be another student's archive. */
function openAlone(file: string, name: string): FileTree {
  const {not, remedy} = describeFile(file, name);
  if (not !== undefined && remedy !== undefined) throw new Refused(`${name} is ${not}: ${remedy}`);
  return openFileTree(file);
}

/** An archive that cannot be read is worse news than a file that is none of the labs'. */
function whyNone(refused: readonly RefusedPart[]): Refused {
  const archives = refused.filter(({archive}) => archive !== '');
  const worst = archives.find(({refusal}) => !(refusal instanceof NoCode)) ?? archives[0];
  if (worst === undefined) return refused[0]?.refusal ?? new NoCode('it is empty');
  const {archive, refusal} = worst;
  return archives.length === 1 ? refusal : new Refused(`${archive}: ${refusal.message}`);
}

function together(taken: readonly TakenPart[], refused: readonly RefusedPart[]): Taken {
  const texts = new Map<string, Buffer>();
  const writtenAt = new Map<string, string>();
  const from = new Map<string, TakenPart>();
  const passedOver = refused.flatMap(({shown, refusal}) =>
    shown.map(name => (refusal instanceof NoCode ? name : `${name} (${refusal.message})`)));
  for (const part of taken) {
    const {archive, taken: {texts: own, writtenAt: times, passedOver: left}} = part;
    passedOver.push(...left.map(name => (archive === '' ? name : `${archive}/${name}`)));
    for (const [name, text] of own) {
      const former = from.get(name);
      if (former === undefined) {
        from.set(name, part);
        texts.set(name, text);
        if (times.has(name)) writtenAt.set(name, times.get(name)!);
      } else if (!text.equals(texts.get(name)!)) {
        passedOver.push(passedOverFor(former, part, name));
      }
    }
  }
  const remarksOf = (kind: 'renamed' | 'unclear'): readonly string[] =>
    [...new Set(taken.flatMap(part => part.taken[kind]))];
  return takenOf(texts, {
    writtenAt, passedOver: listOf(passedOver), renamed: remarksOf('renamed'),
    unclear: remarksOf('unclear'),
    release: Math.max(...taken.map(part => part.taken.release ?? 0)) || undefined,
    ...taken.some(part => part.taken.isComplete) ? {isComplete: true} : {},
  });
}

/** @throws Refused if nothing says which of the two counts. */
function passedOverFor(counted: TakenPart, {archive}: Part, name: string): string {
  if (counted.archive === '' && archive !== '') {
    return `${archive}/${name} (the ${name} beside it counts)`;
  }
  throw new Refused(counted.archive === '' ? `${name} is in it twice`
    : `${counted.archive} and ${archive} hold different versions of ${name}: hand in one of them`);
}

/** Files that were uploaded one by one: archives are parts of their own. */
class SingleFiles implements FileTree {
  constructor(private readonly uploads: readonly Upload[]) {}

  list(): Promise<readonly HandedIn[]> {
    return Promise.resolve(this.uploads.map(({path: file, name, uploadedAs}) =>
      ({...describeFile(file, name), ...uploadedAs === undefined ? {} : {uploadedAs}})));
  }

  read(names: ReadonlySet<string>): Promise<ReadonlyMap<string, Buffer>> {
    return Promise.resolve(new Map(this.uploads.filter(({name}) => names.has(name))
      .map(({path: file, name}) => [name, readCapped(file, name)])));
  }

  archive(name: string): Promise<string> {
    return Promise.resolve(this.uploads.find(upload => upload.name === name)?.path ?? name);
  }
}
