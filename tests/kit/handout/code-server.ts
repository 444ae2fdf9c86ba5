/**
 * A real VS Code in a browser, on this machine's loopback. It is conda-forge's code-server.
 *
 * Read next: vs-code.long.spec.ts.
 */
import {spawn} from 'node:child_process';
import type {ChildProcess} from 'node:child_process';
import {once} from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import type {Browser, Locator, Page} from 'playwright-core';
import {root} from '../../../harness/host/register.js';
import {writeFilesInto} from '../../../harness/system/write-files';
import {launch} from '../gradebook/reports/html/browser';
import {eventually} from '../waiting';

const HOST = '127.0.0.1';
/** VS Code gives its terminal 11 rows in a laptop's window. */
const LAPTOP = {viewport: {width: 1440, height: 810}, reducedMotion: 'reduce'} as const;
/** The terminal's text can be read only if it is not drawn on a canvas. */
const SETTINGS = {'terminal.integrated.gpuAcceleration': 'off'};
/** The pinned command is a terminal of its own, which lies over the first rows. */
const TERMINAL_ROWS = '.terminal-wrapper.active .xterm-rows:not(.terminal-sticky-scroll *) > div';
const SCREENSHOTS = path.join(root, 'build', 'vs-code');

export function findCodeServer(): string | undefined {
  const folders = (process.env['PATH'] ?? '').split(path.delimiter);
  const candidates = folders.map(folder => path.join(folder, 'code-server'));
  return [process.env['CODE_SERVER'] ?? '', ...candidates].find(file => fs.existsSync(file));
}

export class Editor {
  page!: Page;
  browser?: Browser;
  private server?: ChildProcess;

  /** @param home takes the editor's own settings and state. */
  async open(program: string, {folder, home}: {folder: string; home: string}): Promise<void> {
    writeFilesInto(home, [['data/User/settings.json', Buffer.from(JSON.stringify(SETTINGS))]]);
    const address = await this.startServer(program, home);
    this.browser = await launch({servedBy: HOST});
    this.page = await (await this.browser.newContext(LAPTOP)).newPage();
    await this.page.goto(`${address}?folder=${encodeURIComponent(folder)}`);
    await this.page.getByText('Yes, I trust the authors').click();
  }

  async close(): Promise<void> {
    await this.browser?.close();
    const {server} = this;
    if (server?.pid === undefined || server.exitCode !== null) return;
    const ended = once(server, 'exit');
    process.kill(-server.pid, 'SIGKILL');
    await ended;
  }

  async read(selector: string): Promise<string> {
    const texts = await this.page.locator(selector).allInnerTexts();
    return texts.join('\n').replaceAll('\u00a0', ' ');
  }

  /** Reads the terminal as a person does. A row that another element lies over is left out. */
  async readTerminal(): Promise<string> {
    const rows = await this.page.locator(TERMINAL_ROWS).evaluateAll(all => all.filter(row => {
      const {x, y, width, height} = row.getBoundingClientRect();
      const onTop = row.ownerDocument.elementFromPoint(x + width / 4, y + height / 2);
      return row.closest('.xterm-screen')!.contains(onTop);
    }).map(row => row.textContent));
    return rows.join(' ').replace(/\s+/g, ' ');
  }

  async sees(selector: string, expected: RegExp): Promise<string> {
    let text = '';
    await eventually(`${selector} shows ${expected}`, async () => {
      text = await this.read(selector);
      return expected.test(text);
    }, {everyMs: 250, explain: () => text});
    return text;
  }

  /** Picks a file, or a command if the text begins with '>'. */
  async pick(typed: string, shown: string): Promise<void> {
    await this.page.keyboard.press('F1');
    await this.page.locator('.quick-input-box input').fill(typed);
    await this.page.locator('.quick-input-list .monaco-list-row', {hasText: shown}).first().click();
    await this.page.locator('.quick-input-widget').waitFor({state: 'hidden'});
  }

  async goToLine(file: string, line: number): Promise<void> {
    await this.pick(`${file}:${line}`, path.basename(file));
    await this.sees('#status\\.editor\\.selection', new RegExp(`^Ln ${line},`));
  }

  /** Finds an element of the rendered Markdown page. */
  inPreview(selector: string): Locator {
    return this.page.frameLocator('iframe.webview:visible').frameLocator('#active-frame')
      .locator(selector);
  }

  async photograph(name: string): Promise<void> {
    await this.page.screenshot({path: path.join(SCREENSHOTS, `${name}.png`)});
  }

  private async startServer(program: string, home: string): Promise<string> {
    const options = [
      '--bind-addr', `${HOST}:0`, '--auth', 'none', '--disable-telemetry', '--disable-update-check',
      '--config', path.join(home, 'config.yaml'), '--user-data-dir', path.join(home, 'data'),
      '--extensions-dir', path.join(home, 'extensions'),
    ];
    // The program needs the Node.js that came with it. An empty gallery keeps it off the network.
    const PATH = [path.dirname(program), process.env['PATH']].join(path.delimiter);
    const env = {...process.env, PATH, HOME: home, EXTENSIONS_GALLERY: '{}'};
    this.server = spawn(program, options, {env, detached: true, stdio: ['ignore', 'pipe', 'pipe']});
    let printed = '';
    for (const stream of [this.server.stdout!, this.server.stderr!]) {
      stream.on('data', chunk => (printed += String(chunk)));
    }
    const findAddress = (): string | undefined => /listening on (http:\S+)/.exec(printed)?.[1];
    await eventually('code-server listens', () => findAddress() !== undefined,
      {explain: () => printed});
    return findAddress()!;
  }
}
