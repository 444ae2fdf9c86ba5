/**
 * Looks up the lines of code that a comment names, in the files that its author has read.
 *
 * Read next: points/marks/staff-comments.ts, which decides whether a place still holds.
 */
import type {GradedTexts} from '../../runner/submission/checksum';
import {counted} from '../../world/text-layout';
import type {Place} from '../journal/edits';
import {digestOfFile} from '../points/marks/staff-comments';
import {
  findNamedLines, fitsFile, SOURCE_FILE, splitComments, splitPart, withoutSkeleton,
} from '../points/marks/staff-text';
import type {NamedLine} from '../points/marks/staff-text';

export interface MarkedCode {
  /** Empty if the student had no graded submission. */
  readonly checksum: string;
  /** The checksum of the submission that counts now. */
  readonly currentChecksum: string;
  readFiles(checksum: string): GradedTexts | undefined;
}

export interface PlacedComment {
  readonly text: string;
  readonly place?: Place | undefined;
  /** Each says why a named line is not the comment's place: 'log.ts:900 does not exist, …'. */
  readonly warnings: readonly string[];
}

/** These may name a line, but may also be a count, or lack the file: 'log.ts 3', 'line 3'. */
const UNCLEAR_LINE = new RegExp(String.raw`${SOURCE_FILE},? \d+|\blines? \d+|^[a-z-]+:\d+`, 'im');

/** Splits a text into its comments. The lines that stand at no line of code stay together. */
export function placeComments(text: string, code: MarkedCode): readonly PlacedComment[] {
  return splitComments(text).flatMap(part => {
    const comments = splitPart(part).map(comment => placeComment(comment, code));
    if (comments.some(({place}) => place !== undefined)) return comments;
    return {text: part, warnings: comments.flatMap(({warnings}) => warnings)};
  });
}

/** A comment stands at the first line that it names, and that exists. */
export function placeComment(text: string, code: MarkedCode): PlacedComment {
  const found = lookUpLines(text, code);
  return {
    text,
    place: found.find(({place}) => place !== undefined)?.place,
    warnings: found.flatMap(({warning}) => warning ?? []),
  };
}

interface LookedUpLine {
  readonly place?: Place;
  readonly warning?: string;
}

function lookUpLines(comment: string, code: MarkedCode): readonly LookedUpLine[] {
  const named = findNamedLines(comment);
  if (named.length > 0) return named.map(line => lookUpLine(line, code));
  const [unclear] = UNCLEAR_LINE.exec(comment) ?? [];
  if (unclear === undefined) return [];
  return [{warning: `if "${unclear}" names a line of code, write it like commit.ts:31`}];
}

export function lookUpLine(named: NamedLine, code: MarkedCode): LookedUpLine {
  const {checksum, currentChecksum, readFiles} = code;
  const {line} = named;
  const name = `${named.file}:${line}`;
  if (checksum === '') return {warning: `${name} does not exist, because nothing was graded`};
  const files = readFiles(checksum);
  if (files === undefined) {
    return {warning: `${name} cannot be looked up, because hand-ins/${checksum} is missing`};
  }
  const file = chooseFile([...files.keys()], named.file);
  if (file === undefined) {
    return {warning: `${name} does not exist, because the submission has no such file`};
  }
  const bytes = files.get(file)!;
  const lineCount = String(bytes).replace(/\n$/, '').split('\n').length;
  if (line < 1 || line > lineCount) {
    return {warning: `${name} does not exist, because the file has ${counted(lineCount, 'line')}`};
  }
  const place = {file, line, checksum, fileDigest: digestOfFile(bytes)};
  if (readFiles(currentChecksum)?.get(file)?.equals(bytes) === true) return {place};
  return {place, warning: `${name} is in a file that has changed since the sheet was written`};
}

function chooseFile(files: readonly string[], written: string): string | undefined {
  const name = withoutSkeleton(written);
  if (files.includes(name)) return name;
  const fitting = files.filter(file => fitsFile(written, file));
  return fitting.length === 1 ? fitting[0] : undefined;
}
