/**
 * The two sizes of `flotilla versions`: the plain command, and `--quick`.
 *
 * Promises: both run every kind of check. `--quick` is meant to run beside the kit's other tests.
 * Read next: versions-checks.ts.
 */

export interface GradedSample {
  readonly sample: string;
  readonly lab: string;
  /** An elective has points only if a policy gives it some. */
  readonly points?: number;
}

export interface Size {
  /** The words after `flotilla test`. */
  readonly labs: readonly string[];
  readonly labsOnWindows: readonly string[];
  readonly graded: GradedSample;
  readonly gradedOnWindows: GradedSample;
  /** The words after `mocha`. */
  readonly watchdogTests: readonly string[];
  /** Further options of `npm ci`. */
  readonly install: readonly string[];
}

/** This sample is right but for one rule, so worlds of many servers pass and fail. */
const COMMIT: GradedSample = {sample: 'hugo-commits-by-counting', lab: '4'};
/** This sample fails some of its tests, and takes less time. */
export const LOG: GradedSample = {sample: 'eli-throws', lab: '1'};
/** This lab is the cheapest to grade. The sample passes it, and the attacks bring failures. */
const CHEAPEST: GradedSample = {sample: 'ines-all-labs', lab: '0', points: 10};

/**
 * One attack of each kind that depends on Node's engine, timers, stacks or memory. The other kinds
 * of tests/kit/attacks/tables are the sandbox's business, and `npm run test:all` tries them.
 */
export const ATTACKS_BY_NODE: readonly string[] = [
  'memory/heap', 'compile/source-maps', 'detection/real-time', 'loops/regex', 'odd/late-rejection',
  'patches/promises', 'shared/prototypes',
];

export const PLAIN: Size = {
  labs: ['1', '5'], labsOnWindows: ['1'], graded: COMMIT, gradedOnWindows: LOG,
  watchdogTests: ['tests/kit/host/limits/watchdog.long.spec.ts'], install: [],
};

export const QUICK: Size = {
  labs: ['1', '5', '--grep', 'random', '--seeds', '2'], labsOnWindows: ['1', '--grep', 'grows'],
  graded: CHEAPEST, gradedOnWindows: CHEAPEST,
  watchdogTests: ['tests/kit/host/limits/watchdog.long.spec.ts', '--grep', 'a step'],
  install: ['--omit=dev'],
};
