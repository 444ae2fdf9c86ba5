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

/** Lists the visible texts that are cut short, leave their panel, or cover another server's. */
export function clippedTexts(page: Page): Promise<readonly string[]> {
  return page.evaluate(`(async () => {
    for (let frame = 0; frame < 2; frame++) await new Promise(requestAnimationFrame);
    const visible = selector => [...document.querySelectorAll(selector)]
      .filter(element => element.getClientRects().length > 0);
    const found = [];
    const note = (why, element) => found.push(why + ': ' + element.textContent.slice(0, 60));
    for (const text of visible('.view > svg text, .legend span, h2')) {
      const box = text.getBoundingClientRect();
      const panel = text.closest('section, #stage').getBoundingClientRect();
      if (text.textContent.endsWith('…')) note('cut', text);
      if (box.left < panel.left || box.right > panel.right) note('outside', text);
      if (box.top < panel.top || box.bottom > panel.bottom) note('outside', text);
    }
    for (const role of visible('.seat .role')) {
      const box = role.getBoundingClientRect();
      for (const other of visible('.seat text, .messages span, .controls')) {
        const {left, right, top, bottom} = other.getBoundingClientRect();
        const overlaps =
          left < box.right && box.left < right && top < box.bottom && box.top < bottom;
        if (other !== role && overlaps) note('covers ' + other.textContent.slice(0, 20), role);
      }
    }
    for (const element of visible('main :not(svg, svg *)')) {
      const isLarger = element.scrollWidth > element.clientWidth + 1 ||
        element.scrollHeight > element.clientHeight + 1;
      if (isLarger && getComputedStyle(element).overflow === 'hidden') note('hidden', element);
    }
    if (document.documentElement.scrollWidth > innerWidth) found.push('the page is too wide');
    return found;
  })()`);
}

/** Checks a laptop and a phone. SHOW names a folder for screenshots. */
export async function clippedOnScreens(page: Page, name: string): Promise<readonly string[]> {
  const found: string[] = [];
  const folder = process.env['SHOW'];
  for (const screen of [PHONE, LAPTOP]) {
    await page.setViewportSize(screen);
    found.push(...(await clippedTexts(page)).map(text => `${name}, ${screen.width} px, ${text}`));
    if (folder) await page.screenshot({path: `${folder}/${name}-${screen.width}.png`});
  }
  return found;
}
