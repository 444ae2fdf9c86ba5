/**
 * The forms that a student's id takes when a spreadsheet saves it as a number.
 *
 * Some changes can be undone by looking at the cell, such as 2026001.0. Others only show beside the
 * original, such as a lost leading zero. A number such as 2.026E+06 cannot be traced back at all.
 * Promises: pure. Similar ids are only candidates, because 007 and 7 may be two students.
 * Read next: people/id-history.ts, which decides; table.ts.
 */
import {plainKey} from '../../model/name-keys';

/** A spreadsheet keeps this many digits of a number. */
const DIGITS_KEPT = 15;
const AS_FORMULA = /^="(.*)"$/;
const TEXT_MARK = /^['’](?=[\p{L}\p{N}#])/u;
/** Three zeros after a short number may be thousands: 41.000. */
const ZERO_DECIMALS = /^(\d[\d.,'’ ]*)[.,]00?$|^(\d{4,})[.,]0+$/;
const SCIENTIFIC = /^(\d)(?:[.,](\d+))?e\+(\d+)$/i;
const GROUPED_BY_COMMAS = /^\d{1,3}(?:,\d{2,3})*,\d{3}$/;
/** Some countries write ids with dots or spaces, so these stay in the id. */
const GROUPED = /^\d{1,3}(?:[.'’\s]\d{3})+$/;

/** Removes the marks that no real id has. A rounded id stays as it is. */
export function plainId(cell: string): string {
  const unmarked = cell.replace(AS_FORMULA, '$1').replace(TEXT_MARK, '');
  const whole = unmarked.replace(ZERO_DECIMALS, '$1$2');
  if (GROUPED_BY_COMMAS.test(whole)) return whole.replaceAll(',', '');
  const [, first, decimals = '', exponent] = SCIENTIFIC.exec(whole) ?? [];
  const hasAllDigits = decimals.length >= Number(exponent);
  if (!hasAllDigits || /[1-9]/.test(decimals.slice(Number(exponent)))) return whole;
  return first + decimals.slice(0, Number(exponent));
}

/** True for 2.026E+06, whose last digits are gone. */
export function isRoundedId(id: string): boolean {
  return SCIENTIFIC.test(plainId(id));
}

const HOW_TO_KEEP_IDS = 'get the list again, and import that column as text';

export const EQUAL_IDS_ADVICE =
  `If a spreadsheet has dropped zeros or digits, ${HOW_TO_KEEP_IDS}`;

export function roundedIdMessage(id: string): string {
  return `a spreadsheet has rounded an id to ${id}: ${HOW_TO_KEEP_IDS}`;
}

/** Canvas numbers its users, so any dots or spaces are a spreadsheet's. */
export function canvasNumber(cell: string): string {
  return withoutFormat(cell);
}

/** True if an id is a number, which a spreadsheet may have made equal to another one. */
export function isNumericId(id: string): boolean {
  return /^\d+$/.test(withoutFormat(id));
}

export function areSimilarIds(one: string, other: string): boolean {
  return new SimilarIds([[one, true]]).find(other).length > 0;
}

/** Chooses between two similar ids. If neither has lost anything, the first one wins. */
export function lessChangedId(one: string, other: string): string {
  const [form, otherForm] = [comparedForm(one), comparedForm(other)];
  if (roundedForms(otherForm).includes(form)) return plainId(other);
  if (roundedForms(form).includes(otherForm)) return plainId(one);
  const hasMoreZeros = withoutFormat(other).length > withoutFormat(one).length;
  const isPlainer = withoutFormat(other) === other && withoutFormat(one).length === other.length;
  return plainId(hasMoreZeros || isPlainer ? other : one);
}

/** Lists an id with any number of leading zeros, and as earlier kits read it from a spreadsheet. */
export function usualSpellings(id: string): readonly string[] {
  const form = comparedForm(id);
  const padded = Array.from({length: DIGITS_KEPT}, (_, zeros) => '0'.repeat(zeros) + form);
  return [...padded, `${form}.0`, ...roundedForms(form)];
}

/** Finds items by an id, whether a spreadsheet has changed the id that is asked for or theirs. */
export class SimilarIds<Item> {
  private readonly itemsByForm = new Map<string, Set<Item>>();
  private readonly itemsByRoundedForm = new Map<string, Set<Item>>();

  constructor(entries: Iterable<readonly [id: string, item: Item]> = []) {
    for (const [id, item] of entries) this.add(id, item);
  }

  add(id: string, item: Item): void {
    if (id === '') return;
    const form = comparedForm(id);
    addTo(this.itemsByForm, form, item);
    for (const rounded of roundedForms(form)) addTo(this.itemsByRoundedForm, rounded, item);
  }

  /** The result includes the items with exactly this id. */
  find(id: string): readonly Item[] {
    const form = comparedForm(id);
    const found = [
      this.itemsByForm.get(form),
      this.itemsByRoundedForm.get(form),
      ...roundedForms(form).map(rounded => this.itemsByForm.get(rounded)),
    ];
    return [...new Set(found.flatMap(items => [...items ?? []]))];
  }
}

function addTo<Item>(itemsByKey: Map<string, Set<Item>>, key: string, item: Item): void {
  itemsByKey.set(key, (itemsByKey.get(key) ?? new Set<Item>()).add(item));
}

/** Brightspace puts a # before ids and logins. */
function withoutFormat(id: string): string {
  const plain = plainId(plainId(id.trim()).replace(/^#/, ''));
  return GROUPED.test(plain) ? plain.replace(/\D/g, '') : plain;
}

function comparedForm(id: string): string {
  return plainKey(withoutFormat(id)).replace(/^0+(?=\d+$)/, '');
}

/**
 * Excel cuts a long number off, LibreOffice rounds it, and a script reads it as a float.
 *
 * @param digits is an id in its compared form.
 */
function roundedForms(digits: string): readonly string[] {
  const isLongNumber = digits.length > DIGITS_KEPT && /^\d+$/.test(digits);
  if (!isLongNumber || !Number.isFinite(Number(digits))) return [];
  const exact = BigInt(digits);
  const step = 10n ** BigInt(digits.length - DIGITS_KEPT);
  const forms = [exact / step * step, (exact + step / 2n) / step * step, BigInt(Number(digits))];
  return forms.filter(form => form !== exact).map(String);
}
