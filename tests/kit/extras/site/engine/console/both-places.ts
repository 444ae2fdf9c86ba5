/** Gives the same files to the site in a browser, and to the real command line. */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type {Browser, BrowserContextOptions, Page} from 'playwright-core';
import {root} from '../../../../../../harness/host/register.js';
import type {Texts} from '../../../../../../harness/extras/site/site-data';
import {removeFolder} from '../../../../../../harness/system/remove-folder.js';
import {runFlotilla} from '../../../../../../harness/system/processes/run-command';
import type {Ran} from '../../../../../../harness/system/processes/run-command';
import {isThere, launch, skipWithoutBrowser} from '../../../../gradebook/reports/html/browser';
import {builtSite} from '../../built-site';
import {SiteHost, Student} from '../../site-visit';

export class BothPlaces {
  private browser!: Browser;
  private host!: SiteHost;
  private folder = '';

  /**
   * Adds its hooks to the suite that is being defined.
   *
   * @param hostFolder tells `SiteHost` whether to serve the type checker.
   */
  constructor(private readonly hostFolder: 'whole' | 'untyped' = 'whole') {
    const start = async (): Promise<void> => {
      this.host = await new SiteHost(await builtSite()).start();
      this.browser = await launch({servedBy: '127.0.0.1'});
      this.folder = fs.realpathSync(fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-console-')));
    };
    before(async function open() {
      if (!isThere) skipWithoutBrowser(this);
      await start();
    });
    after(async () => {
      await this.browser?.close();
      this.host?.close();
      if (this.folder !== '') removeFolder(this.folder);
    });
  }

  get subject(): string {
    return path.join(this.folder, 'skeleton');
  }

  /** Ends the last visit. */
  async visit(screen: string, files: Texts, options: BrowserContextOptions = {}): Promise<Student> {
    return Student.visitIn(await this.openPage(files, options), this.addressOf(screen));
  }

  /**
   * Stops the page's clock, so that only the Console runs code, and the lab's tests do not follow
   * each edit. The whole site keeps its clock, because its type checker needs one.
   */
  async visitConsole(screen: string, files: Texts): Promise<Student> {
    const page = await this.openPage(files, {});
    if (this.hostFolder === 'untyped') await page.clock.pauseAt('2100-01-01');
    return Student.visitIn(page, this.addressOf(screen));
  }

  command(words: readonly string[], files: Texts): Promise<Ran> {
    removeFolder(this.subject);
    fs.cpSync(path.join(root, 'skeleton'), this.subject, {recursive: true});
    for (const [name, text] of Object.entries(files)) {
      fs.writeFileSync(path.join(this.subject, name), text);
    }
    return runFlotilla(root, [...words, '--subject', this.subject]);
  }

  private addressOf(screen: string): string {
    return `${this.host.address}/${this.hostFolder}/labs.html#${screen}`;
  }

  private async openPage(files: Texts, options: BrowserContextOptions): Promise<Page> {
    for (const context of this.browser.contexts()) await context.close();
    const localStorage = Object.entries(files).map(([name, text]) => ({
      name: `flotilla:/${this.hostFolder}/:file/${name}`,
      value: JSON.stringify({text, modifiedMs: 1, revision: 1}),
    }));
    const origin = this.host.address;
    const storageState = {cookies: [], origins: [{origin, localStorage}]};
    return this.browser.newPage({storageState, reducedMotion: 'reduce', ...options});
  }
}
