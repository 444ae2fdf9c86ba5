/**
 * Moodle: the folder 'Ada Lovelace_501_assignsubmission_file', or that in front of each file.
 *
 * A second folder holds what was typed online. Moodle numbers its participants anew for every
 * assignment, so a number identifies nobody in the next one.
 * Read next: platform.ts.
 */
import {groupedBy} from '../../../../system/grouped-by';
import type {Platform} from './platform';
import {readableName} from '../../../../submission/intake/readable-name';

/** Older versions of Moodle end a folder's name with '_'. */
const MOODLE = /^(.+)_assignsubmission_([a-z]+)(?:(_)|_(.+))?$/s;
const NUMBERED = /^(.+)_(\d+)$/s;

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
    // 'Participant' stands for everybody where names are hidden.
    const areHidden = names.size > 1 && new Set(names.values()).size === 1;
    return [...groupedBy(found, ({who}) => who)].flatMap(([who, own]) => {
      const {kind, end} = own.find(one => one.kind === 'file') ?? own[0]!;
      const number = NUMBERED.exec(who)?.[2];
      return own.map(({entry, file}) => ({
        entry, file, owner: who,
        submission: `${who}_assignsubmission_${kind}${end}`.normalize('NFC'),
        platformName: {
          platform: 'moodle' as const, ...areHidden ? {} : {name: readableName(names.get(who)!)},
          ...number === undefined ? {} : {number, isForAssignment: true as const},
        },
      }));
    });
  },
};
