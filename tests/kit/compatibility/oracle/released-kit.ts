/** Starts the last release's own program, and today's, for the tests of a group. */
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {KitProcess} from '../../gradebook/trials/kit-process';
import {makeScratchFolder} from '../../runner/submission/scratch-folder';
import {unpack} from '../archive';
import {fixture, LAST_RELEASE} from '../fixtures';
import {addLastTests} from '../kit-with-tests';

export interface Kits {
  readonly released: KitProcess;
  readonly today: KitProcess;
}

/** Call this in a `describe`. The kits are there when its tests run. */
export function useBothKits(): () => Kits {
  let folder = '';
  let kits: Kits | undefined;
  before(async () => {
    folder = makeScratchFolder('flotilla-released-');
    for (const archive of ['program.tar.br', 'solution.tar.br']) {
      await unpack(fixture(LAST_RELEASE, archive), folder);
    }
    await addLastTests(folder);
    const packages = fs.realpathSync(path.join(root, 'node_modules'));
    fs.symlinkSync(packages, path.join(folder, 'node_modules'), 'junction');
    kits = {released: new KitProcess(folder), today: new KitProcess()};
  });
  after(async () => {
    await Promise.all([kits?.released.close(), kits?.today.close()]);
    removeFolder(folder);
  });
  return () => kits!;
}
