/**
 * One server in a process of its own: the subject's files on real sockets, a real disk, real time.
 *
 * Promises: an acknowledged write is on the disk. If anything is wrong, the process says so in one
 * line and exits; it never goes on with less.
 * Read next: machine.ts, storage/record-file.ts, real-sockets.ts, redis/front-end.ts: its parts.
 */
import './soon-fast';
import crypto from 'node:crypto';
import diagnostics from 'node:diagnostics_channel';
import path from 'node:path';
import {NotJson} from '../../host/json';
import type {Json} from '../../raft/messages';
import {describeDiskError, openDisk} from './storage/driver-disk';
import {NEEDED, REACHED, TAKEN} from './storage/filed-snapshots';
import type {NeededFile, ReachedSnapshot, TakenSnapshot} from './storage/filed-snapshots';
import type {RespFrontEnd} from './redis/front-end';
import {BoxMachine} from './machine';
import type {CallAnswer} from './machine';
import {Outbox} from './outbox';
import {describeFault, log, notice, ProcessShell, tellCluster} from './process-shell';
import type {ShellServer} from './process-shell';
import {Door, RealSockets} from './real-sockets';
import type {RecordFile} from './storage/record-file';
import {AwakeTime, followersPace, ServerClock} from './server-clock';
import {makeServerKind} from './server-kind';
import type {ServerKind} from './server-kind';
import type {ServerOptions, ServerOrder} from './server-options';
import {SnapshotExchange} from './storage/snapshot-exchange';
import {SnapshotFiles} from './storage/snapshot-files';
import {describeStray} from './stray-error';
import {loadStudentParts} from './student-parts';
import type {Driver, Transport} from './student-parts';

/**
 * As the tests have them; but a connection loses nothing while it lasts, so that an answer may take
 * its time: a large value, sent again and again, would keep a follower from ever answering. A
 * snapshot is due when the records of a server are a megabyte.
 */
const SETTINGS = {
  heartbeatIntervalMs: 50, electionTimeoutMs: 500, rpcTimeoutMs: 1_000,
  service: 'kv', snapshotBytes: 1_000_000,
};
/** A server that starts again is back among the others after this time. */
const RECONNECT_MS = 100;
/** A snapshot travels in one frame. */
const FRAME_BYTES_MAX = 256 * 1024 * 1024;
const QUEUED_BYTES_MAX = 64 * 1024 * 1024;

class ServerProcess implements ShellServer {
  private readonly options: ServerOptions;
  private readonly kind: ServerKind;
  private machine!: BoxMachine;
  private frontEnd!: RespFrontEnd;
  // These may not be there yet when the process is stopped while it starts.
  private transport: Transport | undefined;
  private driver: Driver | undefined;
  private file: RecordFile | undefined;
  private snapshots!: SnapshotFiles;
  private clientDoor: Door | undefined;
  private lastOrderId = 0;
  private readonly clock = new ServerClock(
    new AwakeTime(undefined, () => this.pace()).start().now);

  constructor(private readonly shell: ProcessShell) {
    this.options = shell.options;
    this.kind = makeServerKind(this.options, news => tellCluster({kind: 'news', news}));
  }

  /** Ports first, then the disk, then the code: what is in the way is found before it can harm. */
  async start(): Promise<void> {
    const {self, addresses, snapshotBytes = SETTINGS.snapshotBytes} = this.options;
    const {host, port, serverPort} = addresses[self]!;
    const clientDoor = this.clientDoor = await Door.at({host, port});
    const serverDoor = await Door.at({host, port: serverPort});
    const file = await openDisk(this.options, {
      notice,
      // A leader has heartbeats to send, however long the disk takes.
      mayStandStill: () => this.isFollower,
    });
    this.file = file;
    this.snapshots = new SnapshotFiles(this.options.folder);
    this.snapshots.open(file.records);
    diagnostics.subscribe(NEEDED, message => {
      const needed = message as NeededFile;
      needed.content = this.snapshots.take(needed.file);
    });
    const {program, modules, settings} = this.kind;
    this.machine = new BoxMachine({
      spec: {id: self, program, modules, isUnwatched: true, isRealTime: true},
      boot: {
        servers: Object.keys(addresses),
        settings: JSON.stringify({...SETTINGS, snapshotBytes, ...settings}),
        seed: crypto.randomInt(2 ** 31), incarnation: this.options.incarnation,
        disk: file.records,
      },
      now: this.clock.now, log, faulty: fault => this.shell.fail(describeFault(fault)),
    });
    const effects = await this.clock.standStillDuring(() => this.machine.boot());
    if (this.shell.isEnding) return;
    this.connect(serverDoor, file).start(effects);
    clientDoor.open(socket => this.frontEnd.accept(socket));
    this.shell.ready(this.frontEnd);
  }

