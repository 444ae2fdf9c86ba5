/**
 * Compares a word with those of each student: an id, an e-mail, a login, a submission or a name.
 *
 * A caller says which kinds of word it trusts, because a typed first name is good enough for a
 * command, but not for a gradebook.
 * Promises: the surest kind that knows the word decides. It returns everybody whom the word fits.
 * Read next: resolver.ts, which says whom a word means; register.ts, which says who is one student.
 */
import {SimilarIds} from '../inputs/lists/saved-ids';
import {stemOf} from '../../grade/intake/open-file-tree';
import type {Student} from '../../grade/model/grade';
import {nameKey, plainKey} from '../model/name-keys';
import {oneLine} from '../model/plain-text';
import {fullNameKey, isAddress, isFullName, joiningKey} from './identity-keys';

type Words = (student: Student, submissions: readonly string[]) => readonly (string | undefined)[];

function mailbox({email = ''}: Student): string | undefined {
  return isAddress(email) ? email.split('@')[0] : undefined;
}

const KINDS = {
  id: [plainKey, ({id}) => [id]],
  account: [plainKey, ({email, logins = []}) => [email, ...logins]],
  submission: [word => plainKey(oneLine(stemOf(word))), (_, submissions) => submissions],
  number: [plainKey, ({canvasId}) => [canvasId]],
  'number in Moodle': [plainKey, ({moodleId}) => [moodleId]],
  name: [nameKey, ({name}) => [name]],
  mailbox: [nameKey, student => [mailbox(student)]],
  'joined name': [joiningKey, ({name = ''}) => (isFullName(name) ? [name] : [])],
  'joined mailbox': [fullNameKey, student => [mailbox(student)]],
  'part of name': [nameKey, ({name = ''}) => nameKey(name).split(' ')],
} satisfies Record<string, readonly [(word: string) => string, Words]>;

export type WordKind = keyof typeof KINDS;

/** Kinds of word, the surest first. Kinds in one rank are equally sure. */
export type Ranks = readonly (readonly WordKind[])[];

export const CERTAIN: Ranks = [['id'], ['account']];

type IndexEntry<Item> = readonly [Item, Student, submissions?: readonly string[]];

export class StudentIndex<Item> {
  private readonly itemsByKind = new Map<WordKind, ReadonlyMap<string, readonly Item[]>>();
  private similarIds: SimilarIds<Item> | undefined;

  /** @param entries an item may have several, as a group has one per member. */
  constructor(private readonly entries: readonly IndexEntry<Item>[]) {}

  find(word: string, ranks: Ranks): readonly Item[] {
    for (const kinds of ranks) {
      const found = kinds.flatMap(kind => this.itemsByKey(kind).get(KINDS[kind][0](word)) ?? []);
      if (found.length > 0) return [...new Set(found)];
    }
    return [];
  }

  /** Returns undefined if the word fits nobody, or several. */
  findOne(word: string, ranks: Ranks): Item | undefined {
    const found = this.find(word, ranks);
    return found.length === 1 ? found[0] : undefined;
  }

  /** Compares a word with ids, logins and submissions, as if a spreadsheet had saved them. */
  findSimilar(word: string): readonly Item[] {
    this.similarIds ??= new SimilarIds(this.entries.flatMap(([item, student, submissions = []]) => {
      const {id = '', logins = []} = student;
      return [id, ...logins, ...submissions].map(own => [own, item] as const);
    }));
    return this.similarIds.find(word);
  }

  private itemsByKey(kind: WordKind): ReadonlyMap<string, readonly Item[]> {
    const known = this.itemsByKind.get(kind);
    if (known !== undefined) return known;
    const items = new Map<string, readonly Item[]>();
    const [toKey, listWords] = KINDS[kind];
    for (const [item, student, submissions = []] of this.entries) {
      for (const word of listWords(student, submissions)) {
        const key = toKey(word ?? '');
        if (key !== '') items.set(key, [...items.get(key) ?? [], item]);
      }
    }
    this.itemsByKind.set(kind, items);
    return items;
  }
}
