/**
 * One server in a process of its own: the subject's files on real sockets, a real disk, real time.
 *
 * Promises: an acknowledged write is on the disk. If anything is wrong, the process says so in one
 * line and exits; it never goes on with less. It does not outlive the cluster that started it.
 * Read next: machine.ts, storage/record-file.ts, real-sockets.ts, redis/front-end.ts: its parts.
 */
import './soon-fast';
import crypto from 'node:crypto';
import diagnostics from 'node:diagnostics_channel';
import path from 'node:path';
import type {Fault} from '../host/box';
import {NotJson} from '../host/json';
import type {Json} from '../raft/messages';
import {FolderInUse} from '../system/folder-lock';
import {describeDiskError, openDisk} from './storage/driver-disk';
import {NEEDED, REACHED, TAKEN} from './storage/filed-snapshots';
import type {NeededFile, ReachedSnapshot, TakenSnapshot} from './storage/filed-snapshots';
import type {RespFrontEnd} from './redis/front-end';
import {BoxMachine} from './machine';
import type {CallAnswer} from './machine';
import {watchForOrphanhood} from './orphan-watch';
import {Outbox} from './outbox';
import {Door, PortTaken, RealSockets} from './real-sockets';
import type {RecordFile} from './storage/record-file';
import {RecordFileError} from './storage/record-format';
import {AwakeTime, followersPace, ServerClock} from './server-clock';
import {makeServerKind} from './server-kind';
import type {ServerKind} from './server-kind';
import {EXIT} from './server-options';
import type {ServerOptions, ServerOrder, ServerReport} from './server-options';
import {standStillWhile} from './stand-still';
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
const STATUS_EVERY_MS = 100;
/** Even if nothing has changed, as a sign of life. */
const STATUS_AT_LEAST_EVERY_MS = 1_000;

class ServerProcess {
  private readonly kind: ServerKind;
  private machine!: BoxMachine;
  private frontEnd!: RespFrontEnd;
  // These may not be there yet when the process is stopped while it starts.
  private transport: Transport | undefined;
  private driver: Driver | undefined;
  private file: RecordFile | undefined;
  private snapshots!: SnapshotFiles;
  private clientDoor: Door | undefined;
  private isEnding = false;
  private lastOrderId = 0;
  private readonly clock = new ServerClock(
    new AwakeTime(undefined, () => this.pace()).start().now);

  constructor(private readonly options: ServerOptions) {
    this.kind = makeServerKind(options, news => report({kind: 'news', news}));
  }

  /** Ports first, then the disk, then the code: what is in the way is found before it can harm. */
  async start(): Promise<void> {
    const {self, addresses, snapshotBytes = SETTINGS.snapshotBytes} = this.options;
    const {host, port, serverPort} = addresses[self]!;
    const clientDoor = this.clientDoor = await Door.at({host, port});
    const serverDoor = await Door.at({host, port: serverPort});
    const file = await openDisk(this.options, {
      notice: line => report({kind: 'notice', line}),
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
      now: this.clock.now, log, faulty: fault => this.end(EXIT.failed, sentenceOf(fault)),
    });
    const effects = await this.clock.standStillDuring(() => this.machine.boot());
    if (this.isEnding) return;
    this.connect(serverDoor, file).start(effects);
    clientDoor.open(socket => this.frontEnd.accept(socket));
    report({kind: 'ready'});
    this.reportStatus();
  }

