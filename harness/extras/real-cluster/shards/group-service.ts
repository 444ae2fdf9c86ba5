/**
 * The service of a group's server: all that the group is asked comes into the log, and is answered
 * by your functions when it is committed.
 *
 * It takes the place of kv-server.ts and kv-store.ts. Reads are entries, too, because only your own
 * functions know what is in the memory of a group.
 * Promises: the state is a function of the log alone, the register with the configurations too.
 * Hides: the register from all groups but the first.
 * Read next: group-questions.ts; skeleton/shards/shard-server.ts.
 */
import diagnostics from 'node:diagnostics_channel';
import * as rules from '#solution/shards/shard-server';
import type {Group} from '#solution/shards/shard-server';
import {carryOut, groupWith} from '../../../guests/shards/group-program';
import type {Answer, Configurations} from '../../../guests/shards/messages';
import type {KvAnswer, KvCommand} from '../../../raft/kv-messages';
import type {Command, Json} from '../../../raft/messages';
import type {RaftService, Service} from '../../../raft/service';
import {CHANGED} from './group-given';
import type {GroupGiven, GroupRequest, StoredConfigurations} from './group-given';
import type {GroupAnswer, GroupEntry, GroupQuestion, HeldPart} from './group-questions';

/** In a snapshot. */
interface Saved {
  readonly memory: Json;
  readonly register: StoredConfigurations | null;
  readonly held: readonly HeldPart[];
  /** How long all this is as JSON. */
  readonly characters: number;
}

export class GroupService implements Service {
  private group: Group;
  private register: StoredConfigurations | null = null;
  private held: HeldPart[] = [];
  private readonly waiting = new Map<string, (answer: KvAnswer) => void>();
  private charactersSinceSnapshot = 0;
  private snapshotCharacters = 0;
  private lastRequest = 0;
  private readonly shardCount: number;
  /** Other lives of this server, whose entries are in the log, have other names. */
  private readonly life = Math.random().toString(36).slice(2);

  constructor(private readonly raft: RaftService, {id, first, hasRegister}: GroupGiven) {
    this.shardCount = first.shards.length;
    this.group = groupWith(id, rules.startGroup(id, first));
    if (!hasRegister) return;
    this.register = {value: {current: first, next: null}, version: 0, sinceMs: 0};
    this.tellConfigurations();
  }

  handleRequest({operation}: KvCommand, respond: (answer: KvAnswer) => void): void {
    const {text, atMs} = operation as object as GroupRequest;
    const id = `${this.raft.self} ${this.life} ${++this.lastRequest}`;
    const entry: GroupEntry = {
      id, atMs, characters: text.length, question: JSON.parse(text) as Json,
    };
    if (this.raft.submit(entry) === null) respond(this.refusal());
    else this.waiting.set(id, respond);
  }

  apply(index: number, _term: number, command: Command): void {
    if (command === null) return;
    const {id, atMs, characters, question} = command as GroupEntry;
    const answer = this.answer(question as object as GroupQuestion, atMs);
    this.waiting.get(id)?.({ok: true, outcome: JSON.stringify(answer)});
    this.waiting.delete(id);
    this.charactersSinceSnapshot += characters;
    const {snapshotBytes} = this.raft;
    const enough = Math.max(snapshotBytes ?? Infinity, this.snapshotCharacters);
    if (this.charactersSinceSnapshot > enough) this.save(index);
  }

  restore(_index: number, data: Json): void {
    const {memory, register, held, characters} = data as object as Saved;
    this.group = groupWith(this.group.id, structuredClone(memory) as object as Group['memory']);
    this.register = register;
    this.held = [...held];
    this.snapshotCharacters = characters;
    this.charactersSinceSnapshot = 0;
    this.tellConfigurations();
  }

  /** Entries may be committed or not. Those who wait for them ask again, or learn that. */
  leadershipEnded(): void {
    const all = [...this.waiting.values()];
    this.waiting.clear();
    for (const respond of all) respond(this.refusal());
  }

