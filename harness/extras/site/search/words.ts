/**
 * Cuts a text into the words that the search compares.
 *
 * "commit index", "commit-index" and "commitIndex" give the same two words. Two neighbours also
 * count as one joined word, so "commitindex" finds all three.
 * Read next: passage-index.ts.
 */
import {stemmer} from 'stemmer';

/** A section of the paper is one word: '§7', '§ 5.4.2', 'section 7', or a bare '5.3'. */
const SECTION = /(?:§ ?|[Ss]ection )\d+(?:\.\d+)*|\d+(?:\.\d+)+/u;
const SECTION_START = /^§ ?|^section (?=\d)|^(?=\d+\.\d)/;
/** The forms are '2PC', 'RPCs' and 'Index'. The ending of "leader's" or "don't" is no word. */
const PLAIN_WORD =
  /\p{L}*\p{N}[\p{L}\p{N}]*|\p{Lu}{2,}s?(?!\p{Ll})|\p{Lu}?\p{Ll}+|\p{L}+|['’](?:s|t|ll|re|ve)\b/u;
const WORD = new RegExp(`${SECTION.source}|${PLAIN_WORD.source}`, 'gu');
const NAME = /\b[A-Za-z][a-z]+(?:[A-Z][a-z]+)+\b/g;
const APOSTROPHE = /^['’]/;
const JOINING_GAP = /^[ _-]?$/;
/** The stemmer knows only regular endings. */
const BASE_FORMS = new Map(Object.entries({
  lost: 'lose', loss: 'lose', won: 'win', chose: 'choose', chosen: 'choose', sent: 'send',
  wrote: 'write', written: 'write', overwritten: 'overwrite', caught: 'catch', kept: 'keep',
  dies: 'die', died: 'die', dead: 'die', failure: 'fail', failures: 'fail', recovery: 'recover',
  added: 'add', adding: 'add', slower: 'slow', faster: 'fast', indices: 'index',
  duelling: 'duel', respond: 'response', responds: 'response',
}));

/** Most words come many times, so each is stemmed only once. */
const stemsBySpelling = new Map<string, string>();

export interface Spelled {
  /** The word is in lower case here. */
  readonly spelling: string;
  readonly stem: string;
}

export interface Word extends Spelled {
  readonly start: number;
  readonly end: number;
  /** This is the word joined with the next one, unless punctuation separates them. */
  readonly pair: Spelled | undefined;
}

export function listWords(text: string): readonly Word[] {
  const matches = [...text.matchAll(WORD)].filter(([word]) => !APOSTROPHE.test(word));
  return matches.map((match, position) => {
    const end = match.index + match[0].length;
    const next = matches[position + 1];
    const isJoined = next !== undefined && JOINING_GAP.test(text.slice(end, next.index));
    const pair = isJoined ? spellWord(match[0] + next[0]) : undefined;
    return {...spellWord(match[0]), start: match.index, end, pair};
  });
}

/** Gives the names in camel case as wholes, such as 'prevlogindex'. */
export function listCamelCaseNames(text: string): readonly Word[] {
  return [...text.matchAll(NAME)].map(({0: name, index: start}) =>
    ({...spellWord(name), start, end: start + name.length, pair: undefined}));
}

export function spellWord(word: string): Spelled {
  const spelling = word.toLowerCase().replace(SECTION_START, '§');
  const stem = stemsBySpelling.get(spelling) ?? stemmer(BASE_FORMS.get(spelling) ?? spelling);
  stemsBySpelling.set(spelling, stem);
  return {spelling, stem};
}
