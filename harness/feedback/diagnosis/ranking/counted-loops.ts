/**
 * Orders the suspects of a loop that a direct test has stopped by counting.
 *
 * The stack begins with the function that made the last call, which is often a correct helper.
 * Read next: scenario/errors/direct-overrun.ts, which makes such a failure.
 */
import {nodesIn} from '../../../host/loading/function-facts';
import {parseFrame} from '../../../host/stack-frames';
import {holderOf} from './evidence';
import type {Evidence} from './evidence';
import type {SourceFunction} from './functions';
import type {Inquiry} from './inquiry';
import type {Ranking} from './ranking';

/** A loop over a collection ends by itself, unless that collection grows. */
const LOOPS_WITH_CONDITION = ['WhileStatement', 'DoWhileStatement', 'ForStatement'];

/** The innermost function inside a loop leads, as it does after the box's own limit on a loop. */
export function withLoopFirst(ranking: Ranking, evidence: Evidence, inquiry: Inquiry): Ranking {
  const {isCountedLoop, stack = []} = evidence.failing[0]!.parts;
  if (isCountedLoop !== true) return ranking;
  const [looping] = stack.flatMap(frame => {
    const known = holderOf(frame, evidence.functions);
    if (known === undefined || !evidence.isOfLab(known)) return [];
    return isInLoop(parseFrame(frame)!.line, known, inquiry) ? [known] : [];
  });
  if (looping === undefined) return {...ranking, hasThrown: false};
  return {
    suspects: [...new Set([looping, ...ranking.suspects])],
    leaders: [...new Set([looping, ...ranking.leaders])],
    hasThrown: true,
  };
}

function isInLoop(line: number, known: SourceFunction, inquiry: Inquiry): boolean {
  const file = inquiry.parsed(known.file);
  const syntax = file.functionAt(known);
  const nodes = syntax === undefined ? [] : nodesIn(syntax);
  return nodes
    .filter(({type}) => LOOPS_WITH_CONDITION.includes(type))
    .some(loop => (file.lineOf(loop) ?? 0) <= line && line <= (file.lastLineOf(loop) ?? Infinity));
}
