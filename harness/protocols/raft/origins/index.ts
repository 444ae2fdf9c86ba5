/**
 * Finds where the trouble of a failed run began, if that is not where its rule broke.
 *
 * Promises: decides no verdict, and costs a run that passes nothing.
 * Read next: state-writers.ts, lost-in-restart.ts, record-order.ts and leftover-timer.ts, for a
 * wrong state; missing-link.ts, missing-round.ts, missing-snapshot.ts, missing-timer.ts
 * and missing-vote.ts, for something that never happened; wrong-answer.ts,
 * wrong-value.ts, early-read.ts and early-outcome.ts.
 */
import type {FailureParts, Origin, RuleId} from '../../../world/lab-failure';
import {earlyOutcome} from './early-outcome';
import {
  allowedAtOnce, answersOfFormerTerm, earlierRound, missingOwnEntry, uncommittedOwnEntry,
} from './early-read';
import {Exchanges} from './exchanges';
import {earlyRetry, leftoverTimer} from './leftover-timer';
import {lostInRestart} from './lost-in-restart';
import {missingAnswer, missingOutcome, missingRequest} from './missing-answer';
import {missingLink} from './missing-link';
import type {StuckCluster} from './missing-link';
import {missingRefusal, missingRound, roundsAsText} from './missing-round';
import {laterSnapshots, snapshotNotRestored, snapshotsInOneRole} from './missing-snapshot';
import {lastCalledBox, missingTimer} from './missing-timer';
import {missingVote} from './missing-vote';
import {wrongFirstIndex} from './record-index';
import {entriesBeforeSnapshot} from './record-order';
import {badlySavedSnapshot, snapshotWithoutIndex} from './saved-snapshot';
import {forgottenFollower, skippedFollower} from './skipped-follower';
import {
  logBesideSnapshot, overshotNextIndex, refusedByLog, stateWriter, wrongSnapshot,
} from './state-writers';
import {wrongAnswer} from './wrong-answer';
import {wrongValue} from './wrong-value';

/** Beside failures of progress, these rules say that something has not happened. */
const OF_MISSING_WORK: ReadonlySet<RuleId | undefined> = new Set<RuleId>([
  'applies-all-that-is-committed', 'all-logs-become-equal', 'leader-commits-in-time',
]);

/** In later labs a lost election usually comes from a restart or a snapshot, not from its code. */
const ELECTION_LAB = 5;

export function originOf(
  parts: FailureParts, cluster: Omit<StuckCluster, 'exchanges'>, lab: number,
): Origin | undefined {
  const {views, steps} = cluster;
  const written = wrongSnapshot(steps) ?? logBesideSnapshot(steps) ?? earlyOutcome(steps) ??
    entriesBeforeSnapshot(parts, steps) ?? wrongFirstIndex(views, steps) ??
    badlySavedSnapshot(parts, steps) ?? snapshotWithoutIndex(parts, steps) ??
    lostInRestart(parts, views, steps) ?? stateWriter(parts, views, steps) ??
    snapshotNotRestored(steps) ?? snapshotsInOneRole(parts, views, steps) ??
    refusedByLog(parts, steps) ?? leftoverTimer(parts, steps) ?? earlyRetry(parts, steps) ??
    wrongAnswer(parts, views, steps) ?? wrongValue(parts, steps) ?? laterSnapshots(parts, steps) ??
    overshotNextIndex(parts, steps) ?? forgottenFollower(parts, views, steps) ??
    skippedFollower(parts, steps, cluster.heartbeatIntervalMs) ??
    (cluster.resendMs === undefined ? undefined : missingTimer(parts, cluster));
  const isMissing = parts.kind === 'progress' || OF_MISSING_WORK.has(parts.rule);
  if (written !== undefined) return written;
  if (!isMissing) {
    return missingOwnEntry(parts, views, steps) ?? earlierRound(parts, steps) ??
      roundsAsText(parts, steps) ?? allowedAtOnce(parts, cluster) ??
      uncommittedOwnEntry(parts, views, steps) ?? answersOfFormerTerm(parts, cluster) ??
      (lab === ELECTION_LAB ? missingVote(parts, steps, cluster.size) : undefined);
  }
  const stuck = {...cluster, exchanges: new Exchanges(steps)};
  return missingRefusal(parts, views, steps) ?? missingLink(parts, stuck) ??
    roundsAsText(parts, steps) ?? lastLink(parts, stuck);
}

/** The servers agree, so the missing link is between them and whoever waits. */
function lastLink(parts: FailureParts, stuck: StuckCluster): Origin | undefined {
  const {rule, instance: client} = parts;
  if (client !== undefined && rule === 'client-gets-an-answer') return missingAnswer(client, stuck);
  if (client !== undefined && rule === 'outcome-in-time') return missingOutcome(client, stuck);
  if (rule === 'client-asks-again') return missingRequest(lastCalledBox(stuck.steps), stuck.steps);
  return missingRound(parts, stuck);
}
