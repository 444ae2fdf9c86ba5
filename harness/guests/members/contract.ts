/**
 * The shapes of lab 13's values, and the settings that a test gives to its servers.
 *
 * Promises: a value of the wrong shape is refused in the name of the function that made it.
 * Given. You need not change this file.
 * Read next: member.ts.
 */
import {ContractError} from '../../host/guest';
import {isRecord, showArgument} from '../../host/json';
import {refusePromise} from '../../raft/given/contract';
import type {Culprit} from '../../raft/given/contract';
import type {Configuration, Members} from '../../raft/members';
import type {Json, ServerId} from '../../raft/messages';

/** The lab adds these in order. A server that runs up to one of them calls no later code. */
export const FEATURES =
  ['quorum', 'pre-vote', 'check-quorum', 'transfer', 'changes', 'leaving'] as const;

export type Feature = (typeof FEATURES)[number];

export type MemberSettings = {
  readonly voters: readonly ServerId[];
  /** The default is the whole lab. */
  readonly upTo?: Feature | undefined;
  /** True runs the service that only takes notes, in place of the student's KvServer. */
  readonly takesNotes?: boolean;
  readonly snapshotEvery?: number | undefined;
};

/** A snapshot's data holds the configuration at its index beside the service's state. */
export type SnapshotData = {readonly configuration: Configuration; readonly service: Json};

/** Lab 7a lets a leader send before it syncs, which is safe only if another disk must agree. */
export const VOTERS_MIN = 2;

const REFUSALS: readonly unknown[] = ['busy', 'behind', 'invalid'];

const FIELDS_BY_MESSAGE: ReadonlyMap<unknown, readonly string[]> = new Map([
  ['PreVote', ['nextTerm', 'lastLogIndex', 'lastLogTerm']],
  ['PreVoteResults', ['term', 'nextTerm', 'voteGranted']],
  ['TimeoutNow', ['term']],
]);

export function isMemberMessage(message: unknown): boolean {
  return isRecord(message) && FIELDS_BY_MESSAGE.has(message['type']);
}

/** Returns the members that a log entry's command names. */
export function membersIn(command: unknown): Members | undefined {
  return isRecord(command) ? command['members'] as Members | undefined : undefined;
}

/** Returns the rule that a new message's fields break, if any. They come without the `type`. */
export function findMessageFlaw(type: string, fields: unknown): string | undefined {
  const names = FIELDS_BY_MESSAGE.get(type) ?? [];
  if (!isRecord(fields)) return `${type} is an object with ${names.join(', ')}`;
  for (const name of names) {
    if (name !== 'voteGranted' && !isCount(fields[name])) return `${name} is a whole number`;
    if (name === 'voteGranted' && typeof fields[name] !== 'boolean') {
      return `${name} is true or false`;
    }
  }
  const extra = Object.keys(fields).find(name => !names.includes(name));
  return extra === undefined ? undefined : `${type} has no field ${extra}`;
}

export function findMembersFlaw(value: unknown, servers: readonly ServerId[]): string | undefined {
  const {voters, learners} = isRecord(value) ? value : {} as Record<string, unknown>;
  if (!Array.isArray(voters) || !Array.isArray(learners)) {
    return 'members are an object with two arrays, voters and learners';
  }
  const names = [...voters as ServerId[], ...learners as ServerId[]];
  if (!names.every(id => servers.includes(id))) return `a member is one of ${servers.join(', ')}`;
  if (new Set(names).size < names.length) return 'a member is a voter or a learner, and only once';
  return voters.length < VOTERS_MIN ? `there are at least ${VOTERS_MIN} voters` : undefined;
}

export function findConfigurationFlaw(
  value: unknown, servers: readonly ServerId[],
): string | undefined {
  if (isRecord(value) && isCount(value['index'])) return findMembersFlaw(value, servers);
  return 'a configuration is {voters, learners, index}';
}

export function findChangeFlaw(value: unknown, servers: readonly ServerId[]): string | undefined {
  if (isRecord(value)) return findMembersFlaw(value, servers);
  if (REFUSALS.includes(value)) return undefined;
  return 'it returns {voters, learners}, "busy", "behind" or "invalid"';
}

/** @throws ContractError if the function returned a promise, or a value with this flaw. */
export function requireResult(culprit: Culprit, value: unknown, flaw?: string): void {
  refusePromise(value, culprit);
  if (flaw === undefined) return;
  throw new ContractError(
    `${culprit.function} returned ${showArgument(value)}: ${flaw} (harness/raft/members.ts).`,
    culprit);
}

/** @throws ContractError */
export function requireBoolean(culprit: Culprit, value: unknown): boolean {
  const flaw = typeof value === 'boolean' ? undefined : 'it returns true or false';
  requireResult(culprit, value, flaw);
  return value as boolean;
}

/** Names a function in skeleton/members/. */
export function inMembers(file: string, name: string): Culprit {
  return {module: `#solution/members/${file}`, function: name};
}

function isCount(value: unknown): boolean {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}
