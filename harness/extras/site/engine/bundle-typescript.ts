/**
 * Makes two scripts from the TypeScript package that the command line compiles with.
 *
 * Promises: no function of the package is changed. The transpiler only lacks those that it never
 * calls.
 * Read next: worker-scripts.ts; ../page/type-worker.ts.
 */
import esbuild from 'esbuild';
import assert from 'node:assert';
import fs from 'node:fs';
import type TypeScript from 'typescript';
import {cachedOnDisk} from '../../../host/register.js';
import {PARSER_NAMES} from '../../../host/loading/parsed-source';

export const TYPESCRIPT = require.resolve('typescript');

const USED_NAMES = [
  'convertCompilerOptionsFromJson', 'formatDiagnostics', 'transpileModule', ...PARSER_NAMES,
] as const;

export type Transpiler = Pick<typeof TypeScript, (typeof USED_NAMES)[number]>;

/** The package is one scope, in which a comment names each of its source files. */
const SOURCE_START = /^(?=\/\/ src\/)/m;
/** The other files serve editors. They register themselves, so tree shaking would keep them. */
const USED_SOURCE = /^\/\/ src\/(compiler\/|services\/(services|transpile|utilities)\.ts)/;
/** This statement gives syntax nodes their methods for editors. `tsc` does without it too. */
const EDITOR_NODES = 'setObjectAllocator(getServicesObjectAllocator());';
const STRICT = '"use strict";';

/** The script defines the global `ts`. */
export function bundleCompiler(): string {
  return minify(fs.readFileSync(TYPESCRIPT, 'utf8'), {});
}

/** The script is a CommonJS module that exports a `Transpiler`. */
export function bundleTranspiler(): string {
  const [head = '', ...sources] = fs.readFileSync(TYPESCRIPT, 'utf8').split(SOURCE_START);
  assert(sources.length > 0 && head.includes(STRICT), 'TypeScript\'s package has a new layout');
  const helpers = head.slice(head.indexOf(STRICT));
  const used = sources.filter(source => USED_SOURCE.test(source));
  const source = `${helpers}${used.join('')}module.exports = {${USED_NAMES.join()}};`;
  return minify(source.replace(EDITOR_NODES, ''), {format: 'cjs', treeShaking: true});
}

function minify(source: string, options: esbuild.TransformOptions): string {
  const inputs = ['minified', esbuild.version, JSON.stringify(options), source];
  return cachedOnDisk(inputs, () => esbuild.transformSync(source, {...options, minify: true}).code);
}
