/**
 * Requests of Redis clients, out of a stream of bytes: arrays of words, or lines typed by a person.
 *
 * Source: the Redis serialization protocol; what is refused is refused in Redis's own words.
 * Promises: however the stream is cut into chunks, the same requests come out. A word's characters
 * are its bytes (latin1), so any bytes are a word and its length is their number. A word that is
 * too long is refused when its length is announced. Nothing is read behind what was refused.
 * Read next: typed-lines.ts, browsers.ts, client-connection.ts.
 */
import {BrowserSpeaks, expectNoBrowser, TLS} from './browsers';
import {wordsOfLine} from './typed-lines';
import {VALUE_BYTES_MAX} from './value-limit';

const [ARRAY, WORD, RETURN, LINE_BREAK] = [0x2a, 0x24, 0x0d, 0x0a];
const LINE_BYTES_MAX = 64 * 1024;
/** Of all words together: a CAS has two values in it. */
const REQUEST_BYTES_MAX = 4 * VALUE_BYTES_MAX;
/** More words than this in a request are a mistake. */
const WORDS_MAX = 1024 * 1024;

export type Words = readonly string[];

/** The bytes are no requests. The connection cannot go on. */
export class ProtocolError extends Error {
  override readonly name = 'ProtocolError';
}

export class RequestReader {
  /** What has arrived and is not read yet. A long word comes in many pieces, joined once. */
  private pieces: Buffer[] = [];
  private bytesHere = 0;
  /** With fewer bytes than this, nothing more can be read. */
  private bytesWanted = 1;
  /** The pieces joined, while they are read, and where the next part begins. */
  private bytes: Buffer = Buffer.alloc(0);
  private at = 0;
  /** Of the array that is being read. */
  private words: string[] = [];
  private wordsToCome = 0;
  private requestBytes = 0;
  /** The length of the word that comes next, once it is announced. */
  private wordBytes: number | undefined;

  constructor(private readonly onRequest: (words: Words) => void) {}

  /** @throws ProtocolError, BrowserSpeaks: no more may be pushed then. */
  push(chunk: Buffer): void {
    this.pieces.push(chunk);
    this.bytesHere += chunk.length;
    if (this.bytesHere < this.bytesWanted) return;
    this.bytes = this.pieces.length === 1 ? chunk : Buffer.concat(this.pieces, this.bytesHere);
    this.at = 0;
    while (this.at < this.bytes.length && this.readPart()) continue;
    const rest = this.bytes.subarray(this.at);
    this.pieces = rest.length === 0 ? [] : [rest];
    this.bytesHere = rest.length;
    this.bytesWanted = this.wordBytes === undefined ? rest.length + 1 : this.wordBytes + 2;
  }

  /** Returns false if a part has begun and not ended. */
  private readPart(): boolean {
    if (this.wordBytes !== undefined) return this.readWord(this.wordBytes);
    if (this.wordsToCome > 0) return this.readWordLength();
    return this.bytes[this.at] === ARRAY ? this.readArrayLength() : this.readTypedLine();
  }

  private readArrayLength(): boolean {
    const header = this.readHeader('mbulk');
    if (header === undefined) return false;
    const length = lengthIn(header);
    if (!(length <= WORDS_MAX)) throw new ProtocolError('invalid multibulk length');
    this.words = [];
    this.wordsToCome = Math.max(0, length);
    this.requestBytes = 0;
    return true;
  }

  private readWordLength(): boolean {
    const header = this.readHeader('bulk');
    if (header === undefined) return false;
    if (header.charCodeAt(0) !== WORD) {
      throw new ProtocolError(`expected '$', got '${header.slice(0, 1)}'`);
    }
    const length = lengthIn(header);
    if (!(length >= 0)) throw new ProtocolError('invalid bulk length');
    if (length > VALUE_BYTES_MAX) {
      throw new ProtocolError(`invalid bulk length: at most ${VALUE_BYTES_MAX} bytes are taken`);
    }
    this.requestBytes += length;
    if (this.requestBytes > REQUEST_BYTES_MAX) throw new ProtocolError('too big a request');
    this.wordBytes = length;
    return true;
  }

  private readWord(length: number): boolean {
    const end = this.at + length;
    // Two bytes end it; Redis does not look which.
    if (this.bytes.length < end + 2) return false;
    this.words.push(this.bytes.toString('latin1', this.at, end));
    this.at = end + 2;
    this.wordBytes = undefined;
    this.wordsToCome--;
    if (this.wordsToCome === 0) this.take(this.words);
    return true;
  }

  /** The line at which an array or a word begins; undefined if it has not ended. */
  private readHeader(kind: string): string | undefined {
    const end = this.bytes.indexOf(RETURN, this.at);
    if (end === -1 && this.bytes.length - this.at > LINE_BYTES_MAX) {
      throw new ProtocolError(`too big ${kind} count string`);
    }
    if (end === -1 || end + 1 === this.bytes.length) return undefined;
    const header = this.bytes.toString('latin1', this.at, end);
    this.at = end + 2;
    return header;
  }

  private readTypedLine(): boolean {
    if (this.bytes[this.at] === TLS) throw new BrowserSpeaks();
    const end = this.bytes.indexOf(LINE_BREAK, this.at);
    const lineBytes = (end === -1 ? this.bytes.length : end) - this.at;
    if (lineBytes > LINE_BYTES_MAX) throw new ProtocolError('too big inline request');
    if (end === -1) return false;
    const line = this.bytes.toString('latin1', this.at, end);
    this.at = end + 1;
    expectNoBrowser(line);
    const words = wordsOfLine(line);
    if (words === undefined) throw new ProtocolError('unbalanced quotes in request');
    if (words.length > 0) this.take(words);
    return true;
  }

  private take(words: Words): void {
    expectNoBrowser(words[0] ?? '');
    this.onRequest(words);
  }
}

/** The number behind a header's first letter, written as Redis writes it; NaN if it is none. */
function lengthIn(header: string): number {
  return /^.(?:0|-?[1-9]\d*)$/.test(header) ? Number(header.slice(1)) : Number.NaN;
}
