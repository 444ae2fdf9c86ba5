/**
 * The hints of labs 6 and 7, by the rule that broke.
 *
 * Labs 3 to 5 need no such table, because a rule there belongs to one or two short functions.
 * Read next: timing-hints.ts, persistence-hints.ts, snapshot-hints.ts, service-hints.ts;
 * rule-hints.ts for the rules of earlier labs.
 */
import {withAdvice} from '../../../scenario/advice';
import type {HintTable} from '../../../scenario/advice';
import {CODE_HINTS} from '../../../scenario/code-hints';
import type {FailureParts} from '../../../world/lab-failure';
import {PERSISTENCE_HINTS} from './persistence-hints';
import type {FailedRaftRun} from './raft-run';
import {RULE_HINTS} from './rule-hints';
import {SERVICE_HINTS} from './service-hints';
import {SNAPSHOT_HINTS} from './snapshot-hints';
import {TIMING_HINTS} from './timing-hints';

export const RAFT_HINTS: readonly HintTable<FailedRaftRun>[] = [
  TIMING_HINTS, PERSISTENCE_HINTS, SNAPSHOT_HINTS, SERVICE_HINTS, RULE_HINTS, CODE_HINTS,
];

export function withRaftAdvice(run: FailedRaftRun): FailureParts {
  return withAdvice(run, RAFT_HINTS);
}
