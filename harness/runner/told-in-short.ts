/**
 * A failing seed told in a few steps: as a story, or as the same world with less going wrong.
 *
 * Read next: scenario/short-run.ts.
 */
import type {Host} from '../host/box';
import type {Look} from '../report/look';
import {output} from '../report/output';
import type {ShortFailure} from '../report/problem-lines';
import {renderCalmed, renderShort, storyLines} from '../report/short-story';
import type {ScenarioDefinition} from '../scenario/definition';
import type {Outcome} from '../scenario/outcome';
import type {RerunBudget} from '../scenario/rerun-budget';
import {resultOfRun} from '../scenario/results';
import {runSeed} from '../scenario/run';
import {calmedRunOf, shortRunOf} from '../scenario/short-run';
import type {Subject} from '../scenario/subject';
import {ranHere} from '../scenario/diagnosis';
import {replayCommandFor} from '../scenario/token';
import {withNeededInputs} from './needed-inputs';
import {keepStory} from './story-file';
import {digestOf, noteDigest} from './subject-digest';
import {shortReplay} from './token-file';

export interface FailingSeed {
  readonly subject: Subject;
  readonly host: Host;
  readonly budget?: RerunBudget | undefined;
  /** Pays for the experiments on the short run, because shrinking may use up `budget`. */
  readonly reportBudget?: RerunBudget | undefined;
  readonly seed: number;
  readonly off?: readonly string[];
  readonly look: Look;
  /** The function that is most likely wrong, if that is known. */
  readonly suspect?: string | undefined;
  /** Asks only for a story that ends in real damage. */
  readonly needsDamage?: boolean;
}

/** Undefined if it cannot be told so, or not soon. */
export function shrinkFailure(
  definition: ScenarioDefinition, failing: FailingSeed,
): Promise<ShortFailure | undefined> {
  // An error here must not cost the report, which can tell the failure as it is.
  return toldInShort(definition, failing).catch(() => undefined);
}

export async function toldInShort(
  definition: ScenarioDefinition,
  {seed, off = [], look, suspect, needsDamage = false, ...from}: FailingSeed,
): Promise<ShortFailure | undefined> {
  const {outcome, trace} = await runSeed(definition, {...from, seed, off, wholeTrace: true});
  const short = await shortRunOf(definition, {outcome, steps: trace.steps}, {...from, suspect});
  if (needsDamage && short?.harm === undefined) return undefined;
  if (short === undefined) return calmedFailure(definition, outcome, {...from, seed, look});
  const name = `${definition.name}-s${seed}`;
  const {story, suspectStep} = short;
  const remarks = suspectStep === undefined ? {} : {[suspectStep.act]: ranHere(suspectStep)};
  const token = keepStory(name, {...story, remarks}) ??
    outcome.failure?.token ?? '';
  noteDigest(token, digestOf(from.subject, definition.lab));
  const told = resultOfRun(definition, short.outcome);
  const replay = replayCommandFor(token, outcome.failure?.subject);
  const picture = output.keepPicture(`${story.lab}-${name}.html`,
    {result: told, trace: short.outcome.failure!.trace, replay, token});
  const tracePath = picture ?? undefined;
  return {
    result: told, options: {story: storyLines(short, look), replayCommand: replay, tracePath},
    lines: renderShort(short, {...look, replay, picture: tracePath}),
  };
}

/** A run that no story can tell is the same world, with less going wrong. */
async function calmedFailure(
  definition: ScenarioDefinition, failing: Outcome,
  {look, ...run}: Omit<FailingSeed, 'off' | 'suspect'>,
): Promise<ShortFailure | undefined> {
  const calmed = await calmedRunOf(definition, failing, run);
  const failure = calmed?.outcome.failure;
  if (calmed === undefined || failure === undefined) return undefined;
  const {trace} = calmed;
  const budget = run.reportBudget ?? run.budget;
  const outcome = await withNeededInputs(definition, calmed.outcome, {...run, budget});
  const name = `${definition.lab}-${definition.name}-s${run.seed}`;
  // The seed's own token brings back the same failure, with all that was around it.
  const token = shortReplay(failure.token, name) ?? failing.failure?.token ?? '';
  noteDigest(token, digestOf(run.subject, definition.lab));
  const replay = replayCommandFor(token, failure.subject, failure.program);
  const result = resultOfRun(definition, outcome);
  const tracePath = output.keepPicture(`${name}.html`, {result, trace, replay, token}) ?? undefined;
  return {
    result, options: {replayCommand: replay, tracePath},
    lines: renderCalmed(outcome.failure!, {...look, replay, picture: tracePath}),
  };
}
