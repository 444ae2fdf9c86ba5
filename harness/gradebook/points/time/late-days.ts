/**
 * Which hand-in of each lab counts, and what lateness takes off.
 *
 * What was handed in for a lab when it was due counts. Something later counts instead only where
 * the student has more points with it, lateness taken off. So a late hand-in never costs points.
 * Promises: late days are used up in the order of labs, excused ones before free ones; of all
 * choices the student gets the one with the most points, and of equal ones the one that leaves the
 * most days. With `"spend": "best"` a lab may also leave free time to a later one. A lab that came
 * only late may be forfeited, so that its arrival never takes days from a lab that is worth more.
 * Read next: grade/model/late-rule.ts; model/calendar.ts; docs/policy.md.
 */
import type {HandedIn} from '../../journal/hand-in-order';
import {daysLate, hoursLate} from '../../model/calendar';
import {deadlineFor} from '../../model/due-day';
import {roundPoints} from '../../../grade/model/grade';
import type {LabGrade, Lateness} from '../../../grade/model/grade';
import type {SpareTime} from '../../../grade/model/lab-account';
import {lateRuleFrom} from '../../../grade/model/late-rule';
import type {LateRule} from '../../../grade/model/late-rule';
import {coveredTime} from '../../model/lateness';
import type {Policy} from '../../../grade/model/policy';

interface Choice {
  readonly handedIn: HandedIn;
  readonly late?: Lateness;
}

interface Chosen {
  readonly choices: readonly Choice[];
  readonly points: number;
  readonly left: SpareTime;
}

export interface LateDays {
  /** One of each lab, in order. */
  readonly counted: readonly HandedIn[];
  readonly late: readonly Lateness[];
  /** Days left that cost nothing; absent if the policy gives none. */
  readonly daysLeft?: number;
  /** This replaces `daysLeft` in a course that counts by the hour. */
  readonly hoursLeft?: number;
}

/**
 * @param labs in order, each with its hand-ins, the newest last.
 * @param earning is a hand-in that must keep some points, even if other labs lose their free time.
 */
export function countLateDays(
  labs: readonly (readonly HandedIn[])[], policy: Policy, excusedDays: number, earning?: HandedIn,
): LateDays {
  const rule = lateRuleFrom(policy.late);
  const given = {excused: excusedDays * rule.unitsPerDay, free: rule.free};
  const candidates = labs.map(lab => dropOutdone(worthChoosing(lab, policy), policy));
  const {choices, left} = bestOf(candidates, given, {policy, earning});
  return {
    counted: choices.map(({handedIn}) => handedIn),
    late: choices.flatMap(({late}) => late ?? []),
    ...given.excused + given.free === 0 ? {}
      : {[rule.unit === 'hour' ? 'hoursLeft' : 'daysLeft']: Math.max(0, left.excused) + left.free},
  };
}

/** An upload of other labs counts only if the student has nothing else. */
export function withoutWrongUploads(handIns: readonly HandedIn[]): readonly HandedIn[] {
  const right = handIns.filter(({isOfOtherLabs}) => isOfOtherLabs !== true);
  return right.length > 0 ? right : handIns;
}

/** Returns what lateness would take from a hand-in that may spend all of this time. */
export function latenessIfCounted(
  handedIn: HandedIn, spare: SpareTime, policy: Policy,
): Lateness | undefined {
  if (!isHandInLate(handedIn, policy)) return undefined;
  const rule = lateRuleFrom(policy.late);
  return waysToPay(delayOf(handedIn, policy, rule), spare, rule)[0]!.late;
}

/** The newest that was in time, and whatever came too late. Without a due date: the newest. */
function worthChoosing(lab: readonly HandedIn[], policy: Policy): readonly HandedIn[] {
  const newestFirst = lab.toReversed();
  const inTime = lastPunctual(lab, policy);
  // Where there is nothing to lose, the newest attempt tells its student most.
  if (inTime === undefined || inTime.grade.points === 0) {
    return newestFirst.filter(one => one === inTime || isHandInLate(one, policy));
  }
  return [inTime, ...newestFirst.filter(one =>
    one.grade.points > inTime.grade.points && isHandInLate(one, policy))];
}

/**
 * Drops each late hand-in that earns no more than an earlier one, so many pushes cost little time.
 * The newest one stays, because it wins a tie.
 */
