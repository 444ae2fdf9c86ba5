/**
 * The form of a direct test: it gives a function a state, calls it, and looks at the result.
 *
 * Promises: a file of direct tests is loaded twice. The runner reads its titles, and a box runs its
 * cases. So it must not load a student's file until a case runs.
 * Read next: case-run.ts; scenario/direct-tests.ts.
 */
import type {CaseRun} from './case-run';
import type {DirectHead} from './direct-types';
import type {ServerCase} from './server-case';

export type {DirectHead};

export interface DirectTest extends DirectHead {
  readonly cases: readonly ((run: CaseRun) => void | Promise<void>)[];
}

/** States a test that runs `body` once for each row. Each run must make its own objects. */
export function directTest<Row>(
  head: DirectHead, rows: readonly Row[], body: (run: CaseRun, row: Row) => void | Promise<void>,
): DirectTest {
  return {...head, cases: rows.map(row => run => body(run, row))};
}

/** States a test with a single case. */
export function directCase(
  head: DirectHead, body: (run: CaseRun) => void | Promise<void>,
): DirectTest {
  return {...head, cases: [body]};
}

/** States a test of a function whose first parameter is a Raft server. */
export function serverTest(head: DirectHead, rows: readonly ServerCase[]): DirectTest {
  const {why} = head;
  const [only, ...others] = new Set(rows.flatMap(listExpectations));
  const isAboutOne = typeof why === 'string' && only !== undefined && others.length === 0;
  return directTest(isAboutOne ? {...head, why: {[only]: why}} : head, rows, (run, row) => {
    // The runner reads only titles, and need not load a server for that.
    const {runServerCase} = require('./server-case') as typeof import('./server-case');
    runServerCase(run, head.calls, row);
  });
}

/** Names the things that a case expects, apart from those that must merely stay as they were. */
function listExpectations(row: ServerCase): readonly string[] {
  const names = Object.keys(row.changes ?? {});
  if (row.resetsTimer === true) names.push('the election timer');
  if (!('returns' in row)) return names;
  const {returns} = row;
  const hasFields = typeof returns === 'object' && returns?.constructor === Object;
  return [...names, ...hasFields ? Object.keys(returns).map(key => `result.${key}`) : ['result']];
}

/** An expected value that leaves a choice. */
export class Choice {
  constructor(
    /** The allowed values, or a description that can follow "must be". */
    readonly allowed: readonly unknown[] | string,
    readonly accepts?: (value: unknown) => boolean,
  ) {}
}

export function oneOf(...allowed: readonly unknown[]): Choice {
  return new Choice(allowed);
}

/** @param description can follow "must be": 'at least 3'. */
export function anyValueThat(description: string, accepts: (value: unknown) => boolean): Choice {
  return new Choice(description, accepts);
}

export function between(min: number, max: number): Choice {
  const isInRange = (value: unknown): boolean =>
    typeof value === 'number' && value >= min && value <= max;
  return anyValueThat(`from ${min} to ${max}`, isInRange);
}

export const ANYTHING = anyValueThat('anything', () => true);
