/**
 * Says whose each hand-in is, from the claims that runs and lists make about a submission's name.
 *
 * Promises: a claim holds for the labs of its own assignment. A later claim overrules it only for
 * the same labs, and only if it is a correction or is about the same bytes. A hand-in without any
 * claim belongs to whom staff have confirmed, or else is looked up in the class list. Failing that,
 * its name means what it meant in another lab, and the run says so. In a course that never holds
 * for a group. A group's submission in a connected Moodle follows fetched-owners.ts instead.
 * Read next: register.ts, which finds out who is who; old-claims.ts, for earlier kits' journals.
 */
import {definedFields} from '../../host/json';
import {checksumOf} from '../../runner/submission/checksum';
import {stemOf} from '../../grade/intake/open-file-tree';
import type {PlatformName} from '../../grade/intake/submission';
import type {Anonymity} from './anonymity';
import {
  findBySimilarId, findByWholeName, findInClassLists, indexClassList, withLogins,
} from './class-lookup';
import {areOtherNumbers, ConfirmedOwners} from './confirmed-owners';
import {FetchedOwners} from './fetched-owners';
import {IdHistory} from './id-history';
import {findByIdWord} from './id-words';
import type {HandIn, HandIns} from '../journal/hand-ins';
import {
  accountKey, isForOneAssignment, platformNameIn, studentBy,
} from './identity-keys';
import type {Member, PeopleLine, RunLine, Stated} from '../journal/journal';
import {OldClaims, oldMention} from './old-claims';
import {SettledNames} from './settled-names';
import type {StudentIndex} from './student-index';
import {classListsIn, inTime} from '../journal/telling-runs';
import {studentsOf} from '../../grade/model/grade';
import type {Student} from '../../grade/model/grade';
import {plainKey} from '../model/name-keys';
import {listCopies} from './rosters/member-lines';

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
  /** Each has a lab, and Moodle's number of the student in it: '3 501'. */
  readonly participantKeys?: readonly string[];
  /** True if the names of other downloads have corrected its platform's name or number. */
  readonly wasMisread?: true;
  /** True if Moodle hides this group's members. Its name then leads to no student. */
  readonly hidesMembers?: true;
  /** Whether nothing was handed in under this name. */
  readonly isAbsent: boolean;
  /** True if only a similar name suggests these students. */
  readonly isSuggested?: boolean;
  /** True if that suggestion comes from an id among the words of the name. */
  readonly isByIdWord?: true;
  /** True if only another lab's list gives these students to the submission's name. */
  readonly isCarriedOver?: boolean;
  /** Staff have confirmed the students. In a dispute, two clones have confirmed different ones. */
  readonly confirmed?: 'agreed' | 'disputed';
}

export interface SightingList {
  readonly sightings: readonly Sighting[];
  readonly isClassList?: boolean;
  /** True for a class list that came after a grading, and was replaced before the next one. */
  readonly wasUnused?: boolean;
  /** Only the list of a single hand-in has this. */
  readonly isBeforeSchema9?: boolean;
}

/** A hand-in, cut down to the labs for which it has the same owners. */
export interface OwnedPart {
  readonly handIn: HandIn;
  readonly sighting: Sighting;
}

/** A name in a run, a list or a hand-in. It is a claim if it names students. */
export interface Mention {
  readonly submission: string;
  readonly students: readonly Student[];
  readonly platformName: PlatformName | undefined;
  readonly isAbsent: boolean;
  /** ISO 8601. */
  readonly at: string;
  /** Absent in an old line. */
  readonly labs?: readonly number[];
  readonly digest?: string;
  readonly stated?: Pick<Stated, 'attemptAt' | 'record'>;
  readonly isCorrection?: boolean;
  /** A repeat is no claim, because another clone may have corrected what it repeats. */
  readonly isRepeat?: boolean;
  /** True before schema 4. */
  readonly isOld?: true;
}

export interface RunMember extends Member {
  /** An archive's ending is no part of its student's name. Older gradings lack this rule. */
  readonly isMatchedByStem?: true;
  /** An id among the words of its name suggests its student. Older gradings lack this rule. */
  readonly isSearchedForId?: true;
}

export type Owners =
  Pick<Sighting, 'students' | 'isSuggested' | 'isByIdWord' | 'isCarriedOver' | 'confirmed'>;

/** Kits before 0.9.0 called such a copy by its whole file name: 'leekim_LATE_4102_9001_work'. */
const COPY_AS_NAME = /^(.+?)_(?:LATE_)?(\d+)_\d{3,}_/;

