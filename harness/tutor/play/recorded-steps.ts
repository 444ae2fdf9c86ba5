/**
 * Records a run with a stop after each step, so that a page can play it.
 *
 * Promises: the run's story repeats it exactly. So a visitor can take over a run of the model.
 * Read next: model/demonstrations.ts and extras/site/lectures/model-lectures.ts, which have steps.
 */
import {InProcessHost} from '../../host/in-process-host';
import type {Stop, Timeline} from '../../feedback/picture/timeline';
import type {Subject} from '../../scenario/subject';
import {passedOverLines} from '../../scenario/stories/passed-over-acts';
import {writeStory} from '../../scenario/stories/story';
import type {AnyAct, Story} from '../../scenario/stories/story';
import {timelineOfRun} from './game-runs';
import {LiveRun} from './live-run';
import {MODEL_LAB, modelSubject} from './model/model-subject';
import {safetyOf} from './safety';
import type {Safety} from './safety';

export interface StoryStep {
  readonly acts: readonly AnyAct[];
  /** A step without a caption has no stop. */
  readonly caption?: string | undefined;
}

export interface RecordedSteps {
  readonly timeline: Timeline;
  readonly stops: readonly Stop[];
  readonly safetyByStop: readonly Safety[];
  readonly story: string;
  /** These name the acts that were skipped, and the reason why the run could not go on. */
  readonly troubles: readonly string[];
}

export function stepsOfStory({acts, remarks}: Story<AnyAct>): readonly StoryStep[] {
  return acts.map((act, n) => ({acts: [act], caption: remarks?.[n]}));
}

/** @throws WrongUse if the model lacks a rule that is to be off. */
export function recordOnModel(
  {servers, logs = {}, rulesOff = []}: Pick<Story, 'servers' | 'logs' | 'rulesOff'>,
  steps: readonly StoryStep[],
): Promise<RecordedSteps> {
  const opening = {lab: MODEL_LAB, servers, logs, rulesOff, acts: []};
  return recordSteps(opening, modelSubject(rulesOff), steps);
}

/** @param opening gives the lab and the servers. The steps replace its acts. */
export async function recordSteps(
  opening: Story<AnyAct>, subject: Subject, steps: readonly StoryStep[],
): Promise<RecordedSteps> {
  const story = {...opening, remarks: {}, acts: steps.flatMap(step => step.acts)};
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
  const troubles = [...passedOverLines(story.acts, played.trace)];
  const {ended} = played;
  if (ended !== undefined) troubles.push(ended.shown.failure?.parts.claim ?? ended.verdict);
  run.end();
  await host.close();
  // The details of events would show records on disk, and make the site's download larger.
  for (const event of timeline.events) event.details.length = 0;
  return {timeline, stops, safetyByStop, story: writeStory(story), troubles};
}
