/**
 * Whose hand-ins are whose, over a whole term: a standing for each student.
 *
 * Platforms give the downloads of one student another name for every assignment, and groups change.
 * So results belong to people, and the register says who is behind a submission.
 * Promises: of several submissions that a student has in one folder, the newest comes last.
 * Read next: register.ts; standings.ts; points/class-grades.ts.
 */
import {checksumOf} from '../../runner/submission/checksum';
import {computedOnce} from '../../system/computed-once';
import type {ActLine, StudentReference, Withdrawal} from '../journal/acts';
import {inOrder} from '../journal/hand-in-order';
import type {HandIn, HandIns} from '../journal/hand-ins';
import {withoutOldTimes} from '../journal/old-times';
import {Anonymity} from './anonymity';
import {areSamePeople, DeclaredTeams} from './declared-teams';
import type {TeamPart} from './declared-teams';
import {certainKeysOf} from './identity-keys';
import type {Member, PeopleLine, RunLine} from '../journal/journal';
import {Register} from './register';
import type {Person} from './register';
import {ListedSections} from './listed-sections';
import {RevealedUploads} from './revealed-uploads';
import {Sightings} from './sightings';
import {makeStandings} from './standings';
import type {Standing} from './standings';
import {classListsIn, inTime} from '../journal/telling-runs';
import {isWithdrawnBy, withoutLab} from '../journal/withdrawals';
import {studentsOf} from '../../grade/model/grade';

interface Seen {
  readonly person: Person;
  /** Of submissions, the newest last. */
  readonly names: Set<string>;
  readonly handIns: HandIn[];
}

export class People {
  readonly standings: readonly Standing[];
  /** Students whom the instructor has taken off the class list. They have no standing. */
  readonly removed: ReadonlySet<Person>;
  /** Students on the newest class list. */
  readonly listed: ReadonlySet<Person>;
  /** Ids that count in place of those that a spreadsheet has put into the newest class list. */
  readonly restoredIds: readonly {readonly listed: string; readonly id: string}[];
  /** The owners of each hand-in, in the order of time. */
  readonly owners = new Map<HandIn, readonly Person[]>();
  /** Each part has a hand-in, its owners, and the students whom its source names. */
  readonly parts: readonly TeamPart[];
  readonly teams: DeclaredTeams;
  readonly runs: readonly RunLine[];
  readonly anonymity: Anonymity;
  readonly sightings: Sightings;
  readonly register: Register;
  readonly sections: ListedSections;
  /** Lists the anonymous uploads that came again with names. Their authors may be unclear. */
  readonly listRevealed = computedOnce(() =>
    this.sightings.parts.filter(part => this.revealed.isReplaced(part)).map(({handIn}) => {
      const checksum = handIn.digest === '' ? undefined : checksumOf(handIn.digest);
      return {handIn, authors: this.findAuthors(handIn.submission, checksum)};
    }));
  private readonly revealed: RevealedUploads;
  private readonly seen = new Map<Person, Seen>();
  private readonly standingByPerson: ReadonlyMap<Person, Standing>;
  /** A standing has a copy of a hand-in that has an old time, or was withdrawn from a lab. */
  private readonly originals = new Map<HandIn, HandIn>();
  private readonly withdrawn: {person: Person; handIn: HandIn; lab: number; act: ActLine}[] = [];
  private readonly ownersByChecksum = computedOnce(() =>
    Map.groupBy([...this.owners], ([{digest}]) => checksumOf(digest)));
  private readonly misreadParts = computedOnce(() =>
    this.parts.filter(({sighting}) => sighting.wasMisread));