export class Sightings {
  /** The newest first. */
  readonly lists: readonly SightingList[];
  /** In the order of time. */
  readonly parts: readonly OwnedPart[];
  readonly ids: IdHistory;
  readonly fetched: FetchedOwners;
  private readonly submissionKeys: ReadonlySet<string>;
  /** Each has a lab and a name without its ending: '3 s17'. */
  private readonly stemKeys: ReadonlySet<string>;
  /** Each key has a lab and a name. The value is the time of its first run that looked for ids. */
  private readonly idSearchTimes: ReadonlyMap<string, string>;
  private readonly claimsByName: ReadonlyMap<string, readonly Mention[]>;
  /** The students who have a copy of a team's upload on Canvas, by names like 'leekim_4102'. */
  private readonly studentByCopy: ReadonlyMap<string, Student | undefined>;
  private readonly oldClaims: OldClaims;
  private readonly confirmed: ConfirmedOwners;
  private readonly names: SettledNames;
  private readonly classLists: readonly StudentIndex<Student>[];
  private readonly courseBeganAt: string | undefined;

  constructor(
    {runs, lists, all, acts}: Pick<HandIns, 'runs' | 'lists' | 'all' | 'acts'>,
    private readonly anonymity: Anonymity,
  ) {
    this.names = new SettledNames({runs, all}, anonymity);
    const classLists = classListsIn(runs);
    this.classLists = classLists.map(({members}) => indexClassList(members)).reverse();
    this.courseBeganAt = classLists[0]?.at;
    const told = inTime([...runs.filter(run => run.isClassList !== true), ...lists]);
    this.ids = new IdHistory([
      ...classLists.map(({members}) => ({students: members.map(withLogins), isClassList: true}))
        .reverse(),
      ...told.map(({members}) => ({students: members.flatMap(studentsOf), isClassList: false}))
        .reverse(),
      ...all.map(({stated}) => ({students: stated.students ?? [], isClassList: false})).reverse(),
    ]);
    this.confirmed = new ConfirmedOwners(acts, this.ids);
    this.submissionKeys = new Set(all.map(({submission}) => plainKey(submission)));
    this.stemKeys = new Set(runs.flatMap(listStemKeys));
    this.idSearchTimes = new Map(inTime(runs).toReversed().flatMap(listIdSearches));
    const claims = [
      ...all.map(handInMention),
      ...told.flatMap(line => line.members.map(member => memberMention(member, line))),
    ].filter(({submission, students}) => submission !== '' && students.length > 0)
      .filter(({isRepeat}) => isRepeat !== true)
      .sort(compareClaims);
    this.claimsByName = Map.groupBy(claims, ({submission}) => submission);
    this.fetched = new FetchedOwners({acts, all}, this.claimsByName);
    this.studentByCopy = new Map(all.flatMap(listCopies).map(({name, student}) => [name, student]));
    this.oldClaims = new OldClaims(claims.filter(({isOld}) => isOld));
    this.parts = this.fetched.shareGradings(all.flatMap(handIn => this.partsOf(handIn)));
    const unused = findUnusedClassLists(runs);
    this.lists = [
      // The class list is the instructor's own word, so it counts before all others.
      ...[...told, ...classLists].toReversed().map(line => ({
        sightings: line.members.map(member => this.ofMember(member, line)),
        isClassList: line.kind === 'run' && line.isClassList === true,
        wasUnused: unused.has(line),
      })),
      ...this.parts.toReversed().map(({sighting, handIn}) => ({
        sightings: [sighting],
        isBeforeSchema9: (handIn.schema ?? 0) < 9,
      })),
    ];
  }

  ofMember(member: Member, line: RunLine | PeopleLine): Sighting {
    if (line.kind === 'run' && line.isClassList === true) {
      const students = member.accounts === undefined ? studentsOf(member) : [withLogins(member)];
      return {submission: member.name, students, isAbsent: true};
    }
    const mention = memberMention(member, line);
    return this.sightingFrom(mention, this.ownersOf(mention, mention.labs?.at(-1)));
  }

  /** Lists whom runs and lists have named for a submission, the newest last. */
  listClaims(submission: string): readonly Mention[] {
    return this.claimsByName.get(submission) ?? [];
  }

