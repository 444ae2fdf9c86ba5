/**
 * The typed order `repeat 100 set foo 42`, which times a request without redis-benchmark.
 *
 * Promises: each request waits for the answer to the one before, and the first failure ends them.
 * Read next: typed-orders.ts.
 */

/** The lines that are typed meanwhile have to wait, and a request may take a heartbeat interval. */
const COUNT_MAX = 1_000;

export interface RequestOutcome {
  readonly text: string;
  /** True if the server has answered, and not with an error. */
  readonly isDone: boolean;
}

/** @param words those after `repeat`. */
export async function repeatRequest(
  words: readonly string[], send: (line: string) => Promise<RequestOutcome>,
): Promise<string> {
  const [countText = '', ...requestWords] = words;
  const count = /^\d+$/.test(countText) ? Number(countText) : 0;
  if (count < 1 || count > COUNT_MAX || requestWords.length === 0) {
    return `repeat takes a number from 1 to ${COUNT_MAX} and a request: type repeat 100 set foo 42`;
  }
  const startMs = performance.now();
  let lastAnswer = '';
  for (let number = 1; number <= count; number++) {
    const {text, isDone} = await send(requestWords.join(' '));
    if (!isDone) return `${number - 1} done, then request ${number} got: ${text}`;
    lastAnswer = text;
  }
  const meanMs = (performance.now() - startMs) / count;
  return `${count} done, ${meanMs.toFixed(1)} ms each. The last answer: ${lastAnswer}`;
}
