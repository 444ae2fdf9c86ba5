/**
 * Searches all schedules of a lab with a subject's code, and plays what it finds as a story.
 *
 * The lab's tests search, too, in a moment and so not as far.
 * Promises: only what fails in an ordinary world, by the ordinary checks, counts as a failure.
 * Read next: every-schedule.ts; search/explore.ts; played-story.ts.
 */
import type {Host} from '../../host/box';
import {explore} from '../../search/explore';
import type {Explored, Progress} from '../../search/explore';
import type {Act, Protocol as SearchProtocol} from '../../search/protocol';
import {usual} from '../../protocols';
import {StoryPlayer} from '../stories/play-story';
import type {AnyAct, Story, StoryAct} from '../stories/story';
import {digestOf, writeStory} from '../stories/story';
import {actsOfSearch} from '../stories/told-steps';
import {isRandom} from '../definition';
import type {ScenarioDefinition, Scene} from '../definition';
import {searchable, searchedBy} from './every-schedule';
import {failingStory} from './failing-story';
import type {Lab} from '../labs';
import {specsOf} from '../mixed-cluster';
import type {Outcome, ScenarioResult} from '../outcome';
import {playedIn, scenarioOf} from '../played-story';
import type {Searched} from '../protocol';
import {registry} from '../registry';
import {resultOfRun} from '../results';
import {runSeed} from '../run';
import type {Subject} from '../subject';

/** In the place of a search that cannot see everything. */
const STORIES_DRAWN = 300;
const ACTS_DRAWN = 40;

export interface ExploreLab {
  readonly lab: Lab;
  readonly subject: Subject;
  readonly host: Host;
  /** The scenario whose servers are searched. Absent: so many that the lab's stories are about. */
  readonly scenario?: ScenarioDefinition;
  readonly servers?: number;
  /** How much may happen, by the protocol's bounds: `{elections: 2}`. */
  readonly bounds?: Readonly<Record<string, number>>;
  /** The search ends when it has looked at so many. */
  readonly statesMost: number;
  /** As in ExploreOptions: only a bench says no. */
  readonly saturates?: boolean;
  /** Whether to go for what lies too deep in the end. */
  readonly isStaged?: boolean;
  /** Whoever answers false ends the search. */
  readonly onProgress?: (progress: Progress) => boolean;
}

/** A story that fails, or that some function is not written for. */
export interface FoundStory {
  readonly story: Story<AnyAct>;
  readonly definition: ScenarioDefinition;
  readonly result: ScenarioResult;
}

export interface ExploredLab extends Explored {
  /** Random worlds of the lab's tests that begin as the search does; `passed` is about them. */
  readonly worlds?: number;
  /** Goals that servers which keep the rules would have reached. */
  readonly missed: readonly string[];
  readonly found?: FoundStory;
  /** Stories that were drawn, since a server keeps something that no search sees. */
  readonly drawn?: number;
}

export function exploreLab(options: ExploreLab): Promise<ExploredLab> {
  return new LabSearch(options).run();
}

export class LabSearch {
  readonly searched: Searched;
  readonly protocol: SearchProtocol;
  /** Nothing has happened in it yet. */
  private readonly beginning: Story<AnyAct>;
  private readonly empty: ScenarioDefinition;

  constructor(private readonly options: ExploreLab) {
    const {lab: {number: lab}, scenario, servers = 0, bounds: most = {}, isStaged} = options;
    const logs = scenario === undefined ? usual.stories.logsAtFirst(lab, servers) : undefined;
    this.beginning = {
      lab, servers, acts: [], ...scenario === undefined ? {} : {scenario: scenario.name},
      ...logs === undefined ? {} : {logs},
    };
    this.empty = scenario === undefined ? scenarioOf(this.beginning, 'explored')
      : playedIn(scenario, [], 'explored');
    const {options: asked} = this.empty;
    this.searched = searchedBy(asked, {lab, most, ...isStaged === undefined ? {} : {isStaged}});
    this.protocol = searchable(this.searched, asked, specsOf(this.empty, options.subject).specOf);
  }

