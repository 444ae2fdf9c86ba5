/**
 * Reads each piece of a submission by itself, and puts the pieces together.
 *
 * Promises: loose files count before those in an archive. Two archives that disagree are refused.
 * An archive that cannot be read is named for a person to look at.
 * Read next: taken.ts, which reads one piece.
 */
import type {GradedTexts} from '../checksum';
import {listOf, shownName} from './choose';
import {ARCHIVE_BYTES_MOST, isArchive, isSkipped, megabytes} from './file-tree';
import type {FileTree} from './file-tree';
import {NoCode, Refused} from './refused';
import {takeFrom, takenOf} from './taken';
import type {Taken} from './taken';

export interface OpenedTree {
  readonly tree: FileTree;
  /** The archive's name, or '' for a folder and for single files. */
  readonly archive: string;
}

interface PartOptions {
  /** Each part that is opened is added to this list. */
  readonly opened?: OpenedTree[] | undefined;
  readonly allowance: Allowance;
  readonly openWithin: (tree: FileTree, name: string, allowance: Allowance) => Promise<FileTree>;
  /** The files of earlier attempts, if the parts add to them. */
  readonly earlier?: GradedTexts | undefined;
}

/** A part is a folder, an archive, or all single files together. */
export interface Part {
  /** The archive's name, or '' for a folder and for single files. */
  readonly archive: string;
  /** These names are passed over if there is no code in it. */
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

export const ARCHIVES_MOST = 20;

/** The budget of one submission: archives inside folders or archives that may be opened. */
export class Allowance {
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

/** Takes the files that count from a folder, an archive, or archives within it. @throws Refused */
export async function takeWithArchives(tree: FileTree, options: PartOptions): Promise<Taken> {
  const {allowance, openWithin, earlier} = options;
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
    })), options);
  }
}

/** @throws Refused */
export async function takeParts(parts: readonly Part[], options: PartOptions): Promise<Taken> {
  const taken: TakenPart[] = [];
  const refused: RefusedPart[] = [];
  for (const part of parts) {
    try {
      const tree = await part.open();
      options.opened?.push({tree, archive: part.archive});
      if (part.isShallow) taken.push({...part, taken: await takeFrom(tree, options.earlier)});
      else taken.push({...part, taken: await takeWithArchives(tree, options)});
    } catch (error) {
      if (!(error instanceof Refused)) throw error;
      refused.push({...part, refusal: error});
    }
  }
  if (taken.length === 0) throw chooseRefusal(refused);
  return parts.length === 1 ? taken[0]!.taken : mergeParts(taken, refused);
}

/** An archive that cannot be read is worse news than a file that is none of the labs'. */
function chooseRefusal(refused: readonly RefusedPart[]): Refused {
  const archives = refused.filter(({archive}) => archive !== '');
  const worst = archives.find(({refusal}) => !(refusal instanceof NoCode)) ?? archives[0];
  if (worst === undefined) return refused[0]?.refusal ?? new NoCode('it is empty');
  const {archive, refusal} = worst;
  return archives.length === 1 ? refusal : new Refused(`${archive}: ${refusal.message}`);
}

function mergeParts(taken: readonly TakenPart[], refused: readonly RefusedPart[]): Taken {
  const texts = new Map<string, Buffer>();
  const writtenAt = new Map<string, string>();
  const partsByFile = new Map<string, TakenPart>();
  const passedOver = refused.flatMap(({shown, refusal}) =>
    shown.map(name => (refusal instanceof NoCode ? name : `${name} (${refusal.message})`)));
  for (const part of taken) {
    const {archive, taken: {texts: own, writtenAt: times, passedOver: left}} = part;
    passedOver.push(...left.map(name => (archive === '' ? name : `${archive}/${name}`)));
    for (const [name, text] of own) {
      const former = partsByFile.get(name);
      if (former === undefined) {
        partsByFile.set(name, part);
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
    unclear: [...remarksOf('unclear'), ...unreadArchives(refused)],
    release: Math.max(...taken.map(part => part.taken.release ?? 0)) || undefined,
    ...taken.some(part => part.taken.isComplete) ? {isComplete: true} : {},
  });
}

function unreadArchives(refused: readonly RefusedPart[]): readonly string[] {
  return refused
    .filter(({archive, refusal}) => archive !== '' && !(refusal instanceof NoCode))
    .map(({archive, refusal}) => `${archive} was not taken (${refusal.message})`);
}

/** @throws Refused if nothing says which of the two counts. */
function passedOverFor(counted: TakenPart, {archive}: Part, name: string): string {
  if (counted.archive !== '') {
    throw new Refused(`${counted.archive} and ${archive} hold different versions of ${name}: ` +
      'hand in one of them');
  }
  if (archive === '') throw new Refused(`${name} is in it twice`);
  return `${archive}/${name} (the ${name} beside it counts)`;
}
