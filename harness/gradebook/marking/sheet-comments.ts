/**
 * Compares the text of a cell with the comments that the cell has shown.
 *
 * Promises: pure. A comment whose lines are all still there is untouched, wherever they are now.
 * Read next: sheet-edits.ts.
 */
import type {Content} from '../journal/edits';
import {findNamedLines} from '../points/marks/staff-text';
import {hashCell} from './row-key';
import type {ShownEntry} from './row-key';

export interface CommentDifference {
  /** The comments that were reworded or deleted. */
  readonly missing: readonly ShownEntry[];
  /** The stretches of text between the untouched comments. */
  readonly typed: readonly string[];
}

interface MissingComment extends Pick<ShownEntry, 'seen'> {
  /** Undefined if the journal lacks the comment. */
  readonly text: string | undefined;
}

/** A new comment has no `seen`, and a deleted one has an empty text. */
interface CommentEdit {
  readonly content: Content;
  readonly seen: readonly string[] | undefined;
}

/** A clean text has no control characters, so no line of a cell looks like this. */
const TAKEN = '\0';

export function compareComments(text: string, shown: readonly ShownEntry[]): CommentDifference {
  const lines = text.split('\n');
  const missing = new Set(shown.filter(({lineCount}) => lineCount > 0));
  // A short comment may also be a line of a longer one.
  for (const comment of [...missing].sort((a, b) => b.lineCount - a.lineCount)) {
    const {lineCount, hash} = comment;
    const start = lines.findIndex((_, n) => {
      const isContinued = lines[n + lineCount]?.startsWith(' ') === true;
      return !isContinued && hashCell(lines.slice(n, n + lineCount).join('\n').trim()) === hash;
    });
    if (start < 0) continue;
    lines.splice(start, lineCount, TAKEN);
    missing.delete(comment);
  }
  const typed = lines.join('\n').split(TAKEN).map(stretch => stretch.trim());
  return {missing: [...missing], typed: typed.filter(stretch => stretch !== '')};
}

/** A typed comment rewords the missing one at its place with which it shares the most words. */
export function pairComments(
  typed: readonly Content[], missing: readonly MissingComment[],
): readonly CommentEdit[] {
  const listAtPlace = (content: Content): readonly MissingComment[] => missing
    .filter(({text = content.text}) => nameFirstLine(text) === nameFirstLine(content.text));
  // Only an empty line separates two general comments that were both reworded.
  const contents = typed.flatMap(content => {
    const paragraphs = content.text.split(/\n{2,}(?=\S)/);
    if (paragraphs.length > listAtPlace(content).length) return content;
    return paragraphs.map(text => ({...content, text}));
  });
  const pairs = contents.flatMap(content => listAtPlace(content)
    .map(old => ({content, old, wordCount: countSharedWords(content.text, old.text ?? '')})));
  const deleted = new Set(missing);
  const oldByContent = new Map<Content, MissingComment>();
  for (const {content, old} of pairs.sort((a, b) => b.wordCount - a.wordCount)) {
    if (oldByContent.has(content) || !deleted.has(old)) continue;
    oldByContent.set(content, old);
    deleted.delete(old);
  }
  return [
    ...contents.map(content => ({content, seen: oldByContent.get(content)?.seen})),
    ...[...deleted].map(({seen}) => ({content: {text: ''}, seen})),
  ];
}

function nameFirstLine(text: string): string | undefined {
  return JSON.stringify(findNamedLines(text)[0]);
}

function countSharedWords(one: string, other: string): number {
  const listWords = (text: string): string[] => text.toLowerCase().match(/[\p{L}\d]+/gu) ?? [];
  const words = new Set(listWords(one));
  return new Set(listWords(other).filter(word => words.has(word))).size;
}