  async run(): Promise<ExploredLab> {
    const {protocol, options: {host, statesMost, saturates, onProgress}} = this;
    const {actsOfRun} = this.searched;
    const worlds = actsOfRun === undefined ? [] : this.randomWorlds();
    let found: FoundStory | undefined;
    const explored = await explore({
      protocol, host, statesMost, ...saturates === undefined ? {} : {saturates},
      ...onProgress === undefined ? {} : {onProgress},
      confirm: async steps => {
        found = await this.failing(actsOfSearch(steps, this.searched.actOfCall));
        return found !== undefined;
      },
      ...actsOfRun === undefined || worlds.length === 0 ? {}
        : {runs: () => this.runsOf(worlds, actsOfRun)},
    });
    const missed = protocol.goals.filter(goal => !explored.goals.has(goal));
    const goals = new Set(protocol.goals.filter(goal => explored.goals.has(goal)));
    const ended = {
      ...explored, goals, missed, ...explored.passed === undefined ? {} : {worlds: worlds.length},
    };
    if (found !== undefined) return {...ended, found};
    return explored.hidden === undefined ? ended : {...ended, ...await this.drawStories()};
  }

  private randomWorlds(): readonly RandomWorld[] {
    const {lab, servers} = this.options;
    return registry.scenariosOf(lab)
      .filter(one => isRandom(one) && one.options.servers === servers)
      .flatMap(definition => definition.seeds.map(seed => ({definition, seed})));
  }

  private async runsOf(
    worlds: readonly RandomWorld[], actsOfRun: NonNullable<Searched['actsOfRun']>,
  ): Promise<readonly (readonly Act[])[]> {
    const {subject, host} = this.options;
    const runs: (readonly Act[])[] = [];
    for (const {definition, seed} of worlds) {
      const {trace} = await runSeed(definition, {subject, host, seed, wholeTrace: true});
      runs.push(actsOfRun(trace.steps));
    }
    return runs;
  }

  /** Stories are drawn up to the first that fails; none if the protocol cannot draw any. */
  private async drawStories(): Promise<
    Pick<ExploredLab, 'drawn' | 'found'> & {readonly end?: 'broken'}
  > {
    const {subject, host} = this.options;
    for (let seed = 1; seed <= STORIES_DRAWN; seed++) {
      const acts: StoryAct[] = [];
      let isDrawn = false;
      const body = async (scene: Scene): Promise<void> => {
        isDrawn = scene.ownActs !== undefined;
        const player = new StoryPlayer(scene, {happened: act => { acts.push(act); }});
        await scene.ownActs?.goOn(player, scene.chance, ACTS_DRAWN);
      };
      const {outcome: {verdict}} = await runSeed({...this.empty, body}, {subject, host, seed});
      if (!isDrawn) return {};
      const found = verdict === 'passed' ? undefined : await this.failing(acts);
      if (found !== undefined) return {drawn: seed, found, end: 'broken'};
    }
    return {drawn: STORIES_DRAWN};
  }

  /** A story of few acts that fails. Undefined if the ordinary checks accept these. */
  private async failing(acts: readonly AnyAct[]): Promise<FoundStory | undefined> {
    const {subject, host} = this.options;
    const play = async (some: readonly AnyAct[]): Promise<Outcome> => {
      const definition = playedIn(this.empty, some, 'explored');
      return (await runSeed(definition, {subject, host, seed: 1})).outcome;
    };
    const told = await failingStory(acts, play);
    if (told === undefined) return undefined;
    const story = {...this.beginning, acts: told.acts};
    const name = `explored-${digestOf(writeStory(story))}`;
    const definition = playedIn(this.empty, told.acts, name);
    return {story, definition, result: resultOfRun(definition, told.outcome)};
  }
}

interface RandomWorld {
  readonly definition: ScenarioDefinition;
  readonly seed: number;
}
