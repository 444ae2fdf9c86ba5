/**
 * Finds the mistake with a snapshot that would give a wrong outcome.
 *
 * Paper: §7, §8.
 * Promises: a mistake is named only if a model store with that mistake gives the very same outcome.
 * Read next: wrong-answer.ts, which finds the outcome.
 */
import type {KvOutcome} from '../../../raft/kv-messages';
import type {Origin} from '../../../world/lab-failure';
import type {Step} from '../../../world/trace';
import {
  EVERY_ENTRY_HINT, applyStep, describeAnswer, outcomeWith, writesToKey,
} from './answer-context';
import type {Run} from './answer-context';
import type {GivenAnswer, Restore} from './kv-answers';
import {modelOutcome} from './model-store';
import type {Commands} from './model-store';

/** A snapshot that is taken late is tried with up to this many entries too many. */
const ENTRIES_AHEAD_MAX = 5;
const TAKING = 'kv-server.@takeSnapshot';
const NEVER_RESTORED = {
  module: 'kv-server', method: 'restore', functions: ['kv-server.restore'],
  hint: 'Nothing in kv-server.ts calls KvStore.restore. How does `data` get into your store?',
};
const AFTER_RESTART_HINT = 'Does KvServer.apply give every entry to the store, also after a ' +
  'restart, when nobody waits for it? If so, did the store take that write for a retry?';

export function damagedSnapshot(
  answer: GivenAnswer, commands: Commands, steps: readonly Step[],
): Origin | undefined {
  const {command, outcome, restores} = answer;
  const restore = restores.at(-1);
  // A server that is merely behind gives the outcome of its own log, whatever it has restored.
  if (restore === undefined || outcome === outcomeWith({}, answer, commands)) return undefined;
  const isAsRestored = command.operation.op === 'get' &&
    outcome === modelOutcome(commands.slice(0, restore.index), command);
  const run = {commands, steps};
  const origin = isAsRestored ? skippedWrites(answer, restore, run)
    : noteText(lostSession(answer, restore, commands), restore) ??
      lostEntry(answer, restore, commands) ?? repeatedEntries(answer, restore, run) ??
      keptValue(answer, restore, run) ?? noteText(lostValue(answer, restore, run), restore);
  return origin && {...origin, unlessCalled: NEVER_RESTORED};
}

/** A snapshot may be JSON text, but then restore finds no fields in it unless it parses it. */
function noteText(origin: Origin | undefined, {snapshot}: Restore): Origin | undefined {
  return origin === undefined || !snapshot.startsWith('"') ? origin : {
    ...origin, text: `${origin.text} The whole snapshot is one string.`,
    hint: `Is there a JSON.parse for your JSON.stringify? You need neither. ${origin.hint}`,
    functions: [...origin.functions, TAKING],
  };
}

function skippedWrites(answer: GivenAnswer, restore: Restore, {commands, steps}: Run): Origin {
  const [index = 0] = writesToKey(answer, commands, {after: restore.index, upTo: answer.applied});
  const isSnapshotSound = isSavedBefore(index, restore, steps);
  return {
    text: `${describeAnswer(answer)}. That was the value at index ${restore.index}, where its ` +
      `snapshot ends. It has applied a write to that key at index ${index}, to no effect.`,
    evidence: restored(answer, restore),
    steps: [...restoreStep(answer, restore, steps), ...applyStep(index, steps, answer.server)],
    ...isSnapshotSound ? {
      why: {
        source: '§5.3, §7',
        text: 'After a snapshot, every server applies each later entry to its store, whether it ' +
          'leads or not. A server that leaves one out gives wrong answers once it leads.',
      },
      hint: isAlone(answer, steps) ? AFTER_RESTART_HINT : EVERY_ENTRY_HINT,
      functions: ['kv-server.apply', 'kv-store.apply'],
    } : {
      hint: 'Did the store take that write for a retry? Is the snapshot a copy of all values and ' +
        'all sessions, or can later commands still change an object in it?',
      functions: ['kv-store.snapshot', 'kv-store.apply', 'kv-server.apply'],
    },
  };
}

/** A cluster of one server has no follower to ask about. */
function isAlone({server}: GivenAnswer, steps: readonly Step[]): boolean {
  return steps.every(step =>
    step.kind !== 'effect' || step.effect.kind !== 'apply' || step.box === server);
}

/** An entry cannot have changed a snapshot that a disk held before anybody applied the entry. */
function isSavedBefore(index: number, {snapshot}: Restore, steps: readonly Step[]): boolean {
  const [applied = 0] = applyStep(index, steps);
  return steps.some(step => step.sequence < applied && step.kind === 'effect' &&
    step.effect.kind === 'rewrite' && step.effect.records.some(one => one.includes(snapshot)));
}

