/**
 * What earlier releases left, for tests: each in a folder of its own that is gone afterwards.
 *
 * Read next: README.md, which says what each fixture is.
 */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {unpack} from './archive';

const FIXTURES = path.join(__dirname, 'fixtures');

/** The commits of the releases whose fixtures are here, the first one first. */
export const RELEASES: readonly string[] =
  ['25e3bf6', '86a432e', 'f6ca0da4', '94adf01a', '62d3b6ca'];

/** A file that is kept as it is. */
export function fixture(release: string, name: string): string {
  return path.join(FIXTURES, release, name);
}

/** Unpacks an archive for the tests of a group; the folder's name is known when they run. */
export function unpacked(release: string, archive: string): {readonly folder: string} {
  const place = {folder: ''};
  before(async () => {
    place.folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-compatibility-'));
    await unpack(fixture(release, `${archive}.tar.br`), place.folder);
  });
  after(() => fs.rmSync(place.folder, {recursive: true, force: true}));
  return place;
}
