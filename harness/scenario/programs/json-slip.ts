/**
 * Finds the first place at which a text stops being one JSON value, and the rule that it breaks.
 *
 * Promises: the result is the same on every Node.js, whose own parser's messages differ. A rule
 * quotes nothing from the text, so equal slips are counted as one problem.
 * Read next: bad-lines.ts and gradebook/inputs/json-text.ts, which show the place.
 */

export interface JsonSlip {
  /** The number of characters before the slip. */
  readonly offset: number;
  readonly rule: string;
  /** Set if the text ends too early, or goes on after its value. The rule is then for answers. */
  readonly isAtEnd?: true;
}

const SPACE = /[ \t\r\n]*/y;
const PLAIN_TEXT = /[ !#-[\]-\uffff]*/y;
const ESCAPE = /\\(?:["\\/bfnrt]|u[\da-fA-F]{4})/y;
const WORD = /[\w.+<>-]*/y;
const LITERAL = /^(?:true|false|null|-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?)$/;

const UNFINISHED = 'an answer stays on one line, and closes all its brackets';
const SINGLE_QUOTES = 'JSON has double quotes, not single ones';
const LAST_COMMA = 'no comma may follow the last item';
/** The first pattern that fits the rest of the line explains why no value begins there. */
const RULES_FOR_VALUES: readonly (readonly [RegExp, string])[] = [
  [/^'/, SINGLE_QUOTES],
  [/^<?(?:none|nil|null|nullptr|undefined)\b/i, 'JSON writes a missing value as null'],
  [/^(?:true|false)\b/i, 'JSON writes true and false in lower case'],
  [/^[+-]?(?:nan|inf|infinity)\b/i, 'JSON has only finite numbers'],
  [/^[\d.+-]/, 'a number looks like 7, -7 or 0.5, and a string needs double quotes'],
  [/^[\p{L}_]/u, 'a string needs double quotes, and so does the name of a constant'],
];

const RULES_AFTER_VALUE: Readonly<Record<string, string>> = {
  '{': 'each answer needs a line of its own',
  '}': 'all brackets are closed already',
  ']': 'all brackets are closed already',
  ',': 'the answer\'s last bracket is closed already',
};

class SlipFound extends Error {
  constructor(readonly slip: JsonSlip) {
    super(slip.rule);
  }
}

/** Returns undefined if the line is valid JSON. */
export function findJsonSlip(line: string): JsonSlip | undefined {
  try {
    new JsonScanner(line).readLine();
    return undefined;
  } catch (error) {
    if (error instanceof SlipFound) return error.slip;
    throw error;
  }
}

/** It keeps its own stack of brackets, because a line may be nested too deeply for recursion. */
class JsonScanner {
  private offset = 0;
  private readonly closers: string[] = [];

  constructor(private readonly line: string) {}

  readLine(): void {
    do {
      const isComplete = this.beginValue();
      if (isComplete) this.moveToNextValue();
    } while (this.closers.length > 0);
    const next = this.peek();
    if (next === '') return;
    const rule = RULES_AFTER_VALUE[next] ??
      'an answer ends its line, and everything else goes to standard error';
    throw new SlipFound({offset: this.offset, rule, isAtEnd: true});
  }

  /** Returns false if it has opened a list or an object, whose first value comes next. */
  private beginValue(): boolean {
    const first = this.peek();
    if (first !== '{' && first !== '[') {
      if (first === '"') this.readString();
      else this.readLiteral();
      return true;
    }
    this.offset++;
    const closer = first === '{' ? '}' : ']';
    if (this.take(closer)) return true;
    this.closers.push(closer);
    if (first === '{') this.readFieldName();
    return false;
  }

  private moveToNextValue(): void {
    while (this.closers.length > 0 && this.take(this.closers.at(-1)!)) this.closers.pop();
    const closer = this.closers.at(-1);
    if (closer === undefined) return;
    const commaOffset = this.offset;
    if (!this.take(',')) {
      const mayBeInString = this.line[this.offset - 1] === '"' && !/[\]}]/.test(this.peek());
      const advice = mayBeInString ? ', and a quote inside a string is written as \\"' : '';
      this.fail(`a comma or ${closer} must come here${advice}`);
    }
    if (this.peek() === closer) throw new SlipFound({offset: commaOffset, rule: LAST_COMMA});
    if (closer === '}') this.readFieldName();
  }

  private readFieldName(): void {
    const first = this.peek();
    if (first === '\'') this.fail(SINGLE_QUOTES);
    if (first !== '"') this.fail('a field\'s name must come here, in double quotes');
    this.readString();
    if (!this.take(':')) this.fail('a colon must follow a field\'s name');
  }

  private readString(): void {
    this.offset++;
    do {
      this.skip(PLAIN_TEXT);
    } while (this.skip(ESCAPE) !== '');
    const next = this.line.charAt(this.offset);
    if (next === '' || next === '\n' || this.line.startsWith('\r\n', this.offset)) {
      const rule = 'a string needs its closing quote, and a newline in it is written as \\n';
      throw new SlipFound({offset: this.offset, rule});
    }
    if (next === '\\') this.fail('JSON has no such escape, and a backslash is written as \\\\');
    if (next !== '"') this.fail('a control character in a string needs an escape, such as \\t');
    this.offset++;
  }

  private readLiteral(): void {
    const start = this.offset;
    if (LITERAL.test(this.skip(WORD))) return;
    this.offset = start;
    const rest = this.line.slice(start);
    const [, rule] = RULES_FOR_VALUES.find(([pattern]) => pattern.test(rest)) ?? [];
    this.fail(rule ?? 'a value must come here');
  }

  /** Returns the next character that is no space, or '' at the end of the line. */
  private peek(): string {
    this.skip(SPACE);
    return this.line.charAt(this.offset);
  }

  private take(character: string): boolean {
    if (this.peek() !== character) return false;
    this.offset++;
    return true;
  }

  private skip(pattern: RegExp): string {
    pattern.lastIndex = this.offset;
    const skipped = pattern.exec(this.line)?.[0] ?? '';
    this.offset += skipped.length;
    return skipped;
  }

  private fail(rule: string): never {
    const {offset, line} = this;
    if (offset < line.length) throw new SlipFound({offset, rule});
    throw new SlipFound({offset, rule: UNFINISHED, isAtEnd: true});
  }
}
