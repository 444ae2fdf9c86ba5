/**
 * The front end of lab 13, whose command RAFT lists and changes the members.
 *
 * Promises: "done" means that the change is committed, or that the new leader leads.
 */
import {setTimeout as wait} from 'node:timers/promises';
import type {ChangeRefusal, Members} from '../../../raft/members';
import type {ServerId} from '../../../raft/messages';
import {within} from '../check/check-clock';
import type {CallAnswer} from '../machine';
import {RefusedRequest} from '../redis/command';
import type {Command} from '../redis/command';
import {RespFrontEnd} from '../redis/front-end';
import {RedisConnection} from '../redis/redis-connection';
import type {KindsFrontEndParts} from '../server-kind';
import {membershipOf} from '../server-status';
import {MEMBER_ORDERS} from '../typed-orders';

type Answer = {readonly index?: number; readonly refusal?: ChangeRefusal | 'not leader'};

const RULES_BY_WORD = new Map([
  ['add', 'only a spare can be added'],
  ['promote', 'only a learner can be promoted'],
  ['remove', 'only a learner, or one of three or more voters, can be removed'],
  ['transfer', 'only a voter can take over'],
]);
/** The prompt sends its lines as they are, so each word is a command without RAFT, too. */
const NAMES = ['raft', 'members', ...RULES_BY_WORD.keys()];
const NO_LEADER = 'CLUSTERDOWN no leader is known; try again in a moment';
const UNCERTAIN = 'UNCERTAIN the leader could not confirm it: it may still happen, or not';
/** A leader that is busy, or whose learner is behind, is asked again so often. */
const TRIES_MAX = 40;
const PAUSE_MS = 50;
const DONE_WITHIN_MS = 5_000;

export class MemberFrontEnd extends RespFrontEnd {
  readonly ownCommands = new Map(NAMES.map((name): [string, Command] => [name, {
    name, arity: -1, kind: 'alone', summary: 'Lists or changes the members.',
    run: async ({words}) =>
      ({simple: await this.carryOut(name === 'raft' ? words : [name, ...words])}),
  }]));

  private readonly calls = new Map<number, (answer: Answer) => void>();
  /** Clients' requests count up from 1, and never get this far. */
  private lastOwnCallId = 2 ** 52;

  constructor(private readonly own: KindsFrontEndParts) {
    super(own);
  }

  override answered(callId: number, answer: CallAnswer): void {
    this.calls.get(callId)?.(answer.answer as Answer);
    if (!this.calls.delete(callId)) super.answered(callId, answer);
  }

  private async carryOut(words: readonly string[]): Promise<string> {
    const [word = '', name = ''] = words.map(text => text.toLowerCase());
    const isChange = RULES_BY_WORD.has(word) && words.length === 2;
    const isList = word === 'members' && words.length === 1;
    if (!isChange && !isList) refuse(`ERR use one of these: ${MEMBER_ORDERS}`);
    const servers = Object.keys(this.addresses);
    // Only the leader uses this id, because any other server passes the words on.
    const id = name === 'leader' ? this.self : name.toUpperCase();
    if (isChange && !servers.includes(id)) {
      refuse(`ERR no such server: use ${servers.join(', ')} or leader`);
    }
    // A read shows that this server leads, and that its commitIndex is up to date.
    const read = await this.ask({op: 'get', key: ''});
    if (read.kind === 'moved') return this.passOn(read.leader, words);
    if (read.kind !== 'done') refuse(NO_LEADER);
    if (word === 'transfer' && id === this.self) return `${id} leads already`;
    if (isChange) return this.change(word, id);
    const {members, commitIndex} = this.status();
    const note = members!.index > commitIndex ? ' (uncommitted)' : '';
    return describeMembership(servers, members!) + note;
  }

  private async passOn(leader: ServerId, words: readonly string[]): Promise<string> {
    const connection = new RedisConnection(this.addresses[leader]!);
    const silence = wait(2 * DONE_WITHIN_MS, undefined, {ref: false});
    const ask = (request: readonly string[]) => Promise.race([connection.ask(request), silence]);
    // A leader that is already down or paused gets no change, so the client may safely ask again.
    const isUp = await ask(['PING']) !== undefined;
    const reply = isUp ? await ask(['RAFT', ...words]) : undefined;
    connection.end();
    if (typeof reply === 'string') return reply;
    if (typeof reply === 'object' && reply !== null) refuse(reply.error);
    return refuse(isUp && words.length > 1 ? UNCERTAIN : NO_LEADER);
  }

  private async change(word: string, id: ServerId, tries = 1): Promise<string> {
    const term = this.status().currentTerm;
    const {index, refusal} = await new Promise<Answer>(resolve => {
      this.calls.set(++this.lastOwnCallId, resolve);
      if (word === 'transfer') this.own.call(this.lastOwnCallId, word, {target: id});
      else this.own.call(this.lastOwnCallId, 'change', {kind: word, id});
    });
    if (refusal === 'not leader') refuse(NO_LEADER);
    if (refusal === 'invalid') {
      const membership = membershipOf(id, this.status().members);
      refuse(`ERR ${id} is a ${membership}: ${RULES_BY_WORD.get(word)}`);
    }
    const mayRetry = refusal !== undefined && tries < TRIES_MAX;
    if (mayRetry) return wait(PAUSE_MS).then(() => this.change(word, id, tries + 1));
    if (refusal === 'behind') refuse(`TRYAGAIN ${id} is behind: it lacks committed entries`);
    if (refusal === 'busy') refuse('TRYAGAIN the leader is busy with a change or a transfer');
    const isDone = await within(DONE_WITHIN_MS, () => {
      const {currentTerm, commitIndex, leaderId} = this.status();
      // In a later term, another leader's entry may have taken this index.
      return index === undefined ? leaderId === id : currentTerm === term && commitIndex >= index;
    });
    if (isDone) return 'done';
    return refuse(index === undefined ? `ERR ${id} has not taken over` : UNCERTAIN);
  }
}

/** Returns a line such as 'voters S1 S2 S3, learners S4, spares S5 S6'. */
export function describeMembership(servers: readonly ServerId[], members: Members): string {
  return ['voter', 'learner', 'spare'].map(kind => {
    const ids = servers.filter(id => membershipOf(id, members) === kind);
    return `${kind}s ${ids.join(' ') || 'none'}`;
  }).join(', ');
}

function refuse(line: string): never {
  throw new RefusedRequest(line);
}
