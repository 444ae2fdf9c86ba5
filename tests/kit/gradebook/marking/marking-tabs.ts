/** Tabs of a real browser on a running `course open`, and the ways to work in them. */
import {expect} from 'chai';
import type {Browser, BrowserContext, Locator, Page} from 'playwright-core';
import {isThere, launch, skipWithoutBrowser} from '../reports/html/browser';
import {OpenedCourse} from '../trials/opened-course';
import type {TrialCourse} from '../trials/trial-course';

export const entry = (tab: Page, name: string): Locator =>
  tab.getByRole('group', {name, exact: true});
export const click = (scope: Page | Locator, name: string): Promise<void> =>
  scope.getByRole('button', {name, exact: true}).click();
export const sees = (scope: Page | Locator, text: string): Promise<void> =>
  scope.getByText(text).filter({visible: true}).first().waitFor();
export const refresh = (tab: Page): Promise<unknown> =>
  tab.evaluate('dispatchEvent(new Event("focus"))');

/**
 * Adds hooks that open one course for the suite. An error in a page's script fails its test.
 * Returns a function that opens a page below report/ in a new tab.
 */
export function useTabs(makeTrial: () => Promise<TrialCourse>): (path: string) => Promise<Page> {
  let browser: Browser | undefined;
  let context: BrowserContext;
  let trial: TrialCourse;
  let opened: OpenedCourse;
  let errors: string[];

  before(async function start() {
    if (!isThere) skipWithoutBrowser(this);
    browser = await launch({servedBy: '127.0.0.1'});
    trial = await makeTrial();
    opened = await OpenedCourse.start(trial.folder);
  });
  after(async () => {
    if (browser === undefined) return;
    await browser.close();
    await opened.stop();
    trial.remove();
  });

  beforeEach(async () => {
    context = await browser!.newContext({viewport: {width: 1280, height: 800}});
    errors = [];
  });
  afterEach(async () => {
    await context.close();
    expect(errors).to.deep.equal([]);
  });

  return async path => {
    const tab = await context.newPage();
    tab.on('pageerror', error => errors.push(error.message));
    tab.on('dialog', dialog => void dialog.accept());
    await tab.goto(`${opened.address}/report/${path}`);
    await tab.locator('.toolbar').waitFor();
    return tab;
  };
}
