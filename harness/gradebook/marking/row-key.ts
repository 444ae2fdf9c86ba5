/**
 * The last cell of a row in a marking sheet. It says whose row this is, and what it held at first.
 *
 * So a sheet carries its own starting point, and can be given back from any clone or under any
 * name. A key looks like `v2/4/9f2c01ab/s5d41402abc4b/3e25960a79db/comment=a87ff679+…`:
 * the format, the lab, the sheet, the subject, the submission, and a hash for each filled cell.
 * Each of its entries follows as `+versions-lineCount-hash`, with `!` if it is to be settled.
 * Format 1 names no entries, and has `!` or `~` after the hash of a cell that is to be settled.
 * Promises: no spreadsheet takes a key for a number, a date or a formula. It holds no name.
 * Read next: write-sheet.ts; read-sheet.ts.
 */
import crypto from 'node:crypto';

/** The hash and the line count find a comment in its cell, even if the journal lacks it. */
export interface ShownEntry {
  /** The ids of its versions. */
  readonly seen: readonly string[];
  readonly lineCount: number;
  readonly hash: string;
  /** True if "keep" confirms it. */
  readonly isDoubtful: boolean;
}

export interface RowKey {
  readonly lab: number;
  readonly sheet: string;
  /** As `subjectToken` makes it. */
  readonly subject: string;
  /** The submission that counted when the sheet was written; empty if there was none. */
  readonly checksum: string;
  /** Cells that were empty have no hash. */
  readonly hashByCell: ReadonlyMap<string, string>;
  readonly shownByCell: ReadonlyMap<string, readonly ShownEntry[]>;
  /** False in format 1, and for a row without a key. */
  readonly namesEntries: boolean;
  /** The cells that the sheet listed under "to settle". */
  readonly doubtful: readonly string[];
}

export const KEY_VERSION = 2;

const ENTRY = /\+([\w.]+)-(\d+)-([\da-f]{8})(!?)/g;
const CELL = new RegExp(String.raw`/([\w:]+)=([\da-f]{8})!?~?(?:${ENTRY.source})*`, 'g');
const KEY =
  new RegExp(String.raw`^v([12])/(\d+)/(\w+)/([ms][\da-f]{12})/(\w*)((?:${CELL.source})*)/?$`);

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

export function formatRowKey(key: Omit<RowKey, 'namesEntries' | 'doubtful'>): string {
  const cells = [...key.hashByCell].flatMap(([cell, hash]) => {
    const entries = (key.shownByCell.get(cell) ?? []).map(formatEntry).join('');
    return hash === hashCell('') && entries === '' ? [] : `${cell}=${hash}${entries}`;
  });
  return [`v${KEY_VERSION}`, key.lab, key.sheet, key.subject, key.checksum, ...cells].join('/');
}

/** Returns undefined if the text is no key that this kit knows. */
export function parseRowKey(text: string): RowKey | undefined {
  const match = KEY.exec(text);
  if (match === null) return undefined;
  const [, version, lab, sheet = '', subject = '', checksum = '', cells = ''] = match;
  const hashByCell = new Map<string, string>();
  const shownByCell = new Map<string, readonly ShownEntry[]>();
  const doubtful: string[] = [];
  for (const [whole, cell = '', hash = ''] of cells.matchAll(CELL)) {
    hashByCell.set(cell, hash);
    shownByCell.set(cell, [...whole.matchAll(ENTRY)].map(parseEntry));
    if (/[!~]/.test(whole)) doubtful.push(cell);
  }
  return {
    sheet, subject, checksum, hashByCell, shownByCell, doubtful,
    lab: Number(lab),
    namesEntries: version !== '1',
  };
}

function formatEntry({seen, lineCount, hash, isDoubtful}: ShownEntry): string {
  return `+${seen.join('.')}-${lineCount}-${hash}${isDoubtful ? '!' : ''}`;
}

function parseEntry([, ids = '', lineCount, hash = '', flag]: RegExpExecArray): ShownEntry {
  return {seen: ids.split('.'), lineCount: Number(lineCount), hash, isDoubtful: flag === '!'};
}
