/**
 * `flotilla course edit`: copies a page or a file of the skeleton into the course, to be edited.
 *
 * It also merges a newer kit's changes into the files that are there.
 * Promises: it overwrites no edit. A conflict is marked in the file, with both texts.
 * Read next: handout/edited-files.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {leave, print} from '../../../cli/leave';
import {root} from '../../../host/register.js';
import type {KitPath} from '../../../parts/declaration';
import {findGraded, folderOf, warmUp} from '../../../scenario/labs';
import type {NamedLab} from '../../../scenario/labs';
import {runUserGit} from '../../../system/user-git';
import {WrongUse} from '../../../system/wrong-use';
import {openCourse} from '../../course-folder/course';
import type {CourseFolder, CourseOption} from '../../course-folder/course';
import {choiceBehind} from '../../../handout/carried-choice';
import {isUnlocked} from '../../../handout/choice';
import {withImportedFiles} from '../../../handout/course-skeleton';
import type {EditedFiles} from '../../../handout/edited-files';
import {repeatRelease} from '../../../handout/pages/lost-text';
import {SKELETON} from '../../../handout/next-release';
import {isPagePlace, OwnPages, PAGES_FOLDER, readPageIn} from '../../../handout/pages/own-pages';
import {OwnSkeleton, readInKit} from '../../../handout/own-skeleton';
import {HANDOUT} from '../../../handout/pages/page-sources';
import {isSameText} from '../../../handout/release-record';
import {readLastRelease} from '../../../handout/releases';
import {mergeTexts} from '../../../handout/text-merge';
import {isAsGiven} from '../../../grade/model/untouched';

export interface EditRequest {
  /** A lab, a part such as '7a', 'handout', or a path in the kit. The default is all own files. */
  readonly page?: string | undefined;
  readonly chapter?: boolean;
  readonly fromRelease?: boolean;
}

export async function courseEditCommand(
  page: string | undefined, options: CourseOption & EditRequest,
): Promise<void> {
  print(...editPage(openCourse(options), {...options, page}));
  await leave(0);
}

/** Returns the lines to print. @throws WrongUse */
export function editPage(course: CourseFolder, request: EditRequest): readonly string[] {
  const [pages, skeleton] = [new OwnPages(course.folder), new OwnSkeleton(course.folder)];
  if (request.page === undefined) {
    if (request.chapter === true || request.fromRelease === true) {
      throw new WrongUse('name the page, as in: course edit 3');
    }
    const lines = [pages, skeleton].flatMap(own => own.listEditable()
      .map(file => updateFile(own, file) ?? `${showPath(own, file)} is up to date.`));
    return lines.length > 0 ? lines : ['The course has no pages yet. Begin with: course edit 1'];
  }
  const inKit = findPage(request.page, request.chapter === true);
  const isCode = inKit.startsWith(SKELETON);
  if (isCode && skeleton.isOfKit) {
    throw new WrongUse('a course with its own skeleton needs its own folder: move course.json ' +
      'and its files out of the kit\'s top folder');
  }
  const [own, file] = isCode ? [skeleton, inKit.slice(SKELETON.length)] : [pages, inKit];
  const note = request.fromRelease === true ? takeFromRelease(course, own, file)
    : own.read(file) !== undefined ? updateFile(own, file)
      : isCode ? beginCodeEdit(skeleton, file) : beginPageEdit(pages, file);
  return [
    ...note === undefined ? [] : [note],
    `Edit ${showPath(own, file)}. Students get it with the next course release${
      isCode ? ' that has its lab' : ''}.`,
  ];
}

function findPage(word: string, isChapter: boolean): KitPath {
  const typed = path.posix.normalize(word.replaceAll('\\', '/')).replace(`${PAGES_FOLDER}/`, '');
  const isPath = typed.includes('/') || /^handout(?:\.md)?$/i.test(typed);
  if (isPath && isChapter) throw new WrongUse('--chapter goes with a lab, as in: 3 --chapter');
  if (isPath) return typed.includes('/') ? checkedPlace(typed) : HANDOUT;
  const {lab, part}: NamedLab = typed === warmUp.name ? {lab: warmUp} : findGraded(typed);
  const chapter = part === undefined ? 'chapter.md' : `${part.letter}-chapter.md`;
  const file = `labs/${folderOf(lab)}/${isChapter ? chapter : part?.handout ?? 'README.md'}`;
  if (readPageIn(root, file) !== undefined) return file;
  const advice = lab.parts === undefined || part !== undefined ? ''
    : `: name one of its parts, such as ${lab.number}${lab.parts[0]!.letter}`;
  throw new WrongUse(`lab ${word} has no chapter${advice}`);
}

function checkedPlace(file: KitPath): KitPath {
  if (isPagePlace(file) || file.startsWith(SKELETON) && file.endsWith('.ts')) return file;
  throw new WrongUse(`a course cannot edit ${file}: name a lab, handout, or a file ` +
    'such as labs/1-log/chapter.md or skeleton/log.ts');
}

