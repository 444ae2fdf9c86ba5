/**
 * Turns a student's test results into points. It applies each lab's worth, chooses the hand-in that
 * counts, charges for late days and type errors, and adds the instructor's points by hand.
 *
 * Promises: a pure function of what was found, when it was handed in, and the policy. Nothing that
 * is settled is kept, so a policy may change at any time without a regrade.
 * Read next: cell-states.ts, settle-lab.ts, time/late-days.ts; grade/model/score-sheet.ts, which
 * adds it all up.
 */
import {definedFields} from '../../host/json';
import type {FileTimesTest} from './time/file-times';
import type {Adjustment} from '../journal/acts';
import {ownDueDates, withDueDates} from './time/due-dates';
import type {DueFor} from './time/due-dates';
import type {AnswersByKind} from './extra-results';
import {inOrderOfTime} from '../journal/hand-in-order';
import type {HandedIn} from '../journal/hand-in-order';
import {withMoment} from '../journal/hand-in-times';
import {labsInState} from '../../grade/model/cells';
import type {GradeCell} from '../../grade/model/cells';
import {EXTRAS} from '../../grade/model/extras';
import type {ColumnGrade, ExtraGrades, ExtraKind} from '../../grade/model/extras';
import type {LabFound} from '../../grade/model/found';
import {roundPoints, sumOf} from '../../grade/model/grade';
import type {Grade, LabGrade, OwnDueDate} from '../../grade/model/grade';
import type {LabAccount} from '../../grade/model/lab-account';
import {worthOf} from '../../grade/model/policy';
import type {Policy, StudentPolicy} from '../../grade/model/policy';
import {scoreSheet} from '../../grade/model/score-sheet';
import {decideCells} from './cell-states';
import type {ExpectedLab} from './cell-states';
import {countLateDays} from './time/late-days';
import type {LateDays} from './time/late-days';
import {listAttempts} from './list-attempts';
import {joinRepeatedHandIns} from './repeated-hand-ins';
import {sharedLabGrade} from './settled-labs';
import {
  chargesTypeErrors, chargeTypeErrors, chooseWithTypeErrors, typePenaltyFor,
} from './type-penalty';
import type {ChargedChoice} from './type-penalty';
import {awaitsTime, judgeUndated, withoutUndatedCopies} from './time/undated-work';

/** One hand-in of a lab, with its test results. */
export interface LabHandIn extends Omit<HandedIn, 'grade'> {
  readonly found: LabFound;
  readonly grading?: Pick<Grade, 'files'>;
}

export interface Unsettled extends DueFor {
  /** The labs are in order, and each has its hand-ins, the newest last. */
  readonly labs: readonly (readonly LabHandIn[])[];
  /** These count, unless errors cost points and the hand-ins have their own. */
  readonly typeErrors: readonly string[];
  readonly isCourse?: boolean;
  /** True for a sender whose other work is unknown. She lacks no exam, and has no days left. */
  readonly hasNoTerm?: boolean;
  /** The dates of files count in no lab without it. */
  readonly acceptsFileTimes?: FileTimesTest;
  /** The student's lines in the lists of an exam and a hunt. */
  readonly answers?: AnswersByKind;
  /** Points by hand, the oldest first. */
  readonly adjustments?: readonly Adjustment[];
  /** The labs that the class has, and in which she has no graded work. */
  readonly emptyLabs?: readonly ExpectedLab[];
  /** She is excused from these columns, exams and hunts. `entries` has her excused labs. */
  readonly excusedExtras?: readonly string[];
  /** These columns have a mark that counts, from any student of the class. */
  readonly begunColumns?: readonly string[];
  /** True if staff have confirmed that she was absent from the exam. */
  readonly isAbsent?: boolean;
}

export type Settled = Pick<Grade,
  'labs' | 'excused' | 'points' | 'pointsMost' | ExtraKind | 'typePenalty' | 'late' | 'daysLeft' |
  'hoursLeft' | 'ownDueDates' | 'held' | 'override' | 'total' | 'columns' | 'adjustments' |
  'typeErrors' | 'awaitingTime' | 'cells'>;

/** A grade, with the steps that led to it. */
interface Settlement {
  readonly settled: Settled;
  readonly charged: ChargedChoice;
  readonly excusedDays: number;
  /** The hand-ins of each lab that is not excused, and those among which one is chosen. */
  readonly timed: readonly (readonly HandedIn[])[];
  readonly candidates: readonly (readonly HandedIn[])[];
}

export function settle(unsettled: Unsettled, policy: Policy): Settled {
  return settleInSteps(unsettled, policy).settled;
}

