/** The screens on which pages with views are tested, and how far a page runs over its screen. */
import type {Page} from 'playwright-core';

export const LAPTOP = {width: 1366, height: 768} as const;
export const PHONE = {width: 390, height: 844} as const;

/** In pixels. */
export function overflowOf(page: Page): Promise<{readonly right: number; readonly bottom: number}> {
  return page.evaluate(`({
    right: document.documentElement.scrollWidth - innerWidth,
    bottom: document.documentElement.scrollHeight - innerHeight,
  })`);
}
