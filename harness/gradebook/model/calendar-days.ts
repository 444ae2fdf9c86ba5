/**
 * A day as people write it: '2026-11-03', '3.11.2026', '11/3/2026', '3 November 2026'.
 *
 * Promises: only days of the calendar come out; where the order of day and month is open, both
 * readings do.
 * Read next: inputs/lists/moments.ts, which settles the order.
 */

export interface Day {
  readonly year: number;
  readonly month: number;
  readonly day: number;
}

/** With slashes or hyphens some countries write the day first, and some the month. */
export type Order = 'day first' | 'month first';

export type Readings = Readonly<Partial<Record<Order, Day>>>;

const MONTHS = [
  'January', 'February', 'March', 'April', 'May', 'June', 'July', 'August', 'September', 'October',
  'November', 'December',
];

/** No reading at all if it is no day. */
export function readDay(text: string): Readings {
  const [, y = '', m = '', d = ''] = /^(\d{4})[-/.](\d\d?)[-/.](\d\d?)$/.exec(text) ?? [];
  if (y !== '') return inAnyOrder(dayOf(y, m, d));
  const [, one = '', mark, other = '', year = ''] =
    /^(\d\d?)([-/.]) ?(\d\d?)\2 ?(\d{4}|\d\d)$/.exec(text) ?? [];
  // Nobody writes the month first with dots.
  if (mark === '.') return inAnyOrder(dayOf(year, other, one));
  if (mark !== undefined) {
    return readings(dayOf(year, other, one), dayOf(year, one, other));
  }
  const [, day = '', name = '', its = ''] = /^(\d\d?)\.? (\p{L}+)\.?,? (\d{4})$/u.exec(text) ?? [];
  if (day !== '') return inAnyOrder(dayOf(its, monthNamed(name), day));
  const [, month = '', its2 = '', its4 = ''] =
    /^(\p{L}+)\.? (\d\d?),? (\d{4})$/u.exec(text) ?? [];
  return inAnyOrder(dayOf(its4, monthNamed(month), its2));
}

/** '3 November 2026'. */
export function dayInWords({day, month, year}: Day): string {
  return `${day} ${MONTHS[month - 1]} ${year}`;
}

/** '2026-11-03'. */
export function isoDay({year, month, day}: Day): string {
  return new Date(Date.UTC(year, month - 1, day)).toISOString().slice(0, '2026-11-03'.length);
}

function inAnyOrder(day: Day | undefined): Readings {
  return readings(day, day);
}

function readings(dayFirst: Day | undefined, monthFirst: Day | undefined): Readings {
  return {
    ...dayFirst === undefined ? {} : {'day first': dayFirst},
    ...monthFirst === undefined ? {} : {'month first': monthFirst},
  };
}

function dayOf(yearText: string, monthText: string, dayText: string): Day | undefined {
  const year = Number(yearText.length === 2 ? `20${yearText}` : yearText);
  const [month, day] = [Number(monthText), Number(dayText)];
  const date = new Date(Date.UTC(year, month - 1, day));
  return day > 0 && date.getUTCMonth() + 1 === month && date.getUTCDate() === day
    ? {year, month, day} : undefined;
}

/** Its number, by the whole name or the first letters: 'Nov', 'Sept'. */
function monthNamed(name: string): string {
  const found = MONTHS.findIndex(month => month.toLowerCase() === name.toLowerCase() ||
    (/^...?.$/.test(name) && month.toLowerCase().startsWith(name.toLowerCase())));
  return String(found + 1);
}