  private partsOf(handIn: HandIn): readonly OwnedPart[] {
    const mention = handInMention(handIn);
    const owners = handIn.assignment
      .map(lab => ({lab, ...this.fetched.ownersOf(handIn, lab) ?? this.ownersOf(mention, lab)}));
    const byStudents = new Map(owners.map(one => [JSON.stringify(one.students), one]));
    if (byStudents.size < 2) {
      const only = owners[0] ?? this.ownersOf(mention, undefined);
      return [{handIn, sighting: this.sightingFrom(mention, only)}];
    }
    return [...byStudents].map(([key, owner]) => {
      const own = owners.filter(one => JSON.stringify(one.students) === key).map(({lab}) => lab);
      return {handIn: cutToLabs(handIn, own), sighting: this.sightingFrom(mention, owner)};
    });
  }

  private sightingFrom(
    {submission, platformName: stated, isAbsent, labs = []}: Mention,
    {students, isSuggested = false, isByIdWord, isCarriedOver = false, confirmed}: Owners,
  ): Sighting {
    const sighting = {
      submission, students, isAbsent, isSuggested, isCarriedOver,
      ...isByIdWord && {isByIdWord}, ...confirmed && {confirmed},
    };
    // The platform's name would lead to one side of a dispute.
    if (stated === undefined || confirmed === 'disputed') return sighting;
    const platformName = this.names.settle(stated, submission);
    const {name, number, isForAssignment} = platformName;
    const hidesMembers =
      students.length === 0 && this.anonymity.hidesMembers({submission, assignment: labs});
    return {
      ...sighting, byPlatform: studentBy(platformName),
      ...definedFields({name, account: accountKey(platformName)}),
      ...isForAssignment && !isAbsent && {participantKeys: labs.map(lab => `${lab} ${number}`)},
      ...platformName !== stated && {wasMisread: true}, ...hidesMembers && {hidesMembers},
    };
  }

  private ownersOf(mention: Mention, lab: number | undefined): Owners {
    const numbers = mention.platformName?.numbers;
    const claims = (this.claimsByName.get(mention.submission) ?? [])
      .filter(({platformName}) => !areOtherNumbers(platformName?.numbers, numbers));
    // Brightspace's name is matched in the register, whether it has the student's number or not.
    const classLists = numbers === undefined ? this.classLists : [];
    const covers = ({labs}: Mention): boolean =>
      (labs === undefined ? mention.isOld === true : lab === undefined || labs.includes(lab));
    const overruling = claims.findLast(claim => claim.at >= mention.at &&
      (covers(claim) ? corrects(claim, mention) : namesOtherDownload(claim, mention)));
    const own = mention.isOld ? this.oldClaims.ownersOf(mention)
      : mention.students.length > 0 ? mention : undefined;
    const repeated = mention.isRepeat === true
      ? claims.findLast(claim => claim.at <= mention.at && covers(claim)) : undefined;
    const owners = overruling ?? repeated ?? own ?? claims.findLast(covers) ??
      this.confirmed.ownersOf(mention, lab) ?? findInClassLists(classLists, mention.submission);
    if (owners !== undefined) return owners;
    if (claims.length > 0) return this.carriedOver(mention, claims);
    const [, who, number] = COPY_AS_NAME.exec(mention.submission) ?? [];
    const copyOwner = this.studentByCopy.get(`${who}_${number}`);
    if (copyOwner !== undefined) return {students: [copyOwner]};
    // An archive keeps its ending if another submission has the same name.
    const stem = stemOf(mention.submission);
    if (stem !== mention.submission && this.stemKeys.has(`${lab} ${stem}`)) {
      return this.ownersOf({...mention, submission: stem}, lab);
    }
    return findBySimilarId(classLists, mention.submission, this.submissionKeys) ??
      findByWholeName(classLists, mention.submission) ??
      this.suggestById(mention.submission, lab) ?? {students: []};
  }

  private suggestById(submission: string, lab: number | undefined): Owners | undefined {
    const gradedAt = this.idSearchTimes.get(`${lab} ${submission}`);
    return gradedAt === undefined ? undefined : findByIdWord(this.classLists, submission, gradedAt);
  }

  /** Plain `grade` has always taken the last roster for a run without one. */
  private carriedOver({at, submission, labs = []}: Mention, claims: readonly Mention[]): Owners {
    const {students = []} = claims.findLast(one => one.at <= at) ??
      claims.find(one => one.students.length === 1) ?? {};
    const isInCourse = this.courseBeganAt !== undefined && at > this.courseBeganAt;
    const isGroup =
      students.length > 1 || this.anonymity.hidesMembers({submission, assignment: labs});
    return students.length === 0 || isGroup && isInCourse
      ? {students: []} : {students, isCarriedOver: true};
  }
}

