/**
 * A failing seed told in a few steps: as a story, or as the same world with less going wrong.
 *
 * Read next: scenario/reruns/short-run.ts.
 */
import type {Host} from '../../host/box';
import type {Look} from '../../feedback/report/look';
import {output} from '../../feedback/report/output';
import type {TraceFiles} from '../../feedback/report/output';
import type {ShortFailure} from '../../feedback/report/problem-lines';
import {
  describeSuspectStep, renderCalmed, renderShort, storyLines,
} from '../../feedback/failure/short-story';
import type {ScenarioDefinition} from '../../scenario/definition';
import type {Outcome} from '../../scenario/outcome';
import type {RerunBudget} from '../../scenario/reruns/rerun-budget';
import {resultOfRun} from '../../scenario/results';
import {runSeed} from '../../scenario/run';
import {calmedRunOf, shortRunOf, withSuspectStep} from '../../scenario/reruns/short-run';
import type {ShortRun} from '../../scenario/reruns/short-run';
import type {Subject} from '../../scenario/subject';
import {ranHere} from '../../scenario/diagnosis';
import {replayCommandFor} from '../../scenario/token';
import {withNeededDelay} from './needed-delay';
import {withNeededInputs} from './needed-inputs';
import {keepStory} from '../replay/story-file';
import {digestOf, noteDigest} from '../replay/subject-digest';
import {shortReplay} from '../replay/token-file';

/** Staff run a student's code, which must not leave the sandbox of its host. */
export interface StaffRun {
  readonly files: TraceFiles;
  /** The command that replays a token, or its file, on the same student's code. */
  commandFor(token: string): string;
}

export interface FailingSeed {
  readonly subject: Subject;
  readonly host: Host;
  readonly budget?: RerunBudget | undefined;
  /** Pays for the experiments on the short run, because shrinking may use up `budget`. */
  readonly reportBudget?: RerunBudget | undefined;
  readonly seed: number;
  readonly off?: readonly string[];
  readonly look: Look;
  /** Leaves the mark of the suspect's step to `ShortFailure.withMark`. */
  readonly marksLater?: boolean;
  /** Asks only for a story that ends in real damage. */
  readonly needsDamage?: boolean;
  readonly staff?: StaffRun | undefined;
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
  {seed, off = [], look, marksLater = false, needsDamage = false, staff, ...from}: FailingSeed,
): Promise<ShortFailure | undefined> {
  const {outcome, trace} = await runSeed(definition, {...from, seed, off, wholeTrace: true});
  const short = await shortRunOf(definition, {outcome, steps: trace.steps},
    {...from, isUnmarked: marksLater || staff !== undefined});
  if (needsDamage && short?.harm === undefined) return undefined;
  if (short === undefined) return calmedFailure(definition, outcome, {...from, seed, look, staff});
  const failing = {...from, seed, look, staff};
  const withMark = async (suspect: string | undefined): Promise<ShortFailure> =>
    toldStory(definition, {short: await withSuspectStep(short, from, suspect), outcome}, failing);
  return {...toldStory(definition, {short, outcome}, failing), ...marksLater && {withMark}};
}

/** Writes the story's file and its picture. `outcome` is that of the whole run. */
function toldStory(
  definition: ScenarioDefinition,
  {short, outcome}: {readonly short: ShortRun; readonly outcome: Outcome},
  {seed, look, staff, subject}: FailingSeed,
): ShortFailure {
  const name = `${definition.name}-s${seed}`;
  const {story, suspectStep} = short;
  const remarks = suspectStep === undefined ? {} : {[suspectStep.act]: ranHere(suspectStep)};
  const files = staff?.files ?? output;
  const token = keepStory(name, {...story, remarks}, files) ?? outcome.failure?.token ?? '';
  if (staff === undefined) noteDigest(token, digestOf(subject, definition.lab));
  const told = resultOfRun(definition, short.outcome);
  const replay = staff?.commandFor(token) ?? replayCommandFor(token, outcome.failure?.subject);
  const picture = files.keepPicture(`${story.lab}-${name}.html`,
    {result: told, trace: short.outcome.failure!.trace, replay, token});
  const tracePath = picture ?? undefined;
  return {
    result: told, options: {story: storyLines(short, look), replayCommand: replay, tracePath},
    lines: renderShort(short, {...look, replay, picture: tracePath}),
    markInWords: describeSuspectStep(short), token,
  };
}

/** A run that no story can tell is the same world, with less going wrong. */
async function calmedFailure(
  definition: ScenarioDefinition, failing: Outcome,
  {look, staff, ...run}: Omit<FailingSeed, 'off'>,
): Promise<ShortFailure | undefined> {
  const calmed = await calmedRunOf(definition, failing, run);
  const failure = calmed?.outcome.failure;
  if (calmed === undefined || failure === undefined) return undefined;
  const {trace} = calmed;
  const budget = run.reportBudget ?? run.budget;
  const tested = await withNeededInputs(definition, calmed.outcome, {...run, budget});
  const outcome = await withNeededDelay(definition, tested, run);
  const name = `${definition.lab}-${definition.name}-s${run.seed}`;
  const files = staff?.files ?? output;
  // The seed's own token brings back the same failure, with all that was around it.
  const token = shortReplay(failure.token, name, files) ?? failing.failure?.token ?? '';
  if (staff === undefined) noteDigest(token, digestOf(run.subject, definition.lab));
  const replay = staff?.commandFor(token) ??
    replayCommandFor(token, failure.subject, failure.program);
  const result = resultOfRun(definition, outcome);
  const tracePath = files.keepPicture(`${name}.html`, {result, trace, replay, token}) ?? undefined;
  return {
    result, token, options: {replayCommand: replay, tracePath},
    lines: renderCalmed(outcome.failure!, {...look, replay, picture: tracePath}),
  };
}