  /** @param telling runs that say who is in the class. */
  constructor(telling: readonly RunLine[], handIns: HandIns) {
    this.runs = handIns.runs;
    this.anonymity = new Anonymity(handIns);
    this.sightings = new Sightings(handIns, this.anonymity);
    this.register = new Register(this.sightings.lists, this.sightings.ids);
    const classLists = classListsIn(handIns.runs)
      .map(run => run.members.flatMap(member => this.behind(member, run)));
    this.listed = new Set(classLists.at(-1));
    this.restoredIds = this.findRestoredIds(classListsIn(handIns.runs).at(-1)?.members ?? []);
    this.removed = new Set(classLists.flat().filter(person => !this.listed.has(person)));
    this.teams =
      new DeclaredTeams(classListsIn(handIns.runs), (member, list) => this.behind(member, list));
    this.revealed = new RevealedUploads(this.sightings.parts, handIns, this.anonymity);
    this.parts = this.sightings.parts.filter(part => !this.revealed.isReplaced(part))
      .flatMap(part => this.teams.split(part, this.register.peopleBehind(part.sighting)));
    this.seeAll(telling, handIns);
    for (const act of handIns.acts.filter(line => line.type === 'withdraw')) {
      const named = act.entries.flatMap(({who}) => this.find(who));
      const owners = this.findWithdrawnOwners(act, named);
      for (const person of new Set([...named, ...owners])) this.withdraw(person, act);
    }
    const begun = inTime(handIns.runs).flatMap(({at}) => at ?? []);
    this.standings = makeStandings(this.findConstantTeams().map(members => {
      const ordered = inOrder(this.skipOldTimes(members[0]!.handIns), begun);
      const names = [...new Set(members.flatMap(one => [...one.names].reverse()))];
      const title = this.findTeamName(members[0]!.person, ordered) ?? names[0] ?? '';
      return {title, names, handIns: ordered, constantTeam: members.map(one => one.person)};
    }));
    this.standingByPerson = new Map(this.standings.map(standing => [standing.person, standing]));
    this.sections = this.readSections(handIns);
  }

  /** Returns nothing for a student who has left the class. */
  standingOf(person: Person): Standing | undefined {
    return this.standingByPerson.get(person);
  }

  /** Only the class list makes a student. Without one, every sender is a student. */
  isUnlisted(person: Person): boolean {
    return this.listed.size > 0 && !this.listed.has(person) && !this.removed.has(person);
  }

  /** Finds the students whom a line of a run or a list names, without their declared teams. */
  behind(member: Member, list: RunLine | PeopleLine): readonly Person[] {
    return this.register.peopleBehind(this.sightings.ofMember(member, list));
  }

  /** Finds the owners of a run's submission in any of these labs, with their declared teams. */
  ownersBehind(member: Member, run: RunLine, labs = run.labs): readonly Person[] {
    const sighting = this.sightings.ofMember(member, run);
    const named = this.register.peopleBehind(sighting);
    if (sighting.isAbsent || labs.length === 0) return named;
    const source = {sighting, named, at: run.at};
    return [...new Set(labs.flatMap(lab => this.teams.findOwners(source, lab)))];
  }

  /**
   * Finds the students whom an act names. If two students had been taken for one, a mark goes to
   * the one whose submission it was given on.
   *
   * @param marked is the checksum of that submission.
   */
  find(who: StudentReference, marked = who.checksum): readonly Person[] {
    const named = this.findNamed(who);
    if (marked === undefined) return named;
    const misread = this.misreadParts();
    if (!misread.some(({owners}) => owners.some(person => named.includes(person)))) return named;
    if (!misread.some(({handIn}) => checksumOf(handIn.digest) === marked)) return named;
    const owners = this.findRevealed(marked);
    return owners.length === 0 || owners.some(person => named.includes(person)) ? named : owners;
  }

  /** Everybody who was ever seen, with the names of their submissions, the newest first. */
  get everybody(): ReadonlyMap<Person, readonly string[]> {
    return new Map([...this.seen].map(([person, {names}]) => [person, [...names].reverse()]));
  }

  /** The names of a person's submissions, the newest first. */
  namesOf(person: Person): readonly string[] {
    return [...this.seen.get(person)?.names ?? []].reverse();
  }

  /** Maps every id that a student has had, in lower case, to the one that they have now. */
  get currentIds(): ReadonlyMap<string, string> {
    return new Map([...this.seen.keys()].flatMap(person =>
      person.ids.map(id => [id, person.student?.id ?? id] as const)));
  }

  /** Unlike `owners`, this also knows the hand-ins of standings. */
  ownersOf(handIn: HandIn): readonly Person[] {
    return this.owners.get(this.original(handIn)) ?? [];
  }

  isWithdrawn(handIn: HandIn, lab: number): boolean {
    return this.withdrawn.some(entry => entry.handIn === handIn && entry.lab === lab);
  }