/** @param withdrawnByLab has every lab that needs an account, in order. */
export function settleWithAccounts(
  unsettled: Unsettled, policy: Policy, withdrawnByLab: ReadonlyMap<number, readonly LabHandIn[]>,
): Settled & {readonly accounts: readonly LabAccount[]} {
  const {settled, charged, excusedDays, timed, candidates} = settleInSteps(unsettled, policy);
  const own = ownDueDates(unsettled, policy, [...withdrawnByLab.keys()]);
  const dates = {policy, own};
  const labs = [...withdrawnByLab].map(([lab, withdrawn]) => {
    const isOfLab = ([first]: readonly HandedIn[]): boolean => first?.grade.lab === lab;
    const all = unsettled.labs.find(([first]) => first?.found.lab === lab) ?? [];
    return {
      lab,
      standing: timed.find(isOfLab) ?? withTimes(all, unsettled, dates),
      withdrawn: withTimes(withdrawn, unsettled, dates),
      candidates: candidates.find(isOfLab) ?? [],
    };
  });
  const accounts = listAttempts(labs, {policy: withDueDates(policy, own), charged, excusedDays})
    .map(account => ({...account, because: own.find(({lab}) => lab === account.lab)?.because}));
  return {...settled, accounts};
}

/** Gives each hand-in of a lab its points and its moment, and sorts them. */
function withTimes(
  handIns: readonly LabHandIn[], unsettled: Unsettled,
  dates: {readonly policy: Policy; readonly own: readonly OwnDueDate[]},
): readonly HandedIn[] {
  const {acceptsFileTimes = () => false} = unsettled;
  const ownPolicy = withDueDates(dates.policy, dates.own);
  const timed = handIns.map(({found, ...when}) => {
    const grade = sharedLabGrade(found, dates.policy, when.grading?.files);
    const handIn = {...withMoment(when, found.lab, dates), grade};
    return judgeUndated(handIn, ownPolicy, acceptsFileTimes);
  });
  return inOrderOfTime(timed, unsettled,
    ({typeErrors = []}) => typePenaltyFor(typeErrors, ownPolicy));
}

function settleInSteps(unsettled: Unsettled, policy: Policy): Settlement {
  const {entries, sectionsFor, labs, answers = {}, hasNoTerm = false} = unsettled;
  const {excused = [], excusedDays = 0, override, held} = joinSettings(entries);
  const cells = findCells(unsettled, excused, policy);
  const gradedLabs = labsInState({cells}, 'graded');
  const own = ownDueDates({entries, sectionsFor}, policy, gradedLabs);
  const ownPolicy = withDueDates(policy, own);
  const timed = labs
    .filter(([first]) => first !== undefined && gradedLabs.includes(first.found.lab))
    .map(handIns => withTimes(handIns, unsettled, {policy, own}));
  const usable = timed.map(withoutUndatedCopies);
  const awaitingTime =
    usable.filter(handIns => awaitsTime(handIns, ownPolicy)).map(([first]) => first!.grade.lab);
  const graded = usable.map(handIns => joinRepeatedHandIns(handIns, ownPolicy));
  const extras = {
    ...settleExtras(answers, cells),
    ...settleAdjustments(unsettled.adjustments ?? [], excused, policy),
    ...settleColumns(unsettled.adjustments ?? [], cells, policy),
  };
  const {adjustments = []} = extras;
  const adjusted = graded.map(handIns => withAdjustment(handIns, adjustments));
  const charged = chooseHandIns(adjusted, ownPolicy,
    {excusedDays, adjustments, typeErrors: unsettled.typeErrors});
  const {choice: {counted, late, ...timeLeft}, typeErrors, typePenalty} = charged;
  const settled = counted.map(one => withHistory(one, adjusted));
  const {earned: points, total, pointsMost} = scoreSheet(
    {cells, labs: settled, late, ...extras, typeErrors, typePenalty, ...definedFields({override})});
  const grade = {
    cells, labs: settled, ...excused.length === 0 ? {} : {excused}, points, pointsMost,
    ...extras, typeErrors, typePenalty, late,
    ...hasNoTerm ? {} : timeLeft, ...awaitingTime.length > 0 && {awaitingTime},
    ...own.length === 0 ? {} : {ownDueDates: own}, ...definedFields({held, override}),
    total,
  };
  return {settled: grade, charged, excusedDays, timed, candidates: adjusted};
}

function findCells(
  unsettled: Unsettled, excusedLabs: readonly number[], policy: Policy,
): readonly GradeCell[] {
  const {emptyLabs = [], excusedExtras = [], begunColumns = [], hasNoTerm = false} = unsettled;
  const {answers = {}, adjustments = [], isAbsent = false} = unsettled;
  const worked = unsettled.labs.flatMap(([first]) => first?.found ?? [])
    .map(({lab, points}): ExpectedLab =>
      ({lab, pointsMost: worthOf(policy, {number: lab, points}), deadline: 'none'}));
  const cells = decideCells({
    labs: [...worked, ...emptyLabs].sort((a, b) => a.lab - b.lab),
    filled: [
      ...worked.map(({lab}) => lab), ...Object.keys(answers),
      ...adjustments.flatMap(({column}) => column ?? []),
    ],
    excuses: [...excusedLabs, ...excusedExtras], begunColumns, hasNoTerm, isAbsent,
  }, policy);
  return cells.map(cell =>
    (cell.state === 'excused' && adjustments.some(({column}) => column === cell.key)
      ? {...cell, ignoredMark: settleColumn(adjustments, cell)} : cell));
}

type LabAdjustments = NonNullable<Grade['adjustments']>;

