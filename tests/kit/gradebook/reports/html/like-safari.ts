/** Imitates in Chromium what MDN's compatibility data says about Safari. No test runs Safari. */
import type {Page} from 'playwright-core';

/** Safari sends the second form for the key that ends a composition. */
const COMPOSING_FORMS = [{isComposing: true}, {isComposing: false, keyCode: 229}];

/** This script removes popovers (Safari 17) and `checkVisibility` (Safari 17.4) from a page. */
export const WITHOUT_LATE_APIS = `{
  delete Element.prototype.checkVisibility;
  delete HTMLElement.prototype.showPopover;
  delete HTMLElement.prototype.hidePopover;
  const {matches} = Element.prototype;
  Element.prototype.matches = function (selector) {
    return matches.call(this, selector.replace(':popover-open', ':unknown-popover-open'));
  };
}`;

/**
 * Sends keys, such as `Control+Enter`, to the focused field as an input method does.
 * Returns the keys that a handler has taken with `preventDefault`.
 */
export async function pressWhileComposing(
  page: Page, ...names: readonly string[]
): Promise<readonly string[]> {
  const taken: string[] = [];
  for (const name of names) {
    const key = name.replace('Control+', '');
    for (const form of COMPOSING_FORMS) {
      const options = {key, ctrlKey: key !== name, bubbles: true, cancelable: true, ...form};
      const event = `new KeyboardEvent('keydown', ${JSON.stringify(options)})`;
      const isLeftAlone = await page.evaluate(`document.activeElement.dispatchEvent(${event})`);
      if (!isLeftAlone) taken.push(name);
    }
  }
  return taken;
}
