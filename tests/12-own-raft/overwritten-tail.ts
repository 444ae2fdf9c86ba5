/**
 * Fewer entries of an earlier term replace those of a server. A crash must not bring any back.
 *
 * Paper: §5.3; Figure 8 shows how an earlier term can overwrite a later one.
 * Read next: c-02-stories.spec.ts; d-02-stories.spec.ts.
 */
import {LONG, awaitLongMessage, padded, replicateCommands} from './long-mail';
import {snapshotNow} from './snapshot-verbs';
import {beginWithLeader, endInAgreement, give, tryToLead} from './story-verbs';
import type {Scene} from './story-verbs';

export async function overwrittenTail(scene: Scene, {hasSnapshot = false} = {}): Promise<void> {
  const {director} = scene;
  await beginWithLeader(scene);
  if (hasSnapshot) await snapshotNow(scene, 'S5');
  await give(scene, 'S1', [padded('a')]);
  director.lose('S1');

  // S5 leads a later term, and only S4 gets its entries.
  await director.elect('S5', ['S3', 'S4']);
  await replicateCommands(scene, {leader: 'S5', follower: 'S4'}, {name: 'b', count: 4});
  director.lose('S5');

  // S1 leads again, and replaces them on S5 by its one entry.
  await director.elect('S1', ['S2', 'S3']);
  await awaitLongMessage(scene, {leader: 'S1', follower: 'S5'},
    {content: 'the entry that it lacks', lengthMin: LONG});
  await director.replicate('S1', ['S5']);
  director.lose('S1');

  // If b2 is back on S5, then its log and that of S4 end alike and differ before.
  await director.reboot('S5');
  await tryToLead(scene, 'S5', ['S3', 'S4']);
  await endInAgreement(scene);
}
