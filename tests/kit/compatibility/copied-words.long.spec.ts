/**
 * Instructors copy the kit's own tests, and write theirs with the same words.
 *
 * So every path that tests of an earlier release import is there today, with the names that were
 * imported, and each name takes what it took. `copied-tests.long.spec.ts` runs them.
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
  addMutants, kitCopy, replaceTests, useTodaysHelpers, writeFormerPaths,
} from './kit-with-tests';
import {typeErrorsIn} from './type-errors';

interface Source {
  readonly digest: string;
  /** Only files of the same copy count, because all copies share the harness. */
  readonly imported: readonly string[];
}

const LAYOUTS = [
  {beside: false, helpers: 'their own helpers and mutants'},
  {beside: true, helpers: 'today\'s helpers beside them'},
];

/** All copies lie beside one harness, so that the checker reads it only once. */
const COPIES = RELEASES.flatMap(release => LAYOUTS.map(layout => (
  {...layout, release, folder: `tests-${release}-${layout.beside ? 'beside' : 'alone'}`})));

describe('copied tests', () => {
  let kit = '';
  let errors: readonly string[] = [];
  before(async () => {
    kit = kitCopy('all');
    for (const copy of COPIES) await addCopy(kit, copy);
    writeConfig(kit);
    errors = typeErrorsIn(kit);
  });
  after(() => fs.rmSync(kit, {recursive: true, force: true}));

  for (const {release, helpers, folder} of COPIES) {
    it(`of ${release} fit today's harness, with ${helpers}`, () => {
      expect(filesBelow(path.join(kit, folder))).to.have.length.above(100);
      expectNoErrors(errors.filter(error => error.includes(folder)));
    });
  }

  it('cause no error outside their folders', () => {
    expectNoErrors(errors.filter(error => !COPIES.some(({folder}) => error.includes(folder))));
  });
});

/** Mocha shows no difference between very long lists. */
function expectNoErrors(errors: readonly string[]): void {
  expect(errors.slice(0, 20), `${errors.length} type errors`).to.deep.equal([]);
}

async function addCopy(kit: string, {release, beside, folder}: typeof COPIES[0]): Promise<void> {
  await replaceTests(release, kit);
  if (beside) useTodaysHelpers(path.join(kit, 'tests'));
  else await addMutants(release, kit);
  fs.renameSync(path.join(kit, 'tests'), path.join(kit, folder));
}

function writeConfig(kit: string): void {
  const former = writeFormerPaths(kit);
  for (const {folder} of COPIES) {
    fs.symlinkSync(path.join(former, 'tests'), path.join(former, folder), 'junction');
  }
  fs.writeFileSync(path.join(kit, 'tsconfig.json'), JSON.stringify({
    extends: path.join(root, 'tsconfig.reference.json'),
    compilerOptions: {
      rootDir: root,
      rootDirs: [kit, former],
      typeRoots: [path.join(root, 'node_modules/@types')],
    },
    files: listDistinctFiles(kit),
    include: [],
  }));
}

/** Equal files that import equal files have the same errors, so only the oldest is checked. */
function listDistinctFiles(kit: string): readonly string[] {
  const filesByKey = new Map<string, string>();
  for (const {folder} of COPIES) {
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
