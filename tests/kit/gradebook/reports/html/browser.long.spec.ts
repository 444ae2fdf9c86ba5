/**
 * The pages of the HTML report in a real browser: sound, silent, and readable without scripts.
 * The class's page has filters, and renews itself while a run is under way.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import type {Page} from 'playwright-core';
import {gradebookPoints} from '../../../../../harness/grade/model/grade';
import {DEFAULT_POLICY} from '../../../../../harness/grade/model/policy';
import {
  labFigures, medianOf,
} from '../../../../../harness/gradebook/reports/html/class/class-figures';
import {pageUnderWay} from '../../../../../harness/gradebook/reports/html/html-report';
import {pointsText} from '../../../../../harness/gradebook/reports/html/markup';
import {bySize} from '../../../full-size';
import {HANGS_AFTER_MS, eventually} from '../../../waiting';
import {openAll, violationsOf} from './browser';
import {WITHOUT_LATE_APIS, pressWhileComposing} from './like-safari';
import {hostileClass, sampleClass} from './sample-students';
import {SharedBrowser, WIDE} from './shared-browser';

const NARROW = {width: 380, height: 800};
const CLASS_PAGE = 'report/index.html';
const FAILURES_PAGE = 'report/submissions/tony-hoare.html';

const MISTAKE_PAGE = 'report/mistakes/4=counts-its-own-term.code.html';
const RUN_PAGE = 'report/mistakes/4=counts-its-own-term.run.html';

const SAMPLE_PAGES = [
  CLASS_PAGE, 'report/lab-5.html', MISTAKE_PAGE, RUN_PAGE,
  // A text and a picture; refused; overridden; late; type errors; stand-ins; untouched; all points.
  ...['tony-hoare', 'oscar-outside', 'trent-trusted', 'dana-scott', 'adele-goldberg',
    'kristen-nygaard', 'charles-bachman', 'ada-lovelace']
    .map(name => `report/submissions/${name}.html`),
  'feedback/mallory-malicious.html',
];

/** Axe takes a second or two for a page. The usual run gives it one of each kind. */
const AXE_PAGES = bySize({usual: [CLASS_PAGE, FAILURES_PAGE], full: SAMPLE_PAGES});

/** All of them look much alike; the last is of a refused one. */
const HOSTILE_PAGES = bySize({
  usual: [/^report\/index/, /submissions\/.*passwd/, /\.code\.html/],
  full: [
    /^report\/index/, /\.code\.html/, /\.run\.html/, /submissions\/ada-/, /^feedback\//,
    /submissions\/.*con\.txt/,
  ],
});

/** Cells that hold a sentence, of 40 characters or more, and are less than 6 rem wide. */
const SQUEEZED = `[...document.querySelectorAll('th, td')]
  .filter(cell => cell.checkVisibility() && cell.innerText.length >= 40
    && cell.getBoundingClientRect().width < 96)
  .map(cell => cell.getBoundingClientRect().width + ' px: ' + cell.innerText.slice(0, 60))`;

/** A page is as wide as its window, and squeezes no sentence. */
async function expectFits(page: Page, name: string): Promise<void> {
  const width = Number(await page.evaluate('document.documentElement.scrollWidth'));
  expect(width, name).to.be.at.most(NARROW.width);
  expect(await page.evaluate(SQUEEZED), name).to.deep.equal([]);
}

const WHILE = 10_000;
const ODD = 'Café "1" & <b>2</b>';
const grades = sampleClass();
const inSections = grades.map((grade, n) => ({
  ...grade, student: {...grade.student, section: n % 3 === 0 ? ODD : 'Friday'},
}));

/** As it is when so many are done. */
function written(done: number, isStopped = false): string {
  const at = '2026-11-21T02:14:00Z';
  const progress = {
    count: 30, done, isStopped, absent: done === 30 ? [] : ['zoe'], startedAt: at, writtenAt: at,
    hasPage: () => false,
  };
  return pageUnderWay(grades.slice(0, done), {kit: '0.1.0', policy: DEFAULT_POLICY, progress});
}

