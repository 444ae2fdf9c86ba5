/**
 * The register of people: every number, address and name that was ever seen for a student.
 *
 * It is worked out from the journal each time, so a corrected roster mends it for the whole term.
 * Promises: different ids are different people, unless a newer list corrects the id of the same
 * student. An address that one list gives to two ids identifies nobody. A name joins two sightings
 * only if one student has it: two who handed in side by side stay two.
 * Read next: sightings.ts, which says what is looked up here; people.ts.
 */
import type {Student} from '../../grade/model/grade';
import {haveNoNameInCommon, isSameName, plainKey} from '../model/name-keys';
import {IdHistory} from './id-history';
import {certainKeysOf, fullNameKey, isFullName, joiningKey} from './identity-keys';
import type {Sighting, SightingList} from './sightings';

export class Person {
  /** Newer words come first; a field that nobody has said again keeps its older value. */
  student: Student | undefined;
  /** 'email ada@school.example' */
  readonly keys = new Set<string>();
  readonly fullNames = new Set<string>();
  /** Lists that name the person by a number or an address. */
  readonly namedIn = new Set<SightingList>();
  /** Runs in which there were files of the person. */
  readonly handedIn = new Set<SightingList>();
  /** Each has a lab, and Moodle's number of the person in it: '3 501'. */
  readonly participantKeys = new Set<string>();
  /** Others who may be the same person, as far as names tell. */
  readonly maybeAlso = new Set<Person>();

  /** Submissions that only a name has given to this person. */
  readonly matchedByName = new Set<string>();

  /** @param rank is lower for a person whom a list names that counts more. */
  constructor(public rank = 0) {}

  /** All ids that were this student's and are nobody else's, in lower case. */
  get ids(): readonly string[] {
    return [...this.keys].filter(key => key.startsWith('id ')).map(key => key.slice('id '.length));
  }

  absorb(other: Person): void {
    this.rank = Math.min(this.rank, other.rank);
    if (other.student !== undefined) this.student = {...other.student, ...this.student};
    for (const key of other.keys) this.keys.add(key);
    for (const name of other.matchedByName) this.matchedByName.add(name);
    for (const name of other.fullNames) this.fullNames.add(name);
    for (const key of other.participantKeys) this.participantKeys.add(key);
    for (const list of other.namedIn) this.namedIn.add(list);
    for (const list of other.handedIn) this.handedIn.add(list);
  }
}

export class Register {
  private readonly byKey = new Map<string, Person>();
  private readonly sharedAddresses: ReadonlySet<string>;
  /** A student keeps a former id as a key, unless another student has it now. */
  private readonly formerIdKeys = new Map<string, Person>();
  /** These students were only graded before schema 9, when two logins made two people. */
  private readonly singleLoginKeys: ReadonlySet<string>;

  /** @param lists the newest first: where two contradict each other, the newer one counts. */
  constructor(lists: readonly SightingList[], private readonly ids = new IdHistory([])) {
    this.singleLoginKeys = this.findSingleLoginKeys(lists);
    this.sharedAddresses = new Set(lists.flatMap(({sightings}) =>
      sharedAddressKeys(sightings.flatMap(sighting => this.studentsIn(sighting)))));
    for (const list of lists) {
      for (const sighting of list.sightings) this.note(sighting, list);
    }
    this.joinByNames();
    for (const [key, person] of this.formerIdKeys) this.give(key, this.today(person));
  }

  /** The people behind one submission: several if it is a group's. */
  peopleBehind(sighting: Sighting): readonly Person[] {
    const found = this.keysOf(sighting).map(keys => this.candidates(keys)[0] ??
      [...keys.certain, ...keys.byName].map(key => this.byKey.get(key)).find(Boolean));
    return [...new Set(found)].filter(one => one !== undefined);
  }

  private findSingleLoginKeys(lists: readonly SightingList[]): ReadonlySet<string> {
    const listKeys = (isBeforeSchema9: boolean): readonly string[] => lists
      .filter(list => list.isBeforeSchema9 === isBeforeSchema9)
      .flatMap(({sightings}) => sightings)
      .flatMap(sighting => this.studentsIn(sighting))
      .flatMap(certainKeysOf);
    const newer = new Set(listKeys(false));
    return new Set(listKeys(true).filter(key => !newer.has(key)));
  }

  private studentsIn({students}: Sighting): readonly Student[] {
    return students.map(student => this.ids.withCurrentId(student));
  }

  private keysOf(sighting: Sighting): readonly Keys[] {
    return keysOfEach({...sighting, students: this.studentsIn(sighting)}).map(keys =>
      ({...keys, certain: keys.certain.filter(key => !this.sharedAddresses.has(key))}));
  }

  private candidates(keys: Keys): readonly Person[] {
    const hasSingleLogin = keys.certain.some(key => this.singleLoginKeys.has(key));
    return [...new Set(keys.certain.flatMap(key => this.byKey.get(key) ?? []))]
      .filter(person => !contradicts(person, keys, hasSingleLogin));
  }

