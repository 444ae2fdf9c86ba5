/**
 * The part of a student's grade that goes to one assignment: its labs, and nothing else.
 *
 * Promises: it is cut from the grade of the whole term, because free days join the labs. It is
 * built from named fields, so a new field of a grade stays out. Another lab changes it only through
 * the attempt that counts and the cost of lateness.
 * Read next: formats/shared-feedback.ts, for a group; feedback.ts, which then removes the unseen
 * tests.
 */
import {definedFields} from '../../host/json';
import type {HandIn} from '../journal/hand-ins';
import {settledPoints} from '../../grade/model/grade';
import type {Grade, LabGrade} from '../../grade/model/grade';
import {describePassedOver} from '../../grade/model/lab-account';
import type {LabAccount} from '../../grade/model/lab-account';
import {coveredTime} from '../model/lateness';
import {labsInWords} from './remarks';

/** Its sums are 0, and no report may show them. */
export interface AssignmentPart extends Grade {
  readonly assignedLabs: readonly number[];
  /** True if it has only what the members of a group share. */
  readonly isShared?: true;
  /** True if lateness is left out, because it may not be the same for all members. */
  readonly isBeforeLateness?: boolean;
}

export type FileFacts = Pick<Grade, 'digest' | 'files' | 'passedOver' | 'typeErrors' |
  'typeErrorQuote' | 'renamedFiles' | 'unclearFiles' | 'release' | 'slips'>;

export const NO_FILES: FileFacts =
  {digest: '', files: [], passedOver: [], typeErrors: [], slips: []};
export const NO_SUMS = {points: 0, pointsMost: 0, total: 0, typePenalty: 0} as const;

/** @param handIns are all of the student's, in the order in which they were graded. */
export function findOwnPart(
  grade: Grade, assignedLabs: readonly number[], handIns: readonly HandIn[],
): AssignmentPart {
  const {schema, policy, sandbox, student, students, timeZone} = grade;
  const isAssigned = (lab: number | undefined): boolean =>
    lab !== undefined && assignedLabs.includes(lab);
  const cut = <Entry extends {readonly lab?: number}>(entries: readonly Entry[] = []): Entry[] =>
    entries.filter(({lab}) => isAssigned(lab));
  const cutNumbers = (numbers: readonly number[] = []): number[] => numbers.filter(isAssigned);
  const labs = cut(grade.labs);
  const accounts = cut(grade.accounts).map(withoutTypePenalty);
  const own = handIns.filter(({assignment}) => assignment.some(isAssigned));
  const described = findDescribed(own, labs);
  return {
    schema, policy, sandbox, ...definedFields({student, students, timeZone}),
    // A grade has the name and the kit of its newest submission, which may be another lab's.
    submission: described?.submission ?? grade.submission,
    kit: described?.grading?.kit ?? grade.kit,
    assignedLabs, labs, accounts,
    late: cut(grade.late), ownDueDates: cut(grade.ownDueDates), refusals: cut(grade.refusals),
    adjustments: cut(grade.adjustments), comments: cut(grade.comments), columns: cut(grade.columns),
    cells: cut(grade.cells).map(({wouldCount: _ofTotal, ...cell}) => cell),
    missed: cutNumbers(grade.missed), excused: cutNumbers(grade.excused),
    withdrawn: cutNumbers(grade.withdrawn), awaitingTime: cutNumbers(grade.awaitingTime),
    ...described?.grading === undefined ? NO_FILES : pickFileFacts(described.grading),
    fileOrigins: [...described?.grading?.fileOrigins ?? [], ...describePassedOver(accounts)],
    slips: listSlips(own, assignedLabs),
    ...NO_SUMS,
  };
}

export function pickFileFacts(facts: FileFacts): FileFacts {
  const {digest, files, passedOver, typeErrors, slips} = facts;
  const {typeErrorQuote, renamedFiles, unclearFiles, release} = facts;
  return {
    digest, files, passedOver, typeErrors, slips,
    ...definedFields({typeErrorQuote, renamedFiles, unclearFiles, release}),
  };
}

/** The part describes the files that count. If none do, it describes the last graded ones. */
function findDescribed(handIns: readonly HandIn[], labs: readonly LabGrade[]): HandIn | undefined {
  const counts = (handIn: HandIn): boolean => handIn.labs.some(found =>
    labs.some(({lab, checksum}) => lab === found.lab && checksum === found.checksum));
  return handIns.findLast(counts) ?? handIns.findLast(handIn => handIn.labs.length > 0);
}

function listSlips(handIns: readonly HandIn[], labs: readonly number[]): readonly string[] {
  const found = handIns.flatMap(handIn => handIn.labs);
  const ofLabs = labs.flatMap(lab => found.findLast(own => own.lab === lab)?.slips ?? []);
  return [...new Set([...handIns.at(-1)?.grading?.slips ?? [], ...ofLabs])];
}

/** The penalty is in no lab's cell, and it moves on to each newer submission. */
function withoutTypePenalty(account: LabAccount): LabAccount {
  const attempts = account.attempts.map(({isChargedForTypes: _isCharged, ...attempt}) => attempt);
  return {...account, attempts};
}

/** Lists the labs that have points, whether or not they have a result. */
export function listCells(
  {assignedLabs, isShared}: AssignmentPart, seen: Grade,
): readonly {readonly lab: number; readonly points: number}[] {
  // A group's part may lack a result that its members have.
  const labs = isShared ? seen.labs.map(({lab}) => lab) : assignedLabs;
  return labs.flatMap(lab => {
    const points = settledPoints(seen, lab);
    return points === undefined ? [] : {lab, points};
  });
}

/** A reader must know these sentences before she reads the points. */
export function listPartNotices(part: AssignmentPart): readonly string[] {
  const notices: string[] = [];
  if (part.isShared) {
    const lateness = part.isBeforeLateness === true ? ' Its points are before lateness.' : '';
    notices.push(`This is the feedback that your whole group shares.${lateness} It leaves out ` +
      'anything that concerns only one of you. Your instructor has your own page, with your ' +
      'total.');
  }
  if (part.late.some(late => coveredTime(late) > 0 || late.isForfeited === true)) {
    notices.push('Your labs share their free late time, so another lab can change these points.');
  }
  return notices;
}

/** The words are the same for every student, so they give nothing away. */
export function describeScope({assignedLabs}: AssignmentPart): string {
  return `This feedback covers only ${labsInWords(assignedLabs)}. If type errors cost points in ` +
    'your course, or your instructor sets your total, that shows only in the total.';
}
