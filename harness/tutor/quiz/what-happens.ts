/**
 * A story that goes on by some acts: how everything stood before them, what each server did, and
 * how everything stands behind them.
 *
 * Promises: the code runs in an ordinary world of its lab. The same acts give the same result.
 * Read next: deeds.ts; lone-server.ts, for what one server alone would do.
 */
import type {Host} from '../../host/box';
import type {WatchedHost} from '../../host/reach';
import {RecordingHost} from '../../host/recording-host';
import type {BoxRecord} from '../../host/recording-host';
import {momentOf} from '../play/moment';
import type {Moment} from '../play/moment';
import type {Scene} from '../../scenario/definition';
import {scenarioOf} from '../../scenario/played-story';
import {runSeed} from '../../scenario/run';
import type {Subject} from '../../scenario/subject';
import {StoryPlayer} from '../../scenario/stories/play-story';
import type {AnyAct, Story} from '../../scenario/stories/story';
import type {Trace} from '../../world/trace';
import {deedsOf} from './deeds';
import {evidenceOf} from './second-run';
import type {Evidence} from './second-run';

export interface PlayedCode {
  readonly subject: Subject;
  readonly host: Host;
}

export interface WatchedCode extends PlayedCode {
  readonly host: WatchedHost;
}

/** A story up to a moment, and the acts behind it. */
export interface GoesOn {
  readonly story: Story<AnyAct>;
  readonly then: readonly AnyAct[];
}

export interface Happened {
  readonly before: Moment;
  readonly after: Moment;
  /** Changes of servers and messages that they sent, a line each: 'S2  currentTerm 1 → 2'. */
  readonly deeds: readonly string[];
  /** All that the servers were given, and what they did. */
  readonly evidence: readonly Evidence[];
  readonly trace: Trace;
}

/** Undefined if a rule breaks, the code stops, or something is not written yet. */
export async function whatHappens(
  {story, then}: GoesOn, {subject, host}: PlayedCode,
): Promise<Happened | undefined> {
  let happened: Omit<Happened, 'trace'> | undefined;
  const recording = new RecordingHost(host);
  const body = async (scene: Scene): Promise<void> => {
    const {trace} = scene.world;
    const player = new StoryPlayer(scene);
    for (const act of story.acts) await player.play(act);
    const before = momentOf(scene, player, trace);
    const answered = new Map(recording.records.map(record => [record, record.inputs.length]));
    for (const act of then) await player.play(act);
    happened = {
      before, after: momentOf(scene, player, trace),
      deeds: lastLives(recording.records).flatMap(record =>
        deedsOf({id: record.spec.id, effects: record.effects}, answered.get(record) ?? 0)),
      evidence: recording.records.map(record => evidenceOf(record, answered.get(record) ?? 0)),
    };
  };
  const {outcome, trace} = await runSeed({...scenarioOf(story, 'asked'), body}, {
    subject, host: recording, seed: 1, wholeTrace: true,
  });
  return outcome.verdict !== 'passed' || happened === undefined ? undefined : {...happened, trace};
}

/** The lives of all servers that began last, in the order of their names. */
export function lastLives(records: readonly BoxRecord[]): readonly BoxRecord[] {
  const lives = new Map(records.map(record => [record.spec.id, record]));
  return [...lives.values()].sort((a, b) => a.spec.id < b.spec.id ? -1 : 1);
}
