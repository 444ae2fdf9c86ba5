/**
 * The rule by which the students' copy and the grader leave out tests that need a snapshot.
 *
 * Lab 7b also changes files of earlier labs. No build can supply that work where the student writes
 * such a file, because the build would give her own lab away.
 * Read next: left-out-tests.ts, for the copy; grade/model/left-out-labs.ts, for the grader.
 */
import type {ScenarioDefinition} from '../scenario/definition';
import {allLabs, needsOf} from '../scenario/labs';
import {addPoints} from '../scenario/points';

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

/** Lab 11 has no such test, because its groups can do without Raft. */
export function isLeftOutWithSnapshots({lab, options}: ScenarioDefinition): boolean {
  if (needsOf(lab).isOnRaft !== true) return false;
  const {needsSnapshots = false, snapshotEvery, snapshotBytes} = options;
  return needsSnapshots || (snapshotEvery ?? snapshotBytes) !== undefined;
}

/**
 * Returns the tests that run, each with its weight. Every part keeps its sum.
 *
 * A course's own tests may belong to no part. If none of those runs, all others share their points.
 *
 * @param tests are all public tests of a lab, or all hidden ones.
 */
export function weighTests(
  tests: readonly ScenarioDefinition[], {hasSnapshots}: {readonly hasSnapshots: boolean},
): ReadonlyMap<ScenarioDefinition, number> {
  const kept = tests.filter(test => hasSnapshots || !isLeftOutWithSnapshots(test));
  const paidParts = kept.filter(({points}) => points > 0).map(({part}) => part);
  const ofPaidParts = tests.filter(({part}) => paidParts.includes(part));
  const labFactor = addPoints(tests) / addPoints(ofPaidParts);
  return new Map(kept.map(test => {
    const isOfPart = ({part}: ScenarioDefinition): boolean => part === test.part;
    const factor = addPoints(tests.filter(isOfPart)) / addPoints(kept.filter(isOfPart));
    return [test, test.points === 0 ? 0 : test.points * factor * labFactor];
  }));
}