describe('the HTML report in a browser', () => {
  const shared = new SharedBrowser();

  before(async function start() {
    await shared.start(this);
    shared.writeReport('sample', grades, [...SAMPLE_PAGES, 'feedback/tony-hoare.html']
      .map(name => new RegExp(`^${name}$`)));
  });
  afterEach(() => expect(shared.takeIncidents()).to.deep.equal([]));
  after(() => shared.close());

  it('has nothing that axe objects to, light on a desk and dark on a telephone', async () => {
    for (const name of AXE_PAGES) {
      const page = await shared.open(`sample/${name}`);
      const heights: number[] = [];
      for (const viewport of [WIDE, NARROW]) {
        await page.setViewportSize(viewport);
        heights.push(Number(await page.evaluate('document.documentElement.scrollHeight')));
      }
      const [wide = 0, narrow = 0] = heights;
      expect(narrow, name).to.be.at.most(3 * wide).and.at.least(NARROW.height);
      await openAll(page);
      for (const [colorScheme, viewport] of [['dark', NARROW], ['light', WIDE]] as const) {
        await page.emulateMedia({colorScheme});
        await page.setViewportSize(viewport);
        if (viewport === NARROW) await expectFits(page, name);
        expect(await violationsOf(page), `${name}, ${colorScheme}`).to.deep.equal([]);
      }
    }
  });

  it('plays a failure beside its card, and large on demand', async () => {
    const page = await shared.open('sample/feedback/tony-hoare.html');
    const count = page.locator('#lab-4 .run #count');
    const [, last] = /^step (\d+) of \1$/.exec(await count.innerText())!;
    await page.locator('#lab-4').getByRole('button', {name: 'Step back'}).click();
    await count.getByText(`step ${Number(last) - 1} of`).waitFor();
    await page.locator('#lab-4').getByRole('button', {name: 'Watch it large'}).click();
    await page.locator('dialog #count').getByText('step 1 of').waitFor();
    await page.keyboard.press('Escape');
    await page.locator('dialog').waitFor({state: 'detached'});
  });

  it('leaves the page the keys that a recording has no use for, without popovers', async () => {
    const page = await shared.open(`sample/${RUN_PAGE}`);
    await page.getByText('step 1 of').waitFor();
    await page.evaluate(WITHOUT_LATE_APIS);
    await page.evaluate(`window.left = '';
      addEventListener('keydown', event => { if (!event.defaultPrevented) left += event.key; })`);
    await page.keyboard.type('cemn-?');
    expect(await page.evaluate('left')).to.equal('cemn');
    expect(await page.innerText('#key-help')).to.include('Step back').and.not.include('Crash');
  });

  it('switches the letter keys off for all players of a page', async () => {
    const page = await shared.open('sample/feedback/tony-hoare.html');
    const letters = page.getByLabel('Use letters and digits as keys');
    await page.locator('#lab-4').getByRole('button', {name: 'Step back'}).press('?');
    await letters.uncheck();
    await page.locator('#key-help').getByRole('button', {name: 'Close'}).click();
    await page.locator('#lab-4').getByRole('button', {name: 'Watch it large'}).click();
    await page.locator('dialog #count').getByText('step 1 of').waitFor();
    await page.keyboard.press('h');
    expect(await page.locator('#key-help:visible').count()).to.equal(0);
    await page.keyboard.press('?');
    expect(await letters.isChecked()).to.equal(false);
  });

  it('steps through a run in class by keyboard', async () => {
    const page = await shared.open(`sample/${RUN_PAGE}`);
    await page.getByText('step 1 of').waitFor();
    await page.keyboard.press('ArrowRight');
    await page.getByText('step 2 of').waitFor();
  });

  it('has tabs and a still picture without scripts', async () => {
    const page = await shared.open('sample/feedback/tony-hoare.html', {hasScripts: false});
    const shownTab = async (): Promise<string | null> =>
      await page.locator('section.tab:visible').getAttribute('id');
    expect(await shownTab()).to.equal('lab-4');
    expect((await page.locator('#lab-4 .run img').boundingBox())!.width).to.be.above(600);
    await page.getByRole('link', {name: /^Total/}).click();
    expect(await shownTab()).to.equal('total');
    await page.getByRole('link', {name: /^Lab 6/}).click();
    expect(await shownTab()).to.equal('lab-6');
  });

  it('has the class\'s answers on the first screen of a laptop', async () => {
    const page = await shared.open(`sample/${CLASS_PAGE}`);
    await page.setViewportSize({width: 1366, height: 690});
    const {y, height} = (await page.locator('.answers').boundingBox())!;
    expect(y + height).to.be.at.most(690);
  });

  it('reads the same without scripts', async () => {
    const names = bySize({usual: [CLASS_PAGE], full: SAMPLE_PAGES.slice(0, 3)});
    for (const name of names) {
      const texts: string[] = [];
      for (const hasScripts of [true, false]) {
        const page = await shared.open(`sample/${name}`, {hasScripts});
        // The script adds a form, and makes buttons of the table's headings.
        const parts = page.locator('main :is(h1, .lead, .answers, tbody, .excerpts)');
        texts.push((await parts.allInnerTexts()).join());
      }
      expect(texts[1]).to.equal(texts[0]);
      expect(texts[1]?.length).to.be.greaterThan(100);
    }
  });

  it('opens and closes by keyboard, and lets one skip what comes before', async () => {
    const page = await shared.open(`sample/${FAILURES_PAGE}`, {hasScripts: false});
    await page.keyboard.press('Tab');
    expect(await page.locator(':focus').innerText()).to.equal('Skip to the content');
    const title = page.getByText('§5.3 two logs do not know of each other');
    for (const step of ['a[href="#lab-1"]', '#lab-1 summary', '#lab-1 .fold .fold summary']) {
      expect(await title.isVisible()).to.equal(false);
      await page.locator(step).first().focus();
      await page.keyboard.press('Enter');
    }
    expect(await title.isVisible()).to.equal(true);
  });

  it('prints what is closed on the screen, dark on light', async () => {
    const page = await shared.open(`sample/${FAILURES_PAGE}`);
    await page.emulateMedia({colorScheme: 'dark'});
    const title = page.getByText('§5.3 two logs do not know of each other');
    expect(await title.isVisible()).to.equal(false);
    await page.emulateMedia({media: 'print'});
    expect(await title.isVisible()).to.equal(true);
    const ground = await page.evaluate('getComputedStyle(document.body).backgroundColor');
    expect(ground).to.equal('rgb(255, 255, 255)');
  });

  it('lets nothing of a hostile class run, call out, look unsound or be too wide', async () => {
    const hostile = hostileClass().slice(0, bySize({usual: 4, full: Infinity}));
    for (const name of shared.writeReport('hostile', hostile, HOSTILE_PAGES)) {
      const page = await shared.open(`hostile/${name}`);
      await openAll(page);
      expect(await page.title(), name).to.not.match(/^(owned|1)$/);
      expect(await page.locator('main').count(), name).to.equal(1);
      expect(await violationsOf(page), name).to.deep.equal([]);
      await page.setViewportSize(NARROW);
      await expectFits(page, name);
    }
  });

  describe('has search and filters, which', () => {
    let page: Page;
    const shown = (): Promise<readonly string[]> =>
      page.locator('table.class tbody th a:visible').allInnerTexts();
    const choice = (name: string) => page.locator(`.filters select[name=${name}]`);

    before(() => shared.writeReport('filters', inSections, [/index/, /all\.html/, /lab-4/]));
    beforeEach(async () => { page = await shared.open('filters/report/index.html'); });

    it('find a student by keyboard alone, and show all again', async () => {
      expect(await shown()).to.have.length(30);
      await page.getByRole('link', {name: 'Find a student'}).press('Enter');
      await page.keyboard.type('LOVE àda');
      await pressWhileComposing(page, 'Escape');
      expect(await page.locator(':focus').inputValue()).to.equal('LOVE àda');
      expect(await shown()).to.deep.equal(['Ada Lovelace']);
      expect(await page.locator('.filters output').innerText()).to.equal('1 of 30');
      await page.keyboard.press('Escape');
      await page.getByText('1 of 30', {exact: true}).waitFor({state: 'hidden'});
      expect(await shown()).to.have.length(30);
      expect(page.url()).to.match(/index\.html$/);
    });

    it('keep their choice in the address, which opens the same rows', async () => {
      await choice('group').selectOption(ODD);
      await choice('lab').selectOption('5');
      await choice('state').selectOption('late');
      const found = await shown();
      expect(found).to.deep.equal(['Dana Scott']);
      const address = page.url();
      await page.goto('about:blank');
      await page.goto(address);
      expect(await shown()).to.deep.equal(found);
      expect(await violationsOf(page)).to.deep.equal([]);
      await choice('lab').selectOption('4');
      expect(await shown()).to.deep.equal([]);
    });

    it('show the median and the average of the remaining students, with their count', async () => {
      const figures = page.locator('table.class thead tr.figures');
      expect(await figures.filter({visible: true}).count()).to.equal(0);
      await choice('group').selectOption(ODD);
      const own = inSections.filter((_, n) => n % 3 === 0);
      const totals = own.flatMap(grade => gradebookPoints(grade) ?? []);
      const [first] = labFigures(own);
      const cells = (n: number): Promise<readonly string[]> =>
        figures.nth(n).locator('th, td').allInnerTexts();
      expect((await cells(0)).slice(0, 3)).to.deep.equal(
        ['Median of 10 students', pointsText(medianOf(totals)), pointsText(first!.median)]);
      expect((await cells(1))[2]).to.equal(pointsText(first!.average));
      expect(await page.locator('#submissions').textContent()).to.equal('Submissions shown');
      const full = first!.points.filter(points => points >= first!.lab.pointsMost);
      expect((await cells(2))[2]).to.equal(`${full.length} of ${first!.points.length}`);
      await choice('state').selectOption('excused');
      expect(await figures.filter({visible: true}).count(), 'of nobody').to.equal(0);
    });

    it('stay when a heading sorts, either way', async () => {
      const firstAfter = async (heading: string): Promise<string | undefined> => {
        await page.locator('thead').getByRole('button', {name: heading}).click();
        return (await shown())[0];
      };
      expect(await firstAfter('Total')).to.equal('Ada Lovelace');
      expect(await firstAfter('Total')).to.equal('Oscar Outside');
      await choice('state').selectOption('look');
      expect(await firstAfter('Student')).to.equal('Mallory Malicious');
      expect(await firstAfter('Student')).to.equal('Trent Trusted');
      expect(await shown()).to.have.length(3);
    });

    it('mean the lab of a lab\'s page, and send an address of another lab on', async () => {
      const visit = await shared.visitApart('filters/report/lab-4.html', {});
      page = visit.page;
      await choice('state').selectOption('late');
      expect(await shown()).to.deep.equal([]);
      await page.evaluate('location.hash = "lab=5&state=late"');
      await page.waitForURL(/all\.html#lab=5&state=late$/);
      expect(await shown()).to.deep.equal(['Dana Scott']);
    });
  });

  describe('of a class that is being graded', () => {
    let page: Page;
    const write = (text: string): void => fs.writeFileSync(shared.pathOf('running.html'), text);
    const finished = (): string => fs.readFileSync(shared.pathOf(`sample/${CLASS_PAGE}`), 'utf8');
    const says = (text: string): Promise<void> => page.getByText(text).first().waitFor();
    /** While a page is being loaded it answers nothing. */
    const until = (expression: string): Promise<void> => eventually(expression,
      async () => await page.evaluate(expression).catch(() => false) === true);
    /** Whether the page is still the one on which this was asked first. */
    const isSame = async (): Promise<boolean> =>
      Boolean(await page.evaluate('window.isMarked || !(window.isMarked = true)'));

    before(async () => {
      write(written(0));
      ({page} = await shared.visitApart('running.html', {viewport: {width: 900, height: 300}}));
      await page.clock.install({time: 0});
      // An installed clock still follows real time.
      await page.clock.pauseAt(2 * HANGS_AFTER_MS);
    });

    /** Starts from another page, so that no test inherits a filter or a scroll position. */
    async function openWith(done: number): Promise<void> {
      await page.goto('about:blank');
      write(written(done));
      await page.goto(`file://${shared.pathOf('running.html')}`);
    }

    it('is renewed from the first grade to the report, and then no more', async () => {
      await openWith(0);
      await says('0 of 30 done');
      write(written(20));
      await page.clock.runFor(WHILE);
      await says('20 of 30 done');
      write(finished());
      await page.clock.runFor(WHILE);
      await says('All submissions');
      expect(await isSame()).to.equal(false);
      await page.clock.runFor(10 * WHILE);
      expect(await isSame()).to.equal(true);
    });

    it('keeps the filter, the field and the place', async () => {
      await openWith(20);
      await page.getByLabel('Name or id').focus();
      await page.keyboard.type('a');
      // The lists above the table grow, so the place is that of the table.
      const isAtTable = 'Math.abs(document.querySelector(".class").getBoundingClientRect().y) < 2';
      await page.evaluate('document.querySelector(".class").scrollIntoView()');
      await until(isAtTable);
      for (const renewed of [written(25), finished()]) {
        expect(await isSame()).to.equal(false);
        write(renewed);
        await page.clock.runFor(2 * WHILE);
        // Its script is at the end, and the browser may scroll before that has come.
        await until('window.isMarked === undefined && document.readyState === "complete" && ' +
          isAtTable);
        expect(page.url()).to.match(/#find=a$/);
        expect(await page.evaluate('document.activeElement.name')).to.equal('find');
      }
    });

    it('waits while something is unfolded, and stays as it is after a stop', async () => {
      await openWith(20);
      expect(await isSame()).to.equal(false);
      await page.locator('.progress summary').click();
      await page.clock.runFor(3 * WHILE);
      expect(await isSame()).to.equal(true);
      await page.locator('.progress summary').click();
      write(written(21, true));
      await page.clock.runFor(2 * WHILE);
      await says('Grading was stopped: 21 of 30 done');
      expect(await isSame()).to.equal(false);
      await page.clock.runFor(3 * WHILE);
      expect(await isSame()).to.equal(true);
    });
  });
});
