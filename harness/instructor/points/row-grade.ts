/**
 * The grade of one row of a class, from all that was ever handed in for it.
 *
 * Promises: a refusal and an error of the grader change no grade that stands, and both are said.
 * Read next: journal/versions.ts, for what was handed in when; settle.ts, for points.
 */
import {waitsForSandbox} from '../grader/sandbox/sandbox-identity';
import {definedFields} from '../../host/json';
import type {LabFound} from '../grader/found';
import {withSources} from './account-sources';
import type {FileTimesTest} from './file-times';
import {roundPoints} from './grade';
import type {Grade} from './grade';
import {listOwnSections, ownDueDates} from './due-dates';
import type {DueFor} from './due-dates';
import {handedInMs} from '../journal/hand-in-order';
import type {Grading, HandIn} from '../journal/hand-ins';
import type {RunLine} from '../journal/journal';
import type {FailureTexts} from './failure-texts';
import {describePassedOver} from './lab-account';
import {deadlineMs} from './missed-labs';
import type {Waiting} from './missed-labs';
import type {People, Row} from '../people/people';
import type {ExtraResults} from './extra-results';
import type {PersonalActs} from './personal-acts';
import {teamIn} from './reach';
import type {Reach} from './reach';
import {findRefusals} from './refusals';
import {sectionsIn} from '../people/sections';
import {settleWithAccounts} from './settle';
import type {Settled, Unsettled} from './settle';
import type {StaffComments} from './staff-comments';
import type {StaffEntries} from './staff-entries';
import type {Witnesses} from './witnesses';
import {versionsOf} from '../journal/versions';
import type {Version} from '../journal/versions';

/** A lab, and what it is worth in the course. */
export interface ClassLab {
  readonly lab: number;
  readonly pointsMost: number;
}

/** What is the same for all rows. */
export interface Class {
  readonly run: RunLine;
  readonly labs: readonly ClassLab[];
  readonly reach: Reach;
  readonly extras: ExtraResults;
  readonly acts: PersonalActs;
  readonly entries: StaffEntries;
  readonly comments: StaffComments;
  readonly waiting: readonly Waiting[];
  /** The time of the newest run. */
  readonly nowMs: number;
  readonly isCourse: boolean;
  readonly acceptsFileTimes: FileTimesTest;
  /** Only these labs can be overdue. */
  readonly strictLabs: readonly number[];
  /** Nobody is known to lack these, because an anonymous submission may be hers. */
  readonly anonymousLabs: readonly number[];
  readonly witnesses: Witnesses;
  readonly people: People;
}

/** Of a row with hand-ins, without long texts and pictures, and sharing what others have, too. */
export function gradeOf(row: Row, of: Class): Grade {
  return gradeWith(row, versionsOf(row.handIns), of);
}

/** The same with them, read from the journals. */
export function wholeGradeOf(row: Row, of: Class, texts: FailureTexts): Grade {
  const readers = new Map<Grading, (lab: LabFound) => LabFound>();
  const whole = ({found, grading}: Version): LabFound => {
    const addTexts = readers.get(grading) ?? texts.read(grading);
    readers.set(grading, addTexts);
    return addTexts(found);
  };
  const versions = versionsOf(row.handIns).map(lab =>
    lab.map(version => ({...version, found: whole(version)})));
  return gradeWith(row, versions, of);
}

/** Of somebody on the roster who never handed in anything. */
export function gradeOfNobody(row: Row, of: Class): Grade {
  return {
    ...aboutRow(row, of), kit: of.run.kit, digest: '', handedInNothing: true,
    sandbox: {tier: 1, name: 'nothing was run', isSecure: true},
    files: [], passedOver: [], slips: [], ...settledFor(row, {labs: []}, of),
  };
}

