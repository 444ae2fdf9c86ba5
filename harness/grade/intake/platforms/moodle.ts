/**
 * Moodle: the folder 'Ada Lovelace_501_assignsubmission_file', or that in front of each file.
 *
 * A second folder holds what was typed online. Moodle numbers its participants anew for every
 * assignment, so a number identifies nobody in the next one.
 * Read next: platform.ts.
 */
import {readableName} from '../../../runner/submission/intake/readable-name';
import {CLASS_MIN} from './platform';
import type {Platform} from './platform';

/** Older versions of Moodle end a folder's name with '_'. */
const MOODLE = /^(.+)_assignsubmission_([a-z]+)(?:(_)|_(.+))?$/s;
const NUMBERED = /^(.+)_(\d+)$/s;

/** An English Moodle calls everybody so while it hides the names. */
export const HIDDEN_NAME = 'Participant';

export const MOODLE_DOWNLOAD: Platform = {
  title: 'Moodle', example: 'Ada Lovelace_501_assignsubmission_file',
  alike: /assignsubmission/i, isDistinct: true,
  read(entries) {
    const found = entries.flatMap(entry => {
      const [, who, kind, end = '', file] = MOODLE.exec(entry.name) ?? [];
      const isWhole = entry.isDirectory() || file !== undefined && entry.isFile();
      return who === undefined || kind === undefined || !isWhole ? []
        : [{entry, who, kind, end, file: entry.isDirectory() ? '' : file ?? ''}];
    });
    const names = new Map(found.map(({who}) => [who, NUMBERED.exec(who)?.[1] ?? who]));
    const hidden = findHiddenName([...names.values()]);
    return [...Map.groupBy(found, ({who}) => who)].flatMap(([who, own]) => {
      const {kind, end} = own.find(one => one.kind === 'file') ?? own[0]!;
      const number = NUMBERED.exec(who)?.[2];
      const name = names.get(who)!;
      const isHidden = name === HIDDEN_NAME || name === hidden;
      return own.map(({entry, file}) => ({
        entry, file, owner: who,
        submission: `${who}_assignsubmission_${kind}${end}`.normalize('NFC'),
        platformName: {
          platform: 'moodle' as const, ...isHidden ? {} : {name: readableName(name)},
          ...number === undefined ? {} : {number, isForAssignment: true as const},
        },
      }));
    });
  },
};

/**
 * Finds the word that stands for everybody in any language. Two students may share a whole name.
 *
 * @param names has one for each participant of an assignment.
 */
export function findHiddenName(names: readonly string[]): string | undefined {
  const [first = ''] = names;
  const isEnough = names.length >= (first.includes(' ') ? CLASS_MIN : 2);
  return isEnough && names.every(name => name === first) ? first : undefined;
}
