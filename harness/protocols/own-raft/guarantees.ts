/**
 * Tells Raft's guarantees from what only this lab asks: manners, costs, and a cluster of one.
 *
 * Read next: scenario/rules/table.ts, where the rules of manners protect nothing.
 */
import type {ScenarioDefinition} from '../../scenario/definition';
import {protectedBy} from '../../scenario/protection';
import type {FailureParts} from '../../world/lab-failure';

interface Test {
  readonly options: ScenarioDefinition['options'] & {readonly limitsCosts?: boolean};
}

/** Whether a correct Raft can fail this test. */
export function asksBeyondRaft({options}: Test): boolean {
  return options.servers === 1 || options.about !== undefined || options.limitsCosts === true;
}

/** Whether a failure is one of safety or progress. A test of manners may find one, too. */
export function breaksRaft({options}: Test, parts: FailureParts): boolean {
  if (options.servers === 1 || parts.kind === 'kit') return false;
  if (parts.kind === 'cost') return !asksBeyondRaft({options});
  return protectedBy(parts) !== 'nothing';
}
