/**
 * The step of a story to look at: the last one in which the function ran that is most likely wrong.
 *
 * Promises: the function ran in it. Of mutants made by machine, that is the step at which servers
 * began to differ from correct ones in most cases.
 * Read next: fix-first.ts, which finds the function; scenario/reruns/short-run.ts.
 */
import {InProcessHost} from '../../host/in-process-host';
import {Reach} from '../../host/reach';
import type {WatchedHost} from '../../host/reach';
import type {PlayedStory} from '../../scenario/reruns/short-run';
import {StoryPlayer} from '../../scenario/stories/play-story';
import type {Story} from '../../scenario/stories/story';
import type {Scene} from '../../scenario/definition';
import {judgedAs} from '../../scenario/diagnosis';
import type {SuspectStep} from '../../scenario/diagnosis';
import {functionToFix} from './fix-first';
import {scenarioOf} from '../../scenario/played-story';
import {runSeed} from '../../scenario/run';
import type {Subject} from '../../scenario/subject';

/**
 * Undefined if no function is suspected, or if it ran in no step.
 *
 * @param suspect the function that is most likely wrong, if all failures of a lab have named one.
 */
export async function suspectStepOf(
  {story, outcome}: PlayedStory, subject: Subject, suspect?: string,
): Promise<SuspectStep | undefined> {
  const host = new InProcessHost({reach: new Reach()});
  try {
    const inside = suspect ?? await suspectIn({story, outcome}, subject, host);
    if (inside === undefined) return undefined;
    const act = (await functionsByAct(story, subject, host)).findLastIndex(ran => ran.has(inside));
    return act === -1 ? undefined : {act, inside};
  } finally {
    await host.close();
  }
}

async function suspectIn(
  {story, outcome}: PlayedStory, subject: Subject, host: WatchedHost,
): Promise<string | undefined> {
  const judged = judgedAs(scenarioOf(story, 'short'), outcome);
  const found = await functionToFix([judged], subject, {host});
  return found?.otherPlaces === undefined ? found?.place.split(' ')[0] : undefined;
}

async function functionsByAct(
  story: Story, subject: Subject, host: WatchedHost,
): Promise<readonly ReadonlySet<string>[]> {
  const acts: Set<string>[] = [];
  const noteWhatRan = async (): Promise<void> => {
    const {ran, statements} = await host.whatRan();
    acts.push(new Set(ran.map(n => statements[n]?.inside ?? '')));
  };
  const body = async (scene: Scene): Promise<void> => {
    const player = new StoryPlayer(scene);
    await host.whatRan();
    // The last act breaks the rule, and what ran in it counts all the same.
    for (const act of story.acts) await player.play(act).finally(noteWhatRan);
  };
  await runSeed({...scenarioOf(story, 'watched'), body}, {subject, host, seed: 1});
  return acts;
}
