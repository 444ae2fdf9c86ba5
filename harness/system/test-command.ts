/**
 * Writes every command that the kit prints for running tests.
 *
 * An option after `npm test` needs a lone `--` before it, which PowerShell swallows. So a command
 * with an option begins with `npx flotilla test`.
 * Promises: this file imports nothing, so the site's page and the grader may use it.
 * Read next: npm-test.ts, for commands that the reader types in the current folder.
 */
export interface TestRequest {
  /** Labs, parts or `mine`. The command runs the usual labs if there are none. */
  readonly words?: readonly (string | number)[];
  readonly step?: number | undefined;
  /** Each is quoted for a shell already, such as '--subject "my raft"'. */
  readonly options?: readonly string[];
}

export interface TestFolder {
  /** True if `npm test` in this folder runs `flotilla test`. */
  readonly hasNpmTest: boolean;
}

const STUDENTS_COPY: TestFolder = {hasNpmTest: true};

/**
 * Returns a command such as 'npm test election step 2'.
 *
 * @param folder is where the reader types it. Pages and the grader's texts leave it out, because
 *     students read them in their copy, wherever they were written.
 */
export function writeTestCommand(
  {words = [], step, options = []}: TestRequest, folder: TestFolder = STUDENTS_COPY,
): string {
  if (folder.hasNpmTest && options.length === 0) {
    const stepWords = step === undefined ? [] : ['step', step];
    return ['npm test', ...words, ...stepWords].join(' ');
  }
  const stepOption = step === undefined ? [] : ['--step', step];
  return ['npx flotilla test', ...words, ...stepOption, ...options].join(' ');
}
