/**
 * The script of a page that is one file.
 *
 * Read next: file-player.js; file-page.ts, which puts it into the page.
 */
'use strict';
const {FilePlayer} = require('./file-player');

void new FilePlayer().start();
