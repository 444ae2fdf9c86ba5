/**
 * The only way in which the kit's tests wait in real time: for an event, however long it takes.
 *
 * The one limit ends a test that hangs, and says what did not happen. Fake timers do not affect it.
 * Read next: house/lint/real-time.ts, which keeps clocks out of all other tests.
 */

/** No machine is this slow. Give it to the product wherever a test is not about a deadline. */
export const HANGS_AFTER_MS = 10 * 60_000;
const LOOK_EVERY_MS = 20;

const {setTimeout: setRealTimeout, clearTimeout: clearRealTimeout} = globalThis;

interface Looking {
  readonly everyMs?: number;
  /** Gives details for the failure. */
  readonly explain?: () => string;
}

/** Looks again and again until the condition holds. */
export async function eventually(
  what: string, holds: () => boolean | Promise<boolean>,
  {everyMs = LOOK_EVERY_MS, explain}: Looking = {},
): Promise<void> {
  let isOver = false;
  const look = async (): Promise<void> => {
    while (!isOver && !await holds()) {
      await new Promise(resolve => setRealTimeout(resolve, everyMs));
    }
  };
  try {
    await within(what, look(), explain);
  } finally {
    isOver = true;
  }
}

export async function within<Result>(
  what: string, happening: Promise<Result>, explain: () => string = () => '',
): Promise<Result> {
  let timer: NodeJS.Timeout | undefined;
  const hanging = new Promise<never>((_resolve, reject) => {
    timer = setRealTimeout(() => {
      const claim = `in ${HANGS_AFTER_MS / 60_000} minutes it never came to this: ${what}`;
      reject(new Error(`${claim}\n${explain()}`.trimEnd()));
    }, HANGS_AFTER_MS);
  });
  try {
    return await Promise.race([happening, hanging]);
  } finally {
    clearRealTimeout(timer);
  }
}

/** Asks until there is an answer, because a leader may fall at any time. */
export async function untilAnswered<Result>(
  ask: () => Promise<Result>, explain: () => string = () => '',
): Promise<Result> {
  let answer!: Result;
  let refusal: unknown;
  await eventually('a client is answered', async () => {
    try {
      answer = await ask();
      return true;
    } catch (error) {
      refusal = error;
      return false;
    }
  }, {explain: () => `${String(refusal)}\n${explain()}`});
  return answer;
}
