/**
 * Decides whether a student's code can play a lecture.
 *
 * The captions describe the recording. So the code must break no rule, and reach the recording's
 * roles, terms and logs at every caption.
 * Read next: recordings.ts; show-recording.ts.
 */
import {entriesByIndex, stateAt} from '../../feedback/picture/frame';
import type {ShownRun} from '../../feedback/picture/packed-run';
import {cursorAtTime} from '../../feedback/picture/timeline';
import {BEFORE_ELECTIONS} from './lectures';
import type {LiveOptions} from './live-run';
import {readRecording} from './recordings';
import {runsOfGame} from './game-runs';
import {hasLabFor, openGame, readLecture} from './lecture-game';
import type {Playable} from './what-to-play';

/** Returns the lecture, or the reason to show its recording instead. */
export async function chooseLecture(
  name: string, code: LiveOptions,
): Promise<Playable | {readonly reason: string}> {
  const {reason, isUnfinished} = await findObstacle(name, code);
  if (reason === undefined) return {...readLecture(name), lecture: name};
  if (!isUnfinished) return {reason: `${reason}\nTo see yours: npx flotilla play ${name} --mine`};
  const simpler = BEFORE_ELECTIONS.get(name);
  return simpler === undefined ? {reason} : chooseLecture(simpler, code);
}

async function findObstacle(
  name: string, code: LiveOptions,
): Promise<{readonly reason?: string; readonly isUnfinished?: true}> {
  const lecture = readLecture(name);
  const later = `Yours can play it after lab ${lecture.story.lab}.`;
  if (!hasLabFor(lecture)) return {reason: later, isUnfinished: true};
  const game = await openGame(lecture, code);
  for (const end of new Set([game.ahead.at(-1)!, ...game.endings])) {
    const {ended, broken} = await game.preview(end);
    if (ended?.verdict === 'not written') return {reason: later, isUnfinished: true};
    if ((ended ?? broken) !== undefined) return {reason: 'Yours fails in this story.'};
  }
  const found = statesAtStops(await runsOfGame(game));
  const {runs} = readRecording(name);
  const step = statesAtStops(runs).findIndex((state, n) => state !== found[n]);
  if (step === -1) return {};
  const [caption] = runs.flatMap(run => run.stops)[step]!.remark.split(/\.(?: |$)/);
  return {reason: `Yours differs, perhaps harmlessly, at this step: ${caption}.`};
}

/** Returns a text for each stop. Followers may learn of a commit sooner or later. */
export function statesAtStops(
  runs: readonly Required<ShownRun>[], {hasCommits = true} = {},
): readonly string[] {
  return runs.flatMap(({timeline, stops}) => stops.map(({atMs}) => {
    const {event} = cursorAtTime(timeline, atMs);
    const servers = timeline.boxes.map(box => {
      const state = stateAt(box, event);
      // A service may log reads and retries, so its answers count instead of its log.
      if (timeline.boxes.some(({isClient}) => isClient)) return [state.look, state.term];
      const log = [...entriesByIndex(timeline, state).values()]
        .filter(entry => entry.index > state.snapshotIndex)
        .map(entry => [entry.index, entry.term]);
      const commitIndex = hasCommits && state.look === 'leading' ? state.commitIndex : null;
      return [state.look, state.term, log, commitIndex, state.cells];
    });
    const outcomes = timeline.operations
      .flatMap(({end}) => end !== undefined && end.event <= event ? [end.outcome] : []);
    return JSON.stringify([servers, outcomes]);
  }));
}
