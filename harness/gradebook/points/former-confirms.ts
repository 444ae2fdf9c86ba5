/**
 * Makes the acts that a journal lacks because an older kit has stored its confirmations.
 *
 * Promises: it writes nothing, and no points move. Two clones make the same acts, which count once
 * after a merge.
 * Read next: confirmations.ts; unsure-matches.ts.
 */
import crypto from 'node:crypto';
import {isFromAdjust, newAct} from '../journal/acts';
import type {ActLine} from '../journal/acts';
import type {ClassGrades} from './class-grades';
import {listConfirmedCodes, makeCode} from './confirmations';
import {describeFormerDoubt, listOwnerItems, listUnsureMatches} from './unsure-matches';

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
