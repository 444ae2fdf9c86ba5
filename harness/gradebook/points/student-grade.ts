/**
 * The grade of one student, from all that was ever handed in for her.
 *
 * Promises: a refusal and an error of the grader change no grade that stands, and both are said.
 * Read next: journal/versions.ts, for what was handed in when; settle.ts, for points.
 */
import {definedFields} from '../../host/json';
import {withSources} from './time/account-sources';
import type {EarlierZeros} from './time/earlier-zeros';
import type {FileTimes} from './time/file-times';
import {listOwnSections, ownDueDates} from './time/due-dates';
import type {DueFor} from './time/due-dates';
import {handedInMs} from '../journal/hand-in-order';
import type {Grading, HandIn} from '../journal/hand-ins';
import type {RunLine} from '../journal/journal';
import type {ExpectedLab} from './cell-states';
import type {FailureTexts} from './failure-texts';
import {deadlineMs} from './time/missed-labs';
import type {Waiting} from './time/missed-labs';
import type {People} from '../people/people';
import type {Person} from '../people/register';
import type {ExtraResults} from './extra-results';
import type {PersonalActs} from './time/personal-acts';
import {teamIn} from './reach';
import type {Reach} from './reach';
import {findRefusals} from './refusals';
import {sectionsIn} from '../people/sections';
import type {Standing} from '../people/standings';
import {settleWithAccounts} from './settle';
import type {Settled, Unsettled} from './settle';
import type {StaffComments} from './marks/staff-comments';
import type {StaffEntries} from './marks/staff-entries';
import type {Witnesses} from './time/witnesses';
import {versionsOf} from '../journal/versions';
import type {Version} from '../journal/versions';
import type {LabFound} from '../../grade/model/found';
import {labsInState} from '../../grade/model/cells';
import type {Grade} from '../../grade/model/grade';
import {describePassedOver} from '../../grade/model/lab-account';
import {waitsForSandbox} from '../../grade/model/sandbox-identity';

/** A lab, and what it is worth in the course. */
export interface ClassLab {
  readonly lab: number;
  readonly pointsMost: number;
}

/** The facts that all students of a class share. */
export interface Class {
  readonly run: RunLine;
  readonly labs: readonly ClassLab[];
  readonly reach: Reach;
  readonly extras: ExtraResults;
  readonly acts: PersonalActs;
  readonly entries: StaffEntries;
  readonly comments: StaffComments;
  /** These columns have a mark that counts, from any student of the class. */
  readonly begunColumns: readonly string[];
  /** The students with graded work in these labs are at least as many as those who owe it. */
  readonly gradedLabs: ReadonlySet<number>;
  /** Staff have confirmed that these students were absent from the exam. */
  readonly absentFromExam: ReadonlySet<Person>;
  readonly waiting: readonly Waiting[];
  /** The time of the newest run. */
  readonly nowMs: number;
  readonly isCourse: boolean;
  readonly fileTimes: FileTimes;
  readonly earlierZeros: EarlierZeros;
  /** Only these labs can be overdue. */
  readonly strictLabs: readonly number[];
  /** These labs have anonymous work, which may be any student's. So no student lacks them. */
  readonly anonymousLabs: readonly number[];
  readonly witnesses: Witnesses;
  readonly people: People;
}

/** The grade has no long texts or pictures, and shares equal parts with other grades. */
export function gradeOf(standing: Standing, of: Class): Grade {
  return hasGradedWork(standing)
    ? gradeWith(standing, versionsOf(standing.handIns), of) : gradeWithoutWork(standing, of);
}

export function hasGradedWork({handIns}: Standing): boolean {
  return handIns.some(({grading}) => grading !== undefined);
}

/** This grade has the texts and pictures too, which it reads from the journals. */
export function wholeGradeOf(standing: Standing, of: Class, texts: FailureTexts): Grade {
  const readers = new Map<Grading, (lab: LabFound) => LabFound>();
  const whole = ({found, grading}: Version): LabFound => {
    const addTexts = readers.get(grading) ?? texts.read(grading);
    readers.set(grading, addTexts);
    return addTexts(found);
  };
  const versions = versionsOf(standing.handIns).map(lab =>
    lab.map(version => ({...version, found: whole(version)})));
  return gradeWith(standing, versions, of);
}

