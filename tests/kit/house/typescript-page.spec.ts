/**
 * The samples of docs/typescript.md do what their comments say, and natural code type-checks.
 */
import {expect} from 'chai';
import {listKitFiles, readKitFile} from '../../../harness/parts/kit-files';
import type {TypeError} from '../../../harness/scenario/errors/type-check';
import {IMPORT, asModule, errorsIn, expectAsShown} from './typescript-samples';

const NATURAL_CODE = `import type {AppendEntriesResults, RaftServer} from '#raft';
export function refuse({state}: RaftServer): AppendEntriesResults {
  const prevLogIndex = state.nextIndex['S2'] - 1;
  return {term: 1, success: false, prevLogIndex, conflictTerm: state.log.termAt(prevLogIndex)};
}
export const timers: {election?: NodeJS.Timeout} = {election: undefined};
`;

const samples = readKitFile('docs/typescript.md').match(/(?<=^```ts\n)[^]*?(?=^```)/gm)!;

function importedNames(file: string) {
  const imports = readKitFile(file).match(IMPORT)?.join() ?? '';
  return imports.match(/\w+(?=,|\s*\})/g) ?? [];
}

describe('TypeScript for students', () => {
  let errors: readonly TypeError[];
  before(async () => {
    errors = await errorsIn({...samples.map(asModule), natural: NATURAL_CODE});
  });

  for (const [number, sample] of samples.entries()) {
    it(`sample ${number + 1} has the values and type errors that it shows`, async () => {
      await expectAsShown(sample, errors.filter(({file}) => file === `page/${number}.ts`));
    });
  }

  it('accepts the code that people from Java and Python write', () => {
    expect(errors.filter(({file}) => file === 'page/natural.ts')).to.deep.equal([]);
  });

  it('has every import of the reference in the skeleton', () => {
    expect(importedNames('reference/election.ts')).to.include('observeTerm');
    for (const file of listKitFiles('reference').filter(name => name.endsWith('.ts'))) {
      const given = importedNames(file.replace('reference', 'skeleton'));
      expect(given, file).to.include.members(importedNames(file));
    }
  });
});
