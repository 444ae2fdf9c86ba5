/**
 * Hints for type errors that come from writing Python or Java, or from a missing check.
 *
 * Read next: feedback/report/report-ending.ts, which prints them.
 */
import {adviseImport} from '../../host/loading/import-advice';

const SYNTAX = /^TS1\d{3}:/;
const STRINGS_AND_COMMENTS = /(["'`])(?:\\.|(?!\1)[^\\])*\1|\/\/.*|\/\*.*?\*\//g;
/** The grader asks about any submission, and some of the patterns are slow on a long line. */
const LINE_LENGTH_MAX = 300;
const STATE_FIELD = /'(currentTerm|votedFor|log|role|lastApplied|\w+Index)' .* type 'RaftServer'/;
const LOG_AS_ARRAY = /(index|'(at|length|push|slice)' does not exist on) type '(Raft)?Log'/;
const MAY_BE_UNDEFINED = /possibly 'undefined'|\| undefined' is not assignable/;
const UNTYPED_ARRAY = /(on|of) type 'never'/;
const FOREIGN_NUMBER = /name '(int|long|float|double|Integer)'/;
const FOREIGN_TYPE = /name '(bool|str)'/;
const MISSING_TYPE = /implicitly has/;
const RESULTS_FIELD = /'(\w+Index|conflictTerm)' does not exist on type 'AppendEntriesResults'/;

const HINTS: readonly (readonly [error: RegExp, hint: string, code?: RegExp])[] = [
  [/^TS1064:/, 'Remove "async", unless the caller expects a promise.'],
  [/^TS1308:/, 'Remove "await", unless the caller expects a promise.'],
  [SYNTAX, 'A comment starts with //.', /(^|\s)# /],
  [SYNTAX, 'Write else if (…) { … }.', /\belif\b/],
  [SYNTAX, 'Write if (…) { … } else { … }.', /\bif +[^ (]|\b(if|else)\b[^?]*:\s*$/],
  [SYNTAX, 'Write for (const x of array) { … } or while (…) { … }.', /\b(for|while) +[^ (]/],
  [SYNTAX, 'Write === for "is", and !== for "is not".', /(?<!: \w+) is /],
  [SYNTAX, 'Write && for "and", || for "or", and ! for "not".', /\b(and|or|not) /],
  [SYNTAX, 'Write throw new Error(…).', /\braise /],
  [SYNTAX, 'Write array.slice(from, to).', /\w\[[^\]?]*:/],
  [/name '(None|True|False)'/, 'Write null, true and false.'],
  [/name 'self'/, 'Write "this" for "self".'],
  [/name 'len'/, 'Write array.length.'],
  [/'length' does not exist on type '(Readonly)?(Set|Map)</, 'A Set or a Map has a size.'],
  [LOG_AS_ARRAY, 'A log is not an array. It has lastIndex, lastTerm, entryAt(…) and append(…).'],
  [STATE_FIELD, 'The fields of Figure 2 are in server.state.'],
  [/name 'print'/, 'Write console.log(…).'],
  [/name '(min|max)'/, 'Write Math.min(…) and Math.max(…).'],
  [/'append' does not exist on type '.*\[\]'/, 'Write array.push(…).'],
  [UNTYPED_ARRAY, 'Does an empty array lack a type? Write names: string[] = [].'],
  [FOREIGN_NUMBER, 'Write number, for whole numbers too.'],
  [FOREIGN_TYPE, 'Write boolean for "bool", and string for "str".'],
  [MAY_BE_UNDEFINED, 'Check that value for undefined. If it cannot be, write ! after it.'],
  [RESULTS_FIELD, 'Check results.success first: a success and a refusal have different fields.'],
  [/type 'string'/i, '"in" loops over keys. Use "of" for values.', /\bfor *\(\w+ \w+ in /],
];

/** Code with one of these errors often runs as its author meant it to. */
export function isOftenHarmless(text: string): boolean {
  return [MAY_BE_UNDEFINED, UNTYPED_ARRAY, FOREIGN_NUMBER, FOREIGN_TYPE, MISSING_TYPE]
    .some(error => error.test(text));
}

export function withoutStringsAndComments(line: string): string {
  return line.slice(0, LINE_LENGTH_MAX).replace(STRINGS_AND_COMMENTS, '');
}

/** The checker suggests another return type for an async function, but the kit sets those types. */
export function withoutPromiseAdvice(text: string): string {
  return text.replace(/ Did you mean to write 'Promise<.*/, '');
}

/** Returns a hint if a line that does not parse looks like Python. */
export function foreignSyntaxHint(line: string): string | undefined {
  const code = withoutStringsAndComments(line);
  return HINTS.find(([error, , pattern]) => error === SYNTAX && pattern!.test(code))?.[1];
}

/** @param line counts from 1. */
export function typeErrorHint(text: string, source: string, line: number): string | undefined {
  const [, module = ''] = /Cannot find module '(#[^']+)'/.exec(text) ?? [];
  const advice = adviseImport(module);
  if (advice !== undefined) return `In the import, ${advice}.`;
  const code = (source.split('\n')[line - 1] ?? '').replace(STRINGS_AND_COMMENTS, '');
  return HINTS.find(([error, , pattern]) => error.test(text) && (pattern?.test(code) ?? true))?.[1];
}
