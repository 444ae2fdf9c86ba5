/**
 * Finds the unit tests that the pages invite students to copy.
 *
 * Read next: report.ts, which counts them as given code.
 */
import {listKitFiles, readKitFile} from '../../parts/kit-files';

export interface UnitExample {
  readonly page: string;
  /** The file's path within the skeleton, if the page names it: 'tests/election.test.ts'. */
  readonly name: string | undefined;
  readonly text: string;
}

const CODE = /^```ts\r?\n([^`]*^describe\([^`]*)```/;
const COMMAND = /\s*```\s*npx flotilla run skeleton\/(\S+)/;
const EXAMPLE = new RegExp(`${CODE.source}(?:${COMMAND.source})?`, 'gm');

export function listUnitExamples(): readonly UnitExample[] {
  const pages = ['labs', 'docs/unit-tests.md'].flatMap(listKitFiles);
  return pages.filter(page => page.endsWith('.md')).flatMap(page =>
    [...readKitFile(page).matchAll(EXAMPLE)].map(([, text = '', name]) => ({page, name, text})));
}
