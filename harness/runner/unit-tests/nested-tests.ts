/**
 * Writes the note about a test inside a test, which mocha does not run.
 *
 * This file also runs in a browser.
 * Read next: unit-tests/unit-test-limits.ts and extras/site/engine/console/run-file.ts, which print
 * the note.
 */

/**
 * Mocha adds such a test to the root suite, whose list of tests it has read already.
 *
 * @param countBefore is the number of the root's tests before `outer` ran.
 */
export function describeNestedTests(
  outer: Mocha.Test, root: Mocha.Suite, countBefore: number,
): string | undefined {
  const [first, ...others] = root.tests.slice(countBefore);
  if (first === undefined) return undefined;
  const more = others.length === 0 ? '' : ` and ${others.length} more`;
  return `Note: "${first.title}"${more} did not run, because mocha ignores a test inside a test. ` +
    `Write describe instead of it for "${outer.title}".`;
}
