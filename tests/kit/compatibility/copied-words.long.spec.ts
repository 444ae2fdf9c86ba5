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
import {filesBelow} from './archive';
import {RELEASES} from './fixtures';
import {
  addMutants, kitCopy, replaceTests, useTodaysHelpers, writeFormerPaths,
} from './kit-with-tests';
import {typeErrorsIn} from './type-errors';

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
    fs.cpSync(path.join(former, 'tests'), path.join(former, folder), {recursive: true});
  }
  fs.writeFileSync(path.join(kit, 'tsconfig.json'), JSON.stringify({
    extends: path.join(root, 'tsconfig.reference.json'),
    compilerOptions: {
      rootDir: root,
      rootDirs: [kit, former],
      typeRoots: [path.join(root, 'node_modules/@types')],
    },
    include: ['tests-*/**/*.ts'],
    exclude: ['tests-*/*/variants'],
  }));
}
