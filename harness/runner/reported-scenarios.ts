/**
 * Runs scenarios one after the other and reports them, in a terminal or in a browser.
 *
 * Read next: first-news.ts; report/console-report.ts.
 */
import {variables} from '../host/surroundings';
import type {ConsoleReportOptions} from '../report/console-report';
import {endReport, openReport} from '../report/console-report';
import {output} from '../report/output';
import {canRunHere} from '../scenario/definition';
import type {ScenarioDefinition} from '../scenario/definition';
import {failedToLoad} from '../scenario/outcome';
import type {ScenarioResult} from '../scenario/outcome';
import {RepeatedLoop} from '../scenario/repeated-loop';
import {describeScenario} from '../scenario/results';
import type {ResultOptions} from '../scenario/results';
import {tellFirstNews} from './first-news';
import {SlowFailures} from './slow-failures';

type Run = (definition: ScenarioDefinition) => Promise<ScenarioResult>;

/** Returns whether any of them failed. */
export async function reportScenarios(
  definitions: readonly ScenarioDefinition[], run: Run,
  {options, shown}: {readonly options: ResultOptions; readonly shown: ConsoleReportOptions},
): Promise<boolean> {
  const report = openReport(shown);
  const opening = await shown.openingLines?.(report.options) ?? [];
  const first = opening.length > 0 ? definitions.find(canRunHere) : undefined;
  // A file that does not load breaks the earlier steps too, and has a report of its own.
  if (first === undefined || !failedToLoad((await run(first)).shown)) report.notice(opening);
  const loops = new RepeatedLoop();
  // A CI job runs every test, because nobody waits for it.
  const isInCi = !['', 'false'].includes(variables()['CI'] ?? '');
  const slow = shown.isWhole === true && !isInCi ? new SlowFailures() : undefined;
  await tellFirstNews(definitions.filter(canRunHere), run, {report, before: shown.before});
  let failed = false;
  for (const definition of definitions) {
    if (!canRunHere(definition)) {
      report.notRun({...describeScenario(definition), needsNode: true});
      continue;
    }
    const loop = loops.placeIn(definition.lab);
    if (loop !== undefined) {
      report.notRun({...describeScenario(definition), loop});
      continue;
    }
    if (await slow?.leavesOut(definition, options) === true) {
      report.notRun(describeScenario(definition));
      continue;
    }
    const result = await run(definition);
    await options.onResult?.(definition, result);
    report.result(result);
    loops.note(result);
    slow?.note(definition, result);
    failed ||= result.verdict !== 'passed';
  }
  await endReport(report, shown);
  return failed;
}

/** Makes a function that runs a scenario, unless it has run already. */
export function runningOnce(count: number, signal: AbortSignal | undefined, run: Run): Run {
  const results = new Map<ScenarioDefinition, ScenarioResult>();
  return async definition => {
    signal?.throwIfAborted();
    output.showProgress(`${results.size} of ${count} tests are done`);
    const result = results.get(definition) ?? await run(definition);
    results.set(definition, result);
    return result;
  };
}
