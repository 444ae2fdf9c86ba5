/**
 * Compares and words the values of entries, for both the command and the browser's script.
 *
 * Read next: protocol.ts.
 */
import type {EntryPlace, EntryValue} from './protocol';

export const VALUE_PARTS = ['points', 'value', 'reason'] as const;

/** Returns a text such as '-1 · Late demo'. It is empty if the entry is not set. */
export function entryInWords(entry: EntryValue): string {
  return VALUE_PARTS.map(name => entry[name] ?? '').filter(part => part.trim() !== '').join(' · ');
}

/** An item's points have a sign, because '1' could be read as a deduction. */
export function withSign(points: string): string {
  return Number(points) > 0 ? `+${points}` : points;
}

export function isSameValue(first: EntryValue, second: EntryValue): boolean {
  return VALUE_PARTS
    .every(name => (first[name] ?? '').trimEnd() === (second[name] ?? '').trimEnd());
}

/** Removes the differences that nobody can see. A sheet cannot hold a tab. */
export function normalizeText(typed: string): string {
  return typed.replace(/\r\n?/g, '\n').normalize('NFC')
    .replaceAll('\t', '  ').replace(/[^\S\n]/g, ' ')
    .split('\n').map(line => line.trimEnd()).join('\n').trimEnd();
}

/** True if the typed text and points would be saved as those of this item. */
export function isSameItem(item: EntryValue, {value, points = ''}: EntryValue): boolean {
  const plain = points.replace(',', '.').replace(/[−–]/, '-').replace(/[' ]/g, '');
  const number = Number.parseFloat(plain);
  return item.value === normalizeText(value) && Number(item.points) === number;
}

export function sharePlace(first: EntryPlace, second: EntryPlace): boolean {
  const fields = ['kind', 'name', 'file', 'line'];
  return JSON.stringify(first, fields) === JSON.stringify(second, fields);
}

export function takesComments({kind}: EntryPlace): boolean {
  return kind !== 'column' && kind !== 'adjustment';
}
