/**
 * The status of a server of lab 6 or 12, as far as it can be seen from outside.
 *
 * Lab 12's contract has no leaderId. So each message tells whether its sender leads, and clients
 * are redirected by that.
 * Read next: line-links.ts; ../server-status.ts, the status of lab 7's servers.
 */
import type {WireText} from '../../../host/box';
import type {ServerId} from '../../../raft/messages';
import type {Fields} from '../../../world/notation';
import type {StatusNow} from '../server-status';
import {ServerStopped} from './server-stopped';

export class SeenStatus {
  private state: Fields = {};
  private heardLeader: {readonly id: ServerId; readonly term: number} | undefined;
  private lastApplied = 0;
  private lastDropped = 0;
  private logText: WireText | null = null;

  constructor(private readonly self: ServerId) {}

  get currentTerm(): number {
    return wholeOr(this.state['term'], 0);
  }

  /** It is undefined unless this server leads. */
  get ledTerm(): number | undefined {
    return this.state['isLeader'] === true ? this.currentTerm : undefined;
  }

  get role(): string {
    if (this.ledTerm !== undefined) return 'leader';
    return String(this.state['role']).toLowerCase() === 'candidate' ? 'candidate' : 'follower';
  }

  get leaderId(): ServerId | null {
    if (this.ledTerm !== undefined) return this.self;
    return this.heardLeader?.term === this.currentTerm ? this.heardLeader.id : null;
  }

  /** @throws ServerStopped if the state lacks what the contract demands. */
  changed(fields: WireText, log: WireText | null): void {
    this.logText = log ?? this.logText;
    this.state = {...this.state, ...JSON.parse(fields) as Fields};
    const {term, isLeader} = this.state;
    if (Number.isSafeInteger(term) && typeof isLeader === 'boolean') return;
    throw new ServerStopped(`it reported the state ${JSON.stringify({term, isLeader})} — its ` +
      'term is a whole number, and isLeader is true or false');
  }

  /** A message has come from a server that leads this term, or that does not lead. */
  heard(sender: ServerId, ledTerm: number | undefined): void {
    if (ledTerm === undefined) this.lost(sender);
    else if (ledTerm >= this.currentTerm) this.heardLeader = {id: sender, term: ledTerm};
  }

  /** Clients are not sent to a server whose connection has ended. */
  lost(server: ServerId): void {
    if (this.heardLeader?.id === server) this.heardLeader = undefined;
  }

  applied(index: number): void {
    this.lastApplied = index;
  }

  /** A snapshot has replaced the log up to this index. */
  dropped(index: number): void {
    this.lastDropped = Math.max(this.lastDropped, index);
  }

  now(): StatusNow {
    const {role, currentTerm, leaderId, state, lastApplied} = this;
    return {
      role, currentTerm, leaderId,
      commitIndex: wholeOr(state['commitIndex'], lastApplied),
      logFrom: this.lastDropped + 1,
      logTo: wholeOr(state['lastIndex'], Math.max(this.endOfShownLog(), lastApplied)),
      matchIndex: this.matchIndex(),
    };
  }

  /** Only a server of lab 6 reports this, through ../timing/timing-guest.ts. */
  private matchIndex(): StatusNow['matchIndex'] {
    if (this.ledTerm === undefined) return {};
    const reported = Object.entries(this.state['matchIndexByFollower'] ?? {});
    return Object.fromEntries(reported.map(([follower, index]) => [follower, wholeOr(index, 0)]));
  }

  private endOfShownLog(): number {
    if (this.logText === null) return 0;
    const {from, entries} = JSON.parse(this.logText) as {from: number; entries: readonly unknown[]};
    return from + entries.length - 1;
  }
}

function wholeOr(value: unknown, otherwise: number): number {
  return Number.isSafeInteger(value) ? value as number : otherwise;
}
