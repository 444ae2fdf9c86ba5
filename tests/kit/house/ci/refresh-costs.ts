/** Does the work of .ci/costs. */
import {toKitPath} from '../../../../harness/parts/kit-files';
import {kitSpecs} from '../../../../harness/runner/spec-choice';
import {
  COMMITTED_COSTS, LOCAL_COSTS, readCosts, writeCosts,
} from '../../../../harness/tools/spec-runner/spec-costs';
import {WrongUse} from '../../../../harness/system/wrong-use';

/** Drops files that are gone, and returns a line for the user. @throws WrongUse */
export function refreshCosts(local = LOCAL_COSTS, committed = COMMITTED_COSTS): string {
  const measured = readCosts(local);
  if (measured.size === 0) throw new WrongUse(`${local} is missing or damaged: run .ci/run first`);
  const files = kitSpecs().map(toKitPath);
  const entries = [...readCosts(committed), ...measured];
  const costs = new Map(entries.filter(([file]) => files.includes(file)));
  writeCosts(committed, costs);
  return `${committed} has the costs of ${costs.size} of ${files.length} spec files.`;
}
