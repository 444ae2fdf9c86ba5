/**
 * Makes the elements of marking. A string always becomes text, never HTML.
 *
 * Read next: marking.css.
 */

export type Child = Node | string;

export function textTag<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag, properties: Partial<HTMLElementTagNameMap[Tag]>, ...children: readonly Child[]
): HTMLElementTagNameMap[Tag] {
  const made = Object.assign(document.createElement(tag), properties);
  made.append(...children);
  return made;
}

export function actButton(label: string, act: () => unknown, className = ''): HTMLButtonElement {
  return textTag('button', {type: 'button', className, onclick: () => void act()}, label);
}

export function makeRow(...children: readonly Child[]): HTMLElement {
  return textTag('div', {className: 'row'}, ...children);
}

/** A screen reader repeats a text that is set again, so an unchanged text is left alone. */
export function setText(element: HTMLElement, text: string): void {
  if (element.textContent !== text) element.textContent = text;
}

export function shorten(text: string, lengthMax: number): string {
  const letters = [...text.replace(/\s+/g, ' ')];
  return letters.slice(0, lengthMax).join('') + (letters.length > lengthMax ? '…' : '');
}

export function openDialog(title: string, ...children: readonly Child[]): void {
  const dialog = textTag('dialog', {className: 'marking-dialog', ariaLabel: title});
  const heading = makeRow(textTag('h2', {}, title), actButton('Close', () => dialog.close()));
  dialog.append(heading, ...children);
  dialog.onclose = () => dialog.remove();
  document.body.append(dialog);
  dialog.showModal();
}

/** Safari has `checkVisibility` only since version 17.4. */
export function isRendered(element: Element): boolean {
  // Chromium gives the content of a closed fold a size too.
  const isFolded = element.closest('details:not([open]) > :not(summary)') !== null;
  return !isFolded && element.getClientRects().length > 0;
}

/** Unfolds whatever hides an element, and goes to its tab. */
export function reveal(element: HTMLElement): void {
  const fold = element.closest<HTMLDetailsElement>('details:not([open])');
  if (fold !== null) {
    fold.open = true;
    reveal(element);
    return;
  }
  const tab = element.closest('section.tab');
  if (tab !== null && !isRendered(tab)) location.hash = tab.id;
}
