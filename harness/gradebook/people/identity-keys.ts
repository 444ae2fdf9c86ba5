/**
 * The keys by which a student is found again: numbers, addresses, and full names.
 *
 * Read next: register.ts.
 */
import {HIDDEN_NAME} from '../../grade/intake/platforms/moodle';
import type {PlatformName} from '../../grade/intake/submission';
import type {Student} from '../../grade/model/grade';
import {plainKey} from '../model/name-keys';

/** People type these into a cell for which they have no value. */
export const PLACEHOLDER = /^(?:[^\p{L}\p{N}]*|n\/a|n\.a\.?|none|null|unknown|tbd|#n\/a)$/iu;

/** The surest first. */
export function certainKeysOf({id, email, canvasId, moodleId}: Student): readonly string[] {
  return [
    certainKey('email', email), certainKey('canvas', canvasId), certainKey('moodle', moodleId),
    certainKey('id', id),
  ].filter(key => key !== undefined);
}

function certainKey(kind: string, value: string | undefined): string | undefined {
  return value === undefined || PLACEHOLDER.test(value) ? undefined : `${kind} ${plainKey(value)}`;
}

export function isAddress(text: string): boolean {
  return /\S@\S/.test(text);
}

/**
 * One key for 'Ada Lovelace', 'Lovelace, Ada' and Canvas' 'lovelaceada': the letters are read in a
 * ring, from where they come first in the alphabet.
 */
export function fullNameKey(name: string): string {
  const letters = name.normalize('NFC').toLowerCase().replace(/[^\p{L}\p{N}\p{M}]/gu, '');
  return Array.from(letters, (_, n) => letters.slice(n) + letters.slice(0, n))
    .reduce((least, one) => (one < least ? one : least), letters);
}

/** A platform's name may be a group's, and 'Team 1.2' is neither 'Team 12' nor 'Team 2.1'. */
export function joiningKey(name: string): string {
  return [fullNameKey(name), ...name.match(/\d+/g) ?? []].join(' ');
}

/** A list may call many students 'Kim', but hardly two 'Kim Lee'. */
export function isFullName(name: string): boolean {
  return /\S[\s,]+\S/.test(name);
}

/** Stands for a student's account on a platform, if the name of a download tells it. */
export function accountKey(
  {platform, name, number, isForAssignment}: PlatformName,
): string | undefined {
  if (platform === 'canvas') return number === undefined ? undefined : `canvas ${number}`;
  const isOther = isForAssignment === true || platform === 'gradescope';
  const account = isOther ? undefined : number ?? name;
  return account === undefined || platform === 'moodle'
    ? undefined : `account ${platform} ${plainKey(account)}`;
}

/** The student as the name of a download tells it, for people and for gradebooks. */
export function studentBy({platform, name, number}: PlatformName): Student {
  if (platform === 'canvas') return number === undefined ? {} : {canvasId: number};
  return name === undefined ? {} : {name};
}

/** Reads the name of a Moodle download, where a list or an old journal has nothing else. */
export function platformNameIn(submission: string): PlatformName | undefined {
  const [, name, number] = /^(.+?)(?:_(\d+))?_assignsubmission_/.exec(submission) ?? [];
  return name === undefined ? undefined : {
    platform: 'moodle', ...name === HIDDEN_NAME ? {} : {name},
    ...number === undefined ? {} : {number, isForAssignment: true},
  };
}

/** Whether a platform uses this name of a download for one assignment only. */
export function isForOneAssignment(
  {platform, number, isForAssignment}: PlatformName,
): boolean {
  return isForAssignment === true || platform === 'gradescope' && number !== undefined;
}
