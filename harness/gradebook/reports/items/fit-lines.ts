/**
 * Fits the lines of `course status` into 100 columns, whatever script the names are in.
 *
 * Promises: a line is broken at spaces, and nothing is lost. No line can move the cursor.
 * Read next: item-lines.ts.
 */
import {escapeControls} from '../../../world/text-layout';

export const STATUS_COLUMNS = 100;

/** No character before Hangul takes two columns. Later ones may, so they all count twice. */
const MAY_BE_WIDE = /[^\0-\u10ff\u1e00-\u1fff\u2010-\u2027]/gu;
const ADJUSTMENT = /course adjust \S+ \d+ [+-][\d.]+ "[^"]*"\S*/;
const COMMAND = /`?course [a-z]+(?: (?:[A-Z]{2,}|[\da-f]{6}|-?\d+|--[a-z-]+|\w+\.csv)\b){0,7}\S*/;
/** A reader copies a command, so it counts as one word together with its arguments. */
const WORDS = new RegExp(`${ADJUSTMENT.source}|${COMMAND.source}|\\S+`, 'g');
const MARGIN = /^ *(?:- )?/;

export function countColumns(text: string): number {
  return text.replace(MAY_BE_WIDE, '..').length;
}

/** Each further piece of a line begins below its first word. */
export function fitLines(lines: readonly string[]): readonly string[] {
  return lines.map(escapeControls).flatMap(line => {
    if (countColumns(line) <= STATUS_COLUMNS) return line;
    const [margin] = MARGIN.exec(line)!;
    const pieces = breakText(line.slice(margin.length), STATUS_COLUMNS - margin.length);
    return pieces.map((piece, index) => (index === 0 ? margin : ' '.repeat(margin.length)) + piece);
  });
}

function breakText(text: string, columns: number): readonly string[] {
  const lines: string[] = [];
  for (const word of (text.match(WORDS) ?? []).flatMap(whole => splitWord(whole, columns))) {
    const longer = `${lines.at(-1)} ${word}`;
    if (lines.length > 0 && countColumns(longer) <= columns) lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  return lines;
}

function splitWord(word: string, columns: number): readonly string[] {
  if (countColumns(word) <= columns) return [word];
  const pieces = [''];
  for (const character of word) {
    if (countColumns(pieces.at(-1) + character) > columns) pieces.push('');
    pieces[pieces.length - 1] += character;
  }
  return pieces;
}

/** Returns the text, or as much of it as fits before a mark. */
export function cutToColumns(text: string, columns: number): string {
  const safe = escapeControls(text);
  return countColumns(safe) <= columns ? safe : `${splitWord(safe, columns - 1)[0]}…`;
}
