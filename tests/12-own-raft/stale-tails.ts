/**
 * Stories in which a request fits a follower's log, and ends before its entries of an old leader.
 *
 * The follower must neither apply those entries, nor tell the new leader that it has them.
 * Paper: §5.3; Figure 2, "AppendEntries RPC", step 5.
 * Read next: b-02-stories.spec.ts.
 */
import {S1_TO_S2, S1_TO_S3, replicateCommands} from './long-mail';
import {beginWithLeader, commit, endInAgreement, give, numbered} from './story-verbs';
import type {Scene} from './story-verbs';

/** A leader that sends in small batches needs several requests for so many entries. */
const SHARED_ENTRIES = 24;

/** The request is an empty heartbeat. */
export async function tailAndHeartbeats(scene: Scene): Promise<void> {
  const {director} = scene;
  await beginWithLeader(scene);
  await replicateCommands(scene, S1_TO_S2, {name: 'lost', count: 4});
  director.lose('S1');
  await director.elect('S3', ['S4', 'S5']);
  await commit(scene, 'S3', ['S4', 'S5'], ['kept']);
  await give(scene, 'S3', ['on one']);
  director.lose('S3');

  for (let beat = 0; beat < 3; beat++) await director.heartbeat('S3', ['S1', 'S2']);
  await endInAgreement(scene);
}

/** Some leaders fill every heartbeat. If one backs up far, its first batch is such a request. */
export async function tailAndShortBatches(scene: Scene): Promise<void> {
  const {director} = scene;
  await beginWithLeader(scene);
  await replicateCommands(scene, S1_TO_S3, {name: 'a', count: SHARED_ENTRIES});
  await give(scene, 'S1', numbered('lost', 4));
  director.lose('S1');
  await director.elect('S3', ['S4', 'S5']);
  await commit(scene, 'S3', ['S4', 'S5'], ['kept']);
  director.lose('S3');

  // The first request of S4 comes after the conflict, so S1 refuses it.
  await director.elect('S4', ['S3', 'S5']);
  for (let beat = 0; beat < 3; beat++) await director.heartbeat('S4', ['S1']);
  await endInAgreement(scene);
}
