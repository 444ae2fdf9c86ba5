/**
 * Weighs an edit that fixes a failure by keeping some of the student's code from running.
 *
 * Either the edited condition is wrong, or the edit goes round a function that is wrong.
 * Read next: avoidance.ts, which finds such edits.
 */
import {blameIn} from '../ranking/clues';
import {withHelpers} from '../ranking/evidence';
import type {Evidence} from '../ranking/evidence';
import type {SourceFunction} from '../ranking/functions';
import type {Repair} from './repair-search';

/** Whether an edit may only go round the mistake. */
export function mayBeDetour({skipped, bypassedHelpers}: Repair): boolean {
  return skipped.length > 0 || bypassedHelpers.length > 0;
}

/** Lists the skipped functions that are more likely to be wrong than the edited condition. */
export function listAccusedSkipped(repair: Repair, evidence: Evidence): readonly SourceFunction[] {
  const {suspect: condition, skipped, bypassedHelpers, switchesOff} = repair;
  const {history} = evidence;
  const {named} = blameIn(evidence.failing[0]!, evidence);
  const conditionAt = named.findIndex(known => withHelpers([known]).has(condition));
  const namedEarlier = conditionAt === -1 ? named : named.slice(0, conditionAt);
  // A step's functions are all new, so a change alone does not tell them apart.
  const isChangeTelling = switchesOff || history?.isUnchanged(condition) === true;
  // A helper that still runs is often named only because it has refused a bad argument.
  const isNamedEarlier = (known: SourceFunction): boolean =>
    skipped.includes(known) && namedEarlier.includes(known);
  return [...new Set([...skipped, ...bypassedHelpers])].filter(known =>
    isNamedEarlier(known) || isChangeTelling && history?.isUnchanged(known) === false);
}
