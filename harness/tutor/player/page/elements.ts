/**
 * Makes the page's elements. A string always becomes text, never HTML.
 *
 * Read next: extras/site/page/labs.html and markup.ts, which have the elements with ids.
 */

export type Child = Node | string;

export function byId<Kind extends HTMLElement>(id: string): Kind {
  return document.getElementById(id) as Kind;
}

export function makeTag<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag, properties: Partial<HTMLElementTagNameMap[Tag]>, ...children: readonly Child[]
): HTMLElementTagNameMap[Tag] {
  const made = Object.assign(document.createElement(tag), properties);
  if (tag === 'pre' || tag === 'code') made.translate = false;
  made.append(...children);
  return made;
}

export function button(label: string, act: () => unknown, className = ''): HTMLButtonElement {
  return makeTag('button', {type: 'button', className, onclick: () => reportFailure(act())}, label);
}

/** Tells the visitor if a promise fails. A page from the disk gets no event for that. */
export function reportFailure(work: unknown): void {
  Promise.resolve(work).catch((error: Error) => showNotice(error.message));
}

export function paragraph(...children: readonly Child[]): HTMLElement {
  return makeTag('p', {}, ...children);
}

export function showDialog(title: string, ...children: readonly Child[]): void {
  byId('dialog-title').textContent = title;
  byId('dialog-body').replaceChildren(...children);
  closeDialog();
  byId<HTMLDialogElement>('dialog').showModal();
}

export function closeDialog(): void {
  byId<HTMLDialogElement>('dialog').close();
}

export function showNotice(text: string): void {
  byId('notice').replaceChildren(text, button('OK', clearNotice));
}

export function clearNotice(): void {
  byId('notice').replaceChildren();
}