function gradeWithoutWork(standing: Standing, of: Class): Grade {
  return {
    ...aboutStudent(standing, of), kit: of.run.kit, digest: '', handedInNothing: true,
    sandbox: {tier: 1, name: 'nothing was run', isSecure: true},
    files: [], passedOver: [], slips: [], ...settledFor(standing, {labs: []}, of),
  };
}

function gradeWith(
  standing: Standing, versions: readonly (readonly Version[])[], of: Class,
): Grade {
  const labs = versions.map(lab =>
    lab.map(version => ({...version, partnerDays: of.acts.partnerDaysFor(standing, version)})));
  const newest = standing.handIns.at(-1);
  const withoutTypeErrors = settledFor(standing, {labs}, of);
  const {kit, sandbox, digest, files, passedOver, typeErrors, times, ...about} =
    lastThatCounts(labs, withoutTypeErrors) ?? describedBy(standing.handIns);
  const {renamedFiles, unclearFiles, release} = about;
  const settled =
    typeErrors.length === 0 ? withoutTypeErrors : settledFor(standing, {labs, typeErrors}, of);
  const hasCountedErrors = ({grading}: HandIn): boolean =>
    grading?.typeErrors === settled.typeErrors;
  const typeErrorQuote = settled.typeErrors === typeErrors
    ? about.typeErrorQuote : standing.handIns.find(hasCountedErrors)?.grading?.typeErrorQuote;
  const why = newest?.refused;
  const origins = [...about.fileOrigins ?? [], ...describePassedOver(settled.accounts)];
  const fileOrigins = origins.length === 0 ? undefined : origins;
  return {
    ...aboutStudent(standing, of), kit, sandbox: findWeakSandbox(labs, settled) ?? sandbox, digest,
    ...why === undefined ? {} : settled.labs.length > 0 ? {newestRefused: why} : {refused: why},
    files, passedOver,
    ...definedFields({release, renamedFiles, unclearFiles, fileOrigins, typeErrorQuote}),
    slips: [...new Set([
      ...newest?.grading?.slips ?? [], ...labs.flatMap(lab => lab.at(-1)?.found.slips ?? []),
      ...listWaitingSlips(standing, settled, of),
    ])],
    ...settled, ...definedFields({times}),
  };
}

/** A program waits until its own labs are graded, even if other labs are handed in meanwhile. */
function listWaitingSlips(
  {handIns}: Standing, {excused}: Settled, {labs}: Class,
): readonly string[] {
  const accepted = handIns.filter(({refused}) => refused === undefined);
  return labs
    .filter(({lab}) => !excused?.includes(lab))
    .map(({lab}) => accepted.findLast(({assignment}) => assignment.includes(lab)))
    .flatMap(handIn => handIn?.grading?.slips ?? [])
    .filter(waitsForSandbox);
}

type AboutStudent = Pick<Grade, 'schema' | 'policy' | 'submission' | 'isAnonymous' | 'isUnlisted' |
  'student' | 'maybeAlso'>;

function aboutStudent(standing: Standing, {run, people}: Class): AboutStudent {
  const {person, name, maybeAlso} = standing;
  return {
    schema: 1, policy: run.policyDigest, submission: name,
    ...people.anonymity.hidesStudent(standing) && {isAnonymous: true},
    ...people.isUnlisted(person) && {isUnlisted: true},
    ...definedFields({student: person.student}), ...maybeAlso.length === 0 ? {} : {maybeAlso},
  };
}

/** The term of a waiting or a nameless sender is unknown, so her grade covers only her uploads. */
function isSenderOnly(standing: Standing, {people}: Class): boolean {
  const {id, email} = standing.person.student ?? {};
  return people.isUnlisted(standing.person) ||
    people.anonymity.hidesStudent(standing) && !id && !email;
}

function listCounted(versions: readonly Version[], {labs}: Settled): Version[] {
  return versions.filter(({found}) =>
    labs.some(({lab, checksum}) => lab === found.lab && checksum === found.checksum));
}

/** A grade is secure only if each of its labs was graded securely. */
function findWeakSandbox(
  labs: readonly (readonly Version[])[], settled: Settled,
): Grade['sandbox'] | undefined {
  return labs
    .flatMap(versions => listCounted(versions, settled).at(-1)?.grading.sandbox ?? [])
    .findLast(({isSecure}) => !isSecure);
}

