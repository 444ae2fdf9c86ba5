/**
 * Finds the inputs in which a server's shown log and commitIndex went against a rule of the paper.
 *
 * Paper: Figures 2 and 13.
 * Promises: it only explains a failure, and fails no test. It reads no message: the log that its
 * sender showed stands for its content.
 * Read next: seen-hints.ts, which chooses among these; vote-breaches.ts.
 */
import type {BoxId} from '../../host/box';
import {shownCommitIndex, shownTerm} from './handled-inputs';
import type {Breach, HandledInput} from './handled-inputs';
import type {LogView} from './log-view';

/** An input, with its server's log before and after it. */
interface LogStep {
  readonly handled: HandledInput;
  readonly before: LogView;
  readonly after: LogView;
}

/** A step whose input is a message from a server that led when it sent it. */
interface FollowerStep extends LogStep {
  readonly leader: HandledInput;
  readonly leaderLog: LogView;
}

type Finding = Omit<Breach, 'input'> | undefined;

export function findLogBreaches(
  inputs: readonly HandledInput[], servers: readonly BoxId[],
): Breach[] {
  const breaches: Breach[] = [];
  const holders = new EntryHolders();
  for (const handled of inputs) {
    const {log: after, previous, input} = handled;
    if (after === undefined) continue;
    const before = input.kind === 'boot' ? undefined : previous?.log;
    if (after !== before) holders.note(handled.server, after);
    if (before === undefined) continue;
    if (after === before && handled.state === previous?.state) continue;
    const step = {handled, before, after};
    const found = checkOwnSnapshot(step) ?? checkLeader(step, holders, servers) ??
      checkFollower(step);
    if (found !== undefined) breaches.push({...found, input: handled});
  }
  return breaches;
}

/** Remembers which servers have ever held each entry. */
class EntryHolders {
  private readonly serversByEntry = new Map<string, Set<BoxId>>();
  private readonly snapshotIndexByServer = new Map<BoxId, number>();

  note(server: BoxId, log: LogView): void {
    this.snapshotIndexByServer.set(server, log.snapshotIndex);
    for (const index of log.listIndexes()) {
      const key = `${index}/${log.termAt(index)}`;
      const holders = this.serversByEntry.get(key) ?? new Set();
      this.serversByEntry.set(key, holders.add(server));
    }
  }

  mayHaveHeld(server: BoxId, index: number, term: number): boolean {
    const snapshotIndex = this.snapshotIndexByServer.get(server) ?? Infinity;
    if (snapshotIndex >= index) return true;
    return this.serversByEntry.get(`${index}/${term}`)?.has(server) === true;
  }
}

function checkOwnSnapshot(step: LogStep): Finding {
  const {input, server} = step.handled;
  const removed = listRemoved(step);
  if (input.kind !== 'call' || input.method !== 'snapshot' || removed.length === 0) {
    return undefined;
  }
  return {
    kind: 'own snapshot', indexes: removed,
    hint: `${server} took a snapshot, and lost or moved ${nameEntries(removed)}. Does every ` +
      'entry after a snapshot stay in the log, at its index?',
  };
}

function checkLeader(step: LogStep, holders: EntryHolders, servers: readonly BoxId[]): Finding {
  const {handled, after} = step;
  const {server, state} = handled;
  if (state['isLeader'] !== true) return undefined;
  const term = shownTerm(handled);
  const removed = listRemoved(step);
  if (removed.length > 0) {
    return {
      kind: 'leader removes', indexes: removed,
      hint: `${server} led term ${term}, and removed or changed ${nameEntries(removed)} of its ` +
        'own log. Does a leader only ever append (Figure 3)?',
    };
  }
  const indexes = listCommitted(step);
  const index = shownCommitIndex(handled);
  const entryTerm = after.termAt(index);
  if (indexes.length === 0 || entryTerm === undefined || entryTerm >= term) return undefined;
  // An entry that every server holds is safe, whatever its term (§5.4.2).
  if (servers.every(other => holders.mayHaveHeld(other, index, entryTerm))) return undefined;
  const count = servers.filter(other => holders.mayHaveHeld(other, index, entryTerm)).length;
  if (2 * count <= servers.length) return undefined;
  return {
    kind: 'old term', indexes,
    hint: `${server} led term ${term}, and committed up to an entry of term ${entryTerm}. Does a ` +
      'leader count copies only for entries of its own term (Figure 8)?',
  };
}

function checkFollower(logStep: LogStep): Finding {
  const {handled} = logStep;
  const leader = handled.sender;
  if (leader?.log === undefined || leader.endsInCrash) return undefined;
  if (leader.state['isLeader'] !== true || handled.state['isLeader'] === true) return undefined;
  const step = {...logStep, leader, leaderLog: leader.log};
  return obeysOldLeader(step) ?? removesWithoutConflict(step) ?? keepsAfterConflict(step) ??
    storesOnMismatch(step) ?? commitsUnchecked(step);
}

