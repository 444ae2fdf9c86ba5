/**
 * Keeps the titles of rules out of the site's workers.
 *
 * Only the grader's reports show those titles, and the first verdict has to fit into 2 MB.
 * Read next: scenario/rules/row.ts; bundle-worker.ts.
 */
import type {CopyFiles} from '../../../handout/copy-files';
import {liesIn} from '../../../parts/kit-files';

/** A title that shares its line with another column stays. */
const TITLE_LINE = /^ {4}title: '(?:[^'\\\n]|\\.)*',\r?\n/gm;

export function withoutRuleTitles(files: CopyFiles): CopyFiles {
  const untitled = new Map(files);
  for (const [file, content] of files) {
    if (!liesIn(file, 'harness/scenario/rules/rows')) continue;
    untitled.set(file, Buffer.from(content.toString().replace(TITLE_LINE, '')));
  }
  return untitled;
}
