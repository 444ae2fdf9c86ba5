/**
 * Turns what a visitor has typed into the terms to look for.
 *
 * Read next: words.ts; vocabulary.ts; synonyms.ts; passage-index.ts.
 */
import type {Mention, Synonyms} from './synonyms';
import type {Vocabulary} from './vocabulary';
import {listCamelCaseNames, listWords} from './words';
import type {Spelled, Word} from './words';

/** These words say nothing about a question's subject. */
const FILLERS = new Set(`a about an and are aren around as at be between but by can could did didn
  do does doesn don for from get gets handle handled handles happen happens has have how i if in is
  isn it its me mean means my of on or s should so than that the their then there they this to
  versus vs was we what when where which who why will with work works would you your`.split(/\s+/));
/** Every page is about Raft, so this word counts only if it is the only one. */
const SITE_SUBJECT = 'raft';
const WORDS_MAX = 24;
const GUESS_WEIGHT = 0.7;
/** A word that names an idea counts less than the idea, so that a rare synonym does not decide. */
const WORDING_WEIGHT = 0.5;
const UNBROKEN_TEXT = /[\p{L}\p{N}]+/gu;

export interface Term {
  readonly typed: string;
  /** A passage has the term if it has any of these stems. */
  readonly weightsByStem: ReadonlyMap<string, number>;
}

/** The search has used other words for a typo, a word's beginning or a synonym. */
export interface Substitution {
  readonly typed: string;
  readonly used: readonly string[];
}

export interface Query {
  readonly terms: readonly Term[];
  /** These are the stems of joined neighbours and of whole names. They add to a score. */
  readonly phrases: readonly string[];
  readonly substitutions: readonly Substitution[];
}

interface QueryWord extends Word {
  readonly typed: string;
  /** The site has the word under these stems. */
  readonly knownStems: readonly string[];
  readonly guesses: readonly Spelled[];
}

export function readQuery(typed: string, vocabulary: Vocabulary, synonyms: Synonyms): Query {
  const text = typed.replace(UNBROKEN_TEXT, name => keepUnknownNameWhole(name, vocabulary));
  const all = lookUpWords(text, vocabulary);
  const telling = all.filter(word => !isFiller(word));
  const specific = telling.filter(({spelling}) => spelling !== SITE_SUBJECT);
  const words = [specific, telling].find(chosen => chosen.length > 0) ?? all;
  const corrected = all.map(word => word.knownStems.length > 0 ? word : applyBestGuess(word));
  const mentions = synonyms.findMentions(corrected);
  const pairs = words.filter(word => words.includes(all[all.indexOf(word) + 1]!))
    .flatMap(({pair}) => pair ?? []);
  const phrases = [...pairs, ...listCamelCaseNames(text)].map(({stem}) => stem);
  return {
    terms: words.map(word => makeTerm(word, mentions)),
    phrases: [...new Set(phrases)],
    substitutions: listSubstitutions(text, words, mentions),
  };
}

export function isFiller({spelling}: Word): boolean {
  return FILLERS.has(spelling);
}

/** A name in lower case is not split, so "MongoDB" does not find the "DB" of "CockroachDB". */
function keepUnknownNameWhole(name: string, vocabulary: Vocabulary): string {
  const parts = listWords(name);
  const areWords = parts.every(({stem}) => stem.length > 1 && vocabulary.hasStem(stem));
  return parts.length === 1 || areWords ? name : name.toLowerCase();
}

function lookUpWords(text: string, vocabulary: Vocabulary): readonly QueryWord[] {
  const words = listWords(text).slice(0, WORDS_MAX);
  return words.map((word, position) => {
    const typed = text.slice(word.start, word.end);
    const knownStems: string[] = [];
    // Each half of "heart beat" is also found in "heartbeat".
    for (const pair of [words[position - 1]?.pair, word.pair]) {
      if (pair !== undefined && vocabulary.hasSpelling(pair.spelling)) knownStems.push(pair.stem);
    }
    const isHalf = knownStems.length > 0;
    const guesses = isHalf ? [] : vocabulary.guess(typed, {isUnfinished: word.end === text.length});
    if (vocabulary.hasStem(word.stem)) knownStems.push(word.stem);
    return {...word, typed, knownStems, guesses};
  });
}

function applyBestGuess(word: QueryWord): Word {
  return {...word, ...word.guesses[0]};
}

function makeTerm(word: QueryWord, mentions: readonly Mention[]): Term {
  const ideas = mentions.filter(mention => covers(mention, word));
  const weight = ideas.length > 0 ? WORDING_WEIGHT : 1;
  const weightsByStem = new Map<string, number>();
  for (const {stem} of word.guesses) weightsByStem.set(stem, weight * GUESS_WEIGHT);
  for (const stem of word.knownStems) weightsByStem.set(stem, weight);
  for (const {stem} of ideas) weightsByStem.set(stem, 1);
  return {typed: word.typed, weightsByStem};
}

function listSubstitutions(
  text: string, words: readonly QueryWord[], mentions: readonly Mention[],
): readonly Substitution[] {
  const usedByTyped = new Map<string, readonly string[]>();
  for (const {typed, guesses} of words) {
    if (guesses.length > 0) usedByTyped.set(typed, guesses.map(guess => guess.spelling));
  }
  for (const mention of mentions) {
    const isPart = mentions.some(other => other !== mention && covers(other, mention));
    if (isPart || !mention.isSynonym) continue;
    const typed = text.slice(mention.start, mention.end);
    usedByTyped.set(typed, [...usedByTyped.get(typed) ?? [], mention.title]);
  }
  return [...usedByTyped].map(([typed, used]) => ({typed, used: [...new Set(used)]}));
}

function covers(mention: Mention, part: Mention | Word): boolean {
  return mention.start <= part.start && part.end <= mention.end;
}
