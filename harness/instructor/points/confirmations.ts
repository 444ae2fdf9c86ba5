/**
 * Lets staff settle a doubt that has turned out to be harmless, and so has no cause to remove.
 *
 * Such a doubt has a code, which `course confirm` puts into a comment. A code also counts in the
 * reason of an adjustment.
 * Promises: pure. The code changes with the doubt's identity, and never with its wording.
 * Read next: reports/matters.ts; reports/html/flags.ts.
 */
import crypto from 'node:crypto';
import type {Person} from '../people/register';
import type {ClassGrades} from './class-grades';
import type {Grade} from './grade';

export type StaffTexts = Pick<Grade, 'adjustments'> & {comments?: readonly {text: string}[]};

/** A doubt's identity. It has no name of a row, because that changes with later labs. */
export interface Doubt {
  readonly kind: string;
  /** A doubt about the whole class has none. */
  readonly people?: readonly string[];
  readonly lab?: number | undefined;
  readonly facts: readonly unknown[];
  /** Version 0.9.0 hashed this. The default is the kind and the facts, with or without the lab. */
  readonly former?: readonly unknown[];
}

export const HOW_TO_CONFIRM = 'course confirm CODE';

const CONFIRMATION = /^checked [0-9a-f]{6}$\n*/gm;

/** Only a course has a command that confirms a doubt. */
export function canConfirm({journal}: Pick<ClassGrades, 'journal'>): boolean {
  return journal?.runs.some(({isClassList}) => isClassList) === true;
}

/** Ends a remedy with words such as '; otherwise run course confirm CODE', but only in a course. */
export function adviseConfirming(condition: string, grades: ClassGrades): string {
  return canConfirm(grades) ? `; ${condition} run ${HOW_TO_CONFIRM}` : '';
}

export function confirmationText(code: string): string {
  return `checked ${code}`;
}

/** Returns the codes in a text that only confirms doubts. Any other text has none. */
export function listConfirmedCodes(text: string): readonly string[] {
  if (withoutConfirmations(text) !== '') return [];
  return [...new Set(text.match(/\b[0-9a-f]{6}\b/g))];
}

/** Removes the lines that only confirm a doubt. They are no mark, and tell a student nothing. */
export function withoutConfirmations(text: string): string {
  return text.replace(CONFIRMATION, '').trimEnd();
}

/** Returns the code of a doubt, or undefined once the texts of any holder confirm it. */
export function doubtCode(doubt: Doubt, holders: readonly StaffTexts[]): string | undefined {
  const {kind, people = [], lab, facts, former} = doubt;
  const code = hashCode([kind, people.toSorted(), lab, facts]);
  const formerFacts = former ? [former] : [[kind, ...facts], [kind, lab, ...facts]];
  const codes = [code, ...formerFacts.map(hashCode)];
  return holders.some(holder => codes.some(one => hasConfirmed(holder, one))) ? undefined : code;
}

function hashCode(values: readonly unknown[]): string {
  return crypto.createHash('sha256').update(JSON.stringify(values)).digest('hex').slice(0, 6);
}

/** Any student may hold a confirmation, and may have left since. */
export function listHolders({grades, people, entries}: ClassGrades): readonly StaffTexts[] {
  return [...grades, {comments: [...people.removed].flatMap(person => entries.standing(person))}];
}

export function hasConfirmed({adjustments = [], comments = []}: StaffTexts, code: string): boolean {
  const texts = [...adjustments.map(({reason}) => reason), ...comments.map(({text}) => text)];
  return texts.some(text => text.includes(code));
}

/** A student whom no list knows goes by the name of their first submission. */
export function identifyPeople(team: readonly Person[], {people}: ClassGrades): readonly string[] {
  return team.map(person => person.student?.id ?? person.student?.email ??
    people.everybody.get(person)?.at(-1) ?? '');
}
