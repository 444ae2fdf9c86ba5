/**
 * Raft's verbs, `checkOneLeader`, `checkTerm` and `one` among them, for servers seen from outside.
 *
 * Promises: verbs that need a message, a log or the given half do not work here, such as `listen`,
 * `expectLog` and `appoint`. The director steers such servers instead.
 * Read next: docs/test-cluster.md; director.ts.
 */
import type {Explanation} from '../../cluster/boxes';
import {readTiming} from '../../scenario/programs/chosen-timing';
import type {Timing} from '../../scenario/programs/chosen-timing';
import type {Command, ServerId} from '../../raft/messages';
import type {Fact} from '../../world/lab-failure';
import {LONG_REORDERING} from '../../world/network';
import type {Submitted} from '../raft/cluster/cluster';
import type {ClusterParts} from '../raft/cluster/cluster-parts';
import {callServer} from '../raft/cluster/server-calls';
import {TimedCluster} from '../raft/cluster/timed-cluster';
import {SETTINGS} from '../raft/options';
import type {OutsideWatch} from './outside-watch';
import {Requests} from './requests';
import type {Service} from './service';

export interface OutsideParts extends ClusterParts {
  readonly watch: OutsideWatch;
  readonly service: Service;
}

export class OutsideCluster extends TimedCluster {
  override readonly readsMessages = false;
  readonly requests = new Requests(this);
  /** Rules about timers go by this. `settings` has the unit in which tests wait. */
  timing: Timing;
  /** A line that the report prints below a passing test. */
  remark: string | undefined;
  private readonly lastSent = new Map<ServerId, number>();
  private readonly lastHeard = new Map<ServerId, string>();

  constructor(private readonly parts: OutsideParts) {
    super(parts);
    this.timing = {...parts.settings, electionTimeoutMaxMs: 2 * parts.settings.electionTimeoutMs};
    parts.world.observe(this.requests);
    parts.world.observe({
      input: (box, input) => {
        if (input.kind === 'receive') this.lastHeard.set(box, `${input.from} at t=${this.nowMs}ms`);
      },
      effect: (box, {kind}) => { if (kind === 'send') this.lastSent.set(box, this.nowMs); },
    });
  }

  /** A server that chooses short timeouts gets no less time than any other. */
  override async boot(): Promise<void> {
    await super.boot();
    const chosen = readTiming(this.parts.watch.chosenTiming);
    if (chosen === undefined) return;
    this.timing = chosen;
    const {heartbeatIntervalMs, electionTimeoutMaxMs} = chosen;
    const electionTimeoutMs = Math.max(
      SETTINGS.electionTimeoutMs, chosen.electionTimeoutMs, Math.ceil(electionTimeoutMaxMs / 2));
    Object.assign(this.settings, {heartbeatIntervalMs, electionTimeoutMs});
  }

  override async offer(server: ServerId, command: Command): Promise<Submitted | null> {
    const text = this.parts.watch.asString(command);
    this.world.act(`give ${server} the command ${JSON.stringify(text)}`, {
      kind: 'submit', boxes: [server], command: text,
    });
    const index = await callServer(this.world, server, 'start', {command: text}) as number | null;
    return index === null ? null : {index, term: this.termOf(server)};
  }

  /** The service hands over its state after an index that the server has applied. */
  override async takeSnapshot(server: ServerId, index: number): Promise<void> {
    this.world.act(`the service of ${server} hands over its state after index ${index}`, {
      kind: 'take snapshot', boxes: [server], index,
    });
    this.parts.service.handOver(server, index);
    await this.now();
  }

  /** Answers look like any message from outside, so all messages are held back, half as often. */
  override reorderResults(): void {
    this.world.act('one message in three is held back', {kind: 'reorder results'});
    this.world.network.conditions =
      {...LONG_REORDERING, reorderingOf: 'all', reorderingProbability: 1 / 3};
  }

  override listenToRequests(listener: (to: ServerId, entries: number) => void): () => void {
    const hear = (to: ServerId): void => listener(to, 0);
    this.requests.listeners.add(hear);
    return () => { this.requests.listeners.delete(hear); };
  }

  termOf(server: ServerId): number {
    return this.view(server).state.currentTerm;
  }

  /** Whether a server is up and says that it leads. */
  leads(server: ServerId): boolean {
    const {isUp, state} = this.view(server);
    return isUp && state.role === 'leader';
  }

  lastApplied(server: ServerId): number {
    return this.parts.watch.lastApplied(server);
  }

  addRemark(line: string): void {
    this.remark = line;
  }

  override whatAllDid(): readonly Fact[] {
    return this.servers.map(id => {
      if (!this.isUp(id)) return {who: id, what: 'crashed'};
      const [sentAtMs, heard] = [this.lastSent.get(id), this.lastHeard.get(id)];
      const what = [
        `${this.leads(id) ? 'leader of' : 'in'} term ${this.termOf(id)}`,
        sentAtMs === undefined ? 'never sent' : `last sent at t=${sentAtMs}ms`,
        heard === undefined ? 'heard nobody' : `last heard ${heard}`,
        ...this.world.timerOf(id) === null ? ['has no timer'] : [],
      ];
      return {who: id, what: what.join('; ')};
    });
  }

  /** No candidacy shows from outside, and term-rules.ts has already judged each new leader. */
  protected override hasWon(): boolean {
    return true;
  }

  protected override explainNoLeader(servers: readonly ServerId[]): Explanation {
    const why = {
      source: '§5.2, §5.6',
      text: 'A server that hears from no leader for its election timeout stands for election. ' +
        'With random timeouts, one of them usually wins before another one times out.',
    };
    const idle = servers.find(id => this.isUp(id) && this.world.timerOf(id) === null);
    const isInStep = servers.length > 1 && servers.every(id => this.termOf(id) > 2) &&
      new Set(servers.map(id => this.lastSent.get(id))).size === 1;
    if (idle !== undefined) {
      return {why, hint: `${idle} has no timer. When will it stand for election?`};
    }
    if (isInStep) {
      const hint = 'Do all servers time out at the same moment? How does each choose its timeout?';
      return {why, hint};
    }
    const oldLeader = this.leader(this.others(...servers));
    if (oldLeader === null) return {why};
    if (servers.every(server => this.world.network.isCut(oldLeader, server))) return {why};
    const hint = `Does a server that still hears ${oldLeader} ignore candidates? Then a leader ` +
      'must step down when it hears no majority.';
    return {why, hint};
  }
}
