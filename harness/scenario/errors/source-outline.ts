/**
 * Finds the brackets, strings and comments of a TypeScript file that does not parse.
 *
 * TypeScript's parser guesses how to go on after an error, so its tree hides the unmatched bracket.
 * It also takes longer to load than a short test run.
 * Promises: the work is linear in the text, because the grader calls this on any submission.
 * Read next: unmatched-brackets.ts; syntax-error.ts.
 */

export interface Mark {
  readonly text: string;
  /** Lines and columns count from 1. */
  readonly line: number;
  readonly column: number;
}

/** A comment, or a piece of a template between its backticks and substitutions. */
export interface Span extends Mark {
  readonly lastLine: number;
  readonly isClosed: boolean;
}

export interface CodeLine {
  readonly line: number;
  readonly indent: number;
  /** The line's first token. */
  readonly first: Mark;
  /** The column after its last token. */
  readonly endColumn: number;
}

export interface Outline {
  readonly brackets: Mark[];
  readonly comments: Span[];
  readonly templates: Span[];
  readonly openStrings: Mark[];
  /** These are in order, and leave out lines that have only comments. */
  readonly codeLines: Map<number, CodeLine>;
}

const SPACE_OR_COMMENT = /\s+|\/\/.*|\/\*[^]*?(?:\*\/|$)/y;
const STRING = /(['"])(?:\\[^]|(?!\1)[^\\\n])*(\1?)/y;
const TEMPLATE_PIECE = /[`}](?:\\[^]|\$(?!\{)|[^\\`$])*(`|\$\{|)/y;
const PATTERN = /^\/(?:\\.|\[(?:\\.|[^\]\\\n])*\]|[^/[\\\n])+\//;
/** Every slash may begin a search for a pattern's end, so that search is bounded. */
const PATTERN_LENGTH_MAX = 200;
const WORD_OR_SIGN = /[\w$]+|[^]/y;
/** A slash after one of these begins a regular expression, and no division. */
const BEFORE_PATTERN = /^(?:[(,=:[!&|?{;>+]|return|)$/;
const TAB_WIDTH = 4;

/** @param source has only '\n' between its lines. */
export function outlineSource(source: string): Outline {
  return new OutlineScanner(source).scan();
}

class OutlineScanner {
  private readonly outline: Outline =
    {brackets: [], comments: [], templates: [], openStrings: [], codeLines: new Map()};
  /** Each open substitution has the number of braces that are open within it. */
  private readonly substitutions: number[] = [];
  private position = 0;
  private line = 1;
  private lineStart = 0;
  private lastToken = '';

  constructor(private readonly source: string) {}

  scan(): Outline {
    while (this.position < this.source.length) {
      const [skipped] = this.match(SPACE_OR_COMMENT) ?? [];
      if (skipped === undefined) this.scanToken();
      else this.skip(skipped);
    }
    return this.outline;
  }

  private skip(text: string): void {
    const mark = this.advance(text);
    if (!text.startsWith('/*')) return;
    this.outline.comments.push({...mark, lastLine: this.line, isClosed: text.endsWith('*/')});
  }

  private scanToken(): void {
    const sign = this.source[this.position];
    if (sign === '`' || sign === '}' && this.substitutions.at(-1) === 0) return this.scanTemplate();
    const quoted = this.match(STRING);
    const pattern = BEFORE_PATTERN.test(this.lastToken) ? this.matchPattern() : null;
    const mark = this.takeToken((quoted ?? pattern ?? this.match(WORD_OR_SIGN)!)[0]);
    if (quoted?.[2] === '') this.outline.openStrings.push(mark);
    if (/^[()[\]{}]$/.test(mark.text)) this.outline.brackets.push(mark);
    if (this.substitutions.length > 0 && /^[{}]$/.test(mark.text)) {
      this.substitutions.push(this.substitutions.pop()! + (mark.text === '{' ? 1 : -1));
    }
  }

  private scanTemplate(): void {
    const [text, ending] = this.match(TEMPLATE_PIECE)!;
    if (text.startsWith('}')) this.substitutions.pop();
    if (ending === '${') this.substitutions.push(0);
    const mark = this.takeToken(text);
    this.outline.templates.push({...mark, lastLine: this.line, isClosed: ending !== ''});
  }

  private takeToken(text: string): Mark {
    const {codeLines} = this.outline;
    const indent = codeLines.get(this.line)?.indent ?? this.measureIndent();
    const mark = this.advance(text);
    const {line, column} = mark;
    const first = codeLines.get(line)?.first ?? mark;
    codeLines.set(line, {line, indent, first, endColumn: column + text.split('\n')[0]!.length});
    this.lastToken = text;
    return mark;
  }

  private measureIndent(): number {
    const [space] = /^[ \t]*/.exec(this.source.slice(this.lineStart, this.position))!;
    return space.replaceAll('\t', ' '.repeat(TAB_WIDTH)).length;
  }

  private advance(text: string): Mark {
    const mark = {text, line: this.line, column: this.position - this.lineStart + 1};
    const lastBreak = text.lastIndexOf('\n');
    if (lastBreak !== -1) {
      this.line += text.split('\n').length - 1;
      this.lineStart = this.position + lastBreak + 1;
    }
    this.position += text.length;
    return mark;
  }

  private matchPattern(): RegExpExecArray | null {
    return PATTERN.exec(this.source.slice(this.position, this.position + PATTERN_LENGTH_MAX));
  }

  private match(token: RegExp): RegExpExecArray | null {
    token.lastIndex = this.position;
    return token.exec(this.source);
  }
}