  /** Puts machine, driver, transport, disk and front end together. */
  private connect(serverDoor: Door, file: RecordFile): Driver {
    const {machine, options: {self, addresses, clusterId}} = this;
    const parts = loadStudentParts(this.kind.modules, log);
    this.frontEnd = this.kind.frontEnd({
      self, addresses, clusterId, status: machine.status,
      file: () => ({bytes: file.size, syncs: file.syncs}),
      notice: line => report({kind: 'notice', line}),
      request: (callId: number, operation: Json) =>
        driver.call(callId, 'request', {session: null, operation}),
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
        else report({kind: 'message', to, message});
      },
      answer: (callId, value) =>
        this.frontEnd.answered(callId, value as CallAnswer & {readonly [key: string]: Json}),
      failed: error => this.end(EXIT.failed, describeDiskError(error)),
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
      failed: error => this.end(EXIT.failed, error instanceof NotJson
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
      setTimeout(() => this.end(EXIT.failed, describeDiskError(error)), 200));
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

  private reportStatus(): void {
    let last = '';
    let lastAtMs = 0;
    setInterval(() => {
      const status = this.frontEnd.status();
      const {writes} = this.frontEnd.counts;
      const text = JSON.stringify({status, writes});
      if (text === last && performance.now() - lastAtMs < STATUS_AT_LEAST_EVERY_MS) return;
      last = text;
      lastAtMs = performance.now();
      report({kind: 'status', status, writes});
    }, STATUS_EVERY_MS).unref();
  }

  /** The cluster wants something. */
  obey(order: ServerOrder): void {
    switch (order.kind) {
      case 'stop': return void this.stop();
      case 'standStill': return standStillWhile(order.file);
      case 'message': return this.driver?.receive(order.from, order.message);
      case 'news': return this.kind.hear(order.news);
    }
  }

  /** In good order: what was appended is saved, and the file says that it is complete. */
  async stop(): Promise<void> {
    if (this.isEnding) return;
    this.isEnding = true;
    this.clientDoor?.close();
    this.driver?.stop();
    this.transport?.close();
    try {
      await this.file?.close();
      process.exit(EXIT.stopped);
    } catch (error) {
      leaveWith(EXIT.failed, describeDiskError(error));
    }
  }

  /** At once, as in a crash: what has left this process has left it, and nothing more will. */
  end(code: number, line: string): void {
    if (this.isEnding) return;
    this.isEnding = true;
    leaveWith(code, line);
  }
}

/** Hears the service in the box speak of its snapshots. */
function hearBox(exchange: SnapshotExchange): void {
  diagnostics.subscribe(TAKEN, taken => void exchange.save(taken as TakenSnapshot));
  diagnostics.subscribe(REACHED, reached => void exchange.finish(reached as ReachedSnapshot));
}

/** Tells the cluster. When that has gone, this process ends soon, too. */
function report(what: ServerReport): void {
  if (process.connected) process.send?.(what);
}

function log(line: string): void {
  report({kind: 'log', line});
}

/** The last words have to arrive before the process may go. */
function leaveWith(code: number, line: string): void {
  const report: ServerReport = {kind: 'ending', line};
  if (!process.connected) process.exit(code);
  process.send?.(report, () => process.exit(code));
}

function sentenceOf({text, file, line}: Fault): string {
  const at = file === null ? '' : `${file}${line === null ? '' : `:${line}`}: `;
  return `its code stopped. ${at}${text}`;
}

/** Something is in the way, and nothing was begun. */
function isRefusal(error: unknown): error is Error {
  return error instanceof PortTaken || error instanceof RecordFileError ||
    error instanceof FolderInUse;
}

function main(): void {
  const options = JSON.parse(process.argv[2] ?? '{}') as ServerOptions;
  const server = new ServerProcess(options);
  // A Ctrl-C, or the end of the terminal, reaches the whole group of processes. The cluster decides
  // what it means, and no server may die of it before it has closed its files.
  for (const signal of ['SIGINT', 'SIGHUP', 'SIGBREAK'] as const) {
    process.on(signal, () => undefined);
  }
  process.on('SIGTERM', () => void server.stop());
  process.on('message', order => server.obey(order as ServerOrder));
  // A file that may not grow is an error of a write (EFBIG), like a full disk.
  process.on('SIGXFSZ', () => undefined);
  process.on('disconnect', () => process.exit(EXIT.failed));
  process.on('uncaughtException', error => server.end(EXIT.failed, describeStray(error, options)));
  watchForOrphanhood();
  server.start().catch((error: unknown) => {
    if (isRefusal(error)) server.end(EXIT.refused, error.message);
    else server.end(EXIT.failed, describeStray(error, options));
  });
}

main();