/** The grading of the last hand-in that counts in a lab; undefined before schema 5. */
function lastThatCounts(
  labs: readonly (readonly Version[])[], settled: Settled,
): Grading | undefined {
  const versions = labs.flat();
  if (versions.every(({dated}) => dated === undefined)) return undefined;
  const last = listCounted(versions, settled)
    .sort((a, b) => handedInMs(a) - handedInMs(b)).at(-1)?.grading;
  // Some labs of the same files may have been graded again, by a newer kit.
  return versions.map(({grading}) => grading).filter(({digest}) => digest === last?.digest)
    .sort((a, b) => a.at.localeCompare(b.at)).at(-1);
}

/** The newest grading of the last hand-in that was neither refused nor ended by the grader. */
function describedBy(handIns: readonly HandIn[]): Grading {
  const gradings = handIns.flatMap(({grading}) => grading ?? []);
  const good = gradings.filter(({digest}) => digest !== '');
  const newest = handIns.at(-1)?.digest;
  return good.findLast(({digest}) => digest === newest) ?? good.at(-1) ?? gradings.at(-1)!;
}

/** Each lab's due date comes from that lab's team. */
export function dueFor(standing: Standing, {labs, reach, acts, people}: Class): DueFor {
  const extensions = labs.flatMap(({lab}) => {
    const team = teamIn(standing, lab, people);
    return [...reach.extensionsFor(team, lab), ...acts.extensionsFor(team, lab, standing.person)];
  });
  const sectionsFor = (lab: number): readonly string[] => {
    const hasHandIn = standing.handIns.some(({asked}) => asked.includes(lab));
    if (hasHandIn) return sectionsIn(standing, lab, people);
    return [...new Set(teamIn(standing, lab, people).flatMap(listOwnSections))];
  };
  return {entries: [...reach.settingsFor(standing.person), ...extensions], sectionsFor};
}

/** The moment after which a lab is overdue for a student. */
export function findDeadlineMs(standing: Standing, lab: number, of: Class): number {
  if (!of.strictLabs.includes(lab)) return Infinity;
  return deadlineMs(lab, dueFor(standing, of), of.run.policy);
}

/** True if the journal knows from after the student's deadline that nothing was handed in. */
function isWitnessed(standing: Standing, lab: number, of: Class): boolean {
  const isWithdrawn = of.people.withdrawnLabs(standing.person).includes(lab);
  const missing = {lab, deadlineMs: findDeadlineMs(standing, lab, of), isWithdrawn};
  return of.witnesses.has(standing.person, missing);
}

/** True if the student had a 0 in this lab before her first upload came. */
export function hadZero(standing: Standing, lab: number, of: Class): boolean {
  return of.earlierZeros.has(standing, lab, findDeadlineMs(standing, lab, of));
}

function judgeDeadline(standing: Standing, lab: number, of: Class): ExpectedLab['deadline'] {
  const ms = findDeadlineMs(standing, lab, of);
  if (ms === Infinity) return 'none';
  if (ms < of.nowMs) {
    return isLacking(standing, lab, of) && isWitnessed(standing, lab, of) ? 'missed' : 'passed';
  }
  return 'ahead';
}

function expectLab(standing: Standing, own: ClassLab, dates: DueFor, of: Class): ExpectedLab {
  const deadline = judgeDeadline(standing, own.lab, of);
  return {...own, deadline, hasBegun: deadline === 'none' && hasBegun(own, dates, of)};
}

/** A lab with hidden names is in no student's total yet. A due date counts without a course too. */
function hasBegun({lab}: ClassLab, dates: DueFor, of: Class): boolean {
  const lastMs = deadlineMs(lab, dates, of.run.policy);
  const isAhead = Number.isFinite(lastMs) && lastMs >= of.nowMs;
  return of.gradedLabs.has(lab) && !of.anonymousLabs.includes(lab) && !isAhead;
}

/** True if no submission is hers, or may be hers. */
function isLacking(standing: Standing, lab: number, of: Class): boolean {
  return standing.maybeAlso.length === 0 && !isHandedIn(standing, lab, of);
}

function isHandedIn(standing: Standing, lab: number, {waiting}: Class): boolean {
  return standing.handIns.some(({assignment}) => assignment.includes(lab)) ||
    waiting.some(entry => entry.lab === lab && entry.people.includes(standing.person));
}

function listWithdrawn(standing: Standing, lab: number, {people}: Class): readonly Version[] {
  const versions = versionsOf(people.withdrawnHandIns(standing.person, lab)).flat();
  return versions.filter(({found}) => found.lab === lab);
}

