/**
 * The line that says whether every confirmed write is still safe.
 *
 * Read next: ../../../play/safety.ts, which asks the checks.
 */
import type {Safety} from '../../../play/safety';

export interface SafetyLine {
  readonly look: 'waiting' | 'safe' | 'endangered' | 'damaged';
  readonly verdict: string;
  readonly reason?: string;
}

export function describeSafety(safety: Safety): SafetyLine {
  const {confirmedWrites, brokenRule, harm, hasLostWrite} = safety;
  if (harm.length > 0) {
    const verdict = hasLostWrite ? '✕ Data is lost.' : '✕ Writes are not safe.';
    return {look: 'damaged', verdict, reason: `${harm.at(-1)}.`};
  }
  if (brokenRule !== undefined) {
    return {look: 'endangered', verdict: '! Writes are in danger.', reason: brokenRule};
  }
  if (confirmedWrites === 0) return {look: 'waiting', verdict: 'No write is confirmed yet.'};
  if (confirmedWrites === 1) return {look: 'safe', verdict: '✓ The one confirmed write is safe.'};
  return {look: 'safe', verdict: `✓ All ${confirmedWrites} confirmed writes are safe.`};
}
