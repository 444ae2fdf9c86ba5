/**
 * Lets staff settle a doubt that has no cause to remove, and says which doubts they have settled.
 *
 * A doubt has a code, and `course confirm` records the doubt in an act. A code that an earlier kit
 * stored in a comment or a reason settles it too, but is no fact that points could rest on.
 * Promises: pure. The code changes with the doubt's identity, and never with its wording.
 * Read next: reports/items/make.ts; commands/course/course-confirm.ts.
 */
import crypto from 'node:crypto';
import type {ActLine, ConfirmedItem} from '../journal/acts';
import type {Grade} from '../../grade/model/grade';
import {areSamePeople} from '../people/declared-teams';
import {referToPerson} from '../people/find-student';
import type {People} from '../people/people';
import type {Person} from '../people/register';
import type {ClassGrades} from './class-grades';
import type {StaffEntries} from './marks/staff-entries';

type StaffTexts = Pick<Grade, 'adjustments'> & {comments?: readonly {text: string}[]};

/** A doubt's identity. It has no name of a grade, because that changes with later labs. */
export interface Doubt {
  /** The journal stores it, and `history` shows it. */
  readonly kind: string;
  /** A doubt about the whole class has none. */
  readonly people?: readonly Person[];
  /** A doubt without `people` is recorded for these students, but holds for anybody. */
  readonly concerns?: readonly Person[];
  readonly lab?: number | undefined;
  /** These are data, such as checksums and times, and never a sentence. */
  readonly facts: readonly unknown[];
  /** Earlier versions made their codes from these lists. */
  readonly former?: readonly (readonly unknown[])[];
}

/** An open doubt, as an item carries it. */
export interface Confirmable {
  readonly code: string;
  /** `course confirm` records these. */
  readonly confirms: readonly ConfirmedItem[];
}

/** An item of an act that stands, with the students whom it names today. */
export interface Confirmation extends ConfirmedItem {
  readonly people: readonly Person[];
  readonly act: ActLine;
}

interface Settled {
  readonly itemsByKey: ReadonlyMap<string, readonly ConfirmedItem[]>;
  readonly storedWords: ReadonlySet<string>;
  /** The stored words in all comments and reasons of the class. */
  readonly text: string;
}

export const HOW_TO_CONFIRM = 'course confirm CODE';

/** Before schema 12, `course confirm` wrote such a line into a comment. */
const CONFIRMATION = /^checked [0-9a-f]{6}$\n*/gm;
/** A code counts anywhere in such a word. */
const HEX_WORD = /[0-9a-f]{6,}/g;
/** From this schema on, a code in a text confirms nothing. */
const PLAIN_TEXT_SCHEMA = 13;
const CODE_LENGTH = 6;
const FACTS_LENGTH = 16;

const settledByGrades = new WeakMap<ClassGrades, Settled>();

/** @param acts are those that were not undone. The result has their order. */
export function listConfirmed(
  kind: string, acts: readonly ActLine[], people: People,
): readonly Confirmation[] {
  return acts.flatMap(act => (act.type === 'confirm' ? act.items : [])
    .filter(item => item.kind === kind)
    .map(item => ({...item, act, people: findNamed(item, people)})));
}

/** Only a course has a command that confirms a doubt. */
export function canConfirm({journal}: Pick<ClassGrades, 'journal'>): boolean {
  return journal?.runs.some(({isClassList}) => isClassList) === true;
}

