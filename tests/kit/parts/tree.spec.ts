/** The specs lie where their sources do, and the folders import each other in one direction. */
import {expect} from 'chai';
import path from 'node:path';
import {importedFiles} from '../../../harness/parts/imports';
import {liesIn, listKitFiles, listSubfolders} from '../../../harness/parts/kit-files';
import {existing} from '../kit-paths';
import {isOfOwnLab, ownLabs} from '../shipped-labs';

/** These folders ship with the kit or cut across it, so the harness has no twin of them. */
const WITHOUT_TWIN = [
  'alternatives', 'attacks', 'chapters', 'compatibility', 'freedoms', 'house', 'install', 'mutants',
  'surroundings',
].map(folder => `tests/kit/${folder}`);

function stemOf(file: string): string {
  return path.posix.basename(file).split('.')[0]!;
}

function twinOf(place: string): string {
  return place.replace(/^harness\//, 'tests/kit/');
}

/** An instructor may keep the specs of her lab in any folder that has its name. */
function isSpecOfOwnLab(place: string): boolean {
  const folders = place.split('/');
  return ownLabs().some(({name, elective = name}) => folders.includes(elective));
}

/** Lists the files that import from a folder, although they lie outside it. */
function importersOf(folder: string, among: readonly string[]): readonly string[] {
  existing(folder);
  return existing(...among).flatMap(listKitFiles)
    .filter(file => !liesIn(file, folder) && !isOfOwnLab(file))
    .filter(file => importedFiles(file, {withTypes: true}).some(to => liesIn(to, folder)));
}

describe('the kit\'s specs', () => {
  it('lie in the folders that the harness has, or in one that cuts across it', () => {
    const known = [...listSubfolders('harness').map(twinOf), ...existing(...WITHOUT_TWIN)];
    // Git leaves empty folders behind.
    const others = listSubfolders('tests/kit')
      .filter(folder => !known.includes(folder) && !isSpecOfOwnLab(folder))
      .filter(folder => listKitFiles(folder).length > 0);
    expect(others, 'see tests/kit/README.md').to.deep.equal([]);
  });

  it('lie at the path of the source whose name they have', () => {
    const named = listKitFiles('tests/kit')
      .filter(file => file.endsWith('.spec.ts') && !WITHOUT_TWIN.some(top => liesIn(file, top)))
      .filter(spec => !isSpecOfOwnLab(spec))
      .map(spec => ({
        spec,
        folders: importedFiles(spec, {withTypes: true})
          .filter(file => liesIn(file, 'harness') && stemOf(file) === stemOf(spec))
          .map(file => path.posix.dirname(twinOf(file))),
      }))
      .filter(({folders}) => folders.length > 0);
    expect(named.map(({spec}) => spec)).to.include('tests/kit/parts/all-parts.spec.ts');
    const misplaced =
      named.filter(({spec, folders}) => !folders.includes(path.posix.dirname(spec)));
    expect(misplaced.map(({spec, folders}) => `${spec} belongs in ${folders[0]}`))
      .to.deep.equal([]);
  });
});

// The parts' layers order the folders within a part. These rules reach across parts.
describe('the harness\'s folders', () => {
  it('leave extras/ to the tools, and to the command of lab 10', () => {
    const others = listSubfolders('harness').filter(folder => folder !== 'harness/tools');
    expect(importersOf('harness/extras', [...others, 'labs']))
      .to.deep.equal(['labs/10-mapreduce/lab.ts']);
  });

  it('keep feedback/ below runner/, with the diagnosis', () => {
    expect(importersOf('harness/runner', ['harness/feedback'])).to.deep.equal([]);
  });
});
