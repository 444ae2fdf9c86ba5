/**
 * Tells the rules what happens: who asks whom, what is answered, and what clients are told.
 *
 * Read next: group-rules.ts, mover-rules.ts, client-rules.ts.
 */
import {REGISTER} from '../../guests/shards/messages';
import type {
  Answered, Asked, Configuration, Configurations, ShardsMessage,
} from '../../guests/shards/messages';
import type {BoxId, Effect, Input} from '../../host/box';
import type {RuleFilter} from '../../world/lab-failure';
import type {Observer} from '../../world/observer';
import {ClientRules} from './client-rules';
import {GroupRules} from './group-rules';
import type {Ledger} from './ledger';
import {MoverRules} from './mover-rules';

interface Received {
  readonly from: BoxId;
  readonly asked: Asked;
}

interface WatchOptions {
  /**
   * Clients' commands are not judged, so that the run shows what a client gets. Moves still are,
   * because the ledger cannot follow a wrong one.
   */
  readonly isUnjudged?: boolean;
}

export class ShardsWatch implements Observer {
  private readonly groups: GroupRules;
  private readonly movers: MoverRules;
  private readonly clients: ClientRules;
  /** Whether a person has a client ask a group, whatever the student's code would do. */
  private isByHand = false;
  /** The call of this input. It counts only when it is clear that the box does not reject it. */
  private call: Extract<Input, {readonly kind: 'call'}> | undefined;
  /** Questions by who was asked, who asks, and their id. Servers of a group answer later. */
  private readonly received = new Map<string, Received>();
  /** Numbers of the configurations that each mover was asked for. */
  private readonly wanted = new Map<BoxId, number[]>();

  constructor(
    private readonly ledger: Ledger, isChecked?: RuleFilter,
    private readonly options: WatchOptions = {},
  ) {
    this.groups = new GroupRules(ledger, isChecked);
    this.movers = new MoverRules(ledger, isChecked);
    this.clients = new ClientRules(ledger.now);
  }

  input(box: BoxId, input: Input): void {
    this.isByHand = false;
    this.call = undefined;
    if (input.kind === 'receive') {
      const asked = JSON.parse(input.message) as Asked;
      this.received.set(`${box} ${input.from} ${asked.id}`, {from: input.from, asked});
    }
    if (input.kind !== 'call') return;
    this.isByHand = input.method === 'ask';
    this.call = input;
  }

  inputDone(box: BoxId): void {
    this.beginCall(box);
  }

  private beginCall(box: BoxId): void {
    const {call} = this;
    this.call = undefined;
    if (call?.method === 'perform') this.clients.called(box);
    if (call?.method !== 'changeTo') return;
    const {number} = JSON.parse(call.arguments) as Configuration;
    this.wanted.set(box, [...this.wanted.get(box) ?? [], number]);
  }

  effect(box: BoxId, effect: Effect): void {
    if (effect.kind === 'reject') this.call = undefined;
    this.beginCall(box);
    if (effect.kind === 'result') this.result(box, effect.value);
    if (effect.kind !== 'send') return;
    const message = JSON.parse(effect.message) as ShardsMessage;
    const received = this.received.get(`${box} ${effect.to} ${message.id}`);
    if (box === REGISTER || box.startsWith('G')) {
      if (received !== undefined) this.answered(box, received, message as Answered);
    } else if (message.type === 'Do') {
      if (!this.isByHand && this.judgesCommands) this.clients.asks(box, message);
    } else this.movers.asks(box, effect.to, message as Asked, this.wanted.get(box));
  }

  crashed(box: BoxId): void {
    this.wanted.delete(box);
  }

  private get judgesCommands(): boolean {
    return this.options.isUnjudged !== true;
  }

  private answered(box: BoxId, {from, asked}: Received, answer: Answered): void {
    if (asked.type === 'Write' && answer.type === 'Written') {
      if (answer.isWritten) this.movers.wrote(from, asked.value as object as Configurations);
      return;
    }
    if (asked.type === 'Do' && !this.judgesCommands) return;
    const isNew = asked.type === 'Do' && this.ledger.doneBefore(
      this.ledger.shards[asked.shard]!, asked) === undefined;
    this.groups.answered(box, asked, answer);
    if (asked.type === 'Do' && answer.type === 'Done' && answer.ok) {
      this.clients.served(from, {group: box, asked, outcome: answer.outcome, isNew});
    }
  }

  private result(box: BoxId, value: string): void {
    if (box.startsWith('C') && this.judgesCommands) this.clients.told(box, value);
    const number = box.startsWith('M') ? this.wanted.get(box)?.shift() : undefined;
    if (number !== undefined) this.movers.saysDone(box, number);
  }
}
