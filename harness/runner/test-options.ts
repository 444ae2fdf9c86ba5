/** The options of `flotilla test`, as the parser passes them on. */
export interface TestOptions {
  /** Long tests, too. */
  readonly all?: boolean;
  /** Only the tests that `all` adds. */
  readonly rest?: boolean;
  readonly subject?: string;
  readonly program?: string;
  readonly grep?: string;
  readonly seed?: string;
  readonly seeds?: string;
  /** Runs nothing. */
  readonly list?: boolean;
  readonly watch?: boolean;
  readonly trace?: boolean;
  /** Lists every test, also in a run of all labs. */
  readonly verbose?: boolean;
  readonly plain?: boolean;
}
