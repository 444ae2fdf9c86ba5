/**
 * Stories for a lecture, with a sentence a step.
 *
 * Read next: lectures/, where they are; play/play-command.ts.
 */
import path from 'node:path';

const FILES = [
  'lectures/duel.story', 'lectures/figure-7.story', 'lectures/figure-8-commit.story',
  'lectures/figure-8.story', 'lectures/moving-shard.story', 'lectures/snapshot-cut.story',
  'lectures/split-vote.story', 'lectures/stale-read.story',
] as const;

/** Files by the name that a person gives: 'figure-8'. */
export const LECTURES: ReadonlyMap<string, string> = new Map(FILES.map(file =>
  [path.basename(file, '.story'), path.join(__dirname, file)]));

/**
 * Second endings, by the name of their story. The first remark of an ending is the beginning of the
 * story's remark at which it branches off.
 */
export const ENDINGS: ReadonlyMap<string, string> = new Map(
  ['endings/figure-8.story', 'endings/figure-8-commit.story'].map(file =>
    [path.basename(file, '.story'), path.join(__dirname, file)]));

/** Stories for students without an election, by the name of the story that needs one. */
export const BEFORE_ELECTIONS: ReadonlyMap<string, string> =
  new Map([['figure-8', 'figure-8-commit']]);
