/** A students' copy has the book's pages of its labs, and no dead link. */
import {expect} from 'chai';
import path from 'node:path';
import {withBookFitted} from '../../../../harness/handout/book/book-in-copy';
import {headingAnchor} from '../../../../harness/handout/book/book-links';
import {
  BOOK_PAGES, CONTENTS_PAGE, GLOSSARY_PAGE, QUESTIONS_PAGE, RULES_PAGE,
} from '../../../../harness/handout/book/book-pages';
import {choose} from '../../../../harness/handout/choice';
import type {Choice} from '../../../../harness/handout/choice';
import {isPagePlace} from '../../../../harness/handout/pages/own-pages';
import {readPageSources} from '../../../../harness/handout/pages/page-sources';
import {labPage} from '../../../../harness/handout/pages/pages';
import {readKitFile} from '../../../../harness/parts/kit-files';
import {withIndex} from '../../chapters/page-index';

const PRODUCTION = 'labs/book/production-chapter.md';
const PAXOS = 'labs/9-paxos/chapter.md';
const LINK = /\]\((?!\w+:)([^)#\s]*)(?:#([^)\s]*))?\)/g;

/** This leaves out the code of a copy, which takes seconds to collect. */
function pagesOfCopy(choice: Choice): ReadonlyMap<string, string> {
  const files = new Map<string, Buffer>([[GLOSSARY_PAGE, Buffer.from(readKitFile(GLOSSARY_PAGE))]]);
  for (const [file, bytes] of readPageSources(choice)) {
    files.set(file, /^labs.*md$/.test(file) ? Buffer.from(labPage(String(bytes), choice)) : bytes);
  }
  files.delete('HANDOUT.md');
  return new Map([...withBookFitted(files, choice)].map(([file, bytes]) => [file, String(bytes)]));
}

function withOwnPage(labs: string, file: string, text: string): ReadonlyMap<string, string> {
  return pagesOfCopy({...choose(labs), ownPages: new Map([[file, Buffer.from(text)]])});
}

function listDeadLinks(pages: ReadonlyMap<string, string>): readonly string[] {
  const texts = [...pages].filter(([file]) => file.endsWith('.md'));
  return texts.flatMap(([file, text]) => [...text.matchAll(LINK)].flatMap(([link, to, anchor]) => {
    const target = to === '' ? file : path.posix.join(path.posix.dirname(file), to!);
    if (!target.startsWith('labs/') && target !== GLOSSARY_PAGE) return [];
    const anchors = pages.get(target)?.match(/(?<=^#+ ).+/gm)?.map(headingAnchor);
    const isAlive = anchor === undefined ? pages.has(target) : anchors?.includes(anchor);
    return isAlive === true ? [] : `${file}: ${link}`;
  }));
}

describe('the book in a copy', () => {
  for (const labs of [
    '1', '1-2', '1-3', '1-4', '1-5', '1-6', '1-7', '3,5', '9', '12', '13', '0-13',
  ]) {
    it(`has no dead link, and no picture without a page: labs ${labs}`, () => {
      for (const options of [{}, {guidance: 'less'}, {isSelfStudy: true}] as const) {
        const pages = pagesOfCopy({...choose(labs), ...options});
        expect(listDeadLinks(pages)).to.deep.equal([]);
        const shown = [...pages].flatMap(([file, text]) => file.endsWith('.md') ? text : []).join();
        const pictures = [...pages.keys()].filter(file => file.endsWith('.svg'));
        expect(pictures.filter(file => !shown.includes(path.posix.basename(file)))).to.eql([]);
      }
    });
  }

  it('is whole for a learner, who gets no page of an absent lab', () => {
    const pages = pagesOfCopy({...choose('1-7'), isSelfStudy: true});
    expect([...pages.keys()]).to.include.members(BOOK_PAGES.map(({source}) => source))
      .and.not.include('labs/9-paxos/README.md');
    expect(pages.get(PAXOS)).to.include('Lab 9 itself is not included').and.include('Made Simple"');
    expect(pagesOfCopy(choose('9')).get(PAXOS)).not.to.include('not included');
    for (const page of [CONTENTS_PAGE, QUESTIONS_PAGE, RULES_PAGE]) {
      const lineCount = readKitFile(page).split('\n').length;
      expect(pages.get(page)!.split('\n'), page).to.have.length(lineCount);
    }
  });

  it('tells the reader to build only what it links to', () => {
    for (const labs of ['1-7', '1-7,9', '3,5']) {
      const pages = pagesOfCopy({...choose(labs), isSelfStudy: true});
      const deadEnds = BOOK_PAGES.map(({source}) => source)
        .filter(source => /\sbuild\sit\b|then\sbuild/.test(pages.get(source) ?? ''));
      expect(deadEnds, labs).to.deep.equal([]);
    }
  });

  it('gets its closing chapters with lab 7, and an elective\'s chapter with its lab', () => {
    const later = (labs: string) =>
      [PRODUCTION, PAXOS].filter(page => pagesOfCopy(choose(labs)).has(page));
    expect(['1-6', '1-7', '1,9'].map(later)).to.deep.equal([[], [PRODUCTION], [PAXOS]]);
  });

  it('lists and links only the chapters that it has', () => {
    const pages = pagesOfCopy(choose('1,3'));
    expect(pages.get(CONTENTS_PAGE)).to.include('Lab 3').and.not.match(/Lab [24]|Real systems/);
    expect(pages.get('labs/1-log/chapter.md'))
      .to.match(/\(\.\.\/3-replication\/chapter\.md\) →\n$/);
  });

  it('lists exactly the questions that it answers', () => {
    for (const labs of ['1', '1-4', '3,5', '1-7']) {
      const page = pagesOfCopy(choose(labs)).get(QUESTIONS_PAGE)!;
      expect(page, labs).to.equal(withIndex(page));
    }
  });

  it('has no page of rules with less guidance', () => {
    const pages = pagesOfCopy({...choose('1-7'), guidance: 'less'});
    expect([...pages.keys()].filter(file => /^labs\/book\/.*rule/.test(file))).to.deep.equal([]);
    expect(pages.has(QUESTIONS_PAGE)).to.equal(true);
  });

  it('holds a course\'s own question back until its chapters are released', () => {
    const page = [
      '# Questions', '- [Votes?](#votes)', '## Early', '### Logs?',
      'See [logs](../1-log/chapter.md), and [Paxos](../9-paxos/chapter.md).', '## Late',
      '### Votes?', 'See [logs](../1-log/chapter.md), and [votes](../5-election/chapter.md).\n',
    ].join('\n\n');
    expect(isPagePlace(QUESTIONS_PAGE)).to.equal(true);
    expect(withOwnPage('1-4', QUESTIONS_PAGE, page).get(QUESTIONS_PAGE))
      .to.include('(../1-log/chapter.md), and Paxos.').and.not.match(/votes|Late/i);
    expect(withOwnPage('5', QUESTIONS_PAGE, page).get(QUESTIONS_PAGE))
      .to.include('(#votes)').and.include('See logs, and [votes]').and.not.include('Early');
  });

  it('holds back each rule of a list or a table by itself', () => {
    const [early, late] = ['[early](../1-log/chapter.md)', '[late](../5-election/chapter.md)'];
    const page = `# Rules\n\n## List\n\n- An ${early}.\n- Vote\n  ${late}.\n\n` +
      `## Votes\n\n| rule |\n| --- |\n| ${late} |\n`;
    expect(withOwnPage('1', RULES_PAGE, page).get(RULES_PAGE))
      .to.include(early).and.not.match(/Vote|late|\|/);
  });

  it('keeps what a course has added after a chapter\'s last line', () => {
    const file = 'labs/1-log/chapter.md';
    const text = withOwnPage('1', file, `${readKitFile(file)}\nBring a pencil.\n`).get(file)!;
    expect(text.split('[Contents]')).to.have.length(2);
    expect(text).to.match(/Bring a pencil\.\n\n← .*→\n$/);
  });

  it('keeps a course\'s code, and its links to what the kit does not know', () => {
    const file = 'labs/1-log/chapter.md';
    const own = '`handlers[type](message)`, [slides](../../slides/1.pdf), [files](figures/)';
    expect(withOwnPage('1', file, `# Logs\n\n${own}\n`).get(file)).to.include(own);
  });

  it('keeps a link to a question in another language', () => {
    const index = '- [Wann?](#wann-bestätigt)\n- [Wann?](#wann-best%C3%A4tigt)';
    const page = `# Fragen\n\n${index}\n\n## Wann bestätigt?\n\nBald.\n`;
    expect(withOwnPage('1', QUESTIONS_PAGE, page).get(QUESTIONS_PAGE)).to.include(index);
  });

  it('holds a course\'s own page back with the question that leads to it', () => {
    const textsByFile = {
      [QUESTIONS_PAGE]: '# Q\n\n## Votes?\n\n[Why](../5-election/chapter.md), [how](notes.md).\n',
      'labs/book/notes.md': '# Notes\n\n![Votes](votes.svg)\n',
      'labs/book/votes.svg': '<svg/>',
      'labs/1-log/chapter.md': '# Logs\n\nSee [our notes](../book/notes.md).\n',
    };
    const ownPages = new Map(Object.entries(textsByFile)
      .map(([file, text]) => [file, Buffer.from(text)]));
    const early = pagesOfCopy({...choose('1'), ownPages});
    expect([...early.keys()].filter(file => /notes\.md|\/votes\.svg/.test(file))).to.eql([]);
    expect(early.get('labs/1-log/chapter.md')).to.include('See our notes.');
    expect([...pagesOfCopy({...choose('1,5'), ownPages}).keys()])
      .to.include.members([...ownPages.keys()]);
  });
});