  /** Puts machine, driver, transport, disk and front end together. */
  private connect(serverDoor: Door, file: RecordFile): Driver {
    const {machine, options: {self, addresses, clusterId}} = this;
    const parts = loadStudentParts(this.kind.modules, log);
    this.frontEnd = this.kind.frontEnd({
      self, addresses, clusterId, notice, status: machine.status,
      file: () => ({bytes: file.size, syncs: file.syncs}),
      request: (callId: number, operation: Json) =>
        driver.call(callId, 'request', {session: null, operation}),
      call: (callId, method, given) => driver.call(callId, method, given),
    });
    const driver = this.driver = parts.driver({
      machine, now: this.clock.now,
      disk: {
        append: record => file.append(record as string),
        sync: () => this.orEnd(file.sync()),
        rewrite: records => this.orEnd(this.rewrite(file, records as readonly string[])),
      },
      send: (to, message) => {
        if (Object.hasOwn(addresses, to)) outbox.send(to, message);
        else tellCluster({kind: 'message', to, message});
      },
      answer: (callId, value) =>
        this.frontEnd.answered(callId, value as CallAnswer & {readonly [key: string]: Json}),
      failed: error => this.shell.fail(describeDiskError(error)),
    });
    const others = Object.fromEntries(
      Object.entries(addresses).map(([id, {host, serverPort}]) => [id, {host, port: serverPort}]));
    const transport = this.transport = parts.transport({
      self, servers: Object.keys(addresses), sockets: new RealSockets(serverDoor, others),
      reconnectMs: RECONNECT_MS, queuedBytesMax: QUEUED_BYTES_MAX, frameBytesMax: FRAME_BYTES_MAX,
      deliver: (from, message) => void exchange.receive(from, message),
    });
    const exchange = new SnapshotExchange({
      self, servers: Object.keys(addresses), files: this.snapshots, status: machine.status,
      folderOf: server => path.join(this.options.folder, '..', server),
      send: (to, message) => transport.send(to, message),
      deliver: (from, message) => driver.receive(from, message),
      // Clients' calls are counted from 1 on.
      order: operation => driver.call(--this.lastOrderId, 'request', {session: null, operation}),
      failed: error => this.shell.fail(error instanceof NotJson
        ? `its snapshot cannot be kept: ${error.message}` : describeDiskError(error)),
    });
    hearBox(exchange.start());
    const outbox = new Outbox({
      heartbeatIntervalMs: SETTINGS.heartbeatIntervalMs, status: machine.status,
      now: () => performance.now(),
      send: (to, message) => transport.send(to, message),
    }).start();
    return driver;
  }

  private async rewrite(file: RecordFile, records: readonly string[]): Promise<void> {
    await file.rewrite(records);
    void this.snapshots.removeBefore(records);
  }

  /** A driver that does not say that its disk has failed may not go on either. */
  private orEnd(saved: Promise<void>): Promise<void> {
    saved.catch((error: unknown) =>
      setTimeout(() => this.shell.fail(describeDiskError(error)), 200));
    return saved;
  }

  /** The pace of this server's clock, which is there before the machine. */
  private pace(): number {
    if (!this.isFollower) return 1;
    const {electionTimeoutMs} = SETTINGS;
    return followersPace({snapshotMs: this.machine.snapshotMs, electionTimeoutMs});
  }

  private get isFollower(): boolean {
    const machine = this.machine as BoxMachine | undefined;
    return machine?.status.role === 'follower';
  }

  hear(order: Extract<ServerOrder, {readonly kind: 'message' | 'news'}>): void {
    if (order.kind === 'message') this.driver?.receive(order.from, order.message);
    else this.kind.hear(order.news);
  }

  async close(): Promise<void> {
    this.clientDoor?.close();
    this.driver?.stop();
    this.transport?.close();
    await this.file?.close();
  }

  describeStray(error: unknown): string {
    return describeStray(error, this.options);
  }
}

/** Hears the service in the box speak of its snapshots. */
function hearBox(exchange: SnapshotExchange): void {
  diagnostics.subscribe(TAKEN, taken => void exchange.save(taken as TakenSnapshot));
  diagnostics.subscribe(REACHED, reached => void exchange.finish(reached as ReachedSnapshot));
}

const shell = new ProcessShell();
shell.run(new ServerProcess(shell));
