/**
 * Waits for what real processes do, each with an end: a test that hangs says what did not happen.
 *
 * Read next: harness/runtime/shards/check/in-time.ts, which waits.
 */
import {TooSlow, expectWithin, soon} from '../../../harness/runtime/shards/check/in-time';

/** Longer than anything takes on a busy machine: only what never happens is ended by it. */
const HANGS_AFTER_S = 120;
const LOOK_EVERY_MS = 20;

/** Looks again and again. @throws Error that says what did not happen in time. */
export function eventually(what: string, holds: () => boolean): Promise<void> {
  return told(what, expectWithin(HANGS_AFTER_S * 1000, what, holds));
}

/** @throws Error that says what did not happen in time, and `more` of why. */
export function within<Result>(
  what: string, happening: Promise<Result>, more?: () => string,
): Promise<Result> {
  return told(what, soon(happening, what, HANGS_AFTER_S * 1000), more);
}

async function told<Result>(
  what: string, waiting: Promise<Result>, more: () => string = () => '',
): Promise<Result> {
  try {
    return await waiting;
  } catch (error) {
    throw error instanceof TooSlow ? tooLate(what, more()) : error;
  }
}

function tooLate(what: string, more: string): Error {
  return new Error(`in ${HANGS_AFTER_S} s it never came to this: ${what}\n${more}`.trimEnd());
}

/**
 * Asks until there is an answer: a leader that falls leaves it open whether a write is done.
 * @throws Error with the last refusal if there is no answer in time.
 */
export async function untilAnswered<Result>(
  ask: () => Promise<Result>, more: () => string = () => '',
): Promise<Result> {
  let refusal: unknown;
  let isOver = false;
  const asking = async (): Promise<Result> => {
    for (;;) {
      try {
        return await ask();
      } catch (error) {
        refusal = error;
        if (isOver) throw error;
        await new Promise(again => setTimeout(again, LOOK_EVERY_MS));
      }
    }
  };
  try {
    return await within('a client is answered', asking(), () => `${String(refusal)}\n${more()}`);
  } finally {
    isOver = true;
  }
}
