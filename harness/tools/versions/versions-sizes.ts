/**
 * The two sizes of `flotilla versions`: the plain command, and `--quick`.
 *
 * Promises: both run every kind of check. `--quick` is meant to run beside the kit's other tests,
 * so it leaves to them what they do on the same major version of Node.js.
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
  /** Whether this line has only to run the labs. */
  isLabsOnly(line: string): boolean;
  /** @param lines all lines that run more than the labs. */
  hasCluster(line: string, lines: readonly string[]): boolean;
  attacksFor(line: string, lines: readonly string[]): readonly string[];
}

/** This sample is right but for one rule, so worlds of many servers pass and fail. */
const COMMIT: GradedSample = {sample: 'hugo-commits-by-counting', lab: '4'};
/** This sample fails some of its tests, and takes less time. */
export const LOG: GradedSample = {sample: 'eli-throws', lab: '1'};
/** This lab is the cheapest to grade. The sample passes it, and the attacks bring failures. */
const CHEAPEST: GradedSample = {sample: 'ines-all-labs', lab: '0', points: 10};

/** Each line reserves another amount of memory, so this attack runs on all. */
const ATTACK_ON_LIMITS = 'memory/heap';
const ATTACKS_ON_ENGINE = [
  'compile/source-maps', 'detection/real-time', 'loops/regex', 'odd/late-rejection',
  'patches/promises', 'shared/prototypes',
];

/**
 * One attack of each kind that depends on Node's engine, timers, stacks or memory. The other kinds
 * of tests/kit/attacks/tables are the sandbox's business, and `npm run test:all` tries them.
 */
export const ATTACKS_BY_NODE: readonly string[] = [ATTACK_ON_LIMITS, ...ATTACKS_ON_ENGINE];

export const PLAIN: Size = {
  labs: ['1', '5'], labsOnWindows: ['1'], graded: COMMIT, gradedOnWindows: LOG,
  watchdogTests: ['tests/kit/host/watchdog.long.spec.ts'], install: [],
  isLabsOnly: () => false,
  hasCluster: () => true,
  attacksFor: () => ATTACKS_BY_NODE,
};

export const QUICK: Size = {
  labs: ['1', '5', '--grep', 'random', '--seeds', '2'], labsOnWindows: ['1', '--grep', 'grows'],
  graded: CHEAPEST, gradedOnWindows: CHEAPEST,
  watchdogTests: ['tests/kit/host/watchdog.long.spec.ts', '--grep', 'a step'],
  install: ['--omit=dev'],
  isLabsOnly: line => Number.parseInt(line, 10) === Number.parseInt(process.versions.node, 10),
  hasCluster: (line, lines) => line === lines.at(-1),
  attacksFor: (line, lines) => [
    ATTACK_ON_LIMITS,
    ...ATTACKS_ON_ENGINE.filter((_id, n) => lines.at(-1 - n % lines.length) === line),
  ],
};
