/**
 * What the type checker says about a folder that has a tsconfig.json.
 */
import {spawnSync} from 'node:child_process';
import path from 'node:path';
import {root} from '../../../harness/host/register.js';
import {compilerEnvironment} from '../../../harness/system/native-compiler.js';

const CHECKER = path.join(root, 'node_modules/typescript-native/bin/tsc');

/** Each with the lines that explain it. */
export function typeErrorsIn(folder: string): readonly string[] {
  // Several threads would each check the shared files again.
  const words = [CHECKER, '--singleThreaded', '-p', folder, '--pretty', 'false'];
  const {status, stdout, stderr} =
    spawnSync(process.execPath, words, {encoding: 'utf8', env: compilerEnvironment()});
  return status === 0 ? [] : `${stdout}${stderr}`.trim().split(/\n(?! )/);
}
