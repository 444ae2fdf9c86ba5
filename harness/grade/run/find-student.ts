/**
 * Finds the one student whom an instructor names in a command.
 *
 * Promises: the surest kind of name decides. A word that fits several students is refused, and the
 * message names them.
 * Read next: people.ts.
 */
import {WrongUse} from '../../system/wrong-use';
import {nameKey, plainKey} from '../reports/formats/name-keys';
import type {StudentReference} from './acts';
import {nameList} from './name-list';
import type {People} from './people';
import {referenceTo, studentLabel} from './point-changes';
import type {Person} from './register';

export interface FoundStudent {
  readonly person: Person;
  readonly who: StudentReference;
  readonly label: string;
}

type WordsOfStudent = (person: Person, submissions: readonly string[]) => readonly string[];

const KINDS_OF_NAME: readonly WordsOfStudent[] = [
  ({student}) => [student?.id ?? ''],
  ({student}) => [student?.email ?? ''],
  (_person, submissions) => submissions,
  ({student}) => [student?.name ?? '', student?.email?.split('@')[0] ?? ''],
  ({student}) => nameKey(student?.name ?? '').split(' '),
];

/** @throws WrongUse */
export function findStudent(people: People | undefined, word: string): FoundStudent {
  const everybody = [...people?.everybody ?? []];
  for (const [n, wordsOf] of KINDS_OF_NAME.entries()) {
    const keyOf = n < 3 ? plainKey : nameKey;
    const found = everybody.filter(([person, names]) =>
      wordsOf(person, names).some(one => one !== '' && keyOf(one) === keyOf(word)))
      .map(([person, names]) =>
        ({person, who: referenceTo(person, names), label: studentLabel(person, names)}));
    if (found.length === 1) return found[0]!;
    if (found.length === 0) continue;
    throw new WrongUse(`"${word}" fits several students: ${nameList(found.map(one => one.label))}` +
      '. Name one by id or e-mail');
  }
  throw new WrongUse(`no student is called "${word}": give an id, an e-mail, a name, or the name ` +
    'of a submission');
}
