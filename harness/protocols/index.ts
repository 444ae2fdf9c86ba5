/**
 * The protocol of the core labs: the one that a scenario is about if it names no other.
 *
 * Read next: raft/index.ts; docs/own-lab.md.
 */
import {StoryReader} from '../scenario/stories/story';
import type {AnyAct, Story} from '../scenario/stories/story';
import {raft} from './raft';

export {raft as usual};

/** The name that students have for their code. */
export const USUAL_NAME = 'Raft';

const reader = new StoryReader(raft.stories.lines);

/** @throws UnreadableStory */
export function readStory(text: string, exampleLab?: number): Story<AnyAct> {
  return reader.readStory(text, exampleLab);
}

/** @param servers how many there are; 0 if nobody knows. @throws UnreadableStory */
export function readActs(text: string, servers: number): readonly AnyAct[] {
  return reader.readActs(text, servers);
}

export type {RaftOptions as UsualOptions, RaftVerbs as UsualVerbs} from './raft';
export {drawnCommand, entriesOf} from './raft/cluster/cluster-parts';
export type {Because} from './raft/cluster/expectations';
