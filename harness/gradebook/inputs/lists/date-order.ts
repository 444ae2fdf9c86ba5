/**
 * Finds dates whose parts may be in an unusual order, such as 11.12.2026 for 12 November.
 *
 * Promises: pure. A date still counts as the manual says. Writing it as 2026-12-11 ends the doubt.
 * Read next: moments.ts.
 */
import {dayInWords, readDay} from '../../model/calendar-days';
import {CourseClock} from '../../model/course-clock';
import {lastMomentMs} from '../../model/due-day';
import {lateRuleInWords} from '../../../grade/model/late-rule';
import {dueDatesIn} from '../../../grade/model/policy';
import type {Policy} from '../../../grade/model/policy';
import {ListMistake} from './list-mistake';
import {readMoments} from './moments';
import type {TimeCell} from './moments';

export interface TimeColumn {
  /** A column without a lab is for all labs. */
  readonly lab?: string | undefined;
  readonly cells: readonly TimeCell[];
}

interface TwoReadings extends TimeCell {
  readonly usual: string;
  readonly other: string;
}

const MONTH_FIRST = /\b(\d\d?)\. ?(\d\d?)(\. ?\d)/;
const YEAR_FIRST = /\b\d\d([-/.])\d\d?\1\d\d(?!\d)/;

/** Each function rewrites a date from an unusual order into one that the kit reads. */
const REWRITES: readonly ((text: string) => string)[] = [
  text => text.replace(MONTH_FIRST, '$2.$1$3'),
  text => text.replace(YEAR_FIRST, '20$&'),
];

/** Lists the columns that fit the due dates better in another order, if lateness depends on it. */
export function notesOnDateOrder(
  columns: readonly TimeColumn[], labs: readonly {readonly number: number}[], policy: Policy,
): readonly string[] {
  if (lateRuleInWords(policy.late).length === 0) return [];
  return columns.flatMap(({lab, cells}) => {
    const dueTimes = labs.filter(({number}) => lab === undefined || Number(lab) === number)
      .flatMap(({number}) => dueDatesIn(policy, number))
      .map(due => lastMomentMs(due, policy));
    const isLate = (moment: string): boolean => dueTimes.some(due => Date.parse(moment) > due);
    const example = REWRITES.map(rewrite => readBothWays(cells, rewrite, CourseClock.of(policy)))
      .filter(dates => isOtherCloser(dates, dueTimes))
      .flat()
      .find(({usual, other}) => isLate(usual) || isLate(other));
    if (example === undefined) return [];
    const {place, text, usual, other} = example;
    return `${place}: "${text}" was read as ${describeDay(usual)}, but may mean ` +
      `${describeDay(other)}. Write such dates as 2026-11-30, and grade again`;
  });
}

/** A column has one order, so a single impossible date rules the other reading out. */
function readBothWays(
  cells: readonly TimeCell[], rewrite: (text: string) => string, clock: CourseClock | undefined,
): readonly TwoReadings[] {
  try {
    const usual = readMoments(cells, clock).moments;
    const rewritten = cells.map(({place, text}) => ({place, text: rewrite(text)}));
    const other = readMoments(rewritten, clock).moments;
    return cells.map((cell, row) => ({...cell, usual: usual[row]!, other: other[row]!}))
      .filter(date => date.usual !== date.other);
  } catch (error) {
    if (error instanceof ListMistake) return [];
    throw error;
  }
}

function isOtherCloser(dates: readonly TwoReadings[], dueTimes: readonly number[]): boolean {
  const distance = (moment: string): number =>
    Math.min(...dueTimes.map(due => Math.abs(Date.parse(moment) - due)));
  const total = (reading: 'usual' | 'other'): number =>
    dates.reduce((sum, date) => sum + distance(date[reading]), 0);
  return total('other') < total('usual');
}

function describeDay(moment: string): string {
  return dayInWords(readDay(moment.split('T')[0]!)['day first']!);
}
