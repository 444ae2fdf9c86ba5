/**
 * An option with its value, written so that it can be pasted into a shell.
 *
 * Double quotes are preferred, because sh, PowerShell and cmd all read them.
 * Read next: gradebook/commands/exams/exam.ts.
 */
const BARE = /^[\p{L}\p{N}_./:+-]+$/u;
/** A backslash between two ordinary characters, as in a Windows path, is safe in double quotes. */
const SPECIAL_IN_DOUBLE_QUOTES = /["$`!]|\\(?:\\|$)/;

export function shellOption(option: string, value: string): string {
  return `${option}${value.startsWith('-') ? '=' : ' '}${shellWord(value)}`;
}

export function shellWord(text: string): string {
  if (BARE.test(text)) return text;
  return SPECIAL_IN_DOUBLE_QUOTES.test(text) ? `'${text.replaceAll('\'', '\'\\\'\'')}'`
    : `"${text}"`;
}
