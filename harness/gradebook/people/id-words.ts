/**
 * Proposes the student whose whole id is a word of a submission's name, as in 'KimLee-20260001'.
 *
 * Promises: pure. The match is only a suggestion. A name that points to two students gets none.
 * Read next: sightings.ts, which asks last; points/unsure-matches.ts, which lists the suggestions.
 */
import type {Student} from '../../grade/model/grade';
import {readDay} from '../model/calendar-days';
import {GROUP_SIGN} from './class-lookup';
import type {ClassMatch} from './class-lookup';
import type {Ranks, StudentIndex} from './student-index';

/** 'hand-in 1' is not from the student whose id is 1. */
const ID_LENGTH_MIN = 4;
/** An id or a full name may consist of several words, such as 'ab-1234'. */
const PHRASE_WORDS_MAX = 5;
const TERM_MS = 183 * 24 * 60 * 60_000;
const DAY_MS = 24 * 60 * 60_000;

const WORD = /[\p{L}\p{N}\p{M}]+/gu;
const DATE = /20\d\d[-._]\d\d?[-._]\d\d?|\d\d?[-.]\d\d?[-.]20\d\d/;
const TIME = /(?:[ T_-]|[ _-]at[ _-])\d{4}(?:\d\d)?(?!\d)/;
const COMPACT_DATE_AND_TIME = new RegExp(`(?<!\\d)(\\d{8})${TIME.source}`, 'gi');
const LAB = /lab[ _-]?\d\d?/;
const COPY_NUMBER = /\(\d\d?\)/;
const NOBODYS_NUMBERS = new RegExp(`${COPY_NUMBER.source}|(?<![\\p{L}\\p{N}])` +
  `(?:${LAB.source}|(?:${DATE.source})(?:${TIME.source})?)(?![\\p{L}\\p{N}])`, 'giu');
const OTHER_NAMES: Ranks = [['account'], ['joined name']];

/** A name of one word is an id as a whole, or has none. */
export function mayHaveIdWord(submission: string): boolean {
  return listPhrases(submission).some(phrase =>
    phrase.length >= ID_LENGTH_MIN && phrase !== submission);
}

/**
 * @param lists has all versions of the class list, the newest first.
 * @param gradedAt is in ISO 8601. It tells which numbers may be dates.
 */
export function findByIdWord(
  lists: readonly StudentIndex<Student>[], submission: string, gradedAt: string,
): ClassMatch | undefined {
  const name = submission.replaceAll(COMPACT_DATE_AND_TIME,
    (both, day: string) => (mayBeDate(day, gradedAt) ? day : both));
  if (hasNumbersOfGroup(name)) return undefined;
  const phrases = listPhrases(name);
  for (const list of lists) {
    const byName = phrases.map(phrase => list.find(phrase, OTHER_NAMES));
    const byId = phrases.map(phrase => list.find(phrase, [['id']]));
    const [owner] = phrases.flatMap((phrase, position) => byId[position]!.filter(student =>
      phrase.length >= ID_LENGTH_MIN &&
      (!mayBeDate(phrase, gradedAt) || byName.flat().includes(student))));
    if (owner === undefined) continue;
    // An id that is too weak to propose its student may still be a partner's.
    const isAlone = byId.flat().every(student => student === owner) &&
      byName.every(named => named.length === 0 || named.includes(owner));
    return isAlone ? {students: [owner], isSuggested: true, isByIdWord: true} : undefined;
  }
  return undefined;
}

/** '20260003+20260044' is a pair's, even if the class list lacks one of them. */
function hasNumbersOfGroup(submission: string): boolean {
  const members = submission.replaceAll(NOBODYS_NUMBERS, '').split(GROUP_SIGN);
  return members.filter(member => /\d/.test(member)).length > 1;
}

/** Lists the words and the runs of words, apart from dates, labs and the number of a copy. */
function listPhrases(submission: string): readonly string[] {
  return submission.split(NOBODYS_NUMBERS).flatMap(part => {
    const words = [...part.matchAll(WORD)];
    return words.flatMap((first, position) => words.slice(position, position + PHRASE_WORDS_MAX)
      .map(last => part.slice(first.index, last.index + last[0].length)));
  });
}

/** '2026' and '20261017' are dates near the day of the grading, and may be ids at other times. */
function mayBeDate(word: string, gradedAt: string): boolean {
  const [, year, month, day] = /^(\d{4})(?:(\d\d)(\d\d))?$/.exec(word) ?? [];
  if (year === undefined) return false;
  const gradedMs = Date.parse(gradedAt);
  const gradedYear = new Date(gradedMs).getUTCFullYear();
  if (month === undefined) return Math.abs(gradedYear - Number(year)) <= 1;
  const date = `${year}-${month}-${day}`;
  if (readDay(date)['day first'] === undefined) return false;
  return Date.parse(date) >= gradedMs - TERM_MS && Date.parse(date) <= gradedMs + DAY_MS;
}
