/**
 * Finds the students whom a submission's name stands for in a course's class list.
 *
 * Promises: an id, an e-mail or an account decides. A full name or the start of an e-mail is only a
 * suggestion. A word that fits two students finds neither.
 * Read next: sightings.ts, which asks.
 */
import type {Student} from '../grade';
import {plainKey} from '../reports/formats/name-keys';
import {fullNameKey, isAddress, isFullName} from './identity-keys';
import type {Member} from './journal';

export interface ClassMatch {
  readonly students: readonly Student[];
  readonly isSuggested: boolean;
}

/** The value is undefined if the word fits several students. */
type StudentsByWord = Map<string, Student | undefined>;

/** A group may hand in as 's17+s18'. Ids may contain the later separators themselves. */
const SEPARATORS = [/\s*[+&,]\s*/, /[\s_]+/, /-/];

export class ClassLookup {
  private readonly lists: readonly ListIndex[];

  /** @param lists all versions of the class list, the newest last. */
  constructor(lists: readonly (readonly Member[])[]) {
    this.lists = lists.toReversed().map(members => new ListIndex(members));
  }

  find(submission: string): ClassMatch | undefined {
    for (const list of this.lists) {
      const match = list.find(submission);
      if (match !== undefined) return match.students.length === 0 ? undefined : match;
    }
    return undefined;
  }
}

class ListIndex {
  private readonly byId: StudentsByWord = new Map();
  private readonly byAccount: StudentsByWord = new Map();
  private readonly byName: StudentsByWord = new Map();

  constructor(members: readonly Member[]) {
    for (const {student = {}, accounts = []} of members) {
      const {id = '', email = '', name = ''} = student;
      const address = isAddress(email) ? email : '';
      add(this.byId, plainKey(id), student);
      for (const word of [address, ...accounts]) add(this.byAccount, plainKey(word), student);
      for (const word of [isFullName(name) ? name : '', address.split('@')[0] ?? '']) {
        add(this.byName, fullNameKey(word), student);
      }
    }
  }

  /** A match without students says that the name fits several. */
  find(submission: string): ClassMatch | undefined {
    for (const words of [[submission], ...SEPARATORS.map(one => submission.split(one))]) {
      const students = words.map(plainKey)
        .map(word => this.byId.get(word) ?? this.byAccount.get(word));
      if (students.every(one => one !== undefined)) {
        return {students: [...new Set(students)], isSuggested: false};
      }
    }
    const key = fullNameKey(submission);
    if (!this.byName.has(key)) return undefined;
    const student = this.byName.get(key);
    return {students: student === undefined ? [] : [student], isSuggested: true};
  }
}

function add(students: StudentsByWord, word: string, student: Student): void {
  if (word === '') return;
  students.set(word, students.has(word) && students.get(word) !== student ? undefined : student);
}
