/**
 * Stories in which S3 gets a snapshot, and must keep the acknowledged entry that follows it.
 *
 * Only S1 and S3 have that entry, and only S1 knows that it is committed.
 * Paper: §7; Figure 13, step 6.
 * Read next: long-mail.ts.
 */
import {withCrash} from './crash-moments';
import {
  GROWTH, LONG, S1_TO_S2, S1_TO_S3, commitByAnswers, padded, sendCommand, storeCommand,
} from './long-mail';
import {awaitSnapshot, leaveBehindSnapshot, snapshotNow} from './snapshot-verbs';
import {beginWithLeader, endInAgreement, takeTheLead} from './story-verbs';
import type {Scene} from './story-verbs';

const B = padded('b', GROWTH * LONG);

/** The requests with a and b are slow, so S1 sends S3 a snapshot of a. That one is slower still. */
export async function snapshotAfterEntries(scene: Scene): Promise<void> {
  const {cluster, director} = scene;
  await beginWithLeader(scene);
  const a = await storeCommand(scene, S1_TO_S2, padded('a'));
  const b = await sendCommand(scene, S1_TO_S3, B);
  director.lose('S1');
  await commitByAnswers(scene, S1_TO_S2, a.index);
  await snapshotNow(scene, 'S1');
  const snapshot = await awaitSnapshot(scene, S1_TO_S3);

  await director.deliverThese(b.mail);
  await commitByAnswers(scene, S1_TO_S3, b.index);
  director.needs(cluster.lastApplied('S3') < a.index, 'keep a commit from S3');
  await withCrash(scene, 'S3', () => director.deliverThese(snapshot));
  await endWithS3AsLeader(scene);
}

/** S3 has installed the snapshot before. */
export async function snapshotCopyAfterEntries(scene: Scene): Promise<void> {
  const {cluster, director} = scene;
  await leaveBehindSnapshot(scene);
  const snapshot = await awaitSnapshot(scene, S1_TO_S3);
  const hasCaughtUp = (): boolean => cluster.lastApplied('S3') >= cluster.lastApplied('S1');
  await director.replicate('S1', ['S3'], {until: hasCaughtUp});
  await director.exchange('S1', ['S3']);
  const {index} = await storeCommand(scene, S1_TO_S3, B);
  await commitByAnswers(scene, S1_TO_S3, index);
  await director.deliverThese(snapshot);
  await endWithS3AsLeader(scene);
}

/** The snapshot comes from the service of S3. */
export async function ownSnapshotBeforeEntries(scene: Scene): Promise<void> {
  await beginWithLeader(scene);
  const {index} = await storeCommand(scene, S1_TO_S3, B);
  await commitByAnswers(scene, S1_TO_S3, index);
  await withCrash(scene, 'S3', () => snapshotNow(scene, 'S3'));
  await endWithS3AsLeader(scene);
}

/** S2 lacks b. So a leader S3 that has lost b gives its place away. */
async function endWithS3AsLeader(scene: Scene): Promise<void> {
  scene.director.lose('S1');
  await takeTheLead(scene, 'S3', ['S2']);
  await endInAgreement(scene);
}
