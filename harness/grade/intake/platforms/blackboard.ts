/**
 * Blackboard: 'Lab 1_ada_attempt_2026-11-03-12-00-00_log.ts', for every file of every attempt.
 *
 * The assignment's title comes first, with percent signs for what no file name may hold, then the
 * student's account. A text beside each attempt, '…_12-00-00.txt', begins with the student's name.
 * Promises: an account is the same in every assignment, so it names the submission.
 * Read next: platform.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {withoutPercents} from '../../../runner/submission/intake/near-names';
import {readableName} from '../../../runner/submission/intake/readable-name';
import {CLASS_MIN, listRecorded, listStarts, sharedStart, shortestTitle} from './platform';
import type {Platform, Records} from './platform';

interface BlackboardEntry {
  readonly entry: fs.Dirent;
  /** The assignment's title and the account: both may hold a '_'. */
  readonly head: string;
  readonly attemptAt: string;
  readonly file: string;
}

/** The word before the time is in the language of the course. */
const BLACKBOARD =
  /^(.+)_\p{L}+_(\d{4}-\d\d-\d\d)-(\d\d)-(\d\d)-(\d\d)(?:\.txt|_(.+))?$/su;
/** The first line of the text: 'Name: Ada Lovelace (ada)'. */
const STUDENT = /^\ufeff?[^:\r\n]+: *([^\r\n]*\S) *\(([^()\r\n]+)\) *(?:\r?\n|$)/;
const BYTES_READ = 1_024;

export const BLACKBOARD_DOWNLOAD: Platform = {
  title: 'Blackboard', example: 'Lab 1_ada_attempt_2026-11-03-12-00-00_log.ts',
  alike: /_attempt_/i, isDistinct: true,
  read(entries, folder, records) {
    const found = entries.filter(entry => entry.isFile() || entry.isDirectory())
      .flatMap(blackboardEntry);
    const heads = [...new Set(found.map(({head}) => head))];
    const told = new Map(found.filter(({entry, file}) => file === '' && entry.isFile())
      .flatMap(({entry, head}) => studentIn(path.join(folder, entry.name), head)));
    const [known] = told;
    const title = known === undefined ? findTitle(heads, records)
      : known[0].slice(0, known[0].length - known[1].account.length);
    return found.map(({head, ...rest}) => {
      const account = told.get(head)?.account ??
        head.slice((head.startsWith(title) ? title : findTitle([head], records)).length);
      return {
        ...rest, owner: account, submission: account,
        platformName: {platform: 'blackboard' as const, name: told.get(head)?.name ?? account},
      };
    });
  },
};

function blackboardEntry(entry: fs.Dirent): readonly BlackboardEntry[] {
  const [, head, day, hour, minute, second, file = ''] =
    BLACKBOARD.exec(withoutPercents(entry.name)) ?? [];
  return head === undefined ? [] : [{
    entry, head: readableName(head), file: entry.isDirectory() ? '' : file,
    attemptAt: `${day}T${hour}:${minute}:${second}`,
  }];
}

/** Students from the texts of attempts, by the head of the attempt's file names. */
function studentIn(
  file: string, head: string,
): readonly (readonly [string, {readonly name: string; readonly account: string}])[] {
  const [, name, account] = STUDENT.exec(startOf(file)) ?? [];
  return name === undefined || account === undefined || !head.endsWith(`_${account}`)
    ? [] : [[head, {name: name.normalize('NFC'), account}]];
}

/** The shortest title is the default, because an account's end may be another account. */
function findTitle(heads: readonly string[], records: Records): string {
  const shared = sharedStart(heads, '_');
  const shortest = shortestTitle(shared, '_');
  if (heads.length >= CLASS_MIN || shared === shortest) return shared;
  const recorded = new Set(listRecorded(records, 'blackboard').map(({submission}) => submission));
  const isKnown = (account: string): boolean =>
    records.hasAccount(account) || recorded.has(account);
  return listStarts(shared, '_')
    .filter(title => title.length >= shortest.length)
    .find(title => heads.some(head => isKnown(head.slice(title.length)))) ?? shortest;
}

/** '' for a file that cannot be read: then its name has to do. */
function startOf(file: string): string {
  try {
    const text = Buffer.alloc(BYTES_READ);
    const handle = fs.openSync(file, 'r');
    const bytes = fs.readSync(handle, text, 0, BYTES_READ, 0);
    fs.closeSync(handle);
    return text.toString('utf8', 0, bytes);
  } catch {
    return '';
  }
}
