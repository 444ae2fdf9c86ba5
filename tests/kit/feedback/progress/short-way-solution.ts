/** Writes the files of a learner who takes only the steps of the short way. */
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {isOnShortWay} from '../../../../harness/feedback/progress/ways';
import {copyFolder} from '../../../../harness/system/copy-folder';
import {STEPS, filesWrittenIn, splitStep, stageText} from '../../mutants/drafts/drafts-stages';

/** The way's steps that have tests, in order. '3.6' is step 6 of lab 3. */
export const SHORT_WAY_STEPS: readonly string[] = STEPS.filter(step => {
  const {lab, number} = splitStep(step);
  return isOnShortWay(Number(lab), Number(number));
});

/**
 * Makes `folder` a subject in which all other files are the skeleton's.
 * @param lastStep stops the learner after this step, such as '4.3'.
 */
export function writeShortWaySolution(folder: string, lastStep = SHORT_WAY_STEPS.at(-1)!): void {
  copyFolder(path.join(root, 'skeleton'), folder);
  for (const step of SHORT_WAY_STEPS.slice(0, SHORT_WAY_STEPS.indexOf(lastStep) + 1)) {
    for (const file of filesWrittenIn(step)) {
      if (file !== 'reads.ts') fs.writeFileSync(path.join(folder, file), stageText(file, step));
    }
  }
}
