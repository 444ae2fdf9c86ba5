/**
 * Writes traces: a picture and a text in columns, for a failure or for every claim.
 *
 * Promises: a long world is run once more with every step kept, unless that is costly. A file that
 * would be too large holds the end of its trace. A folder that cannot be written to is no reason to
 * fail a test.
 * Read next: feedback/failure/trace-columns.ts, feedback/failure/trace-picture.ts.
 */
import type {Host} from '../../host/box';
import {byteLength} from '../../host/surroundings';
import {PLAIN} from '../../feedback/report/look';
import {output} from '../../feedback/report/output';
import type {ScenarioDefinition} from '../../scenario/definition';
import {isCostly} from '../../scenario/errors/loops';
import type {Outcome, ScenarioResult} from '../../scenario/outcome';
import {runSeed} from '../../scenario/run';
import type {RunOptions} from '../../scenario/run';
import type {Subject} from '../../scenario/subject';
import {kitVersion, writeToken} from '../../scenario/token';
import {showsTable} from '../../world/notation';
import type {Trace} from '../../world/trace';
import {isWarmUp} from '../../scenario/stories/lab-words';

export interface TraceWriterOptions {
  readonly subject: Subject;
  readonly host: Host;
  /** Also for claims that passed. */
  readonly all: boolean;
  /** Without enough of it, a failure gets only the end of its trace. */
  readonly budget?: RunOptions['budget'];
}

/** Drawing a step costs more than running it, so all whole traces of a report get this many. */
export const TRACE_EVENTS_MAX = 30_000;
/** Repeating and drawing a longer run takes a second. `--trace` still writes all of it. */
const REPEATED_EVENTS_MAX = 10_000;
/** A page holds no more, and reading a step costs time. */
const STEPS_IN_PICTURE = 200_000;
/** A run tells three failures and one short run, in seven files: less than 20 MB in all. */
const FILE_BYTES_MOST = 2_800_000;
/** More steps never fit, and would be written out in vain. */
const STEPS_IN_FILE = 20_000;

export class TraceWriter {
  /** True if a file could not be written. */
  isUnsaved = false;
  private readonly paths = new Map<ScenarioResult, string>();

  constructor(private readonly options: TraceWriterOptions) {}

  /** Where the trace of a result was written, relative to the project; null if it was not. */
  pathOf(result: ScenarioResult): string | null {
    return this.paths.get(result) ?? null;
  }

  async write(definition: ScenarioDefinition, result: ScenarioResult): Promise<void> {
    if (result.verdict === 'not written') return;
    if (result.verdict === 'passed' && !this.options.all && !isWarmUp(result.lab)) return;
    const {lab, name} = definition;
    const {seed} = result.shown;
    const trace = await this.fullestTrace(definition, result.shown);
    const token = writeToken({lab, name, seed, off: [], version: kitVersion()});
    // Most runs draw nothing.
    const {digestOf, noteDigest} = require('./subject-digest') as typeof import('./subject-digest');
    const isFixedWarmUp = isWarmUp(lab) && result.verdict === 'passed';
    if (!isFixedWarmUp) noteDigest(token, digestOf(this.options.subject, lab));
    const {renderTrace} =
      require('../../feedback/failure/trace-columns') as
        typeof import('../../feedback/failure/trace-columns');
    const asText = (kept: Trace): string => `${renderTrace(kept, PLAIN).join('\n')}\n`;
    const {withDelaySteps} =
      require('../../feedback/failure/deciding-delay') as
        typeof import('../../feedback/failure/deciding-delay');
    const listed = withDelaySteps(trace, result.shown.failure);
    const written = output.keepTrace(`${token}.txt`,
      this.options.all ? asText(listed) : fitted(listed, asText));
    const drawn = trace.steps.length <= STEPS_IN_PICTURE ? trace : trace.last(STEPS_IN_PICTURE);
    await output.pictureLinks?.open();
    const picture = output.keepPicture(`${token}.html`, {result, trace: drawn});
    this.isUnsaved ||= picture === null || written === null;
    const shown = picture ?? written;
    if (shown !== null) this.paths.set(result, shown);
  }

  private async fullestTrace(definition: ScenarioDefinition, outcome: Outcome): Promise<Trace> {
    const {subject, host, all, budget} = this.options;
    const kept = outcome.failure?.trace;
    // Only a run that is asked for its whole trace samples the table of servers.
    const isWhole = kept?.length === kept?.steps.length && !showsTable(kept?.notation);
    const isTooLong = isCostly(outcome) || outcome.events > REPEATED_EVENTS_MAX ||
      budget?.allows(outcome.events) === false;
    if (kept !== undefined && (isWhole || !all && isTooLong)) return kept;
    const run = {subject, host, seed: outcome.seed, searches: outcome.searches, wholeTrace: true};
    return (await runSeed(definition, all ? run : {...run, budget})).trace;
  }
}

/** The text of a trace, or of as much of its end as fits into one file. */
export function fitted(trace: Trace, asText: (kept: Trace) => string): string {
  const {length} = trace.steps;
  if (length > STEPS_IN_FILE) return fitted(trace.last(STEPS_IN_FILE), asText);
  const text = asText(trace);
  const share = FILE_BYTES_MOST / byteLength(text);
  if (share >= 1 || length <= 1) return text;
  return fitted(trace.last(Math.max(1, Math.floor(0.9 * share * length))), asText);
}
