/**
 * A failing random world in short: as a story of a few acts, or as the same world with less going
 * wrong.
 *
 * Promises: it breaks the same rule, whichever servers it is about. A fixed number of runs, inputs
 * and effects at most, never seconds, and the same failure gives the same short run.
 * Read next: shortener.ts; sparing.ts.
 */
import {StoryPlayer} from '../stories/play-story';
import type {Harm} from '../stories/play-story';
import type {Story, StoryAct} from '../stories/story';
import type {Step} from '../../world/trace';
import {hasServers, protocolOf} from '../definition';
import type {ScenarioDefinition, Scene} from '../definition';
import type {Outcome} from '../outcome';
import {harmOf} from './harm';
import {scenarioOf} from '../played-story';
import type {OwnStories} from '../protocol';
import {runSeed} from '../run';
import type {RunOptions, SeedRun} from '../run';
import {Shortener} from './shortener';
import {ALL, Sparing, kindsOff} from './sparing';
import type {Kept, Spared} from './sparing';
import {loadDiagnosis, ranHere} from '../diagnosis';
import type {SuspectStep} from '../diagnosis';
import {whatBroke} from './what-broke';

/** Runs of a story, before its messages may be known by their places, and in all. */
const RUNS_MOST = [200, 300] as const;
/** Inputs and effects of all runs of a world together: about a second. */
const EVENTS_MOST = 120_000;
/** Fewer servers have no majority that one of them could be missing from. */
const SERVERS_LEAST = 3;

type CodeThatRuns = Pick<RunOptions, 'subject' | 'host' | 'budget'>;
export interface ShortRunOptions extends CodeThatRuns {
  /** The function that is most likely wrong, if that is known. */
  readonly suspect?: string | undefined;
  /** Leaves out the search for the suspect's step, which runs the code in this process. */
  readonly isUnmarked?: boolean;
}

type Shortens = Pick<OwnStories<object>, 'withFewerServers'>;

export interface PlayedStory {
  readonly story: Story;
  readonly outcome: Outcome;
}

export interface ShortRun extends PlayedStory {
  /** Absent: no function is more suspicious than the others. */
  readonly suspectStep?: SuspectStep;
  /** How it came to harm when the story went on. Absent: nothing was found. */
  readonly harm?: Harm;
}

/** Undefined if no story fails like this world. */
export async function shortRunOf(
  definition: ScenarioDefinition, failing: {
    readonly outcome: Outcome;
    /** All of them. */
    readonly steps: readonly Step[];
  }, options: ShortRunOptions,
): Promise<ShortRun | undefined> {
  const {lab, options: asked} = definition;
  // A story has neither the scale nor the values of a varied world.
  if (asked.isVaried === true) return undefined;
  const {stories} = protocolOf(asked);
  const whole = stories?.storyOf(lab, asked, failing.steps);
  const rule = whatBroke(failing.outcome);
  if (stories === undefined || whole === undefined || rule === undefined) return undefined;
  const revealing = stories.revealingStory?.(lab, failing.outcome.failure!.parts.rule);
  if (revealing !== undefined) {
    const run = await toldRun(revealing, rule, options);
    if (run?.harm?.isWorst === true) return run;
  }
  const short = await shortStoryOf(whole, rule, {...options, stories});
  if (short === undefined) return undefined;
  return await toldRun(stories.withShortNames(short), rule, options) ??
    toldRun(short, rule, options);
}

/** Undefined if the story does not break the rule. */
async function toldRun(
  story: Story, rule: string, {suspect, isUnmarked = false, ...options}: ShortRunOptions,
): Promise<ShortRun | undefined> {
  const {outcome} = await runSeed(scenarioOf(story, 'short'), {...options, seed: 1});
  if (whatBroke(outcome) !== rule) return undefined;
  const harm = await harmOf(story, options);
  const run = {story, outcome, ...harm === undefined ? {} : {harm}};
  return isUnmarked ? run : withSuspectStep(run, options, suspect);
}

/** @param suspect the function that is most likely wrong, if that is known. */
export async function withSuspectStep(
  run: ShortRun, options: CodeThatRuns, suspect?: string,
): Promise<ShortRun> {
  const suspectStep = await loadDiagnosis().findSuspectStep(run, options.subject, suspect);
  if (suspectStep === undefined) return run;
  return {...run, suspectStep, outcome: await marked(run.story, suspectStep, options)};
}

