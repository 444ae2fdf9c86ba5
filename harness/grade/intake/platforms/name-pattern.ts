/**
 * A platform that the kit does not know, described by a pattern: '{email}_{version}_{file}'.
 *
 * Promises: all names with the same id, else email, else name are one student's. Versions and
 * times order a student's attempts. A name that does not fit the pattern is left to the others.
 * Read next: platform.ts; ../downloads.ts, which asks this description first.
 */
import type fs from 'node:fs';
import {readableName} from '../../../runner/submission/intake/readable-name';
import {WrongUse} from '../../../system/wrong-use';
import {isArchive, stemOf} from '../open-file-tree';
import type {Platform, PlatformEntry} from './platform';

const MARK = '[^\\p{L}\\p{N}]?';
const FIELDS: ReadonlyMap<string, string> = new Map([
  ['id', '(?<id>.+?)'],
  ['email', '(?<email>[^@\\s]+@[\\p{L}\\p{N}.-]+?)'],
  ['name', '(?<name>.+?)'],
  ['version', '(?<version>\\d+)'],
  ['time', `(?<time>\\d{4}(?:${MARK}\\d\\d){2}(?:T|${MARK})\\d\\d(?:${MARK}\\d\\d){1,2})`],
  ['file', '(?<file>.+)'],
  ['any', '.*?'],
]);
const STUDENT_FIELDS = ['{id}', '{email}', '{name}'];

/** @throws WrongUse if the pattern cannot be read. */
export function platformOfPattern(pattern: string): Platform {
  const alike = expressionOf(pattern);
  return {
    title: 'Your platform', example: pattern, alike, isDistinct: false,
    read: entries => entries.filter(entry => entry.isFile() || entry.isDirectory())
      .flatMap(entry => entryByPattern(entry, alike, pattern.includes('{file}'))),
  };
}

function expressionOf(pattern: string): RegExp {
  const wrong = (why: string): WrongUse =>
    new WrongUse(`the pattern for file names, "${pattern}", ${why}`);
  const parts = pattern.normalize('NFC').split(/(\{[^{}]*\})/);
  const source = parts.map((part, n) => {
    if (n % 2 === 0) return part.replace(/[\\^$.*+?()[\]{}|/]/g, '\\$&');
    const field = FIELDS.get(part.slice(1, -1));
    if (field === undefined) {
      throw wrong(`has ${part}; it may have ${[...FIELDS.keys()].map(f => `{${f}}`).join(', ')}`);
    }
    if (part !== '{any}' && parts.indexOf(part) !== n) throw wrong(`has ${part} twice`);
    if (n > 1 && parts[n - 1] === '') throw wrong(`needs a character before ${part}`);
    return field;
  });
  if (!STUDENT_FIELDS.some(field => parts.includes(field))) {
    throw wrong('does not say whose a file is: it needs {id}, {email} or {name}');
  }
  return new RegExp(`^${source.join('')}$`, 'su');
}

/** @param hasFile if not, the pattern describes a folder, or an archive without its ending. */
function entryByPattern(entry: fs.Dirent, alike: RegExp, hasFile: boolean): PlatformEntry[] {
  const whole = readableName(entry.name);
  const isArchiveAlone = !hasFile && entry.isFile();
  if (isArchiveAlone && !isArchive(whole)) return [];
  const found = (isArchiveAlone ? alike.exec(stemOf(whole)) : null) ?? alike.exec(whole);
  if (found?.groups === undefined) return [];
  const {id, email, name, version, time, file = whole} = found.groups;
  if (time !== undefined && Number.isNaN(Date.parse(`${wallTimeOf(time)}Z`))) return [];
  const owner = id ?? email?.toLowerCase() ?? name!;
  return [{
    entry, owner, submission: owner, file: entry.isDirectory() ? '' : file,
    platformName: {platform: 'pattern', ...name === undefined ? {} : {name}},
    student: Object.fromEntries(Object.entries({id, email: email?.toLowerCase(), name})
      .filter(([, value]) => value !== undefined)),
    ...version === undefined ? {} : {version},
    ...time === undefined ? {} : {attemptAt: wallTimeOf(time)},
  }];
}

/** Makes '2026-11-03T21:04:00' of '20261103-2104'. */
function wallTimeOf(time: string): string {
  return time.replace(/\D/g, '').padEnd(14, '0')
    .replace(/^(\d{4})(\d\d)(\d\d)(\d\d)(\d\d)(\d\d)$/, '$1-$2-$3T$4:$5:$6');
}
