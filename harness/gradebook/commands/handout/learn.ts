/**
 * `flotilla learn`: a private copy for someone who has no course.
 *
 * Promises: the copy has every lab. It has the hunts only with --hunts, because they contain
 * compiled solutions. An existing copy is never changed.
 * Read next: handout.ts, which makes copies for a class and updates them.
 */
import path from 'node:path';
import {EXIT} from '../../../cli/exit-codes';
import {leave, print} from '../../../cli/leave';
import {choose} from '../../../handout/choice';
import {nextRelease} from '../../../handout/next-release';
import {NotProved, proveContents} from '../../../handout/proof';
import {beginAt, writeCopy} from '../../../handout/write-copy';
import {wayCommand} from '../../../feedback/progress/way-lines';
import {SHORT_WAY} from '../../../feedback/progress/ways';
import {allLabs} from '../../../scenario/labs';
import {STOP_SIGNALS} from '../../../system/processes/exit-on-signals.js';
import {removeFolder} from '../../../system/remove-folder.js';
import {WrongUse} from '../../../system/wrong-use';
import {runNpm} from '../../../system/processes/run-command';
import {writeTestCommand} from '../../../system/test-command';

export async function learnCommand(
  folder: string, options: {readonly install: boolean; readonly hunts?: boolean},
): Promise<void> {
  const typed = /\s/.test(folder) ? `"${folder}"` : folder;
  const hasHunts = options.hunts === true;
  const building = beginAt(folder);
  process.once('exit', () => building.clean());
  for (const signal of STOP_SIGNALS) {
    process.once(signal, () => void leave(EXIT.interrupted));
  }
  if (building.last !== undefined) {
    throw new WrongUse(`"${folder}" is already a copy of the kit. Name a new folder, or update ` +
      `this one: npx flotilla handout --out ${typed}${hasHunts ? ' --hunts' : ''}`);
  }
  print(hasHunts ? 'Making a copy with all labs, and with the bug hunts\' compiled solutions.'
    : 'Making a copy with all labs. In it, npx flotilla hunt says how to add the bug hunts.');
  const labs = allLabs().map(({number}) => number).join();
  const withHunts = hasHunts ? allLabs() : [];
  const choice = {...choose(labs), withHunts, isSelfStudy: true, beginsOnShortWay: true};
  const release = nextRelease(choice, undefined);
  try {
    proveContents(release.files, {choice, tell: () => undefined});
  } catch (error) {
    if (!(error instanceof NotProved)) throw error;
    process.stderr.write(`flotilla: the copy was not made, because ${error.message}\n`);
    await leave(EXIT.failed);
  }
  writeCopy(release, building);
  building.finish();
  // Only a class needs the zip.
  removeFolder(`${path.resolve(folder)}.zip`);
  const isInstalled = options.install && await installPackages(folder);
  print('It is ready.', '', ...describeWays(), '');
  print(`Start with the ten-minute warm-up:\n\n  cd ${typed}`);
  if (!isInstalled) print('  npm ci');
  print(`  ${writeTestCommand({words: ['warm-up'], step: 1})}`);
  await leave(EXIT.passed);
}

function describeWays(): readonly string[] {
  const linesOfSteps = SHORT_WAY.flatMap(({linesByStep}) => Object.values(linesByStep));
  const lines = linesOfSteps.reduce((sum, count) => sum + count, 0);
  const size = `${linesOfSteps.length} steps and about ${lines} lines of code`;
  return [
    `You begin on the short way. After the warm-up, it has ${size}.`,
    'At its end, your Raft runs as a real cluster, and survives kill -9. The other steps can wait.',
    `To take them all in the full order, run this in the copy: ${wayCommand('full', [])}`,
  ];
}

/** npm has the packages in its cache since the kit was installed. Without them, it fails fast. */
async function installPackages(folder: string): Promise<boolean> {
  print('Installing its packages.');
  const ran = await runNpm(folder, ['ci', '--offline', '--no-audit']).catch(() => undefined);
  if (ran?.code === 0) return true;
  print('That did not work offline, so you need to run npm ci yourself.');
  return false;
}
