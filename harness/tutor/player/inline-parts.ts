/**
 * The texts that a page embeds to get the kit's look and its player.
 *
 * Read next: page/graded-player.ts; gradebook/reports/html/page.ts; extras/site/page-frame.ts.
 */
import {root} from '../../host/register.js';
import {readKitFile} from '../../parts/kit-files';
import {computedOnce} from '../../system/computed-once';

const PAGE_FOLDER = 'harness/tutor/player/page';

/** This styles the type, the controls and the header. */
export const frameStyle = computedOnce(() => readStyle('frame.css') + readStyle('header.css'));

export function stageStyle(): string {
  return readStyle('style.css');
}

/** This script plays the recordings of a graded page. */
export const playerScript = computedOnce(() => {
  // Many commands write no page with a player, so they do not load the bundler.
  const {buildSync} = require('esbuild') as typeof import('esbuild');
  const {outputFiles} = buildSync({
    absWorkingDir: root, entryPoints: [`${PAGE_FOLDER}/graded-player.ts`], bundle: true,
    minify: true, target: 'es2022', write: false, logLevel: 'silent', loader: {'.css': 'text'},
  });
  return withUnixLineEnds(outputFiles[0]!.text);
});

function readStyle(name: string): string {
  return withUnixLineEnds(readKitFile(`${PAGE_FOLDER}/${name}`));
}

/** A browser hashes a style or a script after it has changed all line ends to \n. */
function withUnixLineEnds(text: string): string {
  return text.replaceAll('\r\n', '\n');
}
