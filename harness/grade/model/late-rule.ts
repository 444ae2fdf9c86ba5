/**
 * A course's rule for late work: its unit, the cost of a delay, and its wording for students.
 *
 * Promises: pure. A longer delay never costs less than a shorter one.
 * Read next: gradebook/points/time/late-days.ts, which applies the rule; docs/policy.md.
 */
import {counted} from '../../world/text-layout';
import {DEFAULT_POLICY} from './policy';
import type {LatePolicy, LateStep} from './policy';

const HOURS_PER_DAY = 24;

/** All amounts of time are in `unit`. */
export interface LateRule extends Required<Pick<LatePolicy, 'of' | 'spend'>> {
  readonly unit: 'day' | 'hour';
  readonly unitsPerDay: number;
  readonly free: number;
  readonly most: number;
  readonly steps: readonly LateStep[] | undefined;
  /** The share from 0 to 1 that a delay costs, once free time is taken off. */
  shareAfter(units: number): number;
}

export interface LateHours {
  /** Hours begun since the lab was due. */
  readonly late: number;
  readonly free: number;
  /** The limit that the lab went over, if it did. */
  readonly most?: number;
}

export function lateRuleFrom(late: LatePolicy): LateRule {
  const {hoursFree, penaltyPerHour, hoursMost, steps, of = 'worth', spend = 'in order'} = late;
  const inHours = [hoursFree, penaltyPerHour, hoursMost, ...steps?.map(({hours}) => hours) ?? []];
  const unit = inHours.some(value => value !== undefined) ? 'hour' : 'day';
  const unitsPerDay = unit === 'hour' ? HOURS_PER_DAY : 1;
  return {
    unit, unitsPerDay, steps, of, spend,
    free: hoursFree ?? late.daysFree * unitsPerDay, most: hoursMost ?? late.daysMost * unitsPerDay,
    shareAfter(units: number): number {
      if (units === 0) return 0;
      const hours = units * HOURS_PER_DAY / unitsPerDay;
      if (steps !== undefined) return steps.find(step => hours <= endInHours(step))?.penalty ?? 1;
      const share = Math.ceil(hours / HOURS_PER_DAY) * late.penaltyPerDay +
        hours * (penaltyPerHour ?? 0);
      // Three tenths are 0.30000000000000004 without rounding.
      return Math.min(1, Number(share.toPrecision(12)));
    },
  };
}

function endInHours({days = Infinity, hours = days * HOURS_PER_DAY}: LateStep): number {
  return hours;
}

/** Finds settings that contradict each other, in a rule that fits the schema. */
export function lateRuleMistakes(late: Partial<LatePolicy>): readonly string[] {
  const rivals = [
    ['daysFree', 'hoursFree'], ['daysMost', 'hoursMost'],
    ['penaltyPerDay', 'penaltyPerHour', 'steps'],
  ] as const;
  const doubled = rivals.map(names => names.filter(name => late[name] !== undefined))
    .filter(names => names.length > 1)
    .map(names => `late: ${names.join(' and ')} do not go together; keep one of them`);
  return [...doubled, ...(late.steps ?? []).flatMap((step, n, steps) => {
    const mistake = stepMistake(step, steps[n - 1]);
    return mistake === undefined ? [] : [`late.steps.${n}: ${mistake}`];
  })];
}

function stepMistake(step: LateStep, before: LateStep | undefined): string | undefined {
  if (step.days !== undefined && step.hours !== undefined) return 'takes days or hours, not both';
  if (before === undefined) return undefined;
  if (endInHours(step) <= endInHours(before)) {
    return 'must end later than the step before it; only the last step may have no days or hours';
  }
  return step.penalty >= before.penalty ? undefined
    : 'costs less than the step before it; penalty is the share that is taken off, such as 0.1';
}

/** '20% of the points earned'. */
export function shareInWords(share: number, of: LateRule['of']): string {
  return `${percent(share)} of ${baseInWords(of)}`;
}

function baseInWords(of: LateRule['of']): string {
  return of === 'earned' ? 'the points earned' : 'the lab\'s full points';
}

function percent(share: number): string {
  return `${Number((share * 100).toFixed(2))}%`;
}

/** Words the rule for students, a sentence per line. There are none if lateness costs nothing. */
export function lateRuleInWords(late: LatePolicy): readonly string[] {
  const {unit, free, spend} = lateRuleFrom(late);
  const costs = lateCostsInWords(late);
  return [
    ...free === 0 ? [] : [`You have ${counted(free, `free late ${unit}`)} for the course, used ${
      spend === 'best' ? 'where it helps you most' : 'in the order of the labs'}.`],
    ...costs.length === 0 || late.graceMinutes === 0 ? []
      : [`Up to ${counted(late.graceMinutes, 'minute')} after the due date is still on time.`],
    ...costs,
  ];
}

export function lateCostsInWords(late: LatePolicy): readonly string[] {
  const {unit, unitsPerDay, most} = lateRuleFrom(late);
  const hasLimit = most !== DEFAULT_POLICY.late.daysMost * unitsPerDay;
  return [
    ...!hasLimit ? [] : [most === 0 ? 'A late lab earns nothing.'
      : `A lab that is more than ${counted(most, unit)} late earns nothing.`],
    ...penaltyInWords(late),
  ];
}

function penaltyInWords(late: LatePolicy): readonly string[] {
  const {steps, penaltyPerDay, penaltyPerHour = 0, of = 'worth'} = late;
  if (steps === undefined) {
    const [share, unit] = penaltyPerHour > 0 ? [penaltyPerHour, 'hour'] : [penaltyPerDay, 'day'];
    return share === 0 ? []
      : [`Each late ${unit}, or part of one, costs ${shareInWords(share, of)}.`];
  }
  const isOpenEnded = endInHours(steps.at(-1)!) === Infinity;
  return [
    `Late work loses a share of ${baseInWords(of)}:`,
    ...[...steps, ...isOpenEnded ? [] : [{penalty: 1}]].map((step, n) => {
      const end = stepEndInWords(step) ?? (n === 0 ? 'however late' : 'later');
      return `- ${end}: ${percent(step.penalty)}`;
    }),
  ];
}

function stepEndInWords({days, hours}: LateStep): string | undefined {
  if (hours !== undefined) return `up to ${counted(hours, 'hour')} late`;
  return days === undefined ? undefined : `up to ${counted(days, 'day')} late`;
}