export function cutToLabs(handIn: HandIn, labs: readonly number[]): HandIn {
  return {
    ...handIn, assignment: labs, asked: handIn.asked.filter(lab => labs.includes(lab)),
    labs: handIn.labs.filter(({lab}) => labs.includes(lab)),
  };
}

function findUnusedClassLists(runs: readonly RunLine[]): ReadonlySet<RunLine | PeopleLine> {
  const ordered = inTime(runs);
  const firstGrading = ordered.findIndex(({isClassList}) => isClassList !== true);
  return new Set(ordered.filter(({isClassList}, place) => firstGrading >= 0 &&
    place > firstGrading && isClassList === true && ordered[place + 1]?.isClassList === true));
}

function listStemKeys({members, labs}: RunLine): readonly string[] {
  return members
    .filter((member: RunMember) => member.isMatchedByStem === true)
    .flatMap(({name}) => labs.map(lab => `${lab} ${stemOf(name)}`));
}

function listIdSearches({members, labs, at = ''}: RunLine): readonly (readonly [string, string])[] {
  return members
    .filter((member: RunMember) => member.isSearchedForId === true)
    .flatMap(({name}) => labs.map(lab => [`${lab} ${name}`, at] as const));
}

/** A claim is about all attempts in its download, including those that its run did not grade. */
function corrects(claim: Mention, {digest, stated}: Mention): boolean {
  if (claim.isCorrection === true) return true;
  if (digest === undefined) return false;
  if (claim.digest === digest) return true;
  const {attempts = []} = claim.stated?.record ?? {};
  return attempts.some(([attemptAt, checksum]) =>
    attemptAt === (stated?.attemptAt ?? '') && checksum === (digest && checksumOf(digest)));
}

/**
 * One roster may have lines for the downloads of several assignments. Such a line counts for a name
 * that a platform uses only once. Moodle uses a group's name again, whoever is in the group.
 */
function namesOtherDownload(claim: Mention, {platformName, students}: Mention): boolean {
  if (platformName === undefined || !isForOneAssignment(platformName)) return false;
  const isGroup = Math.max(claim.students.length, students.length) > 1;
  return (claim.isAbsent || claim.isCorrection === true) &&
    !(isGroup && platformName.platform === 'moodle');
}

function handInMention(handIn: HandIn): Mention {
  const {submission, digest, isOldFormat, assignment, at = '', stated} = handIn;
  const {students = [], platformName} = stated;
  const mention = {
    submission, digest, platformName, students: named(students), isAbsent: false,
    isRepeat: stated.repeatsOwners === true,
  };
  return isOldFormat ? oldMention(mention, students)
    : {...mention, students: claimed(students, mention), at, labs: assignment, stated};
}

function memberMention(member: Member, line: RunLine | PeopleLine): Mention {
  const students = studentsOf(member);
  const labs = line.kind === 'run' ? line.labs : member.labs;
  const mention = {
    submission: member.name, students: named(students), isAbsent: member.handedInNothing === true,
    // A list gives only the name of a download.
    platformName: member.platformName ?? platformNameIn(member.name),
    isCorrection: line.kind === 'people' && line.isCorrection === true,
    isRepeat: member.repeatsOwners === true,
  };
  return line.schema < 4 || labs === undefined ? oldMention(mention, students)
    : {...mention, students: claimed(students, mention), at: line.at ?? '', labs};
}

/** A correction counts more than other claims that were made at the same time. */
function compareClaims(one: Mention, other: Mention): number {
  return Number(one.at > other.at) - Number(one.at < other.at) ||
    Number(one.isCorrection === true) - Number(other.isCorrection === true);
}

/**
 * A number on Canvas makes a claim only if the download's own name lacks it. That holds for a team
 * whose members have a copy each, also after one of them was forgotten.
 */
function claimed(
  students: readonly Student[], {submission, platformName}: Omit<Mention, 'at' | 'students'>,
): readonly Student[] {
  const isByNumbers = submission !== '' && platformName?.number === undefined &&
    students.every(({canvasId}) => canvasId !== undefined);
  return isByNumbers ? students : named(students);
}

/** Students of whom more is known than their number on Canvas. */
function named(students: readonly Student[]): readonly Student[] {
  return students.filter(({id, email, name}) => (id ?? email ?? name) !== undefined);
}
