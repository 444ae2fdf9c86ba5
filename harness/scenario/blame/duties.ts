/**
 * Finds the functions that one failure holds responsible.
 *
 * A rule is the task of functions that every student has. Their helpers share the duty, whatever
 * they are called.
 * Promises: if a failure has an origin, the function that only stumbled is left out.
 * Read next: keywords.ts; narrowing.ts.
 */
import type {FailureParts} from '../../world/lab-failure';
import {holderOf, matchesName, ranIn} from './evidence';
import type {Evidence, FailedRun} from './evidence';
import type {SourceFunction} from './functions';
import {keywordsOfRule} from './keywords';

export interface Duty {
  readonly hasOrigin: boolean;
  /** The functions that the failure or its rule names, the most likely first. */
  readonly named: readonly SourceFunction[];
  readonly onStack: readonly SourceFunction[];
  /** The functions of both lists, and all that they call. Empty if it may be any. */
  readonly responsible: ReadonlySet<SourceFunction>;
  /** The function that threw by accident, and not with a `throw` of its own. */
  readonly crashed: SourceFunction | undefined;
  readonly keywords: readonly string[];
}

/** Calls in a claim, and a function that begins it. */
const CALLED = /\w+(?=\()|^[a-z]+[A-Z]\w+/g;

export function dutyInFailure({parts, tasks, ran}: FailedRun, evidence: Evidence): Duty {
  const {functions, isOfLab} = evidence;
  const {origin, claim, form = '', code = [], stack = []} = parts;
  const hasOrigin = origin !== undefined && origin.functions.length > 0;
  const names = hasOrigin ? origin.functions : [
    ...claim.match(CALLED) ?? [], ...form.match(CALLED) ?? [],
    ...code.findLast(line => !line.startsWith('//'))?.match(/(?<=\.)\w+/g) ?? [], ...tasks,
  ];
  const named = names.flatMap(name => functions
    .filter(one => matchesName(one, name) && isOfLab(one.file) && ranIn(one, ran)));
  const onStack = hasOrigin ? []
    : stack.flatMap(frame => holderOf(frame, functions) ?? []).filter(({file}) => isOfLab(file));
  const responsible = new Set([...named, ...onStack]);
  for (const {callees} of responsible) for (const callee of callees) responsible.add(callee);
  const [innermost] = onStack;
  const mayThrow = [...innermost?.words ?? []].some(word => word.endsWith('Error'));
  return {
    hasOrigin, named, onStack, responsible, keywords: keywordsOfRule(parts.rule),
    crashed: hasThrown(parts) && !mayThrow ? innermost : undefined,
  };
}

/** Other failures have the stack of a loop, or of an effect that a check refused. */
function hasThrown({rule}: FailureParts): boolean {
  return /^survives-every-input$|^handles-its-rejections$|-throws-nothing$/.test(rule ?? '');
}