interface ChoiceTerms extends Pick<Unsettled, 'typeErrors'> {
  readonly excusedDays: number;
  readonly adjustments: LabAdjustments;
}

function chooseHandIns(
  labs: readonly (readonly HandedIn[])[], policy: Policy,
  {excusedDays, adjustments, typeErrors}: ChoiceTerms,
): ChargedChoice {
  const choose = (allowed: typeof labs, earning?: HandedIn): LateDays =>
    countLateDays(allowed, policy, excusedDays, earning);
  if (labs.length === 0) return {choice: choose(labs), typeErrors, typePenalty: 0};
  // Without dates, only the order of the runs says whose errors are the newest.
  if (!chargesTypeErrors(policy) || labs.flat().every(({dated}) => dated === undefined)) {
    return chargeTypeErrors(choose(labs), typeErrors, policy);
  }
  const pointsAfter = ({counted, late}: LateDays): number => {
    const grades = counted.map(({grade}) => grade);
    return scoreSheet({labs: grades, late, adjustments, typeErrors: [], typePenalty: 0}).total;
  };
  return chooseWithTypeErrors(labs, {policy, choose, pointsAfter});
}

/** The search for late days weighs these points, because a lab's floor may swallow a penalty. */
function withAdjustment(
  handIns: readonly HandedIn[], adjustments: LabAdjustments,
): readonly HandedIn[] {
  const ofLab = adjustments.filter(({lab}) => lab === handIns[0]?.grade.lab);
  return handIns.map(handIn => ({...handIn, adjustment: sumOf(ofLab, 'points')}));
}

function settleAdjustments(
  all: readonly Adjustment[], excused: readonly number[], policy: Policy,
): Pick<Grade, 'adjustments'> {
  // An adjustment of 0 is a comment.
  const adjustments = all.flatMap(({lab, points, reason, item}) => {
    if (lab === undefined || points === 0) return [];
    if (excused.includes(lab) || policy.labs[lab]?.points === 0) return [];
    return {lab, points, reason, ...item !== undefined && {isRubric: true as const}};
  });
  return adjustments.length === 0 ? {} : {adjustments};
}

function settleColumns(
  all: readonly Adjustment[], cells: readonly GradeCell[], policy: Policy,
): Pick<Grade, 'columns'> {
  const columns = cells
    .filter(({key}) => typeof key === 'string' && Object.hasOwn(policy.columns ?? {}, key))
    .filter(({state}) => state === 'graded' || state === 'missed')
    .map(cell => settleColumn(all, cell));
  return columns.length === 0 ? {} : {columns};
}

function settleColumn(all: readonly Adjustment[], cell: GradeCell): ColumnGrade {
  const {key, title, lab, state, pointsMost} = cell;
  const own = all.filter(({column}) => column === key);
  return {
    name: String(key), title: title!, pointsMost, ...definedFields({lab}),
    points: Math.max(0, roundPoints(sumOf(own, 'points'))),
    reason: state === 'missed' ? `no submission for lab ${lab}`
      : own.map(({reason}) => reason).filter(reason => reason !== '').join('; '),
  };
}

function settleExtras(answersByKind: AnswersByKind, cells: readonly GradeCell[]): ExtraGrades {
  return Object.fromEntries(EXTRAS.flatMap(({kind}) => {
    const {state, pointsMost = 0} = cells.find(({key}) => key === kind) ?? {};
    if (state === 'missed') return [[kind, {points: 0, pointsMost}]];
    if (state !== 'graded') return [];
    const answers = answersByKind[kind]!;
    const points = roundPoints(pointsMost * answers.right / answers.questions);
    return [[kind, {points, pointsMost, answers}]];
  }));
}

/** Merges the entries for one grade. The most generous excuse counts, and the first override. */
export function joinSettings(entries: readonly StudentPolicy[]): StudentPolicy {
  const override = entries.find(one => one.override !== undefined)?.override;
  const held = entries.find(one => one.held !== undefined)?.held;
  return {
    excused: [...new Set(entries.flatMap(one => one.excused ?? []))].sort((a, b) => a - b),
    excusedDays: Math.max(0, ...entries.map(one => one.excusedDays ?? 0)),
    ...definedFields({override, held}),
  };
}

/** Adds the times and points of all the lab's hand-ins, if it has several. */
function withHistory(
  counted: HandedIn, labs: readonly (readonly HandedIn[])[],
): LabGrade {
  const all = labs.find(handIns => handIns.includes(counted)) ?? [];
  if (all.length < 2) return counted.grade;
  const inOrder = all.toSorted((a, b) => msOf(a) - msOf(b));
  return {
    ...counted.grade,
    handIns: inOrder.map(one => ({
      ...one.submittedAt === undefined || one.isTimeUnknown ? {} : {submittedAt: one.submittedAt},
      points: one.grade.points, isCounted: one === counted,
    })),
  };
}

/** Hand-ins without a time come first, and keep their order among themselves. */
function msOf({submittedAt}: HandedIn): number {
  return submittedAt === undefined ? 0 : Date.parse(submittedAt);
}