function lostSession(
  answer: GivenAnswer, restore: Restore, commands: Commands,
): Origin | undefined {
  const {index, snapshot} = restore;
  const retrying = retryingClients(answer, restore, commands);
  if (retrying.length === 0) return undefined;
  if (answer.outcome !== outcomeWith({sessionsLostAt: index}, answer, commands)) return undefined;
  const clientIds = commands.slice(0, index).flatMap(one => one?.session?.clientId ?? []);
  const isSaved = (id: string): boolean => snapshot.includes(JSON.stringify(id).slice(1, -1));
  const unsaved = retrying.find(id => !isSaved(id));
  const hasSessions = clientIds.some(isSaved);
  const contents = `${unsaved === undefined ? 'contains' : 'lacks'} the clientId ` +
    `${JSON.stringify(unsaved ?? retrying[0])} of the retry`;
  return {
    text: `${describeAnswer(answer)}, as if it had lost its sessions when it restored the ` +
      `snapshot. That snapshot ${hasSessions ? contents : 'contains no clientId'}.`,
    why: {
      source: '§7, §8',
      text: 'A snapshot replaces the entries from which a server knows its clients. If the ' +
        'sessions do not come back with it, a retry is performed a second time.',
    },
    evidence: restored(answer, restore),
    ...hasSessions && unsaved === undefined ? {
      hint: 'Does restore bring all sessions back, in the form that apply looks for? Does ' +
        'snapshot keep the last serial and the outcome of each? Does KvServer.restore load the ' +
        'store that apply uses?',
      functions: ['kv-store.restore', 'kv-store.snapshot', 'kv-server.restore', 'kv-store.apply'],
    } : {
      hint: 'Print what KvStore.snapshot returns. Does it keep every session, whatever its ' +
        'outcome, as plain JSON? Does raft.takeSnapshot get all of it?',
      functions: ['kv-store.snapshot', TAKING],
    },
  };
}

/** The clients that repeated, after the snapshot, a write to the answer's key from before it. */
function retryingClients(
  answer: GivenAnswer, {index}: Restore, commands: Commands,
): readonly string[] {
  const before = commands.slice(0, index).flatMap(one => one?.session ?? []);
  return writesToKey(answer, commands, {after: index, upTo: answer.applied})
    .flatMap(at => commands[at - 1]?.session ?? [])
    .filter(({clientId, serial}) =>
      before.some(one => one.clientId === clientId && one.serial >= serial))
    .map(({clientId}) => clientId);
}

function lostEntry(answer: GivenAnswer, restore: Restore, commands: Commands): Origin | undefined {
  // A server that has restored a short state takes its next snapshot of that state.
  const skipped = [[restore], answer.restores].map(all => all.map(({index}) => index))
    .find(indexes => answer.outcome === outcomeWith({skipped: indexes}, answer, commands));
  return skipped === undefined ? undefined : {
    text: `${describeAnswer(answer)}, as if each snapshot that it restored lacked its last entry ` +
      `(index ${[...new Set(skipped)].join(', ')}).`,
    why: {
      source: '§7, Figure 12',
      text: 'A server that restores a snapshot goes on with the entry after its index. An entry ' +
        'up to that index that is not in the state is lost.',
    },
    evidence: restored(answer, restore),
    hint: 'Does apply give the entry to the store before it takes a snapshot? Does the snapshot ' +
      'hold the state as it is then, and get the index of that entry?',
    functions: ['kv-server.apply', TAKING, 'kv-store.snapshot'],
  };
}

function repeatedEntries(
  answer: GivenAnswer, restore: Restore, {commands, steps}: Run,
): Origin | undefined {
  const {index} = restore;
  const later = commands.slice(index, answer.applied);
  const ahead = 1 + later.slice(0, ENTRIES_AHEAD_MAX).findIndex((_, n) => answer.outcome ===
    modelOutcome([...commands.slice(0, index + n + 1), ...later], answer.command));
  return ahead === 0 ? undefined : {
    text: `${describeAnswer(answer)}, as if its snapshot up to index ${index} already held the ` +
      `entry at index ${index + ahead}, which it then applied again.`,
    why: {
      source: '§7, Figure 12',
      text: 'A server that restores a snapshot goes on with the entry after its index. A later ' +
        'entry that is already in the state takes effect twice.',
    },
    evidence: restored(answer, restore),
    steps: [
      ...restoreStep(answer, restore, steps),
      ...applyStep(index + ahead, steps.filter(({atMs}) => atMs >= restore.atMs), answer.server),
    ],
    hint: 'Which index do you pass to raft.takeSnapshot? Is it that of the last entry that the ' +
      'store has applied when you call KvStore.snapshot, and does that return a copy?',
    functions: [TAKING, 'kv-server.apply', 'kv-store.snapshot'],
  };
}

