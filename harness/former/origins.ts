/**
 * Finds the cause of a failure, with the arguments of version 0.2.0.
 *
 * Read next: diagnosis/causes/index.ts.
 */
import {findCauseIn} from '../diagnosis/causes';
import {FailedCluster} from '../diagnosis/causes/failed-cluster';
import {lookUpAdvice} from '../diagnosis/explain';
import {SETTINGS} from '../protocols/raft/options';
import type {FailureParts, Origin} from '../world/lab-failure';
import {asRaftRun} from './raft-hints';

interface StuckCluster extends Pick<FailedCluster, 'views' | 'size' | 'steps' | 'nowMs'> {
  readonly heartbeatIntervalMs: number;
  /** A leader sends again within this time: an RPC's timeout and two heartbeats. */
  readonly resendMs: number | undefined;
}

export function originOf(
  parts: FailureParts, cluster: StuckCluster, lab: number,
): Origin | undefined {
  const {views, size, steps, nowMs, heartbeatIntervalMs, resendMs} = cluster;
  const settings = {...SETTINGS, heartbeatIntervalMs};
  if (resendMs !== undefined) settings.rpcTimeoutMs = resendMs - 2 * heartbeatIntervalMs;
  const run = asRaftRun({parts, lab, steps, atMs: nowMs, servers: []});
  const {causes = []} = lookUpAdvice(run);
  return findCauseIn(new FailedCluster(run, {views, size, settings}), causes);
}
