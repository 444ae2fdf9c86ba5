/**
 * Shows whether an object keeps something for each request or connection. No memory is measured.
 *
 * Does not: see what only a closure or a #private field holds. The graded tests measure that.
 * Read next: ../long-life.ts.
 */

/**
 * Counts the values that an object holds, directly or not.
 *
 * @param seen has the objects to leave out, such as the test's own. The count adds to it.
 */
export function countHeldValues(value: unknown, seen = new Set<unknown>()): number {
  if (typeof value !== 'object' || value === null || seen.has(value)) return 1;
  if (ArrayBuffer.isView(value)) return 1;
  seen.add(value);
  const isCollection = value instanceof Map || value instanceof Set;
  const members: unknown[] = isCollection ? [...value.values()] : Object.values(value);
  return members.reduce<number>((sum, member) => sum + countHeldValues(member, seen), 1);
}
