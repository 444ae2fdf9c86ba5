/**
 * The given half of a warm-up server. It calls your functions and sends your messages.
 *
 * Read next: protocols/warm-up/index.ts.
 */
import * as vote from '#solution/warm-up/vote';
import {ContractError} from '../../host/guest';
import type {Guest, GuestContext} from '../../host/guest';

const TIMEOUT_MS = 100;
const MESSAGES = ['VoteForMe', 'Yes'];
const ROLES = ['follower', 'candidate', 'leader'];

type Handler = 'campaign' | 'onVoteForMe' | 'onYes' | 'onTimeout';
type Message = {readonly type: string};

export function boot(context: GuestContext<Message>): Guest<Message> {
  return new Voter(context);
}

class Voter implements Guest<Message> {
  private readonly server: vote.Server;
  private readonly reported: Record<string, unknown> = {role: 'follower', votedFor: null};
  private handler: Handler = 'campaign';
  private timer: ReturnType<typeof setInterval> | undefined;

  constructor(private readonly context: GuestContext<Message>) {
    const others = context.servers.filter(name => name !== context.self);
    // The cast lets a student add fields to the interface.
    this.server = {
      name: context.self,
      role: 'follower',
      votedFor: null,
      send: (to, type) => this.send(to, type),
      sendToOthers: type => others.forEach(to => this.send(to, type)),
    } as vote.Server;
  }

  receive(from: string, {type}: Message): void {
    this.run(type === 'Yes' ? 'onYes' : 'onVoteForMe', from);
  }

  call(callId: number): void {
    this.run('campaign');
    this.context.result(callId, null);
  }

  settle(): void {
    this.reportChanges();
    if (this.server.role === 'candidate') {
      this.timer ??= setInterval(() => this.run('onTimeout'), TIMEOUT_MS);
      return;
    }
    clearInterval(this.timer);
    this.timer = undefined;
  }

  private run(handler: Handler, from = ''): void {
    this.handler = handler;
    if (typeof vote[handler] !== 'function') this.refuse('is missing: vote.ts must export it');
    vote[handler](this.server, from);
  }

  private send(to: string, type: string): void {
    this.requireOneOf(this.context.servers, to, 'sent a message to');
    this.requireOneOf(MESSAGES, type, 'sent');
    this.reportChanges();
    this.context.send(to, {type});
  }

  private reportChanges(): void {
    const {role, votedFor = null} = this.server;
    this.requireOneOf(ROLES, role, 'set role to');
    if (votedFor !== null) this.requireOneOf(this.context.servers, votedFor, 'set votedFor to');
    for (const [field, value] of Object.entries({role, votedFor})) {
      if (this.reported[field] !== value) this.context.changed({[field]: value});
      this.reported[field] = value;
    }
  }

  private requireOneOf(allowed: readonly string[], value: string, act: string): void {
    if (allowed.includes(value)) return;
    const shown = Object(value) === value ? 'an object' : JSON.stringify(value);
    this.refuse(`${act} ${shown}, which is not one of ${allowed.join(', ')}`);
  }

  private refuse(mistake: string): never {
    const culprit = {module: '#solution/warm-up/vote', function: this.handler};
    throw new ContractError(`${this.handler} ${mistake}`, culprit);
  }
}
