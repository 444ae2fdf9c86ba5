/**
 * A real cluster for a test: in a folder of its own, on free ports, and surely gone afterwards.
 */
import {Cluster as RedisCluster} from 'ioredis';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {Cluster} from '../../../../harness/extras/real-cluster/cluster';
import type {ClusterEvent, ClusterOptions} from '../../../../harness/extras/real-cluster/cluster';
import {freePorts} from '../../../../harness/extras/real-cluster/free-ports';
import {untilAnswered, within} from '../../waiting';

type ClientOptions = NonNullable<ConstructorParameters<typeof RedisCluster>[1]>;

export class RealCluster {
  readonly events: ClusterEvent[] = [];
  /** Of every process that was ever up. */
  readonly pids: number[] = [];
  cluster!: Cluster;

  private constructor(readonly folder: string, private readonly options: ClusterOptions) {}

  static async make(options: Partial<ClusterOptions> = {}): Promise<RealCluster> {
    const {servers = 3} = options;
    const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-cluster-'));
    const port = await freePorts(2 * servers);
    return new RealCluster(folder, {
      servers, subject: 'reference', data: path.join(folder, 'data'), port,
      serverPort: port + servers, restartAfterMs: 300, isShortLived: true, ...options,
    });
  }

  /** Starts all processes, once more if they were stopped, and waits for a leader. */
  async start(): Promise<void> {
    this.cluster = new Cluster(this.options, event => {
      this.events.push(event);
      if (event.kind === 'up') this.pids.push(event.pid);
    });
    await this.cluster.start();
    const ended = (): ClusterEvent | undefined => this.events.find(({kind}) => kind === 'ended');
    await this.until('a server leads',
      () => this.cluster.leader() !== undefined || ended() !== undefined);
    const failed = ended();
    if (failed?.kind === 'ended') throw new Error(`${failed.server} has ended: ${failed.line}`);
  }

  get data(): string {
    return this.options.data;
  }

  get ports(): readonly number[] {
    return Array.from({length: this.options.servers}, (_, n) => this.options.port + n);
  }

  get leader(): string {
    return this.cluster.leader() ?? 'nobody';
  }

  /** Of the server that leads, or the first one's. */
  get leaderPort(): number {
    return this.cluster.addresses[this.leader]?.port ?? this.options.port;
  }

  /** A client that finds its way to the leader. */
  client(options: ClientOptions = {}): RedisCluster {
    const client = new RedisCluster(this.ports.map(port => ({host: '127.0.0.1', port})), options);
    client.on('error', () => undefined);
    return client;
  }

  /**
   * Asks with a new client until there is an answer, because a busy machine may have an election at
   * any time. So the questions must be safe to repeat.
   * @throws Error if there is no answer in time.
   */
  async ask<Result>(
    questions: (client: RedisCluster) => Promise<Result>, options: ClientOptions = {},
  ): Promise<Result> {
    const client = this.client(options);
    try {
      return await untilAnswered(() => questions(client), () => this.described());
    } finally {
      client.disconnect();
    }
  }

  /** Waits for a leader, because a busy machine may have an election at any time. */
  async awaitLeader(): Promise<string> {
    let leader: string | undefined;
    await this.until('a server leads', () => (leader = this.cluster.leader()) !== undefined);
    return leader!;
  }

  /** kill -9 of them all at once, and a wait until all are up again and one leads. */
  async killAll(): Promise<void> {
    const before = new Set(this.pids);
    this.cluster.killAll();
    await this.until('all are up again, and one leads', () => this.cluster.leader() !== undefined &&
      this.cluster.view().every(({isUp, pid}) => isUp && !before.has(pid ?? 0)));
  }

  /** @throws Error that says what did not happen in time, and how the servers are. */
  async until(what: string, holds: () => boolean): Promise<void> {
    await within(what, this.cluster.until(holds), () => this.described());
  }

  private described(): string {
    return this.cluster.view()
      .map(({id, isUp, status}) => `${id} is ${isUp ? 'up' : 'down'}: ${JSON.stringify(status)}`)
      .join('\n');
  }

  async remove(): Promise<void> {
    await this.cluster.stop();
    fs.rmSync(this.folder, {recursive: true, force: true});
  }

  /** Processes that were started and still run. */
  get left(): readonly number[] {
    return this.pids.filter(isRunning);
  }
}

export function isRunning(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch {
    return false;
  }
}
