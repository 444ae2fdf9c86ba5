/**
 * The worker's half of MapReduce: it runs a job on one piece of the work at a time.
 *
 * A map task reads one split and sorts what comes out into partitions, one for each reduce task. A
 * reduce task gets one partition of every split, and makes the result of its keys.
 * Promises: the same task has the same result on every worker, each time.
 * Does not: know about other workers or failures. That is the coordinator's job.
 * Read next: coordinator.ts; harness/guests/mapreduce/jobs.ts for the jobs.
 */
/** A key and a value: `['whale', '3']`. */
export type Pair = readonly [key: string, value: string];

/** A piece of a file. A long file is several splits of one name. */
export interface Split {
  readonly name: string;
  readonly text: string;
}

/** What is to be computed. Neither function knows that there are several workers. */
export interface Job {
  /** The pairs of a text. */
  map(name: string, text: string): readonly Pair[];
  /** One value for a key, from all the values that `map` gave for it. */
  reduce(key: string, values: readonly string[]): string;
}

/**
 * Which reduce task gets a key: a whole number from 0 to `reduces - 1`.
 *
 * - The same key has the same answer on every worker, even on one that has just been started.
 * - Different keys are spread: with many keys, every reduce task gets some.
 */
export function partitionOf(key: string, reduces: number): number {
  let hash = 0;
  for (const letter of key) hash = (hash * 31 + (letter.codePointAt(0) ?? 0)) % 1_000_003;
  return hash % reduces;
}

/**
 * Runs a map task: an array of `reduces` partitions. Partition r holds the pairs whose keys belong
 * to reduce task r, in the order in which `job.map` gave them. It may be empty.
 */
export function runMap(job: Job, split: Split, reduces: number): readonly (readonly Pair[])[] {
  const partitions: Pair[][] = Array.from({length: reduces}, () => []);
  for (const pair of job.map(split.name, split.text)) {
    partitions[partitionOf(pair[0], reduces)]?.push(pair);
  }
  return partitions;
}

/**
 * Runs a reduce task: each key once, with the value that `job.reduce` makes of all its values. The
 * order of the keys does not matter; the kit sorts them in the end.
 *
 * `job.reduce` is called once for a key, with its values in the order in which `pairs` has them.
 *
 * Danger: a key can be any string, including "constructor".
 */
export function runReduce(job: Job, pairs: readonly Pair[]): readonly Pair[] {
  const valuesOf = new Map<string, string[]>();
  for (const [key, value] of pairs) {
    const values = valuesOf.get(key);
    if (values === undefined) valuesOf.set(key, [value]);
    else values.push(value);
  }
  return [...valuesOf].map(([key, values]) => [key, job.reduce(key, values)]);
}
