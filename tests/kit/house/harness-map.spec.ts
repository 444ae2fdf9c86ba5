/**
 * The map in harness/README.md has every folder, in the order of their imports.
 *
 * Read next: ../parts/parts.spec.ts, which checks that page's table of parts.
 */
import {expect} from 'chai';
import {importedFiles} from '../../../harness/parts/imports';
import {
  isScript, liesIn, listKitFiles, listSubfolders, readKitFile,
} from '../../../harness/parts/kit-files';

/** The page lists these under "Imports against the order", as pairs of importer and imported. */
const EXCEPTIONS = [
  ['harness/system', 'harness/host'],
  ['harness/parts', 'harness/host'],
  ['harness/protocols', 'harness/scenario'],
  ['harness/protocols/global-snapshots', 'harness/feedback'],
  ['harness/protocols/global-snapshots', 'harness/cli'],
  ['harness/linearizability/kv-model.ts', 'harness/raft'],
] as const;

const FOLDER_CELL = /^\|[^|]*\| \[?`([\w-]+)\/`/gm;

describe('the map of the harness', () => {
  const map = readKitFile('harness/README.md').split('\n\n')
    .find(block => block.startsWith('| group |')) ?? '';
  const folders = [...map.matchAll(FOLDER_CELL)].map(([, name]) => `harness/${name}`);

  it('has one row for each folder', () => {
    expect(folders).to.have.members([...listSubfolders('harness')]);
  });

  it('has the folders in the order of their imports, with exactly the listed exceptions', () => {
    const used = new Set<unknown>();
    const unlisted: string[] = [];
    for (const [row, folder] of folders.entries()) {
      const later = folders.slice(row + 1);
      for (const file of listKitFiles(folder).filter(isScript)) {
        for (const imported of importedFiles(file, {withTypes: true})) {
          if (!later.some(other => liesIn(imported, other))) continue;
          const exception =
            EXCEPTIONS.find(([from, to]) => liesIn(file, from) && liesIn(imported, to));
          if (exception === undefined) unlisted.push(`${file} imports ${imported}`);
          else used.add(exception);
        }
      }
    }
    expect(unlisted).to.deep.equal([]);
    expect(EXCEPTIONS.filter(exception => !used.has(exception)), 'unused').to.deep.equal([]);
  });
});
