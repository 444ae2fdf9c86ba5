/**
 * Finds the students whom an instructor names in a command, or in a line of a list of points.
 *
 * Promises: a word that fits several students is refused, unless it is the name of one team in the
 * command's lab. So is a line whose cells mean different students. The message names them.
 * Read next: resolver.ts.
 */
import {checksumOf} from '../../runner/submission/checksum';
import {WrongUse} from '../../system/wrong-use';
import {
  areSimilarIds, EQUAL_IDS_ADVICE, isRoundedId, roundedIdMessage,
} from '../inputs/lists/saved-ids';
import type {StudentReference} from '../journal/acts';
import {nameList} from './name-list';
import type {People} from './people';
import type {Person} from './register';
import {classResolver} from './resolver';
import type {Cell, Resolver} from './resolver';
import {referenceTo, studentLabel} from './student-label';

export interface FoundStudent {
  readonly person: Person;
  readonly who: StudentReference;
  readonly label: string;
}

/** @throws WrongUse */
export function findStudent(people: People | undefined, word: string): FoundStudent {
  if (people === undefined) throw unknownWord(word);
  return new StudentFinder(people).find([{word}])[0]!;
}

export class StudentFinder {
  private readonly resolver: Resolver<Person>;
  private readonly namesByPerson: People['everybody'];

  constructor(private readonly people: People) {
    this.resolver = classResolver(people);
    this.namesByPerson = people.everybody;
  }

  /**
   * Returns one student, or the members of a team in the lab.
   *
   * @param cells the first one must name somebody, because a mistyped id may be a namesake's.
   * @throws WrongUse
   */
  find(cells: readonly Cell[], lab?: number): readonly FoundStudent[] {
    const {resolver} = this;
    const [first = {word: ''}] = cells;
    const context = {lab, acceptsShortForms: true};
    const meaning = resolver.resolve(first, context);
    if (meaning.kind === 'nobody') throw unknownWord(first.word);
    const {people, contradiction} =
      resolver.resolveLine(meaning.kind === 'several' ? [first] : cells, context);
    if (contradiction !== undefined) {
      throw new WrongUse(`${contradiction}. ${this.adviseOn(cells, people)}`);
    }
    const found = people.map(person => this.describe(person, lab));
    // A pair's folder may have the name of one member, whom the instructor may mean.
    const mayBeName = first.column !== 'submission' &&
      resolver.resolve({...first, column: 'name'}, context).kind !== 'team';
    const isOneTeam = meaning.isOfLab === true && meaning.hasChangedMembers !== true;
    if (found.length === 1 || isOneTeam && cells.length === 1 && !mayBeName) return found;
    const isOtherLabsTeam = meaning.kind === 'team' && lab !== undefined && !meaning.isOfLab;
    const why = isOtherLabsTeam ? `is not a team in lab ${lab}, and ` : '';
    throw new WrongUse(`"${first.word}" ${why}fits several students: ` +
      `${nameList(found.map(({label}) => label))}. Name one by id or e-mail`);
  }

  describe(person: Person, lab?: number): FoundStudent {
    const names = this.namesByPerson.get(person) ?? [];
    const who = referToPerson(person, this.people, lab);
    return {person, who, label: studentLabel(person, names)};
  }

  /** A spreadsheet may have turned the id into that of another student. */
  private adviseOn(cells: readonly Cell[], meant: readonly Person[]): string {
    const others = this.resolver.findStranger(cells, meant)?.people ?? [];
    const hasSimilarId =
      others.some(({student}) => areSimilarIds(student?.id ?? '', cells[0]!.word));
    return hasSimilarId ? EQUAL_IDS_ADVICE : 'Correct the line, and sort only whole rows';
  }
}

function unknownWord(word: string): WrongUse {
  if (isRoundedId(word)) return new WrongUse(roundedIdMessage(word));
  return new WrongUse(`no student is called "${word}": give an id, an e-mail, a login, a name, ` +
    'or the name of a submission');
}

/** The files of an anonymous submission lead to its student once the names are shown. */
export function referToPerson(person: Person, people: People, lab?: number): StudentReference {
  const {owners, anonymity} = people;
  const who = referenceTo(person, people.namesOf(person));
  if (who.submission === '') return who;
  const handIns = [...owners.keys()]
    .filter(({submission, digest}) => submission === who.submission && digest !== '')
    .filter(own => owners.get(own)!.includes(person));
  const ofLab = handIns.filter(({assignment}) => assignment.some(number => number === lab));
  const handIn = ofLab.findLast(({assignment}) => assignment.at(-1) === lab) ??
    ofLab.at(-1) ?? handIns.at(-1);
  if (handIn === undefined || !anonymity.hides(handIn)) return who;
  return {...who, checksum: checksumOf(handIn.digest)};
}
