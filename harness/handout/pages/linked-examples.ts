/**
 * The unit tests that pages offer by a link, so that each has only one source.
 *
 * A page offers a file that ends in `.test.ts` with a paragraph that is only a link to it.
 * Promises: the file is read as text, and is never loaded.
 * Read next: copied-code.ts; extras/site/lab-pages.ts; gradebook/similarity/unit-examples.ts.
 */
import path from 'node:path';
import type {KitPath} from '../../parts/declaration';
import {isKitFile, liesIn, listKitFiles, readKitFile} from '../../parts/kit-files';
import {folderOf} from '../../scenario/labs';
import type {Lab} from '../../scenario/labs';

const LONE_LINK = /(?<=\n\r?\n)\[[^\]\n]+\]\(([^)\s:]+\.test\.ts)\)(?=\r?\n\r?\n|\s*$)/g;

/** Lists the files in the lab's folder of tests that the kit's pages of that lab offer. */
export function listExampleFiles(lab: Lab): readonly KitPath[] {
  const folder = folderOf(lab);
  const pages = listKitFiles(`labs/${folder}`).filter(file => file.endsWith('.md'));
  const files = pages.flatMap(page =>
    Array.from(readKitFile(page).matchAll(LONE_LINK), ([, link = '']) => resolveLink(page, link)));
  return files.filter(file => liesIn(file, `tests/${folder}`) && isKitFile(file));
}

/**
 * Replaces each such link with a block of the file's code.
 *
 * @param readFile returns undefined for a missing file, whose link then stays.
 */
export function inlineExamples(
  page: KitPath, text: string, readFile: (file: KitPath) => string | undefined,
): string {
  return text.replace(LONE_LINK, (paragraph, link: string) => {
    const code = readFile(resolveLink(page, link));
    return code === undefined ? paragraph : ['```ts', code.trimEnd(), '```'].join('\n');
  });
}

function resolveLink(page: KitPath, link: string): KitPath {
  return path.posix.join(path.posix.dirname(page), link);
}
