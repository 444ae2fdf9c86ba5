/**
 * The line that says whether every confirmed write is still safe.
 *
 * Read next: ../../../tutor/play/safety.ts, which asks the checks.
 */
import {stateAt} from '../../../picture/frame';
import type {Scene} from './scene';

/** The checks write an entry as index/term, which a visitor reads as a fraction. */
const ENTRY = /\b(\d+)\/(\d+)\b/g;

export interface SafetyLine {
  readonly look: 'waiting' | 'safe' | 'endangered' | 'damaged';
  readonly verdict: string;
  readonly reason: string;
}

export function describeSafety(scene: Scene): SafetyLine {
  const {confirmedWrites, brokenRule, harm, hasLostWrite} = scene.safety;
  if (harm.length > 0) {
    const verdict = hasLostWrite ? '✕ Data is lost.' : '✕ Writes are not safe.';
    return {look: 'damaged', verdict, reason: `${harm.at(-1)}.`};
  }
  if (brokenRule !== undefined) {
    const reason = brokenRule.replace(ENTRY, spellOutEntry);
    return {look: 'endangered', verdict: '! Writes are in danger.', reason};
  }
  const reason = scene.caption === undefined ? explainWaiting(scene) : '';
  if (confirmedWrites === 0) {
    return {look: 'waiting', verdict: 'No write is confirmed yet.', reason};
  }
  const writes = confirmedWrites === 1
    ? 'The confirmed write is'
    : `All ${confirmedWrites} confirmed writes are`;
  return {look: 'safe', verdict: `✓ ${writes} safe.`, reason};
}

function spellOutEntry(_entry: string, index: string, term: string): string {
  return index === '0' ? 'no entry' : `entry ${index} of term ${term}`;
}

function explainWaiting({timeline, cursor}: Scene): string {
  const states = timeline.boxes.map(box => stateAt(box, cursor.event));
  const running = states.filter(state => state.look !== 'down');
  if (2 * running.length <= states.length) return 'New ones must wait until a majority is up.';
  for (const leader of states.filter(state => state.look === 'leading')) {
    const last = timeline.entries[leader.lastEntry];
    if (last === undefined || last.index <= leader.commitIndex) continue;
    if (last.term !== leader.term) return 'Older entries are committed with the next write.';
    return 'The leader commits and confirms a write once a majority has it.';
  }
  return '';
}
