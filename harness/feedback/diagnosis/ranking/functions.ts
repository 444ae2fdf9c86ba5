/**
 * The functions of a student's files: their statements, and which others they call.
 *
 * Promises: calls are found by name, within one file and the added files that it imports. That may
 * find a call too many, which only makes one more function a suspect.
 * Read next: evidence.ts.
 */
import type {WatchedStatement} from '../../../host/reach';

export interface SourceFunction {
  /** 'becomeLeader'; a method is named without its class. */
  readonly name: string;
  /** As a person knows it: 'skeleton/election.ts'. */
  readonly file: string;
  readonly line: number;
  /** The lines of its statements, and of both sides of each value that it tests. */
  readonly linesByMark: Map<number, number>;
  /** The functions that it calls, in its own file and in added files. */
  readonly callees: SourceFunction[];
}

/**
 * The functions come in the order of their files and lines.
 *
 * @param withHelperFiles lists a file with the others in which it may have helpers.
 */
export function functionsOf(
  statements: readonly (WatchedStatement | undefined)[],
  withHelperFiles: (file: string) => readonly string[] = file => [file],
): readonly SourceFunction[] {
  const functionsByPlace = new Map<string, SourceFunction>();
  const callsByFunction = new Map<SourceFunction, readonly string[]>();
  for (const [mark, statement] of statements.entries()) {
    if (statement?.line === undefined) continue;
    const {inside: name, file, line, ownLine = line, calls = []} = statement;
    const place = `${file}:${line} ${name}`;
    if (!functionsByPlace.has(place)) {
      const added = {name, file, line, linesByMark: new Map(), callees: []};
      functionsByPlace.set(place, added);
      callsByFunction.set(added, calls);
    }
    functionsByPlace.get(place)!.linesByMark.set(mark, ownLine);
  }
  const all = [...functionsByPlace.values()];
  for (const [callersFile, callers] of Map.groupBy(all, ({file}) => file)) {
    const files = withHelperFiles(callersFile);
    const neighbours = all.filter(({file}) => files.includes(file));
    for (const caller of callers) {
      const calls = callsByFunction.get(caller)!;
      caller.callees.push(...neighbours.filter(({name}) => calls.includes(name)));
    }
  }
  return all;
}
