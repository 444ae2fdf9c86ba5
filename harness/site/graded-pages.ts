/**
 * Lends the site's look and its player to the pages that grading writes.
 *
 * Read next: instructor/reports/html/site-parts.ts, which declares the interface;
 * page/player/graded-player.ts.
 */
import {root} from '../host/register.js';
import type {SiteParts} from '../instructor/reports/html/site-parts';
import {readKitFile} from '../parts/kit-files';

const PAGE_FOLDER = 'harness/site/page';

export const siteParts: SiteParts = {
  frameStyle: () => ['frame.css', 'header.css']
    .map(name => readKitFile(`${PAGE_FOLDER}/${name}`)).join(''),

  playerScript() {
    // Many commands write no page with a player, so they do not load the bundler.
    const {buildSync} = require('esbuild') as typeof import('esbuild');
    const {outputFiles} = buildSync({
      absWorkingDir: root, entryPoints: [`${PAGE_FOLDER}/player/graded-player.ts`], bundle: true,
      minify: true, target: 'es2022', write: false, logLevel: 'silent', loader: {'.css': 'text'},
    });
    return outputFiles[0]!.text;
  },
};
