/**
 * Finds a field of the state that does not hold what state.ts says.
 *
 * Promises: a flaw is fatal only if no working server can have it. Others, such as a key that is
 * added later, count only when some code stumbles over them.
 * Given. You need not change this file.
 * Read next: state-guard.ts.
 */
import type {ServerId} from '../messages';
import type {RaftState} from '../state';

export interface Flaw {
  readonly field: keyof RaftState;
  readonly rule: string;
  readonly isFatal: boolean;
}

export interface CheckedServer {
  readonly state: RaftState;
  readonly servers: readonly ServerId[];
  readonly others: readonly ServerId[];
}

export function findFlaw(
  {state, servers, others}: CheckedServer, isLeading: boolean,
): Flaw | undefined {
  return numberFlaw('currentTerm', state.currentTerm)
    ?? numberFlaw('commitIndex', state.commitIndex)
    ?? numberFlaw('lastApplied', state.lastApplied)
    ?? votesFlaw(state.votesGranted, servers)
    ?? (isLeading ? tableFlaw('matchIndex', state.matchIndex, others) : undefined)
    ?? (isLeading ? tableFlaw('nextIndex', state.nextIndex, others) : undefined)
    ?? nameFlaw('votedFor', state.votedFor)
    ?? nameFlaw('leaderId', state.leaderId);
}

function numberFlaw(field: Flaw['field'], value: number): Flaw | undefined {
  const isWhole = Number.isSafeInteger(value);
  if (isWhole && value >= 0) return undefined;
  return {field, rule: 'it must be a whole number, 0 or more', isFatal: !isWhole};
}

function nameFlaw(field: Flaw['field'], value: unknown): Flaw | undefined {
  if (value === null || typeof value === 'string') return undefined;
  const isFatal = value !== undefined || field === 'votedFor';
  return {field, rule: 'it must be the name of a server, or null', isFatal};
}

function votesFlaw(
  votes: ReadonlySet<ServerId> | undefined, servers: readonly ServerId[],
): Flaw | undefined {
  if (votes?.size === 0) return undefined;
  const isSet = typeof votes?.has === 'function';
  if (isSet && servers.filter(name => votes.has(name)).length === votes.size) return undefined;
  return {field: 'votesGranted', rule: 'it must be a Set of server names', isFatal: true};
}

function tableFlaw(
  field: 'nextIndex' | 'matchIndex', table: Readonly<Record<ServerId, number>> | undefined,
  others: readonly ServerId[],
): Flaw | undefined {
  const least = field === 'nextIndex' ? 1 : 0;
  for (const follower of others) {
    const index = table?.[follower];
    if (index === undefined) {
      // One further key may be the leader's own.
      const strangers = Object.keys(table ?? {}).filter(key => !others.includes(key));
      const rule = `a leader needs a number for each other server: ${others.join(', ')}`;
      return {field, rule, isFatal: strangers.length > 1};
    }
    const isWhole = Number.isSafeInteger(index);
    if (isWhole && index >= least) continue;
    return {field, rule: `each value must be a whole number, ${least} or more`, isFatal: !isWhole};
  }
  return undefined;
}

/** Writes a value as code, because JSON would hide NaN, undefined and the members of a Set. */
export function showState(value: unknown): string {
  if (typeof value !== 'object' || value === null) return showMember(value);
  if (Symbol.iterator in value) {
    const members = Array.from(value as Iterable<unknown>, showMember).join(', ');
    return Array.isArray(value) ? `[${members}]` : `${value.constructor.name} {${members}}`;
  }
  const pairs = Object.entries(value).map(([key, member]) => `"${key}": ${showMember(member)}`);
  return `{${pairs.join(', ')}}`;
}

function showMember(value: unknown): string {
  if (typeof value === 'function') return 'a function';
  if (typeof value === 'object' && value !== null) return 'an object';
  return typeof value === 'string' ? JSON.stringify(value) : String(value);
}
