/**
 * A whole cluster: a process a server, started, killed, started again and stopped.
 *
 * Promises: `start` resolves when all servers answer, or rejects with one line and leaves nothing
 * behind; `stop` resolves when no process is left. A server that somebody ended is started again;
 * one that ended by itself has said why, and stays down.
 * Read next: storage/data-folder.ts (what is kept), server-process.ts (one server), server-end.ts.
 */
import {fork} from 'node:child_process';
import type {ChildProcess} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../host/register.js';
import type {Json, ServerId} from '../../raft/messages';
import {lockFolder} from '../../system/folder-lock';
import {endGroup, IN_GROUP} from '../../system/processes/process-group';
import {removeNow} from '../../system/remove-folder.js';
import type {OwnServers} from './own-servers';
import type {ServerAddress} from './redis/command';
import {folderOfServer, generationOf, prepareDataFolder} from './storage/data-folder';
import {raiseGeneration, refuseOlderFolders} from './storage/generation';
import type {GenerationParts} from './storage/generation';
import {RecordFileError} from './storage/record-format';
import {lastWordsOf, ownReasonOf} from './server-end';
import type {ServerEnd} from './server-end';
import {EXIT, SHORT_LIVED} from './server-options';
import type {KindOptions, ServerOptions, ServerOrder, ServerReport} from './server-options';
import {membershipOf} from './server-status';
import type {StatusNow} from './server-status';
import {findMembers, leaderOf} from './who-leads';

export interface ClusterOptions {
  readonly servers: number;
  /** The number of the first one: 4 for S4. 1 if absent. */
  readonly firstServer?: number;
  /** A name for these servers, if there are others beside them: 'G1'. */
  readonly group?: string;
  /** 'skeleton', 'reference' or a folder. */
  readonly subject: string;
  readonly data: string;
  /** Clients connect to this port and those after it; servers to `serverPort` and those after. */
  readonly port: number;
  readonly serverPort: number;
  readonly holdUnsynced?: boolean;
  /** The servers run for seconds only, so optimizing their code early does not pay. */
  readonly isShortLived?: boolean;
  /** How long a killed server stays down. */
  readonly restartAfterMs?: number;
  /** Gets what servers send to clients of lab 7c. */
  readonly receive?: (to: string, from: ServerId, message: Json) => void;
  /** Servers of another kind than those of lab 7. */
  readonly kind?: KindOptions;
  /** Gets what such servers tell. */
  readonly hear?: (news: Json) => void;
  /** The servers of lab 6 or 12, in place of those of lab 7. */
  readonly own?: OwnServers | undefined;
}

export type ClusterEvent =
  | {readonly kind: 'status'; readonly server: ServerId}
  | {readonly kind: 'up' | 'killed'; readonly server: ServerId; readonly pid: number}
  | {readonly kind: 'ended' | 'notice' | 'log'; readonly server: ServerId; readonly line: string};

/** The cluster cannot start: one line for a person. */
export class ClusterRefused extends Error {
  override readonly name = 'ClusterRefused';

  constructor(message: string, readonly exitCode: number = EXIT.refused) {
    super(message);
  }
}

export interface ServerView {
  readonly id: ServerId;
  /** Servers of other groups have leaders of their own. */
  readonly group?: string;
  readonly address: ServerAddress;
  readonly pid: number | null;
  readonly isUp: boolean;
  /** It was killed, and is started again. */
  readonly willRestart: boolean;
  /** As last reported. */
  readonly status: StatusNow | undefined;
  /** Answered as done by this process. */
  readonly writes: number;
  readonly reportedAtMs: number;
}

/** A spare of lab 13 gets no messages from the leader, so the cluster tells it who leads. */
export type LeaderNews = {readonly leaderId: ServerId | null; readonly spares: readonly ServerId[]};

interface Server {
  readonly id: ServerId;
  process: ChildProcess | undefined;
  isUp: boolean;
  starts: number;
  status: StatusNow | undefined;
  writes: number;
  reportedAtMs: number;
  /** How its last process ended. */
  end: ServerEnd | undefined;
  restart: NodeJS.Timeout | undefined;
}

const HOST = '127.0.0.1';
const PROGRAM = path.join(__dirname, 'server-process.ts');
const REGISTER = path.join(root, 'harness/host/register.js');
/** A server that is to stop, and says nothing for so long, is killed. */
const SILENT_MS_MOST = 5_000;
const LOOK_EVERY_MS = 250;
const RESTART_AFTER_MS = 1_000;

export class Cluster {
  readonly addresses: Readonly<Record<ServerId, ServerAddress>>;
  private readonly servers: readonly Server[];
  private clusterId = '';
  private unlock: (() => void) | undefined;
  private generation: GenerationParts | undefined;
  private isStopping = false;
  /** Before this, a server that ends means that the cluster cannot start. */
  private hasStarted = false;
  /** Those who wait until something changes. */
  private onChange: (() => void)[] = [];
  /** Servers that start from now on take a snapshot when their records are longer. */
  snapshotBytes: number | undefined;

