/**
 * Why a server's process has ended: by itself, with a reason, or because somebody ended it.
 *
 * A server has no way to end in silence. Either it reports why, or Node.js prints why.
 * Hides: that Windows has no signals. A process that is ended in the Task Manager, or with
 * `taskkill /F` or `Stop-Process`, has an exit code like any other there, often 1.
 * Read next: cluster.ts, which starts a server again that somebody ended.
 */

export interface ServerEnd {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
  /** The reason that the server has reported. */
  readonly reported: string | undefined;
  /** All that Node.js has printed as errors. */
  readonly errors: string;
}

/** Signals that a process gets because of what it did itself. */
const OWN_SIGNALS: ReadonlySet<NodeJS.Signals | null> = new Set([
  'SIGABRT', 'SIGBUS', 'SIGFPE', 'SIGILL', 'SIGSEGV', 'SIGSYS', 'SIGTRAP',
]);
/** Windows' exit codes for the same: 0xC0000005 is a bad address, for example. */
const CRASH_CODES = {from: 0xC000_0000, to: 0xCFFF_FFFF};
/** And its code for a process that a Ctrl-C has ended. */
const CONTROL_C = 0xC000_013A;
const REASON = /Error\b|FATAL ERROR/;
const WARNING = /^\(node:\d+\)/;

/** @returns undefined if somebody else ended the process. */
export function ownReasonOf(end: ServerEnd): string | undefined {
  const {code, signal, reported, errors} = end;
  if (reported !== undefined) return reported;
  const hasCrashed = OWN_SIGNALS.has(signal) || isCrash(code);
  if (signal !== null && !hasCrashed) return undefined;
  return linesOf(errors).find(line => REASON.test(line)) ??
    (hasCrashed ? `Node.js has crashed (${signal ?? `0x${code?.toString(16)}`})` : undefined);
}

/** Why a server could not even start, as far as anything is known. */
export function lastWordsOf(end: ServerEnd): string {
  return ownReasonOf(end) ?? linesOf(end.errors).at(-1) ?? 'it ended without an error message';
}

function isCrash(code: number | null): boolean {
  return code !== null && code !== CONTROL_C &&
    code >= CRASH_CODES.from && code <= CRASH_CODES.to;
}

function linesOf(errors: string): readonly string[] {
  return errors.split('\n').map(line => line.trim())
    .filter(line => line !== '' && !WARNING.test(line));
}
