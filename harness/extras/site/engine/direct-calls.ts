/**
 * Lists the calls of one case of a direct test, which take the place of its box's events.
 *
 * A case makes many calls within one event, and the box's state is only the story of that case.
 * Step 0 is the state before the calls, and step n is call n.
 * Read next: guests/direct/case-story.ts; step-lines.ts.
 */
import type {CaseStory} from '../../../guests/direct/case-story';
import type {DirectNews} from '../../../guests/direct/direct-types';
import {WEIGHT} from '../../../feedback/picture/timeline';
import type {RunEvent, Timeline} from '../../../feedback/picture/timeline';
import {DirectReplay} from '../../../runner/replay/direct-replay';
import type {ScenarioDefinition} from '../../../scenario/definition';
import {describeStep} from '../../../scenario/errors/direct-failures';
import {runSeed} from '../../../scenario/run';
import type {RunOptions} from '../../../scenario/run';
import type {Step, Trace} from '../../../world/trace';
import type {World} from '../../../world/world';

/** Like `runSeed`, but a direct test that passes gives the trace of its first case. */
export async function runToShow(
  definition: ScenarioDefinition, options: RunOptions,
): ReturnType<typeof runSeed> {
  const run = await runSeed(definition, options);
  const direct = run.outcome.verdict === 'passed' ? DirectReplay.open(definition) : undefined;
  if (direct === undefined) return run;
  const worlds: World[] = [];
  await runSeed(direct.definition, {...options, prepare: world => worlds.push(world)});
  // The first world only starts those of the cases.
  return {...run, trace: worlds[1]!.trace};
}

export function readStory(step: Step): CaseStory | undefined {
  if (step.kind !== 'effect' || step.effect.kind !== 'changed') return undefined;
  return (JSON.parse(step.effect.fields) as DirectNews).story;
}

export function timelineOfCalls(timeline: Timeline, trace: Trace): Timeline {
  const {state = [], steps = []} = trace.steps.map(readStory).findLast(Boolean) ?? {};
  const events = [makeEvent('The test begins', state)];
  events.push(...steps.map(step => makeEvent(describeStep(step), [])));
  return {...timeline, events, boxes: [], failedEvent: steps.length};
}

/** All events have the same time, so the position in an event's address is its number. */
function makeEvent(cause: string, details: readonly string[]): RunEvent {
  return {
    cause, atMs: 0, box: '', kind: 'act', weight: WEIGHT.key, result: '', details: [...details],
  };
}