function keptValue(
  answer: GivenAnswer, restore: Restore, {commands, steps}: Run,
): Origin | undefined {
  const {index, appliedBefore} = restore;
  const {key} = answer.command.operation;
  const valueAt = (upTo: number): KvOutcome | undefined =>
    modelOutcome(commands.slice(0, upTo), {session: null, operation: {op: 'get', key}});
  const skipped = writesToKey(answer, commands, {after: appliedBefore, upTo: index});
  // An absent key may as well be missing from the snapshot.
  if (valueAt(appliedBefore) === null) return undefined;
  if (answer.outcome !== outcomeWith({skipped}, answer, commands)) return undefined;
  const isDeleted = valueAt(index) === null;
  return {
    text: `${describeAnswer(answer)}, as if it had kept its old value of that key when it ` +
      `restored the snapshot. By index ${index}, the key was ${isDeleted ? 'deleted' : 'changed'}.`,
    why: {
      source: '§7; Figure 13, step 8',
      text: 'A snapshot replaces everything that the store held before. A key that is not in ' +
        'the snapshot is absent afterwards.',
    },
    evidence: restored(answer, restore),
    steps: [...applyStep(skipped.at(-1) ?? 0, steps), ...restoreStep(answer, restore, steps)],
    hint: 'Does KvStore.restore forget all old keys, or only add those of the snapshot? Does ' +
      'KvServer.restore always call it?',
    functions: ['kv-store.restore', 'kv-server.restore'],
  };
}

function lostValue(
  answer: GivenAnswer, restore: Restore, {commands, steps}: Run,
): Origin | undefined {
  const skipped = writesToKey(answer, commands, {after: 0, upTo: restore.index});
  if (answer.outcome !== outcomeWith({skipped}, answer, commands)) return undefined;
  const key = JSON.stringify(answer.command.operation.key);
  // A snapshot may itself be JSON text, so the key may be quoted twice.
  const hasKey = (snapshot: string): boolean =>
    snapshot.includes(key) || snapshot.includes(JSON.stringify(key).slice(1, -1));
  const isInAnother = steps.some(step =>
    step.kind === 'effect' && step.effect.kind === 'restore' && hasKey(step.effect.snapshot));
  const isSaved = hasKey(restore.snapshot);
  const makers = ['kv-store.snapshot', 'kv-server.apply'];
  const isEmpty = outcomeWith({}, answer, commands) === '';
  return {
    text: `${describeAnswer(answer)}, as if that key had been absent after it restored the ` +
      `snapshot. That snapshot ${isSaved ? 'contains' : 'lacks'} the text ${key}` +
      `${isInAnother && !isSaved ? ', but another snapshot of this run contains it' : ''}.`,
    why: {
      source: '§5.3, §7',
      text: isSaved
        ? 'A snapshot replaces all entries up to its index. A value that does not come back ' +
          'with it is lost.'
        : 'Every server applies every committed entry to its own store, and makes its snapshots ' +
          'from that store. A write that misses either step is lost on that server.',
    },
    evidence: restored(answer, restore),
    steps: [...applyStep(skipped.at(-1) ?? 0, steps), ...restoreStep(answer, restore, steps)],
    ...isSaved ? {
      hint: 'Does restore bring all values back, in the form that the store looks for? Does ' +
        'KvServer.restore always call it, with `data` and on the store that apply uses?' +
        (isEmpty ? ' This value was "". Do restore and read both tell that from no value?' : ''),
      functions: [
        'kv-store.restore', ...isEmpty ? ['kv-store.read'] : [], 'kv-server.restore',
        'kv-store.snapshot',
      ],
    } : {
      hint: 'Does apply give every entry to the store, also ' +
        (isAlone(answer, steps) ? 'after a restart, when' : 'on a follower, where') +
        ' nobody waits for it? Does snapshot keep every key, as plain JSON? Does the server pass ' +
        'that to raft.takeSnapshot, and go on with the same store?',
      functions: [...isInAnother ? makers.toReversed() : makers, TAKING],
    },
  };
}

function restoreStep(
  {server}: GivenAnswer, {atMs}: Restore, steps: readonly Step[],
): readonly number[] {
  return steps.filter(step => step.kind === 'effect' && step.effect.kind === 'restore' &&
    step.box === server && step.atMs === atMs).map(({sequence}) => sequence);
}

function restored({server}: GivenAnswer, {index, atMs}: Restore): NonNullable<Origin['evidence']> {
  return {who: server, atMs, what: `restored a snapshot to index ${index}`};
}
