/**
 * The inputs of a trace, each with its effects.
 *
 * Read next: lost-in-restart.ts; leftover-timer.ts.
 */
import type {Effect, Input} from '../../../host/box';
import {fieldsOf} from '../../../world/notation';
import type {Fields} from '../../../world/notation';
import type {Step} from '../../../world/trace';

export interface Turn {
  readonly box: string;
  readonly atMs: number;
  readonly input: Input;
  readonly effects: Effect[];
  /** The sequence number of each effect's step. */
  readonly sequences: number[];
}

export function turnsOf(steps: readonly Step[]): readonly Turn[] {
  const turns: Turn[] = [];
  const lastByBox = new Map<string, Turn>();
  for (const step of steps) {
    if (step.kind === 'effect') {
      lastByBox.get(step.box)?.effects.push(step.effect);
      lastByBox.get(step.box)?.sequences.push(step.sequence);
    }
    if (step.kind !== 'input') continue;
    const turn = {box: step.box, atMs: step.atMs, input: step.input, effects: [], sequences: []};
    turns.push(turn);
    lastByBox.set(step.box, turn);
  }
  return turns;
}

/** The changes of the state, or of the log, that a turn reported. */
export function reported({effects}: Turn, part: 'fields' | 'log'): Fields {
  return Object.assign({}, ...effects
    .map(one => (one.kind === 'changed' ? fieldsOf(one[part] ?? '{}') : {}))) as Fields;
}

/** The new lastIncludedIndex of the log, or 0 if the turn did not change it. */
export function snapshotEnd(turn: Turn): number {
  return Number(reported(turn, 'fields')['lastIncludedIndex'] ?? 0);
}
