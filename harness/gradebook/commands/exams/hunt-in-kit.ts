/**
 * `flotilla hunt` as the kit has it, which makes the servers when they are needed; and
 * `flotilla hunt --grade <folder>`, which counts the mistakes that each submission caught.
 *
 * Read next: tutor/hunt/hunt-command.ts; handout/hunt/hunted-builds.ts; exams/caught-in.ts.
 */
import path from 'node:path';
import {caughtIn} from '../../exams/caught-in';
import type {Caught, GradedHunt} from '../../exams/caught-in';
import {huntedLab} from '../../../handout/hunt/hunted-builds';
import {InProcessHost} from '../../../host/in-process-host';
import {Watchdog} from '../../../host/limits/watchdog';
import {allLabs, folderOf, isSearched} from '../../../scenario/labs';
import type {Lab} from '../../../scenario/labs';
import {counted} from '../../../world/text-layout';
import {ONE_IN_A_FOLDER, submissionsNamed} from '../class-named';
import {refuseIgnoredOptions} from './command-uses';
import {fileNamesAsked} from '../grade-options';
import {huntAmong, labToHunt} from '../../../tutor/hunt/hunt-command';
import type {HuntCommandOptions} from '../../../tutor/hunt/hunt-command';
import {leave, print} from '../../../cli/leave';
import {checkPointsFolder} from './points-folder';
import {isStoryFile} from '../../../runner/replay/story-file';
import {writeCount} from './write-count';
import {WrongUse} from '../../../system/wrong-use';

export interface HuntInKitOptions extends HuntCommandOptions {
  readonly grade?: string;
  readonly fileNames?: string;
  readonly out?: string;
}

export function huntInKitCommand(
  word: string | undefined, more: readonly string[], options: HuntInKitOptions,
): Promise<void> {
  refuseIgnoredOptions('hunt', word, options);
  const words = [...word === undefined ? [] : [word], ...more];
  const {grade} = options;
  return grade === undefined ? huntAmong(huntedLab, words, options)
    : gradeHunts(grade, words, options);
}

/**
 * The labs that `--grade` counts: all that have mistakes if none is named.
 *
 * A number behind a name is the number of a mistake, as in `hunt commit 3`, and never a lab.
 * @throws WrongUse
 */
export function labsToCount(words: readonly string[]): readonly Lab[] {
  const all = allLabs().filter(isSearched);
  const isNumber = (word: string): boolean => /^\d+$/.test(word);
  const isLabNumber = (word: string): boolean =>
    words.every(isNumber) && all.some(({number}) => number === Number(word));
  const stray = words.slice(1)
    .find(word => isStoryFile(word) || isNumber(word) && !isLabNumber(word));
  if (stray !== undefined) {
    throw new WrongUse('--grade counts whole labs, not one mistake or one story: leave out ' +
      `"${stray}", or call each lab by its name`);
  }
  const named = words.map(word => labToHunt(word).number);
  return all.filter(({number}) => words.length === 0 || named.includes(number));
}

async function gradeHunts(
  named: string, words: readonly string[], {out = 'hunt', fileNames}: HuntInKitOptions,
): Promise<void> {
  const labs = labsToCount(words);
  const submissions =
    submissionsNamed(named, path.resolve(named), ONE_IN_A_FOLDER, fileNamesAsked(fileNames, named));
  checkPointsFolder('hunt', out);
  const hunts: readonly GradedHunt[] = labs.map(lab => ({lab, hunted: huntedLab(lab)}));
  const host = new InProcessHost({watchdog: Watchdog.start()});
  print(`Subject: ${counted(submissions.length, 'submission')} in ${named}`);
  print(`Labs: ${labs.map(folderOf).join(', ')}`);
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
