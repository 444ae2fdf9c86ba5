/**
 * Where Redis clients reach a group: it answers for the keys of its shards, and knows who has the
 * others.
 *
 * Promises: a command for a shard that is on its way waits for a moment. Then it is refused, and
 * was not done. The promises of ../redis/front-end.ts hold here, too.
 * Read next: groups.ts; group-service.ts, which is asked.
 */
import type {ShardReply} from '#solution/shards/shard-server';
import type {KvOperation} from '../../../raft/kv-messages';
import type {ServerId} from '../../../raft/messages';
import {slotOf} from '../redis/ask-store';
import {RefusedRequest} from '../redis/command';
import type {Asked, Command, HowToAsk, SlotOwner} from '../redis/command';
import type {StoreOperation} from '../redis/counting-service';
import {RespFrontEnd} from '../redis/front-end';
import {CURSORS} from '../redis/key-set';
import type {ListedKeys} from '../redis/key-set';
import type {KindsFrontEndParts} from '../server-kind';
import {groupCommands} from './group-commands';
import {changesNothing} from './group-questions';
import type {GroupAnswer, GroupQuestion} from './group-questions';
import type {GroupGiven, GroupRequest} from './group-given';
import type {Groups, GroupServers} from './groups';
import {shardOfKey, SHARDS, slotsOf} from './slots';

/** How long a command waits for a shard. */
const PATIENCE_MS = 1_000;
/** A walk through all keys goes from shard to shard. */
const CURSORS_A_SHARD = Math.floor(CURSORS / SHARDS);

export interface GroupFrontEndParts extends KindsFrontEndParts {
  readonly group: GroupGiven;
  readonly groups: Groups;
  /** 'reference', or the folder with the code. */
  readonly subject: string;
}

export class GroupFrontEnd extends RespFrontEnd {
  readonly ownCommands: ReadonlyMap<string, Command>;

  constructor(private readonly own: GroupFrontEndParts) {
    super({
      ...own,
      request: (callId, operation) => own.request(callId, {
        op: 'question', key: '', text: textIn(operation as KvOperation), atMs: Date.now(),
      } satisfies GroupRequest),
    });
    this.ownCommands = new Map(groupCommands(this).map(command => [command.name, command]));
  }

  get hasRegister(): boolean {
    return this.own.group.hasRegister;
  }

  /** All that a person or a mover has to know of this cluster. */
  describe(): object {
    const {groups, subject} = this.own;
    return {
      subject, configurations: groups.configurations,
      groups: groups.all.map(group =>
        ({...group, leader: this.leaderFirst(group).servers[0]![0]})),
    };
  }

  owners(): readonly SlotOwner[] {
    const {groups} = this.own;
    return groups.all.map(group =>
      ({slots: slotsOf(groups.shardsOf(group.id)), ...this.leaderFirst(group)}));
  }

  expectOneOwner(keys: readonly string[]): void {
    if (keys.length < 2 || new Set(keys.map(slotOf)).size === 1) return;
    throw new RefusedRequest('CROSSSLOT Keys in request don\'t hash to the same slot');
  }

  override async ask(operation: StoreOperation, how?: HowToAsk): Promise<Asked> {
    switch (operation.op) {
      case 'countKeys':
      case 'listKeys':
        return this.isLeader ? this.askForKeys(operation) : super.ask(operation, how);
      default:
        return this.askOwner(operation, how);
    }
  }

  /** Asks this group, if this server leads it. The outcome is an answer as JSON. */
  askGroup(question: GroupQuestion): Promise<Asked> {
    return super.ask(carrierOf(question));
  }

  private get isLeader(): boolean {
    return this.own.status.role === 'leader';
  }

  private async askOwner(operation: KvOperation, how?: HowToAsk): Promise<Asked> {
    const {groups, group: {id: self}} = this.own;
    const shard = shardOfKey(operation.key);
    const untilMs = performance.now() + PATIENCE_MS;
    for (;;) {
      const owner = groups.all.find(({id}) => id === groups.ownerOf(shard))!;
      if (owner.id !== self) {
        return {kind: 'elsewhere', address: owner.addresses[groups.leaderOf(owner).id]!};
      }
      if (!this.isLeader) return super.ask(operation, how);
      const {version} = groups;
      const asked = await this.askGroup({type: 'Do', shard, session: null, operation});
      if (asked.kind !== 'done') return asked;
      const reply = JSON.parse(asked.outcome as string) as ShardReply;
      if (reply.ok) return {kind: 'done', outcome: reply.outcome};
      const leftMs = untilMs - performance.now();
      if (!await groups.changedSince(version, leftMs)) return {kind: 'onItsWay'};
    }
  }

  private async askForKeys(
    operation: Extract<StoreOperation, {op: 'countKeys' | 'listKeys'}>,
  ): Promise<Asked> {
    const asked = await this.askGroup(operation.op === 'countKeys' ? {type: 'CountKeys'} : {
      type: 'ListKeys', from: Math.floor(operation.from / CURSORS_A_SHARD), count: operation.count,
    });
    if (asked.kind !== 'done') return asked;
    const answer = JSON.parse(asked.outcome as string) as GroupAnswer;
    if (answer.type === 'Counted') return {kind: 'done', outcome: answer.count};
    const {keys, next} = answer as Extract<GroupAnswer, {type: 'Listed'}>;
    const listed: ListedKeys = {keys, next: next === null ? 0 : next * CURSORS_A_SHARD};
    return {kind: 'done', outcome: JSON.stringify(listed)};
  }

  /** This group knows best who leads it. */
  private leaderFirst(group: GroupServers): Pick<SlotOwner, 'servers' | 'epoch'> {
    const {groups, group: {id: self}} = this.own;
    const isOwn = group.id === self;
    const known = groups.leaderOf(group);
    const leader: ServerId = isOwn ? this.leaderKnownLast() : known.id;
    const others = Object.entries(group.addresses).filter(([id]) => id !== leader);
    return {
      servers: [[leader, group.addresses[leader]!], ...others],
      epoch: isOwn ? this.status().currentTerm : known.term,
    };
  }
}

/** ../redis/front-end.ts takes operations of lab 7, and has to know which of them only read. */
function carrierOf(question: GroupQuestion): KvOperation {
  const text = JSON.stringify(question);
  const isRead = changesNothing(question) ||
    (question.type === 'Do' && question.operation.op === 'get');
  return isRead ? {op: 'get', key: text} : {op: 'set', key: '', value: text};
}

function textIn(carrier: KvOperation): string {
  return carrier.op === 'set' ? carrier.value : carrier.key;
}