function obeysOldLeader(step: FollowerStep): Finding {
  const {handled, leader} = step;
  const indexes = [...listRemoved(step), ...listAdded(step)];
  const isOld = shownTerm(leader) < shownTerm(handled.previous);
  if (!isOld || indexes.length === 0) return undefined;
  return {
    kind: 'old leader', indexes,
    hint: `${handled.server} was in term ${shownTerm(handled.previous)}, and let the leader of ` +
      `term ${shownTerm(leader)} change its log. Does it refuse every request of an earlier term?`,
  };
}

function removesWithoutConflict(step: FollowerStep): Finding {
  const {handled: {server}, before, after, leader, leaderLog} = step;
  // A late request was sent before the leader's newest entries existed.
  const indexes = listRemoved(step).filter(index => !after.agreesAt(index, leaderLog) &&
    (before.agreesAt(index, leaderLog) || before.termAt(index) === shownTerm(leader)));
  if (indexes.length === 0) return undefined;
  const seen = `${server} removed ${nameEntries(indexes)}, which its leader has too.`;
  if (after.snapshotIndex > before.snapshotIndex) {
    return {
      kind: 'snapshot drops', indexes,
      hint: `${seen} It had got a snapshot up to index ${after.snapshotIndex}. Does a log that ` +
        'agrees with a snapshot keep the entries after it (Figure 13)?',
    };
  }
  return {
    kind: 'cut', indexes,
    hint: `${seen} A request may arrive late, or be short. Does a follower cut its log only at ` +
      'an entry that conflicts with a new one (§5.3)?',
  };
}

function keepsAfterConflict(step: FollowerStep): Finding {
  const {handled: {server}, before, after, leaderLog} = step;
  const conflict = before.listIndexes().find(index => index <= after.snapshotIndex
    ? before.conflictsAt(index, leaderLog) : before.conflictsAt(index, after));
  if (conflict === undefined) return undefined;
  const indexes = after.listIndexes(conflict + 1)
    .filter(index => after.agreesAt(index, before) && !after.agreesAt(index, leaderLog));
  if (indexes.length === 0) return undefined;
  return {
    kind: 'kept tail', indexes,
    hint: `${server} replaced entry ${conflict}, but kept ${nameEntries(indexes)} after it. Does ` +
      'a conflict remove all entries that follow it (§5.3)?',
  };
}

function storesOnMismatch(step: FollowerStep): Finding {
  const {handled: {server}, after, leader, leaderLog} = step;
  const added = listAdded(step);
  const misplaced = added.filter(index =>
    index > leaderLog.lastIndex || after.conflictsAt(index, leaderLog));
  if (misplaced.length > 0) {
    return {
      kind: 'misplaced', indexes: misplaced,
      hint: `${server} stored ${nameEntries(misplaced)}, which ${leader.server} does not have at ` +
        'that place. Does each entry go to its own index, even if a request comes twice?',
    };
  }
  const stale = after.listIndexes()
    .filter(index => index < (added.at(-1) ?? 0) && after.conflictsAt(index, leaderLog));
  if (stale.length === 0) return undefined;
  return {
    kind: 'mismatch', indexes: [...stale, ...added],
    hint: `${server} stored ${nameEntries(added)}, although its entry ${stale.at(-1)} differs ` +
      'from the leader\'s. Does it compare the term before the new entries, and that of each one?',
  };
}

function commitsUnchecked(step: FollowerStep): Finding {
  const {handled, after, leader, leaderLog} = step;
  const committed = listCommitted(step);
  const stale = committed.filter(index => after.conflictsAt(index, leaderLog));
  if (stale.length > 0) {
    return {
      kind: 'commits leftover', indexes: stale,
      hint: `${handled.server} committed ${nameEntries(stale)}, left over from term ` +
        `${after.termAt(stale[0]!)}. Does a follower commit only up to the last entry that this ` +
        'request has confirmed (Figure 2)?',
    };
  }
  const early = committed.filter(index => index > shownCommitIndex(leader));
  if (early.length === 0) return undefined;
  return {
    kind: 'commits ahead', indexes: early,
    hint: `${handled.server} committed ${nameEntries(early)} before its leader had. Does a ` +
      'follower take its commitIndex only from the leader\'s?',
  };
}

/** Lists the entries that are gone or replaced, except those that a snapshot covers. */
function listRemoved({before, after}: LogStep): number[] {
  return before.listIndexes(after.snapshotIndex + 1)
    .filter(index => !before.agreesAt(index, after));
}

function listAdded({before, after}: LogStep): number[] {
  return after.listIndexes().filter(index => !after.agreesAt(index, before));
}

function listCommitted({handled, after}: LogStep): number[] {
  const committedBefore = shownCommitIndex(handled.previous);
  return after.listIndexes()
    .filter(index => index > committedBefore && index <= shownCommitIndex(handled));
}

function nameEntries(indexes: readonly number[]): string {
  if (indexes.length === 1) return `entry ${indexes[0]}`;
  return `entries ${indexes[0]} to ${indexes.at(-1)}`;
}
