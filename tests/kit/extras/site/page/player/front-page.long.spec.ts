/** The site's front page, used by mouse, finger and keyboard in a real browser. */
import {expect} from 'chai';
import path from 'node:path';
import {pathToFileURL} from 'node:url';
import {readKitFile} from '../../../../../../harness/parts/kit-files';
import {MODEL_RULES} from '../../../../../../harness/tutor/play/model/rules';
import {casesToTest} from '../../../../full-size';
import {violationsOf} from '../../../../gradebook/reports/html/browser';
import {WITHOUT_LATE_APIS} from '../../../../gradebook/reports/html/like-safari';
import {stageText} from '../../../../mutants/drafts/drafts-stages';
import {builtSite} from '../../built-site';
import {LAPTOP, useSite} from './page-visitor';
import type {VisitedSite, Visitor} from './page-visitor';

const PHONE = {viewport: {width: 360, height: 740}, hasTouch: true, colorScheme: 'dark'} as const;
const FILES_UP_TO_LAB_5 = ['log.ts', 'terms.ts', 'replication.ts', 'commit.ts', 'election.ts'];
const FOURTH_WRITE = '#log-confirmed .entry:has-text("x=4")';

describe('the front page', () => {
  const shared = useSite();

  it('runs by itself, also from the disk and after a damaged link', async () => {
    const file = pathToFileURL(path.join(await builtSite(), 'index.html')).href + '#state-v2-VY9R';
    const visitor = await shared.arrive({...LAPTOP, reducedMotion: 'no-preference'}, file);
    const {page} = visitor;
    await visitor.sees('#notice', 'cut off');
    // Time passes before any input.
    await visitor.moves(() => Promise.resolve());
    await page.waitForSelector('.seat.leading');
    expect(await page.innerText('#run')).to.equal('Pause');
    expect(await page.innerText('#notice')).to.include('cut off');
    await page.click('#notice button');
    expect(await page.evaluate('document.documentElement.scrollHeight')).to.equal(768);
  });

  it('starts over with an election and one write, and explains each event on the way', async () => {
    const visitor = await shared.arrive({...LAPTOP, reducedMotion: 'no-preference'});
    await visitor.press('Start over');
    await visitor.page.selectOption('#speed', '8');
    await visitor.sees('#caption', 'that x=1 is committed');
    await visitor.page.keyboard.press('Home');
    await visitor.sees('#caption', 'no leader yet');
    const told = new Set<string>();
    while (!await visitor.page.isVisible('#safety.safe')) {
      await visitor.moves(() => visitor.page.keyboard.press('ArrowRight'));
      told.add(await visitor.page.innerText('#caption b'));
    }
    expect([...told].join(' ')).to.match(/times out.* vote for .* wins .* gets x=1 .* commits x=1/);
    expect([...told].join(' ')).not.to.include('refuse');
    await visitor.sees('#grid .progress circle');
  });

  it('keeps the run, its future and its rules over a reload, but not for a new visit', async () => {
    const visitor = await shared.arrive();
    const {page} = visitor;
    await visitor.type('o 5 c ArrowRight ArrowRight ArrowLeft');
    await visitor.copyLink();
    const before = await visitor.readCluster();
    await page.reload();
    await visitor.sees(`#time[aria-valuetext="${before.at(-1)} ms"]`);
    expect(await visitor.readCluster()).to.deep.equal(before);
    expect(await page.getByLabel('Commit only').isChecked()).to.equal(false);
    expect(await page.isVisible('#rules')).to.equal(true);
    await page.goto(`${shared.host.address}/site/play.html`);
    await visitor.sees('.guided .seat.leading');
  });

  describe('at first', () => testGuide(shared));
  describe('takes acts', () => testActs(shared));
  describe('takes more acts', () => testOtherHands(shared));
  describe('has rules', () => testRules(shared));

  describe('with a student\'s own timers', () => testOwnTimers(shared));

  it('runs the student\'s code once it is written', async () => {
    const visitor = await shared.arrive();
    await visitor.press('Run my code');
    await visitor.sees('dialog', /lab 1/i);
    await visitor.press('Close');
    for (const name of FILES_UP_TO_LAB_5) {
      const text = readKitFile(`reference/${name}`)
        .replace(/function becomeLeader\(.*\n/, '$&if (server) throw new Error("<b>mine</b>");\n');
      await saveFile(visitor, name, text);
    }
    await visitor.press('Run my code');
    await visitor.sees('#rules', 'Your code is running');
    await visitor.sees('#notice', /<b>mine<\/b>/);
    await visitor.press('Run my code');
    await visitor.sees('.seat.leading');
  });
});

async function store({page}: Visitor, key: string, value: object): Promise<void> {
  const saved = JSON.stringify(JSON.stringify(value));
  await page.evaluate(`localStorage['flotilla:/site/:${key}'] = ${saved}`);
}

function saveFile(visitor: Visitor, name: string, text: string): Promise<void> {
  return store(visitor, `file/${name}`, {text, modifiedMs: 1, revision: 1});
}

function testGuide(shared: VisitedSite) {
  it('has one sentence and one move, and offers a student\'s code once there is some', async () => {
    const visitor = await shared.open('play.html', PHONE);
    const {page} = visitor;
    await visitor.sees('.seat.leading');
    expect(await page.locator('main :is(h1, p, a, button, input):visible').allInnerTexts()).to.eql([
      'Raft keeps five servers in agreement, even if their leader crashes.',
      'Crash the leader', 'Play', 'Raft in five minutes', 'Six challenges',
    ]);
    expect(await violationsOf(page)).to.deep.equal([]);
    await visitor.press('Crash the leader');
    await visitor.sees('.seat.down');
    await visitor.sees('#run', 'Pause');
    await saveFile(visitor, 'log.ts', '');
    await page.goto(`${shared.host.address}/site/`);
    await visitor.sees('#own-code-link');
    await visitor.type('n');
    await visitor.sees('#situations');
  });
}

function testOwnTimers(shared: VisitedSite) {
  it('runs them once step 3 has passed, repeats their link, and reports an error', async () => {
    const visitor = await shared.arrive();
    const {page} = visitor;
    for (const name of [...FILES_UP_TO_LAB_5, 'timing.ts']) {
      await saveFile(visitor, name, stageText(name, '6.3'));
    }
    await visitor.press('Run my code');
    await visitor.sees('#chapter', 'the kit’s timers');

    const test = {name: 'a', title: 'staying the leader', points: 0, verdict: 'passed', order: 1};
    await store(visitor, 'record-1/6', {order: 1, filesByOrder: {}, tests: [test]});
    await page.goto(`${shared.host.address}/site/#run-my-code`);
    await visitor.sees('#chapter', 'your own timers');
    await visitor.stepUntil('#log-confirmed .entry');
    await visitor.sees('#own-panel', /x=1 waited \d+ ms/);
    expect(await violationsOf(page)).to.deep.equal([]);

    const link = await visitor.copyLink();
    const before = await visitor.readCluster();
    await page.goto(link);
    await visitor.sees('#remark', 'repeated on your code');
    expect(await visitor.readCluster()).to.deep.equal(before);

    const throwing = stageText('timing.ts', '6.3')
      .replace('leadershipBegan(): void {', '$& throw new Error("<b>mine</b>");');
    await saveFile(visitor, 'timing.ts', throwing);
    await page.reload();
    await visitor.sees('#notice', /<b>mine<\/b>/);
    await visitor.press('Full report');
    await visitor.sees('dialog pre', /> \d+ \|.*<b>mine<\/b>/);
    await visitor.press('Close');

    await saveFile(visitor, 'timing.ts', stageText('timing.ts', '6.3'));
    await visitor.press('Start over');
    await visitor.sees('#remark', 'run your code');
    expect(await page.innerText('#chapter')).to.include('your own timers');
    expect(await page.isVisible('#report')).to.equal(false);
  });
}

function testActs(shared: VisitedSite) {
  it('by mouse, and goes on differently from an earlier moment', async () => {
    const visitor = await shared.arrive();
    const {page} = visitor;
    expect(await page.innerText('#run'), 'reduced motion').to.equal('Play');
    await visitor.choose('.seat.leading', 'Write a value');
    await visitor.stepUntil(FOURTH_WRITE);
    const before = await page.inputValue('#time');
    await visitor.choose('.seat.leading', 'Crash');
    await visitor.press('Write a value');
    await visitor.sees('#remark', 'no leader now');
    await visitor.moves(() => page.fill('#time', before));
    await visitor.choose('.seat.quiet', /Time out/);
    await visitor.stepUntil('.seat.leading.term-2');
    expect(await page.locator('.seat.down').count()).to.equal(0);
  });

  it('by keyboard', async () => {
    const visitor = await shared.arrive();
    const {page} = visitor;
    const choose = async (selector: string, ...keys: string[]) => {
      await page.press(selector, 'Enter');
      await visitor.sees('#menu button:focus');
      for (const key of keys) await page.keyboard.press(key);
      await visitor.moves(() => page.keyboard.press('Enter'));
    };
    await choose('.seat.leading');
    await choose('.dot.request');
    await visitor.sees('.dot.lost');
    await choose('#link-S1-S2');
    await visitor.sees('.cut-link');
    await choose('#ring-S1', 'ArrowDown');
    await visitor.sees('#ring-S1.down:focus');
    await visitor.moves(() => page.press('#repair', 'Enter'));
    expect(await page.locator('.seat.down, .cut-link').count()).to.equal(0);
  });
}

function testOtherHands(shared: VisitedSite) {
  it('and pauses at Space, wherever the focus is', async () => {
    const visitor = await shared.arrive();
    for (const selector of ['#write', '#ring-S3', '#speed', '#time', '#rules input', '#run']) {
      await visitor.page.locator(selector).first().press('Space');
      await visitor.sees('#run', 'Pause');
      await visitor.page.keyboard.press('Space');
      await visitor.sees('#run', 'Play');
    }
    expect(await visitor.page.locator('#log-S1 .entry, :popover-open').count()).to.equal(3);
    expect(await visitor.page.locator('#rules input:checked').count()).to.equal(6);
  });

  it('also after a click on a server, in a browser without popovers', async () => {
    const visitor = await shared.arrive();
    await visitor.page.evaluate(`${WITHOUT_LATE_APIS}; undefined`);
    await visitor.page.click('#ring-S2');
    await visitor.moves(() => visitor.type('ArrowRight'));
    expect(await visitor.page.textContent('#menu')).to.equal('');
  });

  it('by finger, on a phone at night', async () => {
    const visitor = await shared.arrive(PHONE);
    const {page} = visitor;
    await page.tap('#ring-S2');
    await visitor.sees('#menu button');
    expect(await page.evaluate('document.documentElement.scrollWidth')).to.equal(360);
    expect(await violationsOf(page)).to.deep.equal([]);
    await page.tap('#menu :text("Crash")');
    await visitor.sees('#ring-S2.down');
  });
}

function testRules(shared: VisitedSite) {
  it('without which a visitor loses a write, and a link repeats that', async () => {
    const visitor = await shared.arrive();
    await visitor.page.getByLabel('Vote only for an up-to-date log').uncheck();
    await visitor.sees('#caption', 'From now on');
    const stale = `#${await visitor.page.getAttribute('.seat.quiet', 'id')}`;
    await visitor.choose(stale, 'Cut off');
    await visitor.choose('.seat.leading', 'Write a value');
    await visitor.stepUntil(FOURTH_WRITE);
    await visitor.choose(stale, /Time out/);
    await visitor.choose(stale, 'Reconnect');
    await visitor.stepUntil(`${stale}.leading`);
    await visitor.choose(stale, 'Write a value');
    await visitor.stepUntil('#safety:has-text("Data is lost")');
    await visitor.sees('#rules li:has(.tick:visible)', 'up-to-date log');

    const link = await visitor.copyLink();
    const friend = await shared.arrive(LAPTOP, link);
    await friend.sees('#remark', 'the moment that was shared');
    expect(await friend.readCluster()).to.deep.equal(await visitor.readCluster());
    await friend.page.goto(link.slice(0, -9));
    await friend.sees('#notice', /cut off|damaged/);
    expect(await friend.readCluster()).to.deep.equal(await visitor.readCluster());
  });

  for (const {label} of casesToTest({usual: MODEL_RULES.slice(1, 2), full: MODEL_RULES})) {
    it(`and shows within 1 MB what breaks without "${label}"`, async () => {
      shared.host.requests.length = 0;
      const visitor = await shared.arrive();
      const {page} = visitor;
      await page.locator('#rules li', {hasText: label}).getByText('Show me').click();
      await visitor.sees('#chapter', 'Without the rule');
      await visitor.stepUntil('#safety.damaged');
      expect(await violationsOf(page)).to.deep.equal([]);
      await page.press('#time', 'End');
      await visitor.sees('#chapter', 'The same moves');
      expect(await page.getAttribute('#safety', 'class')).to.be.oneOf(['safe', 'waiting']);
      await page.press('#time', 'Home');
      await visitor.press('Take over');
      await visitor.sees('#caption', 'The cluster is yours');
      expect(await page.getByLabel(label).isChecked()).to.equal(false);
      await visitor.press('Back to the demonstration');
      await visitor.press('Back to your cluster');
      expect(await page.getByLabel(label).isChecked()).to.equal(true);
      const bytes = shared.host.requests.reduce((sum, request) => sum + request.bytes, 0);
      expect(bytes).to.be.at.most(1_000_000);
    });
  }
}
