/**
 * Gives boxes the same language and time zone on every machine: American English and UTC.
 *
 * No runtime lets a running program choose its language, and a browser keeps its time zone too.
 * Danger: boxes share strings and numbers with the kit, so loading this file changes the kit's
 * default language too. Use `Intl` to ask for the machine's.
 * Read next: environment.ts, which makes the Date of a box.
 */

type Method = (this: unknown, ...values: unknown[]) => unknown;

const LANGUAGE = 'en-US';
const DATE_PARTS =
  ['FullYear', 'Month', 'Date', 'Hours', 'Minutes', 'Seconds', 'Milliseconds'] as const;
/** An ISO date without a time is in UTC already. */
const ISO_DATE = /^[+-]?\d{4,6}(-\d\d){0,2}$/;
const ZONE = /\dZ|\b(Z|UTC?|GMT|[ECMP][SD]T)\b|:\d\d(\.\d+)?\s*([AP]M\s*)?[+-]\d/i;

// Each realm loads this file once. Arrays need nothing, because they ask their items.
fixLanguageOf(String.prototype, 'localeCompare', 1);
fixLanguageOf(String.prototype, 'toLocaleLowerCase', 0);
fixLanguageOf(String.prototype, 'toLocaleUpperCase', 0);
fixLanguageOf(Number.prototype, 'toLocaleString', 0);
fixLanguageOf(BigInt.prototype, 'toLocaleString', 0);

/** @param position says which of the method's arguments names the languages. */
function fixLanguageOf(prototype: object, name: string, position: number): void {
  const original = Reflect.get(prototype, name) as Method;
  Reflect.set(prototype, name, function inFixedLanguage(this: unknown, ...values: unknown[]) {
    values[position] = chooseLanguages(values[position]);
    return original.apply(this, values);
  });
}

function chooseLanguages(asked: unknown): unknown {
  const isEmpty = asked === undefined || Array.isArray(asked) && asked.length === 0;
  return isEmpty ? LANGUAGE : asked;
}

/** The dates of a box inherit from this object. Their local time is UTC. */
export const UTC_DATE_PROTOTYPE = Object.create(Date.prototype, Object.fromEntries([
  ...DATE_PARTS.flatMap(part => [
    defineMethod(`get${part}`, Reflect.get(Date.prototype, `getUTC${part}`)),
    defineMethod(`set${part}`, Reflect.get(Date.prototype, `setUTC${part}`)),
  ]),
  defineMethod('getDay', Reflect.get(Date.prototype, 'getUTCDay')),
  defineMethod('getTimezoneOffset', function getTimezoneOffset(this: Date) {
    return Number.isNaN(this.getTime()) ? NaN : 0;
  }),
  defineText('toString', (day, time) => `${day} ${time}`),
  defineText('toDateString', day => day),
  defineText('toTimeString', (_day, time) => time),
  ...['toLocaleString', 'toLocaleDateString', 'toLocaleTimeString'].map(defineLocalText),
])) as object;

type Member = readonly [string, PropertyDescriptor];

function defineMethod(name: string, value: unknown): Member {
  return [name, {value, writable: true, configurable: true}];
}

function defineText(name: string, join: (day: string, time: string) => string): Member {
  return defineMethod(name, function write(this: Date) {
    const text = this.toUTCString();
    if (Number.isNaN(this.getTime())) return text;
    const [weekday, day, month, year, time] = text.split(/,? /);
    return join(
      `${weekday} ${month} ${day} ${year}`, `${time} GMT+0000 (Coordinated Universal Time)`);
  });
}

function defineLocalText(name: string): Member {
  const original = Reflect.get(Date.prototype, name) as Method;
  return defineMethod(name,
    function write(this: Date, languages: unknown, options?: Intl.DateTimeFormatOptions) {
      const timeZone = options?.timeZone ?? 'UTC';
      return original.call(this, chooseLanguages(languages), {...options, timeZone});
    });
}

/** Works like `Date.parse`, but a time without a zone is in UTC. */
export function parseInUtc(given: unknown): number {
  const text = String(given);
  const localMs = Date.parse(text);
  const isUtc = new Date(localMs).getTimezoneOffset() === 0;
  if (isUtc || Number.isNaN(localMs) || ISO_DATE.test(text) || ZONE.test(text)) return localMs;
  return Date.parse(/\dT\d/i.test(text) ? `${text}Z` : `${text} UTC`);
}

/** Turns the arguments of `new Date(…)` into a single one that no time zone can change. */
export function readInUtc(values: readonly unknown[]): unknown {
  if (values.length > 1) return Reflect.apply(Date.UTC, undefined, values);
  return typeof values[0] === 'string' ? parseInUtc(values[0]) : values[0];
}
