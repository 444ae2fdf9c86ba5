/**
 * One file of a student as numbered, coloured lines, with marks and notes at some of them.
 *
 * Promises: every line is in the listing. Given lines are folded, except in a function that the
 * student has worked on, and except those with a mark or a note.
 * Read next: ../student/code-pane.ts; ../class/mistake-page.ts.
 */
import type {CodePlace} from '../../../../feedback/failure/failure-card';
import {decodeSavedText} from '../../../../system/saved-text';
import type {Content} from '../markup';
import {NOTHING, briefLines, countOf, html} from '../markup';
import {colourCode} from './coloured-code';
import type {ColouredCode, LineRange} from './coloured-code';
import {findGivenLines} from './given-lines';

const FILE_MAX = {lines: 2000, columns: 200};
/** A fold takes about as much room as this many lines. */
const FOLDED_LINES_MIN = 3;
/** An excerpt outside any function has this many lines on each side. */
const EXCERPT_MARGIN = 6;

export interface LineMarks {
  /** The id of a line is this prefix and its number. */
  readonly idPrefix: string;
  /** These lines get an id, so that a link can lead there. */
  readonly linked: ReadonlySet<number>;
  readonly suspect?: LineRange | undefined;
  readonly notesByLine?: ReadonlyMap<number, readonly Content[]>;
}

export class CodeFile {
  readonly text: string;
  readonly lineCount: number;
  private coloured: ColouredCode | undefined;
  private givenLines: readonly boolean[] | undefined;

  constructor(readonly name: string, bytes: Buffer) {
    const text = decodeSavedText(bytes).replace(/\r\n?/g, '\n');
    this.text = briefLines(text.trimEnd(), FILE_MAX);
    this.lineCount = this.text.split('\n').length;
  }

  get isUntouched(): boolean {
    return this.given.every(isGiven => isGiven);
  }

  hasLine(line: number): boolean {
    return line >= 1 && line <= this.lineCount;
  }

  /** Returns the function around a line, or else a few lines on each side. */
  surroundings(line: number): LineRange {
    return this.functionAt(line) ?? {
      first: Math.max(1, line - EXCERPT_MARGIN),
      last: Math.min(this.lineCount, line + EXCERPT_MARGIN),
    };
  }

  /** A function's name and first line mean all of it. A place without a name is one line. */
  rangeOfPlace({name, line}: CodePlace): LineRange {
    const around = name === `line ${line}` ? undefined : this.functionAt(line);
    return around?.first === line ? around : {first: line, last: line};
  }

  textOfRange({first, last}: LineRange): string {
    return this.text.split('\n').slice(first - 1, last).join('\n');
  }

  /** The whole file, with the given lines folded. */
  listing(marks: LineMarks): Content {
    const isShown = this.findShownLines(marks);
    const parts: Content[] = [];
    for (let first = 1; first <= this.lineCount;) {
      let last = first;
      while (last < this.lineCount && isShown[last] === isShown[first - 1]) last++;
      const lines = this.excerpt({first, last}, marks);
      const count = last - first + 1;
      parts.push(isShown[first - 1] === true || count < FOLDED_LINES_MIN ? lines
        : html`<details class="given"><summary>${countOf(count, 'given line')}</summary>${
          lines}</details>`);
      first = last + 1;
    }
    return parts;
  }

  excerpt({first, last}: LineRange, marks: LineMarks): Content {
    const {suspect} = marks;
    const items = this.code.linesIn({first, last}).map((code, index) => {
      const line = first + index;
      const isSuspect = suspect !== undefined && line >= suspect.first && line <= suspect.last;
      const id = marks.linked.has(line) ? html` id="${marks.idPrefix}${line}"` : NOTHING;
      const notes = marks.notesByLine?.get(line) ?? NOTHING;
      return html`<li${id}${isSuspect ? html` class="suspect"` : NOTHING}>${code}${notes}</li>`;
    });
    return html`<ol class="lines" start="${first}" translate="no">${items}</ol>`;
  }

  private get code(): ColouredCode {
    return this.coloured ??= colourCode(this.name, this.text);
  }

  private get given(): readonly boolean[] {
    return this.givenLines ??= findGivenLines(this.name, this.text);
  }

  private functionAt(line: number): LineRange | undefined {
    return this.code.functions.find(({first, last}) => first <= line && line <= last);
  }

  private findShownLines({linked, suspect}: LineMarks): readonly boolean[] {
    const lines = this.text.split('\n');
    const isWanted = lines.map((text, index) => {
      const isOwn = !this.given[index] && text.trim() !== '';
      return isOwn || linked.has(index + 1) || suspect?.first === index + 1;
    });
    for (const {first, last} of this.code.functions) {
      if (isWanted.slice(first - 1, last).includes(true)) isWanted.fill(true, first - 1, last);
    }
    return isWanted;
  }
}
