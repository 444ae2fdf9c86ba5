/**
 * Mistakes to hunt in lab 3. The servers begin with the logs 1 1 2, 1 1 1 and 1.
 *
 * Read next: planted-mistake.ts.
 */
import type {PlantedMistake} from './planted-mistake';

export const PLANTED_IN_REPLICATION: readonly PlantedMistake[] = [
  {
    mutant: 'R1-no-term-check',
    told: 'A follower checks that it has an entry at prevLogIndex, but ignores its term.',
    hint: 'Compare the logs of S1 and S2. What must S2 answer to the first heartbeat of S1?',
    story: `
      appoint S1 leader of term 3
      S1 → S2  AppendEntries t3 prev 3/2 []`,
  },
  {
    mutant: 'first-entry-only',
    told: 'A follower stores the first entry of a request, and confirms all of them.',
    hint: 'Choose the follower that is furthest behind, and watch its log while it catches up.',
    story: `
      appoint S1 leader of term 3
      S1 → S3  AppendEntries t3 prev 3/2 []
      S3 → S1  AppendEntriesResults t3 refused 3
      S1 → S3  AppendEntries t3 prev 1/1 [2/1 3/2]`,
  },
  {
    mutant: 'E25-accepts-earlier-leaders',
    told: 'A follower accepts AppendEntries of an earlier term.',
    hint: 'A leader may not know yet that there is another one. Who still listens to it?',
    story: `
      appoint S1 leader of term 3
      appoint S2 leader of term 4
      S2 → S3  AppendEntries t4 prev 3/1 []
      S1 → S3  AppendEntries t3 prev 3/2 []`,
  },
  {
    mutant: 'R13-match-index-from-next',
    told: 'A leader takes matchIndex from nextIndex as it is when a success arrives, and not ' +
      'from the results.',
    hint: 'The network may deliver a message twice. Watch the leader\'s matchIndex.',
    story: `
      appoint S1 leader of term 3
      S1 → S2  AppendEntries t3 prev 3/2 []
      S2 → S1  AppendEntriesResults t3 refused 3
      S1 → S2  AppendEntries t3 prev 2/1 [3/2]
      S2 → S1  AppendEntriesResults t3 success 3
      S2 → S1  AppendEntriesResults t3 success 3`,
  },
  {
    mutant: 'R3-always-truncates',
    told: 'A follower truncates its log after the last entry of every request, conflict or not.',
    hint: 'Requests may overtake each other. What does the older one do to a log that is longer?',
    story: `
      appoint S1 leader of term 3
      S1 → S2  AppendEntries t3 prev 3/2 []
      S2 → S1  AppendEntriesResults t3 refused 3
      submit x to S1
      S1 sends AppendEntries
      S1 → S2  AppendEntries t3 prev 2/1 [3/2 4/3]
      S1 → S2  AppendEntries t3 prev 2/1 [3/2]`,
  },
];
