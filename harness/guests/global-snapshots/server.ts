/**
 * The given half of a server of lab 8: it hands what arrives to your functions.
 *
 * Promises: your functions are called one after the other, never in the middle of each other. What
 * they send leaves at once and in that order.
 * Does not: know what a snapshot holds. That is yours.
 * Given. You need not change this file.
 * Read next: contract.ts, links.ts.
 */
import * as solution from '#solution/global-snapshots/snapshots';
import type {TokenServer} from '#solution/global-snapshots/snapshots';
import type {Guest, GuestContext} from '../../host/guest';
import type {Json} from '../../host/json';
import {acrossBox, toWire} from '../../host/json';
import {Contract} from './contract';
import {canSend, LinkCounts} from './links';
import type {Content, Message, Order, Place} from './links';

type TokenContext = GuestContext<Message, object, Place>;

export function boot(context: TokenContext): Guest<Message> {
  return new TokenProgram(context);
}

class TokenProgram implements Guest<Message> {
  private readonly server: TokenServer;
  private readonly contract: Contract;
  private readonly links = new LinkCounts();
  /** Snapshots that have reached this server. */
  private readonly reached: string[] = [];
  /** Those of them that this server has not finished. */
  private taking: readonly string[] = [];
  /** The state as it was reported last. */
  private told = '';

  constructor(private readonly context: TokenContext) {
    const {tokens, linksFrom, linksTo} = context.disk[0]!;
    const contract = this.contract = new Contract({linksFrom, linksTo});
    this.server = {
      id: context.self, linksFrom: Object.freeze(linksFrom), linksTo: Object.freeze(linksTo),
      tokens, memory: contract.run('memoryAtFirst', () => solution.memoryAtFirst()),
      sendMarker: (to, snapshot) => {
        contract.requireMarker(to, snapshot);
        this.send(to, {type: 'Marker', snapshot});
      },
      finish: (snapshot, part) => {
        contract.requirePart(snapshot, part);
        context.changed({[`snapshot ${snapshot}`]: part});
        this.taking = this.taking.filter(one => one !== snapshot);
      },
    };
  }

  receive(from: string, message: Message): void {
    if (!this.links.takes(from, message)) return;
    const {server, contract} = this;
    if (message.type === 'Tokens') {
      contract.run('receiveToken', () => solution.receiveToken(server, from, message.count));
      return;
    }
    const {snapshot} = message;
    this.isFirst(snapshot);
    contract.run('receiveMarker', () => solution.receiveMarker(server, from, snapshot));
  }

  call(callId: number, method: string, given: Json): void {
    const {context, server, contract} = this;
    switch (method) {
      case 'sendTokens': return this.sendTokens(callId, acrossBox<Order>(given));
      case 'startSnapshot': {
        const {snapshot} = given as {readonly snapshot: string};
        if (this.isFirst(snapshot)) {
          contract.run('startSnapshot', () => solution.startSnapshot(server, snapshot));
        }
        return context.result(callId, null);
      }
      case 'wholeState': {
        const {links: {sent, taken}, reached} = this;
        return context.result(callId, {...this.state, sent, taken, reached: reached.toSorted()});
      }
      default: return context.reject(callId, `a server has no method '${method}'`);
    }
  }

  /** Tells what has changed, also if it was a timer of yours that changed it. */
  settle(): void {
    this.contract.handOver(() => {
      const text = toWire(this.state, 'server');
      if (text !== this.told) this.context.changed(this.state);
      this.told = text;
    });
  }

  private sendTokens(callId: number, {to, count}: Order): void {
    const {context, server} = this;
    const receivers = to === undefined ? server.linksTo : [to];
    if (!canSend(server, receivers, count)) {
      return context.reject(callId, `${server.id} has ${server.tokens} tokens, and links to ` +
        server.linksTo.join(', '));
    }
    for (const receiver of receivers) {
      server.tokens -= count;
      this.send(receiver, {type: 'Tokens', count});
    }
    context.result(callId, null);
  }

  /** Whether a snapshot has not reached this server before. */
  private isFirst(snapshot: string): boolean {
    if (this.reached.includes(snapshot)) return false;
    this.reached.push(snapshot);
    this.taking = [...this.taking, snapshot];
    return true;
  }

  private get state(): object {
    const {tokens, memory} = this.server;
    return {tokens, memory, taking: this.taking};
  }

  private send(to: string, content: Content): void {
    this.context.send(to, this.links.next(to, content));
  }
}
