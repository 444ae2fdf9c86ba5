/**
 * The messages between the site's page and the worker that runs a student's code.
 *
 * Promises: answers are plain JSON. Each request ends with one `done`, `refused` or `overtaken`.
 * The worker runs the student's code, so the page must treat every string in an answer as text.
 * Read next: worker.ts; bundle-worker.ts.
 */
import type {ShownRun} from '../../../feedback/picture/packed-run';
import type {UnitRecord} from '../../../feedback/progress/records';
import type {WayName} from '../../../feedback/progress/ways';
import type {TypeErrorLine} from '../../../feedback/report/report-ending';
import type {NotWrittenYet, ScenarioResult, Verdict} from '../../../scenario/outcome';
import type {ConsoleAnswer} from './console/console-messages';
import type {EventAddress} from './event-address';
import type {ProblemCard} from './problem-cards';
import type {RanLine} from './step-lines';

/** Texts by their path in skeleton/: 'election.ts'. Other files are as the copy has them. */
export type StudentFiles = Readonly<Record<string, string>>;

/** As `flotilla test <lab>`, with its options. */
export interface TestTask {
  readonly kind: 'test';
  readonly lab: string;
  readonly testId?: string | undefined;
  readonly grep?: string | undefined;
  readonly step?: number | string | undefined;
  readonly seeds?: readonly number[] | undefined;
  readonly isVerbose?: boolean;
  /** A run in the background does not explain its failures. */
  readonly isUnreported?: boolean;
  readonly typeErrors?: readonly TypeErrorLine[];
}

/** A task overtakes the earlier ones of its kind. */
export type Task =
  | TestTask
  /** As `flotilla run`. The worker is of no use afterwards. */
  | {readonly kind: 'run'; readonly name: string}
  /** Reads a backup, or else reads the zip as the grader would. */
  | {readonly kind: 'unpack'; readonly zip: Uint8Array}
  /** As `flotilla replay`. It takes a token, or a story in traces/ that a report has named. */
  | {readonly kind: 'replay'; readonly token: string}
  /** Sends only the picture. It also takes the name of a picture in the last report. */
  | {readonly kind: 'draw'; readonly token: string}
  /** Finds the student's lines that ran in these steps of a picture. */
  | {readonly kind: 'lines'; readonly token: string; readonly steps: readonly EventAddress[]}
  /** Plays a lecture, such as 'figure-8', on the student's code. */
  | {readonly kind: 'lecture'; readonly name: string};

export type RecordsByUnit = Readonly<Record<string, UnitRecord>>;

export type WorkerRequest = Task & Additions & {
  readonly id: number;
  readonly files: StudentFiles;
  readonly records?: RecordsByUnit;
  /** The default is the full order. */
  readonly way?: WayName;
  /** Such a request has a new worker, which also knows the student's own scenarios. */
  readonly isOfConsole?: boolean;
};

export interface TestVerdict
  extends Omit<ScenarioResult, 'verdict' | 'shown' | 'seedsRun' | 'seedsPassed'> {
  readonly verdict: Verdict | 'not run';
  /** True if the test cannot run in a browser. */
  readonly needsNode?: true;
  /** True if the short way has left the test out of the run. */
  readonly isPostponed?: true;
  /** The skipped lab that a postponed test needs, if its own step is on the way. */
  readonly neededLab?: number | undefined;
  /** Replays the run, whether it passed or not. */
  readonly token?: string;
  /** The first sentence of its failure. */
  readonly claim?: string | undefined;
  readonly notWritten?: NotWrittenYet | undefined;
}

export type PlannedTest = Pick<TestVerdict, 'name' | 'group' | 'title' | 'points'>;

export interface Picture {
  readonly title: string;
  readonly claim?: string | undefined;
  /** This token or file replays the run. A lecture has none. */
  readonly token?: string;
  /** The picture of a long run begins at this time, and may lack some events of that instant. */
  readonly cutAtMs?: number | undefined;
  /** A lecture has one for each ending. */
  readonly runs: readonly ShownRun[];
}

/** A file that a backup lacks has an empty text here. */
export interface BackupTexts {
  readonly files: StudentFiles;
  readonly versions: string;
  readonly way: string;
  readonly predictions: string;
  readonly progress: string;
  readonly untouched: string;
  readonly time: string;
  /** These files are no work, or no text. */
  readonly skipped: readonly string[];
  /** True if the files match the backup's checksum. */
  readonly isUnchanged: boolean;
}

export interface ZipDate {
  /** The time of a backup's download, or else of the zip's newest file. */
  readonly atMs: number;
  /** False if it may be the time on a clock in another zone. */
  readonly isExact: boolean;
}

interface Dated {
  readonly date?: ZipDate | undefined;
}

export interface Done {
  readonly kind: 'done';
  /** Whether all tests have passed, except those that need Node.js or are postponed. */
  readonly hasPassed: boolean;
  /** The page stores the records that the run has changed, and sends all with each request. */
  readonly records?: RecordsByUnit;
}

export type Answer =
  /** Sent twice a second. After `SILENCE_MS_MAX` without any answer, end the worker. */
  | {readonly kind: 'progress'; readonly text: string}
  /** A test has run for five seconds. This answer does not count as a sign of life. */
  | {readonly kind: 'slow'; readonly lines: readonly string[]}
  /** The next lines of the terminal's output, without colours. */
  | {readonly kind: 'output'; readonly text: string}
  /** The tests that are about to run, in the order of their files. */
  | {readonly kind: 'plan'; readonly tests: readonly PlannedTest[]}
  /** A failure has a card for the case that the run is stopped before `problems`. */
  | {readonly kind: 'verdict'; readonly test: TestVerdict; readonly problem?: ProblemCard}
  /** The first problem, before the search for its suspects. `problems` follows. */
  | {readonly kind: 'explanation'; readonly problem: ProblemCard; readonly picture: Picture}
  | {readonly kind: 'problems'; readonly problems: readonly ProblemCard[]}
  | {readonly kind: 'lines'; readonly linesByStep: readonly (readonly RanLine[])[]}
  /** The run that the output tells. If no test fails, it is a run of the lab's cluster. */
  | {readonly kind: 'picture'; readonly picture: Picture}
  | Dated & {
    readonly kind: 'unpacked'; readonly files: StudentFiles; readonly remarks: readonly string[];
  }
  | Dated & {readonly kind: 'backup'; readonly texts: BackupTexts}
  | ConsoleAnswer
  | Done
  /** Bad input, or an error of the kit. */
  | {readonly kind: 'refused'; readonly reason: string}
  | {readonly kind: 'overtaken'};

export type WorkerAnswer = Answer & {readonly id: number};

export function isLastAnswer({kind}: Answer): boolean {
  return kind === 'done' || kind === 'refused' || kind === 'overtaken';
}

/** The worker stops loops, but only the page can stop endless work inside a built-in function. */
export const SILENCE_MS_MAX = 30_000;

/** A request may bring these scripts. The worker keeps them for all later requests. */
export interface Additions {
  /** The part of TypeScript that compiles a student's files. */
  readonly transpiler?: string;
  /** The tests, files and packages that the warm-up does not need. */
  readonly labs?: string;
  readonly nodeModules?: string;
  readonly mocha?: string;
}

export interface WorkerScripts extends Required<Additions> {
  /** The worker starts with this classic script, which can test the given warm-up by itself. */
  readonly engine: string;
  /** The absolute paths of the bundled files. */
  readonly inputs: readonly string[];
}

/** A worker refuses a task with this reason if none of its scripts has the module. */
export function describeMissingModule(name: string): string {
  return `this site cannot load ${name}`;
}
