/**
 * Spares a lab's long failures their second run, once such failures have shown that they repeat.
 *
 * A failure is run again alone, because another world in its process may have caused it. Code that
 * stalls fails dozens of long tests, and their second runs would take longer than a whole lab.
 * After a broken earlier lab, short failures are spared too (put-off-failures.ts).
 * Promises: a failure is spared only if three of the same rule were the same alone, and no failure
 * of the lab was different. A failure by a limit of time or memory is never spared.
 * Read next: run-tasks.ts; known-loops.ts, which does a similar thing for endless loops.
 */
import {endedInLoop, wasEnded} from '../../scenario/errors/loops';
import type {Outcome} from '../../scenario/outcome';
import type {Ran} from './lab-runs';

const REPEATS_FOR_PROOF = 3;
/** Shorter failures always run again. A client of lab 7c that waits in vain needs about 9,000. */
const LONG_EVENTS = 5_000;

export class RepeatedFailures {
  private readonly repeatsByRule = new Map<string, number>();
  private hasDiffered = false;

  noteSecondRun(first: Outcome, alone: Outcome): void {
    const rule = ruleIfSparable(first);
    if (rule === undefined) return;
    const isSame = first.events === alone.events &&
      first.failure?.parts.claim === alone.failure?.parts.claim;
    if (isSame) this.repeatsByRule.set(rule, (this.repeatsByRule.get(rule) ?? 0) + 1);
    else this.hasDiffered = true;
  }

  isProven(outcome: Outcome): boolean {
    return outcome.events >= LONG_EVENTS && this.hasRuleRepeated(outcome);
  }

  hasRuleRepeated(outcome: Outcome): boolean {
    return !this.hasDiffered &&
      (this.repeatsByRule.get(ruleIfSparable(outcome) ?? '') ?? 0) >= REPEATS_FOR_PROOF;
  }
}

/** Moves the tasks with long failures to the end of their lab, the shortest first. */
export function longFailuresLast(ran: readonly Ran[]): readonly Ran[] {
  const length = ({runs}: Ran): number => Math.max(LONG_EVENTS,
    ...runs.filter(({outcome}) => outcome.verdict === 'failed').map(({outcome}) => outcome.events));
  return ran.toSorted((a, b) => a.task.lab.number - b.task.lab.number || length(a) - length(b));
}

/** A long stall is not rerun with faults switched off, because each such run may stall too. */
export function isLongStall({failure, events}: Outcome): boolean {
  return failure?.parts.kind === 'progress' && events >= LONG_EVENTS;
}

export function isSparable(outcome: Outcome): boolean {
  return ruleIfSparable(outcome) !== undefined;
}

function ruleIfSparable(outcome: Outcome): string | undefined {
  const parts = outcome.failure?.parts;
  const isByLimit = wasEnded(outcome) || endedInLoop(outcome);
  return isByLimit || parts?.kind === 'kit' ? undefined : parts?.rule;
}
