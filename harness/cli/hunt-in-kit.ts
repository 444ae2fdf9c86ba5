/**
 * `flotilla hunt` as the kit has it, which makes the servers when they are needed; and
 * `flotilla hunt --grade <folder>`, which counts the mistakes that each submission caught.
 *
 * Read next: hunt.ts; handout/hunt/hunted-builds.ts; grade/hunts/caught-in.ts.
 */
import path from 'node:path';
import {caughtIn} from '../grade/hunts/caught-in';
import type {Caught, GradedHunt} from '../grade/hunts/caught-in';
import {huntedLab} from '../handout/hunt/hunted-builds';
import {InProcessHost} from '../host/in-process-host';
import {Watchdog} from '../host/watchdog';
import {allLabs, isSearched} from '../scenario/labs';
import {counted} from '../world/text-layout';
import {submissionsNamed} from './class-named';
import {huntAmong, labToHunt} from './hunt';
import type {HuntCommandOptions} from './hunt';
import {leave} from './leave';
import {writeCount} from './write-count';

export interface HuntInKitOptions extends HuntCommandOptions {
  readonly grade?: string;
  readonly out?: string;
}

export function huntInKitCommand(
  word: string | undefined, more: readonly string[], options: HuntInKitOptions,
): Promise<void> {
  const words = [...word === undefined ? [] : [word], ...more];
  const {grade, out = 'hunt'} = options;
  return grade === undefined ? huntAmong(huntedLab, words, options)
    : gradeHunts(grade, out, words);
}

/** @param labs by their names; all that have mistakes if there are none. */
async function gradeHunts(
  named: string, out: string, labs: readonly string[],
): Promise<void> {
  const submissions = submissionsNamed(named, path.resolve(named));
  const hunts: readonly GradedHunt[] =
    (labs.length === 0 ? allLabs().filter(isSearched) : labs.map(labToHunt))
      .map(lab => ({lab, hunted: huntedLab(lab)}));
  const host = new InProcessHost({watchdog: Watchdog.start()});
  print(`Subject: ${counted(submissions.length, 'submission')} in ${named}`);
  const all: Caught[] = [];
  for (const submission of submissions) {
    const caught = await caughtIn(submission, hunts, host);
    const {right, questions, isThere, notes} = caught;
    all.push(caught);
    print([
      `${caught.submission}: ${isThere ? `${right} of ${questions}` : 'no stories yet'}`, ...notes,
    ].join('; '));
  }
  writeCount('hunt', out, all);
  await leave(0);
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}
