/**
 * "Get the kit": this page downloads the students' copy, and says how to start with it.
 *
 * Read next: site-copy.ts, which has the zip.
 */
import {html} from '../../feedback/report/markup';
import {writeTestCommand} from '../../system/test-command';
import {framePage} from './page-frame';
import type {SiteIdentity} from './page-frame';

export const KIT_ZIP = 'flotilla-kit.zip';

const STYLE = `
main { width: 100%; max-width: 680px; margin: 0 auto; padding: 36px 16px; }
h2 { margin: 28px 0 0; font-size: 18px; }
ol { padding-left: 24px; }
li { margin: 10px 0; }
pre { margin: 8px 0; padding: 10px 12px; border-radius: 8px; background: var(--faint); }
@media (max-width: 420px) { pre { font-size: 12.5px; } }
`;

export function kitPage(site: SiteIdentity): string {
  const zip = `${KIT_ZIP}?${site.version}`;
  return framePage(site, {
    title: 'Get the kit',
    head: html`<meta http-equiv="refresh" content="0; url=${zip}">`,
    style: STYLE,
    body: html`<main>
<h1>The labs on your own computer</h1>
<p>With the kit, you work in your own editor, use a debugger, and have the commands that a browser
cannot run. If the download has not started, get <a href="${zip}" download
translate="no">${KIT_ZIP}</a> here.</p>
<ol>
  <li>Install Node.js 26.</li>
  <li>Unzip the kit in a new place, and open a terminal in the folder with its README.md.</li>
  <li>Install its packages, and start the warm-up:
<pre translate="no">npm ci
${writeTestCommand({words: ['warm-up'], step: 1})}</pre></li>
</ol>
<p>From then on, <code>npx flotilla</code> tells you what to do next.</p>
<h2>If you have already started</h2>
<p>Press "Hand in" in <a href="labs.html">the labs</a>, or run <code>npx flotilla hand-in</code> in
your older copy. Put that zip into the new folder, and run:</p>
<pre translate="no">npx flotilla unpack hand-in.zip</pre>
<p>This site contains open-source packages. Here are <a href="licences.txt">their licences</a>.</p>
</main>`,
  });
}
