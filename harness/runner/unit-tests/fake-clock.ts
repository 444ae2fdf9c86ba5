/**
 * Keeps a unit test's fake clock away from the kit's own work in the same process.
 *
 * Read next: unit-test-limits.ts; mocha/mocha-tests.ts.
 */

interface MaybeFaked {
  readonly clock?: {uninstall(): void};
}

type Place = readonly [owner: object, name: string];

/** A test may fake any one of these alone. */
const PLACES: readonly Place[] = [
  [process, 'nextTick'],
  ...[
    'setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'setImmediate', 'clearImmediate',
    'queueMicrotask', 'Date',
  ].map((name): Place => [globalThis, name]),
];

const REAL_VALUES = readValues();

/** Node's streams need the real `process.nextTick`, or the report would never come out. */
export function removeFakeClock(): void {
  readValues().find(isFaked)?.clock?.uninstall();
}

/**
 * Takes a fake clock away from one scenario. Call it in `beforeEach`.
 *
 * @returns a function that puts the clock back, because a root hook may keep it for later tests.
 */
export function runOnRealClock(test: Mocha.Test): () => void {
  let resume = suspendFakeClock();
  // A file's own root hooks come after the kit's, and may install a clock too.
  const run = test.run.bind(test);
  test.run = finish => {
    resume = suspendFakeClock() ?? resume;
    // The tick keeps this file out of a failure's stack.
    process.nextTick(run, finish);
  };
  return () => resume?.();
}

/** Returns a function that puts the clock back, or undefined if no clock is fake. */
export function suspendFakeClock(): (() => void) | undefined {
  const values = readValues();
  if (!values.some(isFaked)) return undefined;
  writeValues(REAL_VALUES);
  // The kit's work goes on between two tests, so `process.nextTick` stays real.
  return () => writeValues([REAL_VALUES[0]!, ...values.slice(1)]);
}

function isFaked({clock}: MaybeFaked): boolean {
  return clock !== undefined;
}

function readValues(): readonly MaybeFaked[] {
  return PLACES.map(([owner, name]) => Reflect.get(owner, name) as MaybeFaked);
}

function writeValues(values: readonly MaybeFaked[]): void {
  PLACES.forEach(([owner, name], position) => Reflect.set(owner, name, values[position]));
}
