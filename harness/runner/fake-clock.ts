/**
 * Removes a fake clock of sinon that a unit test has left.
 *
 * Read next: unit-test-limits.ts; mocha-tests.ts.
 */

/** A test may fake any one of these alone. */
const FAKED_GLOBALS = ['setTimeout', 'setInterval', 'setImmediate', 'queueMicrotask', 'Date'];

interface MaybeFaked {
  readonly clock?: {uninstall(): void};
}

/** Node's streams need the real `process.nextTick`, or the report would never come out. */
export function removeFakeClock(): void {
  const functions = [
    Reflect.get(process, 'nextTick'),
    ...FAKED_GLOBALS.map((name): unknown => Reflect.get(globalThis, name)),
  ] as readonly MaybeFaked[];
  functions.find(faked => faked.clock !== undefined)?.clock?.uninstall();
}
