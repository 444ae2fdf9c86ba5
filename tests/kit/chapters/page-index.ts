/** Writes the list at the top of the common questions. */
import {headingAnchor} from '../../../harness/handout/book/book-links';

const INDEX_ITEM = /^ *- .*\]\(#.*\n/gm;

/** Returns the page with a list of its headings, which ends the text above the first section. */
export function withIndex(text: string): string {
  const start = text.search(/^## /m);
  const opening = text.slice(0, start).replace(INDEX_ITEM, '').trimEnd();
  const items = [...text.matchAll(/^(#{2,3}) (.+)/gm)].map(([, marks, heading = '']) => {
    const link = `[${heading}](#${headingAnchor(heading)})`;
    return marks === '##' ? `- **${link}**\n` : `  - ${link}\n`;
  });
  return `${opening}\n\n${items.join('')}\n${text.slice(start)}`;
}
