/**
 * Rewrites a journal without one student.
 *
 * Promises: the new journal replaces the old one only if it gives everybody else the same points.
 * A group keeps the hand-ins and the due dates that it shared with the student. The rewrite also
 * compacts the journal, so lines of undone acts go, too.
 * Read next: people/forgotten-student.ts; journal/compact.ts.
 */
import path from 'node:path';
import {checksumOf} from '../../runner/submission/checksum';
import {rename} from '../../system/held-files.js';
import {removeNow} from '../../system/remove-folder.js';
import {syncFolder} from '../../system/sync-folder';
import {WrongUse} from '../../system/wrong-use';
import {newAct, newActId} from '../journal/acts';
import type {ActLine, ExtendEntry} from '../journal/acts';
import {linesThatStand, runsThatStand, writeJournal} from '../journal/compact';
import {withoutTellingNotes} from '../journal/doubts';
import type {DoubtLine} from '../journal/doubts';
import type {Change} from '../journal/edits';
import {withoutMovesOf} from '../journal/former-rules';
import {givenWithout} from '../journal/given';
import type {GivenLine} from '../journal/given';
import {HandIns} from '../journal/hand-ins';
import type {HandIn} from '../journal/hand-ins';
import {lockResults} from '../journal/journal';
import type {JournalLine, Member, PeopleLine, RunLine} from '../journal/journal';
import {lineHash, wholeLinesIn} from '../journal/journal-lines';
import {withPolicyEdit} from '../journal/last-policy';
import {studentsOf} from '../../grade/model/grade';
import type {Student} from '../../grade/model/grade';
import {wholeClassGrades} from '../points/class-grades';
import {findStudent, referToPerson} from '../people/find-student';
import {actWithout, ForgottenStudent} from '../people/forgotten-student';
import {widenPeople} from './former-students';
import {nameList} from '../people/name-list';
import {absorbShards} from './one-journal';
import type {TeamPart} from '../people/declared-teams';
import type {People} from '../people/people';
import {changesIn, pairStudents, pointsByStudent} from '../points/point-changes';
import type {StudentPair, StudentPoints} from '../points/point-changes';
import type {Person} from '../people/register';
import {MEMORY_FILE} from '../reports/writing/report-files';
import {clearReports, removeTraces} from '../reports/reports';
import {isTellingName, withoutTellingTeams} from '../people/team-names';
import {Tombstone} from '../people/tombstone';
import {listGivenUpgrades} from '../reports/former-memory';
import {appendAct} from './undo';

/** Also removes all reports and known verdicts. @throws WrongUse, CannotWrite, FolderInUse */
export function forgetInResults(file: string, word: string): ForgottenStudent {
  const unlock = lockResults(file);
  const [folder, draft] = [path.dirname(file), `${file}.draft`];
  try {
    absorbShards(file, newAct({type: 'merge'}));
    const handIns = new HandIns();
    handIns.read(file);
    const grades = wholeClassGrades(handIns);
    handIns.given.push(...listGivenUpgrades(folder, handIns.given, grades));
    const people = widenPeople(grades.people, word, file);
    const {person, label} = findStudent(people, word);
    const student = new ForgottenStudent(person, people);
    const others = pointsByStudent(grades).filter(one => one.label !== label);
    const tombstone = new Tombstone(newActId());
    const rewrite = new Rewrite(student, people, tombstone);
    writeJournal(draft, rewrite.lines(handIns));
    const pairs = compareWith(draft, others);
    const staying = new Set(Array.from(wholeLinesIn(draft), lineHash));
    const dropped = Array.from(wholeLinesIn(file), lineHash).filter(hash => !staying.has(hash));
    const shared = [...rewrite.renamed.keys()].filter(name => student.ofOthers.has(name));
    const marks = tombstone.hashWords({...student.wordsByKind(), shared, typed: [word]});
    const act = newAct({type: 'forget', kept: pairs.flatMap(lostDueDates), dropped, marks});
    const number = (handIns.history.at(-1)?.number ?? 0) + 1;
    appendAct(draft, {...act, id: tombstone.id, number});
    refuseMoves(compareWith(draft, others), label);
    rename(draft, file);
    syncFolder(folder);
    // The next reports take the others' marks from an older kit's memory, and then remove it.
    clearReports(folder, [MEMORY_FILE]);
    removeTraces(folder);
    return student;
  } finally {
    removeNow(draft);
    unlock();
  }
}

