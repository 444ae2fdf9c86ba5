/**
 * Carries a save on a page over to the student's partners.
 *
 * Promises: a new entry goes to every partner who has no value of their own there. An edit or a
 * removal reaches only the entries that were made together with it. A note names everybody else.
 * A mark in a column of no lab, such as a midterm, never reaches a partner.
 * Read next: points/marks/made-together.ts; save-edit.ts; tick-item.ts.
 */
import {definedFields} from '../../../host/json';
import {agree} from '../../points/marks/entries';
import {wereMadeTogether} from '../../points/marks/made-together';
import type {Changes} from '../changes';
import {findDecisions} from './doubts';
import type {Decision} from './doubts';
import {isSameValue, sharePlace, takesComments} from './entry-values';
import type {MarkedLab, Owner} from './marked-lab';
import {findField, listFields, listSides, readValue, withFormerLine} from './page-entries';
import type {Field} from './page-entries';
import {setField} from './set-entry';
import type {Saving} from './set-entry';

export const IN_DISPUTE = 'who has a dispute to settle';
export const NOT_TOGETHER = 'because this was not saved for both together';
const OTHER_VALUE = 'who has another value here';

export interface Plan {
  readonly marked: MarkedLab;
  readonly owner: Owner;
  readonly isForGroup: boolean;
  /** True if this very edit was saved before, and then taken back. */
  readonly wasUndone: boolean;
  readonly changes: Changes;
  readonly notes: string[];
}

export function isPersonalField({marked, address}: Field): boolean {
  return address.kind === 'column' &&
    marked.columns.some(({name, isShared}) => name === address.name && isShared);
}

/** @param repeat returns the reason if a partner keeps what they have. */
export function repeatForPartners(
  {marked, owner, isForGroup, notes}: Plan, repeat: (partner: Owner) => string | undefined,
): void {
  for (const partner of isForGroup ? marked.listPartners(owner) : []) {
    const obstacle =
      partner.checksum === owner.checksum ? repeat(partner) : 'for whom another submission counts';
    if (obstacle === undefined) continue;
    notes.push(`Nothing was changed for ${partner.label}, ${obstacle}.`);
  }
}

export function addForPartners(plan: Plan, {marked, address}: Field, saving: Saving): void {
  repeatForPartners(plan, partner => {
    const field = findField(marked, partner, address);
    if (listSides(field).length > 1) return IN_DISPUTE;
    const hasIt = listFields(marked, partner)
      .map(withFormerLine)
      .some(own => sharePlace(own.address, address) && isSameValue(readValue(own), saving));
    if (hasIt) return undefined;
    if (field.stored?.isRemoved === false) return OTHER_VALUE;
    setField(plan.changes, field, saving);
    return undefined;
  });
}

export function changeForPartners(plan: Plan, field: Field, saving: Saving): void {
  repeatForPartners(plan, partner => {
    const counterpart = findCounterpart(field, partner);
    if (counterpart === undefined) return explainMissingCounterpart(field, partner);
    if (listSides(counterpart).length > 1) return IN_DISPUTE;
    // A removed comment has no place, so the partner's takes the one that the marker sees.
    const address = {...field.address, ...definedFields({id: counterpart.address.id})};
    setField(plan.changes, {...withoutAddedPoints(counterpart), address}, saving);
    return undefined;
  });
}

export function settleForPartners(plan: Plan, decision: Decision, choice: string): void {
  const {marked, changes} = plan;
  const {applyToCounterpart, isForGroup = plan.isForGroup} = decision;
  const fields = decision.fields.filter(field => !isPersonalField(field));
  if (fields.length === 0 && decision.fields.length > 0) return;
  repeatForPartners({...plan, isForGroup}, partner => {
    const counterparts = fields.flatMap(field => findCounterpart(field, partner) ?? []);
    if (counterparts.length === 0 && fields.length > 0) return NOT_TOGETHER;
    if (applyToCounterpart === undefined) {
      const same = findDecisions(marked, partner, choice)
        .find(({fields: [first]}) => first?.stored === counterparts[0]?.stored);
      same?.apply(changes);
      return same === undefined ? 'who has other marks' : undefined;
    }
    if (counterparts.some(counterpart => listSides(counterpart).length > 1)) return IN_DISPUTE;
    for (const counterpart of counterparts) {
      applyToCounterpart(changes, withoutAddedPoints(counterpart));
    }
    return undefined;
  });
}

function findCounterpart(field: Field, partner: Owner): Field | undefined {
  const isCounterpart = (other: Field): boolean => listSides(field).some(own => listSides(other)
    .some(side => wereMadeTogether(own, side) && agree(own.parts[0]!, side.parts[0]!)));
  const counterpart = listFields(field.marked, partner)
    .find(other => other.stored?.kind === field.stored?.kind && isCounterpart(other));
  return counterpart && withFormerLine(counterpart);
}

/** Points that `course adjust` gave to the partner alone stay on top of the group's value. */
function withoutAddedPoints(counterpart: Field): Field {
  const {subject, parts} = counterpart.stored!;
  if (parts.length === 1) return counterpart;
  const [stored] = counterpart.marked.grades.entries.asSeen(subject, [parts[0]!.id]);
  return {...counterpart, stored};
}

function explainMissingCounterpart(field: Field, partner: Owner): string {
  const other = findField(field.marked, partner, field.address);
  if (other.stored === undefined) return NOT_TOGETHER;
  if (other.stored.isRemoved) {
    return takesComments(field.address) ? 'for whom this was removed' : NOT_TOGETHER;
  }
  return isSameValue(readValue(other), readValue(field)) ? NOT_TOGETHER : OTHER_VALUE;
}
