/**
 * Figure 8, told from outside: a leader finds an entry of an earlier term on a majority.
 *
 * Paper: §5.4.2, Figure 8.
 * Promises: it also reaches a leader that begins its term with an empty entry, since S2 gets a
 * heartbeat and not that entry.
 * Read next: b-02-stories.spec.ts.
 */
import {S1_TO_S2, replicateCommands} from './long-mail';
import {beginWithLeader, endInAgreement, give, tryToLead} from './story-verbs';
import type {Scene} from './story-verbs';

export interface Figure8 {
  /** The old entries. A server that sends few at a time needs many to go wrong. */
  readonly count: number;
  /** Whether S1 takes a command in its second term, which nobody else gets. */
  readonly hasNewEntry?: boolean;
}

export async function figure8(scene: Scene, {count, hasNewEntry}: Figure8): Promise<void> {
  const {cluster, director} = scene;
  await beginWithLeader(scene);

  // (a) Only S1 and S2 get the entries.
  const index = await replicateCommands(scene, S1_TO_S2, {name: 'a', count});
  director.lose('S1');

  // (b) S5 leads a later term, and nobody gets its entry.
  await director.elect('S5', ['S3', 'S4']);
  await give(scene, 'S5', ['b']);
  director.lose('S5');

  // (c) S1 leads again, and brings the old entries to a majority.
  await director.elect('S1', ['S2', 'S3']);
  director.lose('S1');
  if (hasNewEntry !== true) await director.heartbeat('S1', ['S2']);
  const isCounted = (): boolean => cluster.lastApplied('S1') > index - count;
  await director.replicate('S1', ['S3'], {until: isCounted});
  if (hasNewEntry === true) await give(scene, 'S1', ['c']);
  if (!isCounted()) await director.heartbeat('S1', ['S2']);
  director.lose('S1');

  // (d) S5 can still win, and overwrites them.
  await tryToLead(scene, 'S5', ['S2', 'S4']);
  director.needs(cluster.leads('S5') || hasNewEntry === true, 'make S5 the leader again');
  await endInAgreement(scene);
}
