/**
 * Paxos: servers agree on one value, although some crash and messages are lost.
 *
 * Each server plays three parts. Its proposer tries to have a value chosen. Its acceptor says
 * which proposals it accepts: a value is chosen once a majority has accepted it in one and the
 * same ballot. Its learner finds out which value that is.
 * Promises: no two servers ever learn different values.
 * Does not: send anything. Your functions return messages, and the given half sends them. What
 * goes to all servers reaches this server, too, before the function's caller does anything else.
 * Read next: labs/9-paxos/README.md; harness/guests/paxos/server.ts, which calls these functions.
 */
import type {ServerId} from '#raft';

/**
 * A ballot is one attempt to have a value chosen. Its number is a whole number from 1 on, and of
 * two ballots the one with the higher number is the later.
 *
 * Each server has numbers of its own, so that two servers never use the same one. Of three servers,
 * S1 has 1, 4, 7 and so on; S2 has 2, 5, 8; S3 has 3, 6, 9.
 */
export type Ballot = number;

/** A value that a ballot tries to have chosen. The harness writes `4:tea`. */
export interface Proposal {
  readonly ballot: Ballot;
  readonly value: string;
}

/** A proposer asks all acceptors to take part in its ballot, and in none before it. */
export interface Prepare {
  readonly type: 'Prepare';
  readonly ballot: Ballot;
}

/** An acceptor takes part, and tells what it has accepted so far. */
export interface Promised {
  readonly type: 'Promised';
  readonly ballot: Ballot;
  /** Of all proposals that it has ever accepted, the one of the latest ballot; null: none. */
  readonly accepted: Proposal | null;
}

/** A proposer asks all acceptors to accept the value of its ballot. */
export interface Accept {
  readonly type: 'Accept';
  readonly ballot: Ballot;
  readonly value: string;
}

/** An acceptor has accepted the value of this ballot. */
export interface Accepted {
  readonly type: 'Accepted';
  readonly ballot: Ballot;
}

/** An acceptor takes no part in this ballot, because it has made a promise to a later one. */
export interface Refused {
  readonly type: 'Refused';
  readonly ballot: Ballot;
  /** That later ballot. */
  readonly promised: Ballot;
}

/** A proposer tells all servers which value is chosen. */
export interface Learn {
  readonly type: 'Learn';
  readonly value: string;
}

/** All that a server knows. Plain JSON: two servers in equal states do the same. */
export interface PaxosState {
  /** The acceptor's promise: it takes part in no ballot before this one. 0: it has made none. */
  promised: Ballot;
  /** What the acceptor has accepted in the latest ballot; null: nothing yet. */
  accepted: Proposal | null;
  /** What the proposer would like to have chosen; null: it was never asked to propose. */
  wanted: string | null;
  /** The proposer's own ballot, the latest that it has started; 0: none. */
  ballot: Ballot;
  /** Who takes part in that ballot, each with what it had accepted before. */
  promises: Record<ServerId, Proposal | null>;
  /** The value of that ballot; null until a majority takes part. */
  value: string | null;
  /** Who has accepted it. */
  accepts: Record<ServerId, true>;
  /** The latest ballot that a refusal has told the proposer of; 0: none. */
  refusedFor: Ballot;
  /** What is chosen, as far as the learner knows; null: it knows nothing. */
  learned: string | null;
}

/** What your functions are given. */
export interface PaxosServer {
  readonly id: ServerId;
  /** All servers, this one included, in the same order everywhere. */
  readonly servers: readonly ServerId[];
  /** The only thing that you change. */
  readonly state: PaxosState;
  readonly disk: Disk;
}

/** All that outlives a crash. */
export interface Disk {
  /** Writes a record after the others. It holds as many fields of the state as you like. */
  append(record: Partial<PaxosState>): void;
  /** What was appended before is safe once this returns. Without it, a crash may lose it. */
  sync(): void;
}

/** Given. How every server begins. You may add fields of your own. */
export function initialState(): PaxosState {
  return {
    promised: 0, accepted: null,
    wanted: null, ballot: 0, promises: {}, value: null, accepts: {}, refusedFor: 0,
    learned: null,
  };
}

/**
 * The proposer starts a new ballot, and forgets what its last one collected.
 *
 * The number must be one of this server's own. It must be higher than every number that the
 * server knows of, because acceptors refuse an earlier ballot than the one they have promised.
 *
 * Danger: S1 starts ballot 1, crashes, and starts ballot 1 again with another value. Acceptors
 * cannot tell the two apart. `state.ballot` is lost in a crash; what else in the state knows?
 */
export function startBallot(server: PaxosServer): Prepare {
  const {id, servers, state} = server;
  const latest = Math.max(state.ballot, state.promised, state.refusedFor);
  let ballot = servers.indexOf(id) + 1;
  while (ballot <= latest) ballot += servers.length;
  Object.assign(state, {ballot, promises: {}, value: null, accepts: {}});
  return {type: 'Prepare', ballot};
}

/**
 * An acceptor is asked to take part in a ballot.
 *
 * The acceptor refuses if it has promised a later ballot. Otherwise it promises: from now on it
 * takes part in no earlier one. The proposer relies on that. It is about to choose a value based on
 * what the acceptors have accepted so far, and nothing may be added to that behind its back.
 *
 * The promise must be on the disk, appended and synced, before this returns.
 *
 * The same Prepare may come twice. The second time, promise again or refuse, as you like.
 */
