/**
 * Is a real cluster right? Clients use it while its servers suffer, and the answers are judged.
 *
 * Promises: a contradiction is one, whatever the machine did: it is found in what clients were
 * answered, and no clock plays a part. A run in which too little happened says so, and praises
 * nobody. The check ends at the first contradiction.
 * Does not: repeat. A seed gives the same questions and faults, but real time differs in each run.
 * Read next: faults.ts; load.ts; answers.ts; contradiction.ts.
 */
import type {Subject} from '../../../scenario/subject';
import {modulesOfProcess} from '../../../scenario/subject';
import {Cluster} from '../cluster';
import type {ClusterEvent, ClusterOptions} from '../cluster';
import {leaderOf} from '../who-leads';
import {KV_ADVICE} from './advice';
import type {FaultName} from './advice';
import {Answers} from './answers';
import {within} from './check-clock';
import {contradictionInRaft, historyText} from './contradiction';
import type {Contradiction} from './contradiction';
import {FAULTS, Faults} from './faults';
import type {Happening} from './faults';
import {Load} from './load';
import {PaddedValues} from './padded-values';
import {Questions} from './questions';
import {SessionClient} from './session-client';

/** A check goes on until it has seen all of this. */
export interface LeastSeen {
  readonly seconds: number;
  /** A round is one fault, or one move in a check of groups. */
  readonly rounds: number;
  readonly writes: number;
}

export interface CheckOptions extends Pick<ClusterOptions, 'servers' | 'data' | 'port'
  | 'serverPort' | 'own' | 'kind'> {
  readonly subject: Subject;
  readonly seed: number;
  /** The kit's own tests ask for less than the command does. */
  readonly least?: LeastSeen;
  /** Gets a line for each fault. */
  tell(line: string): void;
}

export type CheckResult =
  /** `during` says what happened meanwhile, if a check counts it. */
  | {readonly kind: 'explained'; readonly answers: number; readonly during?: string}
  | {readonly kind: 'contradiction'; readonly contradiction: Contradiction}
  /** A server has ended by itself, or members were not changed. The line says why. */
  | {readonly kind: 'ended'; readonly line: string}
  | {readonly kind: 'unknown'; readonly reason: string};

export interface ClusterCheckOptions extends CheckOptions {
  /** These faults come first, however long they take. */
  readonly firstFaults?: readonly FaultName[];
  /** These follow again and again, until the check has seen enough. */
  readonly laterFaults?: readonly FaultName[];
}

const SECONDS = 30;
/** A busy machine gets so much longer to do the least that proves anything. */
const LONGER = 6;
const LEAST: LeastSeen = {seconds: SECONDS, rounds: 8, writes: 1_000};
const LEADER_WITHIN_MS = 60_000;
const READ_ALL_WITHIN_MS = 60_000;
const RESTART_AFTER_MS = 200;
/** In the second part: a snapshot after every fifty writes or so. */
const SMALL_SNAPSHOT_BYTES = 8_000;
/** A correct server of lab 12 may write its whole state for each command. */
const OWN_VALUE_LENGTH_MOST = 2_000;
const SESSIONS = ['K1', 'K2'];
/** With long values, and no snapshots. */
const FIRST_PART: readonly FaultName[] = ['behind', 'alone', 'deposed', 'behind', 'all'];
/** Again and again, with many snapshots. */
const SECOND_PART: readonly FaultName[] = ['all', 'all', 'deposed', 'all', 'behind', 'leader'];

export class ClusterCheck {
  private readonly answers = new Answers();
  private readonly happenings: Happening[] = [];
  protected readonly cluster: Cluster;
  private readonly questions: Questions;
  private readonly sessions: readonly SessionClient[];
  private readonly load: Load;
  protected readonly faults: Faults;
  protected firstAdvice = '';
  private faultsDone = 0;
  private led: string | undefined;
  /** Set once there is nothing more to find out. */
  protected result: CheckResult | undefined;

  constructor(private readonly options: ClusterCheckOptions) {
    const {subject, seed, servers, data, port, serverPort, own, kind} = options;
    const {answers} = this;
    const cluster = this.cluster = new Cluster({
      servers, data, port, serverPort, subject: subject.named ?? subject.name, holdUnsynced: true,
      own, ...kind && {kind}, isShortLived: true, restartAfterMs: RESTART_AFTER_MS,
      receive: (to, from, message) =>
        this.sessions.find(({name}) => name === to)?.receive(from, message),
    }, event => this.hear(event));
    const values = new PaddedValues();
    const questions = this.questions = new Questions(seed, values, own && OWN_VALUE_LENGTH_MOST);
    const {addresses} = cluster;
    // The clients of lab 7c ask again, which the kit's plain map would take for a new request.
    const sessionNames = own === undefined ? SESSIONS : [];
    const sessions = this.sessions = sessionNames.map((name, n) => new SessionClient(name, {
      modules: modulesOfProcess(subject), servers: Object.keys(addresses), seed: seed + n, answers,
      send: (to, from, message) => cluster.send(to, from, message),
      failed: line => { this.result ??= {kind: 'ended', line}; },
    }));
    const load = this.load = new Load({
      addresses, answers, values, questions, seed, sessions, leader: () => cluster.leader(),
    });
    this.faults = new Faults({
      cluster, load, sessions, seed, tell: what => this.happened(what),
    });
  }

