/**
 * Finds the deciding step of a failure: the input after which the state was wrong.
 *
 * The candidates are the inputs that changed the state which the rule is about. The latest one
 * that the failure needs decides. In a stall, it is the last exchange of the server that is behind.
 * Read next: runner/experiments/needed-inputs.ts, which makes the experiments; causal-steps.ts.
 */
import type {FailureReport, ServerRow} from '../../scenario/outcome';
import type {FailureParts} from '../../world/lab-failure';
import type {StepLine} from './describe-step';
import {effectsOf, hasNews} from './trace-turns';
import type {Turn} from './trace-turns';

/** A server is stuck if it has answered so many messages since its last change. */
const IDLE_EXCHANGES_MIN = 3;

export type TracedFailure = Pick<FailureReport, 'trace' | 'parts' | 'experiments' | 'delaySteps'> &
  Partial<Pick<FailureReport, 'servers'>>;

export function findDecidingTurn(turns: readonly Turn[], failure: TracedFailure): Turn | undefined {
  const {parts, servers = [], experiments} = failure;
  const isStall = parts.kind === 'progress' && parts.stateSteps === undefined;
  if (isStall) return stuckExchange(turns, servers);
  const candidates = candidateTurns(turns, parts);
  const needed = candidates.find(turn => isNeeded(turn, failure) === true);
  if (needed !== undefined) return needed;
  // If two inputs did the same damage, the failure needs neither by itself.
  if (parts.stateSteps !== undefined) return candidates[0];
  if (experiments === undefined) return undefined;
  if (namedSteps(parts) === undefined) return candidates[0];
  // A timer or a call cannot be lost, so it was not tested.
  return candidates.find(turn => turn.kind !== 'receive');
}

/** Returns undefined if no experiment was made. */
export function isNeeded(turn: Turn, {experiments}: TracedFailure): boolean | undefined {
  return experiments?.find(({sequence}) => sequence === turn.sequence)?.isNeeded;
}

/** The latest comes first. A check that sees the state fails at the input that spoiled it. */
export function candidateTurns(turns: readonly Turn[], parts: FailureParts): Turn[] {
  const steps = namedSteps(parts);
  if (steps === undefined) return isSudden(parts) ? turns.slice(-1) : [];
  const named = new Set(steps);
  return turns.toReversed().filter(({sequence, effects}) =>
    named.has(sequence) || effects.some(({step}) => named.has(step.sequence)));
}

/** Returns the steps in which the check or its cause saw the state change, if it names any. */
export function namedSteps({stateSteps, origin}: FailureParts): readonly number[] | undefined {
  return stateSteps ?? origin?.steps;
}

/** Whether the last input of the run broke the rule. */
export function isSudden({isOfLastInput, kind, cause, brokeAtMs}: FailureParts): boolean {
  if (brokeAtMs !== undefined) return false;
  return isOfLastInput ?? (kind === 'safety' || cause !== undefined);
}

/** Returns the first message that a turn sends back to the sender of its input. */
export function replyLine(turn: Turn): StepLine | undefined {
  if (turn.kind !== 'receive') return undefined;
  return effectsOf(turn, 'send').find(({boxes}) => boxes[1] === turn.start.boxes[1]);
}

function stuckExchange(turns: readonly Turn[], servers: readonly ServerRow[]): Turn | undefined {
  const ids = servers.map(({id}) => id);
  const exchanges = serversBehind(servers).flatMap(({id}) => {
    const own = turns.filter(turn => turn.box === id);
    const idle = own.slice(own.findLastIndex(hasNews) + 1);
    const answered = idle.filter(turn => ids.includes(replyLine(turn)?.boxes[1] ?? ''));
    return answered.length >= IDLE_EXCHANGES_MIN ? answered.slice(-1) : [];
  });
  return turns.findLast(turn => exchanges.includes(turn));
}

/** Logs decide if all have applied the same, because then the leader may wait for a follower. */
function serversBehind(servers: readonly ServerRow[]): ServerRow[] {
  const appliedMax = Math.max(...servers.map(({lastApplied = 0}) => lastApplied));
  const running = servers.filter(({role}) => role !== 'crashed');
  const behind = running.filter(({lastApplied = Infinity}) => lastApplied < appliedMax);
  const leader = running.find(({role}) => role === 'leader');
  if (behind.length > 0 || leader === undefined) return behind;
  return running.filter(({log}) => log !== leader.log);
}
