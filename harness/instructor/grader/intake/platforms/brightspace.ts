/**
 * Brightspace: '104840-170649 - Ada Lovelace - Oct 23, 2026 811 PM', a folder for every hand-in.
 *
 * Some versions write files instead of folders, with ' - log.ts' at the end.
 * Promises: one of the two numbers is the student's, and the names of the class decide which: a
 * number that several names share is the assignment's.
 * Read next: platform.ts.
 */
import type fs from 'node:fs';
import {computedOnce} from '../../../../system/computed-once';
import {groupedBy} from '../../../../system/grouped-by';
import type {Platform} from './platform';
import {readableName} from '../../../../submission/intake/readable-name';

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
  read(entries) {
    const alike = entries.filter(entry =>
      NUMBERS.test(entry.name) && (entry.isFile() || entry.isDirectory()));
    const months = alike.length === 0 ? new Map<string, number>() : monthsByWord();
    const found = alike.flatMap(entry => brightspaceEntry(entry, months));
    const place = placeOfStudent(found);
    return found.map(({entry, numbers, who, attemptAt, file}) => {
      const number = place === undefined ? undefined : numbers[place];
      const submission = number === undefined ? who : `${who}_${number}`;
      return {
        entry, file, attemptAt, submission, owner: number ?? who,
        platformName: {
          platform: 'brightspace' as const, name: who, ...number === undefined ? {} : {number},
        },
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

/**
 * Finds the number that mostly belongs to one name alone. A few numbers may have several names: a
 * student marries, or the members of a group hand in by turns.
 */
function placeOfStudent(found: readonly BrightspaceEntry[]): 0 | 1 | undefined {
  const places = ([0, 1] as const).map(place => {
    const groups = [...groupedBy(found, ({numbers}) => numbers[place]).values()];
    const shared = groups.filter(group => new Set(group.map(({who}) => who)).size > 1).length;
    return {place, count: groups.length, shared};
  });
  // A number that changes with each hand-in has more values than the student's.
  places.sort((a, b) => a.count - b.count);
  return (places.find(({count, shared}) => shared * 2 < count) ??
    places.findLast(({count}) => count > 1))?.place;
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