  /** The front end ignores a hint that names this server. */
  private refusal(): KvAnswer {
    return {ok: false, leaderHint: this.raft.leaderId};
  }

  private answer(question: GroupQuestion, atMs: number): GroupAnswer {
    switch (question.type) {
      case 'Read':
      case 'Write':
        return this.askRegister(question, atMs);
      case 'Hold':
        this.held.push(question);
        return {type: 'Held'};
      case 'InstallHeld':
        return this.installHeld(question);
      case 'CountKeys': {
        const count = this.shards.reduce((sum, shard) => sum + this.keysOf(shard).length, 0);
        return {type: 'Counted', count};
      }
      case 'ListKeys':
        return this.listKeys(question);
      case 'Freeze':
        this.forgetParts(question.shard, question.number - 1);
        return carryOut(this.group, {...question, id: ''});
      case 'Install':
        this.forgetParts(question.shard, question.number);
        return carryOut(this.group, {...question, id: ''});
      default:
        return carryOut(this.group, {...question, id: ''});
    }
  }

  private askRegister(
    question: Extract<GroupQuestion, {type: 'Read' | 'Write'}>, atMs: number,
  ): Answer {
    const {register} = this;
    if (register === null) return {type: 'Written', isWritten: false};
    const {value, version, sinceMs} = register;
    if (question.type === 'Read') {
      return {type: 'Stands', value, version, ageMs: Math.max(0, atMs - sinceMs)};
    }
    if (question.version !== version) return {type: 'Written', isWritten: false};
    this.register = {
      value: question.value as Configurations, version: version + 1, sinceMs: atMs,
    };
    this.tellConfigurations();
    return {type: 'Written', isWritten: true};
  }

  private tellConfigurations(): void {
    if (this.register !== null) diagnostics.channel(CHANGED).publish(this.register);
  }

  /** The parts may have come twice. */
  private installHeld(
    {shard, number, transfer, parts}: Extract<GroupQuestion, {type: 'InstallHeld'}>,
  ): GroupAnswer {
    const texts: string[] = [];
    for (const part of this.held) {
      if (part.transfer === transfer) texts[part.position] = part.text;
    }
    this.forgetParts(shard, number);
    if (Object.keys(texts).length !== parts) return {type: 'NotHeld'};
    const data = JSON.parse(Buffer.from(texts.join(''), 'base64').toString()) as Json;
    return carryOut(this.group, {type: 'Install', id: '', shard, number, data});
  }

  /** A mover that crashed may have left some behind. */
  private forgetParts(shard: number, number: number): void {
    this.held = this.held.filter(part => part.shard !== shard || part.number > number);
  }

  private get shards(): readonly number[] {
    return Array.from({length: this.shardCount}, (_, shard) => shard);
  }

  /** Only your functions know where the keys are, and they hand them over with each command. */
  private keysOf(shard: number): readonly string[] {
    let keys: readonly string[] = [];
    const group: Group = {
      ...this.group,
      perform: values => {
        keys = Object.keys(values);
        return null;
      },
    };
    rules.handleCommand(group, shard, {session: null, operation: {op: 'get', key: ''}});
    return keys;
  }

  /** Whole shards, until there are enough. */
  private listKeys({from, count}: {readonly from: number; readonly count: number}): GroupAnswer {
    const keys: string[] = [];
    for (let shard = from; shard < this.shardCount; shard++) {
      if (keys.length >= count) return {type: 'Listed', keys, next: shard};
      for (const key of this.keysOf(shard)) keys.push(key);
    }
    return {type: 'Listed', keys, next: null};
  }

  private save(index: number): void {
    const {group: {memory}, register, held} = this;
    const text = JSON.stringify({memory, register, held});
    this.snapshotCharacters = text.length;
    this.charactersSinceSnapshot = 0;
    // Later commands change the memory, and the snapshot has to stay as it is.
    const state = JSON.parse(text) as object;
    this.raft.takeSnapshot(index, {...state, characters: text.length});
  }
}
