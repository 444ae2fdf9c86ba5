/**
 * Finds the book's pages in a students' copy, and gives each its address on the site.
 *
 * Promises: the list has exactly the pages that the copy has, in the book's order.
 * Read next: handout/book/book-pages.ts; chapter-page.ts.
 */
import {readTitle, withoutOnwardLine} from '../../../handout/book/book-links';
import {BOOK_PAGES, CONTENTS_PAGE} from '../../../handout/book/book-pages';
import type {BookPage} from '../../../handout/book/book-pages';
import type {CopyFiles} from '../../../handout/copy-files';
import {decodeSavedText} from '../../../system/saved-text';
import {SYLLABUS} from '../../../tutor/play/syllabus';
import type {SyllabusEntry} from '../../../tutor/play/syllabus';

/** The warm-up's chapter introduces the course, and the site's header leads to it. */
const INTRODUCTION_FILE = 'chapters.html';
const CONTENTS: BookPage = {source: CONTENTS_PAGE, part: 'reference', name: 'contents', topics: ''};

export interface SiteChapter extends BookPage {
  /** This is the page's path within the site. */
  readonly file: string;
  readonly title: string;
  /** The site has its own links onward, so this Markdown lacks them. */
  readonly text: string;
}

/** The contents come first. The pages to look things up in count as chapters too. */
export function listChapters(copy: CopyFiles): readonly SiteChapter[] {
  return [CONTENTS, ...BOOK_PAGES].flatMap(page => {
    const bytes = copy.get(page.source);
    if (bytes === undefined) return [];
    const text = withoutOnwardLine(decodeSavedText(bytes).replaceAll('\r\n', '\n'));
    const file = page.unit === 'warm-up' ? INTRODUCTION_FILE : `read/${page.name}.html`;
    return [{...page, file, title: readTitle(text) ?? page.name, text}];
  });
}

export function listChapterLectures({unit, lectures = []}: BookPage): readonly SyllabusEntry[] {
  return SYLLABUS.flatMap(({entries}) => entries)
    .filter(lecture => lecture.unit === unit || lectures.includes(lecture.name));
}

/** A chapter that names the lecture comes before the chapter of the lecture's lab. */
export function findLectureChapter(
  {name, unit}: SyllabusEntry, chapters: readonly SiteChapter[],
): SiteChapter | undefined {
  return chapters.find(({lectures}) => lectures?.includes(name) === true) ??
    chapters.find(chapter => chapter.unit === unit);
}
