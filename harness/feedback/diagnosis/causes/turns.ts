/**
 * The inputs of a trace, each with its effects.
 *
 * Read next: failed-cluster.ts.
 */
import type {Effect, Input} from '../../../host/box';
import {fieldsOf} from '../../../world/notation';
import type {Fields} from '../../../world/notation';
import type {Step} from '../../../world/trace';

export interface Turn {
  readonly box: string;
  readonly atMs: number;
  /** The sequence number of the input's step. */
  readonly sequence: number;
  readonly input: Input;
  readonly effects: Effect[];
}

export function turnsOf(steps: readonly Step[]): readonly Turn[] {
  const turns: Turn[] = [];
  const lastByBox = new Map<string, Turn>();
  for (const step of steps) {
    if (step.kind === 'effect') lastByBox.get(step.box)?.effects.push(step.effect);
    if (step.kind !== 'input') continue;
    const {box, atMs, sequence, input} = step;
    const turn = {box, atMs, sequence, input, effects: []};
    turns.push(turn);
    lastByBox.set(box, turn);
  }
  return turns;
}

/** Returns the changes of the state, or of the log, that a turn reported. */
export function reported({effects}: Turn, part: 'fields' | 'log'): Fields {
  const changes = effects.filter(effect => effect.kind === 'changed');
  return Object.assign({}, ...changes.map(change => fieldsOf(change[part] ?? '{}'))) as Fields;
}

export function hasEffect({effects}: Turn, ...kinds: readonly Effect['kind'][]): boolean {
  return effects.some(({kind}) => kinds.includes(kind));
}

/**
 * Finds the turn since which a box has had no timer running. It reads only the alarm, which is the
 * earliest deadline of all timers, so code that polls its clock is never found.
 */
export function findLostAlarm(life: readonly Turn[]): Turn | undefined {
  let since: Turn | undefined;
  for (const turn of life) {
    const arm = turn.effects.findLast(effect => effect.kind === 'arm');
    // An alarm rings once. The box sets it again if another timer is running.
    const isUsedUp = turn.input.kind === 'boot' || turn.input.kind === 'timer';
    if (arm !== undefined && arm.atMs !== null) since = undefined;
    else if (arm !== undefined || isUsedUp) since ??= turn;
  }
  return since;
}
