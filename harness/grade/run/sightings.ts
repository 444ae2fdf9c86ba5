/**
 * Says whose each hand-in is, from the claims that runs and lists make about a submission's name.
 *
 * Promises: a claim holds for the labs of its own assignment. A later claim overrules it only for
 * the same labs, and only if it is a correction or is about the same bytes. A hand-in without any
 * claim is looked up in the class list, and then in the assignment before it.
 * Claims in journals before schema 4 hold for all labs of those journals, as they always did.
 * Read next: register.ts, which finds out who is who.
 */
import {studentsOf} from '../grade';
import type {Student} from '../grade';
import type {PlatformName} from '../intake/submission';
import {ClassLookup} from './class-lookup';
import type {HandIn, HandIns} from './hand-ins';
import {
  accountKey, fullNameKey, isForOneAssignment, platformNameIn, studentBy,
} from './identity-keys';
import type {Member, PeopleLine, RunLine} from './journal';
import {classListsIn, inTime} from './telling-runs';

/** One submission, or a line of a list, and the students it is said to be of. */
export interface Sighting {
  readonly submission: string;
  readonly students: readonly Student[];
  /** The student as the platform itself names them. */
  readonly byPlatform?: Student;
  /** The name by which a platform calls the student or the group. */
  readonly name?: string;
  /** The student's account on a platform. */
  readonly account?: string;
  /** Whether nothing was handed in under this name. */
  readonly isAbsent: boolean;
  /** True if only a similar name, or the group of another lab, suggests these students. */
  readonly isSuggested?: boolean;
}

export interface SightingList {
  readonly sightings: readonly Sighting[];
}

/** A hand-in, cut down to the labs for which it has the same owners. */
export interface OwnedPart {
  readonly handIn: HandIn;
  readonly sighting: Sighting;
}

interface Claim {
  readonly students: readonly Student[];
  /** ISO 8601. It is empty before schema 4, so that those claims count as made together. */
  readonly at: string;
  /** Absent if the claim holds for all labs. */
  readonly labs?: readonly number[];
  readonly digest?: string;
  readonly isCorrection?: boolean;
}

/** A name in a run, a list or a hand-in, with its own claim. `students` may be empty. */
interface Mention extends Claim {
  readonly submission: string;
  readonly platformName: PlatformName | undefined;
  readonly isAbsent: boolean;
}

type Owners = Pick<Sighting, 'students' | 'isSuggested'>;

export class Sightings {
  /** The newest first. */
  readonly lists: readonly SightingList[];
  /** In the order of time. */
  readonly parts: readonly OwnedPart[];
  private readonly claimsByName = new Map<string, Claim[]>();
  private readonly claimsByTeam = new Map<string, Claim[]>();
  private readonly classLookup: ClassLookup;

  constructor({runs, lists, all}: Pick<HandIns, 'runs' | 'lists' | 'all'>) {
    const classLists = classListsIn(runs);
    this.classLookup = new ClassLookup(classLists.map(({members}) => members));
    const told = inTime([...runs.filter(run => run.isClassList !== true), ...lists]);
    const mentions = [
      ...all.map(handInMention),
      ...told.flatMap(line => line.members.map(member => memberMention(member, line))),
    ];
    for (const mention of mentions.sort(compareClaims)) this.learn(mention);
    this.parts = all.flatMap(handIn => this.partsOf(handIn));
    this.lists = [
      // The class list is the instructor's own word, so it counts before all others.
      ...[...told, ...classLists].toReversed().map(line =>
        ({sightings: line.members.map(member => this.ofMember(member, line))})),
      ...this.parts.toReversed().map(({sighting}) => ({sightings: [sighting]})),
    ];
  }

  ofMember(member: Member, line: RunLine | PeopleLine): Sighting {
    if (line.kind === 'run' && line.isClassList === true) {
      return {submission: member.name, students: studentsOf(member), isAbsent: true};
    }
    const mention = memberMention(member, line);
    return sightingFrom(mention, this.ownersOf(mention, mention.labs?.at(-1)));
  }

