/**
 * `flotilla samples`: says where the bundled submissions are, and writes them if need be.
 *
 * Promises: `--tutorial` overwrites nothing.
 * Read next: grading/make-samples.ts; grading/tutorial-class.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {namesInUse} from '../../../system/folder-entries';
import {isFolder} from '../../../system/held-files.js';
import {writeFilesInto} from '../../../system/write-files';
import {WrongUse} from '../../../system/wrong-use';
import {samplesFolder} from '../../grading/make-samples';
import {makeTutorialFiles} from '../../grading/tutorial-class';

export function samplesCommand({tutorial}: {readonly tutorial?: string}): Promise<void> {
  if (tutorial === undefined) {
    process.stdout.write(`The samples are in ${path.relative(process.cwd(), samplesFolder())}\n`);
  } else {
    writeTutorialClass(tutorial);
  }
  return Promise.resolve();
}

/** @throws WrongUse */
function writeTutorialClass(named: string): void {
  const folder = path.resolve(named);
  const isFree = isFolder(folder) ? namesInUse(folder).length === 0 : !fs.existsSync(folder);
  if (!isFree) {
    throw new WrongUse(`"${named}" exists already: name a new or empty folder for the tutorial`);
  }
  writeFilesInto(folder, makeTutorialFiles());
  process.stdout.write(`The tutorial's class is in ${named}. Keep it private: it has solutions.\n`);
}
