/**
 * What journals amount to: who is in the class, and the grade of each.
 *
 * Promises: a grade of a lab stands until that lab is graded again, whatever else was handed in
 * since; a total is the sum of the grades that stand, and what was never graded is said. Worth,
 * dates, penalties, overrides and what is revealed are the newest policy's, and names are the
 * newest roster's. The end of a run and a merge are this one function.
 * Read next: people/standings.ts; student-grade.ts, for the grade of each; reports/reports.ts.
 */
import path from 'node:path';
import {allLabs} from '../../scenario/labs';
import {listedSections} from '../people/listed-sections';
import type {DueFor} from './time/due-dates';
import {HandIns} from '../journal/hand-ins';
import type {HandIn} from '../journal/hand-ins';
import {journalFile} from '../journal/journal';
import type {Member, RunLine} from '../journal/journal';
import {shareOf} from '../journal/shards';
import {deadlineMs, findAnonymousLabs, findStrictLabs, findWaiting} from './time/missed-labs';
import type {Waiting} from './time/missed-labs';
import {People} from '../people/people';
import type {Person} from '../people/register';
import {studentsAmong} from '../people/standings';
import type {Standing} from '../people/standings';
import {PersonalActs} from './time/personal-acts';
import {PolicyNames} from './policy-names';
import {ABSENT_FROM_EXAM, isExcusedFrom} from './cell-states';
import {listConfirmed} from './confirmations';
import {EarlierZeros} from './time/earlier-zeros';
import {ExtraResults} from './extra-results';
import {FailureTexts} from './failure-texts';
import {withMoodleDates} from './time/fetched-dates';
import {FileTimes} from './time/file-times';
import {asGroupResult, GradeBook} from './grade-book';
import type {Team} from './line-owners';
import {
  dueFor, findDeadlineMs, gradeOf, hadZero, hasGradedWork, wholeGradeOf,
} from './student-grade';
import type {Class, ClassLab} from './student-grade';
import {StaffComments} from './marks/staff-comments';
import {StaffEntries} from './marks/staff-entries';
import {Reach} from './reach';
import {policyThatStands, runsWithMembers, wholeRuns} from '../journal/telling-runs';
import {hasSameTestsAndSeeds} from '../journal/same-tests';
import {versionsOf} from '../journal/versions';
import type {Version} from '../journal/versions';
import {studentsOf} from '../../grade/model/grade';
import type {Grade} from '../../grade/model/grade';
import {worthByDefault, worthOf} from '../../grade/model/policy';
import type {Policy} from '../../grade/model/policy';
import {Witnesses} from './time/witnesses';

export interface ClassGrades {
  /** The newest run. Its policy also has the due dates that come from Moodle. */
  readonly run: RunLine;
  /** The runs over downloads of Canvas or Moodle, with the newest last. */
  readonly downloads: readonly RunLine[];
  /** Labs that anybody was to be graded in, and that are worth something, in order. */
  readonly labs: readonly ClassLab[];
  /**
   * Each student has one, in the order of names. Without a course, a group may have one result.
   * Long texts and pictures are left out: `whole` has them.
   */
  readonly grades: readonly Grade[];
  /** In the class, and in the shard if it is one, but not graded yet. */
  readonly absent: readonly string[];
  /** Empty grades for the students whom no run has reached. Reports only count them. */
  readonly unreached?: readonly Grade[];
  /** In one of their labs graded by another kit, or on other seeds, than its newest run asked. */
  readonly others: readonly string[];
  /** Names in the lists of an exam or a hunt that fit nobody, or several students. */
  readonly extraStrangers: ExtraResults['strangers'];
  readonly extras?: ExtraResults;
  readonly people: People;
  /** Submissions that a stopped run, or one with --only, has left out. */
  readonly waiting: readonly Waiting[];
  /** Only these labs can be missed. A lab joins them with its first grading. */
  readonly strictLabs: readonly number[];
  /** Lists the labs that a grade lacks, and that fall due between the newest run and this time. */
  listNewlyDue(grade: Grade, ms: number): readonly number[];
  /** The last moment at which a student is in time, also in a lab that is not graded yet. */
  findDeadlineMs(standing: Standing, lab: number): number;
  /** True if a student had a 0 in this lab before her first upload came. */
  hadZero(standing: Standing, lab: number): boolean;
  readonly fileTimes: FileTimes;
  /** The acts that were not undone. */
  readonly acts: HandIns['acts'];
  /** The journal's own lines. Its runs are not joined or filtered. */
  readonly journal?: Pick<HandIns, 'runs' | 'lists' | 'doubts' | 'given' | 'damaged'>;
  /** All acts, also those that were undone. */
  listHistory(): HandIns['history'];
  readonly entries: StaffEntries;
  /** Takes only this class's own grades. A group's one result has its first member's standing. */
  standingOf(grade: Grade): Standing;
  /** Returns the grade's student. Only a group's one result has several. */
  peopleOf(grade: Grade): readonly Person[];
  /** Returns nothing if the student has left the class, or if no run has reached her. */
  gradeOf(person: Person): Grade | undefined;
  /** Returns one result for partners, unless something in their grades is one member's own. */
  findGroupResult(members: readonly Grade[]): Grade | undefined;
  /** The grade that its student would have if she had only these submissions. */
  gradeFrom(grade: Grade, handIns: readonly HandIn[]): Grade;
  /** The grade that its student would have if the policy had these columns. */
  gradeWithColumns(grade: Grade, columns: NonNullable<Policy['columns']>): Grade;
  /** Says whom the settings reach. */
  readonly reach: Reach;
  /** One of the grades with all there is to know, read from its journal. */
  whole(grade: Grade): Grade;
  /** A text that changes whenever `whole` may add other texts to this lab. */
  textsStamp(grade: Grade, lab: number): string;
  /** True if `whole` lacks texts, because a file in failures/ is missing or damaged. */
  hasLostTexts(grade: Grade): boolean;
  /** True if such damage has shown only on reading the file. */
  hasHiddenDamage(grade: Grade): boolean;
}