  constructor(
    private readonly options: ClusterOptions,
    private readonly tell: (event: ClusterEvent) => void = () => undefined,
  ) {
    const {firstServer = 1} = options;
    const ids = Array.from({length: options.servers}, (_, n) => `S${firstServer + n}`);
    this.addresses = Object.fromEntries(ids.map((id, n) => [
      id, {host: HOST, port: options.port + n, serverPort: options.serverPort + n},
    ]));
    this.servers = ids.map(id => ({
      id, process: undefined, isUp: false, starts: 0, status: undefined, writes: 0, reportedAtMs: 0,
      end: undefined, restart: undefined,
    }));
  }

  /** @throws ClusterRefused */
  async start(): Promise<void> {
    const {data, own, kind} = this.options;
    const lab = own?.code.lab ?? kind?.lab;
    try {
      this.clusterId = prepareDataFolder(data, Object.keys(this.addresses), lab);
      this.unlock = lockFolder(data);
      this.generation = generationOf(data, Object.keys(this.addresses));
      refuseOlderFolders(this.generation);
      raiseGeneration(this.generation, {isStopped: false});
    } catch (error) {
      this.unlock?.();
      throw new ClusterRefused((error as Error).message);
    }
    for (const server of this.servers) this.launch(server);
    // One that cannot start says why and ends; the others are stopped again in good order.
    await this.until(() => this.servers.every(server => server.isUp || hasEnded(server)));
    const refused = this.servers.find(server => !server.isUp);
    if (refused !== undefined) {
      await this.stop();
      const end = refused.end!;
      throw new ClusterRefused(`${refused.id}: ${lastWordsOf(end)}`, end.code ?? EXIT.failed);
    }
    this.hasStarted = true;
  }

  /** What is known of each server now. */
  view(): readonly ServerView[] {
    const {group} = this.options;
    return this.servers.map(server => {
      const {id, process: child, isUp, restart, status, writes, reportedAtMs} = server;
      return {
        id, ...group === undefined ? {} : {group},
        address: this.addresses[id]!, pid: child?.pid ?? null, isUp,
        willRestart: restart !== undefined, status, writes, reportedAtMs,
      };
    });
  }

  /** The server that leads the latest term, as far as is known. */
  leader(): ServerId | undefined {
    return leaderOf(this.view())?.id;
  }

  /** kill -9. It is started again after a while. */
  kill(id: ServerId): void {
    const server = this.servers.find(one => one.id === id);
    if (server?.process === undefined) return;
    this.killProcess(server.process);
    // Its end is reported later, and until then nobody may take it for one that works.
    server.isUp = false;
  }

  /**
   * The server stands still until `wake`, and knows nothing of it: what is sent to it waits. If
   * this process ends meanwhile, so does the server.
   */
  standStill(id: ServerId): void {
    const file = this.sleepFile(id);
    fs.writeFileSync(file, '');
    this.order(id, {kind: 'standStill', file});
  }

  wake(id: ServerId): void {
    removeNow(this.sleepFile(id));
  }

  /** Takes a message of a client of lab 7c to a server. One that is down does not get it. */
  send(to: ServerId, from: string, message: Json): void {
    // A spare's store would name a former leader, which may send the client back to the spare.
    if (membershipOf(to, findMembers(this.view())) === 'spare') return;
    this.order(to, {kind: 'message', from, message});
  }

  /** Tells all servers what those of their kind should know. */
  inform(news: Json): void {
    for (const {id} of this.servers) this.order(id, {kind: 'news', news});
  }

  /** Starts a server that has ended by itself, once what ended it is mended: a full disk. */
  startAgain(id: ServerId): void {
    const server = this.servers.find(one => one.id === id);
    const isDown = server?.process === undefined && server?.restart === undefined;
    if (server !== undefined && isDown) this.launch(server);
  }

  /** Resolves when the condition holds; it is looked at whenever something has changed. */
  async until(holds: () => boolean): Promise<void> {
    while (!holds()) {
      await new Promise<void>(changed => { this.onChange.push(changed); });
    }
  }

  /**
   * Ends all servers in good order; those that say nothing any more are killed.
   *
   * The order goes over the channel to each server, because a signal is a kill on Windows.
   */
  async stop(): Promise<void> {
    this.isStopping = true;
    for (const {id, restart} of this.servers) {
      clearTimeout(restart);
      this.wake(id);
      this.order(id, {kind: 'stop'});
    }
    const beganAtMs = Date.now();
    const watch = setInterval(() => {
      for (const {process: child, reportedAtMs} of this.servers) {
        const silentMs = Date.now() - Math.max(reportedAtMs, beganAtMs);
        if (silentMs > SILENT_MS_MOST) this.killProcess(child);
      }
    }, LOOK_EVERY_MS);
    await this.until(() => this.servers.every(hasEnded));
    clearInterval(watch);
    this.noteStop();
    this.unlock?.();
    this.unlock = undefined;
  }

