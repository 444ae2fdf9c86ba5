/**
 * Knows the site's words, and guesses which of them a typo or a word's beginning stands for.
 *
 * Read next: query.ts.
 */
import SearchableMap from 'minisearch/SearchableMap';
import {spellWord} from './words';
import type {Spelled, Word} from './words';

const PREFIX_LENGTH_MIN = 2;
const ONE_TYPO_LENGTH_MIN = 4;
/** A short word with another first letter is usually another word, such as "gRPC" or "KRaft". */
const FIRST_LETTER_TYPO_LENGTH_MIN = 6;
const TWO_TYPOS_LENGTH_MIN = 8;
/** The page names every guess, so there are only a few. */
const GUESSES_MAX = 3;
/** "3PC" and "CRDT" have nothing to do with the words that they resemble. */
const NUMBER_OR_ACRONYM = /\p{N}|^\p{Lu}{2,4}s?$/u;

export class Vocabulary {
  private readonly countsBySpelling = new SearchableMap<number>();
  private readonly stems = new Set<string>();

  learn({spelling, stem, pair}: Word): void {
    this.countsBySpelling.update(spelling, (count = 0) => count + 1);
    this.stems.add(stem);
    if (pair !== undefined) this.stems.add(pair.stem);
  }

  hasStem(stem: string): boolean {
    return this.stems.has(stem);
  }

  hasSpelling(spelling: string): boolean {
    return this.countsBySpelling.has(spelling);
  }

  /** Gives the other words that the visitor may have meant, the most common one first. */
  guess(typed: string, {isUnfinished}: {readonly isUnfinished: boolean}): readonly Spelled[] {
    const {spelling, stem} = spellWord(typed);
    if (this.hasSpelling(spelling) || NUMBER_OR_ACRONYM.test(typed)) return [];
    const isKnown = this.hasStem(stem);
    if (isKnown && !isUnfinished) return [];
    let spellings = this.complete(spelling);
    if (!isKnown && spellings.length === 0) spellings = this.correctTypos(spelling);
    const count = (word: string): number => this.countsBySpelling.get(word)!;
    spellings.sort((one, other) => count(other) - count(one));
    const guessesByStem = new Map<string, Spelled>();
    for (const guess of spellings.map(spellWord)) {
      if (!guessesByStem.has(guess.stem)) guessesByStem.set(guess.stem, guess);
    }
    return [...guessesByStem.values()].slice(0, GUESSES_MAX);
  }

  private complete(prefix: string): string[] {
    if (prefix.length < PREFIX_LENGTH_MIN) return [];
    return [...this.countsBySpelling.atPrefix(prefix).keys()];
  }

  /** Gives the nearest words. Two swapped letters count as one typo. */
  private correctTypos(typed: string): string[] {
    if (typed.length < ONE_TYPO_LENGTH_MIN) return [];
    const near = [...this.countsBySpelling.fuzzyGet(typed, 2)];
    const startsWell = (spelling: string): boolean =>
      spelling[0] === typed[0] || spelling.length >= FIRST_LETTER_TYPO_LENGTH_MIN;
    const nearest = near.filter(([spelling, [, distance]]) =>
      (distance === 1 && startsWell(spelling)) || sortLetters(spelling) === sortLetters(typed));
    const allowsTwo = nearest.length === 0 && typed.length >= TWO_TYPOS_LENGTH_MIN;
    return (allowsTwo ? near : nearest).map(([spelling]) => spelling);
  }
}

function sortLetters(word: string): string {
  return [...word].sort().join('');
}
