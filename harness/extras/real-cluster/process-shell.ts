/**
 * The shell of a server's process: it obeys the cluster, reports to it, and ends the process.
 *
 * Promises: a process that ends by itself says why in one line. It does not outlive the cluster
 * that started it.
 * Read next: server-process.ts and map-servers/own-process.ts, the two servers that run in it.
 */
import type {Fault} from '../../host/box';
import {FolderInUse} from '../../system/folder-lock';
import {endOwnGroup} from '../../system/processes/process-group';
import {hasAnotherParent, watchForOrphanhood} from './orphan-watch';
import {PortTaken} from './real-sockets';
import type {RespFrontEnd} from './redis/front-end';
import {EXIT} from './server-options';
import type {ServerOptions, ServerOrder, ServerReport} from './server-options';
import {standStillWhile} from './stand-still';
import {describeDiskError} from './storage/driver-disk';
import {RecordFileError} from './storage/record-format';

const STATUS_EVERY_MS = 100;
/** A status that has not changed is repeated as a sign of life. */
const STATUS_AT_LEAST_EVERY_MS = 1_000;

export interface ShellServer {
  /** It calls `shell.ready` when clients can be answered. */
  start(): Promise<void>;
  hear?(order: Extract<ServerOrder, {readonly kind: 'message' | 'news'}>): void;
  /** Saves what was appended, and closes the files. It may be called during `start`. */
  close(): Promise<void>;
  /** Describes an error that nobody has caught. */
  describeStray(error: unknown): string;
}

export class ProcessShell {
  readonly options = JSON.parse(process.argv[2] ?? '{}') as ServerOptions;
  isEnding = false;

  run(server: ShellServer): void {
    // A Ctrl-C, or the end of the terminal, reaches the whole group of processes. The cluster
    // decides what it means, and no server may die of it before it has closed its files.
    for (const signal of ['SIGINT', 'SIGHUP', 'SIGBREAK'] as const) {
      process.on(signal, () => undefined);
    }
    process.on('SIGTERM', () => void this.stop(server));
    process.on('message', order => this.obey(order as ServerOrder, server));
    // A file that may not grow is an error of a write (EFBIG), like a full disk.
    process.on('SIGXFSZ', () => undefined);
    process.on('disconnect', endOwnGroup);
    process.on('uncaughtException', error => this.fail(server.describeStray(error)));
    watchForOrphanhood();
    server.start().catch((error: unknown) => {
      if (isRefusal(error)) this.end(EXIT.refused, error.message);
      else this.fail(server.describeStray(error));
    });
  }

  ready(frontEnd: RespFrontEnd): void {
    tellCluster({kind: 'ready'});
    let last = '';
    let lastAtMs = 0;
    setInterval(() => {
      const status = frontEnd.status();
      const {writes} = frontEnd.counts;
      const text = JSON.stringify({status, writes});
      if (text === last && performance.now() - lastAtMs < STATUS_AT_LEAST_EVERY_MS) return;
      last = text;
      lastAtMs = performance.now();
      tellCluster({kind: 'status', status, writes});
    }, STATUS_EVERY_MS).unref();
  }

  /** Ends the process at once, as a crash does. */
  fail(line: string): void {
    this.end(EXIT.failed, line);
  }

  private obey(order: ServerOrder, server: ShellServer): void {
    if (order.kind === 'stop') void this.stop(server);
    else if (order.kind === 'standStill') standStillWhile(order.file);
    else server.hear?.(order);
  }

  private async stop(server: ShellServer): Promise<void> {
    if (this.isEnding) return;
    this.isEnding = true;
    try {
      await server.close();
      process.exit(EXIT.stopped);
    } catch (error) {
      leaveWith(EXIT.failed, describeDiskError(error));
    }
  }

  private end(code: number, line: string): void {
    if (this.isEnding) return;
    this.isEnding = true;
    leaveWith(code, line);
  }
}

/** Tells the cluster. When that has gone, this process ends soon, too. */
export function tellCluster(what: ServerReport): void {
  if (process.connected) process.send?.(what);
}

export function log(line: string): void {
  tellCluster({kind: 'log', line});
}

export function notice(line: string): void {
  tellCluster({kind: 'notice', line});
}

export function describeFault({text, file, line, stack}: Fault): string {
  if (file === null) return `its code stopped. ${text}`;
  const place = line === null ? file : `${file}:${line}`;
  const callers = stack.slice(1).map(frame => `, called by ${frame}`).join('');
  return `its code stopped. ${place}: ${text}${callers}`;
}

/** The last words have to arrive before the process may go. */
function leaveWith(code: number, line: string): void {
  const ending: ServerReport = {kind: 'ending', line};
  if (!process.connected) endOwnGroup();
  process.send?.(ending, (error: Error | null) => {
    // The cluster ends a server's program. A dying cluster's channel may still take the message.
    if (error || hasAnotherParent()) endOwnGroup();
    process.exit(code);
  });
}

/** Something is in the way, and nothing was begun. */
function isRefusal(error: unknown): error is Error {
  return error instanceof PortTaken || error instanceof RecordFileError ||
    error instanceof FolderInUse;
}