function dropOutdone(candidates: readonly HandedIn[], policy: Policy): readonly HandedIn[] {
  const oldestFirst = candidates.filter(handIn => isHandInLate(handIn, policy)).reverse();
  const outdone = new Set<HandedIn>();
  const mostByPartnerDays = new Map<number | undefined, number>();
  for (const handIn of oldestFirst.slice(0, -1)) {
    const mostPoints = mostByPartnerDays.get(handIn.partnerDays) ?? -Infinity;
    if (handIn.grade.points <= mostPoints) outdone.add(handIn);
    mostByPartnerDays.set(handIn.partnerDays, Math.max(mostPoints, handIn.grade.points));
  }
  return candidates.filter(handIn => !outdone.has(handIn));
}

/** @param lab has the newest hand-in last. */
export function lastPunctual(lab: readonly HandedIn[], policy: Policy): HandedIn | undefined {
  return lastOf(lab.filter(handIn => !isHandInLate(handIn, policy)).reverse());
}

/** This is much faster than counting the days, which asks the time zone each time. */
export function isHandInLate({grade, submittedAt}: HandedIn, policy: Policy): boolean {
  const dueAt = policy.labs[grade.lab]?.due;
  if (dueAt === undefined || submittedAt === undefined) return false;
  return hoursLate(submittedAt, deadlineFor(dueAt, policy)) > 0;
}

/** A hand-in without a time may have come before or after one with a time. The better counts. */
function lastOf(newestFirst: readonly HandedIn[]): HandedIn | undefined {
  const [last] = newestFirst;
  if (last?.dated === undefined) return last;
  const hasTime = ({submittedAt}: HandedIn): boolean => submittedAt !== undefined;
  const rival = newestFirst.find(other => hasTime(other) !== hasTime(last)) ?? last;
  return rival.grade.points > last.grade.points ? rival : last;
}

function daysLateOf({grade, submittedAt}: HandedIn, policy: Policy): number {
  const dueAt = policy.labs[grade.lab]?.due;
  if (dueAt === undefined || submittedAt === undefined) return 0;
  return daysLate(submittedAt, deadlineFor(dueAt, policy));
}

function bestOf(
  labs: readonly (readonly HandedIn[])[], given: SpareTime,
  {policy, earning}: {readonly policy: Policy; readonly earning: HandedIn | undefined},
): Chosen {
  const rule = lateRuleFrom(policy.late);
  const delays = new Map(labs.flat().map(one => [one, delayOf(one, policy, rule)]));
  const known = new Map<string, Chosen>();
  const from = (first: number, left: SpareTime): Chosen => {
    const lab = labs[first];
    if (lab === undefined) return {choices: [], points: 0, left};
    const key = `${first} ${left.excused} ${left.free}`;
    let best = known.get(key);
    if (best !== undefined) return best;
    const options = lab.flatMap(handedIn => waysToPay(delays.get(handedIn), left, rule)
      .map(payment => ({handedIn, late: payment.late, left: payment.left})));
    const isOnlyLate = lab.every(handedIn => delays.get(handedIn) !== undefined);
    if (isOnlyLate) {
      options.push({handedIn: lab[0]!, late: forfeit(delays.get(lab[0]!)!, rule), left});
    }
    for (const {handedIn, late, left: after} of options) {
      const rest = from(first + 1, after);
      const choice = late === undefined ? {handedIn} : {handedIn, late};
      const isBarred = handedIn === earning && late?.points === handedIn.grade.points;
      const points = isBarred ? -Infinity : roundPoints(pointsWith(choice) + rest.points);
      if (best !== undefined && points < best.points) continue;
      const chosen = {choices: [choice, ...rest.choices], points, left: rest.left};
      if (best === undefined || isBetter(chosen, best)) best = chosen;
    }
    known.set(key, best!);
    return best!;
  };
  return from(0, given);
}

function pointsWith({handedIn, late}: Choice): number {
  return Math.max(0, handedIn.grade.points - (late?.points ?? 0) + (handedIn.adjustment ?? 0));
}

function isBetter(one: Chosen, other: Chosen): boolean {
  const daysOf = ({left}: Chosen): number => left.excused + left.free;
  if (one.points !== other.points) return one.points > other.points;
  if (daysOf(one) !== daysOf(other)) return daysOf(one) > daysOf(other);
  // The first lab keeps no time that gains it nothing, or its page would depend on later labs.
  const spentFirst = ({choices}: Chosen): number => coveredTime(choices[0]!.late);
  return spentFirst(one) < spentFirst(other) && hasSameResults(one, other);
}

function hasSameResults(one: Chosen, other: Chosen): boolean {
  return one.choices.every((choice, n) => choice.handedIn === other.choices[n]!.handedIn &&
    pointsWith(choice) === pointsWith(other.choices[n]!));
}

