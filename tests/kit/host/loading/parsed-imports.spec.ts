/** Only real imports tie a student's files together. */
import {expect} from 'chai';
import {followImports} from '../../../../harness/scenario/own-imports';
import {parseImports} from '../../../../harness/host/loading/parsed-imports';
import {listTodos} from '../../../../harness/host/loading/parsed-source';
import {pathsImportedBy} from '../../../../harness/runner/submission/intake/imported-names';

const OTHER_FILES = ['terms.ts', 'tools.ts'];

/** A placeholder provides the given exports of terms.ts, such as observeTerm. */
function filesReachedBy(text: string): readonly string[] {
  const read = (file: string): string => (file === 'log.ts' ? text : '');
  const files = {paths: ['log.ts', ...OTHER_FILES], read};
  return [...followImports(['log.ts'], files, file => file === 'terms.ts')].slice(1);
}

function itReaches(expected: readonly string[], texts: readonly string[]): void {
  for (const text of texts) {
    it(JSON.stringify(text), () => {
      expect(filesReachedBy(text)).to.deep.equal(expected);
    });
  }
}

describe('the imports of a student\'s file', () => {
  describe('reach no other file in', () => itReaches([], [
    '// Both callers require (at least) one entry.',
    '/** We import (and check) it. {@link require} */ function f() {}',
    '// import {a} from "#solution/tools";',
    '/*\nimport {a} from "#solution/tools";\n*/',
    'throw new Error(`terms require (${a}) from "#solution/tools"`);',
    'const half = size! / 2; const pattern = /require(d)?/;',
    'console.log("#solution/tools");',
    'class Log { require(index: number) { this.require(index); } import(a: 1) {} }',
    'function require(holds: boolean) {} function f() { require(1 > 0); }',
    'function f({require}: Checks) { require(1 > 0); }',
    'if (typeof require === "function" && require.main === module) demo();',
    'import {observeTerm /* , mine */} from "#solution/terms";',
    'import {\n  observeTerm, // see {this}\n  type Mine,\n} from "#solution/terms";',
    'import * as terms from "#solution/terms"; terms.observeTerm(a.terms); // all terms',
    'import * as terms from "#solution/terms"; let a: terms.Mine = terms => f(terms);',
    'import type A from "#solution/tools"; export type * from "#solution/tools";',
    'let a: typeof import("#solution/tools");',
    'function broken( { // we require (a) and (b)',
  ]));

  describe('reach a helper in', () => itReaches(['tools.ts'], [
    'import /* all */ "#solution/tools";',
    'export * as tools from "#solution/tools";',
    'import tools = require("#solution/tools");',
    'const tools = require(/* lazily */ `#solution/tools`,);',
    'declare const require: Loader; require("#solution/tools");',
    'function f(require: 1) {} require("#solution/tools");',
    'const url = "a://b/*"; import {a} from "#solution/tools";',
    'function broken() { if (\n}\nimport {a} from "#solution/tools";',
    '\uFEFFimport {a b} from "#solution/tools";',
  ]));

  describe('reach a replaced file for the student\'s own export in', () => itReaches(['terms.ts'], [
    'import {mine as observeTerm} from "#solution/terms";',
    'import mine, {observeTerm} from "#solution/terms";',
    'export {mine, type A} from "#solution/terms";',
    'import * as terms from "#solution/terms"; a = 2\n  * terms.mine;',
    'import * as terms from "#solution/terms"; f({terms});',
    'import * as terms from "#solution/terms"; export {terms};',
    'import * as terms from "#solution/terms"; import mine = terms.mine;',
    'import * as terms from "#solution/terms"; for (const terms of a) {} terms.mine();',
  ]));

  describe('reach every file in', () => itReaches(OTHER_FILES, [
    'require("#solution/" + name);',
    'import(`#solution/${name}`);',
    'const load = require; load(name);',
  ]));

  it('include types and relative paths when files get their names back', () => {
    const text = 'import type {A} from "../kinds.js"; // not "./old"\nlet b: import("./b").B;';
    expect(pathsImportedBy('shards/lock.ts', Buffer.from(text)))
      .to.deep.equal(['kinds.ts', 'shards/b.ts']);
  });

  it('may be any if the parser would overflow its stack or backtrack for ever', () => {
    for (const text of ['['.repeat(100_000), `a = ${'async <T>(b = f<(c = '.repeat(60)}`]) {
      expect(parseImports(text).mayImportAnything).to.equal(true);
    }
  });
});

describe('the unwritten functions of a student\'s file', () => {
  it('leave out a todo that was turned into a comment', () => {
    const text = `function a() { /* todo(5, 'a') */ }
      class B { b() { return todo(5, "B.b"); } } // todo(5, 'c')
      todo(5, 'd');`;
    expect(listTodos(text)).to.deep.equal(['B.b', 'd']);
  });
});
