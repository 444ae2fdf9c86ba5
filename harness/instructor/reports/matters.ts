/**
 * Words the matters that staff should settle before they upload.
 *
 * Read next: formats/report-maker.ts; commands/course-matters.ts, which collects them.
 */
import {countOf} from '../../report/markup';
import {nameList} from '../people/name-list';
import type {Matter, MatterGist} from './formats/report-maker';

/** The words after the count in a headline: ['submission is late', 'submissions are late']. */
export type CountedWords = readonly [singular: string, plural: string];

/** One of the things that a matter lists. */
export interface MatterItem {
  /** The default is the submission's name. */
  readonly shown?: string;
  readonly submission?: string | undefined;
  /** The default is all labs. */
  readonly labs?: readonly number[];
}

/** The remedy of a matter whose text already says what to do. */
export const IN_TEXT = undefined;

export function summarizeItems(
  items: readonly MatterItem[], words: CountedWords,
): Omit<MatterGist, 'remedy'> {
  const submissions = [...new Set(items.flatMap(({submission}) => submission ?? []))];
  const labs = [...new Set(items.flatMap(item => item.labs ?? []))].sort((a, b) => a - b);
  const isOfLabs = items.every(item => item.labs !== undefined) && labs.length > 0;
  return {
    headline: countOf(listShown(items).length, ...words),
    ...isOfLabs ? {labs} : {},
    ...submissions.length === 0 ? {} : {submissions: submissions.map(name => [name])},
  };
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
