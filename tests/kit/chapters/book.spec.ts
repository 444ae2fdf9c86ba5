/**
 * The book holds together: in the kit, in each students' copy, and on each site.
 *
 * `npm run refresh book` rewrites the contents, the list of questions and each page's last line.
 */
import {expect} from 'chai';
import {
  headingAnchor, withOnwardLines, writeContents,
} from '../../../harness/handout/book/book-links';
import {
  BOOK_PAGES, CONTENTS_PAGE, QUESTIONS_PAGE,
} from '../../../harness/handout/book/book-pages';
import {isKitFile, listKitFiles, readKitFile} from '../../../harness/parts/kit-files';
import {listChapterLectures} from '../../../harness/extras/site/chapters/chapter-list';
import {MODEL_RULES} from '../../../harness/tutor/play/model/rules';
import {SYLLABUS} from '../../../harness/tutor/play/syllabus';
import {expectFresh} from '../house/refresh/fresh-files';
import {isOfOwnLab} from '../shipped-labs';
import {withIndex} from './page-index';

const SOURCES = BOOK_PAGES.map(({source}) => source);

describe('the book in the kit', () => {
  it('has fresh contents, a fresh list of questions, and fresh links between neighbours', () => {
    const files = [CONTENTS_PAGE, ...SOURCES].filter(isKitFile);
    const texts = new Map(files.map(file => [file, readKitFile(file)]));
    const fresh = new Map([...withOnwardLines(texts), [CONTENTS_PAGE, writeContents(texts)]]);
    fresh.set(QUESTIONS_PAGE, withIndex(fresh.get(QUESTIONS_PAGE)!));
    for (const file of files) expectFresh('book', file, fresh.get(file)!);
  });

  it('lists every chapter, and only pages that exist', () => {
    const chapters = listKitFiles('labs').filter(file => file.endsWith('chapter.md'));
    expect(SOURCES).to.include.members(chapters.filter(file => !isOfOwnLab(file)));
    expect(SOURCES.filter(source => !isKitFile(source))).to.deep.equal([]);
  });

  // A site may have an elective's chapter without the lab's page.
  for (const [lab, rule] of [
    ['9-paxos', 'accepting a ballot is also a promise'],
    ['9-paxos', 'never uses a number twice'],
    ['10-mapreduce', 'finished maps run again'],
    ['11-shards', 'install counts only if its number is higher'],
  ] as const) {
    it(`does not leave a rule to the lab's page: ${rule}`, () => {
      expect(readKitFile(`labs/${lab}/chapter.md`).replaceAll('\n', ' ')).to.include(rule);
    });
  }

  it('has a chapter for each lecture, and a section for each challenge', () => {
    const lectures = SYLLABUS.flatMap(({entries}) => entries).map(({name}) => name);
    expect(BOOK_PAGES.flatMap(listChapterLectures).map(({name}) => name))
      .to.include.members(lectures);
    expect(lectures).to.include.members(BOOK_PAGES.flatMap(page => page.lectures ?? []));
    const explained = BOOK_PAGES.flatMap(({source, sectionsByRule = {}}) =>
      Object.entries(sectionsByRule).map(([rule, anchor]) => ({source, rule, anchor})));
    expect(explained.map(({rule}) => rule)).to.have.members(MODEL_RULES.map(({name}) => name));
    for (const {source, anchor} of explained) {
      expect(readKitFile(source).match(/(?<=^## ).+/gm)!.map(headingAnchor)).to.include(anchor);
    }
  });
});
