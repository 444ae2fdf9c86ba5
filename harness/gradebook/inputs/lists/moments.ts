/**
 * Dates and times in a list, as people and spreadsheets write them.
 *
 * Promises: nothing is guessed: where day and month may be either, another row of the column must
 * settle it, or both readings are named. No moment depends on the machine's own time zone.
 * Read next: model/course-clock.ts, for times that name no offset.
 */
import {isMoment, minutesIn, momentWith} from '../../model/calendar';
import {dayInWords, isoDay, readDay} from '../../model/calendar-days';
import type {Day, Order, Readings} from '../../model/calendar-days';
import type {CourseClock} from '../../model/course-clock';
import {momentInWords} from '../../model/lateness';
import {ListMistake} from './list-mistake';
import {readSerial, roughness} from './serial-dates';

/** A cell of a column of times. */
export interface TimeCell {
  /** 'roster.csv:4: submitted_at'. */
  readonly place: string;
  /** '' if nothing is known. */
  readonly text: string;
}

interface Written extends TimeCell {
  readonly days: Readings;
  readonly timeMs: number;
  /** '+01:00', 'Z'; '' if none is written. */
  readonly offset: string;
  /** Only of a number, as Excel stores a time: its digits behind the point. */
  readonly digits?: number;
}

const SECOND_MS = 1_000;
const MINUTE_MS = 60 * SECOND_MS;
const HOUR_MS = 60 * MINUTE_MS;
const ORDERS: readonly Order[] = ['day first', 'month first'];
const WEEKDAY = /^(?:mon|tue|wed|thu|fri|sat|sun)[a-z]*[.,]* /i;
/** '21:04', '9:04 PM', '9pm', '21:04:11.123+01:00'. */
const TIME = new RegExp(String.raw`^(\d\d?)(?::(\d\d)(?::(\d\d)(?:[.,]\d+)?)?)?` +
  String.raw`(?: ?([ap])\.?m\.?)? ?(Z|UTC|GMT|[+-]\d\d(?::?\d\d)?)?$`, 'i');
/** A time has minutes, or else 'am' or 'pm'. */
const DATE_AND_TIME = /^(.+?),?(?: at | |(?<=\d)T)(\d\d?(?::| ?[ap]\.?m).*)$/i;
const MOMENT = '2026-11-30T23:59:00+01:00';

export interface Moments {
  /** In ISO 8601 with an offset; '' for ''. */
  readonly moments: readonly string[];
  /** Whether some of them are told by the course's clock. */
  readonly isByClock: boolean;
  /** If numbers were read as dates: what to say of that, with an example. */
  readonly serials?: string;
}

/**
 * The times of one column.
 *
 * @param clock by which times without an offset are told, if the course has one.
 * @throws ListMistake
 */
export function readMoments(
  cells: readonly TimeCell[], clock: CourseClock | undefined,
): Moments {
  const written = cells.map(cell =>
    (cell.text === '' || isMoment(cell.text) ? cell.text : readCell(cell)));
  const people = written.filter(one => typeof one !== 'string');
  const order = orderOf(people);
  const moments = written.map(one =>
    (typeof one === 'string' ? one : momentOf(one, order, clock)));
  const digits = people.flatMap(one => one.digits ?? []);
  const example = cells.findIndex(({text}) => readSerial(text) !== undefined);
  return {
    moments, isByClock: people.some(({offset}) => offset === ''),
    ...digits.length === 0 ? {} : {
      serials: `numbers are read as dates, as Excel stores them: ${cells[example]!.text} is ` +
        momentInWords(moments[example]!) + roughness(Math.max(...digits)),
    },
  };
}

function readCell(cell: TimeCell): Written {
  const serial = readSerial(cell.text);
  if (serial !== undefined) {
    const {day, ...time} = serial;
    return {...cell, ...time, days: {'day first': day, 'month first': day}, offset: ''};
  }
  const parts = splitMoment(cell.text);
  const days = readDay(parts?.date ?? '');
  if (parts === undefined || Object.keys(days).length === 0) {
    throw new ListMistake(`${cell.place} takes a moment with its offset, such as ${MOMENT}, or ` +
      `a day and a time, such as 2026-11-30 23:59, not "${cell.text}"`);
  }
  return {...cell, days, timeMs: parts.timeMs, offset: parts.offset};
}

/** Returns undefined unless the text ends in a time of day. The date before it is not checked. */
export function splitMoment(
  written: string,
): Pick<Written, 'timeMs' | 'offset'> & {readonly date: string} | undefined {
  // Text from a browser may have non-breaking spaces, and invisible marks of its direction.
  const text = written.replace(/\p{Cf}/gu, '').replace(/\s+/g, ' ').trim().replace(WEEKDAY, '');
  const [, date = '', time = ''] = DATE_AND_TIME.exec(text) ?? [];
  const [, hour, minute = 0, second = 0, half, offset = ''] = TIME.exec(time) ?? [];
  const hours = half === undefined ? Number(hour)
    : Number(hour) % 12 + (half.toLowerCase() === 'p' ? 12 : 0);
  if (!(hours < 24 && Number(minute) < 60)) return undefined;
  const timeMs = hours * HOUR_MS + Number(minute) * MINUTE_MS + Number(second) * SECOND_MS;
  return {date, timeMs, offset};
}

/** A column is written in one way, so one clear date settles the others. */
function orderOf(written: readonly Written[]): Order {
  const [order, other] = ORDERS.filter(one => written.every(({days}) => days[one] !== undefined));
  if (order === undefined) {
    const [one, two] = ORDERS.map(own => written.find(({days}) => days[own] === undefined)!);
    throw new ListMistake(`${one!.place}: "${one!.text}" has the month first, and "${two!.text}" ` +
      'the day: write all as 2026-11-30 23:59');
  }
  const open = other === undefined ? undefined
    : written.find(({days}) => isoOf(days, order) !== isoOf(days, other));
  if (open === undefined) return order;
  const [one, two] = ORDERS.map(own => open.days[own]!);
  throw new ListMistake(`${open.place}: "${open.text}" may be ${dayInWords(one!)} or ` +
    `${dayInWords(two!)}: write ${isoDay(one!)} or ${isoDay(two!)}, and the time`);
}

function isoOf(days: Readings, order: Order): string {
  return isoDay(days[order] as Day);
}

/** @throws ListMistake */
export function momentOf(
  {place, text, days, timeMs, offset}: Written, order: Order, clock: CourseClock | undefined,
): string {
  const wallMs = Date.parse(isoOf(days, order)) + timeMs;
  if (offset !== '') return momentWith(wallMs - minutesIn(offset) * MINUTE_MS, minutesIn(offset));
  if (clock !== undefined) return clock.momentAt(wallMs);
  throw new ListMistake(`${place} takes a moment with its offset, such as ${MOMENT}, not ` +
    `"${text}"; or name the course's timeZone in the policy`);
}
