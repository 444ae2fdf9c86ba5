/**
 * Finds the unit tests that the pages invite students to copy, inline or by a link.
 *
 * Read next: report.ts, which counts them as given code.
 */
import {isKitFile, listKitFiles, readKitFile} from '../../parts/kit-files';
import {inlineExamples} from '../../handout/pages/linked-examples';

export interface UnitExample {
  readonly page: string;
  /** The file's path within the skeleton, if the page names it: 'tests/election.test.ts'. */
  readonly name: string | undefined;
  readonly text: string;
}

const CODE = /^```ts\r?\n((?:(?!```)[^])*^describe\([^]*?)^```/;
const COMMAND = /\s*```\s*npx flotilla run skeleton\/(\S+)/;
const EXAMPLE = new RegExp(`${CODE.source}(?:${COMMAND.source})?`, 'gm');

export function listUnitExamples(): readonly UnitExample[] {
  const pages = ['labs', 'docs/unit-tests.md'].flatMap(listKitFiles);
  return pages.filter(page => page.endsWith('.md'))
    .flatMap(page => findUnitExamples(page, inlineExamples(page, readKitFile(page), readIfThere)));
}

/** @internal Finds the examples whose code is in the page's text. */
export function findUnitExamples(page: string, markdown: string): readonly UnitExample[] {
  return Array.from(markdown.matchAll(EXAMPLE), ([, text = '', name]) => ({page, name, text}));
}

function readIfThere(file: string): string | undefined {
  return isKitFile(file) ? readKitFile(file) : undefined;
}
