/**
 * One browser and one folder for all tests of the HTML report. They take turns in the same pages.
 *
 * Read next: browser.long.spec.ts.
 */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type {Browser, BrowserContextOptions, Page} from 'playwright-core';
import type {Grade} from '../../../../../harness/grade/model/grade';
import {DEFAULT_POLICY} from '../../../../../harness/grade/model/policy';
import {makeContent} from '../../../../../harness/gradebook/reports/formats/report-maker';
import {htmlReport} from '../../../../../harness/gradebook/reports/html/html-report';
import {removeFolder} from '../../../../../harness/system/remove-folder.js';
import {isThere, launch, skipWithoutBrowser, visit} from './browser';
import type {Visit} from './browser';
import {hostileFiles} from './sample-students';

export const WIDE = {width: 1280, height: 900};

export class SharedBrowser {
  private browser: Browser | undefined;
  private folder = '';
  private readonly visitsByScripts = new Map<boolean, Visit>();

  /** Skips the suite if there is no browser. */
  async start(hook: Mocha.Context): Promise<void> {
    if (!isThere) skipWithoutBrowser(hook);
    this.folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-pages-'));
    this.browser = await launch();
  }

  async close(): Promise<void> {
    await this.browser?.close();
    if (this.folder !== '') removeFolder(this.folder);
  }

  pathOf(name: string): string {
    return path.join(this.folder, name);
  }

  /** Writes the first page that matches each pattern into a subfolder, and returns their names. */
  writeReport(
    subfolder: string, grades: readonly Grade[], patterns: readonly RegExp[],
  ): readonly string[] {
    const context =
      {policy: DEFAULT_POLICY, kit: '0.1.0', tell: () => undefined, readFiles: hostileFiles};
    const pages = [...htmlReport.files!(grades, context)];
    return patterns.map(pattern => {
      const page = pages.find(([name]) => pattern.test(name));
      if (page === undefined) throw new Error(`no page matches ${pattern}`);
      const [name, content] = page;
      const file = this.pathOf(path.join(subfolder, name));
      fs.mkdirSync(path.dirname(file), {recursive: true});
      fs.writeFileSync(file, makeContent(content));
      return name;
    });
  }

  /** Loads a file on a wide, light screen. */
  async open(name: string, {hasScripts = true} = {}): Promise<Page> {
    const known = this.visitsByScripts.get(hasScripts);
    if (known === undefined) {
      const first = await this.visitApart(name, {viewport: WIDE, javaScriptEnabled: hasScripts});
      this.visitsByScripts.set(hasScripts, first);
      return first.page;
    }
    await known.page.setViewportSize(WIDE);
    await known.page.emulateMedia({media: 'screen', colorScheme: 'light'});
    await known.open(this.pathOf(name));
    return known.page;
  }

  /** Loads a file in a page that is not shared. */
  visitApart(name: string, options: BrowserContextOptions): Promise<Visit> {
    return visit(this.browser!, this.pathOf(name), options);
  }

  /** Returns the incidents in the shared pages since the last call. */
  takeIncidents(): readonly string[] {
    return [...this.visitsByScripts.values()].flatMap(({incidents}) => incidents.splice(0));
  }
}
