/**
 * Names entries, and quotes their values, for messages of one line.
 */
import type {Content} from '../journal/edits';
import {oneLine} from '../model/plain-text';
import {studentLabel} from '../people/student-label';
import type {ClassGrades} from '../points/class-grades';
import {RUBRIC} from '../points/marks/entries';
import type {Address, Entry, Side, Subject} from '../points/marks/entries';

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
  return `${nameCell(grades, address)} for ${describeSubject(grades, address.subject)}`;
}

function nameCell({run}: ClassGrades, {lab, kind, column: name}: Address): string {
  const column = name === undefined ? {lab, title: KIND_WORDS[kind]} : run.policy.columns?.[name];
  const owner = column?.lab === undefined ? '' : `lab ${column.lab}'s `;
  return oneLine(`${owner}${column?.title ?? name}`);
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
  return `${describeEntry(grades, entry)} is ${quoteSides(entry)}`;
}

/** Returns a dispute without its student, such as 'Code review is 4 by Kim and not 3 by Lou'. */
export function describeSides(grades: ClassGrades, entry: Entry): string {
  return `${nameCell(grades, entry)} is ${quoteSides(entry)}`;
}

function quoteSides(entry: Entry): string {
  return `${quoteSide(entry)} and not ${entry.rivals.map(side => quoteSide(side)).join(' or ')}`;
}

export function nameMarker({act}: Pick<Side, 'act'>): string {
  return oneLine(act.by ?? 'somebody');
}
