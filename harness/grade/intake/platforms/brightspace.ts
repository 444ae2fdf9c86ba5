/**
 * Brightspace: '104840-170649 - Ada Lovelace - Oct 23, 2026 811 PM', a folder for every hand-in.
 *
 * Some versions write files instead of folders, with ' - log.ts' at the end.
 * Promises: a submission's name lacks the student's number if nothing tells which one that is.
 * Read next: platform.ts; brightspace-numbers.ts.
 */
import type fs from 'node:fs';
import {definedFields} from '../../../host/json';
import {readableName} from '../../../runner/submission/intake/readable-name';
import {computedOnce} from '../../../system/computed-once';
import {findStudentPlace} from './brightspace-numbers';
import type {Platform} from './platform';

interface BrightspaceEntry {
  readonly entry: fs.Dirent;
  readonly numbers: readonly [string, string];
  readonly who: string;
  readonly attemptAt: string;
  readonly file: string;
}

const NUMBERS = /^(\d+)-(\d+) - (.+)$/s;
/** 'Oct 23, 2026 811 PM', '23 October 2026 2011': colons cannot be in names of files. */
const DAY = /^(?:(\d{1,2})\.? )?([\p{L}.]+),? (?:(\d{1,2}),? )?(\d{4}),? /u;
const CLOCK = /^(\d{1,2})[:.]?(\d\d)(?: ?([AP])\.?M\.?)?$/i;
const LANGUAGES = ['en', 'fr', 'es', 'pt', 'nl', 'de', 'sv', 'da'];

export const BRIGHTSPACE: Platform = {
  title: 'Brightspace', example: '104840-170649 - Ada Lovelace - Oct 23, 2026 811 PM',
  alike: /^\d+-\d+ - /, isDistinct: true,
  read(entries, _folder, records) {
    const alike = entries.filter(entry =>
      NUMBERS.test(entry.name) && (entry.isFile() || entry.isDirectory()));
    const months = alike.length === 0 ? new Map<string, number>() : monthsByWord();
    const found = alike.flatMap(entry => brightspaceEntry(entry, months));
    if (found.length === 0) return [];
    const {place, isSure} = findStudentPlace(found, () => records.listNames());
    return found.map(({entry, numbers, who, attemptAt, file}) => {
      const number = place === undefined ? undefined : numbers[place];
      const submission = number === undefined ? who : `${who}_${number}`;
      const sure = isSure ? definedFields({number}) : {};
      return {
        entry, file, attemptAt, submission, owner: number ?? numbers.join('-'),
        platformName: {platform: 'brightspace' as const, name: who, numbers, ...sure},
      };
    });
  },
};

function brightspaceEntry(
  entry: fs.Dirent, months: ReadonlyMap<string, number>,
): readonly BrightspaceEntry[] {
  const [, first, second, rest = ''] = NUMBERS.exec(entry.name) ?? [];
  if (first === undefined || second === undefined) return [];
  const parts = rest.split(/ ?- /);
  const at = parts.findIndex((part, n) => n > 0 && clockTimeIn(part, months) !== undefined);
  const attemptAt = clockTimeIn(parts[at] ?? '', months);
  if (attemptAt === undefined) return [];
  const file = parts.slice(at + 1).join(' - ');
  return [{
    entry, numbers: [first, second], who: readableName(parts[at - 1]!.trim()), attemptAt,
    file: entry.isDirectory() ? '' : file,
  }];
}

function clockTimeIn(
  text: string, monthNumbers: ReadonlyMap<string, number>,
): string | undefined {
  const [day = '', before, word = '', behind, year] = DAY.exec(text.trim()) ?? [];
  const [, hour, minute, half] = CLOCK.exec(text.trim().slice(day.length)) ?? [];
  const month = monthNumbers.get(word.replace(/\.$/, '').toLowerCase());
  if (month === undefined || (before ?? behind) === undefined || hour === undefined) {
    return undefined;
  }
  const hours = half === undefined ? Number(hour)
    : Number(hour) % 12 + (half.toUpperCase() === 'P' ? 12 : 0);
  const [months, days, clock] = [month, before ?? behind, hours]
    .map(number => String(number).padStart(2, '0'));
  return `${year}-${months}-${days}T${clock}:${minute}:00`;
}

/** Numbers from 1. A download is in the language of the instructor who made it. */
const monthsByWord = computedOnce((): ReadonlyMap<string, number> => {
  return new Map(LANGUAGES.flatMap(language => (['short', 'long'] as const).flatMap(length => {
    const format = new Intl.DateTimeFormat(language, {month: length, timeZone: 'UTC'});
    return Array.from({length: 12}, (_, month) => [
      format.format(Date.UTC(2026, month, 15)).replace(/\.$/, '').toLowerCase(), month + 1,
    ] as const);
  })));
});
