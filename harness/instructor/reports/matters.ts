/**
 * Words the matters that staff should settle before they upload.
 *
 * Read next: formats/report-maker.ts; commands/course-matters.ts, which collects them.
 */
import {countOf} from '../../report/markup';
import {nameList} from '../people/name-list';
import type {ClassGrades} from '../points/class-grades';
import {canConfirm, classDoubtCode, HOW_TO_CONFIRM} from '../points/confirmations';
import type {Grade} from '../points/grade';
import type {CodedItem, Matter, MatterGist} from './formats/report-maker';

/** The words after the count in a headline: ['submission is late', 'submissions are late']. */
export type CountedWords = readonly [singular: string, plural: string];

/** One of the things that a matter lists. */
export interface MatterItem {
  /** The default is the submission's name. An item's code follows in brackets: 'ada [4be07a]'. */
  readonly shown?: string;
  readonly submission?: string | undefined;
  /** The default is all labs. */
  readonly labs?: readonly number[];
}

/** The remedy of a matter whose text already says what to do. */
export const IN_TEXT = undefined;

/** Lists say this of a harmless matter. */
export const NO_OBSTACLE = 'puts no grade in doubt';

const ITEM_CODE = /\[([0-9a-f]{6})\]/;

export function summarizeItems(
  items: readonly MatterItem[], words: CountedWords,
): Omit<MatterGist, 'remedy'> {
  const submissions = [...new Set(items.flatMap(({submission}) => submission ?? []))];
  const labs = [...new Set(items.flatMap(item => item.labs ?? []))].sort((a, b) => a - b);
  const isOfLabs = items.every(item => item.labs !== undefined) && labs.length > 0;
  const codedItems = items.flatMap(readCode);
  return {
    headline: countOf(listShown(items).length, ...words),
    ...isOfLabs ? {labs} : {},
    ...submissions.length === 0 ? {} : {submissions: submissions.map(name => [name])},
    ...codedItems.length === 0 ? {} : {codedItems},
  };
}

function readCode({shown = '', submission, labs}: MatterItem): readonly CodedItem[] {
  const [, code] = ITEM_CODE.exec(shown) ?? [];
  return code === undefined || submission === undefined ? [] : [{code, submission, labs}];
}

/**
 * Gives a matter one code, and returns no matter once staff have confirmed it.
 *
 * @param facts decide the code, so a confirmation ends when they change.
 */
export function confirmableMatter(
  matter: Matter, facts: readonly unknown[], grades: readonly Grade[],
): readonly Matter[] {
  const code = classDoubtCode(grades, facts);
  if (code === undefined) return [];
  const fillIn = (text: string): string => text.replace(HOW_TO_CONFIRM, confirmCommand(code));
  const remedy = matter.remedy === undefined ? IN_TEXT : fillIn(matter.remedy);
  return [{...matter, text: fillIn(matter.text), remedy, code}];
}

/** Does the same, but leaves the matter as it is in results without a course. */
export function offerConfirmation(
  matter: Matter, facts: readonly unknown[], grades: ClassGrades,
): readonly Matter[] {
  return canConfirm(grades) ? confirmableMatter(matter, facts, grades.grades) : [matter];
}

/** A confirmation of these ends when their words or their submissions change. */
export function confirmableByText(
  matters: readonly Matter[], grades: ClassGrades,
): readonly Matter[] {
  return matters.flatMap(matter =>
    offerConfirmation(matter, [matter.text, matter.labs, matter.submissions], grades));
}

function confirmCommand(code: string): string {
  return HOW_TO_CONFIRM.replace('CODE', code);
}

/** Returns the command that confirms a whole matter, unless its words already have a code. */
export function findConfirmCommand(matter: Matter): string | undefined {
  const {text, remedy = '', code, codedItems} = matter;
  if (code === undefined || codedItems !== undefined) return undefined;
  if (`${text} ${remedy}`.includes(code)) return undefined;
  return confirmCommand(code);
}

/** Returns all that a list says of a matter, as one line. */
export function describeMatter(matter: Matter): string {
  const {text, remedy} = matter;
  const line = remedy === undefined ? text : `${text.replace(/\.$/, '')}. ${remedy}`;
  const command = findConfirmCommand(matter);
  return command === undefined ? line : `${line} [to accept that, run: ${command}]`;
}

export function asHarmless(matters: readonly Matter[]): readonly Matter[] {
  return matters.map(matter => ({...matter, isHarmless: true}));
}

export function asRepeated(matters: readonly Matter[]): readonly Matter[] {
  return matters.map(matter => ({...matter, isRepeated: true}));
}

/** Returns the matters that can change a grade in these labs. The default is all labs. */
export function listDoubts(
  matters: readonly Matter[], labs?: readonly number[],
): readonly Matter[] {
  const touchesLabs = (matter: Matter): boolean => labs === undefined ||
    matter.labs === undefined || matter.labs.some(lab => labs.includes(lab));
  return matters.filter(matter => matter.isHarmless !== true && touchesLabs(matter));
}

export function countDoubts(doubts: readonly Matter[]): string {
  return `${countOf(doubts.length, 'item')} can still change a grade`;
}

/** Returns no matter if there are no items. @param what is the text before their names. */
export function listingMatter(
  what: string, items: readonly MatterItem[], words: CountedWords, remedy: Matter['remedy'],
): readonly Matter[] {
  if (items.length === 0) return [];
  const text = `${what}: ${nameList(listShown(items))}`;
  return [{text, remedy, ...summarizeItems(items, words)}];
}

/** Makes one matter of several notes. @param subject ends the headline, as in 'students.csv'. */
export function joinedMatter(
  notes: readonly string[], subject: string, remedy: Matter['remedy'],
): readonly Matter[] {
  if (notes.length === 0) return [];
  const sentences = notes.map((note, position) =>
    (position === notes.length - 1 || note.endsWith('.') ? note : `${note}.`));
  const headline = `${countOf(notes.length, 'warning')} about ${subject}`;
  return [{text: sentences.join(' '), remedy, headline}];
}

export function matterTexts(matters: readonly Matter[]): readonly string[] {
  return matters.map(({text}) => text);
}

function listShown(items: readonly MatterItem[]): readonly string[] {
  return [...new Set(items.map(({shown, submission = ''}) => shown ?? submission))];
}