/** Lets a forgotten student come back. @param lifts the ids of the acts that forgot them. */
export function readmitInResults(file: string, lifts: readonly string[], id: string): void {
  const unlock = lockResults(file);
  try {
    appendAct(file, {...newAct({type: 'readmit', lifts}), id});
  } finally {
    unlock();
  }
}

function compareWith(draft: string, before: readonly StudentPoints[]): readonly StudentPair[] {
  const handIns = new HandIns();
  handIns.read(draft);
  return pairStudents(before, pointsByStudent(wholeClassGrades(handIns)));
}

function lostDueDates({before, after}: StudentPair): readonly ExtendEntry[] {
  if (before === undefined || after === undefined) return [];
  return (before.grade.ownDueDates ?? [])
    .filter(({lab, dueAt}) =>
      !after.grade.ownDueDates?.some(one => one.lab === lab && one.dueAt === dueAt))
    .map(({lab, dueAt}) => ({who: after.who, lab, extension: {due: dueAt}}));
}

function refuseMoves(pairs: readonly StudentPair[], label: string): void {
  const moved = pairs.filter(pair => changesIn(pair).length > 0 ||
    (pair.before?.isHeld ?? false) !== (pair.after?.isHeld ?? false));
  if (moved.length === 0) return;
  throw new WrongUse(`forgetting ${label} would change the grade of ` +
    `${nameList(moved.map(({before, after}) => (before ?? after)!.label))}, so nothing was ` +
    'removed. Give them their own entries in the policy, or name their submissions in a roster');
}

class Rewrite {
  /** New names of the shared submissions whose names tell the student. */
  readonly renamed = new Map<string, string>();
  /** The anonymous uploads of others stay, because marks follow the reveal through them. */
  private readonly revealed: HandIn[] = [];
  /** These anonymous uploads may be the student's. Each has come again with a name. */
  private readonly droppedPseudonyms = new Set<string>();

  constructor(
    private readonly student: ForgottenStudent, private readonly people: People,
    tombstone: Tombstone,
  ) {
    for (const {handIn, authors} of people.listRevealed()) {
      if (authors.length > 0 && !authors.includes(student.person)) this.revealed.push(handIn);
      else this.droppedPseudonyms.add(handIn.submission);
    }
    for (const {submission} of this.revealed) this.droppedPseudonyms.delete(submission);
    for (const name of student.ofOthers) this.droppedPseudonyms.delete(name);
    for (const part of people.parts) {
      const {submission, stated} = part.handIn;
      const owners = this.findTold(part);
      const isNamedByPlatform = stated.platformName?.name !== undefined &&
        owners.includes(student.person) && stated.platformName.platform !== 'clones';
      const tells = isNamedByPlatform || (owners.includes(student.person)
        ? student.isPartOf(submission) : student.isMentionedIn(submission));
      if (!tells) continue;
      this.renamed.set(submission, tombstone.aliasFor(submission));
    }
  }

  *lines(handIns: HandIns): Generator<JournalLine> {
    const {parts, sightings} = this.people;
    const ranks = new Map(sightings.parts.map(({handIn}, rank) => [handIn.position, rank]));
    const kept = parts.flatMap(part => this.handIn(part.handIn, this.findTold(part)))
      .concat(this.revealed).sort((a, b) => ranks.get(a.position)! - ranks.get(b.position)!);
    for (const line of linesThatStand(runsThatStand(handIns), handIns, kept)) {
      yield* this.line(line, kept);
    }
  }

  private line(line: JournalLine, kept: readonly HandIn[]): readonly JournalLine[] {
    switch (line.kind) {
      case 'act': return this.act(line);
      case 'found': case 'seen': return [line];
      case 'doubt': return [this.doubt(line, kept)];
      case 'given': return [this.given(line)];
      case 'people': return [{...line, members: this.members(line)}];
      case 'run': return [this.run({...line, members: this.members(line)})];
    }
  }

  /** An older kit's hashes do not say whose they are, so they all go. */
  private given({formerHashes: _all, ...line}: GivenLine): GivenLine {
    const {student, people} = this;
    return givenWithout(line, who =>
      people.find(who).includes(student.person) || student.isMentionedIn(who.submission) ||
      this.droppedPseudonyms.has(who.submission));
  }

