/**
 * Tries a course's skeleton before its release: it checks the types, and grades the given code.
 *
 * A bare skeleton would earn too little, because its earlier labs are unwritten. So each lab is
 * graded on the reference's earlier labs.
 * Read next: given-code.ts.
 */
import path from 'node:path';
import {readKitFile} from '../../../parts/kit-files';
import {allLabs, warmUp} from '../../../scenario/labs';
import type {Lab} from '../../../scenario/labs';
import {checkTypes} from '../../../scenario/errors/type-check';
import {removeFolder} from '../../../system/remove-folder.js';
import {makeTemporaryFolder} from '../../../system/temporary-folder';
import {writeFilesInto} from '../../../system/write-files';
import {withUsedLabs} from '../../../grade/engine/stand-ins';
import {gradeSubmission} from '../../grading/one-submission';
import {filesOf} from '../../../handout/choice';
import {isLabFile} from '../../../handout/course-skeleton';
import {referenceLeaving} from '../../../handout/finished-files';
import type {SkeletonTexts} from '../../../handout/own-skeleton';
import {listLeftToWrite} from '../../../handout/skeleton-news';
import type {Policy} from '../../../grade/model/policy';

export interface GivenPoints {
  readonly lab: Lab;
  readonly points: number;
  readonly pointsMost: number;
  /** These arise only beside the finished earlier labs, which lack a course's additions. */
  readonly typeErrors: readonly string[];
}

/** Returns errors such as "skeleton/log.ts:3 TS2304: …". @throws TypesNotChecked */
export function findTypeErrors(texts: SkeletonTexts): Promise<readonly string[]> {
  const ofKit = filesOf([warmUp, ...allLabs()])
    .map(({file}) => [file, readKitFile(`skeleton/${file}`)] as const);
  const all = new Map([...ofKit, ...texts]);
  return inFolder(all, async folder => {
    // A changed signature can break a file that the course has left as it is.
    const errors = await checkTypes({name: 'skeleton', folder}, [...all.keys()]);
    return errors.map(({file, line, text}) => `${file}:${line} ${text}`);
  });
}

export function gradeGivenCode(
  lab: Lab, texts: SkeletonTexts, policy: Policy,
): Promise<GivenPoints> {
  const earlier = filesOf(withUsedLabs([lab]).filter(used => used !== lab))
    .map(({file}) => [file, finishFor(lab, file, texts)] as const);
  const own = lab.files
    .map(({file}) => [file, texts.get(file) ?? readKitFile(`skeleton/${file}`)] as const);
  const added = [...texts].filter(([file]) => !isLabFile(file));
  return inFolder(new Map([...earlier, ...own, ...added]), async folder => {
    const submission = {name: 'given', path: folder};
    const {labs, typeErrors, refused, slips} = await gradeSubmission(submission, {
      labs: [lab], workFolder: path.dirname(folder), sandbox: {require: false}, slot: 0,
      // Only an earlier part of the same lab can need a stand-in here.
      policy: {...policy, students: {}, languages: {}, ...!lab.parts && {standIns: false}},
    });
    const graded = labs.find(one => one.lab === lab.number);
    if (graded === undefined || slips.length > 0) {
      throw new Error(`cannot grade the given code of lab ${lab.number}: ${refused ?? slips[0]}`);
    }
    return {lab, points: graded.points, pointsMost: graded.pointsMost, typeErrors};
  });
}

/**
 * A lab may go on in an earlier lab's file. The course's functions there do not fit the reference's
 * fields, so the reference's own versions count for those that are given.
 */
function finishFor({number}: Lab, file: string, texts: SkeletonTexts): string {
  const ofKit = readKitFile(`skeleton/${file}`);
  const left = listLeftToWrite(ofKit, texts.get(file) ?? ofKit).filter(({lab}) => lab === number);
  return referenceLeaving(file, left.map(({name}) => name));
}

async function inFolder<T>(texts: SkeletonTexts, use: (folder: string) => Promise<T>): Promise<T> {
  const top = makeTemporaryFolder('flotilla-given-');
  try {
    writeFilesInto(path.join(top, 'skeleton'), texts);
    return await use(path.join(top, 'skeleton'));
  } finally {
    removeFolder(top);
  }
}
