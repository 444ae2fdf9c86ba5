/**
 * Finds the text that students have, and that a release from this clone would change or take away.
 *
 * The last release is made again from today's sources, so dates and new labs make no difference.
 * Promises: every changed page is named. A release stops if it drops text that was clearly written
 * in another clone.
 * Read next: known-lines.ts; gradebook/commands/handout/handout.ts.
 */
import path from 'node:path';
import {isDeepStrictEqual} from 'node:util';
import {buildFolder} from '../../host/folders.js';
import {root} from '../../host/register.js';
import {kitBuild} from '../../parts/build';
import type {KitPath} from '../../parts/declaration';
import {cut} from '../../world/text-layout';
import {isOnwardLine} from '../book/book-links';
import {choiceBehind} from '../carried-choice';
import type {Choice} from '../choice';
import {copyFiles} from '../copy-files';
import type {CopyFiles} from '../copy-files';
import {COURSE_TESTS_SENTENCE} from './course-pages';
import {courseSkeleton} from '../course-skeleton';
import {hasWholeHistory, keyLines, readLinesInHistory, ReleasedLines} from './known-lines';
import {SKELETON} from '../next-release';
import {isPagePlace, PAGES_FOLDER, readPageIn} from './own-pages';
import type {OwnPages} from './own-pages';
import {digestPages, readPageSources} from './page-sources';
import {isSameText} from '../release-record';
import {readCopyRecord} from '../releases';
import type {LastRelease} from '../releases';

const QUOTE_WIDTH = 60;
const MEMORY_FILE = 'released-lines.bin';

/** A course's pages, and a folder of this clone of the course that git ignores. */
export interface CourseText {
  readonly pages: OwnPages;
  readonly localFolder: string;
}

export interface TextChange {
  readonly file: KitPath;
  /** These are the removed lines that the kit itself has never had. */
  readonly lostLines: readonly string[];
  /** True if the release drops an edit that another clone has made. */
  readonly isFromElsewhere: boolean;
}

/** Returns the files that the last release would have had with today's sources. */
export function repeatRelease(
  last: LastRelease, {ownPages, ownSkeleton}: Pick<Choice, 'ownPages' | 'ownSkeleton'>,
): CopyFiles {
  const kept = new Map([...last.files].filter(([file]) => file.startsWith(SKELETON)));
  return copyFiles({...choiceBehind(last), ownPages, ownSkeleton}, kept);
}

export function findTextChanges(
  last: LastRelease, choice: Choice, course?: CourseText,
): readonly TextChange[] {
  const {pages} = readCopyRecord(String(last.files.get('package.json')));
  const digests = digestPages({...choice, labs: choiceBehind(last).labs});
  if (last.kit === kitBuild() && isDeepStrictEqual(pages, digests)) return [];
  const repeated = repeatRelease(last, choice);
  const origins = new TextOrigins(last, course);
  return [...last.files.keys()].flatMap(file => {
    const isSkeleton = file.startsWith(SKELETON) && file.endsWith('.ts');
    if (!isSkeleton && !isPagePlace(file)) return [];
    const released = isSkeleton ? newestSkeleton(file, last.files) : last.files.get(file);
    if (isSameText(released, repeated.get(file))) return [];
    const today = keyLines(file, repeated.get(file));
    const removed = [...keyLines(file, released)]
      .filter(([key, line]) => !today.has(key) && !isGenerated(line));
    const change = origins.judge(file, new Map(removed));
    // Students keep their skeleton, and the release notes tell of a revised one.
    if (!isSkeleton) return change;
    return change.lostLines.length === 0 ? [] : {...change, isFromElsewhere: false};
  });
}

function isGenerated(line: string): boolean {
  return line.startsWith(COURSE_TESTS_SENTENCE) || isOnwardLine(line);
}

function newestSkeleton(file: KitPath, files: CopyFiles): Buffer | undefined {
  const name = file.slice(SKELETON.length);
  return files.get(`unlocked/${name}`) ?? files.get(`revised/${name}`) ?? files.get(file);
}

