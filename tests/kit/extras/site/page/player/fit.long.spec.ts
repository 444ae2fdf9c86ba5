/** The servers, the logs and the caption are in sight together, in real windows. */
import {expect} from 'chai';
import type {Page} from 'playwright-core';
import {SITUATIONS} from '../../../../../../harness/extras/site/situations';
import {LECTURES} from '../../../../../../harness/tutor/play/lectures';
import {MODEL_RULES} from '../../../../../../harness/tutor/play/model/rules';
import {INTRODUCTION} from '../../../../../../harness/tutor/play/syllabus';
import {casesToTest} from '../../../../full-size';
import {clippedTexts} from '../../../../feedback/picture/screens';
import {useSite} from './page-visitor';

const LOW_LAPTOP = {width: 1280, height: 600};
const PHONE = {width: 390, height: 664};
const lecture = (name: string) => `watch/${name}.html`;

const FILMS = casesToTest({
  usual: [lecture(INTRODUCTION), lecture('figure-7'), 'play.html#break-up-to-date'],
  full: [
    ...[...LECTURES.keys()].map(lecture), ...MODEL_RULES.map(({name}) => `play.html#break-${name}`),
  ],
});
const LIVE = SITUATIONS.map(({name}) => `play.html#situation-${name}`);

/** Lists the parts that leave the window, lie under the controls, or cover each other. */
function findHiddenParts(page: Page): Promise<readonly string[]> {
  return page.evaluate(`{
    const all = selector => [...document.querySelectorAll(selector)]
      .filter(part => part.checkVisibility())
      .map(part => ({name: part.id || part.parentNode.id, box: part.getBoundingClientRect()}));
    const [{box: controls}] = all('#transport');
    const isOut = ({box}, bottom) =>
      box.top < 0 || box.left < 0 || box.right > innerWidth || box.bottom > bottom + 1;
    const seats = all('.seat circle.body');
    const distance = (a, b) => Math.hypot(a.box.x - b.box.x, a.box.y - b.box.y);
    [
      ...all('#caption, .seat, #grid svg, #safety').filter(part => isOut(part, controls.top)),
      ...all('#transport :is(button, a)').filter(part => isOut(part, innerHeight)),
      ...seats.filter(a => seats.some(b => a !== b && distance(a, b) < a.box.width)),
    ].map(part => part.name);
  }`);
}

describe('a page with a player', () => {
  const site = useSite();

  for (const viewport of [LOW_LAPTOP, PHONE]) {
    const size = `${viewport.width}×${viewport.height}`;
    for (const address of FILMS) {
      it(`hides and clips nothing at any step in ${size}: ${address}`, async () => {
        const visitor = await site.open(address, {viewport});
        const {page} = visitor;
        await visitor.sees('#time[aria-valuetext^="step 1 "]');
        const steps = Number(await page.getAttribute('#time', 'max'));
        for (let step = 0; step <= steps; step++) {
          expect(await findHiddenParts(page), `step ${step + 1}`).to.deep.equal([]);
          expect(await clippedTexts(page), `step ${step + 1}`).to.deep.equal([]);
          await page.keyboard.press('ArrowRight');
        }
      });
    }

    it(`hides nothing of the live cluster and its situations in ${size}`, async () => {
      const visitor = await site.open('', {viewport});
      await visitor.sees('.seat.leading');
      expect(await findHiddenParts(visitor.page), 'guided').to.deep.equal([]);
      await visitor.type('n Escape');
      await visitor.sees('#rules');
      expect(await findHiddenParts(visitor.page)).to.deep.equal([]);
      for (const [n, address] of LIVE.entries()) {
        await visitor.page.goto(`${site.host.address}/site/${address}`);
        await visitor.sees('#chapter', SITUATIONS[n]!.title);
        expect(await findHiddenParts(visitor.page), address).to.deep.equal([]);
      }
    });
  }

  it('presents with large words and nothing hidden', async () => {
    const viewport = {width: 1280, height: 720};
    const visitor = await site.open('watch/figure-8.html#step-11', {viewport});
    await visitor.sees('body.ready');
    await visitor.type('p t w');
    await visitor.sees('#caption', 'from the client');
    expect(await findHiddenParts(visitor.page)).to.deep.equal([]);
    const heights: number[] = await visitor.page.evaluate(`[...document.querySelectorAll(
      '#caption b, #ring .name, #ring .role, #grid .name, #grid .entry > text, #safety')]
      .map(text => text.getBoundingClientRect().height)`);
    expect(Math.min(...heights)).to.be.at.least(17);
  });
});
