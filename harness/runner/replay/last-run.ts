/**
 * The note of how a subject's last run ended, which `flotilla replay last` reads.
 *
 * A passing run does not load this file. It writes its note in test-run.ts.
 * Promises: the note has the failure that the report tells first. A damaged note counts as no run.
 * Read next: cli/replay-last.ts.
 */
import {fileSystem, notes, path} from '../../host/surroundings';
import {output} from '../../feedback/report/output';
import type {ExplainedProblems} from '../../feedback/report/problem-lines';
import {findProblems} from '../../feedback/report/problems';
import type {TypeErrorLine} from '../../feedback/report/report-ending';
import {failedToLoad} from '../../scenario/outcome';
import type {ScenarioResult} from '../../scenario/outcome';
import {kitVersion, readToken, writeToken} from '../../scenario/token';
import {labWord} from '../../scenario/stories/lab-words';
import {findFailedCase} from './direct-replay';

/** No test has failed, and none waits for a function. */
export interface PassedRun {
  readonly kind: 'passed';
  /** The highest number among the run's labs. A broken step of a later lab is not its concern. */
  readonly lastLab: number;
  readonly typeError?: Pick<TypeErrorLine, 'file' | 'line' | 'text'> | undefined;
}

/** This is a file in traces/. A run of another subject may write one with the same name. */
export interface ShrunkFile {
  readonly file: string;
  readonly text: string;
}

export interface FailedScenario {
  readonly kind: 'failed' | 'not loaded' | 'not written';
  readonly title: string;
  readonly token: string;
  readonly shrunk?: ShrunkFile | undefined;
  /** The position of a direct test's failing case. */
  readonly failedCase?: number | undefined;
  /** The text of --program. */
  readonly program?: string | undefined;
  /** The word for an earlier lab or part that fails too: '7a'. */
  readonly earlierLab?: string | undefined;
}

export interface FailedUnitTest {
  readonly kind: 'unit test';
  readonly file: string;
  /** Absent if the failure belongs to the whole file, as when it does not load. */
  readonly fullTitle?: string | undefined;
}

/** The process has ended during the run, as when a unit test calls `process.exit`. */
interface CutShortRun {
  readonly kind: 'cut short';
}

export type LastRunNote = PassedRun | FailedScenario | FailedUnitTest | CutShortRun;

export interface EndedRun {
  readonly results: readonly ScenarioResult[];
  /** Only the kit's own report explains failures. */
  readonly explained: ExplainedProblems | undefined;
  readonly failedUnitTest: FailedUnitTest | undefined;
  readonly program: string | undefined;
}

/** At least one test must have failed, or must wait for a function. */
export function findFirstFailure(run: EndedRun): FailedScenario | FailedUnitTest {
  const {results, explained, failedUnitTest, program} = run;
  const unloaded = results.find(({shown}) => failedToLoad(shown));
  if (unloaded !== undefined) return {...noteScenario(unloaded), kind: 'not loaded', program};

  const [problem] = explained?.problems ?? findProblems(results);
  if (problem !== undefined) {
    const [told] = problem.failures;
    return {
      ...noteScenario(told), ...noteShrunkRun(explained), kind: 'failed', program,
      earlierLab: nameEarlierLab(explained),
    };
  }
  if (failedUnitTest !== undefined) return failedUnitTest;
  const waiting = results.find(({verdict}) => verdict === 'not written')!;
  return {...noteScenario(waiting), kind: 'not written', program};
}

export function readLastRun(noteFile: string): LastRunNote | undefined {
  const text = notes.read(noteFile);
  return text === undefined ? undefined : JSON.parse(text) as LastRunNote;
}

/** Returns the file as `replay` takes it, or undefined if it has gone or changed since the run. */
export function findShrunkFile({file, text}: ShrunkFile): string | undefined {
  if (!fileSystem.isFile(file) || fileSystem.readText(file) !== text) return undefined;
  return path.relative(path.resolve(), file).replaceAll(path.sep, '/');
}

type NotedScenario = Pick<FailedScenario, 'title' | 'token' | 'failedCase'>;

function noteScenario({lab, name, title, shown: {seed, failure}}: ScenarioResult): NotedScenario {
  const token = failure?.token ?? writeToken({lab, name, seed, off: [], version: kitVersion()});
  return {title, token, failedCase: failure && findFailedCase(failure)};
}

/** A breakpoint stops less often in a shrunk run. Its test may be another one of the problem. */
function noteShrunkRun(explained: ExplainedProblems | undefined): Partial<FailedScenario> {
  const short = explained?.short;
  if (short?.token === undefined) return {};
  if (readToken(short.token) !== undefined) {
    return {title: short.result.title, token: short.token, failedCase: undefined};
  }
  const file = path.resolve(output.folder, short.token);
  return fileSystem.isFile(file) ? {shrunk: {file, text: fileSystem.readText(file)}} : {};
}

function nameEarlierLab(explained: ExplainedProblems | undefined): string | undefined {
  const fixFirst = explained?.fixFirst;
  if (fixFirst?.kind !== 'earlier lab') return undefined;
  return labWord(fixFirst.lab.number) + (fixFirst.part?.letter ?? '');
}
