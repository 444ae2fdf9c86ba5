/**
 * Computes the outcome that a store gives after it has applied a log, also a store with a
 * mistake.
 *
 * Paper: §7, §8.
 * Read next: wrong-answer.ts.
 */
import {outputOf, valueAfter} from '../../../linearizability/kv-model';
import type {KvCommand, KvOutcome} from '../../../raft/kv-messages';

/** The command at index 1 comes first. null does nothing. */
export type Commands = readonly (KvCommand | null)[];

export interface Damage {
  /** Entries at these indexes are never applied. */
  readonly skipped?: readonly number[];
  /** Entries at these indexes are performed, although their serials are not new. */
  readonly repeated?: readonly number[];
  /** The store forgets all sessions after the entry at this index. */
  readonly sessionsLostAt?: number;
}

/** Undefined if the store cannot know the outcome, because it has not applied the write. */
export function modelOutcome(
  commands: Commands, asked: KvCommand, {skipped = [], repeated = [], sessionsLostAt}: Damage = {},
): KvOutcome | undefined {
  const values = new Map<string, string | null>();
  const serials = new Map<string, number>();
  const askedIdentity = identityOf(asked);
  let outcome: KvOutcome | undefined;
  for (const [position, command] of commands.entries()) {
    if (position === sessionsLostAt) serials.clear();
    if (command === null || skipped.includes(position + 1)) continue;
    const {session, operation} = command;
    const isKnown = session !== null && session.serial <= (serials.get(session.clientId) ?? 0);
    if (isKnown && !repeated.includes(position + 1)) continue;
    if (session !== null) serials.set(session.clientId, session.serial);
    const value = values.get(operation.key) ?? null;
    if (identityOf(command) === askedIdentity) outcome = outputOf(value, operation);
    values.set(operation.key, valueAfter(value, operation));
  }
  return asked.operation.op === 'get' ? values.get(asked.operation.key) ?? null : outcome;
}

/** Without a session, the last entry with the same operation counts as the request's. */
function identityOf({session, operation}: KvCommand): string {
  return session === null ? JSON.stringify(operation) : `${session.serial} ${session.clientId}`;
}

/** A student's server may put commands of its own form into the log. */
export function isKvCommand(command: unknown): command is KvCommand {
  const {session, operation} = (command ?? {}) as Partial<KvCommand>;
  return session !== undefined && typeof operation?.key === 'string' &&
    (operation.op === 'get' || operation.op === 'delete' || typeof operation.value === 'string');
}
