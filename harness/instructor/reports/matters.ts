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

export function summarizeItems(items: readonly MatterItem[], words: CountedWords): MatterGist {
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
  what: string, items: readonly MatterItem[], words: CountedWords,
): readonly Matter[] {
  if (items.length === 0) return [];
  return [{text: `${what}: ${nameList(listShown(items))}`, ...summarizeItems(items, words)}];
}

/** Makes one matter of several notes. @param subject ends the headline, as in 'students.csv'. */
export function joinedMatter(notes: readonly string[], subject: string): readonly Matter[] {
  if (notes.length === 0) return [];
  const sentences = notes.map((note, position) =>
    (position === notes.length - 1 || note.endsWith('.') ? note : `${note}.`));
  const headline = `${countOf(notes.length, 'warning')} about ${subject}`;
  return [{text: sentences.join(' '), headline}];
}

export function withRemedy(matters: readonly Matter[], remedy: string): readonly Matter[] {
  return matters.map(matter => ({...matter, remedy}));
}

export function matterTexts(matters: readonly Matter[]): readonly string[] {
  return matters.map(({text}) => text);
}

function listShown(items: readonly MatterItem[]): readonly string[] {
  return [...new Set(items.map(({shown, submission = ''}) => shown ?? submission))];
}