  /** On a full disk nothing can be noted, and the folders are as after a kill: that is no harm. */
  private noteStop(): void {
    try {
      if (this.generation !== undefined) raiseGeneration(this.generation, {isStopped: true});
    } catch (error) {
      const isOfFolder = error instanceof RecordFileError ||
        (error as NodeJS.ErrnoException).code !== undefined;
      if (!isOfFolder) throw error;
    }
  }

  /** Ends all servers at once. */
  killAll(): void {
    for (const {process: child} of this.servers) this.killProcess(child);
  }

  /** A server of lab 12 leads a group of processes, which has its program. */
  private killProcess(child: ChildProcess | undefined): void {
    if (child === undefined) return;
    if (this.options.own?.program === undefined) child.kill('SIGKILL');
    else endGroup(child);
  }

  private sleepFile(id: ServerId): string {
    return path.resolve(this.options.data, `${id}-stands-still`);
  }

  private order(id: ServerId, order: ServerOrder): void {
    const child = this.servers.find(one => one.id === id)?.process;
    if (child?.connected === true) child.send(order, () => undefined);
  }

  /** Starts a server's process; its channel to this one is also the sign that this one lives. */
  private launch(server: Server): void {
    const {subject, data, holdUnsynced, kind, own, isShortLived = false} = this.options;
    const program = own?.program;
    const options: ServerOptions = {
      self: server.id, addresses: this.addresses, clusterId: this.clusterId,
      folder: path.resolve(folderOfServer(data, server.id)), subject,
      holdUnsynced: holdUnsynced === true, incarnation: server.starts++,
      ...this.snapshotBytes === undefined ? {} : {snapshotBytes: this.snapshotBytes},
      ...kind === undefined ? {} : {kind},
      ...own && {code: own.code},
      ...program && {program},
    };
    const words = [JSON.stringify(options), ...isShortLived ? [SHORT_LIVED] : []];
    const child = fork(own?.processFile ?? PROGRAM, words, {
      execArgv: ['-r', REGISTER], stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
      ...program && IN_GROUP,
    });
    // A program that hangs would not notice that its server is gone.
    if (program !== undefined) child.once('exit', () => endGroup(child));
    server.process = child;
    let reported: string | undefined;
    let errors = '';
    child.stderr?.setEncoding('utf8').on('data', (text: string) => { errors += text; });
    child.on('message', message => {
      const report = message as ServerReport;
      if (report.kind === 'ending') reported = report.line;
      else this.hear(server, report);
    });
    // It cannot be started: there are too many processes, for example.
    child.once('error', error => { errors += `${error.name}: ${error.message}`; });
    // The event after 'exit', when all of its output is read.
    child.once('close', (code, signal) => {
      this.gone(server, {code, signal, reported, errors});
    });
  }

  /** A server has something to say. */
  private hear(server: Server, report: Exclude<ServerReport, {kind: 'ending'}>): void {
    const {id} = server;
    server.reportedAtMs = Date.now();
    switch (report.kind) {
      case 'ready':
        server.isUp = true;
        this.tell({kind: 'up', server: id, pid: server.process?.pid ?? 0});
        break;
      case 'status':
        server.status = report.status;
        server.writes = report.writes;
        this.tell({kind: 'status', server: id});
        break;
      case 'message':
        this.options.receive?.(report.to, id, report.message);
        return;
      case 'news':
        this.options.hear?.(report.news);
        return;
      default:
        this.tell({kind: report.kind, server: id, line: report.line});
    }
    this.changed();
  }

  private gone(server: Server, end: ServerEnd): void {
    const pid = server.process?.pid ?? 0;
    server.process = undefined;
    server.end = end;
    server.isUp = false;
    server.status = undefined;
    server.writes = 0;
    if (!this.isStopping && this.hasStarted) {
      const reason = ownReasonOf(end);
      if (reason === undefined) {
        this.tell({kind: 'killed', server: server.id, pid});
        this.restartLater(server);
      } else {
        this.tell({kind: 'ended', server: server.id, line: reason});
      }
    }
    this.changed();
  }

  private restartLater(server: Server): void {
    const {restartAfterMs = RESTART_AFTER_MS} = this.options;
    server.restart = setTimeout(() => {
      server.restart = undefined;
      this.launch(server);
    }, restartAfterMs);
  }

  private tellSpares(): void {
    const members = findMembers(this.view());
    if (members === undefined) return;
    const spares = Object.keys(this.addresses).filter(id => membershipOf(id, members) === 'spare');
    this.inform({leaderId: this.leader() ?? null, spares} satisfies LeaderNews);
  }

  private changed(): void {
    this.tellSpares();
    const waiting = this.onChange;
    this.onChange = [];
    for (const go of waiting) go();
  }
}

function hasEnded(server: Server): boolean {
  return server.process === undefined;
}
