/**
 * Reduces the grade of an anonymous submission to what the kit and the staff have written.
 *
 * A student can be named by code, prints, thrown messages, values and the names of files.
 * Promises: a new field of a grade, a lab, a test or an attempt is hidden until it is listed here.
 * Points stay the same, and so does a mistake's id, unless it has a word of the student's.
 * Read next: anonymous-view.ts, which applies it to a class.
 */
import {definedFields} from '../../host/json';
import {labTestFolders} from '../../parts/build';
import {listKitFiles, readKitFile} from '../../parts/kit-files';
import {RULE_TABLE} from '../../scenario/rules/table';
import {MISSING_FILE, UNREADABLE} from '../../scenario/errors/fault-watch';
import {LAB_FILES} from '../../scenario/course/file-rule';
import {computedOnce} from '../../system/computed-once';
import {counted} from '../../world/text-layout';
import type {Grade, LabGrade, ScenarioGrade, StaffComment} from '../../grade/model/grade';
import {describePassedOver} from '../../grade/model/lab-account';
import type {Attempt, LabAccount, StaffAccount} from '../../grade/model/lab-account';
import {NEEDS_BETTER_SANDBOX, waitsForSandbox} from '../../grade/model/sandbox-identity';
import {needsMissingFile, UPLOAD_LACKS} from '../points/missing-files';
import {hasBrokenFile, readSyntaxError} from '../points/not-loaded';
import {gradedForm, withListedNames} from '../../grade/model/safety';

export interface StaffGrade extends Grade {
  /** True if the student's own words were left out. Her code must then be left out too. */
  readonly isAnonymized?: true;
}

export const HIDDEN_CODE = 'The code is not shown while names are hidden.';

const OWN_FILE = '(a file that the student named)';
const SEE_JSON = '(its JSON result has the details, which may name the student)';
const REFUSED = `its files cannot be graded ${SEE_JSON}`;
const UNCLEAR = `several files could be the same file of a lab ${SEE_JSON}`;
const SLIP = `the grader could not finish ${SEE_JSON}`;
const PLACE = /^(.+?):(\d{1,7})\b(?: (TS\d{1,6})\b)?/;
const WORDS = /[A-Za-z]\w*/g;
/** The sentences from which a failure's form is made are in these folders, and in the tests. */
const FORM_SOURCES = ['harness/raft', 'harness/guests', 'harness/host', 'harness/protocols'];

const kitWords = computedOnce((): ReadonlySet<string> => {
  const files = [...FORM_SOURCES, ...labTestFolders()].flatMap(listKitFiles);
  return new Set(files.flatMap(file => readKitFile(file).match(WORDS) ?? []));
});

export function anonymizeGrade(grade: StaffGrade): StaffGrade {
  if (grade.isAnonymized === true) return grade;
  const {refused, newestRefused, refusals, unclearFiles, passedOver} = grade;
  const origins = describePassedOver(grade.accounts);
  return {
    isAnonymized: true,
    ...pick(grade, [
      'schema', 'kit', 'policy', 'sandbox', 'submission', 'student', 'students', 'maybeAlso',
      'digest', 'handedInNothing', 'release', 'notGraded', 'missed', 'overdue', 'pending',
      'withdrawn', 'excused', 'points', 'pointsMost', 'quiz', 'hunt', 'columns', 'adjustments',
      'typePenalty', 'late', 'daysLeft', 'hoursLeft', 'ownDueDates', 'timeZone', 'held',
      'override', 'total', 'times', 'isAnonymous', 'isUnlisted', 'unwitnessed', 'awaitingTime',
      'notOverdue', 'cells',
    ]),
    labs: grade.labs.map(anonymizeLab),
    files: grade.files.map(anonymizeFile),
    passedOver: passedOver.length === 0 ? [] : [counted(passedOver.length, 'file')],
    typeErrors: grade.typeErrors.map(error => findPlace(error) ?? 'The type check did not finish.'),
    slips: grade.slips.map(slip => (waitsForSandbox(slip) ? NEEDS_BETTER_SANDBOX : SLIP)),
    ...definedFields({
      refused: refused && REFUSED,
      newestRefused: newestRefused && REFUSED,
      refusals: refusals?.map(own => ({...pick(own, ['lab', 'submittedAt']), reason: REFUSED})),
      unclearFiles: unclearFiles?.slice(0, 1).map(() => UNCLEAR),
      fileOrigins: origins.length === 0 ? undefined : origins,
      comments: grade.comments?.map(anonymizeComment),
      accounts: grade.accounts?.map(anonymizeAccount),
    }),
  };
}

