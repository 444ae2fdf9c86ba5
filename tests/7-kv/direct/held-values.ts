/**
 * Shows whether an object keeps something for each request or connection. No memory is measured.
 *
 * Does not: see what only a closure or a #private field holds. The graded tests measure that.
 * Read next: ../long-life.ts.
 */
import type {CaseRun} from '../../../harness/guests/direct/case-run';

interface Growth {
  /** The subject of "is": 'the store'. */
  readonly name: string;
  readonly count: number;
  /** The things that have come and gone: '500 answered requests'. */
  readonly after: string;
  readonly max: number;
  readonly why: string;
}

/** Checks a count of `countHeldValues`. */
export function expectFewValues(run: CaseRun, {name, count, after, max, why}: Growth): void {
  if (count <= max) return;
  run.failInWords({
    name, actual: `still keeping data for ${after}`, expected: 'rid of that data',
    why: `${why} Its fields, arrays and maps hold ${count} values, and the test allows ${max}.`,
  });
}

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
