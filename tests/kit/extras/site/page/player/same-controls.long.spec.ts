/** Keys and the slider behave alike in `play`, in a failure's picture and on the site. */
import {expect} from 'chai';
import type {Page} from 'playwright-core';
import {InProcessHost} from '../../../../../../harness/host/in-process-host';
import {PLAYER_KEYS} from '../../../../../../harness/feedback/picture/player-keys';
import {tracePicture} from '../../../../../../harness/feedback/failure/trace-picture';
import {findSubject} from '../../../../../../harness/scenario/subject';
import {Game} from '../../../../../../harness/tutor/play/game';
import {PlayServer} from '../../../../../../harness/tutor/play/play-server';
import {RecordingServer} from '../../../../../../harness/tutor/play/show-recording';
import {whatToPlay} from '../../../../../../harness/tutor/play/what-to-play';
import {failureOfLab} from '../../../../feedback/picture/runs';
import {LAPTOP, useSite} from './page-visitor';
import type {Visitor} from './page-visitor';

const SHARED_KEYS =
  ['play', 'forward', 'back', 'jump', 'speed', 'details', 'present', 'help'] as const;

describe('the keys and the slider', () => {
  const site = useSite();
  const host = new InProcessHost();
  const servers: (PlayServer | RecordingServer)[] = [];
  after(async () => {
    for (const server of servers) server.close();
    await host.close();
  });

  const serve = (server: PlayServer | RecordingServer): Promise<string> => {
    servers.push(server);
    return server.listen();
  };
  const addressesByPlace: Record<string, () => Promise<string>> = {
    'play': async () => {
      const options = {subject: findSubject('reference'), host};
      const {story} = await whatToPlay('split-vote', {}, options);
      const game = await Game.open(story, options);
      return serve(new PlayServer({game, subject: 'reference', lab: story.lab, labName: 'vote'}));
    },
    'failure': async () => serve(new RecordingServer(tracePicture(await failureOfLab('6', host)))),
    'site': () => Promise.resolve('watch/split-vote.html'),
  };

  for (const [place, findAddress] of Object.entries(addressesByPlace)) {
    it(`behave as everywhere else: ${place}`, async () => {
      const visitor = await site.open(await findAddress());
      await visitor.sees('body.ready');
      await checkSlider(visitor);
      await checkTimeKeys(visitor);
      await checkSpeedKeys(visitor);
      await checkViewKeys(visitor);
      await checkHelp(visitor, place);
    });

    it(`tell a finger that scrolls from one that taps or drags: ${place}`, async () => {
      const visitor = await site.open(await findAddress(), {...LAPTOP, hasTouch: true});
      await visitor.sees('body.ready');
      await checkTouch(visitor);
    });
  }

  for (const place of ['play', 'failure']) {
    it(`leave the slider of the speed its own keys: ${place}`, async () => {
      const visitor = await site.open(await addressesByPlace[place]!());
      await visitor.sees('body.ready');
      await visitor.type('d');
      const speed = visitor.page.locator('#speed');
      await speed.press('Home');
      expect(await speed.inputValue()).to.equal('0');
      await speed.press('ArrowRight');
      expect(await speed.inputValue()).to.equal('1');
    });
  }

  it('close their help with its button in `play`, and send the game nothing', async () => {
    const visitor = await site.open(await addressesByPlace['play']!());
    await visitor.sees('body.ready');
    const posted: string[] = [];
    visitor.page.on('request', request => {
      if (request.method() === 'POST') posted.push(request.url());
    });
    await visitor.press('Keys');
    await visitor.press('Close', '#key-help');
    expect(await visitor.page.locator('#key-help:visible').count()).to.equal(0);
    expect(posted).to.deep.equal([]);
  });
});

async function readSlider(page: Page): Promise<number> {
  return Number(await page.inputValue('#time'));
}

async function checkSlider(visitor: Visitor): Promise<void> {
  const {page} = visitor;
  const {x, y, width, height} = (await page.locator('#time').boundingBox())!;
  const min = Number(await page.getAttribute('#time', 'min'));
  const max = Number(await page.getAttribute('#time', 'max'));
  await page.mouse.move(x + width / 2, y + height / 2);
  await page.mouse.down();
  expect(await readSlider(page)).to.be.closeTo((min + max) / 2, (max - min) / 10);
  // A drag goes on outside the slider, and stops at its ends.
  await page.mouse.move(0, y - 100);
  expect(await readSlider(page)).to.equal(min);
  await page.mouse.up();
  await visitor.sees('#time:focus');
}

