/**
 * Tells in plain words what a server has just done, and why.
 *
 * Paper: Figure 2.
 * Promises: a reason is given only if the states confirm it, so it is true of any server's code.
 * Read next: commentator.ts, which joins the sentences of several servers.
 */
import {stateAt} from '../../../feedback/picture/frame';
import type {BoxState, DrawnEntry, DrawnFlight, Timeline} from '../../../feedback/picture/timeline';
import {
  entriesAfter, entriesOnlyIn, hasWonVotes, isNoOp, newlyCommitted, senderState,
} from './server-change';
import type {ServerChange} from './server-change';

/** A deed is a sentence without its subject. */
export interface Deed {
  readonly singular: string;
  /** Several servers can do a deed that has a plural. */
  readonly plural?: string;
  /** The deed goes against this rule of the model. */
  readonly breaks?: string;
}

export function describeChange(change: ServerChange): readonly Deed[] {
  const {before, after, received} = change;
  if (before.look === 'absent') return [];
  if (after.look === 'down') return before.look === 'down' ? [] : [{singular: 'crashes'}];
  if (before.look === 'down') return [describeRestart(change)];
  const deeds = [
    describeRole(change),
    received?.meaning === 'vote request' ? describeVote(change, received) : undefined,
    isAppendEntries(received) ? describeFollowing(change, received) : undefined,
    describeWrite(change),
    describeCommit(change),
  ];
  return deeds.filter(deed => deed !== undefined);
}

export function listNames(names: readonly string[]): string {
  if (names.length < 2) return names.join('');
  return `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
}

function isAppendEntries(flight: DrawnFlight | undefined): flight is DrawnFlight {
  return flight !== undefined && /^(heartbeat|entries)/.test(flight.meaning);
}

function describeRestart({timeline, server, before, after}: ServerChange): Deed {
  const box = timeline.boxes.find(({name}) => name === server)!;
  const lastRunning = stateAt(box, before.event - 1);
  if (lastRunning.remark !== '' && after.remark === '' && lastRunning.term === after.term) {
    const singular = `restarts, and has forgotten its vote in term ${after.term}`;
    return {singular, breaks: 'remember-vote'};
  }
  return {singular: 'restarts as a follower, with the log from its disk'};
}

function describeRole(change: ServerChange): Deed | undefined {
  const {before, after} = change;
  const isNewRole = before.look !== after.look || before.term !== after.term;
  if (!isNewRole) return undefined;
  if (after.look === 'rising') {
    const rest = `for votes in term ${after.term}`;
    return {singular: `times out, and asks ${rest}`, plural: `time out, and ask ${rest}`};
  }
  if (after.look === 'leading') {
    const leads = `leads term ${after.term}`;
    if (!hasWonVotes(change)) {
      return {singular: `${leads}, although it lacks the votes of a majority`};
    }
    return {singular: `wins a majority, and ${leads}${describeRival(change)}`};
  }
  if (before.look !== 'leading') return undefined;
  if (before.term === after.term) return {singular: 'hears from another leader, and steps down'};
  return {singular: `hears of term ${after.term}, and steps down`};
}

/** Two crowns are harmless if their terms differ. */
function describeRival({timeline, event, after}: ServerChange): string {
  const rival = timeline.boxes.find(box => {
    const {look, term = 0} = stateAt(box, event);
    return look === 'leading' && term < after.term!;
  });
  if (rival === undefined) return '';
  return `. ${rival.name} has not heard of that term, so it still thinks that it leads`;
}

function describeVote(change: ServerChange, request: DrawnFlight): Deed | undefined {
  const {timeline, server, before, answer} = change;
  if (answer === undefined) return undefined;
  const {from, term = 0} = request;
  const isOlder = hasOlderLog(timeline, senderState(timeline, request), before);
  const isVoter = before.look === 'quiet';
  const votedFor = isVoter ? /^voted for (.+)/.exec(before.remark)?.[1] : server;
  const hasOtherVote = before.term === term && votedFor !== undefined && votedFor !== from;
  const deed = (verbs: readonly [string, string], reason = ''): Deed =>
    ({singular: `${verbs[0]} ${from}${reason}`, plural: `${verbs[1]} ${from}${reason}`});
  if (answer.meaning === 'yes') {
    const votes = ['votes for', 'vote for'] as const;
    if (hasOtherVote) return {...deed(votes, ' too, in the same term'), breaks: 'vote-once'};
    if (!isOlder) return deed(votes);
    const objection = `, although ${from}'s log is less up to date`;
    return {...deed(votes, objection), breaks: 'up-to-date'};
  }
  const refuses = ['refuses', 'refuse'] as const;
  if (term < before.term!) return deed(refuses, `, because term ${term} is out of date`);
  if (isOlder) return deed(refuses, `, because ${from}'s log is less up to date`);
  if (!hasOtherVote) return deed(refuses);
  if (!isVoter) return {singular: `refuses ${from}, because it has voted for itself`};
  return {
    singular: `refuses ${from}, because it has already voted for ${votedFor}`,
    plural: `refuse ${from}, because they have already voted for ${votedFor}`,
  };
}