  private members(line: RunLine | PeopleLine): readonly Member[] {
    const others = line.members.flatMap(member => this.member(member, line));
    return withoutTellingTeams(others, name => isTellingName(name, this.student));
  }

  private run(line: RunLine): RunLine {
    const {student, people} = this;
    const kept = withoutMovesOf(line, who =>
      people.find(who).includes(student.person) || student.isMentionedIn(who.submission));
    return {...kept, ...withPolicyEdit(line, policy => student.withoutEntries(policy))};
  }

  /** A partner's upload does not tell the student, so it need not name its owners from now on. */
  private findTold({handIn, named, owners}: TeamPart): readonly Person[] {
    const {student} = this;
    return named.includes(student.person) || student.isPartOf(handIn.submission) ? owners : named;
  }

  private doubt(line: DoubtLine, kept: readonly HandIn[]): DoubtLine {
    if (line.finding.kind === 'tests') return line;
    const finding = withoutTellingNotes(line.finding,
      text => this.renamed.has(text) || this.student.withoutMentions(text) !== text);
    const checksums = new Set(kept.map(({digest}) => checksumOf(digest)));
    const leftBehind = finding.leftBehind.filter(checksum => checksums.has(checksum));
    return {...line, finding: {...finding, leftBehind}};
  }

  private handIn(handIn: HandIn, owners: readonly Person[]): readonly HandIn[] {
    const {students: named = [], platformName, ...times} = handIn.stated;
    const students = this.remaining(named, owners);
    if (students === undefined) return [];
    const submission = this.renamed.get(handIn.submission) ?? handIn.submission;
    const keepsPlatform = platformName !== undefined && submission === handIn.submission;
    const stated = {
      ...times, ...students.length === 0 ? {} : {students}, ...keepsPlatform ? {platformName} : {},
    };
    return [{...handIn, submission, stated}];
  }

  private member(member: Member, line: RunLine | PeopleLine): readonly Member[] {
    const {student: _first, students: _all, platformName, uploads, ...rest} = member;
    const {register, sightings} = this.people;
    const students = this.remaining(
      studentsOf(member), register.peopleBehind(sightings.ofMember(member, line)));
    if (students === undefined || this.student.submissions.has(member.name)) return [];
    if (this.droppedPseudonyms.has(member.name)) return [];
    const name = this.renamed.get(member.name) ?? member.name;
    const keepsUploads = uploads !== undefined && name === member.name &&
      !uploads.some(file => this.student.isMentionedIn(file));
    return [{
      ...rest, name, ...platformName !== undefined && name === member.name ? {platformName} : {},
      ...students.length === 0 ? {} : {student: students[0]!},
      ...students.length < 2 ? {} : {students}, ...keepsUploads ? {uploads} : {},
    }];
  }

  /** The students that a line names from now on; undefined if it was the student's alone. */
  private remaining(
    named: readonly Student[], owners: readonly Person[],
  ): readonly Student[] | undefined {
    const others = owners.filter(person => person !== this.student.person);
    if (others.length === owners.length) return named.filter(one => !this.student.is(one));
    if (others.length === 0) return undefined;
    // The line's own words about the others keep their tutor groups of that time.
    return others.flatMap(person => named.find(one =>
      this.people.find({student: one, submission: ''}).includes(person)) ?? person.student ?? []);
  }

  private act(act: ActLine): readonly ActLine[] {
    const {student, people} = this;
    const own = act.type !== 'edit' ? act
      : {...act, changes: act.changes.flatMap(change => this.splitAmongOwners(change))};
    const kept = actWithout(own, student, who => people.find(who).includes(student.person));
    return kept === undefined ? [] : [kept];
  }

  /** A mark on an anonymous upload has one reference for the whole team. Her partners keep it. */
  private splitAmongOwners(change: Change): readonly Change[] {
    const {student, people} = this;
    const owners = change.who === undefined ? [] : people.find(change.who);
    if (owners.length < 2 || !owners.includes(student.person)) return [change];
    return owners.map(owner => ({...change, who: referToPerson(owner, people, change.lab)}));
  }
}
