/**
 * The timeline of a game's whole way, and the moment in it at which the game stands.
 *
 * Promises: a run that has only grown is not read again, and one that is the same is not packed
 * again. So a cluster can run for minutes.
 * Read next: feedback/picture/timeline-recorder.ts; page.ts.
 */
import {packRuns} from '../../feedback/picture/packed-run';
import type {ShownRun} from '../../feedback/picture/packed-run';
import {cursorAtTime} from '../../feedback/picture/timeline';
import type {Cursor, Stop} from '../../feedback/picture/timeline';
import type {TimelineRecorder} from '../../feedback/picture/timeline-recorder';
import type {Trace} from '../../world/trace';
import type {Game, Place} from './game';
import {timelineOfRun} from './game-runs';
import type {Played} from './live-run';

/** While the cluster runs, the page gets this many of the latest events. */
const EVENTS_WHILE_RUNNING = 800;
/** After a run by itself, the changes of its last ms are marked. */
const MARKED_MS = 30;

export interface GameMoment extends Required<ShownRun> {
  readonly cursor: Cursor;
  readonly packed: string;
}

export class GameTimelines {
  private readonly recorders = new WeakMap<Trace, TimelineRecorder>();
  private last: (Omit<GameMoment, 'cursor'> & {played: Played; isRunning: boolean}) | undefined;

  async momentOfGame(game: Game, isRunning: boolean): Promise<GameMoment> {
    const played = await game.endOfWay();
    if (this.last?.played !== played || this.last.isRunning !== isRunning) {
      const run = {
        timeline: timelineOfRun(played, this.recorders),
        stops: remarkedStops([game.beginning, ...game.wayTo(), ...game.ahead]),
      };
      const {packed} = packRuns([run], isRunning ? {eventsMax: EVENTS_WHILE_RUNNING} : {});
      this.last = {...run, packed, played, isRunning};
    }
    const {timeline, stops, packed} = this.last;
    const {atMs} = game.now.moment;
    const sinceMs = game.here.act?.kind === 'run' ? atMs - MARKED_MS
      : game.previousStop?.atMs ?? atMs;
    const sinceEvent = cursorAtTime(timeline, sinceMs).event;
    return {timeline, stops, packed, cursor: {...cursorAtTime(timeline, atMs), sinceEvent}};
  }
}

export function remarkedStops(way: readonly Place[]): readonly Stop[] {
  return way.flatMap(({atMs, remark}) =>
    atMs === undefined || remark === undefined ? [] : [{atMs, remark}]);
}
