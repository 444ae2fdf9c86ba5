/**
 * Finds the labs that a course has left out although its graded labs run on them.
 *
 * The students' copy has such a lab as compiled files, so the grader must supply the same ones.
 * Read next: engine/compiled-labs.ts; handout/choice.ts, which chooses them for the copy.
 */
import {allLabs, labsUsedBy} from '../../scenario/labs';
import {lacksSnapshots} from '../../handout/snapshot-tests';
import type {Policy} from './policy';

/** Returns the labs' numbers in order. */
export function leftOutLabs({labs, compiledLabs = []}: Policy): readonly number[] {
  const graded = allLabs().filter(({number, elective}) =>
    (elective === undefined ? labs[number]?.points !== 0 : Boolean(labs[number]?.points)));
  const used = graded.flatMap(labsUsedBy).map(({number}) => number);
  const unpaid = used.filter(number => labs[number]?.points === 0);
  return [...new Set([...unpaid, ...compiledLabs])].sort((a, b) => a - b);
}

/** A course's releases decide this. Without them, students write the labs that have points. */
export function gradesSnapshots({labs, hasSnapshots}: Policy): boolean {
  const paid = allLabs().map(({number}) => number).filter(number => labs[number]?.points !== 0);
  return hasSnapshots ?? !lacksSnapshots(paid);
}