  withdrawnLabs(person: Person): readonly number[] {
    const entries = this.withdrawn.filter(entry => entry.person === person);
    return [...new Set(entries.map(({lab}) => lab))].sort((a, b) => a - b);
  }

  /** Lists the hand-ins that staff have withdrawn from this lab of a student. */
  withdrawnHandIns(person: Person, lab: number): readonly HandIn[] {
    return [...new Set(this.listWithdrawn(person, lab).map(({handIn}) => handIn))];
  }

  listWithdrawals(person: Person, lab: number): readonly ActLine[] {
    return [...new Set(this.listWithdrawn(person, lab).map(({act}) => act))];
  }

  private listWithdrawn(person: Person, lab: number): typeof this.withdrawn {
    return this.withdrawn.filter(entry => entry.lab === lab && entry.person === person);
  }

  private findNamed({student, submission, checksum}: StudentReference): readonly Person[] {
    if (student !== undefined && certainKeysOf(student).length > 0) {
      return this.register.peopleBehind({submission, students: [student], isAbsent: true});
    }
    const named = [...this.seen.values()].filter(({names}) => names.has(submission))
      .map(({person}) => person);
    if (named.length === 0) return this.findAuthors(submission, checksum);
    if (named.length < 2 || student?.name === undefined) return named;
    // An anonymous group is called by its own name in every lab, so its files say who is meant.
    const owners = checksum === undefined ? [] : this.findRevealed(checksum, submission);
    const called = (owners.length > 0 ? owners : named)
      .filter(person => person.student?.name === student.name);
    return called.length > 0 ? called : owners;
  }

  /** Finds the students of a pseudonym that is gone: by its files, or else by its number. */
  private findAuthors(submission: string, checksum: string | undefined): readonly Person[] {
    const byFiles = checksum === undefined ? [] : this.findRevealed(checksum);
    if (byFiles.length > 0) return byFiles;
    const named = this.revealed.listHidden(submission)
      .flatMap(handIn => this.revealed.findByNumber(handIn));
    return findOnlyTeam(named.map(handIn => this.ownersOf(handIn)));
  }

  /** Finds nobody if students of different submissions have handed in these files. */
  private findRevealed(checksum: string, submission?: string): readonly Person[] {
    return findOnlyTeam((this.ownersByChecksum().get(checksum) ?? [])
      .filter(([handIn]) => submission === undefined || handIn.submission === submission)
      .map(([, people]) => people));
  }

  private findRestoredIds(members: readonly Member[]): People['restoredIds'] {
    return members.flatMap(({student = {}}) => {
      const listed = student.id;
      const {id} = this.sightings.ids.withCurrentId(student);
      return listed === undefined || id === undefined || id === listed ? [] : {listed, id};
    });
  }

  private readSections({runs, lists}: HandIns): ListedSections {
    const sections = new ListedSections();
    const rosters = [...runs.filter(run => run.isClassList !== true), ...lists];
    for (const list of inTime([...classListsIn(runs), ...rosters])) {
      for (const member of list.members) {
        for (const student of studentsOf(member).filter(({section}) => section !== undefined)) {
          const sighting = {submission: member.name, students: [student], isAbsent: true};
          for (const person of this.register.peopleBehind(sighting)) {
            sections.add(person, {...member, student}, list);
          }
        }
      }
    }
    return sections;
  }

  private skipOldTimes(handIns: readonly HandIn[]): readonly HandIn[] {
    const counting = withoutOldTimes(handIns);
    for (const [position, copy] of counting.entries()) {
      const handIn = handIns[position]!;
      if (copy !== handIn) this.originals.set(copy, this.original(handIn));
    }
    return counting;
  }

  private original(handIn: HandIn): HandIn {
    return this.originals.get(handIn) ?? handIn;
  }

