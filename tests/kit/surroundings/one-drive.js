/**
 * Makes every listing call its entries links, as Windows can for all that OneDrive has synced.
 *
 * `lstat` still tells the truth. Load this file with `node --require`.
 * Read next: machine.ts.
 */
'use strict';
const {Dirent} = require('node:fs');

Object.assign(Dirent.prototype, {
  isFile: () => false, isDirectory: () => false, isSymbolicLink: () => true,
});