/** A late hand-in, before free time and penalties are counted. */
interface Delay {
  readonly grade: LabGrade;
  /** Days or hours, as the rule counts. */
  readonly units: number;
  readonly partnerDays: number;
  readonly facts: Omit<Lateness, 'daysFree' | 'points'>;
  /** The search asks for the same costs many times. The key is the time that is covered. */
  readonly knownCosts: Map<number, Lateness>;
}

interface Payment {
  readonly late?: Lateness;
  readonly left: SpareTime;
}

function delayOf(handedIn: HandedIn, policy: Policy, {unit}: LateRule): Delay | undefined {
  const {grade, submittedAt, isByFileTimes = false, isTimeUnknown} = handedIn;
  const days = handedIn.hasNoDelay ? 0 : daysLateOf(handedIn, policy);
  const dueAt = policy.labs[grade.lab]?.due;
  if (days === 0 || dueAt === undefined || submittedAt === undefined) return undefined;
  const {timeZone} = policy;
  return {
    grade, units: unit === 'hour' ? hoursLate(submittedAt, deadlineFor(dueAt, policy)) : days,
    partnerDays: handedIn.partnerDays ?? 0,
    knownCosts: new Map(),
    facts: {
      lab: grade.lab, submittedAt, dueAt, daysLate: days, ...isTimeUnknown ? {isTimeUnknown} : {},
      ...isByFileTimes ? {isByFileTimes} : {}, ...timeZone === undefined ? {} : {timeZone},
    },
  };
}

/** Lists the ways in which free time may cover a delay. The one that spends the most is first. */
function waysToPay(delay: Delay | undefined, left: SpareTime, rule: LateRule): readonly Payment[] {
  if (delay === undefined) return [{left}];
  const {grade, units} = delay;
  const unpaid = (cost: Cost): readonly Payment[] => [{late: lateness(delay, cost, rule), left}];
  // Nobody spends a free day on a lab that has no points to save.
  if (grade.points === 0) return unpaid({covered: 0, share: 0});
  const excusable = Math.max(0, left.excused + delay.partnerDays * rule.unitsPerDay);
  const excused = Math.min(excusable, units);
  const owed = units - excused;
  // Excused days do not count towards the most there may be; days of one's own do.
  if (owed > rule.most) return unpaid({covered: 0, share: 1, isOverLimit: true});
  const usable = Math.min(left.free, owed);
  if (rule.steps !== undefined && rule.shareAfter(owed - usable) === 1) {
    return unpaid({covered: 0, share: 1});
  }
  const savesPoints = (free: number): boolean =>
    free === 0 || rule.shareAfter(owed - free) < rule.shareAfter(owed - free + 1);
  const amounts = rule.spend === 'in order' ? [usable]
    : Array.from({length: usable + 1}, (_, fewer) => usable - fewer).filter(savesPoints);
  return amounts.map(free => ({
    late: costAfter(excused + free, delay, rule),
    left: {excused: left.excused - excused, free: left.free - free},
  }));
}

function costAfter(covered: number, delay: Delay, rule: LateRule): Lateness {
  const cost = delay.knownCosts.get(covered) ??
    lateness(delay, {covered, share: rule.shareAfter(delay.units - covered)}, rule);
  delay.knownCosts.set(covered, cost);
  return cost;
}

/** The lab earns nothing and uses no free time, as if it had never been handed in. */
function forfeit(delay: Delay, rule: LateRule): Lateness {
  const unpaid = lateness(delay, {covered: 0, share: 0}, rule);
  return {...unpaid, points: delay.grade.points, isForfeited: true};
}

interface Cost {
  /** Days or hours that are excused or free. */
  readonly covered: number;
  readonly share: number;
  readonly isOverLimit?: boolean;
}

function lateness(
  {grade, units, facts}: Delay, {covered, share, isOverLimit = false}: Cost, rule: LateRule,
): Lateness {
  const {of, most, unitsPerDay} = rule;
  const points = roundPoints(share * (of === 'earned' ? grade.points : grade.pointsMost));
  const namesShare = share > 0 && !isOverLimit && (of === 'earned' || rule.steps !== undefined);
  const takesAll = share > 0 && share < 1 && !namesShare && points >= grade.points;
  return {
    ...facts, daysFree: Math.floor(covered / unitsPerDay),
    points: share === 1 ? grade.points : Math.min(grade.points, points),
    ...isOverLimit ? {daysMost: Math.floor(most / unitsPerDay)} : {},
    ...rule.unit === 'day' ? {}
      : {hours: {late: units, free: covered, ...isOverLimit ? {most} : {}}},
    ...namesShare ? {penalty: {share, of}} : {},
    ...takesAll ? {pointsOwed: points} : {},
  };
}
