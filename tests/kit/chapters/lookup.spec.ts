/** The book's rules, questions and glossary lead to the sections that they promise. */
import {expect} from 'chai';
import path from 'node:path';
import {headingAnchor} from '../../../harness/handout/book/book-links';
import {
  GLOSSARY_PAGE, QUESTIONS_PAGE, RULES_PAGE, RUNS_PAGE,
} from '../../../harness/handout/book/book-pages';
import {readKitFile} from '../../../harness/parts/kit-files';
import {allPageFigures} from '../../../harness/tools/figures/all-figures';
import type {Figure} from '../../../harness/tools/figures/figure';

const CHAPTER_LINK = /\]\([^)]*chapter\.md[#)]/;
const RUN_LINK = /✗\s\[[^\]]+\]\(([^)#]+)#([^)]+)\)/;

function listFiguresOfSection(page: string, anchor: string): readonly Figure[] {
  const sections = readKitFile(page).split(/^#+ /m);
  const section = sections.find(text => headingAnchor(text.split('\n')[0]!) === anchor) ?? '';
  const figures = allPageFigures().find(declared => declared.page === page)?.figures ?? [];
  return figures.filter(({name}) => section.includes(`(figures/${name}.svg)`));
}

function hasBrokenRule(figure: Figure): boolean {
  if (!('story' in figure)) return false;
  return figure.mistake !== undefined || figure.story.includes('the model without');
}

describe('the pages to look things up in', () => {
  const rules = readKitFile(RULES_PAGE).split(/^- /m).slice(1);

  it('give each rule a chapter, and a run of servers that break a rule', () => {
    expect(rules).not.to.have.length(0);
    for (const rule of rules) {
      expect(rule).to.match(CHAPTER_LINK).and.match(RUN_LINK);
      const [, link = '', anchor = ''] = RUN_LINK.exec(rule)!;
      const page = path.posix.join(path.posix.dirname(RULES_PAGE), link);
      const figures = listFiguresOfSection(page, anchor);
      // The model has no no-op, so it needs no switch to do without one.
      const lacksNoOp = rule.startsWith('[**No-op') && figures.some(figure =>
        'story' in figure && figure.story.includes('the servers are the model'));
      expect(lacksNoOp || figures.some(hasBrokenRule), rule).to.equal(true);
    }
  });

  it('show no run that the rules do not link to', () => {
    for (const heading of readKitFile(RUNS_PAGE).match(/(?<=^### ).+/gm)!) {
      expect(rules.join()).to.include(`broken-rules.md#${headingAnchor(heading)})`);
    }
  });

  it('link each question, each run and each of Raft\'s words to a chapter', () => {
    const sections = [QUESTIONS_PAGE, RUNS_PAGE]
      .flatMap(page => readKitFile(page).split(/^### /m).slice(1));
    const [, raftWords = ''] = readKitFile(GLOSSARY_PAGE).split(/^## /m);
    const rows = raftWords.match(/^\| (?!word |---).*/gm)!;
    expect([...sections, ...rows].filter(text => !CHAPTER_LINK.test(text))).to.deep.equal([]);
  });
});
