/**
 * Reads the test commands of pages and reports.
 *
 * Promises: `npm test election step 2`, `npm test -- election --step 2` and
 * `npx flotilla test election --step 2` are read as the same command.
 * Read next: units.ts; extras/site/page/commands.ts.
 */

export interface TestCommand {
  /** False if it begins with npx. */
  readonly isNpmScript: boolean;
  /** These name the tests, such as 'election', '7b' or 'mine'. */
  readonly words: readonly string[];
  /** A name has no dashes, and a flag's value is ''. The words 'step 2' count as an option. */
  readonly options: ReadonlyMap<string, string>;
}

/** The lone dashes of 'npm test -- election' belong to npm. */
const PROGRAM = /\b(?:npm test(?: --(?= ))?|npx flotilla test)(?![\w-])/;
const STEP_WORDS = / step (\d+)\b/;
const FIRST_WORD = / \w(?:[\w./+~-]*\w)?/;
const OPTION_IN_SENTENCE = / --[a-z]+(?: "[^"\n]*"| \w[\w-]*)?/;
const WHOLE_LINE = new RegExp(`^${PROGRAM.source}( .*)?$`);
const SHELL_COMMENT = /("[^"]*")| +#.*/g;
const OPTION = / --([\w-]+)(?:[ =](?:"([^"]*)"|((?!--)\S+)))?/g;

/** Matches a test command within a sentence, and has no group. */
export const TEST_COMMAND = new RegExp(
  `${PROGRAM.source}(?:${FIRST_WORD.source})?(?: step \\d+\\b)?(?:${OPTION_IN_SENTENCE.source})*`);

/** Returns undefined unless the text is one line that runs tests. */
export function readTestCommand(line: string): TestCommand | undefined {
  const match = WHOLE_LINE.exec(line.trimEnd());
  if (match === null) return undefined;
  const typed = (match[1] ?? '').replace(SHELL_COMMENT, '$1');
  const names = typed.replace(OPTION, '');
  const options = new Map<string, string>();
  const step = STEP_WORDS.exec(names)?.[1];
  if (step !== undefined) options.set('step', step);
  for (const [, name = '', quoted, plain] of typed.matchAll(OPTION)) {
    options.set(name, quoted ?? plain ?? '');
  }
  const words = names.replace(STEP_WORDS, '').match(/\S+/g) ?? [];
  return {isNpmScript: line.startsWith('npm'), words, options};
}
