/**
 * What a server must know that starts again with a snapshot on its disk.
 *
 * Paper: §7; Figure 2, "State": what is persistent.
 * Read next: b-03-taking.spec.ts.
 */
import {LabFailure} from '../../harness/scenario';
import type {Comparison} from '../../harness/world/lab-failure';
import type {Because, Scene} from '../../harness/scenario';
import type {ServerId} from '../../harness/raft/messages';
import {giveLog, lead} from './b-scene';

const BEGINS: Because = {
  source: '§7; Figure 2, "State"',
  text: 'All entries that the snapshot replaces are committed and applied, even after a crash. ' +
    'They are no longer in the log, so a restarted server needs that snapshot for its state, and ' +
    'must go on from its index.',
};

/** The log of S3. */
export interface Held {
  readonly has: string;
  /** The term in which S1 has reached it since, up to its second entry. */
  readonly term?: number;
}

/** S1 leads, has six entries and discards four of them; S3 has something else. */
export async function leadWithout(scene: Scene, {has, term}: Held): Promise<void> {
  const {cluster} = scene;
  cluster.hold({to: 'S3'});
  await lead(scene, 'S1', '1 1 3 3 3 3');
  // S1 does not hear what S3 answers, or it would not send a snapshot of what S3 holds.
  cluster.hold({});
  await giveLog(scene, 'S3', {like: 'S1', log: has, commitIndex: Math.min(2, has.length)});
  if (term !== undefined) {
    await cluster.receive('S3', 'S1', {
      type: 'AppendEntries', term, leaderId: 'S1', prevLogIndex: 2, prevLogTerm: 1, entries: [],
      leaderCommit: 2,
    });
  }
  await cluster.takeSnapshot('S1', 4);
  cluster.dropHeld();
  cluster.hold();
}

/** It knows at once what the snapshot stands for, and still has what follows it. */
export function expectBehind(
  {cluster}: Scene, server: ServerId, {index, length}: Record<'index' | 'length', number>,
): void {
  const {state: {commitIndex, lastApplied}, log, restoredIndex} = cluster.view(server);
  const fail = (form: string, how: string, hint: string, compared: Comparison): never => {
    const snapshot = restoredIndex === 0 ? 'no snapshot' : 'a snapshot up to index ' +
      `${restoredIndex}`;
    throw new LabFailure({
      kind: 'contract', rule: 'restarts-behind-its-snapshot', form,
      claim: `${server} restarted ${how}.`,
      facts: [
        {who: server, what: `had a snapshot up to index ${index} and a log up to index ${length}`},
        {who: server, atMs: cluster.nowMs, what: `has ${snapshot}, commitIndex ${commitIndex}, ` +
          `lastApplied ${lastApplied}, log up to index ${log.length}`},
      ],
      why: BEGINS, hint, compared,
    });
  };
  if (restoredIndex < index) {
    const found = restoredIndex === 0 ? 'without state.snapshot'
      : `with a state.snapshot up to index ${restoredIndex}`;
    fail('a snapshot up to index', `${found} — it must have its snapshot up to index ${index}`,
      'Does restore set state.snapshot to the latest snapshot on the disk? Did answer() save it?',
      {actual: restoredIndex, expected: index});
  }
  if (log.length < length) {
    fail('a log up to index', `with log.lastIndex ${log.length} — it must be ${length}`,
      'Does restore add the entries that follow the snapshot? Did answer() save them with it?',
      {actual: log.length, expected: length});
  }
  for (const [field, found] of Object.entries({commitIndex, lastApplied})) {
    if (found >= index) continue;
    fail(field, `with ${field} ${found} — it must be ${index}`,
      `Does restore set ${field} to the last index of the snapshot (§7)?`,
      {actual: found, expected: index});
  }
}
