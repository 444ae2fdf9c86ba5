/**
 * Waits that end: on a busy machine, or with code that never answers, one line says what did not
 * come.
 */
import {startLimit} from '../../../../host/limits/awake-clock';
import {within} from '../../check/check-clock';

/** Something did not happen in time. It may be the machine's fault. */
export class TooSlow extends Error {
  override readonly name = 'TooSlow';

  constructor(ms: number, what: string) {
    super(`${what} did not come within ${ms / 1_000} s`);
  }
}

/** @throws TooSlow */
export async function expectWithin(ms: number, what: string, holds: () => boolean): Promise<void> {
  if (!await within(ms, holds)) throw new TooSlow(ms, what);
}

/** @throws TooSlow */
export async function soon<T>(awaited: Promise<T>, what: string, ms: number): Promise<T> {
  let cancel!: () => void;
  const late = new Promise<never>((_, reject) => {
    cancel = startLimit(ms, () => reject(new TooSlow(ms, what)));
  });
  try {
    return await Promise.race([awaited, late]);
  } finally {
    cancel();
  }
}