  private note(sighting: Sighting, list: SightingList): void {
    for (const [index, keys] of this.keysOf(sighting).entries()) {
      const {student, certain, byName} = keys;
      const person = this.ownerOf(keys, list);
      const listedId = sighting.students[index]?.id;
      if (listedId !== undefined && listedId !== student?.id) {
        this.formerIdKeys.set(`id ${plainKey(listedId)}`, person);
      }
      if (student !== undefined) person.student = {...student, ...person.student};
      for (const key of [...certain, ...byName]) this.give(key, person);
      const names = [student?.name ?? ''].filter(isFullName);
      if (sighting.students.length < 2) names.push(sighting.name ?? '');
      for (const name of sighting.hidesMembers ? [] : names) {
        if (fullNameKey(name) !== '') person.fullNames.add(name);
      }
      if (certain.length > 0) person.namedIn.add(list);
      if (!sighting.isAbsent) person.handedIn.add(list);
      for (const key of sighting.participantKeys ?? []) person.participantKeys.add(key);
    }
  }

  private ownerOf(keys: Keys, list: SightingList): Person {
    const {certain, byName} = keys;
    const [first = this.renamed(keys, list), ...others] = this.candidates(keys);
    if (first === undefined) {
      const named = this.byKey.get(byName[0] ?? '');
      const fits = named !== undefined && !differ(named.keys, certain) &&
        !(certain.length > 0 && named.namedIn.has(list));
      return fits ? named : new Person(this.byKey.size);
    }
    for (const other of others) {
      if (areTwo(first, other) || differ(first.keys, other.keys, ['id'])) continue;
      // Moodle's number joins her old and new address. The list that counts more says which holds.
      const isOtherNewer = keys.student?.moodleId !== undefined && other.rank < first.rank;
      if (isOtherNewer) first.student = {...first.student, ...other.student};
      this.join(first, other);
    }
    return first;
  }

  /** Between two versions of the class list, a student may change both name and address. */
  private renamed({certain}: Keys, list: SightingList): Person | undefined {
    if (list.isClassList !== true) return undefined;
    return certain.flatMap(key => this.byKey.get(key) ?? []).find(person =>
      !person.namedIn.has(list) && !differ(person.keys, certain, ['id', 'canvas', 'moodle']) &&
      certain.some(key => !key.startsWith('email ') && person.keys.has(key)));
  }

  private give(key: string, person: Person): void {
    if (this.byKey.has(key)) return;
    this.byKey.set(key, person);
    person.keys.add(key);
  }

  private join(person: Person, other: Person): void {
    person.absorb(other);
    for (const key of other.keys) this.byKey.set(key, person);
  }

  /** Everybody of one name is one student if no two of them can be told apart. */
  private joinByNames(): void {
    const byName = new Map<string, Set<Person>>();
    for (const person of new Set(this.byKey.values())) {
      for (const name of [...person.fullNames].map(joiningKey)) {
        byName.set(name, (byName.get(name) ?? new Set()).add(person));
      }
    }
    for (const named of byName.values()) {
      const people = withoutStrayLines([...new Set([...named].map(one => this.today(one)))]);
      for (const group of groupsOf(people)) {
        const [first, ...others] = group as [Person, ...Person[]];
        const isOne = !mayBeNamesakes(group) && group.every(one =>
          group.every(other => one === other || maybeSame(one, other)));
        if (isOne) noteMatchesByName(group);
        if (isOne) for (const other of others) this.join(first, other);
        else for (const one of group) noteDoubts(one, group);
      }
    }
  }

  /** A person may have been joined with another by a second name. */
  private today(person: Person): Person {
    const [key] = person.keys;
    return key === undefined ? person : this.byKey.get(key) ?? person;
  }
}

interface Keys {
  readonly student: Student | undefined;
  readonly certain: readonly string[];
  /** Holds for one submission only; empty for a line of a list that names none. */
  readonly byName: readonly string[];
}

function keysOfEach(sighting: Sighting): readonly Keys[] {
  const {submission, students, account, byPlatform, confirmed} = sighting;
  // A match of this name in another lab must not decide a dispute.
  const kind = confirmed === 'disputed' ? confirmed : 'submission';
  const byName = submission === '' ? [] : [`${kind} ${submission}`];
  if (students.length === 0) {
    const sure = account === undefined ? [] : [account];
    const isKnown = byPlatform !== undefined && Object.keys(byPlatform).length > 0;
    return [{student: isKnown ? byPlatform : undefined, certain: sure, byName}];
  }
  // An account is that of whoever handed in for a group.
  const isAlone = students.length === 1;
  return students.map(student => ({
    student: isAlone ? {...byPlatform, ...student} : student,
    certain: [
      ...certainKeysOf(student), ...isAlone && account !== undefined ? [account] : [],
    ],
    byName: student.name !== undefined && submission !== ''
      ? [`called ${student.name}\0${submission}`]
      : isAlone || certainKeysOf(student).length === 0 ? byName : [],
  }));
}

