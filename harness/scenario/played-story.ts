/**
 * A story as a scenario: it runs, fails and is told like any other.
 *
 * Read next: stories/play-story.ts; run.ts.
 */
import {usual} from '../protocols';
import {playStory} from './stories/play-story';
import type {Manner} from './stories/play-story';
import type {AnyAct, Story} from './stories/story';
import type {ScenarioDefinition} from './definition';
import {ELECTING, findLab} from './labs';
import {registry} from './registry';

/**
 * @param name how the story is called in reports and files.
 * @param manner see stories/play-story.ts.
 */
export function scenarioOf(
  story: Story<AnyAct>, name: string, manner?: Manner,
): ScenarioDefinition {
  const {lab, scenario, acts} = story;
  const played = playedIn(scenario !== undefined ? registry.find(findLab(String(lab)), scenario) : {
    lab, labName: labNameOfStory(lab),
    section: '§5', group: 'stories', title: 'the story keeps the rules',
    points: 0, options: {...usual.stories.optionsOf(story), points: 0},
  }, acts, name, manner);
  return {...played, seeds: [seedOfStory(story)]};
}

export function seedOfStory({ownTimers}: Pick<Story, 'ownTimers'>): number {
  return ownTimers?.seed ?? 1;
}

/** The model for lectures plays stories of lab 5 before a copy has that lab. @throws UnknownLab */
export function labNameOfStory(lab: number): string {
  return lab === ELECTING ? 'election' : findLab(String(lab)).name;
}

/** These acts in the place of what a scenario does with its servers. */
export function playedIn(
  scenario: Omit<ScenarioDefinition, 'name' | 'seeds' | 'body'>, acts: readonly AnyAct[],
  name: string, manner?: Manner,
): ScenarioDefinition {
  return {...scenario, name, seeds: [1], body: scene => playStory(acts, scene, manner)};
}
