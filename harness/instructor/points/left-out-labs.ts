/**
 * Finds the labs that a course has left out although its graded labs run on them, and the tests
 * that cannot run without them.
 *
 * The students' copy has such a lab as compiled files, so the grader must supply the same ones.
 * Lab 7b also changes files of earlier labs. No build can supply that work where the student writes
 * such a file, because the build would give her own lab away.
 * Read next: grader/engine/compiled-labs.ts; handout/choice.ts, which chooses them for the copy.
 */
import type {ScenarioDefinition} from '../../scenario/definition';
import {allLabs, labsUsedBy, needsOf} from '../../scenario/labs';
import {addPoints} from '../../scenario/points';
import type {Policy} from './policy';

/** Returns the labs' numbers in order. */
export function leftOutLabs({labs, compiledLabs = []}: Policy): readonly number[] {
  const graded = allLabs().filter(({number, elective}) =>
    (elective === undefined ? labs[number]?.points !== 0 : Boolean(labs[number]?.points)));
  const used = graded.flatMap(labsUsedBy).map(({number}) => number);
  const unpaid = used.filter(number => labs[number]?.points === 0);
  return [...new Set([...unpaid, ...compiledLabs])].sort((a, b) => a - b);
}

/** Says whether a student who writes only these labs has a Raft that cannot take snapshots. */
export function lacksSnapshots(writtenLabs: readonly number[]): boolean {
  const written = allLabs().filter(({number}) => writtenLabs.includes(number));
  const ownFiles = written.flatMap(({files}) => files.map(({file}) => file));
  return allLabs()
    .filter(lab => !written.includes(lab))
    .flatMap(({parts = []}) => parts)
    .filter(({name}) => name === 'snapshots')
    .some(({goesOnIn = []}) => goesOnIn.some(file => ownFiles.includes(file)));
}

/** A course's releases decide this. Without them, students write the labs that have points. */
export function gradesSnapshots({labs, hasSnapshots}: Policy): boolean {
  const paid = allLabs().map(({number}) => number).filter(number => labs[number]?.points !== 0);
  return hasSnapshots ?? !lacksSnapshots(paid);
}

/** Lab 11 has no such test, because its groups can do without Raft. */
export function isLeftOutWithSnapshots({lab, options}: ScenarioDefinition): boolean {
  if (needsOf(lab).isOnRaft !== true) return false;
  const {needsSnapshots = false, snapshotEvery, snapshotBytes} = options;
  return needsSnapshots || (snapshotEvery ?? snapshotBytes) !== undefined;
}

/**
 * Returns the tests that run, each with its weight. Every part keeps its sum.
 *
 * @param tests are all public tests of a lab, or all hidden ones.
 */
export function weighTests(
  tests: readonly ScenarioDefinition[], {hasSnapshots}: {readonly hasSnapshots: boolean},
): ReadonlyMap<ScenarioDefinition, number> {
  const kept = tests.filter(test => hasSnapshots || !isLeftOutWithSnapshots(test));
  return new Map(kept.map(test => {
    const isOfPart = ({part}: ScenarioDefinition): boolean => part === test.part;
    const factor = addPoints(tests.filter(isOfPart)) / addPoints(kept.filter(isOfPart));
    return [test, test.points === 0 ? 0 : test.points * factor];
  }));
}
