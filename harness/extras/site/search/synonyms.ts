/**
 * Finds the ideas that a text names, in whichever words it names them.
 *
 * The glossary is the only list of synonyms: an entry may say "Other words: node, peer."
 * Its "Related words" mean something else, but the same sections answer a search for them.
 * All names of an idea share one made-up stem, which is indexed and searched like any other.
 * Read next: query.ts.
 */
import type {Passage} from './passage';
import {listWords, spellWord} from './words';
import type {Word} from './words';

const OTHER_WORDS = /(?:Other|Related) words: ([^.]+)/g;

export interface Mention {
  /** This is the glossary's word for the idea. */
  readonly title: string;
  readonly stem: string;
  readonly isSynonym: boolean;
  readonly start: number;
  readonly end: number;
}

export class Synonyms {
  /** A key is the stems of a name's words, joined. */
  private readonly ideasByName = new Map<string, Omit<Mention, 'start' | 'end'>>();
  private readonly beginnings = new Set<string>();

  constructor(passages: readonly Passage[]) {
    for (const {title, text} of passages.filter(({kind}) => kind === 'glossary')) {
      const others = [...text.matchAll(OTHER_WORDS)].flatMap(match => match[1]!.split(', '));
      if (others.length === 0) continue;
      for (const name of [...others, title]) this.learnName(name, title);
    }
  }

  /** Mentions can overlap: "lost quorum" names one idea, and its second word names another. */
  findMentions(words: readonly Word[]): readonly Mention[] {
    const mentions: Mention[] = [];
    for (const [first, {start}] of words.entries()) {
      let name = '';
      for (let last = first; last < words.length; last++) {
        const {stem, end, pair} = words[last]!;
        name += stem;
        const idea = this.ideasByName.get(name);
        if (idea !== undefined) mentions.push({...idea, start, end});
        if (pair === undefined || !this.beginnings.has(name)) break;
      }
    }
    return mentions;
  }

  private learnName(name: string, title: string): void {
    const idea = {title, stem: `=${title}`, isSynonym: name !== title};
    const words = listWords(name);
    let stems = '';
    for (const {stem} of words) {
      this.beginnings.add(stems);
      stems += stem;
    }
    this.ideasByName.set(stems, idea);
    const asOneWord = spellWord(words.map(word => word.spelling).join(''));
    this.ideasByName.set(asOneWord.stem, idea);
  }
}
