/**
 * Decides which spec files a changed file can affect, by the parts' declarations.
 *
 * A part's file affects the specs of that part, of the parts that need it, and of the makers'
 * tools, which test the whole kit. Any file affects the specs that load it by imports. A file that
 * belongs to no part affects every spec, except for a page of the manual and a file of the kit's
 * own tests.
 * Read next: declared-links.ts; ../../parts/declaration.ts.
 */
import path from 'node:path';
import {root} from '../../host/register.js';
import {allParts, findOwner, neededParts} from '../../parts/all-parts';
import type {KitPath, Part} from '../../parts/declaration';
import {importedNames, listCandidateFiles} from '../../parts/imports';
import {liesIn, listKitFiles} from '../../parts/kit-files';
import {testedPart} from '../../runner/spec-choice';
import {allLabs} from '../../scenario/labs';
import {KIT_TESTS, isManualPage, isReadBy, placesOf} from './declared-links';

export interface Effect {
  readonly specs: readonly KitPath[];
  /** The reason, as the end of a sentence about these specs. */
  readonly why: string;
}

export class AffectedSpecs {
  private readonly importersByFile = indexImporters();

  constructor(private readonly specs: readonly KitPath[]) {}

  /** @param file may be gone. */
  by(file: KitPath): Effect {
    const users = this.withImporters(file);
    const choose = (why: string, isChosen = (_spec: KitPath): boolean => false): Effect => ({
      why,
      specs: this.specs.filter(spec => users.has(spec) || isReadBy(file, spec) || isChosen(spec)),
    });
    const isOfKitTests = liesIn(file, KIT_TESTS);
    if (isOfKitTests && /\.(spec|test)\.ts$/.test(file)) return choose('it is a spec');
    if (isManualPage(file)) return choose('they check the manual');
    if (/\/(part|lab)\.ts$/.test(file)) return choose('it declares a part or a lab', () => true);
    const part = findPart(file);
    if (part !== undefined && isOfKitTests) return choose('any spec may load it', () => true);
    if (part !== undefined) {
      return choose(`it belongs to the part ${part.name}`, spec => mayTest(spec, part));
    }
    if (!isOfKitTests) return choose('it belongs to no single part', () => true);
    if (this.specs.some(spec => users.has(spec))) return choose('they import it');
    const folder = this.findFolderWithSpecs(file);
    return choose(`no spec imports it, so all of ${folder}/ counts`, spec => liesIn(spec, folder));
  }

  private withImporters(file: KitPath): ReadonlySet<KitPath> {
    const files = new Set([file]);
    // Iterating over a set also visits the items that are added meanwhile.
    for (const imported of files) {
      for (const importer of this.importersByFile.get(imported) ?? []) files.add(importer);
    }
    return files;
  }

  private findFolderWithSpecs(place: KitPath): KitPath {
    const folder = path.posix.dirname(place);
    const isFound = folder === KIT_TESTS || this.specs.some(spec => liesIn(spec, folder));
    return isFound ? folder : this.findFolderWithSpecs(folder);
  }
}

/** Indexes the importers by each file that an import may mean, so a deleted file has them too. */
function indexImporters(): ReadonlyMap<KitPath, readonly KitPath[]> {
  const importersByFile = new Map<KitPath, KitPath[]>();
  for (const importer of ['harness', 'tests'].flatMap(listKitFiles)) {
    for (const {specifier} of importedNames(importer).filter(name => !name.isTypeOnly)) {
      for (const file of listCandidateFiles(path.posix.join(importer, '..', specifier))) {
        importersByFile.set(file, [...importersByFile.get(file) ?? [], importer]);
      }
    }
  }
  return importersByFile;
}

/** An elective's part also has its lab's tests and solutions. */
function findPart(file: KitPath): Part | undefined {
  const elective = allLabs().find(lab => placesOf(lab).some(place => liesIn(file, place)));
  return findOwner(file)?.part ?? allParts().find(({name}) => name === elective?.name);
}

function mayTest(spec: KitPath, part: Part): boolean {
  const tested = liesIn(spec, KIT_TESTS)
    ? testedPart(path.join(root, spec))
    : findPart(spec) ?? allParts().find(({name}) => name === 'labs');
  if (tested === undefined || tested.audience === 'makers') return true;
  return tested === part || neededParts(tested).includes(part);
}
