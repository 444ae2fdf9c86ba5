/** A relative import of the harness leads to the file that the type checker reads. */
import {expect} from 'chai';
import {createRequire} from 'node:module';
import path from 'node:path';
import {root} from '../../../harness/host/register.js';
import {importedNames, resolveImport} from '../../../harness/parts/imports';
import {listKitFiles, toKitPath} from '../../../harness/parts/kit-files';

function findLoaded(specifier: string, importer: string): string {
  return toKitPath(createRequire(path.join(root, importer)).resolve(specifier));
}

describe('the file that an import in the harness loads', () => {
  it('is the one that the kit\'s digests cover', () => {
    const imports = listKitFiles('harness').flatMap(importer => importedNames(importer)
      .filter(({specifier, isTypeOnly}) => specifier.startsWith('.') && !isTypeOnly)
      .map(({specifier}) => ({specifier, importer, file: resolveImport(specifier, importer)}))
      .filter(({file}) => file !== undefined));
    expect(imports).to.have.length.above(1_000);
    expect(imports.filter(({specifier, importer, file}) =>
      findLoaded(specifier, importer) !== file)).to.deep.equal([]);
  });

  it('is the .ts file of a pair, unless the import has the ending .js', () => {
    const importer = 'harness/host/process/process-host.ts';
    expect(findLoaded('./process-guest',
      importer)).to.equal('harness/host/process/process-guest.ts');
    expect(findLoaded('./process-guest.js',
      importer)).to.equal('harness/host/process/process-guest.js');
  });
});