function findNotOverdue(
  standing: Standing, labs: readonly number[], dates: DueFor, of: Class,
): Pick<Grade, 'notOverdue'> {
  const {policy} = of.run;
  const lacking = labs.filter(lab => of.isCourse && !isHandedIn(standing, lab, of));
  const notOverdue = lacking.map(lab => {
    const [own] = ownDueDates(dates, policy, [lab]);
    const lastMs = deadlineMs(lab, dates, policy);
    const isOpen = Number.isFinite(lastMs) && lastMs >= of.nowMs;
    return {lab, isOpen, ...isOpen && own?.because === 'extension' && {extendedTo: own.dueAt}};
  });
  return notOverdue.length === 0 ? {} : {notOverdue};
}

type LabStates = Pick<Grade, 'notGraded' | 'missed' | 'unwitnessed' | 'overdue' | 'notOverdue' |
  'pending' | 'refusals' | 'withdrawn'>;

function settledFor(
  standing: Standing, {labs, typeErrors = []}: Partial<Unsettled> & Pick<Unsettled, 'labs'>,
  of: Class,
): Settled & LabStates & Pick<Grade, 'comments' | 'accounts' | 'timeZone'> {
  const {run: {policy}, labs: ofClass, extras, entries} = of;
  const hasNoTerm = isSenderOnly(standing, of);
  const dates = dueFor(standing, of);
  const withdrawn = of.people.withdrawnLabs(standing.person);
  const withdrawnByLab = new Map(ofClass.map(({lab}) =>
    [lab, withdrawn.includes(lab) ? listWithdrawn(standing, lab, of) : []]));
  const emptyLabs = ofClass
    .filter(({lab}) => labs.every(([first]) => first?.found.lab !== lab))
    .filter(({lab}) => !hasNoTerm || isHandedIn(standing, lab, of))
    .map(own => expectLab(standing, own, dates, of));
  const {accounts: ofAllLabs, ...settled} = settleWithAccounts({
    ...dates, typeErrors, isCourse: of.isCourse, hasNoTerm, emptyLabs,
    begunColumns: of.begunColumns, excusedExtras: of.reach.excusedExtrasOf(standing.person),
    acceptsFileTimes: (lab, at) => of.fileTimes.covers(lab, at, () => hadZero(standing, lab, of)),
    labs: labs.filter(([first]) => ofClass.some(({lab}) => lab === first?.found.lab)),
    answers: extras.ofStudent(standing.person), isAbsent: of.absentFromExam.has(standing.person),
    adjustments: entries.adjustmentsFor(standing.person),
  }, policy, withdrawnByLab);
  const missing = labsInState(settled, 'missed', 'due', 'open');
  const missed = labsInState(settled, 'missed');
  const notGraded =
    missing.filter(lab => !of.anonymousLabs.includes(lab) || isHandedIn(standing, lab, of));
  // A lab without a deadline can be due, but it is never overdue.
  const overdue = labsInState(settled, 'missed', 'due')
    .filter(lab => emptyLabs.some(own => own.lab === lab && own.deadline !== 'none'));
  const unwitnessed = overdue.filter(lab => !missed.includes(lab) && isLacking(standing, lab, of));
  const refusals = findRefusals(standing.handIns, ofClass.map(({lab}) => lab))
    .filter(({lab}) => !settled.excused?.includes(lab));
  const pending = notGraded
    .filter(lab => isHandedIn(standing, lab, of) && refusals.every(refusal => refusal.lab !== lab));
  const accounts = ofAllLabs
    .filter(({lab, attempts}) => attempts.length > 0 || missed.includes(lab))
    .map(account => withSources(account, {standing, dueFor: dates, of}));
  const comments = of.comments.forStudent(standing, settled);
  return {
    ...settled, ...notGraded.length === 0 ? {} : {notGraded},
    ...missed.length === 0 ? {} : {missed}, ...unwitnessed.length === 0 ? {} : {unwitnessed},
    ...overdue.length === 0 ? {} : {overdue},
    ...findNotOverdue(standing, missing.filter(lab => !overdue.includes(lab)), dates, of),
    ...pending.length === 0 ? {} : {pending},
    ...refusals.length === 0 ? {} : {refusals},
    ...withdrawn.length === 0 ? {} : {withdrawn},
    ...comments.length === 0 ? {} : {comments},
    accounts, ...definedFields({timeZone: policy.timeZone}),
  };
}
