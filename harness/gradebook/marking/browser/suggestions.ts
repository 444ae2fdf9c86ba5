/**
 * Offers the texts that staff have written before, below the field in which the marker types.
 *
 * The arrow keys lead from the end of the text into the offers, and Enter takes one. The field's
 * input event then has that offer as its detail.
 * Read next: entry-fields.ts.
 */
import {isForInputMethod} from '../../../feedback/picture/input-method';
import {entryInWords} from '../edits/entry-values';
import type {EntryValue} from '../edits/protocol';
import {actButton, textTag} from './elements';

const ITEMS_MAX = 9;
const TEXTS_MAX = 4;

interface FilledFields {
  readonly value: HTMLElement & Pick<HTMLInputElement, 'value' | 'selectionStart'>;
  readonly points?: HTMLInputElement;
}

export function suggestionsFor(
  {value: field, points}: FilledFields, listTexts: () => readonly EntryValue[],
): HTMLElement {
  const list = textTag('div', {className: 'offers', role: 'group', ariaLabel: 'Earlier texts'});
  const take = (offer: EntryValue): void => {
    field.value = offer.value;
    if (points !== undefined) points.value = offer.points ?? '';
    field.focus();
    field.dispatchEvent(new CustomEvent('input', {bubbles: true, detail: offer}));
  };
  const draw = (): void => {
    const offers = findOffers(listTexts(), field.value);
    list.replaceChildren(...offers.map(offer => actButton(entryInWords(offer), () => take(offer))));
  };
  field.addEventListener('input', draw);
  field.addEventListener('focus', draw);
  field.addEventListener('keydown', event => {
    if (isForInputMethod(event)) return;
    const first = list.querySelector('button');
    const isAtEnd = field.selectionStart === field.value.length;
    if (event.key !== 'ArrowDown' || !isAtEnd || first === null) return;
    event.preventDefault();
    first.focus();
  });
  list.addEventListener('keydown', event => {
    if (event.key !== 'ArrowDown' && event.key !== 'ArrowUp') return;
    event.preventDefault();
    const {nextElementSibling, previousElementSibling} = event.target as HTMLElement;
    const next = event.key === 'ArrowDown' ? nextElementSibling : previousElementSibling ?? field;
    (next as HTMLElement | null)?.focus();
  });
  return list;
}

function findOffers(texts: readonly EntryValue[], typed: string): readonly EntryValue[] {
  const words = typed.toLowerCase().split(/\s+/);
  const fitting = texts
    .filter(({value}) => value !== typed)
    .filter(({value}) => words.every(word => value.toLowerCase().includes(word)));
  return [
    ...fitting.filter(({points}) => points !== undefined).slice(0, ITEMS_MAX),
    ...fitting.filter(({points}) => points === undefined).slice(0, TEXTS_MAX),
  ];
}
