/** Several small players in one page. */
import {expect} from 'chai';
import {recordSiteLectures} from '../../../../../../harness/extras/site/lectures/lecture-files';
import {useSite} from './page-visitor';

describe('small players', () => {
  const site = useSite();

  it('load with one script, and step, take keys and are taken over each by itself', async () => {
    const {runs} = (await recordSiteLectures()).find(({name}) => name === 'three-logs')!;
    const visitor = await site.open('lectures.html');
    const {page} = visitor;
    const front = await (await page.request.get(`${site.host.address}/site/play.html`)).text();
    const body = front.replace(/<main[^]*<\/main>/,
      '<div id="a" style="height: 350px"></div><div id="b" style="height: 350px"></div>');
    await page.route('**/two.html', route => route.fulfill({contentType: 'text/html', body}));
    await page.goto(`${site.host.address}/site/two.html`);
    await page.waitForFunction('self.flotillaPieces?.player');
    await page.evaluate(`self.players = [a, b].map(element =>
      flotillaPieces.player.mountPlayer(element, {runs: ${JSON.stringify(runs)}, step: 0}))`);
    await page.locator('#a').getByRole('button', {name: 'Next step'}).dblclick();
    await visitor.sees('#a #caption', 'S1 sends the entry');
    expect(await page.locator('#a .entry').count()).to.equal(3);
    expect(await page.locator('#b .entry').count()).to.equal(0);
    expect(site.host.requests.filter(({url}) => url.includes('live.js'))).to.deep.equal([]);

    await visitor.type('2 c');
    await visitor.sees('#a #ring-S2.down');
    expect(await page.locator('#b .seat.down').count()).to.equal(0);
    await page.evaluate('players[0].destroy()');
    expect(await page.locator('iframe, #a .seat').count()).to.equal(0);
  });
});
