/**
 * Chooses the part of a passage that a hit shows, and marks the words that were found.
 *
 * Read next: passage-index.ts.
 */
import type {Synonyms} from './synonyms';
import {listCamelCaseNames, listWords} from './words';

const LENGTH_MAX = 220;
/** A long sentence is shown from about this many characters before its first mark. */
const LEAD_LENGTH = 60;
const SENTENCE_BREAK = /\n|(?<=[.?!]) (?=[A-Z"])/;
/** A list's item or a table's row may lack a full stop. */
const OPEN_LINE_END = /(?<=[\p{L}\p{N}])\n/gu;

export interface TextPiece {
  readonly text: string;
  readonly isMarked: boolean;
}

export interface Sought {
  readonly stems: ReadonlySet<string>;
  readonly synonyms: Synonyms;
}

export function markWords(text: string, sought: Sought): readonly TextPiece[] {
  const pieces: TextPiece[] = [];
  let done = 0;
  for (const {start, end} of findMarks(text, sought)) {
    if (end <= done) continue;
    if (start > done) pieces.push({text: text.slice(done, start), isMarked: false});
    const earlier = pieces.at(-1)?.isMarked ? pieces.pop()!.text : '';
    pieces.push({text: earlier + text.slice(Math.max(start, done), end), isMarked: true});
    done = end;
  }
  if (done < text.length) pieces.push({text: text.slice(done), isMarked: false});
  return pieces;
}

/** The excerpt begins at the first of the sentences that have the most of the stems. */
export function chooseExcerpt(text: string, sought: Sought): string {
  const sentences = text.replace(OPEN_LINE_END, '.\n').split(SENTENCE_BREAK);
  const counts = sentences
    .map(sentence => new Set(findMarks(sentence, sought).map(mark => mark.stem)).size);
  const best = counts.indexOf(Math.max(...counts));
  const rest = sentences.slice(best).join(' ');
  const first = findMarks(sentences[best]!, sought)[0];
  if (first === undefined || first.end < LENGTH_MAX - LEAD_LENGTH) return shorten(rest);
  return shorten(`…${rest.slice(rest.lastIndexOf(' ', first.start - LEAD_LENGTH) + 1)}`);
}

export function shorten(text: string): string {
  const line = text.replaceAll('\n', ' ');
  if (line.length <= LENGTH_MAX) return line;
  return `${line.slice(0, LENGTH_MAX).replace(/ \S*$/, '')} …`;
}

function findMarks(
  text: string, {stems, synonyms}: Sought,
): readonly {readonly start: number; readonly end: number; readonly stem: string}[] {
  const words = listWords(text);
  const spans = words.flatMap((word, position) => {
    if (word.pair === undefined) return [word];
    return [word, {start: word.start, end: words[position + 1]!.end, stem: word.pair.stem}];
  });
  return [...spans, ...listCamelCaseNames(text), ...synonyms.findMentions(words)]
    .filter(({stem}) => stems.has(stem))
    .sort((one, other) => one.start - other.start);
}
