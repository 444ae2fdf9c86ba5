/**
 * The text of a comment or a reason, and the lines of code that it names.
 *
 * Promises: pure. Cleaning a clean text changes nothing, so two texts can be compared.
 * Read next: staff-comments.ts.
 */
import type {CommentAnchor} from '../../journal/acts';
import {plainText} from '../../model/plain-text';

export const STAFF_TEXT_LENGTH_MAX = 10_000;

export interface NamedLine {
  /** The file as the text spells it. */
  readonly file: string;
  readonly line: number;
}

export interface AnchoredComment {
  readonly text: string;
  readonly anchor: CommentAnchor | undefined;
}

/** Matches 'commit.ts:31' and 'commit.ts line 31', but no part of a web address. */
const PLAIN_SPELLING =
  /(?<![\w./:@-])(?<file>[\w./-]*\w\.[A-Za-z]{2,5})(?::|,? line )(?<line>\d+)/g;

/** The other spellings need the ending of a source file, because 'log.slice(3)' names no line. */
const ENDING = '(?:[cm]?[jt]s|go|py|rs|java|kt|cs|cpp|cc|[ch])';
export const SOURCE_FILE =
  String.raw`(?<![\w./:@-])(?!node\.js)(?<file>[\w./-]*\w\.${ENDING})\b`;
const QUOTE = '[`\'"‘’“”]?';
const LINE_WORD = String.raw`\b(?:lines?|ln\.?|ll?\.?):? {0,2}#?`;
const LINE = String.raw`(?<line>\d+)(?!\w|\.\d)`;
const SPELLINGS = [
  PLAIN_SPELLING,
  ...[
    // 'commit.ts: 31', 'commit.ts#31', 'commit.ts(31,5)'
    String.raw`${SOURCE_FILE}${QUOTE} {0,3}(?:[:：#@] {0,3}|\((?=[\d ,:–-]+\)))${LINE}`,
    // 'commit.ts (line 31)', 'commit.ts, lines 31-35', 'commit.ts#L31', 'commit.ts at line 31'
    String.raw`${SOURCE_FILE}${QUOTE}[ ,:#([–—-]{1,4}(?:(?:at|on|in) )?${LINE_WORD}${LINE}`,
    // 'line 31 of commit.ts', 'lines 31 to 35 in commit.ts'
    String.raw`${LINE_WORD}${LINE}(?: ?(?:[–-]|to|and) ?\d+)? (?:of|in) ${QUOTE}${SOURCE_FILE}`,
  ].map(source => new RegExp(source, 'gi')),
];

/** Keeps line breaks and indents, and drops whatever a spreadsheet may add or change unasked. */
export function cleanStaffText(text: string): string {
  const lines = plainText(text, Infinity)
    .normalize('NFC')
    .replace(/[^\S\n]/g, ' ')
    .split('\n');
  return lines.map(line => line.trimEnd()).join('\n').trim();
}

export function findNamedLines(text: string): readonly NamedLine[] {
  const matches: RegExpExecArray[] = [];
  for (const match of SPELLINGS.flatMap(spelling => [...text.matchAll(spelling)])) {
    if (!matches.some(earlier => overlap(earlier, match))) matches.push(match);
  }
  return matches.sort((a, b) => a.index - b.index)
    .map(({groups}) => ({file: groups!['file']!, line: Number(groups!['line'])}));
}

function overlap(one: RegExpExecArray, other: RegExpExecArray): boolean {
  return one.index < other.index + other[0].length && other.index < one.index + one[0].length;
}

/** A name may lack its folder, or have the one that failures print. */
export function fitsFile(written: string, file: string): boolean {
  return `/${file}`.toLowerCase().endsWith(`/${withoutSkeleton(written)}`.toLowerCase());
}

export function withoutSkeleton(written: string): string {
  return written.replace(/^(?:\.\/)?(?:skeleton\/)?/, '');
}

/**
 * Splits a text at the lines in the plain spelling. Stored anchors count these parts, so this
 * split must never change. `listComments` also knows the other spellings.
 */
export function splitComments(text: string): readonly string[] {
  return splitAtLines(text, hasPlainName);
}

/** Splits a part of `splitComments` further, at the lines in other spellings. */
export function splitPart(part: string): readonly string[] {
  if (hasPlainName(part)) return [part];
  return splitAtLines(part, line => findNamedLines(line).length > 0);
}

/** Pairs the comments of a text with their anchors. A part without any anchor stays whole. */
export function listComments(
  text: string, anchors: readonly CommentAnchor[] = [],
): readonly AnchoredComment[] {
  return splitComments(text).flatMap((part, position): readonly AnchoredComment[] => {
    const unused = anchors.filter(({index}) => index === position);
    if (unused.length === 0 || hasPlainName(part)) return [{text: part, anchor: unused[0]}];
    return splitPart(part).map(comment => {
      const named = findNamedLines(comment);
      const found = unused.findIndex(anchor =>
        named.some(({file, line}) => line === anchor.line && fitsFile(file, anchor.file)));
      return {text: comment, anchor: found < 0 ? undefined : unused.splice(found, 1)[0]};
    });
  });
}

function hasPlainName(text: string): boolean {
  return text.search(PLAIN_SPELLING) >= 0;
}

/**
 * A line of text that names a line of code is a comment of its own, together with any indented
 * lines below it. The text between such lines is one comment.
 */
function splitAtLines(text: string, isNaming: (line: string) => boolean): readonly string[] {
  const comments: string[][] = [];
  let isPlaced = false;
  for (const line of text.split('\n')) {
    const namesLine = isNaming(line);
    const endsPlaced = isPlaced && !line.startsWith(' ');
    if (comments.length === 0 || namesLine || endsPlaced) {
      comments.push([]);
      isPlaced = namesLine;
    }
    comments.at(-1)!.push(line);
  }
  return comments.map(lines => lines.join('\n').trim()).filter(comment => comment !== '');
}
