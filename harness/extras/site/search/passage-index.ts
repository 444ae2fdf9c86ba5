/**
 * Finds and ranks the passages that answer a query. It runs in the visitor's browser.
 *
 * MiniSearch scores each term. A passage then gains by having more of the query's terms, by a
 * title that says little else, and by its kind.
 * Read next: query.ts; excerpt.ts; ../page/search/main.ts.
 */
import MiniSearch from 'minisearch';
import {chooseExcerpt, markWords, shorten} from './excerpt';
import type {Sought, TextPiece} from './excerpt';
import type {Passage, PassageKind} from './passage';
import {isFiller, readQuery} from './query';
import type {Query, Substitution, Term} from './query';
import {Synonyms} from './synonyms';
import {Vocabulary} from './vocabulary';
import {listCamelCaseNames, listWords} from './words';

const HITS_MAX = 20;
const BOOSTS_BY_FIELD = {title: 2.5, text: 1, folded: 0.4};
const WEIGHTS_BY_KIND: Readonly<Record<PassageKind, number>> = {
  question: 2.5, chapter: 1.3, glossary: 1, lecture: 0.9, step: 0.8, caption: 0.6, manual: 0.4,
  links: 0.4,
};
const PHRASE_WEIGHT = 0.6;

export interface Hit {
  readonly address: string;
  readonly place: string;
  readonly title: readonly TextPiece[];
  readonly excerpt: readonly TextPiece[];
  /** Only a prediction or a folded text has the words. */
  readonly isInFold: boolean;
}

export interface Findings {
  readonly hits: readonly Hit[];
  /** No passage has these words of the query, or any that resemble them. */
  readonly missingWords: readonly string[];
  readonly substitutions: readonly Substitution[];
}

export class PassageIndex {
  private readonly vocabulary = new Vocabulary();
  private readonly synonyms: Synonyms;
  private readonly index = new MiniSearch({
    fields: Object.keys(BOOSTS_BY_FIELD),
    tokenize: text => this.learnStems(text),
    searchOptions: {tokenize: stem => [stem], boost: BOOSTS_BY_FIELD},
  });

  constructor(private readonly passages: readonly Passage[]) {
    this.synonyms = new Synonyms(passages);
    this.index.addAll(passages.map(({kind, title, text, folded}, id) =>
      ({id, title: kind === 'caption' ? '' : title, text, folded})));
  }

  search(typed: string): Findings {
    const query = readQuery(typed, this.vocabulary, this.synonyms);
    const termStems = query.terms.flatMap(term => [...term.weightsByStem.keys()]);
    const sought = {stems: new Set([...termStems, ...query.phrases]), synonyms: this.synonyms};
    const passages = keepOnePerLecture(this.rank(query, sought)).slice(0, HITS_MAX);
    const missing = query.terms.filter(term => term.weightsByStem.size === 0);
    return {
      hits: passages.map(passage => describeHit(passage, sought)),
      missingWords: [...new Set(missing.map(term => term.typed))],
      substitutions: query.substitutions,
    };
  }

  private rank({terms, phrases}: Query, sought: Sought): readonly Passage[] {
    const termScores = terms.map(term => this.score(term.weightsByStem));
    const phraseScores = phrases.map(phrase => this.score(new Map([[phrase, PHRASE_WEIGHT]])));
    const allScores = [...termScores, ...phraseScores];
    const scored = this.passages.flatMap((passage, id) => {
      const sum = allScores.reduce((total, scoresById) => total + (scoresById.get(id) ?? 0), 0);
      if (sum === 0) return [];
      const termCount = Math.max(1, termScores.filter(scoresById => scoresById.has(id)).length);
      const coverage = termCount / terms.length;
      const titleBonus = measureTitleMatch(passage, sought) * coverage;
      const weight = WEIGHTS_BY_KIND[passage.kind] * coverage ** 2 * (1 + titleBonus);
      return {passage, score: sum * weight};
    });
    return scored.sort((one, other) => other.score - one.score).map(({passage}) => passage);
  }

  /** A passage gets the score of its best stem. */
  private score(weightsByStem: Term['weightsByStem']): ReadonlyMap<number, number> {
    const scoresById = new Map<number, number>();
    for (const [stem, weight] of weightsByStem) {
      for (const {id, score} of this.index.search(stem)) {
        scoresById.set(id, Math.max(scoresById.get(id) ?? 0, score * weight));
      }
    }
    return scoresById;
  }

  private learnStems(text: string): string[] {
    const words = listWords(text);
    const stems = this.synonyms.findMentions(words).map(mention => mention.stem);
    for (const word of [...words, ...listCamelCaseNames(text)]) {
      this.vocabulary.learn(word);
      stems.push(word.stem);
      if (word.pair !== undefined) stems.push(word.pair.stem);
    }
    return stems;
  }
}

/** Gives the share of the title's words that the query has, from 0 to 1. */
function measureTitleMatch({kind, title}: Passage, sought: Sought): number {
  if (kind === 'caption') return 0;
  const countWords = (text: string): number =>
    listWords(text).filter(word => !isFiller(word)).length;
  const marked = markWords(title, sought).filter(piece => piece.isMarked);
  return countWords(marked.map(piece => piece.text).join(' ')) / Math.max(1, countWords(title));
}

function keepOnePerLecture(passages: readonly Passage[]): readonly Passage[] {
  const seenPages = new Set<string>();
  return passages.filter(({kind, address}) => {
    if (kind !== 'caption' && kind !== 'lecture') return true;
    const page = address.split('#')[0]!;
    const isFirst = !seenPages.has(page);
    seenPages.add(page);
    return isFirst;
  });
}

function describeHit(passage: Passage, sought: Sought): Hit {
  const {kind, address, place, text} = passage;
  const title = markWords(passage.title, sought);
  const isInTitle = title.some(piece => piece.isMarked);
  // An answer is read from its beginning.
  const isAnswer = isInTitle && (kind === 'question' || kind === 'glossary');
  const excerpt = markWords(isAnswer ? shorten(text) : chooseExcerpt(text, sought), sought);
  const isInFold = !isInTitle && !excerpt.some(piece => piece.isMarked);
  return {address, place, title, excerpt, isInFold};
}