class TextOrigins {
  private readonly kitMemory = new ReleasedLines(path.join(buildFolder, MEMORY_FILE));
  private readonly courseMemory: ReleasedLines | undefined;
  /** True if a line that this kit has never had cannot be from an earlier version of it. */
  private readonly knowsKitsPast: boolean;

  constructor(private readonly last: LastRelease, private readonly course?: CourseText) {
    this.courseMemory = course && new ReleasedLines(path.join(course.localFolder, MEMORY_FILE));
    this.knowsKitsPast = last.kit === kitBuild() && hasWholeHistory(root);
  }

  /** @param removed maps the keys of released lines that are gone to those lines. */
  judge(file: KitPath, removed: ReadonlyMap<string, string>): TextChange {
    const ofKit = removed.size === 0 ? new Set() : readLinesOfKit(file);
    const ofCourse = courseSkeleton().get(file.slice(SKELETON.length))?.courseTexts ?? [];
    const given = keyLines(file, Buffer.from(ofCourse.join('\n')));
    const lost = [...removed].filter(([key]) => !ofKit.has(key) && !given.has(key));
    const wasOwn = this.last.ownPages.includes(file);
    const base = keyLines(file, this.course?.pages.readBase(file));
    const isOfCourse = this.knownToCourse(file);
    const isForeign = (key: string): boolean => {
      if (this.kitMemory.has(file, key)) return false;
      if (!wasOwn || base.has(key)) return this.knowsKitsPast;
      return !isOfCourse(key);
    };
    // An edit that only removed text leaves no line to miss.
    const isPageMissing = wasOwn && this.course?.pages.read(file) === undefined &&
      ![...keyLines(file, this.last.files.get(file)).keys()].some(isOfCourse);
    const foreign = lost.filter(([key]) => isForeign(key));
    return {
      file, lostLines: [...new Set([...foreign, ...lost])].map(([, line]) => line),
      isFromElsewhere: isPageMissing || foreign.length > 0,
    };
  }

  private knownToCourse(file: KitPath): (key: string) => boolean {
    const {course, courseMemory} = this;
    if (course === undefined || !this.last.ownPages.includes(file)) return () => false;
    const courseFolder = path.dirname(course.pages.folder);
    const history = readLinesInHistory(courseFolder, `${PAGES_FOLDER}/${file}`);
    return key => history.has(key) || courseMemory!.has(file, key);
  }
}

/** Full comments and unlocked files come from the reference. */
function readLinesOfKit(file: KitPath): ReadonlySet<string> {
  const sources = file.startsWith(SKELETON) ? [file, file.replace(SKELETON, 'reference/')] : [file];
  return new Set(sources.flatMap(source => [
    ...keyLines(source, readPageIn(root, source)).keys(), ...readLinesInHistory(root, source),
  ]));
}

/** Lets later releases from here tell their own earlier text from that of another clone. */
export function rememberReleasedText(choice: Choice, course?: CourseText): void {
  const ofKit = readPageSources({...choice, ownPages: undefined});
  new ReleasedLines(path.join(buildFolder, MEMORY_FILE)).add(ofKit);
  if (course === undefined) return;
  const {pages, localFolder} = course;
  const own = [...choice.ownPages?.keys() ?? []].map(file => [file, pages.read(file)!] as const);
  new ReleasedLines(path.join(localFolder, MEMORY_FILE)).add(new Map(own));
}

export function describeLoss({file, lostLines}: TextChange): string {
  const [first] = lostLines;
  if (first === undefined) return `${file} loses the course's edits`;
  if (first === '') return `${file} is replaced or removed`;
  const count = lostLines.length === 1 ? 'the line' : `${lostLines.length} lines, such as`;
  return `${file} loses ${count} "${cut(first, QUOTE_WIDTH)}"`;
}
