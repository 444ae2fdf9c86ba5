/**
 * Mistakes to hunt in lab 5. The servers begin with empty logs.
 *
 * Read next: planted-mistake.ts.
 */
import type {PlantedMistake} from './planted-mistake';

export const PLANTED_IN_ELECTION: readonly PlantedMistake[] = [
  {
    mutant: 'E1-votes-twice',
    told: 'A server grants a second vote in the same term, because it never looks at votedFor.',
    hint: 'Make two servers candidates in the same term, and watch votedFor.',
    story: `
      S1 stands for election
      S2 stands for election
      S2 → S1  RequestVote t1`,
  },
  {
    mutant: 'counts-old-votes',
    told: 'A candidate counts votes that were given to it in an earlier election.',
    hint: 'Answers can be slow. What might the candidate do in the meantime?',
    story: `
      S1 stands for election
      S1 → S2  RequestVote t1
      S1 stands for election
      S2 → S1  RequestVoteResults t1 granted`,
  },
  {
    mutant: 'leader-frees-vote',
    told: 'A server forgets its vote when it becomes leader, and votes again in the same term.',
    hint: 'An election is not over when somebody has won: other requests are still in flight.',
    story: `
      S1 stands for election
      S2 stands for election
      S1 → S3  RequestVote t1
      S3 → S1  RequestVoteResults t1 granted
      S2 → S1  RequestVote t1`,
  },
  {
    mutant: 'E10-term-only',
    told: 'A voter compares the terms of the last entries, and not the lengths of the logs.',
    hint: 'Pick a candidate whose log is behind. There are two ways to be behind (§5.4.1).',
    story: `
      S1 stands for election
      S1 → S2  RequestVote t1
      S2 → S1  RequestVoteResults t1 granted
      submit x to S1
      S1 sends AppendEntries
      S1 → S2  AppendEntries t1 prev 0/0 [1/1]
      submit y to S1
      S2 stands for election
      S2 → S1  RequestVote t2`,
  },
  {
    mutant: 'R9-commits-earlier-terms',
    told: 'A leader commits entries of earlier terms by counting their replicas (§5.4.2).',
    hint: 'It takes two leaders. What may the second one do with entries of the first?',
    story: `
      S1 stands for election
      S1 → S2  RequestVote t1
      S2 → S1  RequestVoteResults t1 granted
      submit x to S1
      S1 sends AppendEntries
      S1 → S2  AppendEntries t1 prev 0/0 [1/1]
      S2 stands for election
      S2 → S1  RequestVote t2
      S1 → S2  RequestVoteResults t2 granted
      S2 → S1  AppendEntries t2 prev 1/1 []
      S1 → S2  AppendEntriesResults t2 success 1`,
  },
];
