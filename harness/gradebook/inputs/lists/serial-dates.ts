/**
 * A time as Excel stores it: days since the end of 1899, and the time of day behind the point.
 *
 * A column that lost its format is saved so: '46330.87847' is 4 November 2026, 21:05.
 * Promises: nothing is taken for a date that lies outside this century, or that has no time of day:
 * a whole number is a day alone.
 * Read next: moments.ts.
 */
import type {Day} from '../../model/calendar-days';

export interface Serial {
  readonly day: Day;
  /** Since midnight, in whole seconds. */
  readonly timeMs: number;
  /** Digits behind the point: how exact it is. */
  readonly digits: number;
}

const DAY_MS = 24 * 60 * 60 * 1_000;
const SECOND_MS = 1_000;
/** Excel counts a 29 February 1900 that never was, so that later days begin a day earlier. */
const BEGIN_MS = Date.UTC(1899, 11, 30);
/** 1 January 2000 and 2100. */
const [FIRST, BEHIND] = [36_526, 73_051];
const SERIAL = /^\d{5}[.,](\d+)$/;

export function readSerial(text: string): Serial | undefined {
  const [, behindPoint = ''] = SERIAL.exec(text) ?? [];
  const days = Number(text.replace(',', '.'));
  if (behindPoint === '' || days < FIRST || days >= BEHIND) return undefined;
  const ms = Math.round(days * DAY_MS / SECOND_MS) * SECOND_MS;
  const date = new Date(BEGIN_MS + ms);
  return {
    day: {year: date.getUTCFullYear(), month: date.getUTCMonth() + 1, day: date.getUTCDate()},
    timeMs: ms % DAY_MS, digits: behindPoint.length,
  };
}

/** '' if a number with so many digits says the minute. */
export function roughness(digits: number): string {
  const minutes = Math.ceil(0.5 * 10 ** -digits * DAY_MS / (60 * SECOND_MS));
  return minutes > 1 ? `, give or take ${minutes} minutes, since so few digits were saved` : '';
}
