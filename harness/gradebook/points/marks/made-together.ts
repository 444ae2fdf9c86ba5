/**
 * Tells which entries of a group's members were made together.
 *
 * Such entries are each other's counterparts.
 * Promises: pure. It follows the journal's record, so equal values from two acts do not count.
 * A member's entry leaves its counterparts once somebody changes it for that member alone.
 * Read next: marking/edits/group-saves.ts, which writes the record.
 */
import crypto from 'node:crypto';
import type {Side, Version} from './entries';

/** Returns the id that a version shares with its counterparts. Only a page makes counterparts. */
export function findTogetherId(version: Version): string | undefined {
  const {act, together, isPersonal, kind, column, item, text, points, place} = version;
  const hasRecord = isPersonal !== undefined;
  if (hasRecord) return together;
  const isFromPage = act.type === 'edit' ? act.save !== undefined
    : act.type === 'mark' && act.summary !== undefined;
  if (!isFromPage) return undefined;
  // One save of an older kit may have confirmed several entries of each member.
  const facts = [act.id, kind, column, item, text, points, place?.file, place?.line];
  return crypto.hash('sha256', JSON.stringify(facts)).slice(0, 12);
}

/** Points that `course adjust` has added make the whole value the student's own. */
export function findTogetherIdOfSide({parts}: Side): string | undefined {
  return parts.length === 1 ? findTogetherId(parts[0]!) : undefined;
}

/** The partner's side may have added points on top of the counterpart. */
export function wereMadeTogether(own: Side, partners: Side): boolean {
  const id = findTogetherIdOfSide(own);
  return id !== undefined && id === findTogetherId(partners.parts[0]!);
}
