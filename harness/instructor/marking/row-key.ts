/**
 * The last cell of a row in a marking sheet. It says whose row this is, and what it held at first.
 *
 * So a sheet carries its own starting point, and can be given back from any clone or under any
 * name. A key looks like `v1/4/9f2c01ab/s5d41402abc4b/3e25960a79db/comment=a87ff679`:
 * the format, the lab, the sheet, the subject, the submission, and a hash for each filled cell.
 * A hash is followed by `!` if the cell was disputed, and by `~` if it was outdated.
 * Promises: no spreadsheet takes a key for a number, a date or a formula. It holds no name.
 * Read next: write-sheet.ts; read-sheet.ts.
 */
import crypto from 'node:crypto';

export interface RowKey {
  readonly lab: number;
  readonly sheet: string;
  /** As `subjectToken` makes it. */
  readonly subject: string;
  /** The submission that counted when the sheet was written; empty if there was none. */
  readonly checksum: string;
  /** Cells that were empty have no hash. */
  readonly hashByCell: ReadonlyMap<string, string>;
  /** The cells that the sheet showed as disputed. */
  readonly disputed: readonly string[];
  /** The cells that it showed as given on work that has changed since. */
  readonly outdated: readonly string[];
}

export const KEY_VERSION = 1;

const KEY = /^v1\/(\d+)\/(\w+)\/([ms][\da-f]{12})\/(\w*)((?:\/[\w:]+=[\da-f]{8}!?~?)*)\/?$/;

/** @param identity a key of a student such as 'id s17', or the id of a mistake. */
export function subjectToken(kind: 'student' | 'mistake', sheet: string, identity: string): string {
  return kind.charAt(0) + crypto.hash('sha256', `${sheet} ${identity}`).slice(0, 12);
}

export function hashCell(value: string): string {
  return crypto.hash('sha256', value).slice(0, 8);
}

/** True if the cell had this value when the sheet was written. */
export function wasWritten({hashByCell}: RowKey, cell: string, value: string): boolean {
  return (hashByCell.get(cell) ?? hashCell('')) === hashCell(value);
}

export function formatRowKey(key: RowKey): string {
  const cells = [...key.hashByCell].flatMap(([cell, hash]) => {
    let flags = '';
    if (key.disputed.includes(cell)) flags += '!';
    if (key.outdated.includes(cell)) flags += '~';
    return hash === hashCell('') && flags === '' ? [] : `${cell}=${hash}${flags}`;
  });
  return [`v${KEY_VERSION}`, key.lab, key.sheet, key.subject, key.checksum, ...cells].join('/');
}

/** Returns undefined if the text is no key of this version. */
export function parseRowKey(text: string): RowKey | undefined {
  const match = KEY.exec(text);
  if (match === null) return undefined;
  const [, lab, sheet = '', subject = '', checksum = '', cells = ''] = match;
  const hashByCell = new Map<string, string>();
  const disputed: string[] = [];
  const outdated: string[] = [];
  for (const [, cell = '', hash = '', flags = ''] of cells.matchAll(/([\w:]+)=(\w+)([!~]*)/g)) {
    hashByCell.set(cell, hash);
    if (flags.includes('!')) disputed.push(cell);
    if (flags.includes('~')) outdated.push(cell);
  }
  return {lab: Number(lab), sheet, subject, checksum, hashByCell, disputed, outdated};
}
