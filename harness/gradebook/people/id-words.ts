/**
 * Proposes the student whose whole id is a word of a submission's name, as in 'KimLee-20260001'.
 *
 * Promises: pure. The match is only a suggestion. A name that points to two students gets none.
 * Read next: sightings.ts, which asks last; points/unsure-matches.ts, which lists the suggestions.
 */
import type {Student} from '../../grade/model/grade';
import {readDay} from '../model/calendar-days';
import type {ClassMatch} from './class-lookup';
import type {Ranks, StudentIndex} from './student-index';

/** 'hand-in (1)' is not from the student whose id is 1. */
const ID_LENGTH_MIN = 4;
/** An id or a full name may consist of several words, such as 'ab-1234'. */
const PHRASE_WORDS_MAX = 5;
const TERM_MS = 183 * 24 * 60 * 60_000;
const DAY_MS = 24 * 60 * 60_000;

const WORD = /[\p{L}\p{N}\p{M}]+/gu;
const DATE = /(?:20\d\d[-._]\d\d?[-._]\d\d?|\d\d?[-.]\d\d?[-.]20\d\d)(?:[ T_-]\d{4}(?:\d\d)?)?/;
const LAB = /lab[ _-]?\d\d?/;
const DATES_AND_LABS =
  new RegExp(`(?<![\\p{L}\\p{N}])(?:${LAB.source}|${DATE.source})(?![\\p{L}\\p{N}])`, 'giu');
const OTHER_NAMES: Ranks = [['account'], ['joined name']];

/** A name of one word is an id as a whole, or has none. */
export function mayHaveIdWord(submission: string): boolean {
  return listPhrases(submission).some(phrase => phrase !== submission);
}

/**
 * @param lists has all versions of the class list, the newest first.
 * @param gradedAt is in ISO 8601. It tells which numbers may be dates.
 */
export function findByIdWord(
  lists: readonly StudentIndex<Student>[], submission: string, gradedAt: string,
): ClassMatch | undefined {
  const phrases = listPhrases(submission);
  for (const list of lists) {
    const namedByPhrase = phrases.map(phrase => list.find(phrase, OTHER_NAMES))
      .filter(named => named.length > 0);
    const owners = new Set(phrases.flatMap(phrase => list.find(phrase, [['id']])
      .filter(student => !mayBeDate(phrase, gradedAt) || namedByPhrase.flat().includes(student))));
    const [owner] = owners;
    if (owner === undefined) continue;
    const isAlone = owners.size === 1 && namedByPhrase.every(named => named.includes(owner));
    return isAlone ? {students: [owner], isSuggested: true} : undefined;
  }
  return undefined;
}

/** Lists the words and the runs of words that are long enough, apart from dates and labs. */
function listPhrases(submission: string): readonly string[] {
  return submission.split(DATES_AND_LABS).flatMap(part => {
    const words = [...part.matchAll(WORD)];
    return words.flatMap((first, position) => words.slice(position, position + PHRASE_WORDS_MAX)
      .map(last => part.slice(first.index, last.index + last[0].length)));
  }).filter(phrase => phrase.length >= ID_LENGTH_MIN);
}

/** '2026' and '20261017' are dates in the term of the grading, and may be ids at other times. */
function mayBeDate(word: string, gradedAt: string): boolean {
  const [, year, month, day] = /^(\d{4})(?:(\d\d)(\d\d))?$/.exec(word) ?? [];
  if (year === undefined) return false;
  const gradedMs = Date.parse(gradedAt);
  const termBeganMs = gradedMs - TERM_MS;
  if (month === undefined) {
    return [termBeganMs, gradedMs].some(ms => new Date(ms).getUTCFullYear() === Number(year));
  }
  const date = `${year}-${month}-${day}`;
  if (readDay(date)['day first'] === undefined) return false;
  return Date.parse(date) >= termBeganMs && Date.parse(date) <= gradedMs + DAY_MS;
}
