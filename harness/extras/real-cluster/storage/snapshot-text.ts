/**
 * The text of a large state: JSON, whose long lists stand on lines of their own.
 *
 *     {"values":[
 *     ["a","1"],["b","2"],
 *     ["c","3"]
 *     ],"sessions":[
 *     ]}
 *
 * So it is written and read a line at a time, which costs less than one text of all. Only lists
 * within objects are taken apart: their elements are small.
 * Promises: a text without line breaks, as any program writes it, is read as well.
 * Read next: snapshot-files.ts.
 */
import fs from 'node:fs';
import zlib from 'node:zlib';
import {toWire} from '../../../host/json';
import type {Json} from '../../../raft/messages';
import {decodeUtf8} from './snapshot-names';

const LINE_CHARACTERS = 64 * 1024;
const READ_BYTES = 1024 * 1024;
const LINE_BREAK = 10;

/** The text, piece by piece. @throws NotJson */
export function* snapshotPieces(state: Json): Generator<string> {
  let piece = '';
  for (const part of partsOf(state)) {
    piece += part;
    if (piece.length < LINE_CHARACTERS) continue;
    yield piece;
    piece = '';
  }
  yield piece;
}

function* partsOf(value: Json): Generator<string> {
  if (Array.isArray(value)) {
    let before = '[\n';
    for (const line of jsonLines(value)) {
      yield before + line;
      before = ',\n';
    }
    yield before === '[\n' ? '[\n]' : '\n]';
  } else if (typeof value === 'object' && value !== null) {
    let before = '{';
    for (const [name, field] of Object.entries(value)) {
      if (field === undefined) continue;
      yield `${before}${JSON.stringify(name)}:`;
      yield* partsOf(field);
      before = ',';
    }
    yield before === '{' ? '{}' : '}';
  } else {
    yield toWire(value, 'snapshot');
  }
}

/** The elements of a list, many on a line. Between two lines there is a comma. */
export function* jsonLines(list: readonly unknown[]): Generator<string> {
  let line = '';
  for (const element of list) {
    line += (line === '' ? '' : ',') + toWire(element, 'snapshot');
    if (line.length < LINE_CHARACTERS) continue;
    yield line;
    line = '';
  }
  if (line !== '') yield line;
}

export interface ReadState {
  readonly state: Json;
  readonly sum: number;
}

/** Reads a state and its checksum in one go. @throws SyntaxError if the file is no such text. */
export function readSnapshotText(file: string): ReadState {
  const reader = new StateReader();
  const piece = Buffer.allocUnsafe(READ_BYTES);
  const fd = fs.openSync(file, 'r');
  let sum = 0;
  try {
    for (let read = fs.readSync(fd, piece); read > 0; read = fs.readSync(fd, piece)) {
      const bytes = piece.subarray(0, read);
      sum = zlib.crc32(bytes, sum);
      reader.add(bytes);
    }
  } finally {
    fs.closeSync(fd);
  }
  return {state: reader.end(), sum};
}

class StateReader {
  /** Pieces of a line whose end has not come yet. */
  private begun: Buffer[] = [];
  /** The text without the elements of its lists. */
  private frame = '';
  /** The elements of each list, in the order of the text. */
  private readonly lists: Json[][] = [];

  add(bytes: Buffer): void {
    let from = 0;
    for (let end = bytes.indexOf(LINE_BREAK); end !== -1; end = bytes.indexOf(LINE_BREAK, from)) {
      this.take(this.lineWith(bytes.subarray(from, end)));
      from = end + 1;
    }
    // The next piece is read into the same buffer.
    this.begun.push(Buffer.from(bytes.subarray(from)));
  }

  end(): Json {
    const state = JSON.parse(this.frame + this.lineWith(Buffer.alloc(0))) as Json;
    return this.lists.length === 0 ? state : this.filled(state, this.lists.values());
  }

  private lineWith(rest: Buffer): string {
    const bytes = this.begun.length === 0 ? rest : Buffer.concat([...this.begun, rest]);
    this.begun = [];
    return decodeUtf8(bytes);
  }

  /** A line that opens a list ends with it; all others hold elements. */
  private take(line: string): void {
    const list = this.lists.at(-1);
    if (list === undefined || line.startsWith(']')) {
      this.frame += line;
      this.lists.push([]);
      return;
    }
    const elements = JSON.parse(`[${line.endsWith(',') ? line.slice(0, -1) : line}]`) as Json[];
    for (const element of elements) list.push(element);
  }

  /** Puts in the lists. The order of an object's fields is the same as when it was written. */
  private filled(value: Json, lists: Iterator<Json[]>): Json {
    if (Array.isArray(value)) return lists.next().value as Json[];
    if (typeof value !== 'object' || value === null) return value;
    const fields = value as Record<string, Json>;
    for (const name of Object.keys(fields)) fields[name] = this.filled(fields[name]!, lists);
    return fields;
  }
}
