/** Every step of every lab fits a small window: its diagrams, and the function to write. */
import {expect} from 'chai';
import type {Browser} from 'playwright-core';
import {listKitFiles, readKitFile} from '../../../../../../harness/parts/kit-files';
import {unitsOf} from '../../../../../../harness/feedback/progress/units';
import {allLabs, warmUp} from '../../../../../../harness/scenario/labs';
import {
  chooseTarget, listTargets,
} from '../../../../../../harness/extras/site/page/steps/step-target';
import {findMentionsByStep} from '../../../../../../harness/extras/site/step-mentions';
import {casesToTest} from '../../../../full-size';
import {
  isThere, launch, skipWithoutBrowser, violationsOf,
} from '../../../../gradebook/reports/html/browser';
import {pressWhileComposing} from '../../../../gradebook/reports/html/like-safari';
import {builtSite} from '../../built-site';
import {SiteHost, Student} from '../../site-visit';

const WINDOWS = [
  {width: 1280, height: 600, isPhone: false},
  {width: 1366, height: 768, isPhone: false},
  {width: 390, height: 664, isPhone: true},
];
const WITHOUT_CODE = ['Read, and predict', 'A real cluster'];
/** An unwritten function has a `todo`, or ends without any statement. */
const UNWRITTEN = /todo\(|^ *}$/;

interface StepRow {
  readonly address: string;
  readonly title: string;
  /** These are the function's first line, and that of its `todo` or its first statement. */
  readonly neededLines: readonly string[];
}

interface Sight {
  readonly lines: readonly string[];
  readonly cutBlockCount: number;
  readonly textWidth: number;
  readonly pageSize: readonly number[];
}

/** This runs in the page. It opens a step, and tells what is wholly in sight. */
const LOOK = `async ({address, title}) => {
  const find = selector => document.querySelector(selector);
  const findAll = selector => [...document.querySelectorAll(selector)];
  const nextFrame = () => new Promise(requestAnimationFrame);
  location.hash = address;
  do await nextFrame(); while (find('#title').textContent !== title ||
    !find('#step-bar [aria-current=step]').href.endsWith(address));
  for (const fold of findAll('#page details')) fold.open = true;
  await nextFrame();
  const frame = find('.cm-scroller').getBoundingClientRect();
  const isInSight = ({top, bottom}) => top >= frame.top - 1 && bottom <= frame.bottom + 1;
  return {
    lines: findAll('.cm-line').filter(line => isInSight(line.getBoundingClientRect()))
      .map(line => line.textContent),
    cutBlockCount: findAll('#page pre').filter(pre => pre.scrollWidth > pre.clientWidth).length,
    textWidth: find('#text').clientWidth,
    pageSize: [document.documentElement.scrollWidth, document.documentElement.scrollHeight],
  };
}`;

function listSteps(): readonly StepRow[] {
  const texts = Object.fromEntries(listKitFiles('skeleton')
    .map(file => [file.replace('skeleton/', ''), readKitFile(file)]));
  const labs = [warmUp, ...allLabs().filter(lab => lab.number >= 1 && lab.number <= 7)];
  return unitsOf(labs, readKitFile).flatMap(unit => unit.steps.map(({number, title}) => {
    const mentions = findMentionsByStep(readKitFile(unit.page))[number]!;
    const target = chooseTarget(listTargets(mentions, texts));
    const lab = unit.kind === 'warm-up' ? unit.id : `lab-${unit.id}`;
    const row = {address: `#${lab}/${number}`, title: title.replaceAll('`', '')};
    if (target === undefined) return {...row, neededLines: []};
    const text = texts[target.file]!;
    const lines = text.slice(text.lastIndexOf('\n', target.signature) + 1).split('\n');
    const body = lines.slice(lines.findIndex(line => line.endsWith('{')) + 1);
    const statement = body.find(line => (target.isWritten ? /^ +\w/ : UNWRITTEN).test(line))!;
    return {...row, neededLines: [lines[0]!, statement]};
  }));
}

describe('the steps on the site', () => {
  let browser: Browser;
  let host: SiteHost;
  before(async function start() {
    if (!isThere) skipWithoutBrowser(this);
    host = await new SiteHost(await builtSite()).start();
    browser = await launch({servedBy: '127.0.0.1'});
  });
  afterEach(() => Promise.all(browser.contexts().map(context => context.close())));
  after(async () => {
    await browser?.close();
    host?.close();
  });

  async function visit(address: string, {width, height} = WINDOWS[0]!): Promise<Student> {
    const context = await browser.newContext({viewport: {width, height}, reducedMotion: 'reduce'});
    const student = await Student.visit(context, `${host.address}/light/labs.html${address}`);
    await student.sees('#page p', '');
    return student;
  }

  for (const size of casesToTest({usual: WINDOWS.slice(0, 1), full: WINDOWS})) {
    it(`fit ${size.width}×${size.height}`, async () => {
      const {page, errors} = await visit('', size);
      const faults: string[] = [];
      for (const step of listSteps()) {
        const sight = await page.evaluate<Sight>(`(${LOOK})(${JSON.stringify(step)})`);
        const hidden = step.neededLines.filter(line => !sight.lines.includes(line));
        faults.push(...hidden.map(line => `${step.address} hides "${line}"`));
        expect(sight.pageSize, step.address).to.deep.equal([size.width, size.height]);
        if (size.isPhone) continue;
        if (sight.cutBlockCount > 0) faults.push(`${step.address} cuts a diagram`);
        const hasWholeWidth = sight.textWidth === size.width;
        if (hasWholeWidth !== WITHOUT_CODE.includes(step.title)) {
          faults.push(`${step.address} has a text of ${sight.textWidth}px`);
        }
      }
      expect([...faults, ...errors]).to.deep.equal([]);
    });
  }

  it('leave an input method its keys in the editor\'s search', async () => {
    const {page} = await visit('#lab-1/2');
    await page.press('.cm-content', 'ControlOrMeta+f');
    await page.waitForSelector('.cm-search input:focus');
    expect(await pressWhileComposing(page, 'Control+Enter', 'Escape')).to.deep.equal([]);
    await page.keyboard.press('Escape');
    expect(await page.isVisible('.cm-search')).to.equal(false);
    expect(await pressWhileComposing(page, 'Control+s')).to.deep.equal([]);
  });

  it('bring the editor back when it is asked for', async () => {
    const {page} = await visit('#lab-1/1');
    expect(await page.isVisible('#editor')).to.equal(false);
    expect(await violationsOf(page)).to.deep.equal([]);
    await page.press('#skip', 'Enter');
    // The editor sets this class in a timer, after it has got the focus.
    await page.waitForSelector('.cm-focused');
    expect(await page.isVisible('#editor')).to.equal(true);
  });
});
