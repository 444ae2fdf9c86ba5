/**
 * The folder skeleton/ of a course: its own versions of the skeleton's files, and added files.
 *
 * Promises: a release gets only the files of its own labs, and the added files that those import.
 * Read next: edited-files.ts; skeleton-news.ts; course-skeleton.ts, for the released texts.
 */
import path from 'node:path';
import {realFolder} from '../host/folders.js';
import {root} from '../host/register.js';
import type {KitPath} from '../parts/declaration';
import {namesImportedByText} from '../parts/imports';
import {allLabs, warmUp} from '../scenario/labs';
import {whyPassedOver} from '../scenario/course/file-rule';
import {rename} from '../system/held-files.js';
import {removeFolder} from '../system/remove-folder.js';
import {isTypeScriptSource} from '../system/source-names';
import {writeFilesInto} from '../system/write-files';
import {WrongUse} from '../system/wrong-use';
import {filesOf, isUnlocked} from './choice';
import type {Choice} from './choice';
import {
  courseSkeleton, isLabFile, listStoredReleases, RELEASED_FOLDER, withImportedFiles,
} from './course-skeleton';
import {EditedFiles, readSaved} from './edited-files';

/** The keys are names within the skeleton, such as 'log.ts'. */
export type SkeletonTexts = ReadonlyMap<string, string>;

export interface ChosenSkeleton {
  /** The release has these in place of the kit's texts, or beside them. */
  readonly texts: SkeletonTexts;
  readonly merged: readonly KitPath[];
  /** No lab's file imports these, so no release gets them. */
  readonly unused: readonly KitPath[];
  /** Students get the reference's files in place of these. */
  readonly unlocked: readonly KitPath[];
}

const CONFLICT_MARK = /^(?:<{7} |>{7} )/m;

export class OwnSkeleton extends EditedFiles {
  constructor(private readonly courseFolder: string) {
    super(path.join(courseFolder, 'skeleton'));
  }

  /** True if course.json lies in the kit's own folder. */
  get isOfKit(): boolean {
    return realFolder(this.courseFolder) === realFolder(root);
  }

  override list(): readonly string[] {
    return this.isOfKit ? [] : super.list();
  }

  kitPathOf(file: string): KitPath {
    return `skeleton/${file}`;
  }

  /** A file that somebody has added in the kit is not the kit's. */
  readOfKit(file: string): Buffer | undefined {
    return isLabFile(file) ? readInKit(file) : undefined;
  }

  isEditable(file: string): boolean {
    return isTypeScriptSource(file);
  }

  isText(): boolean {
    return true;
  }

  /** @throws WrongUse if one of the chosen files cannot be released. */
  chooseFor(choice: Choice): ChosenSkeleton {
    const own = this.listEditable();
    const read = (file: string): string | undefined =>
      (own.includes(file) ? String(this.read(file)) : undefined);
    const labFiles = filesOf([warmUp, ...choice.labs, ...choice.unlocked.map(({lab}) => lab)])
      .map(({file}) => file).filter(file => own.includes(file));
    const open = filesOf([warmUp, ...choice.labs]).map(({file}) => file)
      .filter(file => own.includes(file) && !isUnlocked(choice, file));
    const {sources, merged} =
      this.mergeAll(withImportedFiles(open, read).filter(file => own.includes(file)));
    const texts = new Map([...sources]
      .filter(([file, text]) => this.readOfKit(file)?.equals(text) !== true)
      .map(([file, text]) => [file, String(text)]));
    for (const [file, text] of texts) refuseBrokenFile(file, text, own);
    const used = withImportedFiles(filesOf([warmUp, ...allLabs()]).map(({file}) => file), read);
    const inKit = (files: Iterable<string>): readonly KitPath[] =>
      Array.from(files, file => this.kitPathOf(file));
    return {
      texts, merged, unused: inKit(this.list().filter(file => !used.includes(file))),
      unlocked: inKit(new Set(labFiles.filter(file => isUnlocked(choice, file)))),
    };
  }

  /** Leaves out each text that is already the newest released one. */
  selectUnstored(texts: SkeletonTexts): SkeletonTexts {
    const stored = courseSkeleton(this.courseFolder);
    return new Map([...texts].filter(([file, text]) =>
      stored.get(file)?.courseTexts.at(-1) !== text));
  }

  /** Makes the texts known to the grader and the reports. Their release must be made already. */
  storeReleased(texts: SkeletonTexts): void {
    const unstored = this.selectUnstored(texts);
    if (unstored.size === 0) return;
    const last = listStoredReleases(this.courseFolder).at(-1);
    const number = last === undefined ? 1 : Number(path.basename(last)) + 1;
    const folder = path.join(this.courseFolder, RELEASED_FOLDER, String(number));
    // The folder appears at once, because readers take it as final.
    removeFolder(`${folder}.part`);
    writeFilesInto(`${folder}.part`, unstored);
    rename(`${folder}.part`, folder);
  }
}

export function readInKit(file: string): Buffer | undefined {
  return readSaved(path.join(root, 'skeleton', file), {isText: true});
}

function refuseBrokenFile(file: string, text: string, own: readonly string[]): void {
  const refuse = (fault: string): never => {
    throw new WrongUse(`the course's skeleton/${file} ${fault}`);
  };
  if (CONFLICT_MARK.test(text)) refuse('still has the marks of a conflict: <<<<<<< and >>>>>>>');
  const why = isLabFile(file) ? undefined : whyPassedOver(file);
  if (why !== undefined) refuse(`would not be graded: ${why}`);
  for (const {specifier} of namesImportedByText(text)) {
    if (!specifier.startsWith('.')) continue;
    const target = path.posix.join(path.posix.dirname(file), specifier).replace(/\.[jt]s$/, '');
    refuse(`imports '${specifier}': write '#solution/${target}' instead`);
  }
  const missing = withImportedFiles([file], name => (name === file ? text : undefined))
    .find(name => !own.includes(name));
  if (missing !== undefined) refuse(`imports skeleton/${missing}, which the course does not have`);
}
