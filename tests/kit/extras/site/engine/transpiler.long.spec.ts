/** The worker's part of TypeScript compiles like the whole package. */
import {expect} from 'chai';
import esbuild from 'esbuild';
import fs from 'node:fs';
import ts from 'typescript';
import {compilerOptions} from '../../../../../harness/host/compiler.js';
import {listKitFiles, readKitFile} from '../../../../../harness/parts/kit-files';
import {
  TYPESCRIPT, bundleTranspiler,
} from '../../../../../harness/extras/site/engine/bundle-typescript';
import type {Transpiler} from '../../../../../harness/extras/site/engine/bundle-typescript';
import {bySize} from '../../../full-size';

function transpile(compiler: Transpiler, source: string): object {
  const {options} = compiler.convertCompilerOptionsFromJson(compilerOptions, '/');
  const {diagnostics = [], ...output} =
    compiler.transpileModule(source, {compilerOptions: options, reportDiagnostics: true});
  return {...output, errors: diagnostics.map(({start, messageText}) => [start, messageText])};
}

describe('the worker\'s transpiler', () => {
  it('refers to nothing that was left out', () => {
    const source = fs.readFileSync(TYPESCRIPT, 'utf8');
    const names = source.match(/(?<=^(?:var|function\*?) )\w+/gm)!;
    expect(names).to.include('createLanguageService');
    // This replaces only the names that the script does not declare.
    const define = Object.fromEntries(names.map(name => [name, `$lost_${name}`]));
    const {code} = esbuild.transformSync(bundleTranspiler(), {define});
    expect([...new Set(code.match(/\$lost_\w+/g))]).to.deep.equal([]);
  });

  it('gives the same code, map and errors, also for half a file', () => {
    const module = {exports: {} as Transpiler};
    Reflect.apply(new Function('module', bundleTranspiler()), undefined, [module]);
    const files = listKitFiles(bySize({usual: 'reference/warm-up', full: 'reference'}));
    for (const file of files.filter(name => name.endsWith('.ts'))) {
      const text = readKitFile(file);
      for (const source of [text, text.slice(0, text.length / 2)]) {
        expect(transpile(module.exports, source), file).to.deep.equal(transpile(ts, source));
      }
    }
  });
});
