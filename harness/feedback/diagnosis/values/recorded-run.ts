/**
 * Repeats a run with one file traced, and returns each call of its functions.
 *
 * Promises: it leaves out inputs that the world did not get to, because a rule broke first.
 * Read next: deciding-calls.ts; traced-code.ts.
 */
import type {BoxInput, Input, ModuleSource} from '../../../host/box';
import {fileSystem, scripts} from '../../../host/surroundings';
import {ParsedFile} from '../code/parsed-file';
import type {TextEdit} from '../code/parsed-file';
import {TracedCode} from './traced-code';
import type {TracedStatement} from './traced-code';
import {ValueRecorder} from './value-recorder';
import type {RanStatement} from './value-recorder';
import {InProcessHost} from '../../../host/in-process-host';
import type {Guard} from '../../../host/limits/watchdog';
import {decodeSavedText} from '../../../system/saved-text';
import type {ScenarioDefinition} from '../../../scenario/definition';
import type {Outcome} from '../../../scenario/outcome';
import {runSeed} from '../../../scenario/run';
import type {RunOptions} from '../../../scenario/run';

/** A call's statements in one input. After an `await`, it may go on in another input. */
export interface RecordedCall {
  readonly inside: TracedStatement['inside'];
  readonly box: string;
  /** Changes when the box restarts. */
  readonly life: number;
  readonly atMs: number;
  /** The sequence number of its input in the trace. */
  readonly step: number;
  readonly statements: readonly RanStatement[];
}

export interface CallListing {
  readonly calls: readonly RecordedCall[];
  readonly sourceLines: readonly string[];
}

export interface RecordedRun extends CallListing {
  readonly outcome: Outcome;
  /** True if the recorder has ended the run. Its outcome then says nothing. */
  readonly isCutOff: boolean;
}

export interface Recording {
  readonly source: ModuleSource;
  readonly watchdog: Guard | undefined;
  readonly statementsMax: number;
  /** The run ends at its first input after this time. */
  readonly untilMs?: number | undefined;
  readonly edit?: TextEdit;
}

export function tracedCodeOf({file}: ModuleSource, edit?: TextEdit): TracedCode {
  const parsed = new ParsedFile(file, scripts.compile(file));
  return new TracedCode(edit === undefined ? parsed : parsed.withEdit(edit));
}

export async function recordRun(
  definition: ScenarioDefinition, run: Omit<RunOptions, 'host' | 'prepare'>,
  {source, watchdog, statementsMax, untilMs = Infinity, edit}: Recording,
): Promise<RecordedRun> {
  const code = tracedCodeOf(source, edit);
  const recorder = new ValueRecorder(code, statementsMax);
  const ranByInput = new WeakMap<Input, Pick<RecordedCall, 'life' | 'statements'>>();
  const beforeInput = ({input, box: life}: BoxInput): void => {
    ranByInput.set(input, {life, statements: recorder.nextInput()});
  };
  const host = new InProcessHost({watchdog, beforeInput});
  let calls: RecordedCall[] = [];
  const prepare: RunOptions['prepare'] = world => {
    // A test may have several worlds, and fails in the one that ran last.
    const own: RecordedCall[] = [];
    world.observe({
      input: (box, input) => {
        if (world.nowMs > untilMs) throw new Error('this run has been recorded far enough');
        const {life = 0, statements = []} = ranByInput.get(input) ?? {};
        const moment = {box, life, atMs: world.nowMs, step: world.trace.length - 1};
        for (const one of splitIntoCalls(statements)) {
          own.push({...moment, inside: one[0]!.statement.inside, statements: one});
        }
        calls = own;
      },
    });
  };
  try {
    host.patch({...code.tracedFile, probes: recorder});
    const {outcome} = await runSeed(definition, {...run, host, prepare});
    const sourceLines = decodeSavedText(fileSystem.readBytes(source.file)).split(/\r\n?|\n/);
    return {outcome, calls, sourceLines, isCutOff: recorder.isFull};
  } finally {
    await host.close();
  }
}

function splitIntoCalls(statements: readonly RanStatement[]): Iterable<readonly RanStatement[]> {
  return Map.groupBy(statements, ran => ran.innerCall).values();
}
