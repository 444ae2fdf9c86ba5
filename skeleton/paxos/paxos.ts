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
import {todo} from '#raft';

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
 * The proposer starts a new ballot. The number must be one of this server's own, and acceptors must
 * be able to take part in it. Nothing that the previous ballot collected counts for the new one.
 *
 * Danger: S1 starts ballot 1, crashes, and starts ballot 1 again with another value. Acceptors
 * cannot tell the two apart. `state.ballot` is lost in a crash; what else in the state knows?
 */
export function startBallot(server: PaxosServer): Prepare {
  // TODO(lab 9): which numbers are this server's own, and which of them is late enough?
  return todo(9, 'startBallot', server);
}

/**
 * An acceptor is asked to take part in a ballot. If it does, it tells the proposer what it has
 * accepted so far.
 *
 * Danger: S2 takes part in ballot 3, and tells S3 that it has accepted nothing; then it accepts tea
 * in ballot 1, as S1 has done, so tea is chosen; S3 knows of no tea, and has milk chosen.
 *
 * The promise must be on the disk, appended and synced, before this returns.
 *
 * The same Prepare may come twice. The second time, promise again or refuse, as you like.
 */
export function handlePrepare(server: PaxosServer, {ballot}: Prepare): Promised | Refused {
  // TODO(lab 9): may this acceptor take part, and what must it never forget?
  return todo(9, 'handlePrepare', server, ballot);
}

/**
 * The proposer hears that an acceptor takes part in a ballot.
 *
 * It returns the Accept for all as soon as the ballot can have a value, and `state.value` is the
 * value in it. A ballot has one value, so later promises for it change nothing: return undefined.
 *
 * Danger: S1 and S2 have accepted tea in ballot 1, and S1 crashes; S3 starts ballot 3, in which S2
 * takes part, and proposes milk. Tea was chosen already.
 */
export function receivePromised(
  server: PaxosServer, from: ServerId, {ballot, accepted}: Promised,
): Accept | undefined {
  // TODO(lab 9): does a majority take part, and which value is this ballot free to have?
  return todo(9, 'receivePromised', server, from, ballot, accepted);
}

/**
 * An acceptor is asked to accept the value of a ballot. It need not have heard the Prepare.
 *
 * What it accepts must be on the disk, appended and synced, before this returns.
 *
 * The same Accept may come twice. Say again that it is accepted.
 */
export function handleAccept(
  server: PaxosServer, {ballot, value}: Accept,
): Accepted | Refused {
  // TODO(lab 9): may this acceptor accept, and what must it never forget?
  return todo(9, 'handleAccept', server, ballot, value);
}

/**
 * The proposer hears that an acceptor has accepted the value of a ballot.
 *
 * It returns the Learn for all when the value of its latest ballot is chosen. Until then, and for
 * any other ballot, it returns undefined. The same message may come twice. When more of them come
 * later, return the Learn again or undefined, as you like.
 */
export function receiveAccepted(
  server: PaxosServer, from: ServerId, {ballot}: Accepted,
): Learn | undefined {
  // TODO(lab 9): is the value chosen now?
  return todo(9, 'receiveAccepted', server, from, ballot);
}

/**
 * The proposer hears that an acceptor takes no part in a ballot, because of a later one.
 *
 * The proposer may go on, because the others may be enough, or it may give the ballot up.
 */
export function receiveRefused(server: PaxosServer, {promised}: Refused): void {
  // TODO(lab 9): what does startBallot have to know next time?
  return todo(9, 'receiveRefused', server, promised);
}

/** The learner is told which value is chosen. */
export function handleLearn(server: PaxosServer, {value}: Learn): void {
  // TODO(lab 9): what does this server know now?
  return todo(9, 'handleLearn', server, value);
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
  // TODO(lab 9): what did the acceptor promise and accept before the crash?
  return todo(9, 'restore', server, records);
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
  // TODO(lab 9): how much time does each further ballot get?
  return todo(9, 'retryAfterMs', attempt);
}
