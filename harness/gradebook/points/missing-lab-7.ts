/**
 * Finds the submissions of lab 13 that come without lab 7, although the policy counts that lab.
 *
 * Their copy may lack lab 7. It then told them to skip the work on snapshots, which the grader
 * still tests. Only staff know which copy they handed out.
 * Promises: pure. The points still count.
 * Read next: grade/model/left-out-labs.ts; commands/items/guess-items.ts, which lists them.
 */
import {findLab, needsOf} from '../../scenario/labs';
import type {LabFound} from '../../grade/model/found';
import {gradesSnapshots, leftOutLabs} from '../../grade/model/left-out-labs';
import type {ClassGrades} from './class-grades';

export interface MissingLab7 {
  readonly submission: string;
  readonly lab: number;
  readonly checksum: string | undefined;
  readonly fact: string;
}

export function findMissingLab7({grades, standingOf, run: {policy}}: ClassGrades): MissingLab7[] {
  const isCounted = policy.labs[7]?.points !== 0 && !leftOutLabs(policy).includes(7);
  if (!isCounted || !gradesSnapshots(policy)) return [];
  return grades.flatMap(grade => grade.labs
    .filter(({lab, points, pointsMost}) => needsOf(lab).isOnRaft === true && points < pointsMost)
    .flatMap(({lab, checksum}) => {
      const isGraded = (found: LabFound): boolean =>
        found.lab === lab && found.checksum === checksum;
      const handIn = standingOf(grade).handIns.findLast(({labs}) => labs.some(isGraded));
      if (handIn?.grading === undefined) return [];
      const fact = describeLack(handIn.grading.files, handIn.labs.find(isGraded)!);
      return fact === undefined ? [] : {submission: grade.submission, lab, checksum, fact};
    }));
}

function describeLack(handedIn: readonly string[], {scenarios}: LabFound): string | undefined {
  const files = findLab('7').files.map(({file}) => file);
  if (!files.some(file => handedIn.includes(file))) return 'no file of lab 7';
  const reachesTodo = scenarios.some(({verdict, reason = ''}) =>
    verdict === 'not written' && files.some(file => reason.includes(`skeleton/${file}`)));
  return reachesTodo ? 'its tests reach unwritten code of lab 7' : undefined;
}