function hasOlderLog({entries}: Timeline, candidate: BoxState, voter: BoxState): boolean {
  const {term = 0, index = 0} = entries[candidate.lastEntry] ?? {};
  const {term: voterTerm = 0, index: voterIndex = 0} = entries[voter.lastEntry] ?? {};
  return term === voterTerm ? index < voterIndex : term < voterTerm;
}

function describeFollowing(change: ServerChange, request: DrawnFlight): Deed | undefined {
  const {timeline, before, after, answer} = change;
  const {from, term = 0} = request;
  const lacksPrevious = !hasPreviousEntry(timeline, before, request);
  if (answer?.meaning === 'no') {
    if (term < before.term!) {
      const rest = `${from}, because term ${term} is out of date`;
      return {singular: `refuses ${rest}`, plural: `refuse ${rest}`};
    }
    if (!lacksPrevious) return undefined;
    return {
      singular: `refuses ${from}'s message, because it lacks the entry before the new ones`,
      plural: `refuse ${from}'s message, because they lack the entry before the new ones`,
    };
  }
  if (answer !== undefined && lacksPrevious) {
    const singular = `accepts ${from}'s message, although it lacks the entry before the new ones`;
    return {singular, breaks: 'previous-entry'};
  }
  const added = entriesOnlyIn(timeline, after, before);
  if (added.length === 0) return undefined;
  const names = nameEntries(added);
  const removed = entriesOnlyIn(timeline, before, after);
  if (removed.length === 0) return {singular: `stores ${names}`, plural: `store ${names}`};
  const rest = `${nameEntries(removed)} with ${names}, to match ${from}`;
  return {singular: `replaces ${rest}`, plural: `replace ${rest}`};
}

function hasPreviousEntry(timeline: Timeline, follower: BoxState, {text}: DrawnFlight): boolean {
  const [, index = 0, term = 0] = /prev=(\d+)\/(\d+)/.exec(text)?.map(Number) ?? [];
  if (index <= follower.snapshotIndex) return true;
  return entriesAfter(timeline, follower, index - 1)[0]?.term === term;
}

/** Gives the entry that a leader has just taken from a client. */
export function writtenEntry({timeline, before, after}: ServerChange): DrawnEntry | undefined {
  const isWrite = after.look === 'leading' && after.lastEntry !== before.lastEntry;
  const entry = timeline.entries[after.lastEntry];
  return isWrite && entry !== undefined && !isNoOp(entry) ? entry : undefined;
}

function describeWrite(change: ServerChange): Deed | undefined {
  const entry = writtenEntry(change);
  if (entry === undefined) return undefined;
  return {singular: `gets ${nameEntries([entry])} from the client, and adds it to its log`};
}

function describeCommit(change: ServerChange): Deed | undefined {
  const {timeline, event, after} = change;
  const entries = newlyCommitted(change);
  const last = entries.at(-1);
  if (last === undefined) return undefined;
  const names = nameEntries(entries);
  if (after.look !== 'leading') {
    const rest = `that ${names} ${entries.length === 1 ? 'is' : 'are'} committed`;
    return {singular: `learns ${rest}`, plural: `learn ${rest}`};
  }
  const lastName = nameEntry(last);
  const holders = timeline.boxes.filter(box => {
    const [entry] = entriesAfter(timeline, stateAt(box, event), last.index - 1);
    return entry?.term === last.term;
  });
  if (2 * holders.length <= timeline.boxes.length) {
    return {singular: `commits ${lastName} without a majority`, breaks: 'majority'};
  }
  if (last.term === after.term) return describeSoundCommit(entries, last.term);
  const singular = `commits ${lastName} from the earlier term ${last.term}, by counting copies`;
  return {singular, breaks: 'current-term'};
}

/** A majority is a reason only for entries of the leader's term. Older ones come along. */
function describeSoundCommit(entries: readonly DrawnEntry[], term: number): Deed {
  const own = entries.filter(entry => entry.term === term);
  const older = entries.filter(entry => entry.term !== term);
  const them = own.length === 1 ? 'it' : 'them';
  const counted = `commits ${nameEntries(own)} from its own term, because a majority has ${them}`;
  if (older.length === 0) return {singular: counted};
  return {singular: `${counted}. That covers ${nameEntries(older)} too`};
}

function nameEntries(entries: readonly DrawnEntry[]): string {
  const names = entries.map(nameEntry);
  const isClear = names.length <= 3 && new Set(names).size === names.length;
  return isClear ? listNames(names) : `${names.length} entries`;
}

/** An entry of a prepared log has no command, and is named after its place. */
function nameEntry(entry: DrawnEntry): string {
  const {index, term, text} = entry;
  if (text === `${index}/${term}`) return `entry ${index}`;
  if (isNoOp(entry)) return 'a no-op';
  return text.includes('=') ? text : `"${text}"`;
}
