/**
 * The steps that stories about snapshots share.
 *
 * Paper: §7.
 * Read next: d-02-stories.spec.ts.
 */
import type {ServerId} from '../../harness/raft/messages';
import {LabFailure} from '../../harness/scenario';
import type {HeldMessage} from '../../harness/world/mail';
import {GROWTH, LONG, awaitLongMessage} from './long-mail';
import type {Link} from './long-mail';
import {beginWithLeader, commit, numbered} from './story-verbs';
import type {Scene} from './story-verbs';

/** Most leaders have sent an unanswered request again after so many heartbeats. */
const HEARTBEATS_TO_RESEND = 6;

/** The service hands over its present state. */
export async function snapshotNow({cluster, director}: Scene, server: ServerId): Promise<void> {
  await director.settle([server]);
  const index = cluster.lastApplied(server);
  director.needs(index > 0, `give ${server} a snapshot, as it has applied nothing`);
  if (index > 0) await cluster.takeSnapshot(server, index);
  await director.settle([server]);
}

/** S1 leads. It commits commands with S2 alone, and replaces them by a snapshot that S3 needs. */
export async function leaveBehindSnapshot(
  scene: Scene, commands: readonly string[] = numbered('a', 3),
): Promise<void> {
  await beginWithLeader(scene);
  await commit(scene, 'S1', ['S2'], commands);
  await snapshotNow(scene, 'S1');
  scene.director.lose('S1');
}

/** The leader's clock runs for a while. Of all that it sends a follower, the longest arrives. */
export async function sendAgain(scene: Scene, leader: ServerId, follower: ServerId): Promise<void> {
  await runUntilResent(scene, leader, follower);
  await scene.director.deliverOne(leader, follower, 'longest');
}

async function runUntilResent(
  {cluster, director}: Scene, leader: ServerId, follower: ServerId,
): Promise<void> {
  director.lose(leader, [follower]);
  await director.runClocks([leader], HEARTBEATS_TO_RESEND * cluster.settings.heartbeatIntervalMs);
}

/** Waits until the leader's snapshot is on its way. The test's `snapshotLength` must be LONG. */
export function awaitSnapshot(scene: Scene, link: Link): Promise<readonly HeldMessage[]> {
  scene.director.lose(link.leader, [link.follower]);
  const wanted = {content: 'its snapshot', lengthMin: LONG, lengthMax: GROWTH * LONG};
  return awaitLongMessage(scene, link, wanted);
}

/** Like sendAgain, in a story in which nothing but the snapshot may reach the follower. */
export async function sendOnlySnapshot(scene: Scene, {leader, follower}: Link): Promise<void> {
  await runUntilResent(scene, leader, follower);
  const mail = scene.director.heldMail(leader, follower);
  const hasSnapshot = mail.some(({message}) => message.length >= LONG);
  await scene.director.deliverOne(leader, follower, 'longest');
  const step = `make ${leader} send its snapshot before ${follower} had refused a request`;
  scene.director.needs(hasSnapshot, step);
}

/** @param coveredBytes the bytes of the commands that the server's snapshot covers. */
export function expectLogGone(
  {director, world}: Scene, server: ServerId, coveredBytes: number,
): void {
  if (director.missedStep !== undefined) return;
  const [bytes, most] = [world.storedBytes(server), coveredBytes / 2];
  if (bytes <= most) return;
  throw new LabFailure({
    kind: 'cost', rule: 'snapshot-frees-the-disk',
    claim: `Too many bytes stored: ${bytes}, at most ${most} allowed for ${server}, whose ` +
      `snapshot covers ${coveredBytes} bytes of commands.`,
    why: {
      source: '§7',
      text: 'The point of a snapshot is to discard the log. Otherwise the disk eventually fills ' +
        'up.',
    },
    hint: 'Does your server call rewrite when it takes a snapshot, and when it receives one?',
  });
}
