/**
 * The frame of programs that do the work of thousands of inputs in a single call.
 *
 * Promises: a call is answered once its function has returned, or its promise has resolved. An
 * error is a fault of the box, like any other.
 * Read next: scenario/extremes.ts, which makes the calls; work-meter.ts.
 */
import type {Guest, GuestContext} from '../../host/guest';

/** Functions by the name of their call. Each takes the arguments that the tests send it. */
export type LongCalls = Readonly<Record<string, (given: never) => unknown>>;

/** A student's code may wait for this many promises in a row before it does the next thing. */
const TURNS = 10;

export function answerLongCalls({beginLongWork, result}: GuestContext, calls: LongCalls): Guest {
  return {
    receive: () => undefined,
    call: (callId, method, given) => {
      beginLongWork?.();
      void Promise.resolve(calls[method]!(given as never)).then(answer => result(callId, answer));
    },
  };
}

/** Lets promises resolve until a condition holds, and says whether it does. No time passes. */
export async function holdsSoon(isDone: () => boolean): Promise<boolean> {
  for (let turn = 0; turn < TURNS && !isDone(); turn++) await null;
  return isDone();
}
