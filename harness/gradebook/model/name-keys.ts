/**
 * How names and identifiers are compared: as people write them, not letter by letter.
 *
 * Promises: case, order of the names, punctuation and the two ways to store an accent make no
 * difference; letters do, and so does the order of numbers.
 * Read next: reports/formats/match-students.ts.
 */

/** Of a login, an address or a number. */
export function plainKey(text: string): string {
  return text.trim().normalize('NFC').toLowerCase();
}

/** 'Lovelace, Ada', 'Ada Lovelace' and 'ada-lovelace' are one name. */
export function nameKey(text: string): string {
  const parts = partsOf(text);
  // A group whose members are unknown counts as a student, with a name such as 'Team 1.2'.
  const numbers = parts.filter(part => /^\d/.test(part));
  return [...numbers, ...parts.filter(part => !numbers.includes(part)).sort()].join(' ');
}

/**
 * 'Ada Lovelace' and 'Bob Boole', but not 'Ada King' and 'Lovelace, Ada'. Names in different
 * scripts cannot be compared, so they contradict nothing.
 */
export function haveNoNameInCommon(one: string, other: string): boolean {
  const [parts, others] = [partsOf(one), partsOf(other)];
  return parts.length > 0 && others.length > 0 && isLatin(one) === isLatin(other) &&
    !parts.some(part => others.includes(part));
}

/** Whether all that one of them says the other says, too: 'Kit O'Neil' and 'Kit ONeil (kit)'. */
export function isSameName(one: string, other: string): boolean {
  const [few, many] = [partsOf(one), partsOf(other)].sort((a, b) => a.length - b.length);
  return few!.length > 0 && few!.every(part => many!.includes(part));
}

/** Whether 'quillnora' has a part of 'Quill, Nora'. Names in different scripts are taken to fit. */
export function isNameWithin(name: string, joined: string): boolean {
  const letters = (text: string): string => plainKey(text).normalize('NFD').replace(/[^a-z]/g, '');
  const parts = partsOf(name).map(letters).filter(part => part.length > 1);
  return parts.length === 0 || !isLatin(joined) ||
    parts.some(part => letters(joined).includes(part));
}

function partsOf(text: string): string[] {
  return plainKey(text).replace(/['’`]/g, '').split(/[\s,._()-]+/).filter(part => part !== '');
}

function isLatin(text: string): boolean {
  return /\p{Script=Latin}/u.test(text);
}
