/**
 * The samples of docs/typescript.md do what their comments say, and natural code type-checks.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import ts from 'typescript';
import {buildFolder} from '../../../harness/host/folders.js';
import {listKitFiles, readKitFile} from '../../../harness/parts/kit-files';
import {checkTypes} from '../../../harness/scenario/type-check';
import type {TypeError} from '../../../harness/scenario/type-check';
import {removeFolder} from '../../../harness/system/remove-folder.js';

const IMPORT = /^import [^;]*;/gm;

const NATURAL_CODE = `import type {AppendEntriesResults, RaftServer} from '#raft';
export function refuse({state}: RaftServer): AppendEntriesResults {
  const prevLogIndex = state.nextIndex['S2'] - 1;
  return {term: 1, success: false, prevLogIndex, conflictTerm: state.log.termAt(prevLogIndex)};
}
export const timers: {election?: NodeJS.Timeout} = {election: undefined};
`;

/** Only the options of earlier releases accept this. */
const FORMER_CODE = `const records = [{term: 1}, {vote: 'S1'}];
export const saved: import('#raft').Json = records;
`;

const samples = readKitFile('docs/typescript.md').match(/(?<=^```ts\n)[^]*?(?=^```)/gm)!;

/** Keeps each line at its number. */
function asModule(sample: string) {
  const imports = sample.match(IMPORT)?.join('') ?? '';
  return `${imports}export async function sample() {${sample.replace(IMPORT, '')}}`;
}

function withAssertions(sample: string) {
  return sample.replace(IMPORT, '')
    .replace(/^.*\/\/ type error: .*$/gm, '')
    .replace(/^(.*); +\/\/ → (.*)$/gm, 'expect($1).to.deep.equal($2);')
    .replace(/^(.*); +\/\/ throws (\w+)$/gm, 'expect(() => $1).to.throw().property("name", "$2");');
}

function importedNames(file: string) {
  const imports = readKitFile(file).match(IMPORT)?.join() ?? '';
  return imports.match(/\w+(?=,|\s*\})/g) ?? [];
}

function errorsIn(textsByName: object) {
  fs.mkdirSync(buildFolder, {recursive: true});
  const folder = fs.mkdtempSync(path.join(buildFolder, 'samples-'));
  for (const [name, text] of Object.entries(textsByName)) {
    fs.writeFileSync(path.join(folder, `${name}.ts`), text);
  }
  return checkTypes({name: 'page', folder}).finally(() => removeFolder(folder));
}

describe('TypeScript for students', () => {
  let errors: readonly TypeError[];
  before(async () => {
    errors = await errorsIn({...samples.map(asModule), natural: NATURAL_CODE});
  });

  for (const [number, sample] of samples.entries()) {
    it(`sample ${number + 1} has the values and type errors that it shows`, async () => {
      for (const [index, line] of sample.split('\n').entries()) {
        const found = errors.find(at => at.file === `page/${number}.ts` && at.line === index + 1);
        const shown = /\/\/ type error: (.*)/.exec(line)?.[1];
        expect(found?.text ?? 'no error', line).to.include(shown ?? 'no error');
      }
      const code = withAssertions(sample);
      expect(code).to.not.match(/→|throws/);
      const script = ts.transpile(`return (async () => {${code}})();`, {
        target: ts.ScriptTarget.ES2023, alwaysStrict: true,
      });
      await new Function('expect', script)(expect);
    });
  }

  it('accepts the code that people from Java and Python write', () => {
    expect(errors.filter(({file}) => file === 'page/natural.ts')).to.deep.equal([]);
  });

  it('still accepts the code that earlier releases accepted', async () => {
    expect(await errorsIn({former: FORMER_CODE})).to.deep.equal([]);
  });

  it('has every import of the reference in the skeleton', () => {
    expect(importedNames('reference/election.ts')).to.include('observeTerm');
    for (const file of listKitFiles('reference').filter(name => name.endsWith('.ts'))) {
      const given = importedNames(file.replace('reference', 'skeleton'));
      expect(given, file).to.include.members(importedNames(file));
    }
  });
});