/** Keeps the name of a file only if a lab has chosen it. */
export function anonymizeFile(file: string): string {
  return LAB_FILES.has(file.replace(/^skeleton\//, '')) ? file : OWN_FILE;
}

function anonymizeLab(lab: LabGrade): LabGrade {
  const {earlierStage, safetyBroken, brokenEarlier, pastedCode, handIns} = lab;
  return {
    ...pick(lab, [
      'lab', 'name', 'title', 'points', 'pointsMost', 'checksum', 'counted', 'ownPoints',
      'standInPoints', 'capped', 'stepGains', 'mayBeCappedLater', 'missingFiles',
    ]),
    scenarios: lab.scenarios.map(anonymizeTest),
    ...definedFields({
      earlierStage: earlierStage && anonymizeLab(earlierStage),
      safetyBroken: safetyBroken && withListedNames(safetyBroken),
      brokenEarlier: brokenEarlier?.map(own =>
        pick(own, ['name', 'missingFiles', 'isUnwritten', 'changesVerdict', 'visibility'])),
      pastedCode: pastedCode?.map(own =>
        ({...pick(own, ['firstLine', 'lastLine']), file: anonymizeFile(own.file)})),
      handIns: handIns?.map(own => pick(own, ['submittedAt', 'points', 'isCounted'])),
    }),
  };
}

/** The test has no token, so no page takes its run for one that it may show. */
function anonymizeTest(test: ScenarioGrade): ScenarioGrade {
  const {broke, rule} = test;
  return {
    ...pick(test, [
      'name', 'part', 'section', 'group', 'title', 'isHidden', 'step', 'points', 'pointsMost',
      'verdict', 'seedsRun', 'seedsPassed', 'seedFailed', 'cause', 'isLucky', 'isRuleOnly',
      'isMasked', 'reveal', 'visibility',
    ]),
    ...definedFields({
      rule: readSyntaxError(test) === undefined ? rule : UNREADABLE,
      form: findKitWord(test),
      isOfLoading: test.verdict === 'failed' && hasBrokenFile(test) || undefined,
      broke: broke && withListedNames(broke),
      reason: describeFailure(test),
    }),
  };
}

function describeFailure(test: ScenarioGrade): string | undefined {
  if (needsMissingFile(test)) return `${UPLOAD_LACKS} a file.`;
  if (test.verdict === 'not written') return 'a function that is still missing';
  const syntaxError = readSyntaxError(test);
  if (syntaxError !== undefined) return findPlace(syntaxError) ?? 'A file does not compile';
  const isOtherLoadError = hasBrokenFile(test) && test.rule !== MISSING_FILE;
  if (isOtherLoadError) return 'A file does not load, or lacks an export.';
  const title = RULE_TABLE.get(test.rule ?? '')?.title;
  return title && `${title}.`;
}

/** The first word of a broad rule's form names the mistake. It may be the name of an error. */
function findKitWord(test: ScenarioGrade): string | undefined {
  if (RULE_TABLE.get(test.rule ?? '')?.isBroad !== true) return undefined;
  const form = gradedForm(test);
  const [word = ''] = form.match(WORDS) ?? [];
  if (word === '' || !form.startsWith(word)) return undefined;
  const isOfTest = test.name.replaceAll('-', '_').endsWith(word);
  // The mark keeps a word that equals the test's name from being read as the name of a row.
  return isOfTest || kitWords().has(word) ? `${word} …` : undefined;
}

/** Returns 'skeleton/log.ts:12', or 'skeleton/log.ts:12 TS2322' for a type error. */
function findPlace(error: string): string | undefined {
  const [, file, line, number] = PLACE.exec(error) ?? [];
  if (file === undefined) return undefined;
  const place = `${anonymizeFile(file)}:${line}`;
  return number === undefined ? place : `${place} ${number}`;
}

function anonymizeComment(comment: StaffComment): StaffComment {
  const {place} = comment;
  return {
    ...pick(comment, ['lab', 'text', 'points', 'mistake', 'writtenOn']),
    ...place && {place: {file: anonymizeFile(place.file), line: place.line}},
  };
}

function anonymizeAccount(account: LabAccount): LabAccount {
  return {
    ...pick(account, ['lab', 'dueAt', 'because', 'hasPassedOver', 'visibilities']),
    attempts: account.attempts.map(anonymizeAttempt),
    ...account.forStaff && {forStaff: numberMembers(account.forStaff)},
  };
}

function numberMembers(account: StaffAccount): StaffAccount {
  const {members = [], excusedStudents = [], tutorGroups = [], extensions = []} = account;
  const number = (name: string): string =>
    (members.includes(name) ? `member ${members.indexOf(name) + 1}` : 'a member');
  return {
    ...pick(account, ['classDueAt', 'spent', 'withdrawals', 'lateCosts']),
    members: members.map((_, position) => `member ${position + 1}`),
    excusedStudents: excusedStudents.map(number),
    tutorGroups: tutorGroups.map(group =>
      ({...pick(group, ['name', 'dueAt']), students: group.students.map(number)})),
    extensions: extensions.map(({student, source, dueAt}) =>
      ({source, dueAt, ...student !== undefined && {student: number(student)}})),
  };
}

function anonymizeAttempt(attempt: Attempt): Attempt {
  return pick(attempt, [
    'submittedAt', 'isByFileTimes', 'isTimeUnknown', 'isCounted', 'standing', 'delay', 'result',
    'isOfOtherLabs', 'typeErrorCount', 'isChargedForTypes', 'isLatenessUnknown',
  ]);
}

function pick<Whole extends object, Key extends keyof Whole>(
  whole: Whole, keys: readonly Key[],
): Pick<Whole, Key> {
  const present = keys.filter(key => whole[key] !== undefined);
  return Object.fromEntries(present.map(key => [key, whole[key]])) as Pick<Whole, Key>;
}
