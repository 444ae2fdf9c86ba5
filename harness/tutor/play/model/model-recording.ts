/**
 * Records a run of the model with a stop after each step, so that a page can play it.
 *
 * Promises: the run's story repeats it exactly, so a visitor can take over at any moment.
 * Read next: demonstrations.ts and site/lectures/model-lectures.ts, which have the steps.
 */
import {InProcessHost} from '../../../host/in-process-host';
import type {Stop, Timeline} from '../../../picture/timeline';
import {passedOverLines} from '../../../stories/passed-over-acts';
import {writeStory} from '../../../stories/story';
import type {AnyAct, Story} from '../../../stories/story';
import {timelineOfRun} from '../game-runs';
import {LiveRun} from '../live-run';
import {safetyOf} from '../safety';
import type {Safety} from '../safety';
import {MODEL_LAB, modelSubject} from './model-subject';

export interface ModelStep {
  readonly acts: readonly AnyAct[];
  /** A step without a caption has no stop. */
  readonly caption?: string | undefined;
}

export interface ModelRun {
  readonly timeline: Timeline;
  readonly stops: readonly Stop[];
  readonly safetyByStop: readonly Safety[];
  readonly story: string;
  /** False if the model had to skip an act, or could not go on. */
  readonly isWhole: boolean;
}

/** @throws WrongUse if the model lacks a rule that is to be off. */
export async function recordOnModel(
  {servers, logs = {}, rulesOff = []}: Pick<Story, 'servers' | 'logs' | 'rulesOff'>,
  steps: readonly ModelStep[],
): Promise<ModelRun> {
  const subject = modelSubject(rulesOff);
  const story = {lab: MODEL_LAB, servers, logs, rulesOff, acts: steps.flatMap(step => step.acts)};
  const host = new InProcessHost();
  const run = await LiveRun.begin(story, {subject, host});
  const stops: Stop[] = [];
  for (const {acts, caption} of steps) {
    for (const act of acts) {
      if (run.now.ended === undefined) await run.play(act);
    }
    if (caption !== undefined) stops.push({atMs: run.now.moment.atMs, remark: caption});
  }
  const played = run.now;
  const timeline = timelineOfRun(played);
  const safetyByStop = stops.map(stop => safetyOf(played, stop.atMs));
  const skipped = passedOverLines(story.acts, played.trace);
  run.end();
  await host.close();
  // The details of events would only make the site's download larger.
  for (const event of timeline.events) event.details.length = 0;
  const isWhole = played.ended === undefined && skipped.length === 0;
  return {timeline, stops, safetyByStop, story: writeStory(story), isWhole};
}
