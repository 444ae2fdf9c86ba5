/**
 * Reads journals line by line, whatever their size, and single lines by their place.
 *
 * Promises: no more than a line is in memory at a time; what cannot be read is told by its number,
 * and the rest is read; lines of schema 1 and packed lines come in the form of journal.ts,
 * and every policy has today's rules.
 * Read next: hand-ins.ts, which keeps what matters of them.
 */
import crypto from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import {ACT_START} from './acts';
import type {ActLine} from './acts';
import {
  RULES_VERSION, storedRulesVersion, withPersonalLines, withTodaysRules,
} from './former-rules';
import {SCHEMA_MOST} from './journal';
import type {JournalLine, RunLine} from './journal';
import {isPacked, unpackLine} from './packed-lines';
import type {PackedLine} from './packed-lines';
import {unfenced} from './rules-fence';
import {foundLineFrom} from './schema-1';
import type {GradeLine} from './schema-1';
import {isTestsLine, TestLists} from './test-lists';

/** Where a line stands. */
export interface Place {
  readonly file: string;
  readonly start: number;
  readonly bytes: number;
  /** Only a packed line needs the journal's lists of tests. */
  readonly lists?: TestLists;
}

export interface ReadJournal {
  /** The numbers of the lines that cannot be read. */
  readonly damaged: readonly number[];
}

/** Results that a newer kit has written. One line. */
export class NewerResults extends Error {
  override readonly name = 'WrongUse';
}

const KINDS: Readonly<Record<JournalLine['kind'], true>> =
  {run: true, found: true, seen: true, people: true, act: true, doubt: true, given: true};
const NEWLINE = 0x0a;
const CHUNK_BYTES = 4 * 1024 * 1024;

/** A file that is not there has no lines. @throws NewerResults */
export function readLines(
  file: string, visit: (line: JournalLine, place: Place, text: Buffer) => void,
): ReadJournal {
  const damaged: number[] = [];
  const lists = testListsIn(file);
  const listsByFile = new Map<string, ReadonlySet<string>>();
  let [end, number] = [0, 0];
  for (const text of wholeLinesIn(file)) {
    const place = {file, start: end, bytes: text.length};
    number++;
    end += text.length + 1;
    const json = text.toString('utf8').trimEnd();
    if (json === '' || isTestsLine(text) && json.endsWith('}')) continue;
    const stored = parseStored(json);
    const line = stored && unpackIfSound(stored, lists);
    if (line === undefined) damaged.push(number);
    else {
      refuseNewer(line, file);
      const whole = line.kind === 'run'
        ? withPersonalLines(withWholePath(line, file), listsByFile) : line;
      visit(whole, line === stored ? place : {...place, lists}, text);
    }
  }
  return {damaged};
}

function refuseNewer(line: JournalLine, file: string): void {
  const refuse = (what: string, known: number): never => {
    throw new NewerResults(`${file} was written by a newer version of the kit (${what}, and this ` +
      `one reads ${known}): use that version here`);
  };
  if ((line.schema ?? 0) > SCHEMA_MOST) refuse(`schema ${line.schema}`, SCHEMA_MOST);
  const rulesVersion = line.kind === 'run' ? storedRulesVersion(line) : RULES_VERSION;
  if (rulesVersion > RULES_VERSION) refuse(`version ${rulesVersion} of the rules`, RULES_VERSION);
}

export function testListsIn(file: string): TestLists {
  return new TestLists(() => wholeLinesIn(file));
}

/** All acts of a journal, also those that were undone. */
export function readActLines(file: string): readonly ActLine[] {
  const acts: ActLine[] = [];
  for (const text of wholeLinesIn(file)) {
    const isAct = text.subarray(0, ACT_START.length).equals(ACT_START);
    const line = isAct ? parseStored(text.toString('utf8')) : undefined;
    if (line?.kind === 'act') acts.push(line);
  }
  return acts;
}

/** It is the same whichever line end a checkout has given the line. */
export function lineHash(text: Buffer): string {
  return crypto.hash('sha256', String(text).trimEnd(), 'base64url').slice(0, 11);
}

function withWholePath(line: RunLine, file: string): RunLine {
  return line.policyFile === undefined
    ? line : {...line, policyFile: path.resolve(path.dirname(file), line.policyFile)};
}

/** @throws Error if the file has changed since the place was told. */
export function lineAt({file, start, bytes, lists = testListsIn(file)}: Place): JournalLine {
  const text = Buffer.alloc(bytes);
  const handle = fs.openSync(file, 'r');
  try {
    for (let read = 0; read < bytes;) {
      const more = fs.readSync(handle, text, read, bytes - read, start + read);
      if (more === 0) break;
      read += more;
    }
  } finally {
    fs.closeSync(handle);
  }
  const line = parseLine(text.toString('utf8'), lists);
  if (line === undefined) throw new Error(`${file} has changed while it was being read`);
  return line;
}

/**
 * Yields the lines without their ends. The last line need not have one.
 *
 * Each is good until the next is asked for: all chunks are read into the same memory.
 */
export function* wholeLinesIn(file: string): Generator<Buffer> {
  if (!fs.existsSync(file)) return;
  const handle = fs.openSync(file, 'r');
  try {
    const {size} = fs.fstatSync(handle);
    const chunk = Buffer.allocUnsafe(Math.max(1, Math.min(size, CHUNK_BYTES)));
    let begun: readonly Buffer[] = [];
    for (;;) {
      const bytes = fs.readSync(handle, chunk, 0, chunk.length, null);
      if (bytes === 0) break;
      let start = 0;
      for (;;) {
        const end = chunk.subarray(0, bytes).indexOf(NEWLINE, start);
        if (end === -1) break;
        const rest = chunk.subarray(start, end);
        yield begun.length === 0 ? rest : Buffer.concat([...begun, rest]);
        begun = [];
        start = end + 1;
      }
      if (start < bytes) begun = [...begun, Buffer.from(chunk.subarray(start, bytes))];
    }
    if (begun.length > 0) yield Buffer.concat(begun);
  } finally {
    fs.closeSync(handle);
  }
}

/** Returns undefined for a damaged line, and for a list of tests. */
export function parseLine(
  text: string, lists = new TestLists(() => []),
): JournalLine | undefined {
  const stored = parseStored(text);
  return stored && unpackIfSound(stored, lists);
}

function unpackIfSound(line: JournalLine | PackedLine, lists: TestLists): JournalLine | undefined {
  try {
    return isPacked(line) ? unpackLine(line, lists) : line;
  } catch {
    return undefined;
  }
}

function parseStored(text: string): JournalLine | PackedLine | undefined {
  try {
    const line = unfenced(JSON.parse(text) as JournalLine | GradeLine);
    if (line.kind === 'grade') return foundLineFrom(line);
    if (line.kind === 'run' && line.policy !== undefined) return withTodaysRules(line);
    const isKnown = Object.hasOwn(KINDS, line.kind);
    // A newer kit may have kinds of its own, and they have a schema.
    return isKnown || (line as {schema?: number}).schema! > SCHEMA_MOST ? line : undefined;
  } catch {
    return undefined;
  }
}
