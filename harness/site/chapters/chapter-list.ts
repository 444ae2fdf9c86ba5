/**
 * Finds the chapters of a students' copy, and gives each its address on the site.
 *
 * A page `README.md` has its chapter in `chapter.md`, and `a-persistence.md` in `a-chapter.md`.
 * Read next: chapter-page.ts.
 */
import path from 'node:path';
import type {CopyFiles} from '../../instructor/handout/copy-files';
import {decodeSavedText} from '../../system/saved-text';
import type {SiteUnit} from '../site-data';

/** The warm-up's chapter introduces the course, and the site's header leads to it. */
const INTRODUCTION_FILE = 'chapters.html';

export interface SiteChapter {
  readonly unit: SiteUnit;
  /** This is the Markdown file's path within the copy. */
  readonly source: string;
  /** This is the page's path within the site. */
  readonly file: string;
  readonly title: string;
  readonly text: string;
}

export function listChapters(copy: CopyFiles, units: readonly SiteUnit[]): readonly SiteChapter[] {
  return units.flatMap(unit => {
    const name = unit.part === undefined ? 'chapter.md' : `${unit.part.letter}-chapter.md`;
    const source = path.posix.join(path.posix.dirname(unit.page), name);
    const bytes = copy.get(source);
    if (bytes === undefined) return [];
    const text = decodeSavedText(bytes).replaceAll('\r\n', '\n');
    const title = /^# (.+)/m.exec(text)?.[1] ?? unit.name;
    const file = unit.kind === 'warm-up' ? INTRODUCTION_FILE : `read/${unit.address}.html`;
    return [{unit, source, file, title, text}];
  });
}
