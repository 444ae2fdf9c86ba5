/** A web host for a built site, and a student's hands on its page. */
import {once} from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import type {AddressInfo} from 'node:net';
import path from 'node:path';
import type {BrowserContext, Page} from 'playwright-core';

const WITHHELD =
  /^\/light.*(compiler|engine|labs\.js|transpiler|types)|^\/zips.*(compiler|transpiler|types)/;
const DELAYED = /^\/untyped\/.*(compiler|types)/;
const TYPES_BY_EXTENSION: Readonly<Record<string, string>> =
  {'.js': 'text/javascript', '.zip': 'application/zip'};

/**
 * Any first folder serves the site. Under `light…/` and `zips/` it lacks costly scripts.
 * Under `untyped/` the tests run, but the request for the costly type checker gets no answer.
 */
export class SiteHost {
  readonly requests: {readonly url: string; readonly bytes: number}[] = [];
  rewrite = (text: string): string => text;
  private readonly server = http.createServer(({url = ''}, response) => {
    if (DELAYED.test(url)) return;
    const file = path.join(this.folder, /^\/[^/]*\/([^?]*)/.exec(url)?.[1] || 'index.html');
    const isThere = fs.existsSync(file) && !WITHHELD.test(url);
    const content = isThere ? this.read(file) : '';
    this.requests.push({url, bytes: Buffer.byteLength(content)});
    const type = TYPES_BY_EXTENSION[path.extname(file)] ?? 'text/html';
    response.writeHead(isThere ? 200 : 404, {'content-type': type}).end(content);
  });

  constructor(private readonly folder: string) {}

  get address(): string {
    return `http://127.0.0.1:${(this.server.address() as AddressInfo).port}`;
  }

  async start(): Promise<this> {
    await once(this.server.listen(0, '127.0.0.1'), 'listening');
    return this;
  }

  close(): void {
    this.server.close().closeAllConnections();
  }

  private read(file: string): string | Buffer {
    const bytes = fs.readFileSync(file);
    return file.endsWith('.zip') ? bytes : this.rewrite(String(bytes));
  }
}

export class Student {
  readonly errors: string[] = [];

  private constructor(readonly page: Page) {
    page.on('pageerror', error => this.errors.push(error.message));
  }

  static async visit(context: BrowserContext, address: string): Promise<Student> {
    return Student.visitIn(await context.newPage(), address);
  }

  static async visitIn(page: Page, address: string): Promise<Student> {
    const student = new Student(page);
    await page.goto(address);
    return student;
  }

  press(name: string | RegExp, within = 'body'): Promise<void> {
    return this.page.locator(within).getByRole('button', {name, exact: true}).first().click();
  }

  /** A lab without a step opens with all its tests. */
  async openLab(address: string): Promise<void> {
    const screen = address.includes('/') ? address : `${address}/end`;
    await this.page.evaluate(`location.hash = '${screen}'`);
    await this.page.waitForSelector(`#step-bar [href="#${screen}"][aria-current=step]`);
  }

  /** Replaces the open file's text. */
  async paste(text: string): Promise<void> {
    await this.page.press('.cm-content', 'ControlOrMeta+a');
    await this.page.evaluate(`{
      const clipboardData = new DataTransfer();
      clipboardData.setData('text/plain', ${JSON.stringify(text)});
      document.activeElement.dispatchEvent(new ClipboardEvent('paste', {clipboardData}));
    }`);
  }

  async write(name: string, text: string): Promise<void> {
    await this.press('Files');
    await this.press(name, 'dialog');
    await this.paste(text);
  }

  code(): Promise<string> {
    return this.page.innerText('.cm-content');
  }

  /** The editor draws only the lines in sight, so this selects all and copies it. */
  async wholeCode(): Promise<string> {
    await this.page.press('.cm-content', 'ControlOrMeta+a');
    return this.page.evaluate(`{
      const clipboardData = new DataTransfer();
      document.activeElement.dispatchEvent(new ClipboardEvent('copy', {clipboardData}));
      clipboardData.getData('text/plain');
    }`);
  }

  verdict(): Promise<string> {
    return this.page.innerText('#verdict:not(.running)');
  }

  async report(): Promise<string> {
    await this.verdict();
    return this.page.innerText('#report');
  }

  sees(selector: string, hasText: string | RegExp): Promise<void> {
    return this.page.locator(selector, {hasText}).first().waitFor();
  }

  /** Returns the checksum. */
  async handIn(file: string): Promise<string> {
    const [download] =
      await Promise.all([this.page.waitForEvent('download'), this.press('Hand in')]);
    await download.saveAs(file);
    const checksum = await this.page.innerText('#checksum');
    await this.press('Close');
    return checksum;
  }

  async backUp(): Promise<Buffer> {
    await this.press(/^Saved/);
    const download = this.page.waitForEvent('download');
    await this.press('Download all my work', 'dialog');
    await this.press('Close');
    return fs.readFileSync(await (await download).path());
  }

  /** Returns what the site asks and says. @param answer is pressed if the site asks. */
  async openZip(buffer: Buffer, answer = 'Take the zip\'s'): Promise<string> {
    await this.press('Files');
    await this.page.setInputFiles('[accept=".zip"]', {name: 'a.zip', mimeType: '', buffer});
    await this.sees('#dialog-title', /zip|Nothing/);
    let said = await this.page.innerText('dialog');
    if (said.includes('has different work') && answer !== 'Close') {
      await this.press(answer, 'dialog');
      await this.sees('#dialog-title', 'is open');
      said += await this.page.innerText('dialog');
    }
    await this.press('Close');
    return said;
  }
}
