/**
 * What a search by repetition says to people, meanwhile and in the end.
 *
 * Read next: cli/explore-runs.ts.
 */
import type {ExploredRuns} from '../../scenario/reruns/explored-runs';
import type {RepeatProgress} from '../../search/repeated-runs';
import {grouped, howMany} from '../../world/text-layout';

/** What a search was asked for. */
export interface AskedRuns {
  readonly runs: number;
  /** Of the first so many runs every crash is tried. */
  readonly crashedRuns: number;
}

export function progressOfRuns(
  {runs, crashes, crashesOf, goals}: RepeatProgress, seconds: number,
): string {
  const rate = Math.round((runs + crashes) / Math.max(seconds, 0.001));
  const reached = goals.size === 0 ? '' : `, reached ${[...goals].join(', ')}`;
  return `${grouped(runs)} runs, ${grouped(crashes)} of ${grouped(crashesOf)} crashes, ` +
    `${grouped(rate)} a second${reached}`;
}

/** Only where nothing was left out is every crash said to be tried. */
export function runsInWords(explored: ExploredRuns, asked: AskedRuns): readonly string[] {
  const {end, runs, crashes, crashesOf, goals, missed, found} = explored;
  if (found?.verdict === 'not written') return [];
  const looked = `${howMany(runs, 'run')} and ${howMany(crashes, 'crash', 'crashes')}`;
  const reached = `Reached: ${[...goals].join(', ') || 'nothing'}.`;
  if (end === 'broken') return [`One run fails. It was found after ${looked}.`];
  if (end === 'stopped') {
    const left = crashes === 0 ? '' : ` of ${grouped(crashesOf)}`;
    return [`Stopped. Nothing failed in ${looked}${left}. The rest were not checked.`, reached];
  }
  const crashed = Math.min(asked.crashedRuns, runs);
  return [
    `Nothing failed in ${howMany(runs, 'run')}. Use --seeds to try more.`,
    ...crashed === 0 ? [] : [
      `In the first ${crashed === 1 ? 'run' : crashed} every crash was tried, one after each ` +
      `new step of a server: ${grouped(crashes)}.`,
    ],
    reached, ...missed.length === 0 ? [] : [`Not reached: ${missed.join(', ')}.`],
  ];
}
