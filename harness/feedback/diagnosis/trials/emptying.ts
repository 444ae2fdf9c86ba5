/**
 * Repeats a failed test with one function emptied, to see whether that function made it fail.
 *
 * Promises: only a function that ran in the failure costs a trial.
 * Read next: report/order-of-problems.ts, which asks for these trials; trial-runs.ts.
 */
import {isFunction, nodesIn} from '../../../host/loading/function-facts';
import {scripts} from '../../../host/surroundings';
import {LONG_EVENTS, isTableOrStory, runUpTo} from '../../../scenario/reruns/bounded-runs';
import type {EmptyingTrials, Judged, Trial} from '../../../scenario/diagnosis';
import {RerunBudget} from '../../../scenario/reruns/rerun-budget';
import {modulesOf} from '../../../scenario/subject';
import {ParsedFile} from '../code/parsed-file';
import type {EditedFile} from '../code/parsed-file';
import {isLabelOf} from '../ranking/function-under-test';
import {functionsOf} from '../ranking/functions';
import type {SourceFunction} from '../ranking/functions';
import {TrialRuns} from './trial-runs';
import {trialOfFailure} from './trial-tests';

export async function* emptyInTurn(failure: Judged, trials: EmptyingTrials): AsyncIterable<Trial> {
  const {subject, watchdog, functions} = trials;
  // The shrinking and the search for suspects still need their part.
  const budget = (trials.budget ?? new RerunBudget()).half();
  // Almost any edit avoids the coincidence of a random world.
  if (!isTableOrStory(failure.definition) || !budget.allows(failure.events)) return;
  const ran = await listFunctionsThatRun(failure, {...trials, budget});
  const suspects = functions.flatMap(label =>
    ran.filter(known => isLabelOf(known, label)).map(known => ({label, known})));
  const runs = new TrialRuns(subject, watchdog, budget);
  try {
    for (const {label, known} of suspects) {
      if (runs.hasWaited || !budget.allows(failure.events)) return;
      const edited = emptyFunction(known, failure, trials);
      if (edited === undefined || !runs.load(edited)) continue;
      yield {emptied: label, hasPassed: await runs.run(trialOfFailure(failure)) === 'passed'};
    }
  } finally {
    await runs.close();
  }
}

async function listFunctionsThatRun(
  {definition, seed}: Judged, {subject, host, budget}: EmptyingTrials,
): Promise<readonly SourceFunction[]> {
  // This drops the marks of earlier runs.
  await host.whatRan();
  await runUpTo(definition, {subject, host, seed, budget}, LONG_EVENTS);
  const {ran, statements} = await host.whatRan();
  return functionsOf(ran.map(mark => statements[mark]));
}

/** Undefined if the function has no statements to take away. */
function emptyFunction(
  known: SourceFunction, {definition}: Judged, {subject}: EmptyingTrials,
): EditedFile | undefined {
  const source = Object.values(modulesOf(subject, definition.lab))
    .find(({shownAs}) => shownAs === known.file);
  if (source === undefined) return undefined;
  const file = new ParsedFile(source.file, scripts.compile(source.file));
  const syntax = file.functionAt(known);
  const body = syntax && nodesIn(syntax).find(isFunction)?.body;
  if (body?.type !== 'BlockStatement' || body.body.length === 0) return undefined;
  return file.edited({at: body.start, until: body.end, text: '{}'});
}
