/**
 * Chooses the delays that may have decided a failure, for the experiments to test.
 *
 * Any early delay moves all later messages, so a rare failure would vanish without it by chance.
 * A delay is therefore a suspect only if its server changed while the goroutine was held, and:
 * 1. the goroutine went on in a turn that left the state wrong, or that sent that turn's message;
 * 2. or its server crashed or got a new term or role meanwhile, shortly before such a turn or
 *    one that the failure speaks of;
 * 3. or nothing else explains the last turn, and the delay was in force then or shortly before.
 * Read next: needed-delay.ts; delay-watching-host.ts.
 */
import type {BoxId, Input} from '../../host/box';
import type {DelayEvent} from '../../host/reported-delays';
import {candidateTurns} from '../../feedback/failure/deciding-step';
import type {DelayMoment, PlacedDelay} from '../../feedback/failure/deciding-delay';
import {TraceTurns, effectsOf, hasNews, timeOf} from '../../feedback/failure/trace-turns';
import type {Turn} from '../../feedback/failure/trace-turns';
import type {FailureReport} from '../../scenario/outcome';
import type {Step} from '../../world/trace';
import type {DelayId, InputDelays} from './delay-watching-host';

/** The harm of a delay may stay hidden while its server changes this many more times. */
const LATER_CHANGES_MAX = 4;

export interface SuspectDelay extends PlacedDelay {
  readonly id: DelayId;
  /** A program skips all the delays of one life that have the same place. */
  readonly place: string;
}

/** A delay lasts from the turn that holds it to the turn that resumes it, or to a crash. */
interface Span {
  readonly delay: SuspectDelay;
  /** These are all the turns of its server. */
  readonly ownTurns: readonly Turn[];
  readonly during: readonly Turn[];
  /** The server changed or crashed in these turns, while the goroutine was held. */
  readonly overtaking: readonly Turn[];
}

interface Witnesses {
  /** The run shows that these turns left the state wrong, or sent a message that did. */
  readonly culprits: readonly Turn[];
  /** The failure speaks of these turns, or of their messages. They may be correct. */
  readonly mentioned: readonly Turn[];
  /** This is the last turn, unless the run shows an earlier one that left the state wrong. */
  readonly unexplained: Turn | undefined;
}

/** The likeliest comes first. */
export function findSuspectDelays(
  failure: FailureReport, delaysByInput: ReadonlyMap<Input, InputDelays>,
): SuspectDelay[] {
  const {turns} = new TraceTurns(failure.trace, Infinity);
  const witnesses = findWitnesses(turns, failure);
  const measured = placeDelays(failure.trace.steps, delaysByInput).map(delay => {
    const span = makeSpan(delay, turns);
    const distances = chooseWitnesses(span, witnesses).map(turn => measureDistance(span, turn));
    return {delay, distance: Math.min(...distances)};
  });
  return measured.filter(({distance}) => Number.isFinite(distance))
    .sort((a, b) => a.distance - b.distance || b.delay.held.afterStep - a.delay.held.afterStep)
    .map(({delay}) => delay);
}

function findWitnesses(turns: readonly Turn[], {parts}: FailureReport): Witnesses {
  const {facts = [], stateSteps = []} = parts;
  const isExplained = stateSteps.length > 0;
  const ofFacts = facts.flatMap(({who, atMs}) =>
    turns.filter(turn => turn.box === who && timeOf(turn) === atMs));
  return {
    culprits: isExplained ? withSenders(candidateTurns(turns, parts)) : [],
    mentioned: [...withSenders(turns.slice(-1)), ...ofFacts],
    unexplained: isExplained ? undefined : turns.at(-1),
  };
}

function withSenders(turns: readonly Turn[]): Turn[] {
  return [...turns, ...turns.flatMap(({sender}) => sender?.turn ?? [])];
}

