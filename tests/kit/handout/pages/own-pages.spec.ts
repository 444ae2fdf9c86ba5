/** A course's own pages: how an edit begins, how it meets a newer kit, and when it is broken. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {editPage} from '../../../../harness/gradebook/commands/course/course-edit';
import {makeCourse} from '../../../../harness/gradebook/commands/course/course-new';
import {choose} from '../../../../harness/handout/choice';
import {OwnPages} from '../../../../harness/handout/pages/own-pages';
import {findPageFault} from '../../../../harness/handout/pages/page-checks';
import {digestPages, readPageSources} from '../../../../harness/handout/pages/page-sources';
import {handoutPage} from '../../../../harness/handout/pages/pages';
import {allLabs} from '../../../../harness/scenario/labs';
import {drawFigure} from '../../../../harness/extras/site/chapters/figure-markup';
import {printedBy, TrialCourse} from '../../gradebook/trials/trial-course';

const PAGE = 'labs/1-log/README.md';
const SHARED_PAGE = 'labs/12-own-raft/README.md';
const NOTE = 'In our course you also hand in a design note.';

function ofKit(file: string): string {
  return fs.readFileSync(path.join(root, file), 'utf8');
}

describe('a course\'s own pages', () => {
  let trial: TrialCourse;
  let pages: OwnPages;
  beforeEach(() => {
    trial = new TrialCourse();
    pages = new OwnPages(trial.folder);
  });
  afterEach(() => trial.remove());

  const edit = (page?: string, chapter = false): string =>
    editPage(trial.open(), {page, chapter}).join('\n');
  const save = (file: string, text: string | Buffer): string =>
    trial.write(`course/pages/${file}`, text);
  const released = (file: string): string => String(pages.check().sources.get(file));

  it('begin as the kit\'s, and are never overwritten', () => {
    for (const word of ['1', '7a', 'handout', 'warm-up', 'labs\\9-paxos\\README.md']) edit(word);
    edit('7b', true);
    expect(pages.list()).to.deep.equal([
      'HANDOUT.md', PAGE, 'labs/7-kv/a-persistence.md', 'labs/7-kv/b-chapter.md',
      'labs/9-paxos/README.md', 'labs/warm-up/README.md',
    ]);
    save(PAGE, `${ofKit(PAGE)}\n${NOTE}\n`);
    edit('log');
    expect(released(PAGE)).to.equal(`${ofKit(PAGE)}\n${NOTE}\n`);
  });

  it('cannot be code, or lie outside the labs', () => {
    for (const word of ['labs/1-log/lab.ts', 'labs/1-log/../../reference/log.ts', '../x.md']) {
      expect(() => edit(word)).to.throw('a course cannot edit');
    }
    expect(() => edit('7', true)).to.throw('name one of its parts, such as 7a');
    for (const file of ['labs/1-log/lab.ts', 'labs/1-logs/README.md', 'labs/1-log/unlinked.md']) {
      save(file, '# Ours\n');
    }
    expect(pages.check().unused).to.have.length(3);
    expect(pages.check().sources.has('labs/1-log/lab.ts')).to.equal(false);
  });

  it('are read alike however an editor has saved them', () => {
    const text = `${ofKit('HANDOUT.md')}\nGrüße.\n`;
    const windows = `\uFEFF${text.trimEnd().replaceAll('\n', '\r\n')}`;
    for (const saved of [Buffer.from(windows), Buffer.from(windows, 'utf16le')]) {
      save('HANDOUT.md', saved);
      expect(released('HANDOUT.md')).to.equal(text);
    }
    expect(handoutPage({...choose('1'), ownPages: pages.check().sources})).to.include('Grüße.');
  });

  it('bring their pictures, and a change of one changes the digest of its lab alone', () => {
    save(PAGE, `${ofKit(PAGE)}\n![Our room](figures/room.png)\n`);
    expect(() => pages.check()).to.throw('links to labs/1-log/figures/room.png, but there is no');
    const digestsWith = (picture: string): Readonly<Record<string, string>> => {
      save('labs/1-log/figures/room.png', picture);
      return digestPages({...choose('1-2'), ownPages: pages.check().sources});
    };
    const [one, other] = [digestsWith('one'), digestsWith('other')];
    expect(Object.keys(one).filter(place => one[place] !== other[place])).to.eql(['labs/1-log']);
  });

  it('lose the kit\'s recording on the site if they replace its picture', () => {
    const sources = readPageSources(choose('4'));
    const figure = [...sources.keys()].find(file =>
      file.endsWith('.svg') && fs.existsSync(path.join(root, file.replace(/svg$/, 'json'))))!;
    expect(String(drawFigure(figure, sources, ''))).to.include('data-run');
    const replaced = new Map([[figure, Buffer.from('<svg/>')]]);
    expect(String(drawFigure(figure, replaced, ''))).to.not.include('data-run');
  });

  describe('and a newer kit', () => {
    const HEADING = '## Before you start';
    /** The earlier kit had another heading, so today's kit has changed that line. */
    const earlier = ofKit(PAGE).replace(HEADING, '## Preparation');
    beforeEach(() => save(`.base/${PAGE}`, earlier));

    it('keep both changes', () => {
      save(PAGE, `${earlier}\n${NOTE}\n`);
      expect(pages.check().merged).to.deep.equal([PAGE]);
      expect(released(PAGE)).to.equal(`${ofKit(PAGE)}\n${NOTE}\n`);
      expect(edit()).to.include('now has the kit\'s newer text too');
      expect(trial.read(`pages/${PAGE}`)).to.equal(`${ofKit(PAGE)}\n${NOTE}\n`);
      expect(pages.check().merged).to.deep.equal([]);
    });

    it('stop at a conflict until it is settled in the file', () => {
      save(PAGE, earlier.replace('## Preparation', '## Read first'));
      expect(() => pages.check()).to.throw(`run: npx flotilla course edit ${PAGE}`);
      expect(edit(PAGE)).to.include('has a conflict at line');
      const marked = trial.read(`pages/${PAGE}`);
      expect(marked).to.include(`## Read first\n=======\n${HEADING}`);
      expect(() => pages.check()).to.throw(/README\.md has a conflict at line \d+/);
      save(PAGE, marked.replace(/^<{7} .*\n(.*\n)[^]*?>{7} .*\n/m, '$1'));
      expect(released(PAGE)).to.include('## Read first').and.not.include(HEADING);
    });

    it('still meet in next year\'s course', async () => {
      save(PAGE, `${earlier}\n${NOTE}\n`);
      expect(await printedBy(() => makeCourse(trial.at('next'), {from: trial.folder})))
        .to.include(`Check it for dates and names: ${PAGE}`);
      expect(String(new OwnPages(trial.at('next')).check().sources.get(PAGE)))
        .to.include(HEADING).and.include(NOTE);
    });
  });
});