/** The acts that the failure needs, as they happened. */
async function shortStoryOf(
  whole: Story, rule: string,
  {stories, ...options}: CodeThatRuns & {readonly stories: Shortens},
): Promise<Story | undefined> {
  const shortener = new Shortener(rule, async (
    {byPlace = false, ...story}: Story & {readonly byPlace?: boolean},
  ): Promise<PlayedStory> => {
    const acts: StoryAct[] = [];
    const definition = scenarioOf(story, 'short', {byPlace, happened: act => acts.push(act)});
    const {outcome} = await runSeed(definition, {...options, seed: 1});
    return {story: {...story, acts}, outcome};
  });
  const shortest = (): Story => shortener.shortest!.story;
  if (await shortener.try(whole) === undefined) return undefined;
  for (const fewer of stories.withFewerServers(shortest(), SERVERS_LEAST)) {
    if (await shortener.try(fewer) !== undefined) break;
  }
  // Without an election all terms change, and without a command all that was sent behind it.
  for (const [n, runsMost] of RUNS_MOST.entries()) {
    await shortener.needed(shortest().acts, acts => ({...shortest(), acts, byPlace: n === 1}),
      {runsMost, budget: options.budget}, ({story: {acts}}) => acts);
  }
  for (const server of Object.keys(shortest().logs ?? {})) {
    const {[server]: _, ...logs} = shortest().logs ?? {};
    await shortener.try({...shortest(), logs});
  }
  return shortest();
}

/** The story once more, with its suspect step in the trace, where pictures find it. */
async function marked(
  story: Story, suspectStep: SuspectStep, options: CodeThatRuns,
): Promise<Outcome> {
  const body = async (scene: Scene): Promise<void> => {
    const {world} = scene;
    const player = new StoryPlayer(scene);
    for (const [n, act] of story.acts.entries()) {
      await player.play(act).finally(() => {
        if (n !== suspectStep.act) return;
        world.trace.add({
          atMs: world.nowMs, kind: 'note', box: act.server, text: ranHere(suspectStep),
        });
      });
    }
  };
  return (await runSeed({...scenarioOf(story, 'short'), body}, {...options, seed: 1})).outcome;
}

/** A failing world in which fewer things go wrong. */
export interface CalmedRun extends SeedRun {
  readonly spared: Spared;
}

/**
 * Whole kinds of fault are taken out first, then what the scenario did, then faults of single
 * messages. Undefined if nothing can be taken out.
 */
export async function calmedRunOf(
  definition: ScenarioDefinition, failing: Outcome, options: CodeThatRuns & {readonly seed: number},
): Promise<CalmedRun | undefined> {
  if (!hasServers(definition)) return undefined;
  const shortener = new Shortener(whatBroke(failing), async (spared: Spared) => {
    const sparing = new Sparing(spared);
    const ran = await runSeed(definition, {
      ...options, off: kindsOff(definition, spared), sparing, wholeTrace: true,
    });
    return {...ran, spared, counted: {acts: sparing.acts.seen, faults: sparing.faults.seen}};
  });
  const limits = {eventsMost: EVENTS_MOST, budget: options.budget};
  const all = (definition.options.faults ?? []).map((_, kind) => kind);
  const without = (kept: readonly number[]): readonly number[] =>
    all.filter(kind => !kept.includes(kind));
  let spared: Spared = {kinds: [], acts: ALL, faults: ALL};
  if (await shortener.try(spared) === undefined) return undefined;
  const kinds = without(
    await shortener.needed(all, kept => ({...spared, kinds: without(kept)}), limits));
  spared = {...spared, kinds};
  for (const what of ['acts', 'faults'] as const) {
    const upTo = shortener.shortest!.counted[what];
    const kept = await shortener.needed(Array.from({length: upTo}, (_, n) => n),
      some => ({...spared, [what]: {upTo, kept: some}}), limits);
    if (kept.length < upTo) spared = {...spared, [what]: {upTo, kept} satisfies Kept};
  }
  return kinds.length === 0 && spared.acts === ALL && spared.faults === ALL
    ? undefined : shortener.shortest;
}
