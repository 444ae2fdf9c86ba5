/**
 * Stories with late answers, and with requests that repeat entries which S2 has acknowledged.
 *
 * They are for five servers, so that the answers of S2 commit nothing until the story lets S3
 * answer too. S2 then holds committed entries, and does not know that they are committed.
 * Paper: §5.3; Figure 2, "AppendEntries RPC".
 * Read next: long-mail.ts.
 */
import {expectNotApplied} from '../6-timing/agreement';
import {MOMENT_COUNT, withCrash} from './crash-moments';
import {GROWTH, LONG, S1_TO_S2, awaitLongMessage, padded, storeCommand} from './long-mail';
import {beginWithLeader, endInAgreement, give, takeTheLead} from './story-verbs';
import type {Scene} from './story-verbs';

const A = padded('a');
const B = padded('b', GROWTH * LONG);
const C = padded('c', GROWTH * B.length);

/** The request that reaches S2 last, when it has acknowledged a and b. */
const REPEATS = ['copy', 'older', 'overlapping'] as const;

export const REPEAT_CASES = REPEATS.length * MOMENT_COUNT;

/** All requests so far reach S2 again, the oldest last. In the second case it has applied them. */
export async function lateRequests(scene: Scene): Promise<void> {
  const {cluster, director, seed} = scene;
  await beginWithLeader(scene);
  await director.heartbeat('S1', ['S2']);
  await storeCommand(scene, S1_TO_S2, A);
  await director.deliver('S2', 'S1');
  const {index} = await storeCommand(scene, S1_TO_S2, B);
  await commitWithS3(scene, index);
  if (seed === 2) {
    const hasApplied = (): boolean => cluster.lastApplied('S2') >= index;
    await director.replicate('S1', ['S2'], {until: hasApplied});
    director.needs(hasApplied(), 'make S2 apply a command of S1');
  }
  await director.deliverOld('S1', 'S2', messages => messages.toReversed());
  await endWithS2AsLeader(scene);
}

/** S2 crashes over a request that repeats some of its entries. */
export async function crashOverRepeat(scene: Scene): Promise<void> {
  const {director, seed} = scene;
  const repeat = REPEATS[Math.floor((seed - 1) / MOMENT_COUNT) % REPEATS.length]!;
  await beginWithLeader(scene);
  const older = await storeCommand(scene, S1_TO_S2, A);
  await director.deliver('S2', 'S1');
  const newer = await storeCommand(scene, S1_TO_S2, B);
  let mail = repeat === 'older' ? older.mail : newer.mail;
  if (repeat === 'overlapping') {
    await give(scene, 'S1', [C]);
    mail = await awaitLongMessage(scene, S1_TO_S2,
      {content: 'an unanswered command again, with a new one', lengthMin: B.length + C.length});
  }
  await commitWithS3(scene, newer.index);
  const requests = mail.filter(({message}) => message.length >= LONG);
  await withCrash(scene, 'S2', () => director.deliverThese(requests));
  await endWithS2AsLeader(scene);
}

/** S2 and S3 each answer twice for a, and S1 takes b before any answer arrives. */
export async function answersForShorterLog(scene: Scene): Promise<void> {
  const {cluster, director} = scene;
  await beginWithLeader(scene);
  await give(scene, 'S1', [A]);
  for (const follower of ['S2', 'S3', 'S2', 'S3']) {
    const link = {leader: 'S1', follower};
    await awaitLongMessage(scene, link, {content: 'an unanswered command', lengthMin: LONG});
    await director.deliver('S1', follower);
  }
  await give(scene, 'S1', ['b']);
  for (const follower of ['S2', 'S3']) await director.deliver(follower, 'S1');
  await director.runClocks(['S1'], cluster.timing.heartbeatIntervalMs);
  expectNotApplied(cluster, 'b');
  await endInAgreement(scene);
}

/** The held answers of S2 arrive, and S3 makes the majority complete. */
async function commitWithS3({cluster, director}: Scene, index: number): Promise<void> {
  const hasApplied = (): boolean => cluster.lastApplied('S1') >= index;
  await director.deliver('S2', 'S1');
  await director.replicate('S1', ['S3'], {until: hasApplied});
  director.needs(hasApplied(), 'make S1 apply a command after the answers of S2 and S3');
}

/** S4 and S5 have neither a nor b. So a leader S2 that has lost them gives their places away. */
async function endWithS2AsLeader(scene: Scene): Promise<void> {
  scene.director.lose('S1');
  await takeTheLead(scene, 'S2', ['S4', 'S5']);
  await endInAgreement(scene);
}
