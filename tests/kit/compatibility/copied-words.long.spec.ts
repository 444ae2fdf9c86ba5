/**
 * Instructors copy the kit's own tests, and write theirs with the same words.
 *
 * So every path that tests of an earlier release import is there today, with the names that were
 * imported, and each name takes what it took. `copied-tests.long.spec.ts` runs them.
 * Each file is checked twice: among the files of its release, and alone among today's.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../harness/host/register.js';
import {hexDigest} from '../../../harness/host/surroundings';
import {ENDINGS, namesImportedByText} from '../../../harness/parts/imports';
import {filesBelow} from './archive';
import {RELEASES} from './fixtures';
import {
  addMutants, addTodaysTests, kitCopy, replaceTests, writeFormerPaths,
} from './kit-with-tests';
import {typeErrorsIn} from './type-errors';

interface Source {
  readonly digest: string;
  /** Only files of the same copy count, because all copies share the harness. */
  readonly imported: readonly string[];
}

/** This folder has today's tests. Beside them are the released ones, as in `log.86a432e.ts`. */
const MIXED = 'tests-today';

/** Two types have become wider, and later releases rely on that. These helpers still run. */
const HARMLESS = [
  // It only passes a hint's `functions` on.
  /d-missed-alarm\.94adf01a\.ts.*TS2322.*\s+Types of property 'functions' are/,
  // It reads back a string that it has put into the finding itself.
  /d-driver-record\.94adf01a\.ts\(242,.*'replace' does not exist on type 'Observation'/,
];

describe('copied tests', () => {
  let kit = '';
  let errors: readonly string[] = [];
  before(async () => {
    kit = kitCopy('all');
    for (const release of RELEASES) await addCopy(kit, release);
    writeConfig(kit, [...listDistinctFiles(kit), ...addMixedCopy(kit)]);
    errors = typeErrorsIn(kit).filter(error => !HARMLESS.some(known => known.test(error)));
  });
  after(() => fs.rmSync(kit, {recursive: true, force: true}));

  for (const release of RELEASES) {
    it(`of ${release} fit today's harness, with their own helpers and mutants`, () => {
      expect(filesBelow(path.join(kit, folderFor(release)))).to.have.length.above(100);
      expectNoErrors(errors.filter(error => error.includes(folderFor(release))));
    });

    it(`of ${release} fit today's helpers, and so do their direct tests and helpers`, () => {
      expectNoErrors(errors.filter(error => error.includes(`.${release}.ts`)));
    });
  }

  it('cause no error in today\'s files', () => {
    expectNoErrors(errors.filter(error => !RELEASES.some(release => error.includes(release))));
  });
});

/** All copies lie beside one harness, so that the checker reads it only once. */
function folderFor(release: string): string {
  return `tests-${release}`;
}

/** Mocha shows no difference between very long lists. */
function expectNoErrors(errors: readonly string[]): void {
  expect(errors.slice(0, 20), `${errors.length} type errors`).to.deep.equal([]);
}

async function addCopy(kit: string, release: string): Promise<void> {
  await replaceTests(release, kit);
  await addMutants(release, kit);
  fs.renameSync(path.join(kit, 'tests'), path.join(kit, folderFor(release)));
}

/** Writes each version of a released file once, and returns the paths. Nothing imports them. */
function addMixedCopy(kit: string): readonly string[] {
  addTodaysTests(path.join(kit, MIXED));
  const copiesByVersion = new Map<string, string>();
  for (const release of RELEASES) {
    const folder = path.join(kit, folderFor(release));
    for (const file of filesBelow(folder)) {
      // The mutants have today's helpers already.
      if (!file.endsWith('.ts') || file.startsWith('kit/')) continue;
      const original = path.join(folder, file);
      const version = hexDigest('sha1', [file, fs.readFileSync(original)]);
      if (copiesByVersion.has(version)) continue;
      const copy = path.join(kit, MIXED, file.replace(/ts$/, `${release}.ts`));
      fs.cpSync(original, copy);
      copiesByVersion.set(version, copy);
    }
  }
  return [...copiesByVersion.values()];
}

function writeConfig(kit: string, files: readonly string[]): void {
  const former = writeFormerPaths(kit);
  for (const folder of [MIXED, ...RELEASES.map(folderFor)]) {
    fs.symlinkSync(path.join(former, 'tests'), path.join(former, folder), 'junction');
  }
  fs.writeFileSync(path.join(kit, 'tsconfig.json'), JSON.stringify({
    extends: path.join(root, 'tsconfig.reference.json'),
    compilerOptions: {
      rootDir: root,
      rootDirs: [kit, former],
      typeRoots: [path.join(root, 'node_modules/@types')],
    },
    files,
    include: [],
  }));
}

/** Equal files that import equal files have the same errors, so only the oldest is checked. */
function listDistinctFiles(kit: string): readonly string[] {
  const filesByKey = new Map<string, string>();
  for (const folder of RELEASES.map(folderFor)) {
    const sources = readSources(path.join(kit, folder));
    for (const file of sources.keys()) {
      if (!file.endsWith('.ts') || file.split('/')[1] === 'variants') continue;
      const key = keyWithImports(file, sources);
      if (!filesByKey.has(key)) filesByKey.set(key, `${folder}/${file}`);
    }
  }
  return [...filesByKey.values()];
}

function readSources(folder: string): ReadonlyMap<string, Source> {
  const files = new Set(filesBelow(folder));
  const sources = new Map<string, Source>();
  for (const file of files) {
    const text = fs.readFileSync(path.join(folder, file), 'utf8');
    const imported = namesImportedByText(text)
      .map(({specifier}) => path.posix.join(file, '..', specifier))
      .flatMap(place => ENDINGS.map(ending => place + ending))
      .filter(candidate => files.has(candidate));
    sources.set(file, {digest: hexDigest('sha1', [file, text]), imported});
  }
  return sources;
}

function keyWithImports(entry: string, sources: ReadonlyMap<string, Source>): string {
  const reached = new Set([sources.get(entry)!]);
  // The loop also visits the sources that it adds.
  for (const {imported} of reached) {
    for (const file of imported) reached.add(sources.get(file)!);
  }
  return Array.from(reached, ({digest}) => digest).join();
}
