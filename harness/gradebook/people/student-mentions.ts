/**
 * Tells whether a text may name any student whom a course has known.
 *
 * Promises: in doubt the answer is yes, so "max" names a student called Max. Case, accents and
 * punctuation make no difference.
 * Does not: know one part of a forgotten student's name, because a tombstone hashes it whole.
 * Read next: course-folder/carried-rubric.ts; forgotten-student.ts, which looks for one student.
 */
import type {MarkKind} from '../journal/acts';
import type {HandIns} from '../journal/hand-ins';
import type {Member} from '../journal/journal';
import {studentsOf} from '../../grade/model/grade';
import {Tombstone} from './tombstone';

type Named = Pick<Member, 'name' | 'platformName' | 'student' | 'students' | 'accounts'>;

const MARK_KINDS: readonly MarkKind[] =
  ['id', 'email', 'canvas', 'login', 'name', 'mailbox', 'submission', 'shared', 'typed'];
/** These scripts put no space between a name and the next word. */
const UNSPACED = /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}]/u;
const FORGOTTEN_WORDS_MAX = 8;

export class StudentMentions {
  private readonly phrases = new Set<string>();
  private readonly tombstones: readonly Tombstone[];

  /** @param listed the class list, which may be newer than the journal. */
  constructor({runs, lists, all, acts}: HandIns, listed: readonly Named[]) {
    const ofHandIns = all.map(({submission, stated}) => ({...stated, name: submission}));
    const ofLines = [...runs, ...lists].flatMap(({members}) => members);
    for (const member of [...listed, ...ofLines, ...ofHandIns]) this.addMember(member);
    for (const {policy} of runs) this.addPhrases(Object.keys(policy.students));
    this.tombstones = acts
      .filter(act => act.type === 'forget')
      .map(({id, marks}) => new Tombstone(id, marks));
  }

  occurIn(text: string): boolean {
    const spaced = ` ${splitWords(text).join(' ')} `;
    const capitalized = (text.match(/\p{Lu}[\p{L}\p{M}]*/gu) ?? []).flatMap(splitWords);
    for (const phrase of this.phrases) {
      if (UNSPACED.test(phrase) && spaced.includes(phrase)) return true;
      // A possessive may lack its apostrophe. It has a capital, so "does" does not name Doe.
      if (spaced.includes(` ${phrase} `) || capitalized.includes(`${phrase}s`)) return true;
    }
    return this.namesForgotten(text);
  }

  /** `forget` has left its mark in place of the words that it knew. */
  private namesForgotten(text: string): boolean {
    if (text.includes('(forgotten)')) return true;
    const words = [...text.matchAll(/[\p{L}\p{N}\p{M}]+/gu)];
    return words.some((first, start) => words.slice(start, start + FORGOTTEN_WORDS_MAX).some(last =>
      this.isForgottenName(text.slice(first.index, last.index + last[0].length))));
  }

  private isForgottenName(phrase: string): boolean {
    return this.tombstones.some(tombstone => tombstone.has(phrase, ...MARK_KINDS));
  }

  private addMember(member: Named): void {
    const {name: submission, platformName, accounts = []} = member;
    this.addPhrases([submission, platformName?.name, platformName?.number, ...accounts]);
    for (const {id, name = '', email, canvasId, logins = []} of studentsOf(member)) {
      this.addPhrases([id, email, email?.split('@')[0], canvasId, ...logins]);
      const words = splitWords(name);
      // An initial or a number by itself names nobody.
      const parts = words.filter(word => /^(?!\d+$)../u.test(word) || UNSPACED.test(word));
      const unbroken = name.split(/[\s,]+/).map(part => splitWords(part).join(''));
      const joined = [...unbroken, unbroken.join(''), unbroken.toReversed().join('')];
      this.addPhrases([name, ...parts, ...joined.filter(word => /^(?!\d+$)../u.test(word))]);
    }
  }

  private addPhrases(texts: readonly (string | undefined)[]): void {
    for (const text of texts) {
      const phrase = splitWords(text ?? '').join(' ');
      if (phrase !== '') this.phrases.add(phrase);
    }
  }
}

function splitWords(text: string): readonly string[] {
  const plain = text.toLowerCase().normalize('NFKD').replace(/\p{M}/gu, '').normalize('NFC');
  return plain.match(/[\p{L}\p{N}]+/gu) ?? [];
}
