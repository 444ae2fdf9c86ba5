/**
 * Reads the first diagnostic out of the error that compiling a file has thrown.
 *
 * Read next: module-loader.ts; scenario/errors/syntax-error.ts.
 */

/** This matches 'log.ts(12,3): error TS1005: …', and 'log.ts:12:3 - error …' of a terminal. */
const DIAGNOSTIC = /\.ts[:(](\d+)[:,](\d+)\)?:?[ -]*error\S* TS\d+: (.*)/;
const COLOUR = /\u001b\[[\d;]*m/g;

/** An error without a place is no diagnostic. The compiler itself may have failed. */
export function readCompilerError(
  error: unknown,
): {readonly line?: number; readonly column?: number; readonly message: string} {
  const text = error instanceof Error ? error.message : String(error);
  const [, line, column, message] = DIAGNOSTIC.exec(text.replace(COLOUR, '')) ?? [];
  if (message === undefined) return {message: text.split('\n')[0]!};
  return {line: Number(line), column: Number(column), message};
}