  /** @throws ClusterRefused if the servers cannot start. */
  async run(): Promise<CheckResult> {
    await this.cluster.start();
    try {
      if (!await within(LEADER_WITHIN_MS, () => this.cluster.leader() !== undefined)) {
        const seconds = LEADER_WITHIN_MS / 1_000;
        return this.result ?? {
          kind: 'unknown', reason: `no server became leader within ${seconds} s`,
        };
      }
      for (const client of this.sessions) await client.start();
      this.load.begin();
      await this.harmAndJudge();
      await this.load.end();
      return this.result ?? this.conclusion();
    } finally {
      await this.cluster.stop();
    }
  }

  /** Ends the servers at once. */
  killAll(): void {
    this.cluster.killAll();
  }

  /** All answers and all faults, a line each. */
  history(): string {
    return historyText(this.answers, this.happenings);
  }

  private async harmAndJudge(): Promise<void> {
    const {least = LEAST, firstFaults = FIRST_PART, laterFaults = SECOND_PART} = this.options;
    const beganAtMs = this.answers.nowMs();
    const isOver = (): boolean => {
      const tookMs = this.answers.nowMs() - beganAtMs;
      return tookMs > 1_000 * LONGER * SECONDS ||
        tookMs > 1_000 * least.seconds && this.hasSeenEnough();
    };
    for (const name of firstFaults) await this.suffer(name);
    while (this.result === undefined && !isOver()) {
      for (const name of laterFaults) if (!isOver()) await this.suffer(name);
    }
  }

  /** One fault, and a look at what clients were answered before, during and after it. */
  protected async suffer(name: FaultName): Promise<void> {
    const {cluster, questions, load} = this;
    const fault = FAULTS[name];
    if (this.result !== undefined || cluster.view().length < fault.serversLeast) return;
    if (name === 'all') this.beginSmallSnapshots();
    if (!questions.hasLongValues) await load.askAll(questions.removals(), READ_ALL_WITHIN_MS);
    await fault.run(this.faults);
    this.faultsDone++;
    const isWhole = await this.faults.recovered();
    const isRead = await load.askAll(questions.everything(), READ_ALL_WITHIN_MS);
    const verdict = this.answers.judge();
    if (verdict.verdict === 'violation') {
      const advice = this.options.own?.advice ?? KV_ADVICE;
      this.result = {
        kind: 'contradiction',
        contradiction: contradictionInRaft(verdict, {
          answers: this.answers, happenings: this.happenings, advice,
          lastFault: this.firstAdvice + advice[name],
        }),
      };
    } else if (!isRead) {
      this.result ??= {
        kind: 'unknown', reason: `${isWhole ? '' : 'the servers did not all follow one leader, and '
        }not every key could be read within ${READ_ALL_WITHIN_MS / 1_000} s`,
      };
    }
  }

  protected beginSmallSnapshots(): void {
    this.questions.hasLongValues = false;
    this.cluster.snapshotBytes = SMALL_SNAPSHOT_BYTES;
  }

  private hasSeenEnough(): boolean {
    const {least = LEAST} = this.options;
    return this.faultsDone >= least.rounds && this.answers.writes >= least.writes;
  }

  private conclusion(): CheckResult {
    const {count, writes, undecided} = this.answers;
    if (undecided.size > 0) {
      return {kind: 'unknown', reason: `the answers on ${undecided.size} keys have too many ` +
        'possible orders'};
    }
    if (this.hasSeenEnough()) return {kind: 'explained', answers: count};
    return {kind: 'unknown', reason: `too little happened: ${this.faultsDone} faults and ` +
      `${writes} writes. This machine may be too busy`};
  }

  private hear(event: ClusterEvent): void {
    const isStart = this.led === undefined;
    if (event.kind === 'up' && !isStart) this.happened(`${event.server} was up again`);
    if (event.kind === 'ended') {
      const line = `${event.server} has ended: ${event.line}`;
      this.happened(line);
      this.result ??= {kind: 'ended', line};
    }
    const leader = leaderOf(this.cluster.view());
    const led = leader === undefined ? this.led : `${leader.id} led term ${leader.term}`;
    if (led !== undefined && led !== this.led) this.happened(led);
    this.led = led;
  }

  protected happened(what: string): void {
    const atMs = this.answers.nowMs();
    this.happenings.push({atMs, what});
    this.options.tell(`t=${atMs}ms  ${what}`);
  }
}
