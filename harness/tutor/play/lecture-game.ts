/**
 * Finds the lecture that a student's code can play, and opens it as a game.
 *
 * Read next: lectures.ts; game-runs.ts.
 */
import {Game} from './game';
import {BEFORE_ELECTIONS, ENDINGS, LECTURES} from './lectures';
import type {LiveOptions} from './live-run';
import {allLabs} from '../../scenario/labs';
import {scenarioOf} from '../../scenario/played-story';
import {runSeed} from '../../scenario/run';
import {refuseAbsentLabs} from '../../cli/absent-labs';
import {storyIn} from '../../runner/replay/story-file';
import type {Playable} from './what-to-play';

/** Figure 8 explains a rule of lab 4, where nobody has written an election yet. */
export async function lectureFor(word: string, code: LiveOptions): Promise<Playable> {
  const lecture = readLecture(word);
  const other = BEFORE_ELECTIONS.get(word);
  if (other !== undefined && !hasLabFor(lecture)) return lectureFor(other, code);
  refuseAbsentLabs([String(lecture.story.lab)]);
  if (other === undefined) return lecture;
  const {outcome} = await runSeed(scenarioOf(lecture.story, word), {...code, seed: 1});
  return outcome.verdict === 'not written' ? readLecture(other) : lecture;
}

export async function openGame(
  {story, ending, before, isAtEnd}: Playable, code: LiveOptions,
): Promise<Game> {
  const game = await Game.open(story, code, before);
  if (ending !== undefined) game.addEnding(ending);
  const last = game.ahead.at(-1);
  if (isAtEnd === true && last !== undefined) await game.goTo(last.id);
  return game;
}

export function hasLabFor({story}: Playable): boolean {
  return allLabs().some(lab => lab.number === story.lab);
}

export function readLecture(name: string): Playable {
  const ending = ENDINGS.get(name);
  return {
    story: storyIn(LECTURES.get(name)!), ...ending === undefined ? {} : {ending: storyIn(ending)},
  };
}
