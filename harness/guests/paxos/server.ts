/**
 * The given half of a Paxos server: it owns the state, calls your functions, and sends what they
 * return.
 *
 * Promises: one input is handled from beginning to end before the next begins. What a server sends
 * to all reaches the server itself at once; the others are sent it last of all, when what your
 * functions have synced is on the disk.
 * Does not: decide anything. The decisions are yours.
 * Given. You need not change this file.
 * Read next: contract.ts, which looks at what your functions return.
 */
import type {Json, ServerId} from '#raft';
import * as paxos from '#solution/paxos/paxos';
import type {Accept, PaxosServer, PaxosState, Prepare} from '#solution/paxos/paxos';
import type {Guest, GuestContext} from '../../host/guest';
import {
  requireDelay, requireMessage, requireNothing, requirePlain, requireReason, requireSameValue,
} from './contract';
import type {PaxosMessage} from './contract';
import {changesOf, inOrder} from './reports';

/** Starts a server; with records on its disk, starts it again as they remember it. */
export function boot(context: GuestContext): Guest {
  return new PaxosProgram(context);
}

class PaxosProgram implements Guest {
  private readonly server: PaxosServer & {state: PaxosState};
  private outgoing: {readonly to: ServerId; readonly message: PaxosMessage}[] = [];
  /** What this server has answered itself in this input: 'Promised 4'. */
  private toItself: string[] = [];
  private reported: Readonly<Record<string, Json>> = {};
  /** What it has asked for last. */
  private asked: Accept | undefined;
  /** Ballots since this server was asked to propose. */
  private attempts = 0;
  private timer: ReturnType<typeof setTimeout> | undefined;
  /** The function that ran last: whatever is wrong with the state now, it was there. */
  private lastCalled = 'initialState';

  constructor(private readonly context: GuestContext) {
    const {self: id, servers} = context;
    const records: readonly unknown[] = context.disk;
    this.server = {
      id, servers, state: paxos.initialState(),
      disk: {append: record => { context.append(record); }, sync: () => context.sync()},
    };
    if (records.length === 0) return;
    this.quietly('restore', () =>
      paxos.restore(this.server, records as readonly Partial<PaxosState>[]));
  }

  receive(from: ServerId, message: Json): void {
    const unread: unknown = message;
    this.take(from, unread as PaxosMessage);
  }

  call(callId: number, method: string, given: Json): void {
    if (method === 'propose') this.propose((given as {readonly value: string}).value);
    const answer = {state: this.server.state, attempts: this.attempts};
    this.context.result(callId, method === 'wholeState' ? answer : null);
  }

  /** Tells what has changed, and only then sends: who sees a message knows the state behind it. */
  settle(): void {
    const {context, server, outgoing, toItself} = this;
    requirePlain(this.lastCalled, server.state);
    // Two servers that know the same are in the same state, in whichever order they were told.
    server.state = inOrder(server.state);
    const {changes, reported} = changesOf(server.state, this.reported);
    this.reported = reported;
    if (toItself.length > 0) changes['toItself'] = toItself.join(', ');
    if (Object.keys(changes).length > 0) context.changed(changes);
    this.toItself = [];
    this.outgoing = [];
    for (const {to, message} of outgoing) context.send(to, message);
  }

  private propose(value: string): void {
    this.server.state.wanted = value;
    this.attempts = 0;
    this.startBallot();
  }

  private startBallot(): void {
    clearTimeout(this.timer);
    if (this.server.state.learned !== null) return;
    this.attempts++;
    this.toAll(this.run('startBallot', ['Prepare'], () => paxos.startBallot(this.server)));
    if (this.context.settings['retries'] !== true) return;
    this.lastCalled = 'retryAfterMs';
    const delayMs = requireDelay('retryAfterMs', paxos.retryAfterMs(this.attempts));
    this.timer = setTimeout(() => this.startBallot(), delayMs);
  }

  /** A message that was sent to this server, by another or by itself. */
  private take(from: ServerId, message: PaxosMessage): void {
    const {server} = this;
    switch (message.type) {
      case 'Prepare': return this.answer(from, message, this.run(
        'handlePrepare', ['Promised', 'Refused'], () => paxos.handlePrepare(server, message)));
      case 'Accept': return this.answer(from, message, this.run(
        'handleAccept', ['Accepted', 'Refused'], () => paxos.handleAccept(server, message)));
      case 'Promised': {
        const accept = requireSameValue(this.asked, this.run(
          'receivePromised', ['Accept', undefined],
          () => paxos.receivePromised(server, from, message)));
        this.asked = accept ?? this.asked;
        return this.toAll(accept);
      }
      case 'Accepted': return this.toAll(this.run('receiveAccepted', ['Learn', undefined], () =>
        paxos.receiveAccepted(server, from, message)));
      case 'Refused':
        return this.quietly('receiveRefused', () => paxos.receiveRefused(server, message));
      case 'Learn': return this.quietly('handleLearn', () => paxos.handleLearn(server, message));
    }
  }

  private answer(to: ServerId, asked: Prepare | Accept, message: PaxosMessage): void {
    if (to !== this.server.id) {
      if (this.context.isLenient !== true) requireReason(asked, message);
      this.outgoing.push({to, message});
      return;
    }
    if (message.type === 'Promised' || message.type === 'Accepted') {
      this.toItself.push(`${message.type} ${message.ballot}`);
    }
    this.take(to, message);
  }

  private toAll(message: PaxosMessage | undefined): void {
    if (message === undefined) return;
    const {id, servers} = this.server;
    for (const to of servers) if (to !== id) this.outgoing.push({to, message});
    this.take(id, message);
  }

  /** Runs one of your functions that returns a message, of one of these types. */
  private run<M extends PaxosMessage | undefined>(
    name: string, types: readonly (PaxosMessage['type'] | undefined)[], yours: () => M,
  ): M {
    this.lastCalled = name;
    // A copy, as over a network: what your functions change later does not change it.
    return structuredClone(requireMessage(name, yours(), types));
  }

  private quietly(name: string, yours: () => unknown): void {
    this.lastCalled = name;
    requireNothing(name, yours());
  }
}
