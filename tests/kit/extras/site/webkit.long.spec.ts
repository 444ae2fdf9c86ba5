/** The site works in WebKit. With FULL_SIZE=1, engine/worker.long.spec.ts runs all labs there. */
import {expect} from 'chai';
import {readKitFile} from '../../../../harness/parts/kit-files';
import {bySize} from '../../full-size';
import {skipBecause} from '../../skip';
import {eventually} from '../../waiting';
import {builtSite} from './built-site';
import type {PlainBrowser, PlainPage} from './engine/firefox';
import {hasWebKit, launchWebKit, NEEDS_WEBKIT} from './engine/webkit';
import {SiteHost} from './site-visit';

const SOLUTION = readKitFile('reference/warm-up/vote.ts');

async function waitForText(page: PlainPage, selector: string, wanted = /./): Promise<string> {
  let text = '';
  await eventually(`${selector} has ${wanted}`, async () => {
    text = String(await page.evaluate(`document.querySelector('${selector}')?.textContent ?? ''`));
    return wanted.test(text);
  }, {everyMs: 200});
  return text;
}

function readVerdict(page: PlainPage): Promise<string> {
  return waitForText(page, '#verdict:not(.running)');
}

async function replaceCode(page: PlainPage, text: string): Promise<void> {
  await page.evaluate(`(() => {
    const {view} = document.querySelector('.cm-content').cmTile;
    view.dispatch({changes: {from: 0, to: view.state.doc.length, insert: ${JSON.stringify(text)}}});
  })()`);
}

describe('the site in WebKit', () => {
  let browser: PlainBrowser;
  let page: PlainPage;
  let host: SiteHost;
  before(async function open() {
    if (!hasWebKit) skipBecause(this, NEEDS_WEBKIT);
    host = await new SiteHost(await builtSite()).start();
    browser = await launchWebKit();
    page = await browser.newPage();
  });
  after(async () => {
    await browser?.close();
    host?.close();
  });

  it('names the line of a mistake in the warm-up, and passes the fix', async () => {
    const folder = bySize({usual: 'untyped', full: 'whole'});
    await page.goto(`${host.address}/${folder}/labs.html`);
    expect(await readVerdict(page)).to.include('failed');

    const lines = SOLUTION.split('\n');
    const position = lines.findIndex(line => line.includes('function onVoteForMe')) + 1;
    const tailCall = 'if (candidate) return JSON.parse(candidate);';
    await replaceCode(page, lines.toSpliced(position, 0, tailCall).join('\n'));
    expect(await readVerdict(page)).to.include('failed');
    expect(await waitForText(page, '#report'))
      .to.include(`onVoteForMe (skeleton/warm-up/vote.ts:${position + 1})`);

    await replaceCode(page, SOLUTION);
    expect(await readVerdict(page)).to.match(/^\d+ passed$/);
  });

  it('elects a leader on the front page', async () => {
    await page.goto(`${host.address}/site/play.html`);
    await waitForText(page, '#ring', /leader/i);
    expect(await page.evaluate('document.getElementById("notice").textContent')).to.equal('');
  });
});
