/**
 * The record of one forgotten student: salted hashes of their ids and names.
 *
 * It can tell whether a given word was theirs, and cannot list the words.
 * Read next: forgotten-filter.ts, which asks; forgotten-student.ts, which has the words.
 */
import crypto from 'node:crypto';
import {usualSpellings} from '../inputs/lists/saved-ids';
import {stemOf} from '../../grade/intake/open-file-tree';
import type {MarkKind, Marks} from '../journal/acts';
import type {Student} from '../../grade/model/grade';
import {plainKey} from '../model/name-keys';
import {fullNameKey, isFullName} from './identity-keys';

const HASH_LENGTH = 16;
/** This matches the names that `aliasFor` makes: 'submission-3fa90c'. */
export const ALIAS = /^submission-[\da-f]{6}$/;

export class Tombstone {
  /** @param id of the act that forgot the student. It is also the salt. */
  constructor(readonly id: string, private readonly marks: Marks = {}) {}

  hashWords(wordsByKind: Marks): Marks {
    return Object.fromEntries(Object.entries(wordsByKind).map(([kind, words]) =>
      [kind, [...new Set(words.map(word => this.hash(kind, word)))].sort()]));
  }

  has(word: string | undefined, ...kinds: readonly MarkKind[]): boolean {
    return word !== undefined && word !== '' &&
      kinds.some(kind => this.marks[kind]?.includes(this.hash(kind, word)));
  }

  hasAccount(word: string): boolean {
    return [word, stemOf(word)].some(form => this.has(form, 'id', 'email', 'login'));
  }

  isCalled(word: string): boolean {
    return this.hasAccount(word) ||
      [word, stemOf(word)].some(form => this.has(form, 'submission', 'name', 'mailbox'));
  }

  /** The surest fact that both sides have decides. Returns undefined if they have none. */
  recognizes({id, email, canvasId, moodleId, name = ''}: Student): boolean | undefined {
    if (this.has(email, 'email') && this.has(name, 'name')) return true;
    if (this.has(name, 'name') && this.hasSimilarId(id)) return true;
    const facts = [
      ['id', id], ['canvas', canvasId], ['moodle', moodleId], ['email', email],
      ['name', isFullName(name) ? name : ''],
    ] as const;
    for (const [kind, word] of facts) {
      const hashes = this.marks[kind] ?? [];
      if (word && hashes.length > 0) return this.has(word, kind);
    }
    return undefined;
  }

  /** The new name of a shared submission. It is the same in every copy of the course. */
  aliasFor(submission: string): string {
    return `submission-${this.hash('alias', submission).slice(0, 6)}`;
  }

  /** Hashes cannot be compared loosely, so this tries the forms that the id may have had. */
  private hasSimilarId(id: string | undefined): boolean {
    return id !== undefined && usualSpellings(id).some(spelling => this.has(spelling, 'id'));
  }

  private hash(kind: string, word: string): string {
    const key = kind === 'name' || kind === 'mailbox' ? fullNameKey(word) : plainKey(word);
    return crypto.hash('sha256', `${this.id} ${kind} ${key}`).slice(0, HASH_LENGTH);
  }
}
