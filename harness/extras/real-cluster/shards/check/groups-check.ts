/**
 * Are groups right whose shards move? Clients use them while movers crash and leaders are killed,
 * and the answers are judged.
 *
 * Promises: as ../../check/cluster-check.ts. Each wait has an end, and one line says what did not
 * come.
 * Read next: moves.ts; shards-load.ts; where-to-look.ts.
 */
import type {CheckOptions, CheckResult, LeastSeen} from '../../check/cluster-check';
import {contradictionIn, historyText} from '../../check/contradiction';
import {leaderOf} from '../../who-leads';
import type {ClusterEvent} from '../../cluster';
import {ClusterOfGroups} from '../cluster-of-groups';
import {MoverFailed} from '../mover-run';
import {shardOfKey} from '../slots';
import {TooSlow, expectWithin} from './in-time';
import {Moves} from './moves';
import type {MoveHow} from './moves';
import {ClientStopped, ShardsLoad} from './shards-load';
import {whereToLook} from './where-to-look';
import {whyNobodyIsServed} from './who-waits';

export interface GroupsCheckOptions extends CheckOptions {
  readonly groups: number;
  readonly raft?: string;
}

const SECONDS = 30;
/** A busy machine gets so much longer to do the least that proves anything. */
const LONGER = 4;
const LED_WITHIN_MS = 60_000;
const RESTART_AFTER_MS = 200;
/** One in each third, so that both of two groups have some. */
const SHARDS_IN_USE = [2, 5, 9];
/** Between two moves. */
const ANSWERS_BETWEEN = 150;
/** While a shard waits for the next mover, only some clients get answers. */
const ANSWERS_AFTER_CRASH = 60;
const WHO_IS_WHO = 'K: your shard-client.ts   M: your mover.ts   R: Redis clients   ' +
  'D: clients that ask a group itself';
/** Old requests come again when a shard has moved. */
type Step = MoveHow & {readonly isRepeated?: boolean};

const MOVES: readonly Step[] = [
  {crashAfter: 'Install'}, {hasKill: true}, {isRepeated: true}, {crashAfter: 'Freeze'},
  {crashAfter: 'Install', hasKill: true}, {isRepeated: true}, {crashAfter: 'Write'},
  {crashAfter: 'Drop', isRepeated: true},
];
const LEAST: LeastSeen = {seconds: SECONDS, rounds: MOVES.length, writes: 1_000};

export class GroupsCheck {
  private readonly cluster: ClusterOfGroups;
  private readonly load: ShardsLoad;
  private readonly moves: Moves;
  private readonly led = new Map<string, string>();
  /** A server that ends by itself ends the check. */
  private readonly serverEnded: Promise<CheckResult>;
  private end!: (result: CheckResult) => void;

  constructor(private readonly options: GroupsCheckOptions) {
    const {subject: {folder}, seed, servers, groups, data, port, serverPort, raft} = options;
    const cluster = this.cluster = new ClusterOfGroups({
      servers, groups, data, port, serverPort, subject: folder, holdUnsynced: true,
      isShortLived: true, restartAfterMs: RESTART_AFTER_MS, ...raft === undefined ? {} : {raft},
    }, event => this.hear(event));
    this.serverEnded = new Promise(resolve => { this.end = resolve; });
    const shards = SHARDS_IN_USE;
    const load = this.load = new ShardsLoad({cluster, subject: folder, shards, seed});
    this.moves = new Moves({
      cluster, load, shards, seed,
      tell: ({atMs, who = '', what}) => options.tell(`t=${atMs}ms  ${who}${who && ' '}${what}`),
    });
  }

  /** @throws ClusterRefused if the servers cannot start. */
  async run(): Promise<CheckResult> {
    await this.cluster.start();
    try {
      return await Promise.race([this.useAndJudge(), this.serverEnded]);
    } finally {
      this.load.abandon();
      await this.cluster.stop();
    }
  }

  /** Ends the servers at once. */
  killAll(): void {
    this.cluster.killAll();
  }

  /** All answers, moves and kills, a line each. */
  history(): string {
    return historyText(this.load.answers, this.moves.happenings);
  }

