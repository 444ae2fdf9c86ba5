/**
 * Finds where the trouble of a failed Raft cluster began, if that is not where its rule broke.
 *
 * Each cause follows a state back to its writer, or a chain to its first missing link. None knows a
 * particular mistake. The rule's row says which ones to try.
 * Read next: failed-cluster.ts, and then any file of this folder.
 */
import type {CauseName} from '../../../scenario/rules/row';
import type {RunToExplain} from '../../../scenario/diagnosis';
import type {Origin} from '../../../world/lab-failure';
import {isOfCoreLab} from '../situations';
import {busiestSender} from './busiest-sender';
import {FailedCluster, firstFound} from './failed-cluster';
import {inventedVote} from './invented-vote';
import {lostInRestart} from './lost-in-restart';
import {missingAnswer} from './missing-answer';
import {missingLink} from './missing-link';
import {missingOwnEntry, missingRound} from './missing-round';
import {missingTimer} from './missing-timer';
import {stateWriter} from './state-writers';
import {wrongAnswer} from './wrong-answer';

const CAUSES: Readonly<Record<CauseName, (cluster: FailedCluster) => Origin | undefined>> = {
  entry: missingLink,
  outcome: wrongAnswer,
  ownEntry: missingOwnEntry,
  read: missingRound,
  request: missingAnswer,
  restart: lostInRestart,
  restoredVote: inventedVote,
  timer: missingTimer,
  traffic: busiestSender,
};

export function findCause(run: RunToExplain, names: readonly CauseName[]): Origin | undefined {
  if (run.scene === undefined || !isOfCoreLab(run)) return undefined;
  return findCauseIn(new FailedCluster(run, run.scene), names);
}

export function findCauseIn(
  cluster: FailedCluster, names: readonly CauseName[],
): Origin | undefined {
  // An impossible state can break any rule, so no row has to ask for it.
  return stateWriter(cluster) ?? firstFound(names, name => CAUSES[name](cluster));
}
