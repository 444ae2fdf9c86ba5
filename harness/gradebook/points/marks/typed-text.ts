/**
 * Writes a comment that was typed on a page into a student's comment cell, and reads it back.
 *
 * In a cell, 'log.ts:31' begins a new comment, an empty line ends one, and a leading space is lost.
 * A backslash prevents each: it stands before the numbers of that line, or at its start.
 * Promises: pure. A comment from a sheet that has no such backslash reads as it was written.
 * Read next: staff-text.ts.
 */
import {findNamedLines} from './staff-text';
import type {NamedLine} from './staff-text';

const INDENT = '  ';
const LEADING_PLACE = /^[\w./-]*\w\.[A-Za-z]{2,5}(?::|,? line )\d+:? /;
const ESCAPED_START = /^\\(?=\\*(?: |$))/;

/** @param typed has no spaces at the ends of its lines, and no empty line at its end. */
export function writeTyped(typed: string, place?: NamedLine): string {
  const lines = typed.split('\n').map(escapeNumbers).map((line, position) => {
    const isAtRisk = position === 0 ? /^(?: |$)/.test(line) : line === '' && place !== undefined;
    // A line that only looks escaped is escaped too, so that it keeps its own backslashes.
    return isAtRisk || ESCAPED_START.test(line) ? `\\${line}` : line;
  });
  if (place === undefined) return lines.join('\n');
  return `${place.file}:${place.line} ${lines.join(`\n${INDENT}`)}`;
}

/** Returns a comment without the place that it begins with, and without the indent below that. */
export function readTyped(comment: string): string {
  const text = withoutEscapes(comment);
  return LEADING_PLACE.test(comment) ? withoutIndent(text.replace(LEADING_PLACE, '')) : text;
}

/** The lines below a comment's place are indented only to show that they belong to it. */
export function withoutIndent(text: string): string {
  return text.replace(/\n {1,2}/g, '\n');
}

export function withoutEscapes(comment: string): string {
  if (!comment.includes('\\')) return comment;
  const [place = ''] = LEADING_PLACE.exec(comment) ?? [];
  const lines = comment.slice(place.length).split('\n').map((line, position) => {
    const indent = place !== '' && position > 0 && line.startsWith(INDENT) ? INDENT : '';
    return indent + unescapeNumbers(line.slice(indent.length).replace(ESCAPED_START, ''));
  });
  return place + lines.join('\n');
}

function escapeNumbers(line: string): string {
  return mentionsCode(line) ? line.replace(/\d+/g, '\\$&') : line;
}

function unescapeNumbers(line: string): string {
  const isEscaped = mentionsCode(line) && findNamedLines(line).length === 0;
  return isEscaped ? line.replace(/\\(?=\d)/g, '') : line;
}

/** True if the line names a line of code, with or without backslashes before its numbers. */
function mentionsCode(line: string): boolean {
  return findNamedLines(line.replace(/(?<!\\)\\+(?=\d)/g, '')).length > 0;
}
