/**
 * Makes the fixture of a students' copy: two tiny releases, written by the kit in a given folder.
 *
 * Read next: ../README.md, which says how to call it; ../copies.long.spec.ts, which reads it.
 */
import fs from 'node:fs';
import path from 'node:path';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {filesOfRelease} from '../../handout/tiny-release';
import {makeScratchFolder} from '../../runner/submission/scratch-folder';
import {pack} from '../archive';
import {fixture} from '../fixtures';

type Writer = typeof import('../../../../harness/handout/write-copy');

async function makeCopyFixture(kit: string, archive: string): Promise<void> {
  const {beginAt, writeCopy} =
    require(path.resolve(kit, 'harness/handout/write-copy.ts')) as Writer;
  const top = makeScratchFolder('flotilla-copy-');
  for (const number of [1, 2]) {
    const building = beginAt(path.join(top, 'copy'));
    const files = filesOfRelease(number);
    writeCopy({number, isNew: true, changes: [], files, ownPages: ['HANDOUT.md']}, building);
    building.finish();
  }
  fs.mkdirSync(path.dirname(archive), {recursive: true});
  await pack(top, archive);
  removeFolder(top);
}

void makeCopyFixture(process.argv[2]!, fixture(process.argv[3]!, 'copy.tar.br'));