/** Of one journal, in which a run has begun. */
export function classGradesIn(file: string): ClassGrades {
  const handIns = new HandIns();
  handIns.read(file);
  const isOfShard = file !== journalFile(path.dirname(file));
  return isOfShard
    ? classGradesOf(runsWithMembers(handIns.runs), handIns) : wholeClassGrades(handIns);
}

/** The grades in a folder's own journal; undefined if no run has begun there. */
export function classGradesInFolder(
  folder: string, {withSamples = false} = {},
): ClassGrades | undefined {
  const handIns = new HandIns();
  handIns.read(journalFile(folder));
  if (!withSamples) handIns.dropSamples();
  return handIns.runs.length === 0 ? undefined : wholeClassGrades(handIns);
}

/**
 * @param people may be given if the journal says the same about them as when they were found.
 * @param unchanged has the grades of those students who need not be settled again.
 */
export function wholeClassGrades(
  handIns: HandIns, people?: People, unchanged?: ReadonlyMap<Person, Grade>,
): ClassGrades {
  const runs = wholeRuns(runsWithMembers(handIns.runs), policyThatStands(handIns.runs));
  return classGradesOf(runs, handIns, people, unchanged);
}

/** @param runs those that say who is in the class, the newest last; at least one. */
export function classGradesOf(
  runs: readonly RunLine[], handIns: HandIns, knownPeople?: People,
  unchanged?: ReadonlyMap<Person, Grade>,
): ClassGrades {
  if (runs.length === 0) throw new Error('no run has begun');
  const members = new Map(runs.toSorted((a, b) => Number(!a.isClassList) - Number(!b.isClassList))
    .flatMap(one => one.members).map(member => [member.name, member]));
  const people = knownPeople ?? new People(runs, handIns);
  const standings = people.standings.filter(({names}) => names.some(name => members.has(name)));
  const of = classOf({runs, handIns, people, standings});
  const {run} = of;
  const {lists, doubts, given, damaged} = handIns;
  const book = new GradeBook(of, standings);
  const {standingOf} = book;
  const all = book.settleAll(unchanged);
  const isReached = (grade: Grade): boolean => hasGradedWork(standingOf(grade)) ||
    standingOf(grade).names
      .every(name => members.get(name)?.handedInNothing === true || handIns.of(name).length > 0);
  const isShown = (grade: Grade): boolean => (run.shard === undefined
    ? isReached(grade) || lacksOtherLab(grade, of) : hasGradedWork(standingOf(grade)));
  const grades = all.filter(isShown);
  const gradeByPerson = new Map(grades.flatMap(grade =>
    book.peopleOf(grade).map(person => [person, grade] as const)));
  const mine = new Set(shareOf(handedIn(run.members), run.shard));
  return {
    run, people, grades, labs: of.labs, entries: of.entries, waiting: of.waiting,
    acts: handIns.acts, listHistory: () => handIns.history,
    journal: {runs: handIns.runs, lists, doubts, given, damaged},
    downloads: runs.filter(one => one.members.some(({uploads}) => uploads)),
    standingOf, peopleOf: book.peopleOf, findGroupResult: book.findGroupResult,
    gradeOf: person => gradeByPerson.get(person),
    gradeFrom: (grade, some) => gradeOf({...standingOf(grade), handIns: some}, of),
    gradeWithColumns: (grade, columns) =>
      gradeOf(standingOf(grade), {...of, run: {...run, policy: {...run.policy, columns}}}),
    reach: of.reach, strictLabs: of.strictLabs, fileTimes: of.fileTimes,
    hadZero: (standing, lab) => hadZero(standing, lab, of),
    findDeadlineMs: (standing, lab) =>
      deadlineMs(lab, dueFor(standing, {...of, labs: [{lab, pointsMost: 0}]}), run.policy),
    listNewlyDue: (grade, ms) =>
      listNotYetDue(grade).filter(lab => findDeadlineMs(standingOf(grade), lab, of) < ms),
    absent: all.filter(grade => !isReached(grade))
      .filter(grade => run.shard === undefined || mine.has(standingOf(grade).title))
      .map(({submission}) => submission),
    unreached: all.filter(grade => !isReached(grade) && !isShown(grade)),
    others: grades.filter(grade => isByOthers(standingOf(grade), runs))
      .map(({submission}) => submission),
    extraStrangers: of.extras.strangers, extras: of.extras,
    ...textsOfGrades(book, of),
  };
}

