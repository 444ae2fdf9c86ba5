/**
 * `flotilla course edit`: copies a page of the kit into the course's pages/, for staff to edit.
 *
 * It also merges a newer kit's changes into the pages that are there.
 * Promises: it overwrites no edit. A conflict is marked in the file, with both texts.
 * Read next: handout/own-pages.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {leave, print} from '../../cli/leave';
import {root} from '../../host/register.js';
import type {KitPath} from '../../parts/declaration';
import {findGraded, folderOf, warmUp} from '../../scenario/labs';
import type {NamedLab} from '../../scenario/labs';
import {writeFilesInto} from '../../system/write-files';
import {runUserGit} from '../../system/user-git';
import {WrongUse} from '../../system/wrong-use';
import {openCourse} from '../course-folder/course';
import type {CourseFolder, CourseOption} from '../course-folder/course';
import {repeatRelease} from '../handout/lost-text';
import {isPagePlace, OwnPages, PAGES_FOLDER, readPageIn} from '../handout/own-pages';
import {HANDOUT} from '../handout/page-sources';
import {isSameText} from '../handout/release-record';
import {readLastRelease} from '../handout/releases';
import {mergeTexts} from '../handout/text-merge';

export interface EditRequest {
  /** A lab, a part such as '7a', 'handout', or a path in the kit. The default is all own pages. */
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
  const pages = new OwnPages(course.folder);
  if (request.page === undefined) {
    if (request.chapter === true || request.fromRelease === true) {
      throw new WrongUse('name the page, as in: course edit 3');
    }
    const files = pages.list().filter(isPagePlace);
    if (files.length === 0) return ['The course has no pages yet. Begin with: course edit 1'];
    return files.map(file => updatePage(pages, file) ?? `${showPath(pages, file)} is up to date.`);
  }
  const file = findPage(request.page, request.chapter === true);
  const note = request.fromRelease === true ? takeFromRelease(course, pages, file)
    : pages.read(file) === undefined ? beginEdit(pages, file) : updatePage(pages, file);
  return [
    ...note === undefined ? [] : [note],
    `Edit ${showPath(pages, file)}. Students get it with the next course release.`,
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
  if (isPagePlace(file)) return file;
  throw new WrongUse(`a course cannot edit ${file}: name a lab, handout, or a page or picture ` +
    'such as labs/1-log/chapter.md');
}

/** An edit that was made in the kit comes along, and counts as the course's from now on. */
function beginEdit(pages: OwnPages, file: KitPath): string | undefined {
  const text = readPageIn(root, file);
  if (text === undefined) {
    throw new WrongUse(`the kit has no ${file}. To add a file, save it as ` +
      `${showPath(pages, file)}, and link to it from a page`);
  }
  const base = readUnedited(file) ?? text;
  pages.write(file, text, base);
  if (isSameText(text, base)) return undefined;
  return `The copy has your edits of the kit's ${file}, so you can take them back there.`;
}

/** Returns the text before this clone's own commits and edits, if git knows it. */
function readUnedited(file: KitPath): Buffer | undefined {
  if (!file.endsWith('.md') || !fs.existsSync(path.join(root, '.git'))) return undefined;
  const commit = runUserGit(root, ['merge-base', 'HEAD', '@{upstream}']).output?.trim() ?? 'HEAD';
  const {output} = runUserGit(root, ['show', `${commit}:${file}`]);
  return output === undefined ? undefined : Buffer.from(output);
}

/** Returns undefined if the kit has not changed the file. */
function updatePage(pages: OwnPages, file: KitPath): string | undefined {
  const merge = pages.mergeWithKit(file);
  if (merge === undefined) return undefined;
  const shown = showPath(pages, file);
  const ofKit = readPageIn(root, file)!;
  if (merge.hasConflict && !file.endsWith('.md')) {
    pages.write(file, pages.read(file)!, ofKit);
    return `Your ${shown} stays, but the kit has a newer one: ${path.join(root, file)}`;
  }
  pages.write(file, merge.text, ofKit);
  return merge.hasConflict ? describeConflict(shown, merge.text)
    : `${shown} now has the kit's newer text too.`;
}

/** A released page lacks answers and marks, so only its differences are carried into the source. */
function takeFromRelease(course: CourseFolder, pages: OwnPages, file: KitPath): string {
  const last = readLastRelease(course.studentKitFolder);
  const released = last?.files.get(file);
  if (last === undefined || released === undefined) {
    throw new WrongUse(`no release in student-kit/ has ${file}`);
  }
  const {sources} = pages.check();
  const repeated = repeatRelease(last, {ownPages: sources}).get(file);
  const ofKit = readPageIn(root, file);
  const source = sources.get(file) ?? ofKit;
  const isAdapted = file.endsWith('.md') && source !== undefined && repeated !== undefined;
  const merge = isAdapted ? mergeTexts({own: released, original: repeated, fresh: source})
    : {text: released, hasConflict: false};
  if (ofKit === undefined) writeFilesInto(pages.folder, [[file, merge.text]]);
  else pages.write(file, merge.text, ofKit);
  const shown = showPath(pages, file);
  return merge.hasConflict ? describeConflict(shown, merge.text)
    : `${shown} now has the text of release ${last.number}.`;
}

function describeConflict(shown: string, text: Buffer): string {
  const line = String(text).split('\n').findIndex(own => own.startsWith('<<<<<<< ')) + 1;
  return `${shown} has a conflict at line ${line}. Both texts are there: keep what you want, and ` +
    'delete the lines <<<<<<<, ======= and >>>>>>>.';
}

function showPath(pages: OwnPages, file: KitPath): string {
  return path.relative('.', path.join(pages.folder, file));
}
