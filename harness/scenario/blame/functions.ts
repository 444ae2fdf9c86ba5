/**
 * The functions of a student's files: their statements, and which others they call.
 *
 * Promises: calls are found by name within one file. That may find a call too many, which only
 * makes one more function a suspect.
 * Read next: evidence.ts.
 */
import type {Slip, TestedValue, WatchedStatement} from '../../host/reach';

export interface SourceFunction {
  /** 'becomeLeader'; a method is named without its class. */
  readonly name: string;
  /** As a person knows it: 'skeleton/election.ts'. */
  readonly file: string;
  readonly line: number;
  /** Numbers of its statements. */
  readonly statements: readonly number[];
  /** The lines of its statements and of its tested values. */
  readonly linesByMark: ReadonlyMap<number, number>;
  /** The values that it tests or returns, by the first of their two marks. */
  readonly valuesByMark: ReadonlyMap<number, TestedValue>;
  /** The fields that each statement fills. */
  readonly fieldsByStatement: ReadonlyMap<number, readonly string[]>;
  /** The names and strings in its code. */
  readonly words: ReadonlySet<string>;
  readonly slip: Slip | undefined;
  /** Functions of the same file that it calls. */
  readonly callees: readonly SourceFunction[];
}

type Numbered = readonly [mark: number, statement: WatchedStatement];

/**
 * The functions come in the order of their files and lines.
 *
 * @param hasStubs whether later steps of the lab may be open. An empty function is no slip then.
 */
export function functionsOf(
  statements: readonly (WatchedStatement | undefined)[], {hasStubs} = {hasStubs: false},
): readonly SourceFunction[] {
  const marksByPlace = new Map<string, Numbered[]>();
  statements.forEach((statement, n) => {
    if (statement?.line === undefined) return;
    const place = `${statement.file}:${statement.line} ${statement.inside}`;
    if (!marksByPlace.has(place)) marksByPlace.set(place, []);
    marksByPlace.get(place)!.push([n, statement]);
  });
  const all = [...marksByPlace.values()].map(marks => functionWithCalls(marks, hasStubs));
  for (const {found, calls, callees} of all) {
    callees.push(...all.map(other => other.found)
      .filter(other => other !== found && other.file === found.file && calls.has(other.name)));
  }
  return all.map(({found}) => found);
}

function functionWithCalls(marks: readonly Numbered[], mayBeStub: boolean): {
  readonly found: SourceFunction; readonly calls: ReadonlySet<string>;
  readonly callees: SourceFunction[];
} {
  const {inside: name, file, line = 0, facts} = marks[0]![1];
  const callees: SourceFunction[] = [];
  const valuesByMark = new Map(marks.flatMap(([n, {value}]) => (value ? [[n, value]] : [])));
  const statements = marks.filter(([n]) => !valuesByMark.has(n) && !valuesByMark.has(n - 1));
  return {
    calls: new Set(facts?.calls), callees,
    found: {
      name, file, line, valuesByMark, callees, words: new Set(facts?.words),
      slip: mayBeStub && marks.length === 1 ? undefined : facts?.slip,
      statements: statements.map(([n]) => n),
      linesByMark: new Map(marks.map(([n, {ownLine = line}]) => [n, ownLine])),
      fieldsByStatement: new Map(statements.map(([n, {fills = []}]) => [n, fills])),
    },
  };
}
