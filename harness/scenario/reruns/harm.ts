/**
 * The harm that a broken rule does when the story goes on: a client's write is lost, or two servers
 * disagree for good.
 *
 * A failing run stops where its rule breaks. Here the same acts happen in a world that nobody
 * judges, and its protocol goes on from there in each way that it knows.
 * Promises: only harm that really happened is told. A fixed number of runs, of so many acts each.
 * Read next: protocols/raft/stories/adversary.ts.
 */
import {StoryPlayer} from '../stories/play-story';
import type {Harm} from '../stories/play-story';
import type {Story} from '../stories/story';
import type {Scene} from '../definition';
import {scenarioOf} from '../played-story';
import {runSeed} from '../run';
import type {RunOptions} from '../run';

/** The worst harm that was found; undefined if there was none. */
export async function harmOf(
  story: Story, options: Pick<RunOptions, 'subject' | 'host'>,
): Promise<Harm | undefined> {
  let found: Harm | undefined;
  for (let way = 0; found?.isWorst !== true; way++) {
    let isThere = false;
    const body = async (scene: Scene): Promise<void> => {
      const {ownActs} = scene;
      const player = new StoryPlayer(scene);
      for (const act of story.acts) await player.play(act);
      try {
        // Code that stops on the way has others to go on with.
        isThere = true;
        isThere = await ownActs?.doHarm?.(player, way) ?? false;
      } finally {
        const harm = ownActs?.harm;
        if (found === undefined || harm?.isWorst === true) found = harm;
      }
    };
    await runSeed({...scenarioOf(story, 'harm'), body}, {...options, seed: 1, isUnjudged: true});
    if (!isThere) break;
  }
  return found;
}
