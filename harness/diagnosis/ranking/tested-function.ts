/**
 * Finds the function that failed a direct test.
 *
 * Read next: tested-code.ts; docs/direct-tests.md.
 */
import type {Judged} from '../../scenario/diagnosis';
import {modulesOf} from '../../scenario/subject';
import type {CodeName} from '../../world/lab-failure';
import {findPlaces} from '../code/places';
import {holderOf} from './evidence';
import type {SourceFunction} from './functions';
import type {Inquiry} from './inquiry';

const PLACE = /^(\S+) \((.*):(\d+)\)$/;

/**
 * Finds the lab's innermost function on the stack. A function of an earlier lab does not count,
 * because it throws when it gets a bad argument.
 */
export async function findThrower(inquiry: Inquiry): Promise<SourceFunction | undefined> {
  const {stack = []} = inquiry.problem[0]!.directFailure!;
  const functions = await inquiry.listFunctions();
  return stack.flatMap(frame => holderOf(frame, functions) ?? [])
    .find(({file}) => inquiry.isOfLab(file));
}

/** Lists the function that threw, or else all that the test names: `calls` and `alsoCalls`. */
export async function listPossibleCulprits(inquiry: Inquiry): Promise<readonly SourceFunction[]> {
  const thrower = await findThrower(inquiry);
  if (thrower !== undefined) return [thrower];
  const {functions: named = []} = inquiry.problem[0]!.directFailure!;
  const functions = await inquiry.listFunctions();
  return named.flatMap(calls => findNamed(calls, functions, inquiry) ?? []);
}

function findNamed(
  calls: CodeName, functions: readonly SourceFunction[], inquiry: Inquiry,
): SourceFunction | undefined {
  const {definition} = inquiry.problem[0]!;
  const [place = ''] = findPlaces(calls, modulesOf(inquiry.subject, definition.lab));
  const [, name, file, line] = PLACE.exec(place) ?? [];
  if (name === undefined || file === undefined) return undefined;
  const namesakes = functions.filter(known => known.name === name && known.file === file);
  // Two classes may have methods of one name. A function without statements is not listed at all.
  return namesakes.find(known => inquiry.hasRun(known)) ?? namesakes[0] ??
    {name, file, line: Number(line), linesByMark: new Map(), callees: []};
}

export function testsSameFunction(failure: Judged, other: Judged): boolean {
  const calls = failure.directFailure?.functions?.[0];
  return calls !== undefined && calls === other.directFailure?.functions?.[0];
}
