/**
 * Who a process is: a text that it leaves in a file, so that others see whether it still runs.
 *
 * Promises: another process that has got the same number since is told apart. Linux and macOS say
 * when a process began. Windows says it only after a second of work, so there a process that leaves
 * a mark opens a pipe, whose name is in the mark; the system closes it when the process ends.
 * Read next: folder-lock.ts; ../../grade/sandbox/place.ts.
 */
import {spawnSync} from 'node:child_process';
import crypto from 'node:crypto';
import fs from 'node:fs';
import net from 'node:net';
import {HAS_PROC} from './proc-files';

const UNKNOWN = '?';
const PIPES = '\\\\.\\pipe\\flotilla-';

/** The facts about a process beside its number. */
interface Birth {
  /** The mark of this process, which never changes. */
  own(): string;
  /** Whether the process with this number is the one that left the text. */
  isOf(pid: number, text: string): boolean;
}

const onWindows: Birth = {
  own: once(() => {
    const name = crypto.randomBytes(8).toString('hex');
    const server = net.createServer(visitor => visitor.on('error', () => undefined).destroy());
    server.on('error', () => undefined).listen(`${PIPES}${name}`).unref();
    return server.listening ? name : UNKNOWN;
  }),
  isOf: (_pid, name) => isPipeOpen(`${PIPES}${name}`),
};

const elsewhere: Birth = {
  own: once(() => beganAt(process.pid)),
  isOf: (pid, began) => {
    const now = beganAt(pid);
    return now === UNKNOWN || now === began;
  },
};

const birth = process.platform === 'win32' ? onWindows : elsewhere;

/** '4711 1234567': the number of this process, and what tells it from others that had the same. */
export function markOfThisProcess(): string {
  return `${process.pid} ${birth.own()}`;
}

/** Whether the process that left a mark still runs. What is no mark is nobody's. */
export function isRunning(mark: string): boolean {
  const [number = '', text = UNKNOWN] = mark.trim().split(' ');
  const pid = Number.parseInt(number, 10);
  if (!Number.isInteger(pid) || pid <= 0 || !isThere(pid)) return false;
  return text === UNKNOWN || birth.isOf(pid, text);
}

function once(make: () => string): () => string {
  let made: string | undefined;
  return () => made ??= make();
}

function isThere(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    // EPERM: it is there, and another user's.
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}

function isPipeOpen(name: string): boolean {
  try {
    fs.closeSync(fs.openSync(name, 'r+'));
    return true;
  } catch (error) {
    // Any other error comes from a pipe that is there, and busy or another user's.
    return (error as NodeJS.ErrnoException).code !== 'ENOENT';
  }
}

function beganAt(pid: number): string {
  return HAS_PROC ? ticksIn(`/proc/${pid}/stat`) : beganBySeconds(pid);
}

/** In the system's own ticks since it began (Linux). */
function ticksIn(file: string): string {
  try {
    // The name of the program stands in brackets, and may hold anything.
    const text = fs.readFileSync(file, 'latin1');
    return text.slice(text.lastIndexOf(')') + 2).split(' ')[19] ?? UNKNOWN;
  } catch {
    return UNKNOWN;
  }
}

/** In seconds since 1970, as `ps` says it (macOS). */
export function beganBySeconds(pid: number): string {
  const {stdout} = spawnSync('ps', ['-o', 'lstart=', '-p', String(pid)], {
    encoding: 'utf8', env: {PATH: process.env['PATH'], LC_ALL: 'C', TZ: 'UTC'},
  });
  const beganMs = Date.parse(`${(stdout ?? '').trim()} UTC`);
  return Number.isNaN(beganMs) ? UNKNOWN : String(beganMs / 1_000);
}