/** A deadline also matters for an excused lab, because its worth scales her total from then on. */
function listNotYetDue({notGraded = [], overdue = [], cells = []}: Grade): readonly number[] {
  const excusedInAdvance = cells.flatMap(({key, state, wouldCount}) =>
    (typeof key === 'number' && state === 'excused' && !wouldCount ? key : []));
  return [...notGraded.filter(lab => !overdue.includes(lab)), ...excusedInAdvance];
}

/** An upload that waits does not hide missing work. Labs of earlier kits get no new 0 this way. */
function lacksOtherLab({missed = [], unwitnessed = []}: Grade, {witnesses}: Class): boolean {
  return [...missed, ...unwitnessed].some(lab => !witnesses.hasFormerRule(lab));
}

function textsOfGrades(
  {standingOf}: GradeBook, of: Class,
): Pick<ClassGrades, 'whole' | 'textsStamp' | 'hasLostTexts' | 'hasHiddenDamage'> {
  const texts = new FailureTexts();
  const versionsByHandIns = new Map<readonly HandIn[], readonly Version[]>();
  const versionsIn = (grade: Grade): readonly Version[] => {
    const {handIns} = standingOf(grade);
    const versions = versionsByHandIns.get(handIns) ?? versionsOf(handIns).flat();
    versionsByHandIns.set(handIns, versions);
    return versions;
  };
  return {
    whole: grade => (hasGradedWork(standingOf(grade))
      ? asGroupResult(wholeGradeOf(standingOf(grade), of, texts), grade) : grade),
    textsStamp: (grade, lab) => versionsIn(grade).filter(({found}) => found.lab === lab)
      .map(({grading}) => texts.stamp(grading)).join(),
    hasLostTexts: grade => versionsIn(grade).some(({grading}) => texts.isLost(grading)),
    hasHiddenDamage: grade => versionsIn(grade).some(({grading}) => texts.hasHiddenDamage(grading)),
  };
}

/**
 * Returns a search for the tutor groups and extensions of a submission that a run is about to
 * grade. It finds nothing unless the journal knows all of the submission's students.
 */
export function knownDueDates(
  known: HandIns, run: RunLine, knownPeople?: People,
): (submission: Omit<Member, 'uploads'>) => DueFor | undefined {
  if (known.runs.length === 0) return () => undefined;
  const runs = [...runsWithMembers(known.runs), run];
  const people = knownPeople ?? new People(runs, known);
  const of = classOf({runs, handIns: known, people, standings: people.standings});
  return submission => {
    const owners = people.ownersBehind(submission, run);
    const standings = owners.flatMap(person => people.standingOf(person) ?? []);
    const stated = studentsOf(submission);
    if (standings.length === 0 || owners.length < stated.length) return undefined;
    const dates = standings.map(standing => dueFor(standing, of));
    return {
      entries: dates.flatMap(({entries}) => entries),
      sectionsFor: lab =>
        [...stated.flatMap(listedSections), ...dates.flatMap(({sectionsFor}) => sectionsFor(lab))],
    };
  };
}

interface StoredClass {
  readonly runs: readonly RunLine[];
  readonly handIns: HandIns;
  readonly people: People;
  readonly standings: readonly Standing[];
}

