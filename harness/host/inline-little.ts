/**
 * Lets V8 optimize less, in processes that run for seconds and not for hours.
 *
 * Copying functions into others makes fast what runs for long, such as a search. Scenarios are over
 * in seconds, and V8 would spend a fifth of their time on it. It takes the settings at any time.
 */
import {setFlagsFromString} from 'node:v8';
import {saveCodeCache} from './register.js';

export const INLINE_LITTLE = '--max-inlined-bytecode-size-cumulative=200';

/** Node.js 26 has this V8. Each version complains on stderr of a flag that it does not know. */
const NEWEST_KNOWN_V8 = 14;

/** Returns the flags, unless this V8 is so new that it may have dropped one of them. */
export function ifV8IsKnown(flags: readonly string[]): readonly string[] {
  return Number.parseInt(process.versions.v8, 10) <= NEWEST_KNOWN_V8 ? flags : [];
}

export function inlineLittle(): void {
  setV8Flags([INLINE_LITTLE]);
}

/**
 * V8 accepts bytecode only under the flags with which it was saved. The files that are loaded so
 * far will be loaded under the old flags again, so their bytecode is saved first.
 */
export function setV8Flags(flags: readonly string[]): void {
  if (flags.length > 0) saveCodeCache();
  for (const flag of flags) setFlagsFromString(flag);
}
