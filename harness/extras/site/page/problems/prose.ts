/**
 * Writes the sentences of a run into the page. They may quote a student's code, so they stay text.
 *
 * Read next: failure-card.ts.
 */
import {NAME_OR_VALUE, QUOTED_CODE} from '../../../../feedback/picture/panels';
import {button, makeTag} from '../../../../tutor/player/page/elements';
import type {Child} from '../../../../tutor/player/page/elements';
import {legibleText} from '../../../../feedback/report/markup';
import {findSiteCommand} from '../commands';
import {COMMAND} from '../linked-text';
import type {Actions} from '../linked-text';

const QUOTED_COMMAND = new RegExp(`\`?(${COMMAND.source})\`?`);

/** Marks names, code and commands, so that a browser does not translate them. */
export function prose(text: string): readonly Child[] {
  // With a group in the pattern, every second piece is a match.
  return legibleText(text).split(QUOTED_COMMAND)
    .flatMap((piece, n) => (n % 2 === 0 ? markCode(piece) : markCommand(piece)));
}

/** Replaces each terminal's command in this element's prose by a button that does the same. */
export function replaceCommands(element: HTMLElement, actions: Actions): void {
  for (const marked of element.querySelectorAll('kbd.terminal')) {
    const command = findSiteCommand(marked.textContent, actions);
    marked.replaceWith(command === undefined
      ? makeTag('a', {href: 'kit.html'}, 'the kit on your own computer')
      : button(command.label, () => command.run(), 'link command'));
  }
}

function markCommand(command: string): HTMLElement {
  return makeTag('kbd', {className: 'terminal', translate: false}, command);
}

function markCode(text: string): readonly Child[] {
  return text.split(QUOTED_CODE)
    .flatMap((piece, n) => (n % 2 === 0 ? markNames(piece) : untranslated(piece, 'code')));
}

export function untranslated(text: string, tag: 'span' | 'code' | 'pre' = 'span'): HTMLElement {
  return makeTag(tag, {translate: false}, legibleText(text));
}

function markNames(text: string): readonly Child[] {
  return text.split(NAME_OR_VALUE).map((piece, n) => (n % 2 === 0 ? piece : untranslated(piece)));
}
