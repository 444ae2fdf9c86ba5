/**
 * The text of a comment or a reason, and the lines of code that it names.
 *
 * Promises: pure. Cleaning a clean text changes nothing, so two texts can be compared.
 * Read next: staff-comments.ts.
 */
import {plainText} from '../reports/formats/plain-text';

export const STAFF_TEXT_LENGTH_MAX = 10_000;

export interface NamedLine {
  /** The file as the text spells it. */
  readonly file: string;
  readonly line: number;
}

/** Matches 'commit.ts:31' and 'commit.ts line 31', but no part of a web address. */
const NAMED_LINE = /(?<![\w./:@-])([\w./-]*\w\.[A-Za-z]{2,5})(?::|,? line )(\d+)/g;

/** Keeps line breaks and indents, and drops whatever a spreadsheet may add or change unasked. */
export function cleanStaffText(text: string): string {
  const lines = plainText(text, Infinity)
    .normalize('NFC')
    .replace(/[^\S\n]/g, ' ')
    .split('\n');
  return lines.map(line => line.trimEnd()).join('\n').trim();
}

export function findNamedLines(text: string): readonly NamedLine[] {
  return Array.from(text.matchAll(NAMED_LINE), match => ({
    file: match[1]!,
    line: Number(match[2]),
  }));
}

/**
 * A line of text that names a line of code is a comment of its own, together with any indented
 * lines below it. The text between such lines is one comment.
 */
export function splitComments(text: string): readonly string[] {
  const comments: string[][] = [];
  let isPlaced = false;
  for (const line of text.split('\n')) {
    const namesLine = findNamedLines(line).length > 0;
    const endsPlaced = isPlaced && !line.startsWith(' ');
    if (comments.length === 0 || namesLine || endsPlaced) {
      comments.push([]);
      isPlaced = namesLine;
    }
    comments.at(-1)!.push(line);
  }
  return comments.map(lines => lines.join('\n').trim()).filter(comment => comment !== '');
}
