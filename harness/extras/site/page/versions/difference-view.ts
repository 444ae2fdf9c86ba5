/**
 * Shows the lines in which two texts differ.
 *
 * Read next: versions-dialog.ts.
 */
import {structuredPatch} from 'diff';
import {makeTag} from '../../../../tutor/player/page/elements';

/** The search for more differences than this would freeze the page. */
const CHANGED_LINES_MAX = 2000;
const TAGS_BY_SIGN: Readonly<Record<string, 'ins' | 'del' | 'span'>> =
  {'+': 'ins', '-': 'del', ' ': 'span'};

export function drawDifference(name: string, before: string, after: string): HTMLElement {
  return makeTag('figure', {className: 'changed-file'},
    makeTag('figcaption', {translate: false}, name), drawLines(before, after));
}

function drawLines(before: string, after: string): HTMLElement {
  const options = {context: 2, maxEditLength: CHANGED_LINES_MAX, stripTrailingCr: true};
  const patch = structuredPatch('', '', before, after, '', '', options);
  const block = makeTag('pre', {className: 'difference', tabIndex: 0});
  if (patch === undefined) {
    block.append(makeTag('small', {}, 'The whole file becomes:'), makeTag('ins', {}, after));
    return block;
  }
  for (const {newStart, lines} of patch.hunks) {
    block.append(makeTag('small', {}, `Line ${newStart}`));
    for (const line of lines) {
      const sign = line.charAt(0);
      const tag = TAGS_BY_SIGN[sign];
      if (tag !== undefined) block.append(makeTag(tag, {}, `${sign} ${line.slice(1)}`));
    }
  }
  return block;
}
