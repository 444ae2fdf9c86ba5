/**
 * Collects the passages of a site.
 *
 * Promises: it reads only the site's finished pages and its lectures. So the search finds nothing
 * that a course has not released, or that its guidance has removed.
 * Read next: page-sections.ts; passage-index.ts.
 */
import {
  CONTENTS_PAGE, GLOSSARY_PAGE, QUESTIONS_PAGE,
} from '../../../handout/book/book-pages';
import type {CopyFiles} from '../../../handout/copy-files';
import type {Recording} from '../../../tutor/play/recordings';
import {listChapters} from '../chapters/chapter-list';
import type {SiteChapter} from '../chapters/chapter-list';
import {chapterFiles} from '../chapters/chapter-page';
import {inTeachingOrder} from '../lectures/teaching-order';
import type {SiteUnit, Texts} from '../site-data';
import {readSections} from './page-sections';
import type {PageSection} from './page-sections';
import type {Passage, PassageKind} from './passage';

/** The labs' reader puts this before each heading's id. */
const ID_PREFIX = /^page-/;
/** The site's version depends on the passages, so their pages are made without it. */
const UNNAMED_SITE = {title: '', version: ''};

export interface SearchedPages {
  /** These are the pages of the labs' reader. Keys are paths within the copy. */
  readonly labPages: Texts;
  readonly units: readonly SiteUnit[];
  readonly recordings: readonly Recording[];
}

export function collectPassages(copy: CopyFiles, pages: SearchedPages): readonly Passage[] {
  const {labPages, units, recordings} = pages;
  const book = listChapters(copy);
  const bookPages = chapterFiles(UNNAMED_SITE, copy, units);
  // The labs' reader has the glossary too.
  const otherPages = Object.entries(labPages)
    .filter(([file]) => book.every(({source}) => source !== file));
  const passages = [
    ...book.flatMap(chapter => readBookPage(chapter, bookPages.get(chapter.file)!)),
    ...otherPages.flatMap(([file, page]) => readLabPage(file, page, units)),
    ...readLectures(recordings),
  ];
  return passages.filter(({text, folded}) => text !== '' || folded !== '');
}

function readBookPage(chapter: SiteChapter, page: string): readonly Passage[] {
  const {file, unit} = chapter;
  const label = unit === undefined || unit === 'warm-up' ? 'Book' : `Chapter of lab ${unit}`;
  const place = `${label} · ${chapter.title}`;
  return readSections(page).map(section => {
    const {id, title, text, folded} = section;
    const address = id === undefined ? file : `${file}#${id}`;
    return {kind: classifyBookSection(chapter, section), address, place, title, text, folded};
  });
}

function classifyBookSection({source}: SiteChapter, {title, isRow}: PageSection): PassageKind {
  if (isRow) return 'glossary';
  if (title === 'Sources' || [CONTENTS_PAGE, GLOSSARY_PAGE].includes(source)) return 'links';
  return source === QUESTIONS_PAGE && title.includes('?') ? 'question' : 'chapter';
}

function readLabPage(file: string, page: string, units: readonly SiteUnit[]): readonly Passage[] {
  const sections = readSections(page);
  const unit = units.find(found => found.page === file);
  // A lab's bare address would open the screen that the student saw last.
  const top = unit === undefined ? file : `${unit.address}/start`;
  const kind = file.startsWith('labs/') ? 'step' : 'manual';
  return sections.map(({id, title, text, folded}) => {
    const anchor = id?.replace(ID_PREFIX, '');
    const isTop = anchor === undefined || (anchor === 'steps' && unit !== undefined);
    const address = `labs.html#${isTop ? top : `${file}:${anchor}`}`;
    const place = sections[0]!.title;
    return {kind, address, place, title, text, folded};
  });
}

function readLectures(recordings: readonly Recording[]): readonly Passage[] {
  return inTeachingOrder(recordings).flatMap(({name, number, title, summary, runs}) => {
    const address = `watch/${name}.html`;
    const place = `Lecture ${number}`;
    const captions = runs.flatMap(run => run.stops).map(({remark}, position): Passage => ({
      kind: 'caption',
      address: `${address}#step-${position + 1}`,
      place: `${place} · step ${position + 1}`,
      title,
      text: remark,
      folded: '',
    }));
    return [{kind: 'lecture', address, place, title, text: summary, folded: ''}, ...captions];
  });
}
