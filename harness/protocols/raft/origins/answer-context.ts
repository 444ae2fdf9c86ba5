/**
 * Relates an answer of a server to its log and to the trace, and puts it into words.
 *
 * Read next: wrong-answer.ts and damaged-snapshot.ts, which use it.
 */
import {kvModel} from '../../../linearizability/kv-model';
import type {KvOutcome} from '../../../raft/kv-messages';
import type {Step} from '../../../world/trace';
import type {GivenAnswer} from './kv-answers';
import {modelOutcome} from './model-store';
import type {Commands, Damage} from './model-store';

export const EVERY_ENTRY_HINT = 'Does KvServer.apply give every entry to the store, also on a ' +
  'follower, where nobody waits for it? If so, did the store take that write for a retry?';

export interface Run {
  readonly commands: Commands;
  readonly steps: readonly Step[];
}

/** The indexes of the entries that write to the key of the answer. */
export function writesToKey(
  {command}: GivenAnswer, commands: Commands,
  {after, upTo}: {readonly after: number; readonly upTo: number},
): readonly number[] {
  return commands.slice(after, upTo).flatMap((one, n) =>
    one?.operation.key === command.operation.key && one.operation.op !== 'get'
      ? [after + n + 1] : []);
}

/** The first step that applies the entry, as a sequence number. Empty if the trace has none. */
export function applyStep(
  index: number, steps: readonly Step[], server?: string,
): readonly number[] {
  const found = steps.find(step => step.kind === 'effect' && step.effect.kind === 'apply' &&
    step.effect.index === index && step.box === (server ?? step.box));
  return found === undefined ? [] : [found.sequence];
}

export function outcomeWith(
  damage: Damage, {command, applied}: GivenAnswer, commands: Commands,
): KvOutcome | undefined {
  return modelOutcome(commands.slice(0, applied), command, damage);
}

export function describeAnswer(
  {server, atMs, command: {operation}, outcome}: GivenAnswer,
): string {
  return `At t=${atMs}ms, ${server} answered ${kvModel.describeInput(operation)} with ` +
    (kvModel.describeOutput(operation, outcome) || 'null');
}

/** The first index with the same clientId and serial. Infinity for a command without a session. */
export function firstCopy(command: Commands[number] | undefined, commands: Commands): number {
  const session = command?.session;
  return session == null ? Infinity : 1 + commands.findIndex(one =>
    one?.session?.clientId === session.clientId && one.session.serial === session.serial);
}
