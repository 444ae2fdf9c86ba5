/**
 * Mistakes to hunt in lab 4. The servers begin with the logs 1 1 2, 1 1 1 and 1.
 *
 * Read next: planted-mistake.ts.
 */
import type {PlantedMistake} from './planted-mistake';

export const PLANTED_IN_COMMIT: readonly PlantedMistake[] = [
  {
    mutant: 'commits-what-it-stores',
    told: 'A follower treats every entry that it has stored as committed.',
    hint: 'Let a follower store something, and watch its commitIndex.',
    story: `
      S1 wins term 3 with the vote of S3
      S1 → S2  AppendEntries t3 prev 3/2 []
      S2 → S1  AppendEntriesResults t3 refused 3
      S1 → S2  AppendEntries t3 prev 2/1 [3/2]`,
  },
  {
    mutant: 'only-the-newest',
    told: 'A server applies the newest committed entry, and skips those before it.',
    hint: 'Let several entries be committed at once. Which of them does the state machine get?',
    story: `
      S1 wins term 3 with the vote of S2
      S2 → S1  AppendEntriesResults t3 refused 3
      submit x to S1
      S1 sends AppendEntries
      S1 → S2  AppendEntries t3 prev 2/1 [3/2 4/3]
      S2 → S1  AppendEntriesResults t3 success 4`,
  },
  {
    mutant: 'R9-counts-old-terms',
    told: 'A leader commits entries of earlier terms by counting their replicas (§5.4.2).',
    hint: 'Which entries may a leader commit by counting? Figure 8 shows why not all.',
    story: `
      S1 wins term 3 with the vote of S2
      S2 → S1  AppendEntriesResults t3 refused 3
      S1 → S2  AppendEntries t3 prev 2/1 [3/2]
      S2 → S1  AppendEntriesResults t3 success 3`,
  },
  {
    mutant: 'R8-moves-back',
    told: 'A follower lowers its commitIndex when an old request arrives late.',
    hint: 'A request that has arrived can arrive again, long after the next ones.',
    story: `
      S1 wins term 3 with the vote of S2
      submit x to S1
      S2 → S1  AppendEntriesResults t3 refused 3
      S1 → S2  AppendEntries t3 prev 2/1 [3/2 4/3]
      S2 → S1  AppendEntriesResults t3 success 4
      S1 sends AppendEntries
      S1 → S2  AppendEntries t3 prev 4/3 []
      S1 → S2  AppendEntries t3 prev 2/1 [3/2 4/3]`,
  },
  {
    mutant: 'ignores-leader-commit',
    told: 'A follower commits up to the last new entry as soon as leaderCommit has risen at all.',
    hint: 'Send a request with both committed and uncommitted entries.',
    story: `
      S1 wins term 3 with the vote of S2
      S2 → S1  AppendEntriesResults t3 refused 3
      submit x to S1
      S1 sends AppendEntries
      submit y to S1
      S1 → S2  AppendEntries t3 prev 2/1 [3/2 4/3]
      S2 → S1  AppendEntriesResults t3 success 4
      S1 → S2  AppendEntries t3 prev 4/3 [5/3]`,
  },
];