/** An edit that was made in the kit comes along, and counts as the course's from now on. */
function beginPageEdit(pages: OwnPages, file: KitPath): string | undefined {
  const text = readPageIn(root, file);
  if (text === undefined) {
    throw new WrongUse(`the kit has no ${file}. To add a file, save it as ` +
      `${showPath(pages, file)}, and link to it from a page`);
  }
  const base = (pages.isText(file) ? readUnedited(file) : undefined) ?? text;
  pages.write(file, text, base);
  if (isSameText(text, base)) return undefined;
  return `The copy has your edits of the kit's ${file}, so you can take them back there.`;
}

/** Code that was changed in the kit comes along, with the files that were added there for it. */
function beginCodeEdit(skeleton: OwnSkeleton, file: string): string | undefined {
  const text = readInKit(file);
  if (text === undefined) {
    throw new WrongUse(`the kit has no ${SKELETON}${file}. To add a file, save it as ` +
      `${showPath(skeleton, file)}, and import it in a lab's file`);
  }
  const unedited = readUnedited(SKELETON + file) ?? text;
  // A changed text as the base would make the merge drop the change once the kit is restored.
  const base = isAsGiven(file, unedited) ? unedited : undefined;
  const [, ...added] = withImportedFiles([file], name => readInKit(name)?.toString())
    .filter(name => skeleton.read(name) === undefined && readInKit(name) !== undefined);
  for (const name of added) skeleton.write(name, readInKit(name)!, undefined);
  skeleton.write(file, text, base);
  if (isSameText(text, base)) return undefined;
  const moved = [file, ...added].map(name => SKELETON + name).join(', ');
  return `The course now has your edits of the kit's ${moved}. Undo them in the kit.`;
}

/** Returns the text before this clone's own commits and edits, if git knows it. */
function readUnedited(file: KitPath): Buffer | undefined {
  if (!fs.existsSync(path.join(root, '.git'))) return undefined;
  const commit = runUserGit(root, ['merge-base', 'HEAD', '@{upstream}']).output?.trim() ?? 'HEAD';
  const {output} = runUserGit(root, ['show', `${commit}:${file}`]);
  return output === undefined ? undefined : Buffer.from(output);
}

/** Returns undefined if the kit has not changed the file. */
function updateFile(own: EditedFiles, file: string): string | undefined {
  const merge = own.mergeWithKit(file);
  if (merge === undefined) return undefined;
  const shown = showPath(own, file);
  const ofKit = own.readOfKit(file)!;
  if (merge.hasConflict && !own.isText(file)) {
    own.write(file, own.read(file)!, ofKit);
    return `Your ${shown} stays, but the kit has a newer one: ${path.join(root, file)}`;
  }
  own.write(file, merge.text, ofKit);
  return merge.hasConflict ? describeConflict(shown, merge.text)
    : `${shown} now has the kit's newer text too.`;
}

/** A release adapts pages and comments, so only its differences are carried into the source. */
function takeFromRelease(course: CourseFolder, own: EditedFiles, file: string): string {
  const last = readLastRelease(course.studentKitFolder);
  const inKit = own.kitPathOf(file);
  const isCode = own instanceof OwnSkeleton;
  const released = (isCode ? last?.files.get(`revised/${file}`) : undefined) ??
    last?.files.get(inKit);
  if (last === undefined || released === undefined) {
    throw new WrongUse(`no release in student-kit/ has ${inKit}`);
  }
  if (isCode && isUnlocked(choiceBehind(last), file)) {
    throw new WrongUse(`${inKit} is unlocked, so the release has the kit's solution of it`);
  }
  const {sources} = own instanceof OwnPages ? own.check() : own.mergeAll();
  const repeated = repeatRelease(last, !isCode ? {ownPages: sources}
    : {ownSkeleton: new Map([...sources].map(([name, text]) => [name, String(text)]))}).get(inKit);
  const ofKit = own.readOfKit(file);
  const source = sources.get(file) ?? ofKit;
  const isAdapted = own.isText(file) && source !== undefined && repeated !== undefined;
  const merge = isAdapted ? mergeTexts({own: released, original: repeated, fresh: source})
    : {text: released, hasConflict: false};
  own.write(file, merge.text, ofKit);
  const shown = showPath(own, file);
  return merge.hasConflict ? describeConflict(shown, merge.text)
    : `${shown} now has the text of release ${last.number}.`;
}

function describeConflict(shown: string, text: Buffer): string {
  const line = String(text).split('\n').findIndex(own => own.startsWith('<<<<<<< ')) + 1;
  return `${shown} has a conflict at line ${line}. Both texts are there: keep what you want, and ` +
    'delete the lines <<<<<<<, ======= and >>>>>>>.';
}

function showPath({folder}: EditedFiles, file: string): string {
  return path.relative('.', path.join(folder, file));
}