describe('the check of a course\'s page', () => {
  it('passes every page of the kit', () => {
    for (const [file, text] of readPageSources({labs: allLabs()})) {
      if (!file.endsWith('.md')) continue;
      expect(findPageFault(String(text), String(text)), file).to.equal(undefined);
    }
  });

  const faultAfter = (file: string, find: string | RegExp, put: string): string | undefined => {
    const page = ofKit(file).replace(find, put);
    expect(page).to.not.equal(ofKit(file));
    return findPageFault(page, ofKit(file));
  };

  it('allows reworded steps, a further step, comments and a removed section', () => {
    expect([
      faultAfter(PAGE, /^### 2\. .*/m, '### 2. Ours\n<!-- Ask Kim. -->'),
      faultAfter(PAGE, '## Test one function', '### 7. A design note\n\n## Test one function'),
      faultAfter('HANDOUT.md', /^## .*\n<!-- hunt -->[^]*?(?=^## )/m, ''),
      faultAfter(SHARED_PAGE, '### Snapshots', '#### 7. Tidy up\n\n### Shorter logs'),
    ]).to.deep.equal([undefined, undefined, undefined, undefined]);
  });

  for (const [file, find, put, said] of [
    ['HANDOUT.md', '<!-- cluster -->', '<!--cluster-->', 'has a broken mark at line'],
    ['HANDOUT.md', '<!-- cluster -->', '<!-- clustr -->', 'lacks the mark <!-- cluster -->'],
    ['HANDOUT.md', /^## .*\n<!-- hunt -->/m, '## Bugs', 'lacks the mark <!-- hunt --> below'],
    ['HANDOUT.md', /^## Start[^]*?(?=^## )/m, '', 'lacks the section "## Start"'],
    ['HANDOUT.md', '## How you are graded', '## Grades', 'lacks the heading'],
    ['HANDOUT.md', ' | points |\n', '   | points |\n', 'has a padded table'],
    [PAGE, '### 3. ', '###3. ', 'lacks the heading of step 3'],
    [PAGE, '### 3. ', '### 2. Ours\n\n### 3. ', 'has 2 headings for step 2'],
    [PAGE, '### 6. ', '### 6. Ours\n\n### 7. ', 'as step 7, but its tests belong to step 6'],
    [SHARED_PAGE, '#### 2. Remember', 'Remember', '(part 12c) lacks the heading of step 2: "####'],
    [SHARED_PAGE, '#### 3. Stay', '#### 2. Ours\n\n#### 3. Stay', '(part 12a) has 2 headings'],
    [SHARED_PAGE, '### Snapshots (12d)', '### Snapshots', 'heading that ends with "(12d)"'],
    [PAGE, '# Lab 1', 'Lab 1', 'lacks its title'],
    [PAGE, '</details>', '', 'folded answer or rule might be shown'],
    [PAGE, '<summary>Answer', '<summary> answer', 'an answer that the kit cannot take out'],
    [PAGE, '## Rules', '```\n## Rules', 'without its closing ```'],
    [PAGE, '## Rules', '<!-- Ask Kim.\n## Rules', 'without its closing -->'],
  ] as const) {
    it(`says: ${said}`, () => {
      expect(faultAfter(file, find, put)).to.include(said).and.not.include('\n');
    });
  }
});
