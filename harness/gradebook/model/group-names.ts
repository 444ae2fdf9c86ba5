/**
 * Compares the names of groups. Unlike in a person's name, the order of the words counts.
 *
 * Promises: case, spacing and Moodle's rewriting of a name make no difference, unless they are all
 * that tells two groups apart. A search returns every group that fits, so no caller has to guess.
 * Read next: name-keys.ts, for people's names; reports/formats/moodle-rows.ts.
 */
import {plainKey} from './name-keys';

/** 'Team 1.2' and 'team1-2' have one key. 'Team 2.1' and 'Team 12' each have another. */
export function groupKey(name: string): string {
  const spaced = plainKey(name).replace(/['’`]/g, '').replace(/[\s,._()-]+/g, ' ');
  return spaced.replace(/(?<!\d) | (?!\d)/g, '');
}

/** Returns the names that a typed word may mean. The exact spelling decides if a group has it. */
export function findGroupNames(word: string, names: readonly string[]): readonly string[] {
  return findBySpellings(word, names, name => [name]);
}

/**
 * Returns the names that Moodle may have written as this part of a folder's name. It writes both
 * 'Tue 10:00' and 'Tue 1000' as 'Tue 1000', so that word fits both.
 */
export function findGroupNamesOfFolder(word: string, names: readonly string[]): readonly string[] {
  return findBySpellings(word, names, listSpellings);
}

function findBySpellings(
  word: string, names: readonly string[], listExact: (name: string) => readonly string[],
): readonly string[] {
  const distinct = [...new Set(names)];
  const isExact = (spelling: string): boolean => spelling.normalize() === word.normalize();
  const exact = distinct.filter(name => listExact(name).some(isExact));
  if (exact.length > 0) return exact;
  const key = groupKey(word);
  return key === '' ? [] : distinct.filter(name => listSpellings(name).map(groupKey).includes(key));
}

/** Moodle escapes a group's name for HTML, and then drops what no file name may hold. */
export function listSpellings(name: string): readonly string[] {
  const escaped = name.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
  const withQuotes = escaped.replaceAll('"', '&quot;').replaceAll('\'', '&#039;');
  const folders = [name, escaped, withQuotes]
    .map(spelling => spelling.replaceAll('_', ' ').replace(/[&<>"`|':\\/]/g, ''));
  return [name, ...folders];
}
