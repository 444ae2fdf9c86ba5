/**
 * Turns TypeScript into minified JavaScript whose local, top-level and private names say nothing.
 *
 * Loading this file loads a compiler and a minifier, which takes about a second.
 * Read next: private-names.ts; sealed-build.ts, which caches the results.
 */
import {minify_sync} from 'terser';
import ts from 'typescript';
import {PrivateNames} from './private-names';

/** @param texts contents by absolute path. The builds come in the same order. */
export function minifyTogether(texts: ReadonlyMap<string, string>): readonly string[] {
  const names = new PrivateNames(texts);
  return [...texts.keys()].map(file => mangled(withoutTypes(names.without(file))));
}

function withoutTypes(text: string): string {
  return ts.transpileModule(text, {
    compilerOptions: {
      target: ts.ScriptTarget.ES2023, module: ts.ModuleKind.ESNext, removeComments: true,
    },
  }).outputText;
}

function mangled(code: string): string {
  const {code: text} = minify_sync(code, {
    module: true, ecma: 2020, sourceMap: false,
    // Twice, since what the first pass inlines leaves more to inline.
    compress: {passes: 2}, mangle: {toplevel: true},
    format: {comments: false, ascii_only: true},
  });
  if (text === undefined) throw new Error('terser gave no code');
  return `${text}\n`;
}
