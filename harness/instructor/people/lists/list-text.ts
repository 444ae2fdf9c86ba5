/**
 * The text of a list, whatever a spreadsheet saved it in.
 *
 * A byte order mark decides, else the pattern of zeros that UTF-16 leaves. Else each cell is read
 * by itself: as UTF-8 if it is that, and as Windows-1252 if not.
 * Promises: what nobody changes can be written again byte for byte, since every byte, or unit of
 * UTF-16, is one character of `units` until it is read.
 * Read next: table.ts.
 */
import {windowsText} from '../../../system/windows-text';
import {ListMistake} from './list-mistake';

type Coding = 'bytes' | 'utf16le' | 'utf16be';

const MARKS: readonly (readonly [readonly number[], Coding])[] = [
  [[0xef, 0xbb, 0xbf], 'bytes'], [[0xff, 0xfe], 'utf16le'], [[0xfe, 0xff], 'utf16be'],
];
/** How a workbook begins: a zip, or the older format of Excel. */
const WORKBOOKS = ['PK\x03\x04', '\xd0\xcf\x11\xe0'];
const LOOKED_AT = 4_096;
/** Spaces that copying from a web page leaves. */
const ODD_SPACES = /[\u00a0\u2007\u202f]/g;

export class ListText {
  private constructor(
    readonly units: string, private readonly mark: Buffer, private readonly coding: Coding,
  ) {}

  /** @throws ListMistake */
  static read(bytes: Buffer, what: string): ListText {
    if (WORKBOOKS.includes(bytes.toString('latin1', 0, 4))) {
      throw new ListMistake(`${what} is a workbook, not a CSV file: save it as "CSV UTF-8"`);
    }
    const [mark, marked] = MARKS.find(([begin]) => begin.every((byte, n) => bytes[n] === byte)) ??
      [[], undefined];
    const coding = marked ?? codingOf(bytes.subarray(0, LOOKED_AT));
    const body = bytes.subarray(mark.length);
    const units = coding === 'bytes' ? body.toString('latin1')
      : (coding === 'utf16be' ? swapped(body) : body).toString('utf16le');
    return new ListText(units, bytes.subarray(0, mark.length), coding);
  }

  /** What a person reads in a part of `units`: accents and spaces in one form. */
  decode(units: string): string {
    const text = this.isUtf8(units) ? this.asUtf8(units)
      : windowsText(Buffer.from(units, 'latin1'));
    return text.normalize('NFC').replace(ODD_SPACES, ' ').trim();
  }

  /** Whether nothing but a guess says which letters these are. */
  isGuessed(units: string): boolean {
    return !this.isUtf8(units);
  }

  /** The whole file with other units in it. */
  write(units: string): Buffer {
    const body = Buffer.from(units, this.coding === 'bytes' ? 'latin1' : 'utf16le');
    return Buffer.concat([this.mark, this.coding === 'utf16be' ? swapped(body) : body]);
  }

  private isUtf8(units: string): boolean {
    if (this.coding !== 'bytes' || /^[\x00-\x7f]*$/.test(units)) return true;
    try {
      new TextDecoder('utf-8', {fatal: true}).decode(Buffer.from(units, 'latin1'));
      return true;
    } catch {
      return false;
    }
  }

  private asUtf8(units: string): string {
    return this.coding === 'bytes' ? Buffer.from(units, 'latin1').toString('utf8') : units;
  }
}

/** Of most letters in a list, one byte of two is zero in UTF-16. */
function codingOf(bytes: Buffer): Coding {
  const zeros = [0, 0];
  bytes.forEach((byte, n) => {
    if (byte === 0) zeros[n % 2]!++;
  });
  const [even, odd] = zeros as [number, number];
  if (Math.max(even, odd) < bytes.length / 8) return 'bytes';
  return odd > even ? 'utf16le' : 'utf16be';
}

function swapped(bytes: Buffer): Buffer {
  return Buffer.from(bytes.subarray(0, bytes.length - bytes.length % 2)).swap16();
}
