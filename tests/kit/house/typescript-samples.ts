/** Checks the values and type errors that a sample of docs/typescript.md shows in its comments. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import ts from 'typescript';
import {buildFolder} from '../../../harness/host/folders.js';
import {checkTypes} from '../../../harness/scenario/errors/type-check';
import type {TypeError} from '../../../harness/scenario/errors/type-check';
import {removeFolder} from '../../../harness/system/remove-folder.js';

export const IMPORT = /^import [^;]*;/gm;

/** Keeps each line at its number. */
export function asModule(sample: string): string {
  const imports = sample.match(IMPORT)?.join('') ?? '';
  return `${imports}export async function sample() {${sample.replace(IMPORT, '')}\n}`;
}

function withAssertions(sample: string): string {
  return sample.replace(IMPORT, '')
    .replace(/^.*\/\/ type error: .*$/gm, '')
    .replace(/^(.*); +\/\/ → (.*)$/gm, 'expect($1).to.deep.equal($2);')
    .replace(/^(.*); +\/\/ throws (\w+)$/gm, 'expect(() => $1).to.throw().property("name", "$2");');
}

export function errorsIn(textsByName: object): Promise<readonly TypeError[]> {
  fs.mkdirSync(buildFolder, {recursive: true});
  const folder = fs.mkdtempSync(path.join(buildFolder, 'samples-'));
  for (const [name, text] of Object.entries(textsByName)) {
    fs.writeFileSync(path.join(folder, `${name}.ts`), text);
  }
  return checkTypes({name: 'page', folder}).finally(() => removeFolder(folder));
}

export async function expectAsShown(sample: string, errors: readonly TypeError[]): Promise<void> {
  for (const [index, line] of sample.split('\n').entries()) {
    const found = errors.find(at => at.line === index + 1);
    const shown = /\/\/ type error: (.*)/.exec(line)?.[1];
    expect(found?.text ?? 'no error', line).to.include(shown ?? 'no error');
  }
  const code = withAssertions(sample);
  expect(code).to.not.match(/→|throws/);
  const script = ts.transpile(`return (async () => {${code}\n})();`, {
    target: ts.ScriptTarget.ES2023, alwaysStrict: true,
  });
  await new Function('expect', script)(expect);
}
