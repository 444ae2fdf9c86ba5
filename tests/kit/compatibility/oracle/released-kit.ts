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

/**
 * The release asks for core-js, which today's packages lack. It would load a polyfill only for a
 * built-in that Node.js 26 does not have, so an empty package in the folder above will do.
 */
function leaveOutPolyfills(folder: string): void {
  const standIn = path.join(folder, '../node_modules/core-js');
  fs.mkdirSync(standIn, {recursive: true});
  fs.writeFileSync(path.join(standIn, 'package.json'), '{"name": "core-js", "version": "0.0.0"}');
  const file = path.join(folder, 'harness/host/newer-built-ins.ts');
  const text = fs.readFileSync(file, 'utf8');
  fs.writeFileSync(file, text.replace(/(?<=const POLYFILL_FILES.* = ).*/, '[];'));
}

/** Call this in a `describe`. The kits are there when its tests run. */
export function useBothKits(): () => Kits {
  let scratch = '';
  let kits: Kits | undefined;
  before(async () => {
    scratch = makeScratchFolder('flotilla-released-');
    const folder = path.join(scratch, 'kit');
    fs.mkdirSync(folder);
    for (const archive of ['program.tar.br', 'solution.tar.br']) {
      await unpack(fixture(LAST_RELEASE, archive), folder);
    }
    await addLastTests(folder);
    leaveOutPolyfills(folder);
    const packages = fs.realpathSync(path.join(root, 'node_modules'));
    fs.symlinkSync(packages, path.join(folder, 'node_modules'), 'junction');
    kits = {released: new KitProcess(folder), today: new KitProcess()};
  });
  after(async () => {
    await Promise.all([kits?.released.close(), kits?.today.close()]);
    removeFolder(scratch);
  });
  return () => kits!;
}
