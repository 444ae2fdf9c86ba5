/** The chapters' pages in a browser. */
import {expect} from 'chai';
import {choose} from '../../../../../harness/handout/choice';
import {copyFiles} from '../../../../../harness/handout/copy-files';
import {chapterFiles} from '../../../../../harness/extras/site/chapters/chapter-page';
import {renderPages} from '../../../../../harness/extras/site/lab-pages';
import {describeCopy} from '../../../../../harness/extras/site/start-data';
import {casesToTest} from '../../../full-size';
import {violationsOf} from '../../../gradebook/reports/html/browser';
import {useSite, Visitor} from '../page/player/page-visitor';

const LAB_4 = 'read/lab-4.html';
const OLD_ENTRY = '.prediction[data-figure=old-entry]';
const PHONE = {viewport: {width: 390, height: 664}, hasTouch: true, colorScheme: 'dark'} as const;
const LABS = ['1', '2', '3', '4', '5', '6', '7a', '7b', '7c', '7d'];
const PAGES = casesToTest({
  usual: ['read/lab-5.html', 'read/lab-7c.html'],
  full: ['chapters.html', ...LABS.map(lab => `read/lab-${lab}.html`)],
});

describe('a chapter on the site', () => {
  const site = useSite();

  it('explains a wrong prediction first, plays the outcome, and loads no lab', async () => {
    site.host.requests.length = 0;
    const visitor = await site.open(`${LAB_4}#an-entry-from-an-earlier-term`,
      {reducedMotion: 'no-preference'});
    const {page} = visitor;
    await visitor.sees('body.ready');
    const asked = page.locator('figure[data-name=old-entry]');
    await asked.locator('#on').click();
    expect(await asked.locator('#caption').innerText()).to.include('Three of five');
    expect(await page.innerText(OLD_ENTRY)).not.to.include('voter');

    await page.click(`${OLD_ENTRY} [data-letter=B] button`);
    expect(await page.innerText(OLD_ENTRY)).to.match(/The answer is C\.\s+Not B\.[^]*\nC\. /);
    await visitor.sees(`${OLD_ENTRY} #run`, 'Pause');
    await page.press(`${OLD_ENTRY} #run`, 'End');
    await visitor.sees(`${OLD_ENTRY} #caption`, 'pie=5 is gone');
    const scripts = site.host.requests.flatMap(({url}) => /scripts\/(\w+)/.exec(url)?.[1] ?? []);
    expect([...new Set(scripts)]).to.have.members(['player', 'release']);
    await page.reload();
    await visitor.sees(`${OLD_ENTRY} .result`, 'The answer is C');
  });

  it('has figures that play from their start, and can be taken over', async () => {
    const visitor = await site.open(`${LAB_4}#how-followers-find-out`);
    const figure = 'figure[data-name=leftover]';
    await visitor.sees(`${figure} .note`, 'commitIndex is 2');
    await visitor.press('How it got here', figure);
    await visitor.sees(`${figure} #caption`, 'empty logs');
    await visitor.type('End t w');
    await visitor.sees(`${figure} #caption`, 'S2 gets');
    await visitor.press('Back to the figure', figure);
    await visitor.sees(`${figure} .note`, 'commitIndex is 2');
  });

  it('prints its still pictures and its answers', async () => {
    const {page} = await site.open(LAB_4);
    await page.waitForSelector('body.ready');
    await page.evaluate('dispatchEvent(new Event("beforeprint"))');
    await page.emulateMedia({media: 'print'});
    expect(await page.locator('.moving-picture:visible, nav:visible').count()).to.equal(0);
    const images = await page.locator('figure img').all();
    expect(images).to.have.length(7);
    for (const image of images) expect((await image.boundingBox())!.width).to.be.above(300);
  });

  it('prints all rules on the two sides of one sheet', async () => {
    const {page} = await site.open('read/rules.html');
    for (const format of ['A4', 'Letter']) {
      const printed = (await page.pdf({format})).toString('latin1');
      expect(printed.match(/\/Type \/Page\b/g)!.length, format).to.be.within(1, 2);
    }
  });

  it('is where its lab\'s first step leads, and leads on to the second', async () => {
    const visitor = await site.open('../light/labs.html#lab-4/1');
    const opened = visitor.page.context().waitForEvent('page');
    await visitor.page.getByRole('link', {name: /old entry on a majority/}).click();
    const reader = new Visitor(await opened);
    await reader.sees('body.ready h2:target', 'An entry from an earlier term');
    expect(visitor.page.url()).to.match(/labs\.html#lab-4\/1$/);
    await reader.page.click(`${OLD_ENTRY} .skip button`);
    await reader.page.getByRole('link', {name: 'build it', exact: true}).click();
    await reader.sees('#title', 'Apply and count');
  });

  it('has the contents on a phone\'s first screen, with their topics', async () => {
    const visitor = await site.open(LAB_4, PHONE);
    const contents = visitor.page.locator('summary', {hasText: 'Contents'});
    expect((await contents.boundingBox())!.y).to.be.below(PHONE.viewport.height / 4);
    await contents.tap();
    await visitor.page.getByRole('link', {name: /Lab 5: elections/}).tap();
    await visitor.sees('h1', 'Who may lead?');
  });

  it('leads to its lecture and its challenge, and both lead back', async () => {
    const visitor = await site.open(LAB_4);
    const {page} = visitor;
    await page.click('.practice a[href*=figure-8-commit]');
    await page.getByRole('link', {name: 'Read the chapter'}).click();
    await page.click('.practice a[href$=break-current-term]');
    const opened = page.context().waitForEvent('page');
    await page.locator('#rule-list li', {hasText: 'current term'}).getByRole('link').click();
    await new Visitor(await opened).sees('h2:target', 'Count only in your own term');
  });

  for (const address of PAGES) {
    it(`fits a phone, and passes axe, with all answers open: ${address}`, async () => {
      const {page} = await site.open(address, PHONE);
      await page.waitForSelector('body.ready');
      for (const choice of await page.locator('[data-letter=A] button').all()) await choice.tap();
      expect(await page.evaluate('document.documentElement.scrollWidth')).to.equal(390);
      expect(await violationsOf(page)).to.deep.equal([]);
    });
  }
});

describe('a copy with some of the labs', () => {
  it('has their chapters and figures, and so has its site', async () => {
    const choice = choose('1-2');
    const files = copyFiles(choice);
    const {units} = await describeCopy({title: '', files, choice, isReleased: true});
    const pages = chapterFiles({title: '', version: ''}, files, units);
    const others = ['contents', 'lab-1', 'lab-2', 'questions', 'rules', 'broken-rules', 'glossary'];
    expect([...pages.keys()])
      .to.have.members(['chapters.html', ...others.map(name => `read/${name}.html`)]);
    const linked = [...pages.values()].join().match(/(?<=href="(?:\.\.\/)?)read\/[\w.-]+/g)!;
    expect([...pages.keys()]).to.include.members([...new Set(linked)]);
    const folders = [...files.keys()]
      .flatMap(file => /^labs\/(.*)\/figures\//.exec(file)?.[1] ?? []);
    expect([...new Set(folders)]).to.deep.equal(['1-log', '2-network', 'book', 'warm-up']);
  });

  it('gives an elective\'s page the recording of its figure', () => {
    const page = 'labs/12-own-raft/README.md';
    const pages = renderPages(copyFiles(choose('12')), [], [page]);
    expect(pages[page]).to.match(/\n<figure data-name="failover" data-run="[^"]+"><img alt="/);
  });
});
