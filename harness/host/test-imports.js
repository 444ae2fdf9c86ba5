/**
 * Finds a name that a test imports and uses, but that its helper does not export.
 *
 * Such a name is undefined, so the test may fail correct code. It may also do no harm, so nothing
 * is refused here. A student's files and their exports are never looked at.
 * Read next: scenario/errors/test-control.ts, which asks after a failure.
 */
'use strict';
const Module = require('node:module');
const path = require('node:path');
const {compile, root} = require('./register.js');

/** Both compilers make a variable for each import, and each use becomes a member of it. */
const IMPORT = /(?:\b(?:const|var) (\S+) = (?:__import\w+\()?)?\brequire\(["']([^"']+)["']\)/g;
const MEMBER = /(?<![\w$])([\w$]+)\.([\p{ID_Continue}$]+)/gu;

/**
 * Searches a test's file, which has been loaded, and all its helpers.
 * @param {string} testFile
 * @param {(file: string) => string | undefined} nameTestCode is undefined for any other code.
 * @returns {string | undefined} a clause that names the file, the name and the import.
 */
function findMissingName(testFile, nameTestCode) {
  const files = new Set([testFile]);
  for (const file of files) {
    const code = compile(file).replace(/^\/\/# sourceMappingURL=.*/m, '');
    const members = [...code.matchAll(MEMBER)];
    for (const [, variable, specifier = ''] of code.matchAll(IMPORT)) {
      const helper = findLoaded(specifier, file);
      if (!helper?.filename.endsWith('.ts')) continue;
      if (nameTestCode(helper.filename) !== undefined) files.add(helper.filename);
      else if (!helper.filename.startsWith(path.join(root, 'harness', path.sep))) continue;
      for (const [member, owner, name = ''] of members) {
        if (owner !== variable || hasExport(helper.exports, name)) continue;
        if (!isUsed(member, code)) continue;
        return `${nameTestCode(file)} imports ${name}, which '${specifier}' does not export`;
      }
    }
  }
  return undefined;
}

/**
 * @param {string} specifier
 * @param {string} importer
 * @returns {NodeJS.Module | undefined}
 */
function findLoaded(specifier, importer) {
  try {
    return require.cache[Module.createRequire(importer).resolve(specifier)];
  } catch {
    return undefined;
  }
}

/**
 * A name that a file only passes on has a getter. So has a removed value, and its getter throws.
 * @param {Record<string, unknown>} exported
 * @param {string} name
 * @returns {boolean}
 */
function hasExport(exported, name) {
  try {
    return exported[name] !== undefined ||
      Object.getOwnPropertyDescriptor(exported, name)?.writable === true;
  } catch {
    return false;
  }
}

/**
 * Comments, strings and re-exports are no uses. Nor is any use of a name that `typeof` probes.
 * @param {string} member such as 'b_1.a'.
 * @param {string} code
 * @returns {boolean}
 */
function isUsed(member, code) {
  const program = require('acorn').parse(code, {ecmaVersion: 'latest'});
  let isRead = false;
  let isProbed = false;
  require('acorn-walk').ancestor(program, {
    MemberExpression({start, end}, _state, ancestors) {
      if (code.slice(start, end) !== member) return;
      isRead ||= !code.startsWith('Object.defineProperty(exports,', ancestors[1]?.start);
      isProbed ||= code.endsWith('typeof ', start);
    },
  });
  return isRead && !isProbed;
}

module.exports = {findMissingName};
