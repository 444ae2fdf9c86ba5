/**
 * Writes the sentences of a run into the page. They may quote a student's code, so they stay text.
 *
 * Read next: failure-card.ts.
 */
import {NAME_OR_VALUE, QUOTED_CODE} from '../../../picture/panels';
import {makeTag} from '../../../player/page/elements';
import type {Child} from '../../../player/page/elements';
import {legibleText} from '../../../report/markup';

/** Marks names and code, so that a browser does not translate them. */
export function prose(text: string): readonly Child[] {
  // With a group in the pattern, every second piece is a match.
  return legibleText(text).split(QUOTED_CODE)
    .flatMap((piece, n) => (n % 2 === 0 ? markNames(piece) : untranslated(piece, 'code')));
}

export function untranslated(text: string, tag: 'span' | 'code' | 'pre' = 'span'): HTMLElement {
  return makeTag(tag, {translate: false}, legibleText(text));
}

function markNames(text: string): readonly Child[] {
  return text.split(NAME_OR_VALUE).map((piece, n) => (n % 2 === 0 ? piece : untranslated(piece)));
}
