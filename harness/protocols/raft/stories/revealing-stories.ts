/**
 * Stories for rules whose shortest story hides why they matter.
 *
 * A leader that counts copies of an earlier entry does no harm in the fewest steps: nobody else can
 * win then. It does if another server has a later entry, as in Figure 8.
 *
 *   S1   1  leads term 3, and gets its entry of term 1 onto S2
 *   S2
 *   S3   2  can still win term 4, and replaces it
 *
 * Paper: §5.4.2, Figure 8.
 * Promises: a story is told only if the code breaks the same rule in it, and does harm.
 * Read next: scenario/reruns/short-run.ts; adversary.ts, which plays term 4.
 */
import {StoryReader} from '../../../scenario/stories/story';
import type {Story} from '../../../scenario/stories/story';
import type {RuleId} from '../../../world/lab-failure';
import {raftLines} from './raft-acts';

const LOGS = `S1 begins with the log 1
S3 begins with the log 2`;
const REPLICATED = `S2 → S1  AppendEntriesResults t3 refused 1
S1 → S2  AppendEntries t3 prev 0/0 [1/1]
S2 → S1  AppendEntriesResults t3 success 1`;

const STORIES: Partial<Readonly<Record<RuleId, readonly string[]>>> = {
  'counts-its-own-term': [
    `lab 4, 3 servers
${LOGS}
S1 wins term 3 with the vote of S2
${REPLICATED}`,
    `lab 5, 3 servers
${LOGS}
S1 stands for election
S1 stands for election
S1 → S2  RequestVote t3
S2 → S1  RequestVoteResults t3 granted
S1 → S2  AppendEntries t3 prev 1/1 []
${REPLICATED}`,
  ],
};

/** Undefined if the shortest story will do. */
export function revealingStory(lab: number, rule: RuleId | undefined): Story | undefined {
  if (rule === undefined) return undefined;
  const reader = new StoryReader(raftLines);
  const stories = STORIES[rule]?.map(text => reader.readStory(text) as Story);
  return stories?.find(story => story.lab === lab);
}
