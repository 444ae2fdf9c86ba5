/**
 * Moves of shards that clients use: the subject's own movers do them, and some crash.
 *
 * Promises: a mover that did not get there throws an error that says why, after a minute at most.
 * Read next: shards-load.ts, whose clients hurry to a shard that moves.
 */
import type {Question} from '../../../../guests/shards/messages';
import {Chance} from '../../../../world/chance';
import type {Happening} from '../../check/faults';
import type {ClusterOfGroups} from '../cluster-of-groups';
import {GroupLinks} from '../group-links';
import type {GroupId} from '../groups';
import {questionInWords, MoverRun} from '../mover-run';
import type {MoverOptions, MoverResult} from '../mover-run';
import {groupsAt} from '../running-groups';
import type {RunningGroups} from '../running-groups';
import {soon, TooSlow} from './in-time';
import type {ShardsLoad} from './shards-load';

const MOVER_WITHIN_MS = 60_000;
const ANSWER_WITHIN_MS = 30_000;
/** The last three moves or so have as many. */
const REPEATED_MOST = 10;
/** It sends copies of old requests. */
export const LATE = 'network';

export interface MovesParts {
  readonly cluster: ClusterOfGroups;
  readonly load: ShardsLoad;
  /** Any of these may move. */
  readonly shards: readonly number[];
  readonly seed: number;
  /** Hears what is new for people who watch. */
  tell?(happening: Happening): void;
}

export interface MoveHow extends Pick<MoverOptions, 'crashAfter'> {
  /** The leader of one of the two groups is killed meanwhile. */
  readonly hasKill?: boolean;
}

/** A happening, and the shard that it was about. */
export interface ShardHappening extends Happening {
  readonly shard?: number;
}

export interface Move {
  readonly shard: number;
  readonly from: GroupId;
  readonly to: GroupId;
}

export class Moves {
  readonly happenings: ShardHappening[] = [];
  /** Shards that have arrived. */
  done = 0;
  crashes = 0;
  /** When leaders were killed. */
  readonly killsMs: number[] = [];
  /** Requests of movers, the latest last. */
  private readonly requests: {readonly to: GroupId; readonly question: Question}[] = [];
  /** It has crashed, and the next one finishes its work. */
  private crashed: string | undefined;
  private readonly chance: Chance;

  constructor(private readonly parts: MovesParts) {
    this.chance = new Chance(parts.seed, 'moves');
  }

  /** Moves a shard to the next group, or as far as the mover gets. @throws MoverFailed */
  async move(how: MoveHow = {}): Promise<{readonly move: Move; readonly result: MoverResult}> {
    const shard = this.chance.pick(this.parts.shards);
    const {groups, configurations: {current}} = await this.describe();
    const from = current.shards[shard]!;
    const place = groups.findIndex(({id}) => id === from);
    const move = {shard, from, to: groups[(place + 1) % groups.length]!.id};
    return {move, result: await this.lead(move, how)};
  }

  /** A mover of its own. It finishes first what another one began. @throws MoverFailed */
  async lead(move: Move, {hasKill = false, ...how}: MoveHow = {}): Promise<MoverResult> {
    const {load} = this.parts;
    const {shard, from, to} = move;
    const cluster = await this.describe();
    const mover = `M${this.done + this.crashes + 1}`;
    load.moving = shard;
    this.happened({who: mover, shard, what: this.crashed === undefined
      ? `moves shard ${shard} from ${from} to ${to}`
      : `finishes what ${this.crashed} began, so that ${to} has shard ${shard}`});
    let about: number | undefined;
    let isRead = false;
    let last = 'nothing';
    const led = new MoverRun({
      cluster, wanted: {kind: 'move', shard, to}, msMost: MOVER_WITHIN_MS, ...how,
      asks: (group, question) => {
        about = 'shard' in question ? question.shard : undefined;
        isRead = question.type === 'Read';
        load.exchanges.asked(mover, group, question);
        this.requests.push({to: group, question});
      },
      tell: line => {
        if (isRead) return;
        last = line.replace(/^\d+\. /, '');
        this.note({who: mover, what: last, ...about === undefined ? {} : {shard: about}});
      },
      answered: (question, answer) => load.exchanges.answered(question, answer),
    }).run();
    // It may fail before anybody waits for it.
    led.catch(() => undefined);
    if (hasKill) this.killLeader(this.chance.pick([from, to]));
    try {
      const result = await led;
      const hasCrashed = result === 'crashed';
      if (hasCrashed) this.crashes++;
      else this.done++;
      this.crashed = hasCrashed ? mover : undefined;
      this.happened({who: mover, shard, what: hasCrashed ? `crashed after "${last}"`
        : `is done: ${to} has shard ${shard}`});
      return result;
    } finally {
      load.moving = undefined;
    }
  }

  /** Requests of movers for this shard come once more, as on a slow network. */
  async repeatRequests(shard: number): Promise<void> {
    const {cluster, load: {exchanges}} = this.parts;
    const byWords = new Map(this.requests
      .filter(({question}) => 'shard' in question && question.shard === shard)
      .map(request => [`${request.question.type} ${numberOf(request.question)}`, request]));
    const old = [...byWords.values()].slice(-REPEATED_MOST);
    this.happened({who: LATE, shard, what: `old requests of movers for shard ${shard} come again`});
    const links = new GroupLinks(cluster.groups);
    try {
      for (const {to, question} of old) {
        const copy = {...question};
        exchanges.asked(LATE, to, copy);
        this.note({who: LATE, shard, what: questionInWords(to, copy)});
        const answer = await soon(links.ask(to, copy), `an answer of ${to}`, ANSWER_WITHIN_MS);
        if (answer !== undefined) exchanges.answered(copy, answer);
      }
    } finally {
      links.end();
    }
  }

  killLeader(group: GroupId): void {
    const {cluster} = this.parts;
    const part = cluster.parts[cluster.groups.findIndex(({id}) => id === group)]!;
    const leader = part.leader();
    if (leader === undefined) return;
    part.kill(leader);
    this.killsMs.push(this.parts.load.answers.nowMs());
    this.happened({what: `${leader}, which led ${group}, was killed`});
  }

  happened(what: Omit<ShardHappening, 'atMs'>): void {
    this.parts.tell?.(this.note(what));
  }

  private note(what: Omit<ShardHappening, 'atMs'>): ShardHappening {
    const happening = {atMs: this.parts.load.answers.nowMs(), ...what};
    this.happenings.push(happening);
    return happening;
  }

  private async describe(): Promise<RunningGroups> {
    const ports = Object.values(this.parts.cluster.addresses).map(({port}) => port);
    const found = await groupsAt(ports);
    if (typeof found !== 'object') throw new TooSlow(5_000, 'a server that knows the groups');
    return found;
  }
}

function numberOf(question: Question): number {
  return 'number' in question ? question.number : 0;
}
