/**
 * Finds the one student whom an instructor names in a command.
 *
 * Promises: the surest kind of name decides. A word that fits several students is refused, and the
 * message names them.
 * Read next: student-index.ts.
 */
import {checksumOf} from '../../submission/checksum';
import {WrongUse} from '../../system/wrong-use';
import type {StudentReference} from '../journal/acts';
import {isRoundedId, roundedIdMessage} from './lists/saved-ids';
import {nameList} from './name-list';
import {ANONYMOUS} from './people';
import type {People} from './people';
import {referenceTo, studentLabel} from '../points/point-changes';
import type {Person} from './register';
import {CERTAIN, StudentIndex} from './student-index';
import type {Ranks} from './student-index';

export interface FoundStudent {
  readonly person: Person;
  readonly who: StudentReference;
  readonly label: string;
}

const TYPED_WORDS: Ranks =
  [...CERTAIN, ['submission'], ['number'], ['name', 'mailbox'], ['part of name']];

/** @throws WrongUse */
export function findStudent(people: People | undefined, word: string): FoundStudent {
  const everybody = [...people?.everybody ?? []];
  const index = new StudentIndex(everybody.map(([person, names]) =>
    [{person, names}, person.student ?? {}, names]));
  const exact = index.find(word, TYPED_WORDS);
  const found = (exact.length > 0 ? exact : index.findSimilar(word)).map(({person, names}) =>
    ({person, who: referenceTo(person, names), label: studentLabel(person, names)}));
  if (found.length === 1) return withChecksum(found[0]!, people!);
  if (found.length > 1) {
    throw new WrongUse(`"${word}" fits several students: ${nameList(found.map(one => one.label))}` +
      '. Name one by id or e-mail');
  }
  if (isRoundedId(word)) throw new WrongUse(roundedIdMessage(word));
  throw new WrongUse(`no student is called "${word}": give an id, an e-mail, a login, a name, or ` +
    'the name of a submission');
}

/** The files of an anonymous submission lead to its student once the names are shown. */
function withChecksum(found: FoundStudent, {owners}: People): FoundStudent {
  const {who} = found;
  if (!ANONYMOUS.test(who.submission)) return found;
  const handIn = [...owners.keys()]
    .findLast(({submission, digest}) => submission === who.submission && digest !== '');
  if (handIn === undefined) return found;
  return {...found, who: {...who, checksum: checksumOf(handIn.digest)}};
}
