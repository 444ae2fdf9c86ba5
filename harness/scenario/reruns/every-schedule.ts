/**
 * Tries every schedule that a scenario's servers can have within bounds, and plays the first that
 * breaks a rule in the scenario's own world: there it fails as any test does.
 *
 * Promises: a search ends after so many states or questions, never after a time, so it comes to the
 * same on every machine. Code that keeps something to itself is searched less well, and loses
 * nothing by it: only what fails in a world is a failure.
 * Read next: protocol.ts, for what a protocol says of itself; search/explore.ts; explored-lab.ts,
 * which goes further.
 */
import type {BoxSpec} from '../../host/box';
import {explore} from '../../search/explore';
import {breaksRule} from '../../search/judged-steps';
import type {Protocol as SearchProtocol} from '../../search/protocol';
import {playStory} from '../stories/play-story';
import type {AnyAct} from '../stories/story';
import {actsOfSearch} from '../stories/told-steps';
import type {RuleFilter} from '../../world/lab-failure';
import {protocolOf} from '../definition';
import type {ScenarioDefinition, ScenarioOptions, Scene} from '../definition';
import {specsOf} from '../mixed-cluster';
import type {Outcome} from '../outcome';
import type {Searched, SearchedPart} from '../protocol';
import type {RunOptions} from '../run';
import {withPrintsPassed} from './search-prints';

/** How far a test searches. */
export interface ScheduleBounds {
  /** The search ends when it has looked at so many states of all servers, the nearest first. */
  readonly states: number;
  /** How much may happen, by the protocol's bounds. Those not named are as it has them. */
  readonly most?: Readonly<Record<string, number>>;
  /** Bounds can also stand beside `states`: `{states: 300, elections: 1}`. */
  readonly [bound: string]: number | Readonly<Record<string, number>> | undefined;
}

/** Code whose states never return is asked no more than this. */
const QUESTIONS_MOST = 3_000;
/** A state of a search costs about as much as this many events of a run. */
const EVENTS_PER_STATE = 3;

export interface ScheduleSearch {
  readonly definition: ScenarioDefinition;
  readonly run: RunOptions;
  readonly bounds: ScheduleBounds;
  readonly isChecked: RuleFilter;
  /** Runs another body in a world like the scenario's own. */
  tryOut(body: (scene: Scene) => Promise<void>): Promise<Outcome>;
}

export interface FoundSchedule {
  readonly acts?: readonly AnyAct[];
  /** As tests name them. */
  readonly goals: readonly string[];
}

/** What comes of it: acts that break a rule, if there are such, and the goals that were reached. */
export async function searchSchedules(
  {definition, run, bounds, tryOut, isChecked}: ScheduleSearch,
): Promise<FoundSchedule> {
  const {lab, options} = definition;
  const {states, most = {}, ...named} = bounds;
  const searched =
    searchedBy(options, {lab, most: {...named as typeof most, ...most}, isChecked});
  const protocol = searchable(searched, options, specsOf(definition, run.subject).specOf);
  let acts: readonly AnyAct[] | undefined;
  const {goals, hidden, states: visited} = await explore({
    protocol, statesMost: states, questionsMost: QUESTIONS_MOST,
    host: run.onPrint === undefined ? run.host : withPrintsPassed(run.host, run.onPrint),
    isThorough: false, areAlike: options.reference === undefined,
    confirm: async steps => {
      const {failingStory} = require('./failing-story') as typeof import('./failing-story');
      const found = await failingStory(actsOfSearch(steps, searched.actOfCall), some =>
        tryOut(scene => playStory(some, scene)));
      acts = found?.acts;
      return found !== undefined;
    },
  });
  run.budget?.charge(EVENTS_PER_STATE * visited);
  // A search can't follow code that keeps things to itself, and is nothing to lose points for.
  const reached = [...hidden === undefined ? goals : protocol.goals]
    .map(goal => searched.goalInTests?.(goal) ?? goal);
  return {goals: reached, ...acts === undefined ? {} : {acts}};
}

/** A protocol's answers to a search, with the bounds that were asked for. */
export function searchedBy(options: ScenarioOptions, part: SearchedPart): Searched {
  const searched = protocolOf(options).searched?.(options, part);
  if (searched === undefined) throw new Error('nobody can search the schedules of this protocol');
  const bounds = searched.bounds.map(({name, most}) => ({name, most: part.most[name] ?? most}));
  return {...searched, bounds};
}

/** These answers, with defaults for all that the protocol leaves out. */
export function searchable(
  {program, rulesAt, ...searched}: Searched, options: ScenarioOptions,
  specOf: (id: string, program: string) => BoxSpec,
): SearchProtocol {
  return {
    free: () => [], factsOf: () => [], clash: () => false, goalsOf: () => [],
    stateOf: inspected => inspected, shortened: disk => disk,
    ageOf: () => 0, outdatedFrom: () => Infinity, firstDisk: () => [],
    ...searched, settings: JSON.stringify(protocolOf(options).settingsOf?.(options) ?? {}),
    specOf: server => specOf(server, program),
    breaksRule: steps => breaksRule(steps, rulesAt),
  };
}