async function checkTouch(visitor: Visitor): Promise<void> {
  const {page} = visitor;
  const {x, y, width, height} = (await page.locator('#time').boundingBox())!;
  const middle = {x: x + width / 2, y: y + height / 2};
  const screen = await page.context().newCDPSession(page);
  const swipe = async (right: number, down: number): Promise<void> => {
    await screen.send('Input.dispatchTouchEvent', {type: 'touchStart', touchPoints: [middle]});
    for (const share of [0.02, 0.25, 0.5, 1]) {
      const point = {x: middle.x + share * right, y: middle.y + share * down};
      await screen.send('Input.dispatchTouchEvent', {type: 'touchMove', touchPoints: [point]});
    }
    await screen.send('Input.dispatchTouchEvent', {type: 'touchEnd', touchPoints: []});
  };
  const before = await readSlider(page);
  await swipe(4, -100);
  expect(await readSlider(page), 'after scrolling').to.equal(before);
  await visitor.moves(() => page.touchscreen.tap(middle.x, middle.y));
  const tapped = await readSlider(page);
  await visitor.moves(() => swipe(-width / 4, 0));
  expect(await readSlider(page)).to.be.below(tapped);
}

async function checkTimeKeys(visitor: Visitor): Promise<void> {
  const {page} = visitor;
  const readAfter = async (keys: string): Promise<number> => {
    await visitor.moves(() => visitor.type(keys));
    return readSlider(page);
  };
  const end = await readAfter('End');
  const start = await readAfter('Home');
  expect(start).to.be.below(end);
  const atStart = `#time[aria-valuetext="${await page.getAttribute('#time', 'aria-valuetext')}"]`;
  // Several steps may have the same time, but not as many as these.
  for (const [forward, back] of [['Right', 'Left'], ['Up', 'Down']]) {
    const later = await readAfter(`Arrow${forward} `.repeat(8).trim());
    expect(later).to.be.above(start);
    await visitor.type(`Arrow${back} `.repeat(8).trim());
    await visitor.sees(atStart);
  }
  expect(await readAfter('PageDown '.repeat(8).trim())).to.be.above(start);
  await visitor.type('PageUp '.repeat(8).trim());
  await visitor.sees(atStart);

  // Space does not press the button that has the focus.
  await page.focus('#present');
  await visitor.type('- - - Space');
  await visitor.sees('#run', 'Pause');
  await visitor.type('Space');
  await visitor.sees('#run', /Run|Play/);
  expect(await page.getAttribute('#present', 'aria-pressed')).to.equal('false');
}

async function checkSpeedKeys(visitor: Visitor): Promise<void> {
  const readSpeed = async (): Promise<number> => Number(await visitor.page.inputValue('#speed'));
  await visitor.type('- - - - -');
  const slowest = await readSpeed();
  await visitor.type('=');
  expect(await readSpeed()).to.be.above(slowest);
  await visitor.type('-');
  expect(await readSpeed()).to.equal(slowest);
}

async function checkViewKeys(visitor: Visitor): Promise<void> {
  const details = visitor.page.getByRole('button', {name: 'Details', exact: true});
  await visitor.type('D');
  expect(await details.getAttribute('aria-pressed')).to.equal('true');
  await visitor.type('d');
  expect(await details.getAttribute('aria-pressed')).to.equal('false');
  await visitor.type('p');
  await visitor.sees('body.presenting');
  await visitor.type('Escape');
  await visitor.sees('body:not(.presenting)');
}

/** SHOW names a folder for screenshots. */
async function checkHelp(visitor: Visitor, place: string): Promise<void> {
  const {page} = visitor;
  const folder = process.env['SHOW'];
  if (folder !== undefined) await page.screenshot({path: `${folder}/${place}.png`});
  await visitor.type('?');
  await visitor.sees('#key-help');
  if (folder !== undefined) await page.screenshot({path: `${folder}/${place}-keys.png`});
  const listed = await page.locator('#key-help dd').allInnerTexts();
  expect(listed).to.include.members(SHARED_KEYS.map(name => PLAYER_KEYS[name].does));
  expect(listed.includes(PLAYER_KEYS.crash.does)).to.equal(place === 'site');
  await page.getByLabel('Use letters and digits as keys').uncheck();
  await visitor.type('Escape p');
  expect(await page.locator('#key-help:visible, body.presenting').count()).to.equal(0);
}
