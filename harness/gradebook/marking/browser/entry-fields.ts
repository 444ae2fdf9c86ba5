/**
 * The fields in which a marker types a comment, a mark, or an adjustment with its reason.
 *
 * The command checks all values, so a number's field takes any text.
 * Read next: entry-editor.ts; suggestions.ts.
 */
import {isSameItem, VALUE_PARTS} from '../edits/entry-values';
import type {EarlierText, EntryValue, ListedItem, MarkedColumn} from '../edits/protocol';
import {makeRow, textTag} from './elements';
import type {Child} from './elements';
import type {Session} from './session';
import {suggestionsFor} from './suggestions';

export interface EntryFields {
  readonly title: string;
  readonly parts: readonly Child[];
  readonly value: HTMLInputElement | HTMLTextAreaElement;
  readonly reason?: HTMLTextAreaElement;
  readonly points?: HTMLInputElement;
  readonly offers?: HTMLElement;
  /** A comment is shown as text until it is edited. Points always show their fields. */
  readonly isComment: boolean;
  /** Only an item of the rubric has this. It returns a text such as 'for all 4 students'. */
  readonly describeReach?: () => string;
  /** Only an item has this. It returns a sentence if saving would join the item with another. */
  readonly describeJoin?: () => string | undefined;
  /** A column's mark shows the field for a reason only if it has one. */
  readonly hidesEmptyReason?: true;
}

export function answerFields(title: string, session: Session): EntryFields {
  const fields = textFields(title);
  return {...fields, offers: suggestionsFor(fields, () => listEarlier('comment', session))};
}

export function commentFields(title: string, session: Session): EntryFields {
  const fields = withPoints(textFields(title), 'With points, it joins the rubric.');
  const listOffers = (): readonly EntryValue[] =>
    [...session.lab.rubric, ...listEarlier('comment', session)];
  return {...fields, offers: suggestionsFor(fields, listOffers)};
}

export function itemFields(
  describeReach: () => string, listOthers: () => readonly ListedItem[],
): EntryFields {
  const fields = withPoints(textFields('Rubric item'), '');
  const describeJoin = (): string | undefined => {
    const typed = readTypedValue(fields);
    const twin = listOthers().find(item => isSameItem(item, typed));
    if (twin === undefined) return undefined;
    const users = twin.studentCount === 1 ? '1 student has' : `${twin.studentCount} students have`;
    return `Saving joins this item with an equal one, which ${users}. They will count once per ` +
      'student, and change together.';
  };
  return {...fields, describeReach, describeJoin};
}

export function columnFields({title, pointsMax, isShared}: MarkedColumn): EntryFields {
  const value = textTag('input', {inputMode: 'decimal', autocomplete: 'off'});
  const limit = `of ${pointsMax}${isShared ? ', personal and the same in every lab' : ''}`;
  const reason = textTag('textarea', {rows: 1, ariaLabel: `Reason for ${title}`});
  const parts = [textTag('label', {}, textTag('b', {}, title), ' ', value, ' ', limit), reason];
  return {title, parts, value, reason, hidesEmptyReason: true, isComment: false};
}

export function adjustmentFields(session: Session): EntryFields {
  const title = 'Adjustment';
  const value = textTag('input', {autocomplete: 'off', placeholder: '+/−'});
  const reason = textTag('textarea', {rows: 1, ariaLabel: 'Reason', placeholder: 'Reason'});
  const parts = [textTag('label', {}, textTag('b', {}, title), ' ', value), reason];
  const offers = suggestionsFor({value: reason}, () => listEarlier('reason', session));
  return {title, parts, value, reason, offers, isComment: false};
}

export function readTypedValue({value, reason, points}: EntryFields): EntryValue {
  return {
    value: value.value,
    ...reason?.hidden === false && {reason: reason.value},
    ...points && {points: points.value},
  };
}

export function fillFields(fields: EntryFields, entry: EntryValue): void {
  if (fields.hidesEmptyReason) fields.reason!.hidden = entry.reason === undefined;
  for (const name of VALUE_PARTS) {
    const field = fields[name];
    if (field !== undefined && field.value !== entry[name]) field.value = entry[name] ?? '';
  }
}

function textFields(title: string): EntryFields {
  const value = textTag('textarea', {rows: 3});
  const parts = [textTag('label', {}, textTag('b', {}, title), value)];
  return {title, parts, value, isComment: true};
}

function withPoints(fields: EntryFields, hint: string): EntryFields {
  const points = textTag('input', {autocomplete: 'off', placeholder: '+/−'});
  const row =
    makeRow(textTag('label', {}, 'Points ', points), textTag('span', {className: 'state'}, hint));
  return {...fields, points, parts: [...fields.parts, row]};
}

function listEarlier(kind: EarlierText['kind'], {lab}: Session): readonly EntryValue[] {
  return lab.earlierTexts.filter(text => text.kind === kind).map(({text}) => ({value: text}));
}
