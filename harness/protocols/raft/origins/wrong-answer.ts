/**
 * Finds the first outcome that does not follow from the log, and the mistake that would give it.
 *
 * Paper: §7, §8.
 * Promises: a mistake is named only if a model store with that mistake gives the very same outcome.
 * Read next: kv-answers.ts; model-store.ts.
 */
import {kvModel} from '../../../linearizability/kv-model';
import type {KvOutcome} from '../../../raft/kv-messages';
import type {FailureParts, Origin, RuleId} from '../../../world/lab-failure';
import type {Step} from '../../../world/trace';
import type {ServerView} from '../cluster/server-view';
import {answersIn} from './kv-answers';
import type {GivenAnswer, Restore} from './kv-answers';
import {isKvCommand, modelOutcome} from './model-store';
import type {Commands, Damage} from './model-store';

const OF_OUTCOMES: ReadonlySet<RuleId | undefined> = new Set<RuleId>([
  'operations-have-their-outcome', 'linearizable-history', 'appends-once',
  'one-outcome-of-one-request',
]);

export function wrongAnswer(
  {rule}: FailureParts, views: readonly ServerView[], steps: readonly Step[],
): Origin | undefined {
  const commands = OF_OUTCOMES.has(rule) ? appliedCommands(views) : [];
  if (commands.length === 0) return undefined;
  const answer = answersIn(steps).find(one => isWrong(one, commands));
  if (answer === undefined) return undefined;
  return earlyRead(answer, commands) ?? damagedSnapshot(answer, commands);
}

function damagedSnapshot(answer: GivenAnswer, commands: Commands): Origin | undefined {
  const {command, outcome, restores} = answer;
  const restore = restores.at(-1);
  // A server that is merely behind gives the outcome of its own log, whatever it has restored.
  if (restore === undefined || outcome === outcomeWith({}, answer, commands)) return undefined;
  const isAsRestored = command.operation.op === 'get' &&
    outcome === modelOutcome(commands.slice(0, restore.index), command);
  return isAsRestored ? skippedWrites(answer, restore)
    : lostSession(answer, restore, commands) ?? lostEntry(answer, restore, commands);
}

/** Empty if a command has a form that the model does not know. */
function appliedCommands(views: readonly ServerView[]): Commands {
  const [furthest] = views.toSorted((a, b) => b.state.lastApplied - a.state.lastApplied);
  const all = furthest?.log.slice(0, furthest.state.lastApplied).map(({command}) => command) ?? [];
  const known = all.flatMap(command => command === null || isKvCommand(command) ? [command] : []);
  return known.length === all.length ? known : [];
}

/** A read may show any state from its arrival on. A late copy of a write may be answered null. */
function isWrong(answer: GivenAnswer, commands: Commands): boolean {
  const {command, outcome, applied, committedAtArrival} = answer;
  const last = Math.max(applied, committedAtArrival);
  if (last > commands.length) return false;
  if (command.operation.op !== 'get') {
    return outcome !== null && outcome !== modelOutcome(commands.slice(0, applied), command);
  }
  for (let index = last; index >= committedAtArrival; index--) {
    if (outcome === modelOutcome(commands.slice(0, index), command)) return false;
  }
  return true;
}

function earlyRead(answer: GivenAnswer, commands: Commands): Origin | undefined {
  const {server, command, outcome, applied, appliedAtArrival, committedAtArrival} = answer;
  const isOld = command.operation.op === 'get' && applied >= committedAtArrival &&
    outcome === modelOutcome(commands.slice(0, appliedAtArrival), command);
  return !isOld ? undefined : {
    text: `${inWords(answer)}. That was the value when the request arrived, at index ` +
      `${appliedAtArrival}. By the time of the answer, ${server} had applied index ${applied}.`,
    why: {
      source: '§8',
      text: 'A leader may not have applied all committed entries when a read arrives. ' +
        'raft.read() waits for them, so only a value that is read afterwards is up to date.',
    },
    hint: 'Does handleRequest look at the store only after raft.read() has resolved? Does apply ' +
      'give each entry to the store at once, even if nobody waits for it?',
    functions: ['kv-server.handleRequest', 'kv-server.apply'],
  };
}

function skippedWrites(answer: GivenAnswer, restore: Restore): Origin {
  return {
    text: `${inWords(answer)}. That was the value at index ${restore.index}, where its snapshot ` +
      'ends. It has applied a later write to that key, to no effect.',
    evidence: restored(answer, restore),
    hint: 'Did the store take that write for a retry? Is the snapshot a copy of all values and ' +
      'all sessions, or can later commands still change an object in it?',
    functions: ['kv-store.snapshot', 'kv-store.apply', 'kv-server.apply'],
  };
}

function lostSession(
  answer: GivenAnswer, restore: Restore, commands: Commands,
): Origin | undefined {
  const {index, snapshot} = restore;
  if (answer.outcome !== outcomeWith({sessionsLostAt: index}, answer, commands)) return undefined;
  const clientIds = commands.slice(0, index).flatMap(one => one?.session?.clientId ?? []);
  const hasSessions = clientIds.some(id => snapshot.includes(JSON.stringify(id).slice(1, -1)));
  return {
    text: `${inWords(answer)}, as if it had lost its sessions when it restored the snapshot. ` +
      `That snapshot contains ${hasSessions ? 'a' : 'no'} clientId.`,
    why: {
      source: '§7, §8',
      text: 'A snapshot replaces the entries from which a server knows its clients. If the ' +
        'sessions do not come back with it, a retry is performed a second time.',
    },
    evidence: restored(answer, restore),
    ...hasSessions ? {
      hint: 'Does snapshot keep every session, whatever its outcome? Does restore bring them all ' +
        'back, in the form that apply looks for?',
      functions: ['kv-store.snapshot', 'kv-store.restore', 'kv-store.apply'],
    } : {
      hint: 'Print what KvStore.snapshot returns. Are the sessions in it, as plain JSON?',
      functions: ['kv-store.snapshot'],
    },
  };
}

function lostEntry(answer: GivenAnswer, restore: Restore, commands: Commands): Origin | undefined {
  // A server that has restored a short state takes its next snapshot of that state.
  const skipped = [[restore], answer.restores].map(all => all.map(({index}) => index))
    .find(indexes => answer.outcome === outcomeWith({skipped: indexes}, answer, commands));
  return skipped === undefined ? undefined : {
    text: `${inWords(answer)}, as if each snapshot that it restored lacked its last entry ` +
      `(index ${[...new Set(skipped)].join(', ')}).`,
    why: {
      source: '§7, Figure 12',
      text: 'A server that restores a snapshot goes on with the entry after its index. An entry ' +
        'up to that index that is not in the state is lost.',
    },
    evidence: restored(answer, restore),
    hint: 'Has the store applied the entry at index by the time you call KvStore.snapshot? Does ' +
      'that return the state as it is then?',
    functions: ['kv-server.apply', 'kv-store.snapshot'],
  };
}

function outcomeWith(
  damage: Damage, {command, applied}: GivenAnswer, commands: Commands,
): KvOutcome | undefined {
  return modelOutcome(commands.slice(0, applied), command, damage);
}

function restored({server}: GivenAnswer, {index, atMs}: Restore): NonNullable<Origin['evidence']> {
  return {who: server, atMs, what: `restored a snapshot to index ${index}`};
}

function inWords({server, atMs, command: {operation}, outcome}: GivenAnswer): string {
  return `At t=${atMs}ms, ${server} answered ${kvModel.describeInput(operation)} with ` +
    (kvModel.describeOutput(operation, outcome) || 'null');
}
