/**
 * Finds where the trouble of a failed run began, if that is not where its rule broke.
 *
 * Promises: decides no verdict, and costs a run that passes nothing.
 * Read next: state-writers.ts; missing-link.ts.
 */
import type {FailureParts, Origin, RuleId} from '../../../world/lab-failure';
import {Exchanges} from './exchanges';
import {missingAnswer} from './missing-answer';
import {missingLink} from './missing-link';
import type {StuckCluster} from './missing-link';
import {stateWriter} from './state-writers';

/** Beside failures of progress, these rules say that something has not happened. */
const OF_MISSING_WORK: ReadonlySet<RuleId | undefined> = new Set<RuleId>([
  'applies-all-that-is-committed', 'all-logs-become-equal', 'leader-commits-in-time',
]);

export function originOf(
  parts: FailureParts, cluster: Omit<StuckCluster, 'exchanges'>,
): Origin | undefined {
  const written = stateWriter(parts, cluster.views, cluster.steps);
  const isMissing = parts.kind === 'progress' || OF_MISSING_WORK.has(parts.rule);
  if (written !== undefined || !isMissing) return written;
  const stuck = {...cluster, exchanges: new Exchanges(cluster.steps)};
  const client = parts.rule === 'client-gets-an-answer' ? parts.instance : undefined;
  return missingLink(stuck) ?? (client === undefined ? undefined : missingAnswer(client, stuck));
}
