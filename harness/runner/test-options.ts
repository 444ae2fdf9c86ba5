/** The options of `flotilla test`, as the parser passes them on. */
export interface TestOptions {
  /** Long tests, too. */
  readonly all?: boolean;
  /** Only the tests that `all` adds. */
  readonly rest?: boolean;
  /** Only the tests that uncommitted changes can affect, or all changes since this commit. */
  readonly changed?: string | true;
  readonly subject?: string;
  readonly program?: string;
  readonly step?: string;
  readonly grep?: string;
  /** The name of one test, as in its replay token. */
  readonly id?: string;
  readonly seed?: string;
  readonly seeds?: string;
  /** Stops after the first failing test. */
  readonly bail?: boolean;
  /** Runs nothing. */
  readonly list?: boolean;
  readonly watch?: boolean;
  readonly trace?: boolean;
  /** Lists every test, and tells every problem in full. */
  readonly verbose?: boolean;
  readonly plain?: boolean;
  /** Adds the first problem in the form that compilers use. */
  readonly problemLine?: boolean;
  /** One of mocha's reporters replaces the kit's report. */
  readonly reporter?: string;
  readonly reporterOption?: readonly string[];
}

/** The answer of the maintainers' tools to `--changed`. */
export interface ChangedChoice {
  /** The spec files to run, as absolute paths. */
  readonly files: readonly string[];
  /** The reasons, for a person. */
  readonly lines: readonly string[];
}

export type ChooseChanged = (words: readonly string[], options: TestOptions) => ChangedChoice;

/** cli/watch.ts prints an empty line and "Waiting for a save" after each run. */
export const WATCH_LINES = 2;

export function isSelection({grep, id, step}: TestOptions): boolean {
  return (grep ?? id ?? step) !== undefined;
}

export function isWholeStep({grep, id, step}: TestOptions): boolean {
  return step !== undefined && (grep ?? id) === undefined;
}

export function isVerbose({verbose, trace}: TestOptions): boolean {
  return verbose === true || trace === true;
}