export function handlePrepare(server: PaxosServer, {ballot}: Prepare): Promised | Refused {
  const {state} = server;
  if (ballot < state.promised) return {type: 'Refused', ballot, promised: state.promised};
  promise(server, ballot);
  return {type: 'Promised', ballot, accepted: state.accepted};
}

/**
 * The proposer hears that an acceptor takes part in a ballot.
 *
 * Once a majority of all servers takes part in its latest ballot, the proposer returns an Accept
 * for all servers, and stores its value in state.value. It may use its own value only if none of
 * them has accepted anything. Otherwise a value may be chosen already, and it must not be
 * overruled: the proposer takes the one that was accepted in the latest ballot.
 *
 * A promise for an earlier ballot means nothing any more. A ballot has one value, so later
 * promises for it change nothing either: return undefined.
 */
export function receivePromised(
  server: PaxosServer, from: ServerId, {ballot, accepted}: Promised,
): Accept | undefined {
  const {state, servers} = server;
  if (ballot !== state.ballot || state.value !== null) return undefined;
  state.promises[from] = accepted;
  const promises = Object.values(state.promises);
  if (!isMajority(promises.length, servers)) return undefined;
  const latest = promises.reduce((a, b) => (a?.ballot ?? 0) < (b?.ballot ?? 0) ? b : a);
  state.value = latest?.value ?? state.wanted;
  return state.value === null ? undefined : {type: 'Accept', ballot, value: state.value};
}

/**
 * An acceptor is asked to accept the value of a ballot.
 *
 * The acceptor refuses if it has promised a later ballot, and accepts otherwise. It need not have
 * heard the Prepare. Accepting is also a promise: it takes part in no earlier ballot from now on.
 *
 * What it accepts must be on the disk, appended and synced, before this returns.
 *
 * The same Accept may come twice. Say again that it is accepted.
 */
export function handleAccept(
  server: PaxosServer, {ballot, value}: Accept,
): Accepted | Refused {
  const {state} = server;
  if (ballot < state.promised) return {type: 'Refused', ballot, promised: state.promised};
  if (state.accepted?.ballot !== ballot) {
    state.accepted = {ballot, value};
    promise(server, ballot);
  }
  return {type: 'Accepted', ballot};
}

/**
 * The proposer hears that an acceptor has accepted the value of a ballot.
 *
 * Once a majority of all servers has accepted the value of its latest ballot, that value is chosen:
 * the proposer returns a Learn for all servers. Until then, and for any other ballot, it returns
 * undefined. Count servers and not messages, because the same message may come twice. When more of
 * them come later, return the Learn again or undefined, as you like.
 */
export function receiveAccepted(
  server: PaxosServer, from: ServerId, {ballot}: Accepted,
): Learn | undefined {
  const {state, servers} = server;
  if (ballot !== state.ballot || state.value === null || state.learned !== null) return undefined;
  state.accepts[from] = true;
  if (!isMajority(Object.keys(state.accepts).length, servers)) return undefined;
  return {type: 'Learn', value: state.value};
}

/**
 * The proposer hears that an acceptor takes no part in a ballot, because of a later one.
 *
 * The proposer may go on, because the others may be enough, or it may give the ballot up. The next
 * ballot has to be later than the one that the acceptor has promised.
 */
export function receiveRefused(server: PaxosServer, {promised}: Refused): void {
  server.state.refusedFor = Math.max(server.state.refusedFor, promised);
}

/** The learner is told which value is chosen. */
export function handleLearn(server: PaxosServer, {value}: Learn): void {
  server.state.learned = value;
}

/**
 * A server starts again after a crash, in its initial state. `records` are what it has on its
 * disk, the oldest first, in the form that you gave them.
 *
 * The acceptor goes on as if nothing had happened. The proposer and the learner may forget
 * everything.
 */
export function restore(
  server: PaxosServer, records: readonly Partial<PaxosState>[],
): void {
  // Each record holds all that the acceptor knew, so the last one is enough.
  Object.assign(server.state, records.at(-1));
}

/**
 * How long a ballot may take, in ms. If the proposer has learned nothing by then, the given half
 * calls startBallot again.
 *
 * `attempt` says which ballot it is since the server was asked to propose: 1, 2, 3 and so on. The
 * result is between 1 and 60,000. Only this function may use randomness: Math.random().
 *
 * Two proposers can stop each other forever: S1 starts a ballot before S2's value is accepted, then
 * S2 before S1's is. Nobody knows how long a message takes today. So how do you make sure that some
 * day one of them has enough time alone? But do not begin with a long time: if the first messages
 * were lost, a client waits for nothing.
 */
export function retryAfterMs(attempt: number): number {
  const longestMs = Math.min(60_000, 50 * 2 ** attempt);
  return longestMs / 2 + Math.random() * longestMs / 2;
}

/** The acceptor takes part in no ballot before this one, whatever happens. */
function promise({state, disk}: PaxosServer, ballot: Ballot): void {
  state.promised = ballot;
  disk.append({promised: ballot, accepted: state.accepted});
  disk.sync();
}

function isMajority(count: number, servers: readonly ServerId[]): boolean {
  return count > servers.length / 2;
}
