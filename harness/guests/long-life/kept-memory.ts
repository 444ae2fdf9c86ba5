/**
 * What work leaves behind in memory: V8's heap after a full collection, before and after.
 *
 * Both are read within one input. Nobody else runs in between, neither another box nor the tests,
 * so all that has been added was kept by this work. A collection costs some 50 ms.
 * Promises: sees what closures, #private fields and variables of a module hold.
 * Does not: weigh exactly. Compiled code and what V8 learns about it count too, up to 100 kB. So
 * ask for much more, and answer yes or no, since a replay must give the same answer.
 * Read next: long-life-guest.ts.
 */

const ROUNDS = 3;

type Collect = (options?: {readonly type: 'minor'}) => void;

/** Bytes that the work has added and not let go of. @param progress see GuestContext. */
export async function bytesKeptBy(
  work: () => void | Promise<void>, progress: () => void,
): Promise<number> {
  const weigh = heapWeigher(progress);
  const before = weigh();
  await work();
  return weigh() - before;
}

/**
 * Whether work leaves behind more than so many bytes, for work that weighs little and can be done
 * again. A process that has lived for long may let go of old code meanwhile, which hides what is
 * kept. It does not do so each time.
 */
export async function keepsMoreThan(
  bytesMost: number, work: () => void | Promise<void>, progress: () => void,
): Promise<boolean> {
  const weigh = heapWeigher(progress);
  let before = weigh();
  for (let round = 0; round < ROUNDS; round++) {
    await work();
    const after = weigh();
    if (after - before > bytesMost) return true;
    before = after;
  }
  return false;
}

function heapWeigher(progress: () => void): () => number {
  // Tests that weigh nothing load this file too, also in a browser.
  const {getHeapStatistics} = require('node:v8') as typeof import('node:v8');
  const collect = collector();
  return () => {
    progress();
    collect();
    // Another thread frees dead buffers. A second collection, however small, waits for it.
    collect({type: 'minor'});
    progress();
    const {used_heap_size: heap, external_memory: outside} = getHeapStatistics();
    return heap + outside;
  };
}

/** V8 gives `gc` to contexts that are made while it is told so, and to no other. */
function collector(): Collect {
  const {setFlagsFromString} = require('node:v8') as typeof import('node:v8');
  const {runInNewContext} = require('node:vm') as typeof import('node:vm');
  setFlagsFromString('--expose-gc');
  const collect = runInNewContext('gc') as Collect;
  setFlagsFromString('--no-expose-gc');
  return collect;
}
