/**
 * Weighs an edit that fixes a failure by keeping some of the student's functions from running.
 *
 * Either the edited condition is wrong, or the edit goes round a function that is wrong.
 * Read next: avoidance.ts, which finds such edits.
 */
import {blameIn} from '../ranking/clues';
import {withHelpers} from '../ranking/evidence';
import type {Evidence} from '../ranking/evidence';
import type {SourceFunction} from '../ranking/functions';
import type {Repair} from './repair-search';

/** Lists the skipped functions that are more likely to be wrong than the edited condition. */
export function listAccusedSkipped(repair: Repair, evidence: Evidence): readonly SourceFunction[] {
  const {suspect: condition, skipped, switchesOff} = repair;
  const {history} = evidence;
  const {named} = blameIn(evidence.failing[0]!, evidence);
  const conditionAt = named.findIndex(known => withHelpers([known]).has(condition));
  const namedEarlier = conditionAt === -1 ? named : named.slice(0, conditionAt);
  // A step's functions are all new, so a change alone does not tell them apart.
  const isChangeTelling = switchesOff || history?.isUnchanged(condition) === true;
  return skipped.filter(known =>
    namedEarlier.includes(known) || isChangeTelling && history?.isUnchanged(known) === false);
}
