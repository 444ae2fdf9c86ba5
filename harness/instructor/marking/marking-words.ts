/**
 * Names entries, and quotes their values, for messages of one line.
 */
import type {Content} from '../journal/edits';
import {oneLine} from '../model/plain-text';
import {studentLabel} from '../people/student-label';
import type {ClassGrades} from '../points/class-grades';
import {RUBRIC} from '../points/entries';
import type {Address, Entry, Side, Subject} from '../points/entries';

const QUOTE_LENGTH_MAX = 60;

export const KIND_WORDS: Readonly<Record<Address['kind'], string>> =
  {comment: 'comment', adjustment: 'adjustment', column: 'mark', item: 'item', use: 'rubric item'};

export function describeSubject({people}: ClassGrades, subject: Subject): string {
  if (subject === RUBRIC) return RUBRIC;
  if (typeof subject === 'string') return `the mistake ${oneLine(subject)}`;
  return oneLine(studentLabel(subject, people.standingOf(subject)?.names ?? []));
}

/** Returns a text such as 'Code review for Ada Lovelace (s17)'. */
export function describeEntry(grades: ClassGrades, address: Address): string {
  const {subject, lab, kind, column: name} = address;
  const column = name === undefined ? {lab, title: KIND_WORDS[kind]}
    : grades.run.policy.columns?.[name];
  const owner = column?.lab === undefined ? '' : `lab ${column.lab}'s `;
  const title = `${owner}${column?.title ?? name}`;
  return `${oneLine(title)} for ${describeSubject(grades, subject)}`;
}

/** Returns a text such as 'Code review for Ada Lovelace (s17): 4'. */
export function describeMark(grades: ClassGrades, mark: Address & Content): string {
  return `${describeEntry(grades, mark)}: ${quoteValue(mark)}`;
}

/** Returns a text such as '4', '"Well done"' or '-1 ("No tests")'. */
export function quoteValue({text, points}: Content, lengthMax = QUOTE_LENGTH_MAX): string {
  if (text === '') return String(points ?? 'nothing');
  const quote = `"${oneLine(text, lengthMax)}"`;
  return points === undefined ? quote : `${points} (${quote})`;
}

/** Returns a text such as '4 by Kim'. */
export function quoteSide(side: Side, lengthMax = QUOTE_LENGTH_MAX): string {
  if (side.isRemoved) return `blank (emptied by ${nameMarker(side)})`;
  return `${quoteValue(side, lengthMax)} by ${nameMarker(side)}`;
}

export function describeDispute(grades: ClassGrades, entry: Entry): string {
  const rivals = entry.rivals.map(side => quoteSide(side)).join(' or ');
  return `${describeEntry(grades, entry)} is ${quoteSide(entry)} and not ${rivals}`;
}

export function nameMarker({act}: Pick<Side, 'act'>): string {
  return oneLine(act.by ?? 'somebody');
}