  private partsOf(handIn: HandIn): readonly OwnedPart[] {
    const mention = handInMention(handIn);
    const owners = handIn.assignment.map(lab => ({lab, ...this.ownersOf(mention, lab)}));
    const byStudents = new Map(owners.map(one => [JSON.stringify(one.students), one]));
    if (byStudents.size < 2) {
      const only = owners[0] ?? this.ownersOf(mention, undefined);
      return [{handIn, sighting: sightingFrom(mention, only)}];
    }
    return [...byStudents].map(([key, owner]) => {
      const own = owners.filter(one => JSON.stringify(one.students) === key).map(({lab}) => lab);
      const part = {
        ...handIn, assignment: own, asked: handIn.asked.filter(lab => own.includes(lab)),
        labs: handIn.labs.filter(({lab}) => own.includes(lab)),
      };
      return {handIn: part, sighting: sightingFrom(mention, owner)};
    });
  }

  private learn(mention: Mention): void {
    const {submission, students, platformName} = mention;
    if (students.length > 0) append(this.claimsByName, submission, mention);
    if (students.length > 1 && platformName?.name !== undefined) {
      append(this.claimsByTeam, fullNameKey(platformName.name), mention);
    }
  }

  private ownersOf(mention: Mention, lab: number | undefined): Owners {
    const {submission, platformName, students, at, digest} = mention;
    const claims = this.claimsByName.get(submission) ?? [];
    const covers = ({labs}: Claim): boolean =>
      (labs === undefined ? at === '' : lab === undefined || labs.includes(lab));
    const isUnique = platformName !== undefined && isForOneAssignment(platformName);
    const overruling = claims.findLast(claim => claim.at >= at && (isUnique || covers(claim) &&
      (claim.isCorrection === true || digest !== undefined && claim.digest === digest)));
    const claim = overruling ?? (students.length > 0 ? mention : claims.findLast(covers));
    if (claim !== undefined) return {students: claim.students};
    const listed = this.classLookup.find(submission);
    if (listed !== undefined) return listed;
    const ofTeam = this.claimsByTeam.get(fullNameKey(platformName?.name ?? '')) ?? [];
    // A student keeps the name of a folder. A later group says nothing about an earlier lab.
    const nearest = claims.findLast(one => one.at <= at) ??
      claims.find(one => one.students.length === 1) ?? ofTeam.findLast(one => one.at <= at);
    const found = nearest?.students ?? [];
    return {students: found, isSuggested: found.length > 1 && !isUnique};
  }
}

function handInMention(handIn: HandIn): Mention {
  const {submission, digest, isOldFormat, assignment, stated} = handIn;
  const {students = [], platformName = canvasNameIn(students)} = stated;
  return {
    submission, digest, students: named(students), isAbsent: false,
    platformName: platformName ?? platformNameIn(submission),
    ...isOldFormat ? {at: ''} : {at: handIn.at ?? '', labs: assignment},
  };
}

function memberMention(member: Member, line: RunLine | PeopleLine): Mention {
  const students = studentsOf(member);
  const labs = line.kind === 'run' ? line.labs : member.labs;
  return {
    submission: member.name, students: named(students), isAbsent: member.handedInNothing === true,
    platformName: member.platformName ?? canvasNameIn(students) ?? platformNameIn(member.name),
    isCorrection: line.kind === 'people' && line.isCorrection === true,
    ...line.schema < 4 || labs === undefined ? {at: ''} : {at: line.at ?? '', labs},
  };
}

/** A correction counts more than other claims that were made at the same time. */
function compareClaims(one: Claim, other: Claim): number {
  return Number(one.at > other.at) - Number(one.at < other.at) ||
    Number(one.isCorrection === true) - Number(other.isCorrection === true);
}

function sightingFrom(
  {submission, platformName, isAbsent}: Mention, {students, isSuggested = false}: Owners,
): Sighting {
  const sighting = {submission, students, isAbsent, isSuggested};
  if (platformName === undefined) return sighting;
  const {name} = platformName;
  const account = accountKey(platformName);
  return {
    ...sighting, byPlatform: studentBy(platformName), ...name === undefined ? {} : {name},
    ...account === undefined ? {} : {account},
  };
}

function append(claims: Map<string, Claim[]>, key: string, claim: Claim): void {
  if (key !== '') claims.set(key, [...claims.get(key) ?? [], claim]);
}

/** Students of whom more is known than their number on Canvas. */
function named(students: readonly Student[]): readonly Student[] {
  return students.filter(({id, email, name}) => (id ?? email ?? name) !== undefined);
}

/** Earlier kits kept Canvas' number of a student, and not where it was from. */
function canvasNameIn([student, ...others]: readonly Student[]): PlatformName | undefined {
  return student?.canvasId === undefined || others.length > 0
    ? undefined : {platform: 'canvas', number: student.canvasId};
}
