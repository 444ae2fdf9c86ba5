/**
 * Bundles the script and the style that turn a served report into a page for marking.
 *
 * The server adds both to the head of the class's, the mistakes' and the students' pages. Their
 * policy must also allow requests to the same origin. The script makes no HTML from text, and it
 * finds the student in the page's address, and the course in its own `data-course`.
 *
 * The script expects the pages at their paths in results/, such as report/submissions/kim.html and
 * feedback/kim.html, and ignores a query. The browser keeps unsaved text for one port, so a course
 * should get the same port each time.
 * Read next: browser/main.ts; edits/protocol.ts.
 */
import {root} from '../../host/register.js';
import {readKitFile} from '../../parts/kit-files';
import {computedOnce} from '../../system/computed-once';

const FOLDER = 'harness/gradebook/marking/browser';

export const markingScript = computedOnce((): string => {
  const {buildSync} = require('esbuild') as typeof import('esbuild');
  const {outputFiles} = buildSync({
    absWorkingDir: root, entryPoints: [`${FOLDER}/main.ts`], bundle: true, minify: true,
    target: 'es2022', write: false, logLevel: 'silent',
  });
  return outputFiles[0]!.text;
});

/** A browser hashes a style after it has changed all line ends to \n. */
export const markingStyle =
  computedOnce((): string => readKitFile(`${FOLDER}/marking.css`).replaceAll('\r\n', '\n'));
