/**
 * Chooses the tests of the control: a short one for each kind of program that a lab's boxes run.
 *
 * Read next: control.ts, which runs them.
 */
import {allLabs} from '../scenario/labs';
import type {Lab} from '../scenario/labs';
import type {ScenarioDefinition} from '../scenario/definition';
import {registry} from '../scenario/registry';
import type {ServedStudentTests} from '../scenario/student-tests';

/** The hidden tests among these also start the process in which the reference's servers run. */
const NAMES_BY_LAB: Readonly<Record<string, readonly string[]>> = {
  states: ['first-road'],
  log: ['empty', 'any-number', 'own-tests'],
  network: ['any-scale'],
  replication: ['receiver-1', 'own-network', 'extremes', 'figure7-reference-leads'],
  commit: ['majority-1', 'extremes', 'reference-leads'],
  election: ['up-to-date-1', 'turns'],
  timing: ['timer-1', 'extremes', 'reference-leads'],
  kv: [
    'restored-1', 'extreme-disk', 'discard-1', 'operations-1', 'extreme-sessions',
    'another-client', 'transport-arrives', 'connections-forgotten', 'driver-order',
    'whole-servers', 'sequences-retrying',
  ],
  'global-snapshots': ['place-1'],
  paxos: ['prepare-1', 'mixed'],
  mapreduce: ['same-partition', 'one-worker'],
  shards: ['next', 'placed-1', 'own-shards', 'extremes', 'leaders-crash'],
  'own-raft': ['initial-election'],
  members: ['two-of-three', 'all-replaced'],
};

/**
 * An instructor's own lab gets its first test that has points. The skeleton may pass that one, so
 * lab 1 joins such labs to show that the grader can also fail a submission.
 */
export function controlTests(labs: readonly Lab[]): readonly ScenarioDefinition[] {
  const hasListedLab = labs.some(({name}) => Object.hasOwn(NAMES_BY_LAB, name));
  const added = hasListedLab ? [] : allLabs().filter(({name}) => name === 'log');
  return [...added, ...labs].flatMap(controlTestsOfLab);
}

/** A course's own tests are left out, because `--anyway` may grade with one that is wrong. */
export function testsOfKit(lab: Lab): readonly ScenarioDefinition[] {
  return [...registry.scenariosOf(lab), ...registry.hiddenScenariosOf(lab)]
    .filter(({courseFile}) => courseFile === undefined);
}

/**
 * Lets the first broken implementation answer for all broken ones, because each costs a process.
 * Every correct one runs, because a fault in any of them would fail every student's tests.
 */
export function onOneBrokenImplementation(served: ServedStudentTests): ServedStudentTests {
  return {
    run: (subject, options) => {
      const firstBroken = options.among.find(({isCorrect}) => !isCorrect);
      const among = options.among.filter(other => other.isCorrect || other === firstBroken);
      const asked = among.find(({source}) => source.file === options.implementation.file);
      const implementation = (asked ?? firstBroken)!.source;
      return served.run(subject, {...options, among, implementation});
    },
  };
}

function controlTestsOfLab(lab: Lab): readonly ScenarioDefinition[] {
  const tests = testsOfKit(lab);
  const listed = tests.filter(({name}) => NAMES_BY_LAB[lab.name]?.includes(name));
  if (listed.length > 0) return listed;
  return tests.filter(({points}) => points > 0).slice(0, 1);
}