/** Returns the turns at which this delay could have done harm. The file's head has the rules. */
function chooseWitnesses(
  {delay, during, overtaking}: Span, {culprits, mentioned, unexplained}: Witnesses,
): readonly Turn[] {
  if (overtaking.length === 0) return [];
  const last = during.at(-1)!;
  const hasResumed = delay.resumed !== undefined;
  const chosen = unexplained === undefined ? [] : [unexplained];
  if (hasResumed && culprits.includes(last)) chosen.push(last);
  const isOutdated = hasResumed && overtaking.some(({hasNewRole}) => hasNewRole);
  if (isOutdated || last.kind === 'crash') chosen.push(...culprits, ...mentioned);
  return chosen;
}

function placeDelays(
  steps: readonly Step[], delaysByInput: ReadonlyMap<Input, InputDelays>,
): SuspectDelay[] {
  const delaysById = new Map<string, SuspectDelay>();
  for (const [position, step] of steps.entries()) {
    if (step.kind !== 'input') continue;
    const {life = 0, events = []} = delaysByInput.get(step.input) ?? {};
    if (events.length === 0) continue;
    const ownSteps = [step, ...listedEffectsAfter(steps, position)];
    for (const event of events) {
      const before = ownSteps[event.afterEffects];
      // A crash or the failure has cut off the rest of the answer.
      if (before === undefined) break;
      const moment = {afterStep: before.sequence, atMs: step.atMs};
      const key = `${life} ${event.number}`;
      const held = delaysById.get(key);
      if (event.type === 'hold') {
        delaysById.set(key, makeDelay(event, {box: step.box, life}, moment));
      } else if (held !== undefined) {
        delaysById.set(key, {...held, stack: event.stack, resumed: moment});
      }
    }
  }
  return [...delaysById.values()];
}

function makeDelay(
  {number, of, stack}: DelayEvent, {box, life}: {box: BoxId; life: number}, held: DelayMoment,
): SuspectDelay {
  return {id: {life, number}, place: [life, of, ...stack].join(' '), box, of, stack, held};
}

/** Returns the effects of the input at a position, except prints, which no answer lists. */
function listedEffectsAfter(steps: readonly Step[], inputPosition: number): Step[] {
  const effects: Step[] = [];
  for (let position = inputPosition + 1; position < steps.length; position++) {
    const step = steps[position]!;
    if (step.kind === 'input') break;
    if (step.kind === 'effect' && step.effect.kind !== 'log') effects.push(step);
  }
  return effects;
}

function makeSpan(delay: SuspectDelay, turns: readonly Turn[]): Span {
  const {box, held, resumed} = delay;
  const ownTurns = turns.filter(turn => turn.box === box);
  const first = ownTurns.findLastIndex(({sequence}) => sequence <= held.afterStep);
  const during: Turn[] = [];
  for (const turn of ownTurns.slice(first)) {
    if (turn.sequence > (resumed?.afterStep ?? Infinity)) break;
    during.push(turn);
    if (turn.kind === 'crash') break;
  }
  const others = during.slice(1);
  // If a timer ends the delay, the changes of that turn are the goroutine's own.
  if (resumed !== undefined && others.at(-1)?.kind === 'timer') others.pop();
  return {delay, ownTurns, during, overtaking: others.filter(isChange)};
}

function isChange(turn: Turn): boolean {
  return turn.kind === 'crash' || hasNews(turn) || effectsOf(turn, 'rewrite').length > 0;
}

/**
 * A delay that ends in the witness is at the distance 0, and one that outlasts it at 1. An earlier
 * one is further away with each change between the two. Any other is infinitely far.
 */
function measureDistance({delay, ownTurns, during}: Span, witness: Turn): number {
  const last = during.at(-1)!;
  if (witness === last && delay.resumed !== undefined) return 0;
  if (during.includes(witness)) return 1;
  if (witness.box !== delay.box || witness.sequence < last.sequence) return Infinity;
  const between = ownTurns.slice(ownTurns.indexOf(last) + 1, ownTurns.indexOf(witness));
  const changeCount = between.filter(isChange).length;
  return changeCount <= LATER_CHANGES_MAX ? 2 + changeCount : Infinity;
}