  /** A roster or a declaration may have changed the submission's owners since the withdrawal. */
  private findWithdrawnOwners(
    act: Withdrawal & {readonly at: string}, named: readonly Person[],
  ): readonly Person[] {
    const findStated = ({submission, stated: {students = []}}: HandIn): readonly Person[] =>
      students.flatMap(student => this.find({student, submission}));
    const candidates = this.parts
      .filter(({handIn}) => (handIn.at ?? '') <= act.at && isWithdrawnBy(handIn, act));
    // Another team of one of these students may have handed in the same files.
    const isUnchanged = candidates.some(({owners}) =>
      owners.length === named.length && owners.every(person => named.includes(person)));
    if (isUnchanged) return named;
    const part = candidates.findLast(({handIn, owners}) =>
      [...owners, ...findStated(handIn)].some(person => named.includes(person)));
    return part?.owners ?? [];
  }

  private withdraw(person: Person, withdrawal: Withdrawal & ActLine): void {
    const seen = this.seen.get(person);
    if (seen === undefined) return;
    const handIns = seen.handIns.flatMap(handIn => {
      if (!isWithdrawnBy(handIn, withdrawal)) return handIn;
      const {lab} = withdrawal;
      this.withdrawn.push({person, handIn: this.original(handIn), lab, act: withdrawal});
      const rest = withoutLab(handIn, lab);
      if (rest !== undefined) this.originals.set(rest, this.original(handIn));
      return rest ?? [];
    });
    this.seen.set(person, {...seen, handIns});
  }

  private seeAll(telling: readonly RunLine[], handIns: HandIns): void {
    const handedIn = new Set(handIns.submissions);
    // A newer line about a single student corrects the older line with the same name.
    const newest = new Map(telling.flatMap(run => run.members.map(member =>
      [JSON.stringify([run.isClassList, member.name, member.students]), {member, run}] as const)));
    // Names under which something was handed in are newer than any other.
    for (const {member, run} of newest.values()) {
      const isAbsent = member.handedInNothing === true && run.schema >= 4;
      if (handedIn.has(member.name) && !isAbsent) continue;
      for (const person of this.ownersBehind(member, run)) this.see(person, member.name);
    }
    const byName = new Map<string, HandIn[]>();
    for (const {handIn, owners: people} of this.parts) {
      this.owners.set(handIn, people);
      for (const person of people) this.see(person, handIn.submission).handIns.push(handIn);
      byName.set(handIn.submission, [...byName.get(handIn.submission) ?? [], handIn]);
    }
    for (const {labs, members} of telling) {
      const ofRun = members.filter(member => member.handedInNothing !== true).flatMap(({name}) =>
        byName.get(name)?.findLast(one => one.assignment.some(lab => labs.includes(lab))) ?? []);
      for (const handIn of ofRun) {
        for (const person of this.owners.get(handIn) ?? []) this.see(person, handIn.submission);
      }
    }
  }

  private see(person: Person, name: string): Seen {
    const seen = this.seen.get(person) ?? {person, names: new Set<string>(), handIns: []};
    this.seen.set(person, seen);
    seen.names.delete(name);
    seen.names.add(name);
    return seen;
  }

  /**
   * Groups the students who have handed in everything together. An override or an excuse reaches
   * them all, and they count as the team of a lab that has no other.
   */
  private findConstantTeams(): readonly (readonly Seen[])[] {
    const numbers = new Map([...this.owners.keys()].map((handIn, n) => [handIn, n]));
    const describe = ({handIns, names}: Seen): string => (handIns.length === 0
      ? JSON.stringify([...names])
      : handIns.map(one => `${numbers.get(this.original(one))} ${one.assignment}`).join(';'));
    const inClass = [...this.seen.values()].filter(({person}) => !this.removed.has(person));
    return [...Map.groupBy(inClass, describe).values()];
  }

  /** A declared team keeps its name in the reports, whichever member has uploaded last. */
  private findTeamName(person: Person, handIns: readonly HandIn[]): string | undefined {
    const lab = handIns.at(-1)?.assignment.at(-1);
    const team = lab === undefined ? undefined : this.teams.teamOf(person, lab);
    if (team === undefined || team.members.length < 2) return undefined;
    return areSamePeople(team.members, this.ownersOf(handIns.at(-1)!)) ? team.name : undefined;
  }
}

/** Returns nobody unless one of the teams includes all the others. */
function findOnlyTeam(teams: readonly (readonly Person[])[]): readonly Person[] {
  const everybody = [...new Set(teams.flat())];
  return teams.some(team => team.length === everybody.length) ? everybody : [];
}
