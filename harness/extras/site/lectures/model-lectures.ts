/**
 * Records a lecture on the model, if the model can play it.
 *
 * The captions describe the reference's run. So the model must reach the same roles, terms and logs
 * at every caption. It cannot if the lecture has reads, snapshots, clients or another protocol.
 * Read next: tutor/play/recorded-steps.ts; tutor/play/lecture-trial.ts.
 */
import {readActs} from '../../../protocols';
import type {AnyAct, Story} from '../../../scenario/stories/story';
import {readLecture} from '../../../tutor/play/lecture-game';
import {statesAtStops} from '../../../tutor/play/lecture-trial';
import {LECTURES} from '../../../tutor/play/lectures';
import type {Recording} from '../../../tutor/play/recordings';
import {recordOnModel, stepsOfStory} from '../../../tutor/play/recorded-steps';
import type {RecordedSteps, StoryStep} from '../../../tutor/play/recorded-steps';
import {MODEL_LAB} from '../../../tutor/play/model/model-subject';
import {TIMEOUTS} from '../engine/live-story';

const COMMIT_LAB = 4;
/** From lab 6 on, servers have timers, and a new leader appends a no-op. */
const TIMED_OPENING = `switch on no-op\n${TIMEOUTS}\nrun for 1 ms`;

/** Gives one run for each ending. */
export async function recordLectureOnModel(
  {name, lab, runs: recorded}: Recording,
): Promise<readonly RecordedSteps[] | undefined> {
  if (!LECTURES.has(name)) return undefined;
  const {story, ending} = readLecture(name);
  if (story.scenario !== undefined) return undefined;
  const opening = lab > MODEL_LAB ? readActs(TIMED_OPENING, story.servers) : [];
  const steps = [{acts: opening, caption: story.remarks?.[-1]}, ...stepsOfStory(story)];
  const ways = ending === undefined ? [steps] : [steps, stepsToEnding(steps, ending)];
  const runs: RecordedSteps[] = [];
  for (const way of ways) runs.push(await recordOnModel(story, way));
  if (!runs.every(isSound)) return undefined;
  const options = {hasCommits: lab >= COMMIT_LAB};
  const isSame = statesAtStops(runs, options).join() === statesAtStops(recorded, options).join();
  return isSame ? runs : undefined;
}

/** The steps before the fork have been told already, so they get no stops. */
function stepsToEnding(steps: readonly StoryStep[], ending: Story<AnyAct>): readonly StoryStep[] {
  const forkWords = ending.remarks?.[-1] ?? '';
  const fork = steps.findIndex((step, n) => n > 0 && step.caption?.startsWith(forkWords) === true);
  const shared = steps.slice(0, fork + 1).flatMap(step => step.acts);
  return [{acts: shared}, ...stepsOfStory(ending)];
}

function isSound({troubles, safetyByStop}: RecordedSteps): boolean {
  return troubles.length === 0 && safetyByStop.every(safety => safety.brokenRule === undefined);
}
