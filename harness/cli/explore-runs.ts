/**
 * `flotilla explore` for labs whose servers act by themselves: many runs, and every crash in some.
 *
 * Promises: "every crash was tried" is said only if that is so. Exit 0 if no run failed and every
 * goal was reached; else 1. The same code and numbers give the same runs on every machine.
 * Read next: scenario/reruns/explored-runs.ts; feedback/report/explore-words.ts.
 */
import {InProcessHost} from '../host/in-process-host';
import {Watchdog} from '../host/limits/watchdog';
import {tidy} from '../feedback/report/look';
import type {Look} from '../feedback/report/look';
import {notWrittenYet} from '../feedback/report/not-written';
import {quoteOwnCode} from '../feedback/failure/own-code';
import {renderFailure} from '../feedback/failure/render-failure';
import type {ScenarioDefinition} from '../scenario/definition';
import {exploreRuns} from '../scenario/reruns/explored-runs';
import type {ExploredRuns} from '../scenario/reruns/explored-runs';
import {headingOf} from '../scenario/outcome';
import {partNamed} from '../scenario/labs';
import type {Subject} from '../scenario/subject';
import {progressOfRuns, runsInWords} from '../feedback/report/explore-runs-words';
import type {AskedRuns} from '../feedback/report/explore-runs-words';
import {print} from './leave';
import {watched} from './search-progress';
import {TraceWriter} from '../runner/replay/trace-writer';

export interface RunsSearch {
  readonly definitions: readonly ScenarioDefinition[];
  readonly subject: Subject;
  readonly asked: AskedRuns;
  readonly look: Look;
}

/** One scenario after the other, up to the first that fails. @returns the exit code. */
export async function searchRuns(search: RunsSearch): Promise<0 | 1> {
  const {definitions, subject, asked, look} = search;
  const host = new InProcessHost({watchdog: Watchdog.start()});
  const onProgress = watched(progressOfRuns);
  let code: 0 | 1 = 0;
  for (const definition of definitions) {
    const {lab, labName, part} = definition;
    const heading = headingOf({lab, labName, ...partNamed(lab, part)});
    print(tidy(`${heading}: ${definition.title}`, look));
    const explored = await exploreRuns({definition, subject, host, ...asked, onProgress});
    print(...runsInWords(explored, asked).map(line => tidy(line, look)));
    print(...await failureOf(explored, definition, {...search, host}));
    if (!isPassed(explored)) code = 1;
    if (explored.end !== 'all') break;
  }
  await host.close();
  return code;
}

async function failureOf(
  {found}: ExploredRuns, definition: ScenarioDefinition,
  {subject, look, host}: RunsSearch & {readonly host: InProcessHost},
): Promise<readonly string[]> {
  const missing = found?.shown.notWritten;
  if (missing !== undefined) return [notWrittenYet(missing)];
  if (found === undefined) return [];
  const traces = new TraceWriter({subject, host, all: false});
  await traces.write(definition, found);
  const tracePath = traces.pathOf(found) ?? undefined;
  const quote = quoteOwnCode(found.shown, subject);
  return ['', ...renderFailure(found, {...look, tracePath, quote})];
}

/** Whether a search of any kind has found nothing, and was worth something. */
export function isPassed(
  {end, missed}: {readonly end: string; readonly missed: readonly string[]},
): boolean {
  return end !== 'broken' && (missed.length === 0 || end === 'stopped');
}
