/**
 * Makes the lines that a journal lacks because an older kit has written it.
 *
 * An old clone may be merged at any time, so every command asks again. Only `CourseJournal` does.
 * Promises: pure, and no points move. Once its lines are recorded, it makes no more. Two clones
 * make the same lines, which count once after a merge.
 * Read next: course-folder/course-journal.ts.
 */
import crypto from 'node:crypto';
import type {ClassGrades} from '../points/class-grades';
import {listConfirmedCodes, makeCode} from '../points/confirmations';
import {describeFormerDoubt, listOwnerItems, listUnsureMatches} from '../points/unsure-matches';
import {isFromAdjust, newAct} from './acts';
import type {ActLine} from './acts';

const CONFIRM_SCHEMA = 12;

/** Before schema 12, confirming a match wrote its code into a comment, and stored no owner. */
export function listUpgrades({acts, people}: ClassGrades): readonly ActLine[] {
  const actByCode = new Map(acts.flatMap(act =>
    listCodesOfOldConfirm(act).map(code => [code, act] as const)));
  if (actByCode.size === 0) return [];
  return listUnsureMatches(people).flatMap(matches => {
    const code = makeCode(describeFormerDoubt(matches, people), people);
    const old = actByCode.get(code);
    if (old === undefined) return [];
    const {id, at, by} = old;
    return {
      ...newAct({type: 'confirm', items: listOwnerItems(matches, people)}),
      id: crypto.hash('sha256', `${id} ${code}`).slice(0, id.length),
      at, ...by !== undefined && {by}, origin: [id],
    };
  });
}

/** That command wrote comments without points, and used neither a sheet nor a page. */
function listCodesOfOldConfirm(act: ActLine): readonly string[] {
  if (act.type !== 'edit' || act.schema >= CONFIRM_SCHEMA || !isFromAdjust(act)) return [];
  if (act.changes.some(({kind, points}) => kind !== 'comment' || points !== undefined)) return [];
  return act.changes.flatMap(({text = ''}) => listConfirmedCodes(text));
}
