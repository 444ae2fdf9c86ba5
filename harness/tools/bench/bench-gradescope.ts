/**
 * `flotilla bench gradescope`: the autograder on all core labs, within Gradescope's default limits.
 *
 * The kernel enforces the limits. The zip's own script runs the reference, in the sandbox that a
 * container allows. Node.js is copied inside the limits, so its memory counts. It must be a single
 * file, as official builds are. The packages are this kit's, and their cached files do not count.
 * Read next: limited-group.ts; gradebook/reports/formats/gradescope/run_autograder.
 */
import {unzipSync} from 'fflate';
import {spawn} from 'node:child_process';
import {once} from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import {print} from '../../cli/leave';
import {autograderZip} from '../../gradebook/reports/formats/gradescope/autograder-zip';
import type {GradescopeResults} from '../../gradebook/reports/formats/gradescope/results';
import {root} from '../../host/register.js';
import {DEFAULT_POLICY} from '../../grade/model/policy';
import {coreLabs} from '../../scenario/labs';
import {copyFolder} from '../../system/copy-folder';
import {removeFolder} from '../../system/remove-folder.js';
import {writeFilesInto} from '../../system/write-files';
import {makeTemporaryFolder} from '../../system/temporary-folder';
import {LimitedGroup} from './limited-group';

const LIMITS = {memoryMb: 768, cpus: 0.5};
const SECONDS_MAX = 600;
const SAMPLE_MS = 50;
/** Its words are the program of Node.js, and then the files by which it joins the group. */
const START = `
  node=$1; shift
  for file in "$@"; do echo $$ > "$file" || exit 1; done
  mkdir -p node/bin && cp "$node" node/bin/node && exec bash source/run_autograder`;

export async function benchGradescope(): Promise<void> {
  print('', `The Gradescope autograder within ${LIMITS.memoryMb} MB and ${LIMITS.cpus} CPUs`);
  let group: LimitedGroup;
  try {
    group = LimitedGroup.make(LIMITS);
  } catch (error) {
    print(`  not measured, because no control group can be made: ${(error as Error).message}`);
    return;
  }
  const top = makeTemporaryFolder('flotilla-bench-gradescope-');
  try {
    layOutContainer(top);
    const figures = await runWithin(group, top);
    for (const [name, value] of Object.entries(figures)) print(`  ${name.padEnd(28)}${value}`);
  } finally {
    removeFolder(top);
    group.remove();
  }
}

function layOutContainer(top: string): void {
  // Students' code runs as another user.
  fs.chmodSync(top, 0o755);
  const zip = autograderZip({
    labs: coreLabs().map(({number}) => number), seconds: SECONDS_MAX,
    sandboxDeno: true, policy: DEFAULT_POLICY,
  });
  writeFilesInto(path.join(top, 'source'), Object.entries(unzipSync(zip)));
  fs.symlinkSync(path.join(root, 'node_modules'), path.join(top, 'source/node_modules'));
  copyFolder(path.join(root, 'reference'), path.join(top, 'submission'));
}

async function runWithin(group: LimitedGroup, top: string): Promise<Record<string, string>> {
  const began = performance.now();
  let peakMb = 0;
  const sampler = setInterval(() => { peakMb = Math.max(peakMb, group.usedMb()); }, SAMPLE_MS);
  await once(spawn('bash', ['-c', START, 'start', process.execPath, ...group.memberFiles], {
    cwd: top, stdio: ['ignore', 'ignore', 'inherit'],
    env: {PATH: process.env['PATH'], AUTOGRADER_ROOT: top, FLOTILLA_NODE_HOME: `${top}/node`},
  }), 'exit').finally(() => clearInterval(sampler));
  const {score, output, extra_data: extra} = JSON.parse(
    fs.readFileSync(path.join(top, 'results/results.json'), 'utf8')) as GradescopeResults;
  if (extra?.['sandboxTier'] === undefined) {
    return {'not measured': output, 'killed for lack of memory': String(group.kills())};
  }
  return {
    'points': String(score), 'sandbox': `tier ${String(extra['sandboxTier'])}`,
    'confined by': String(extra['sandboxWall']),
    'unfinished labs': String(extra['unfinishedLabs'] ?? 'none'),
    'seconds': `${Math.round((performance.now() - began) / 1000)} of ${SECONDS_MAX}`,
    'CPU seconds': group.cpuSeconds().toFixed(0), 'most memory in use': `${Math.round(peakMb)} MB`,
    'killed for lack of memory': String(group.kills()),
  };
}
