/**
 * Lets V8 optimize less, in processes that run for seconds and not for hours.
 *
 * Copying functions into others makes fast what runs for long, such as a search. Scenarios are over
 * in seconds, and V8 would spend a fifth of their time on it. It takes the settings at any time.
 */
import {setFlagsFromString} from 'node:v8';
import {saveCodeCache} from './register.js';

export const INLINE_LITTLE = '--max-inlined-bytecode-size-cumulative=200';

/**
 * V8 optimizes what has run for a while; its own measure is about a tenth of this.
 * The V8 of Node.js 22 and later has no such setting: there its own measure holds.
 */
export const OPTIMIZE_LATE: readonly string[] =
  Number.parseInt(process.versions.node, 10) < 22 ? ['--interrupt-budget=600000'] : [];

export function inlineLittle(): void {
  setV8Flags([INLINE_LITTLE]);
}

/** For a process in which most code runs a few thousand times. */
export function optimizeLittle(): void {
  setV8Flags([INLINE_LITTLE, ...OPTIMIZE_LATE]);
}

/**
 * V8 accepts bytecode only under the flags with which it was saved. The files that are loaded so
 * far will be loaded under the old flags again, so their bytecode is saved first.
 */
export function setV8Flags(flags: readonly string[]): void {
  if (flags.length > 0) saveCodeCache();
  for (const flag of flags) setFlagsFromString(flag);
}
