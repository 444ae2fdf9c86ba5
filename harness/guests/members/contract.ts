/**
 * The shapes of lab 13's values, and the settings that a test gives to its servers.
 *
 * Promises: a value of the wrong shape is refused in the name of the function that made it.
 * Given. You need not change this file.
 * Read next: member.ts.
 */
import {ContractError} from '../../host/guest';
import {isCount, isRecord} from '../../host/json';
import {refusePromise, showResult} from '../../raft/given/contract';
import type {Culprit} from '../../raft/given/contract';
import type {GivenServer} from '../../raft/given/given-server';
import type {Configuration, Members} from '../../raft/members';
import type {Json, ServerId} from '../../raft/messages';

/** The lab adds these in order. A server that runs up to one of them calls no later code. */
export const FEATURES =
  ['quorum', 'pre-vote', 'check-quorum', 'transfer', 'changes', 'leaving'] as const;

export type Feature = (typeof FEATURES)[number];

export type MemberSettings = {
  readonly voters: readonly ServerId[];
  /** The servers call none of your code for later features. The default is the whole lab. */
  readonly upTo?: Feature | undefined;
};

/** A snapshot's data holds the configuration at its index beside the service's state. */
export type SnapshotData = {readonly configuration: Configuration; readonly service: Json};

/** Lab 7a lets a leader send before it syncs, which is safe only if another disk must agree. */
export const VOTERS_MIN = 2;

const REFUSALS: readonly unknown[] = ['busy', 'behind', 'invalid'];
const PREDICATES = ['isQuorum', 'isTransferring', 'transferTo', 'mayLead'];

const FIELDS_BY_MESSAGE: ReadonlyMap<unknown, readonly string[]> = new Map([
  ['PreVote', ['nextTerm', 'lastLogIndex', 'lastLogTerm']],
  ['PreVoteResults', ['term', 'nextTerm', 'voteGranted']],
  ['TimeoutNow', ['term']],
]);

/** A server that runs up to a feature has that one and all earlier ones. */
export function hasFeature({upTo = 'leaving'}: Partial<MemberSettings>, feature: Feature): boolean {
  return FEATURES.indexOf(feature) <= FEATURES.indexOf(upTo);
}

/** Returns the members that a log entry's command names, if they are two lists of names. */
export function membersIn(command: unknown): Members | undefined {
  return isRecord(command) && isMembers(command['members']) ? command['members'] : undefined;
}

/** Returns the rule that a new message's fields break, if any. They come without the `type`. */
export function findMessageFlaw(type: unknown, fields: unknown): string | undefined {
  const names = FIELDS_BY_MESSAGE.get(type);
  if (names === undefined) return 'lab 13 has no such message';
  if (!isRecord(fields)) return `the message is an object with ${names.join(', ')}`;
  for (const name of names) {
    const isFlag = name === 'voteGranted';
    if (isFlag && typeof fields[name] !== 'boolean') return `${name} is true or false`;
    if (!isFlag && !isCount(fields[name])) return `${name} is a whole number`;
  }
  const extra = Object.keys(fields).find(name => !names.includes(name));
  return extra === undefined ? undefined : `the message has no field ${extra}`;
}

export function findMembersFlaw(value: unknown, servers: readonly ServerId[]): string | undefined {
  if (!isMembers(value)) return 'members are an object with two arrays, voters and learners';
  const {voters, learners, ...rest} = value;
  const extra = Object.keys(rest).find(name => name !== 'index');
  if (extra !== undefined) return `members have no field ${extra}`;
  const names = [...voters, ...learners];
  if (!names.every(id => servers.includes(id))) return `a member is one of ${servers.join(', ')}`;
  if (new Set(names).size < names.length) return 'a member is a voter or a learner, and only once';
  return voters.length < VOTERS_MIN ? `there are at least ${VOTERS_MIN} voters` : undefined;
}

/** Returns the rule that a result of this function breaks, if any. */
function findResultFlaw(name: string, value: unknown, {servers}: GivenServer): string | undefined {
  if (PREDICATES.includes(name) && typeof value !== 'boolean') return 'it returns true or false';
  if (name === 'handlePreVote') return findMessageFlaw('PreVoteResults', value);
  if (name === 'configurationAt') {
    const hasIndex = isRecord(value) && isCount(value['index']);
    return hasIndex ? findMembersFlaw(value, servers) : 'it returns {voters, learners, index}';
  }
  if (name !== 'changeFor' || REFUSALS.includes(value)) return undefined;
  if (isRecord(value)) return findMembersFlaw(value, servers);
  return 'it returns {voters, learners}, "busy", "behind" or "invalid"';
}

/** Wraps the exports of one of your files, or an object of its class, so each call is checked. */
export function checked<Code extends object>(file: string, code: Code, server: GivenServer): Code {
  const call = (name: string, given: readonly unknown[]): unknown => {
    const culprit = inMembers(file, name);
    const method: unknown = Reflect.get(code, name);
    if (typeof method !== 'function') throw new TypeError(`${name} is not a function`);
    const value = server.guard.run(culprit, (): unknown => Reflect.apply(method, code, given));
    // As in lab 6, a new leader may start a loop that awaits its timers.
    if (name !== 'leadershipBegan') refusePromise(value, culprit);
    const flaw = findResultFlaw(name, value, server);
    if (flaw === undefined) return value;
    throw new ContractError(
      `${name} returned ${showResult(value)}: ${flaw} (harness/raft/members.ts).`, culprit);
  };
  return new Proxy({} as Code, {
    get: (_target, name: string) => (...given: unknown[]) => call(name, given),
  });
}

/** Names a function in skeleton/members/. */
export function inMembers(file: string, name: string): Culprit {
  return {module: `#solution/members/${file}`, function: name};
}

function isMembers(value: unknown): value is Members {
  return isRecord(value) && [value['voters'], value['learners']]
    .every(names => Array.isArray(names) && names.every(name => typeof name === 'string'));
}
