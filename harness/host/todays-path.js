/**
 * Looks up in former-paths.json where a file of an earlier release is today.
 *
 * Read next: former-paths.js.
 */
'use strict';

/** @type {Readonly<Record<string, string>>} */
const PATHS_BY_FORMER_PATH = require('./former-paths.json');

/**
 * Returns undefined if neither the file nor a folder above it has moved.
 * @param {string} formerPath from the kit's root, with or without `.ts`.
 * @returns {string | undefined} a script's path comes without its ending.
 */
function todaysPath(formerPath) {
  const names = formerPath.replace(/\.[jt]s$/, '').split('/');
  for (let length = names.length; length > 0; length--) {
    const start = names.slice(0, length).join('/');
    if (!Object.hasOwn(PATHS_BY_FORMER_PATH, start)) continue;
    return [PATHS_BY_FORMER_PATH[start], ...names.slice(length)].join('/');
  }
  return PATHS_BY_FORMER_PATH[`${formerPath}/index`];
}

module.exports = {todaysPath};
