/**
 * The messages between the site's page and the worker that runs a student's code.
 *
 * Promises: all are plain JSON. Each request ends with one `done`, `refused` or `overtaken`.
 * The worker runs the student's code, so the page must treat every string in an answer as text.
 * Read next: worker.ts; bundle-worker.ts.
 */
import type {ShownRun} from '../../picture/packed-run';
import type {TypeErrorLine} from '../../report/report-ending';
import type {NotWrittenYet, ScenarioResult, Verdict} from '../../scenario/outcome';

/** Texts by their path in skeleton/: 'election.ts'. Other files are as the copy has them. */
export type StudentFiles = Readonly<Record<string, string>>;

export type Task =
  /** As `flotilla test <lab> --id <testId>`. It overtakes earlier tasks of its kind. */
  | {
    readonly kind: 'test'; readonly lab: string; readonly testId?: string;
    readonly isVerbose?: boolean; readonly typeErrors?: readonly TypeErrorLine[];
  }
  /** As `flotilla replay`. It takes a token, or a file in traces/ that a report has named. */
  | {readonly kind: 'replay'; readonly token: string}
  /** Plays a lecture, such as 'figure-8', on the student's code. */
  | {readonly kind: 'lecture'; readonly name: string};

export type WorkerRequest = Task & {readonly id: number; readonly files: StudentFiles};

export interface TestVerdict
  extends Omit<ScenarioResult, 'verdict' | 'shown' | 'seedsRun' | 'seedsPassed'> {
  readonly verdict: Verdict | 'not run';
  /** True if the test cannot run in a browser. */
  readonly needsNode?: true;
  /** Replays the run, whether it passed or not. */
  readonly token?: string;
  /** The first sentence of its failure. */
  readonly claim?: string;
  readonly notWritten?: NotWrittenYet;
}

export interface Picture {
  readonly title: string;
  readonly claim?: string;
  /** A lecture has one for each ending. */
  readonly runs: readonly ShownRun[];
}

export type Answer =
  /** Sent about once a second. After `SILENCE_MS_MAX` without any answer, end the worker. */
  | {readonly kind: 'progress'; readonly text: string}
  /** The next lines of the terminal's output, without colours. */
  | {readonly kind: 'output'; readonly text: string}
  | {readonly kind: 'verdict'; readonly test: TestVerdict}
  /** The run that the output tells. If no test fails, it is a run of the lab's cluster. */
  | {readonly kind: 'picture'; readonly picture: Picture}
  | {readonly kind: 'done'; readonly hasPassed: boolean}
  /** Bad input, or an error of the kit. */
  | {readonly kind: 'refused'; readonly reason: string}
  | {readonly kind: 'overtaken'};

export type WorkerAnswer = Answer & {readonly id: number};

/** Loops are counted, but only the page can stop endless work inside a built-in function. */
export const SILENCE_MS_MAX = 30_000;

/** Two classic scripts. The worker is `new Blob([compiler, engine])`. */
export interface WorkerScripts {
  /** TypeScript, as the global `ts`. */
  readonly compiler: string;
  readonly engine: string;
}