function classOf({runs, handIns, people, standings}: StoredClass): Class {
  const teams = listConstantTeams(standings);
  const asked = runs.at(-1)!;
  const dated = withMoodleDates(asked.policy, handIns.acts);
  const run = dated === asked.policy ? asked : {...asked, policy: dated};
  const policy = new PolicyNames(teams, people.currentIds).rename(run.policy);
  const entries = new StaffEntries(handIns.acts, people);
  const reach = new Reach(policy, people, handIns);
  const fileTimes = new FileTimes(handIns);
  return {
    entries, comments: new StaffComments(entries, handIns.home),
    run, labs: labsOf(runs, handIns, run.policy),
    reach, extras: new ExtraResults(policy, teams, people),
    acts: new PersonalActs(handIns.acts, people, reach, dated),
    begunColumns: findBegunColumns(standings, {entries, reach, run}),
    gradedLabs: findGradedLabs(standings, reach),
    absentFromExam:
      new Set(listConfirmed(ABSENT_FROM_EXAM, handIns.acts, people).flatMap(own => own.people)),
    waiting: findWaiting(runs, handIns, people),
    fileTimes, earlierZeros: new EarlierZeros(handIns.acts, people, fileTimes),
    anonymousLabs: people.listed.size === 0 ? [] : findAnonymousLabs(people),
    isCourse: runs.some(({isClassList}) => isClassList),
    nowMs: Date.parse(run.at ?? ''), strictLabs: findStrictLabs(handIns, people),
    people, witnesses: new Witnesses(handIns.acts, people),
  };
}

/** Marking has begun in a column once somebody has a mark in it that is not excused. */
function findBegunColumns(
  standings: readonly Standing[], {entries, reach, run}: Pick<Class, 'entries' | 'reach' | 'run'>,
): readonly string[] {
  return Object.keys(run.policy.columns ?? {}).filter(name => standings.some(({person}) =>
    entries.adjustmentsFor(person).some(({column}) => column === name) &&
    !isExcusedFrom(name, reach.excusesOf(person), run.policy)));
}

/** One early submission does not grade a lab for the class, and no dropout holds it up. */
function findGradedLabs(standings: readonly Standing[], reach: Reach): ReadonlySet<number> {
  const students = standings
    .map(({person, handIns}) =>
      ({person, labs: handIns.flatMap(({labs}) => labs.map(({lab}) => lab))}))
    .filter(({labs}) => labs.length > 0);
  const begun = [...new Set(students.flatMap(({labs}) => labs))];
  return new Set(begun.filter(lab => {
    const without = students.filter(({labs}) => !labs.includes(lab));
    const owing = without.filter(({person}) => !reach.excusesOf(person).includes(lab));
    return students.length - without.length >= owing.length;
  }));
}

function labsOf(
  runs: readonly RunLine[], handIns: HandIns, policy: Policy,
): readonly ClassLab[] {
  const graded = handIns.all.flatMap(({labs}) => labs);
  const points = new Map(allLabs().map(lab => [lab.number, worthByDefault(lab)]));
  for (const {lab, points: own} of graded) points.set(lab, own);
  const asked = new Set([...runs.flatMap(({labs}) => labs), ...graded.map(({lab}) => lab)]);
  return [...asked].sort((a, b) => a - b)
    .map(lab => ({lab, pointsMost: worthOf(policy, {number: lab, points: points.get(lab) ?? 0})}))
    .filter(({pointsMost}) => pointsMost > 0);
}

/** A line in the list of an exam may name the students who have handed in everything together. */
function listConstantTeams(standings: readonly Standing[]): readonly Team[] {
  return standings.filter(({person, constantTeam}) => person === constantTeam[0])
    .map(({names, constantTeam: people}) => ({names, people, students: studentsAmong(people)}));
}

/** Names in the folder of submissions, which shards share out. */
export function handedIn(members: readonly Member[]): readonly string[] {
  return members.filter(({handedInNothing}) => handedInNothing !== true).map(({name}) => name);
}

/** Whether any lab was last graded in another way than the newest run of that lab asked for. */
function isByOthers({handIns}: Standing, runs: readonly RunLine[]): boolean {
  const labs = new Map(handIns.flatMap(({labs: graded, grading}) =>
    graded.map(({lab}) => [lab, grading] as const)));
  return [...labs].some(([lab, grading]) => {
    const run = runs.findLast(one => one.labs.includes(lab));
    return run !== undefined && grading !== undefined && !hasSameTestsAndSeeds(lab, run, grading);
  });
}
