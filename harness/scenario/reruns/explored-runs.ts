/**
 * Searches a lab whose servers act by themselves: runs of its own scenario, again and again, with a
 * crash after every effect.
 *
 * Promises: each run is an ordinary one of that scenario, so a token replays what fails.
 * Read next: search/repeated-runs.ts; search/turns.ts, who comes first in a run.
 */
import type {Host} from '../../host/box';
import {repeatRuns} from '../../search/repeated-runs';
import type {Played, RepeatProgress, RepeatedRuns} from '../../search/repeated-runs';
import type {ScenarioDefinition} from '../definition';
import type {NamedLab} from '../labs';
import type {ScenarioResult} from '../outcome';
import {registry} from '../registry';
import {resultFrom} from '../results';
import {runSeed} from '../run';
import type {SeedRun} from '../run';
import type {Subject} from '../subject';

export interface ExploreRuns {
  readonly definition: ScenarioDefinition;
  readonly subject: Subject;
  readonly host: Host;
  readonly runs: number;
  /** Of the first so many runs every crash is tried. */
  readonly crashedRuns: number;
  /** Whoever answers false ends the search. */
  readonly onProgress?: (progress: RepeatProgress) => boolean;
}

export interface ExploredRuns extends RepeatProgress {
  readonly end: RepeatedRuns<Played>['end'];
  /** Goals of the scenario that no run has reached. */
  readonly missed: readonly string[];
  /** What failed, or needs a function that is not written. */
  readonly found?: ScenarioResult;
}

/** The scenarios that can be searched, of a lab or of a part of it. */
export function repeatedScenariosOf(named: NamedLab): readonly ScenarioDefinition[] {
  return registry.scenariosNamed(named).filter(({options}) => options.isRepeated === true);
}

export async function exploreRuns(options: ExploreRuns): Promise<ExploredRuns> {
  const {definition, subject, host, runs, crashedRuns, onProgress} = options;
  const play = async (seed: number): Promise<Played & {readonly run: SeedRun}> => {
    const run = await runSeed(definition, {subject, host, seed});
    const {outcome: {verdict}, crashPoints, goals} = run;
    return {run, isPassed: verdict === 'passed', crashPoints, goals};
  };
  const {broken, ...tried} = await repeatRuns({
    runs, crashedRuns, play, ...onProgress === undefined ? {} : {onProgress},
  });
  const missed = (definition.options.mustReach ?? []).filter(goal => !tried.goals.has(goal));
  if (broken === undefined) return {...tried, missed};
  const {run} = broken;
  const seeds = [run.outcome.seed];
  return {...tried, missed, found: await resultFrom(definition, [run], {subject, host, seeds})};
}
