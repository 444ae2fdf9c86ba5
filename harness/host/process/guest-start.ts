/**
 * Starts the process of a ProcessHost, and tells whether its guest has come to life.
 *
 * Read next: process-host.ts; guest-pipes.ts, for the greeting.
 */
import {spawn} from 'node:child_process';
import type {ChildProcessByStdio} from 'node:child_process';
import path from 'node:path';
import type {Readable, Writable} from 'node:stream';
import {UNGUARDED} from '../limits/cpu-meter';
import {flagsOfGuest} from './guest-flags';
import {GREETING} from './guest-pipes';
import {describeNode} from '../globals/like-node';
import type {ProcessHostOptions} from './process-host';
import {WATCHING} from '../reach';

export type GuestProcess = ChildProcessByStdio<Writable, Readable, null>;

export function startGuest(options: ProcessHostOptions, heapMb: number): GuestProcess {
  const {inputCpuMs, elsewhere, isWatched = false, isUnguarded = false} = options;
  const modes = [...isUnguarded ? [UNGUARDED] : [], ...isWatched ? [WATCHING] : []];
  const given = modes.length > 0 ? [String(inputCpuMs ?? ''), ...modes]
    : inputCpuMs === undefined ? [] : [String(inputCpuMs)];
  if (elsewhere?.usesDeno === true) given.push(describeNode());
  return elsewhere?.start(given) ?? spawn(process.execPath, [
    `--max-old-space-size=${heapMb}`, ...flagsOfGuest(isUnguarded),
    options.guestFile ?? path.join(__dirname, 'process-guest.js'), ...given,
  ], {stdio: ['pipe', 'pipe', 'ignore'], env: environment()});
}

/**
 * Passes on all that a guest says, except its greeting.
 *
 * @returns false if its output has ended without a word. That may be known only after its exit.
 */
export function listenToGuest(
  {stdout}: GuestProcess, receive: (chunk: string) => void,
): Promise<boolean> {
  stdout.setEncoding('utf8');
  return new Promise(resolve => {
    stdout.once('close', () => resolve(false));
    stdout.once('data', (first: string) => {
      resolve(true);
      stdout.on('data', receive);
      const rest = first.startsWith(GREETING) ? first.slice(GREETING.length) : first;
      if (rest !== '') receive(rest);
    });
  });
}

/** Only what Node needs; a submission learns nothing from the environment. */
function environment(): NodeJS.ProcessEnv {
  const {PATH, FLOTILLA_CACHE} = process.env;
  return {...(PATH === undefined ? {} : {PATH}), ...(FLOTILLA_CACHE ? {FLOTILLA_CACHE} : {})};
}