function gradeWith(
  row: Row, versions: readonly (readonly Version[])[], of: Class,
): Grade {
  const labs = versions.map(lab =>
    lab.map(version => ({...version, partnerDays: of.acts.partnerDaysFor(row, version)})));
  const newest = row.handIns.at(-1);
  const withoutTypeErrors = settledFor(row, {labs}, of);
  const {kit, sandbox, digest, files, passedOver, typeErrors, times, ...about} =
    lastThatCounts(labs, withoutTypeErrors) ?? describedBy(row.handIns);
  const {renamedFiles, unclearFiles, release} = about;
  const settled =
    typeErrors.length === 0 ? withoutTypeErrors : settledFor(row, {labs, typeErrors}, of);
  const hasCountedErrors = ({grading}: HandIn): boolean =>
    grading?.typeErrors === settled.typeErrors;
  const typeErrorQuote = settled.typeErrors === typeErrors
    ? about.typeErrorQuote : row.handIns.find(hasCountedErrors)?.grading?.typeErrorQuote;
  const why = newest?.refused;
  const origins = [...about.fileOrigins ?? [], ...describePassedOver(settled.accounts)];
  const fileOrigins = origins.length === 0 ? undefined : origins;
  return {
    ...aboutRow(row, of), kit, sandbox: findWeakSandbox(labs, settled) ?? sandbox, digest,
    ...why === undefined ? {} : settled.labs.length > 0 ? {newestRefused: why} : {refused: why},
    files, passedOver,
    ...definedFields({release, renamedFiles, unclearFiles, fileOrigins, typeErrorQuote}),
    slips: [...new Set([
      ...newest?.grading?.slips ?? [], ...labs.flatMap(lab => lab.at(-1)?.found.slips ?? []),
      ...listWaitingSlips(row, settled, of),
    ])],
    ...settled, ...definedFields({times}),
  };
}

/** A program waits until its own labs are graded, even if other labs are handed in meanwhile. */
function listWaitingSlips({handIns}: Row, {excused}: Settled, {labs}: Class): readonly string[] {
  const accepted = handIns.filter(({refused}) => refused === undefined);
  return labs
    .filter(({lab}) => !excused?.includes(lab))
    .map(({lab}) => accepted.findLast(({assignment}) => assignment.includes(lab)))
    .flatMap(handIn => handIn?.grading?.slips ?? [])
    .filter(waitsForSandbox);
}

type AboutRow = Pick<Grade, 'schema' | 'policy' | 'submission' | 'isAnonymous' | 'isUnlisted' |
  'student' | 'students' | 'maybeAlso'>;

function aboutRow(row: Row, {run, people}: Class): AboutRow {
  const {name, students, maybeAlso} = row;
  const [student, ...others] = students;
  return {
    schema: 1, policy: run.policyDigest, submission: name,
    ...people.anonymity.hidesRow(row) && {isAnonymous: true},
    ...isUnlisted(row, people) && {isUnlisted: true},
    ...definedFields({student}), ...others.length === 0 ? {} : {students},
    ...maybeAlso.length === 0 ? {} : {maybeAlso},
  };
}

function isUnlisted(row: Row, people: People): boolean {
  return row.people.every(person => people.isUnlisted(person));
}

