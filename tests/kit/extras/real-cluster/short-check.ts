/**
 * Runs `cluster --check` on the reference, with one fault of each kind.
 *
 * With FULL_SIZE=1 the command itself runs, for half a minute.
 * Read next: short-check-process.ts.
 */
import {spawnSync} from 'node:child_process';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {flotilla} from '../../cli/run-flotilla';
import type {Ran} from '../../cli/run-flotilla';
import {IS_FULL_SIZE} from '../../full-size';

/** @param groups 1 for a cluster without groups. */
export function checkReference(groups: number): Ran {
  if (IS_FULL_SIZE) {
    return flotilla(['cluster', '--check', '--seed', '1', '--subject', 'reference',
      ...groups === 1 ? [] : ['--groups', String(groups)]]);
  }
  const {status, stdout, stderr} = spawnSync(process.execPath, [
    '-r', path.join(root, 'harness/host/register.js'),
    path.join(__dirname, 'short-check-process.ts'), String(groups),
  ], {encoding: 'utf8'});
  return {code: status, out: stdout, err: stderr};
}