export function mayConfirmByText({schema}: ActLine): boolean {
  return schema < PLAIN_TEXT_SCHEMA;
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

/**
 * Returns undefined once an act or a stored code has settled the doubt.
 *
 * @param holders limit the texts in which the codes of version 0.9.0 count, as they had no people.
 */
export function findOpen(
  doubt: Doubt, grades: ClassGrades, holders?: readonly StaffTexts[],
): Confirmable | undefined {
  const {kind, people = [], lab, facts, former = []} = doubt;
  const code = makeCode(doubt, grades.people);
  const item = toItem(doubt, grades.people);
  const {itemsByKey, storedWords, text} = findSettled(grades);
  const isRecorded = itemsByKey.get(keyOf(item))?.some(stored =>
    people.length === 0 || areSamePeople(findNamed(stored, grades.people), [...new Set(people)]));
  if (isRecorded === true || text.includes(code)) return undefined;
  const formerText = holders === undefined ? text : joinStoredWords(holders, storedWords);
  // Some doubts had no lab before schema 12.
  const usual = [[kind, ...facts], [kind, lab, ...facts], [kind, [], undefined, facts]];
  const isFormer = formerText !== '' &&
    [...usual, ...former].some(values => formerText.includes(hashCode(values)));
  return isFormer ? undefined : {code, confirms: [item]};
}

export function makeCode({kind, people = [], lab, facts}: Doubt, everybody: People): string {
  // A student whom no list knows goes by the name of their first submission.
  const ids = people.map(person => person.student?.id ?? person.student?.email ??
    everybody.namesOf(person).at(-1) ?? '');
  return hashCode([kind, ids.sort(), lab, facts]);
}

/** Says whether staff have settled a doubt that was open when a file took note of it. */
export function isSettled({code, confirms}: Confirmable, grades: ClassGrades): boolean {
  const {itemsByKey, text} = findSettled(grades);
  const {people} = grades;
  const isRecorded = (item: ConfirmedItem): boolean => (itemsByKey.get(keyOf(item)) ?? [])
    .some(stored => areSamePeople(findNamed(stored, people), findNamed(item, people)));
  return text.includes(code) || confirms.length > 0 && confirms.every(isRecorded);
}

/** Returns what an act stores of a doubt. */
export function toItem(doubt: Doubt, everybody: People): ConfirmedItem {
  const {kind, lab, people = [], concerns = [], facts} = doubt;
  const who = [...new Set([...people, ...concerns])]
    .map(person => referToPerson(person, everybody, lab));
  return {kind, ...lab !== undefined && {lab}, who, facts: hashFacts(facts)};
}

export function hashFacts(facts: readonly unknown[]): string {
  return crypto.hash('sha256', JSON.stringify(facts)).slice(0, FACTS_LENGTH);
}

function hashCode(values: readonly unknown[]): string {
  return hashFacts(values).slice(0, CODE_LENGTH);
}

function findNamed({who}: ConfirmedItem, people: People): readonly Person[] {
  return [...new Set(who.flatMap(reference => people.find(reference)))];
}

function keyOf({kind, lab, facts}: ConfirmedItem): string {
  return `${kind} ${lab} ${facts}`;
}

function findSettled(classGrades: ClassGrades): Settled {
  const known = settledByGrades.get(classGrades);
  if (known !== undefined) return known;
  const {acts, grades, people, entries} = classGrades;
  const items = acts.flatMap(act => (act.type === 'confirm' ? act.items : []));
  // A student whose text has a code may have left since.
  const ofLeavers = {comments: [...people.removed].flatMap(person => entries.standing(person))};
  const storedWords = findStoredWords(entries);
  const text = joinStoredWords([...grades, ofLeavers], storedWords);
  const settled = {itemsByKey: Map.groupBy(items, keyOf), storedWords, text};
  settledByGrades.set(classGrades, settled);
  return settled;
}

/** Finds the words that may be codes from an earlier kit. They outlast an edit of their text. */
function findStoredWords(entries: StaffEntries): ReadonlySet<string> {
  const standing = entries.subjects.flatMap(subject => entries.standing(subject));
  return new Set(standing.flatMap(({text, history}) => history
    .slice(history.findLastIndex(({isRemoved}) => isRemoved) + 1)
    .filter(({act}) => mayConfirmByText(act))
    .flatMap(version => version.text.match(HEX_WORD) ?? [])
    .filter(word => text.includes(word))));
}

function joinStoredWords(holders: readonly StaffTexts[], storedWords: ReadonlySet<string>): string {
  if (storedWords.size === 0) return '';
  const texts = holders.flatMap(({adjustments = [], comments = []}) =>
    [...adjustments.map(({reason}) => reason), ...comments.map(({text}) => text)]);
  return texts.flatMap(text => text.match(HEX_WORD) ?? [])
    .filter(word => storedWords.has(word)).join('\n');
}