/** The term of a waiting or a nameless sender is unknown, so her grade covers only her uploads. */
function isSenderOnly(row: Row, {people}: Class): boolean {
  return isUnlisted(row, people) ||
    people.anonymity.hidesRow(row) && row.students.every(({id, email}) => !id && !email);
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
export function dueFor(row: Row, {labs, reach, acts, people}: Class): DueFor {
  const extensions = labs.flatMap(({lab}) => {
    const team = teamIn(row, lab, people);
    return [...reach.extensionsFor(team, lab), ...acts.extensionsFor(team, lab, row)];
  });
  const sectionsFor = (lab: number): readonly string[] => {
    const hasHandIn = row.handIns.some(({asked}) => asked.includes(lab));
    if (hasHandIn) return sectionsIn(row.team ?? row, lab);
    return [...new Set(teamIn(row, lab, people).flatMap(listOwnSections))];
  };
  return {entries: [...reach.settingsFor(row), ...extensions], sectionsFor};
}

/** The moment after which a lab is overdue for a row. */
export function findDeadlineMs(row: Row, lab: number, of: Class): number {
  return of.strictLabs.includes(lab) ? deadlineMs(lab, dueFor(row, of), of.run.policy) : Infinity;
}

/** True if the journal knows from after the row's deadline that nothing was handed in. */
export function isWitnessed(row: Row, lab: number, of: Class): boolean {
  const isWithdrawn = of.people.withdrawnLabs(row).includes(lab);
  const missing = {lab, deadlineMs: findDeadlineMs(row, lab, of), isWithdrawn};
  return row.people.every(person => of.witnesses.has(person, missing));
}

/** Sorts the overdue labs that have no submission by whether they are a 0. */
function findMissed(
  row: Row, overdue: readonly ClassLab[], of: Class,
): Required<Pick<Grade, 'missed' | 'unwitnessed'>> {
  const lacking = overdue.map(({lab}) => lab)
    .filter(lab => row.maybeAlso.length === 0 && !isHandedIn(row, lab, of));
  const missed = lacking.filter(lab => isWitnessed(row, lab, of));
  return {missed, unwitnessed: lacking.filter(lab => !missed.includes(lab))};
}

function isHandedIn(row: Row, lab: number, {waiting}: Class): boolean {
  return row.handIns.some(({assignment}) => assignment.includes(lab)) ||
    waiting.some(entry => entry.lab === lab && entry.people.some(who => row.people.includes(who)));
}

function listWithdrawn(row: Row, lab: number, {people}: Class): readonly Version[] {
  const versions = versionsOf(people.withdrawnHandIns(row, lab)).flat();
  return versions.filter(({found}) => found.lab === lab);
}

function findNotOverdue(
  row: Row, labs: readonly ClassLab[], dates: DueFor, of: Class,
): Pick<Grade, 'notOverdue'> {
  const {policy} = of.run;
  const lacking = labs.filter(({lab}) => of.isCourse && !isHandedIn(row, lab, of));
  const notOverdue = lacking.map(({lab}) => {
    const [own] = ownDueDates(dates, policy, [lab]);
    const isRunning = own?.because === 'extension' && deadlineMs(lab, dates, policy) >= of.nowMs;
    return {lab, ...isRunning && {extendedTo: own.dueAt}};
  });
  return notOverdue.length === 0 ? {} : {notOverdue};
}

type LabStandings = Pick<Grade, 'notGraded' | 'missed' | 'unwitnessed' | 'overdue' | 'notOverdue' |
  'pending' | 'refusals' | 'withdrawn'>;

function settledFor(
  row: Row, {labs, typeErrors = []}: Partial<Unsettled> & Pick<Unsettled, 'labs'>, of: Class,
): Settled & LabStandings & Pick<Grade, 'comments' | 'accounts' | 'timeZone'> {
  const {run: {policy}, labs: ofClass, extras, entries} = of;
  const hasNoTerm = isSenderOnly(row, of);
  const dates = dueFor(row, of);
  const withdrawn = of.people.withdrawnLabs(row);
  const withdrawnByLab = new Map(ofClass.map(({lab}) =>
    [lab, withdrawn.includes(lab) ? listWithdrawn(row, lab, of) : []]));
  const {accounts: ofAllLabs, ...settled} = settleWithAccounts({
    ...dates, typeErrors, isCourse: of.isCourse, hasNoTerm, acceptsFileTimes: of.acceptsFileTimes,
    labs: labs.filter(([first]) => ofClass.some(({lab}) => lab === first?.found.lab)),
    answers: extras.of(row.team ?? row, row.students[0]),
    adjustments: entries.adjustmentsFor(row),
  }, policy, withdrawnByLab);
  const expected = ofClass.filter(({lab}) => !hasNoTerm || isHandedIn(row, lab, of));
  const missing = expected.filter(({lab}) =>
    settled.excused?.includes(lab) !== true && settled.labs.every(one => one.lab !== lab));
  const notGraded = missing.map(({lab}) => lab)
    .filter(lab => !of.anonymousLabs.includes(lab) || isHandedIn(row, lab, of));
  const overdue = missing.filter(({lab}) => findDeadlineMs(row, lab, of) < of.nowMs);
  const {missed, unwitnessed} = findMissed(row, overdue, of);
  const refusals = findRefusals(row.handIns, ofClass.map(({lab}) => lab))
    .filter(({lab}) => !settled.excused?.includes(lab));
  const pending = notGraded
    .filter(lab => isHandedIn(row, lab, of) && refusals.every(refusal => refusal.lab !== lab));
  const accounts = ofAllLabs
    .filter(({lab, attempts}) => attempts.length > 0 || missed.includes(lab))
    .map(account => withSources(account, {row, dueFor: dates, of}));
  const comments = of.comments.forRow(row, settled);
  // A student without any grade also counts the labs that can never become overdue.
  const undated = missing.filter(({lab}) => findDeadlineMs(row, lab, of) === Infinity);
  const unearned = settled.labs.length === 0 ? [...overdue, ...undated] : overdue;
  return {
    ...settled, ...notGraded.length === 0 ? {} : {notGraded},
    ...missed.length === 0 ? {} : {missed}, ...unwitnessed.length === 0 ? {} : {unwitnessed},
    ...overdue.length === 0 ? {} : {overdue: overdue.map(({lab}) => lab)},
    ...findNotOverdue(row, missing.filter(lab => !overdue.includes(lab)), dates, of),
    ...pending.length === 0 ? {} : {pending},
    ...refusals.length === 0 ? {} : {refusals},
    ...withdrawn.length === 0 ? {} : {withdrawn},
    ...comments.length === 0 ? {} : {comments},
    accounts, ...definedFields({timeZone: policy.timeZone}),
    pointsMost:
      roundPoints(unearned.reduce((sum, lab) => sum + lab.pointsMost, settled.pointsMost)),
  };
}
