/**
 * Turns a game into timelines, with a stop wherever a lecturer would stop.
 *
 * Read next: saved-page.ts; game-timeline.ts.
 */
import {failedTimeline} from '../../feedback/picture/failed-timeline';
import type {ShownRun} from '../../feedback/picture/packed-run';
import type {Stop, Timeline} from '../../feedback/picture/timeline';
import {TimelineRecorder} from '../../feedback/picture/timeline-recorder';
import type {Trace} from '../../world/trace';
import type {Game, Place} from './game';
import type {Played} from './live-run';
import {placeInWords} from './story-menu';

/** Returns one run for each ending. */
export async function runsOfGame(game: Game): Promise<readonly Required<ShownRun>[]> {
  const isGiven = game.endings.length > 1 && (game.ahead.at(-1) ?? game.here).isGiven === true;
  const runs: Required<ShownRun>[] = [];
  const told = new Set<Place>();
  for (const end of isGiven ? game.endings : [game.ahead.at(-1) ?? game.here]) {
    const way = [game.beginning, ...game.wayTo(end)];
    runs.push(await runUntil(game, end, way.filter(place => !told.has(place))));
    for (const place of way) told.add(place);
  }
  return runs;
}

/** @param places those that get a stop, if a lecturer would stop there. */
async function runUntil(
  game: Game, end: Place, places: readonly Place[],
): Promise<Required<ShownRun>> {
  const played = await game.preview(end);
  const failure = (played.ended ?? played.broken?.result)?.shown.failure;
  const stops = places.filter(place => game.isStop(place)).flatMap((place): Stop[] => {
    const {atMs = Infinity, remark = placeInWords(place)} = place;
    if (atMs > played.moment.atMs) return [];
    const isBroken = failure !== undefined && atMs >= failure.atMs;
    return [{atMs, remark: isBroken ? `${failure.parts.claim} ${remark}` : remark}];
  });
  return {timeline: timelineOfRun(played), stops};
}

/** @param recorders have read the beginnings of their traces already. */
export function timelineOfRun(
  {trace, moment, ended}: Played, recorders = new WeakMap<Trace, TimelineRecorder>(),
): Timeline {
  const failure = ended?.shown.failure;
  if (failure !== undefined) return failedTimeline(failure, trace);
  const recorder = recorders.get(trace) ??
    new TimelineRecorder(trace, moment.servers.map(({row: {id}}) => ({id})));
  recorders.set(trace, recorder);
  return recorder.record(moment.atMs);
}