  private async useAndJudge(): Promise<CheckResult> {
    try {
      await expectWithin(LED_WITHIN_MS, 'a leader in each group', () =>
        this.cluster.parts.every(part => part.leader() !== undefined));
      await this.load.begin();
      const found = await this.moveAndJudge();
      if (found !== undefined) return found;
      await this.load.end();
      await this.load.readAll();
      return this.judged() ?? this.conclusion();
    } catch (error) {
      // Clients that wait for ever may have been told wrong things before.
      return stoppedBy(error) ?? this.judged() ?? this.tooSlow(error);
    }
  }

  private async moveAndJudge(): Promise<CheckResult | undefined> {
    const {answers} = this.load;
    const {least = LEAST} = this.options;
    const beganAtMs = answers.nowMs();
    const isOver = (): boolean => {
      const tookMs = answers.nowMs() - beganAtMs;
      return tookMs > 1_000 * LONGER * SECONDS ||
        tookMs > 1_000 * least.seconds && this.hasSeenEnough();
    };
    for (let round = 0; !isOver(); round++) {
      this.load.round = round;
      await this.load.moreAnswers(ANSWERS_BETWEEN);
      await this.moveOnce(MOVES[round % MOVES.length]!);
      const found = this.judged();
      if (found !== undefined) return found;
    }
    return undefined;
  }

  /** A shard moves, if need be with a second mover, and all its keys are read. */
  private async moveOnce({isRepeated = false, ...how}: Step): Promise<void> {
    const {load, moves} = this;
    const {move, result} = await moves.move(how);
    if (result === 'crashed') {
      await load.moreAnswers(ANSWERS_AFTER_CRASH);
      await moves.lead(move);
    }
    if (isRepeated) await moves.repeatRequests(move.shard);
    await load.readAll([move.shard]);
  }

  private judged(): CheckResult | undefined {
    const {load, moves} = this;
    const verdict = load.answers.judge();
    if (verdict.verdict !== 'violation') return undefined;
    const shard = shardOfKey(verdict.violation.operations[0]!.input.key);
    const contradiction = contradictionIn(verdict, {
      answers: load.answers,
      lookAt: signs => whereToLook(
        signs, {exchanges: load.exchanges.all, killsMs: moves.killsMs}),
      happenings: moves.happenings.filter(one => one.shard === undefined || one.shard === shard),
    });
    return {
      kind: 'contradiction',
      contradiction: {...contradiction, lines: [...contradiction.lines, '', WHO_IS_WHO]},
    };
  }

  private hasSeenEnough(): boolean {
    const {least = LEAST} = this.options;
    return this.moves.done >= least.rounds && this.load.answers.writes >= least.writes;
  }

  private conclusion(): CheckResult {
    const {moves: {done, killsMs, crashes}, load: {answers: {count, writes, undecided}}} = this;
    if (undecided.size > 0) {
      return {kind: 'unknown', reason: `the answers on ${undecided.size} keys have too many ` +
        'possible orders'};
    }
    if (!this.hasSeenEnough()) {
      return {kind: 'unknown', reason: `too little happened: ${done} moves and ${writes} writes. ` +
        'This machine may be too busy'};
    }
    return {
      kind: 'explained', answers: count,
      during: `${done} moves, ${crashes} crashes of movers and ${killsMs.length} kills of leaders`,
    };
  }

  private tooSlow(error: unknown): CheckResult {
    if (!(error instanceof TooSlow || error instanceof MoverFailed)) throw error;
    const {load} = this;
    const nobody = whyNobodyIsServed(load.waiting(), load.exchanges.all);
    return {kind: 'unknown', reason: [error.message, ...nobody].join('\n')};
  }

  private hear(event: ClusterEvent): void {
    if (event.kind === 'ended') {
      const line = `${event.server} has ended: ${event.line}`;
      this.moves.happened({what: line});
      this.end({kind: 'ended', line});
    }
    for (const [place, part] of this.cluster.parts.entries()) {
      const leader = leaderOf(part.view());
      const {id} = this.cluster.groups[place]!;
      if (leader === undefined || this.led.get(id) === leader.id) continue;
      this.led.set(id, leader.id);
      this.moves.happened({what: `${leader.id} led ${id}`});
    }
  }
}

/** The subject's code has ended by itself, or has done less than it said. */
function stoppedBy(error: unknown): CheckResult | undefined {
  if (error instanceof MoverFailed && !error.isSlow) {
    return {kind: 'ended', line: `A mover did not get there: ${error.message}`};
  }
  if (error instanceof ClientStopped) {
    return {kind: 'ended', line: `A client stopped: ${error.message}`};
  }
  return undefined;
}
