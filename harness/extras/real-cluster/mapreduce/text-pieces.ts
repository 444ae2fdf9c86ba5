/**
 * Files as people save them, cut into pieces at blanks.
 *
 * Promises: a piece is read when it is needed, so files may be larger than memory. The same words
 * come out of a file however it was saved. Lines that are no UTF-8 are read as Windows-1252. What
 * is no text is refused before anything begins.
 * Read next: job-run.ts.
 */
import fs from 'node:fs';
import {
  BYTE_ORDER_MARK, decodeAs, decodeSavedText, isUtf8, readSavedText,
} from '../../../system/saved-text';
import type {Encoding} from '../../../system/saved-text';

type Coding = Exclude<Encoding, 'windows-1252'>;

/** A part of a file, in bytes. */
export interface TextPiece {
  /** As a person has named the file. */
  readonly name: string;
  readonly coding: Coding;
  readonly from: number;
  readonly to: number;
}

/** A file cannot be read, or is no text: one line for a person. */
export class UnusableFile extends Error {
  override readonly name = 'UnusableFile';
}

const LOOKED_AT = 4_096;
/** Nobody's word is as long, and no piece may be much larger than others. */
const WORD_BYTES_MOST = 8 * 1024 * 1024;
const BLANKS = new Set([...'\n\r\t '].map(letter => letter.charCodeAt(0)));

/** An empty file is an empty piece. @throws UnusableFile */
export function piecesOf(name: string, pieceBytes: number): readonly TextPiece[] {
  return withFile(name, file => {
    const {size} = fs.fstatSync(file);
    const head = readSavedText(bytesAt(file, 0, LOOKED_AT));
    if (head.text.includes('\0')) {
      throw new UnusableFile(
        `${name} is not text, or is UTF-16 without a byte order mark: save it as UTF-8`);
    }
    const coding = head.encoding === 'windows-1252' ? 'utf-8' : head.encoding;
    const pieces: TextPiece[] = [];
    const markBytes = Buffer.byteLength(BYTE_ORDER_MARK, coding === 'utf-8' ? 'utf8' : 'utf16le');
    let from = head.hasMark ? markBytes : 0;
    do {
      const to = from + pieceBytes >= size ? size : blankFrom(file, from + pieceBytes, coding);
      if (to === undefined) {
        throw new UnusableFile(`${name} has no whitespace for 8 MB: it is not text`);
      }
      pieces.push({name, coding, from, to});
      from = to;
    } while (from < size);
    return pieces;
  });
}

/** @throws UnusableFile if the file has gone meanwhile, or is shorter. */
export function readPiece({name, coding, from, to}: TextPiece): string {
  const bytes = withFile(name, file => bytesAt(file, from, to - from));
  if (bytes.length < to - from) throw new UnusableFile(`${name} has become shorter meanwhile`);
  return textOf(bytes, coding).normalize('NFC');
}

/** Names what is there but cannot be read in pieces, such as a folder. @throws UnusableFile */
function withFile<T>(name: string, read: (file: number) => T): T {
  let file: number | undefined;
  try {
    // Opening a pipe would wait for somebody who writes.
    const stat = fs.statSync(name);
    if (stat.isDirectory()) {
      throw new UnusableFile(`${name} is a folder: name the files in it, as in ${inside(name)}`);
    }
    if (!stat.isFile()) {
      throw new UnusableFile(`${name} is not an ordinary file: save its text in one`);
    }
    file = fs.openSync(name, 'r');
    return read(file);
  } catch (error) {
    const {code} = error as NodeJS.ErrnoException;
    if (code === undefined) throw error;
    if (code === 'ENOENT') throw new UnusableFile(`there is no file ${name}`);
    throw new UnusableFile(`${name} cannot be read: ${(error as Error).message}`);
  } finally {
    if (file !== undefined) fs.closeSync(file);
  }
}

function inside(folder: string): string {
  return `${folder.replace(/[\\/]+$/, '')}/*.txt`;
}

/** Fewer at the end of the file. */
function bytesAt(file: number, from: number, count: number): Buffer {
  const bytes = Buffer.alloc(count);
  let length = 0;
  while (length < count) {
    const read = fs.readSync(file, bytes, length, count - length, from + length);
    if (read === 0) break;
    length += read;
  }
  return bytes.subarray(0, length);
}

/** The place behind the next blank; undefined if there is none for very long. */
function blankFrom(file: number, start: number, coding: Coding): number | undefined {
  const unit = coding === 'utf-8' ? 1 : 2;
  // A mark and pieces before this one have an even number of bytes in UTF-16.
  const begin = start - start % unit;
  for (let from = begin; from - begin < WORD_BYTES_MOST; from += LOOKED_AT) {
    const bytes = bytesAt(file, from, LOOKED_AT);
    for (let at = 0; at + unit <= bytes.length; at += unit) {
      if (BLANKS.has(letterAt(bytes, at, coding))) return from + at + unit;
    }
    if (bytes.length < LOOKED_AT) return from + bytes.length;
  }
  return undefined;
}

function letterAt(bytes: Buffer, at: number, coding: Coding): number {
  if (coding === 'utf-8') return bytes[at]!;
  return coding === 'utf-16le' ? bytes.readUInt16LE(at) : bytes.readUInt16BE(at);
}

function textOf(bytes: Buffer, coding: Coding): string {
  if (coding !== 'utf-8') return decodeAs(coding, bytes);
  if (isUtf8(bytes)) return bytes.toString();
  const lines = bytes.toString('latin1').split('\n').map(line => Buffer.from(line, 'latin1'));
  return lines.map(decodeSavedText).join('\n');
}