/** The keys of the addresses that a list gives to students with different ids or Moodle numbers. */
export function sharedAddressKeys(students: readonly Student[]): readonly string[] {
  const firstByAddress = new Map<string, string>();
  return students.flatMap(student => {
    const keys = certainKeysOf(student);
    const findKey = (kind: string): string | undefined => keys.find(key => key.startsWith(kind));
    const address = findKey('email ');
    const kind = ['id ', 'moodle '].find(findKey);
    if (address === undefined || kind === undefined) return [];
    const own = findKey(kind)!;
    return firstByAddress.getOrInsert(kind + address, own) === own ? [] : [address];
  });
}

function isListed({student}: Person): boolean {
  return (student?.id ?? student?.email) !== undefined;
}

/** A line that was added and removed between two gradings makes no namesake of a student. */
function withoutStrayLines(people: readonly Person[]): readonly Person[] {
  const others = people.filter(({namedIn, handedIn}) =>
    handedIn.size > 0 || namedIn.size === 0 || [...namedIn].some(({wasUnused}) => !wasUnused));
  return others.some(isListed) ? others : people;
}

/**
 * Two numbers on Moodle in one lab are two students, or one student in two assignments. Only a list
 * that has the name once can tell.
 */
function mayBeNamesakes(group: readonly Person[]): boolean {
  if (group.length < 2 || group.some(isListed)) return false;
  const keys = new Set(group.flatMap(({participantKeys}) => [...participantKeys]));
  return new Set([...keys].map(key => key.split(' ')[0])).size < keys.size;
}

function noteMatchesByName(group: readonly Person[]): void {
  const listed = group.find(isListed);
  for (const key of group.filter(one => !isListed(one)).flatMap(({keys}) => [...keys])) {
    if (key.startsWith('submission ')) listed?.matchedByName.add(key.slice('submission '.length));
  }
}

/**
 * A number that a list gives to two students with other names and addresses is a mistake in it.
 * Another id is another person, unless the name or the submission shows that it was corrected.
 */
function contradicts(
  person: Person, {student, certain, byName}: Keys, hasSingleLogin: boolean,
): boolean {
  const [one = '', other = ''] = [person.student?.name, student?.name];
  if (haveNoNameInCommon(one, other)) {
    // A platform's name for a student may be a login, and a student may have several of those.
    const hasLogin = !isFullName(one) || !isFullName(other);
    const kinds = hasLogin && !hasSingleLogin ? ['id', 'email', 'canvas', 'moodle'] : KEY_KINDS;
    return differ(person.keys, certain, kinds);
  }
  return differ(person.keys, certain, ['id']) && !isSameName(one, other) &&
    !byName.some(key => person.keys.has(key));
}

const KEY_KINDS = ['id', 'email', 'canvas', 'moodle', 'account'] as const;

/** Whether both have a number, or an address, and not the same. */
function differ(
  one: ReadonlySet<string>, other: Iterable<string>, kinds: readonly string[] = KEY_KINDS,
): boolean {
  const kindOf = (key: string): string => key.slice(0, key.indexOf(' '));
  const others = [...other];
  return kinds.some(kind => {
    const own = others.filter(key => kindOf(key) === kind);
    return own.length > 0 && !own.some(key => one.has(key)) &&
      [...one].some(key => kindOf(key) === kind);
  });
}

/**
 * Two lines of one newer list are two students, whatever an older list says. But a roster that does
 * not know a download has a line for its student, too, as for somebody who handed in nothing.
 */
function areTwo(one: Person, other: Person): boolean {
  return haveInCommon(one.namedIn, other.namedIn) &&
    (differ(one.keys, other.keys) || haveInCommon(one.handedIn, other.handedIn));
}

function haveInCommon<Item>(one: ReadonlySet<Item>, other: ReadonlySet<Item>): boolean {
  return [...one].some(item => other.has(item));
}

function maybeSame(one: Person, other: Person): boolean {
  return !differ(one.keys, other.keys) && !haveInCommon(one.handedIn, other.handedIn) &&
    !haveInCommon(one.namedIn, other.namedIn);
}

/** People who may be the same, also by way of others. */
function groupsOf(people: readonly Person[]): readonly (readonly Person[])[] {
  const left = new Set(people);
  const groups: Person[][] = [];
  for (const person of people) {
    if (!left.delete(person)) continue;
    const group = [person];
    for (const one of group) {
      const found = [...left].filter(other => maybeSame(one, other));
      for (const other of found) left.delete(other);
      group.push(...found);
    }
    groups.push(group);
  }
  return groups;
}

function noteDoubts(person: Person, group: readonly Person[]): void {
  for (const other of group) {
    if (other !== person && maybeSame(person, other)) person.maybeAlso.add(other);
  }
}
