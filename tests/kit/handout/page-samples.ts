/**
 * Samples of output that students' pages show, and what each of them comes from.
 *
 * Read next: sample-block.ts; page-samples.spec.ts, which makes them.
 */

/** One line of the output, or all lines from one to another: by words that they hold. */
export type Shown = string | readonly [from: string, to: string];

interface Sample {
  readonly page: string;
  readonly shown: readonly Shown[];
}

/** The block below "When it fails": what a scenario says of a mutant. */
export interface FailureSample extends Sample {
  readonly mutant: string;
  readonly scenario: string;
}

/** The output of a command. */
export interface CommandSample extends Sample {
  /** Text of the page that ends where the sample begins. */
  readonly behind: RegExp;
  readonly words: readonly string[];
  /** Functions that are not written yet, by file; all, if this is 'skeleton'. */
  readonly unwritten: 'skeleton' | Readonly<Record<string, readonly string[]>>;
  readonly mutant?: string;
}

export const failureSamples: readonly FailureSample[] = [
  {
    page: 'labs/0-states/README.md', mutant: 'T-never-forgets-a-press', scenario: 'press-1',
    shown: [['ns had green', 'ns  green for'], ['To see it yourself', 'console.log(state)']],
  },
  {
    page: 'labs/1-log/README.md', mutant: 'L-R3-always-cuts', scenario: 'late-2',
    shown: [['RaftLog lost', 'must hold'], ['To see it yourself', 'Replay']],
  },
  {
    page: 'labs/2-network/README.md', mutant: 'shares-the-object', scenario: 'sender-changes',
    shown: [['S2 received', 'expected'], ['The last steps', 'Replay']],
  },
  {
    page: 'labs/3-replication/README.md',
    mutant: 'match-index-is-last-index', scenario: 'receiver-11',
    shown: [['S2 answered matchIndex 3', 'S2  answered'], ['Hint', 'Replay']],
  },
  {
    page: 'labs/4-commit/README.md', mutant: 'R9-counts-old-terms', scenario: 'figure-8-d',
    shown: [['The commit rule', 'The last steps'], ['S1 ← S3', 'Replay']],
  },
  {
    page: 'labs/5-election/README.md', mutant: 'E14-votes-not-fresh', scenario: 'fresh-votes',
    shown: [
      ['S1 leads term 2', 'became leader'], ['role      currentTerm', 'S3  follower'],
      ['The last steps', 'Replay'],
    ],
  },
  {
    page: 'labs/6-timing/README.md', mutant: 'K6-believes-itself', scenario: 'read-cut-off',
    shown: [
      ['Linearizability is broken', 'allowed it'], 'role      currentTerm',
      ['S2  leader', 'S3  leader'], 'Hint', 'Replay',
    ],
  },
  {
    page: 'labs/7-kv/a-persistence.md',
    mutant: 'a-vote-first-with-syncs', scenario: 'crash-over-vote',
    shown: [['Persistence is broken', 'term.'], ['The last steps', 'restarts,']],
  },
  {
    page: 'labs/7-kv/b-snapshots.md',
    mutant: 'b-S10-drops-what-follows', scenario: 'install-10',
    shown: [['S3 held entry', 'S3  removed'], 'S3  follower'],
  },
  {
    page: 'labs/7-kv/c-service.md',
    mutant: 'c-K1-no-duplicate-detection', scenario: 'unreliable',
    shown: [['Linearizability is broken', 'S2 S4 S5'], ['Needs', 'Code']],
  },
  {
    page: 'labs/7-kv/d-runtime.md',
    mutant: 'd-rings-for-a-former-alarm', scenario: 'former-alarm',
    shown: [['The timer fired', 'alarm at 90ms'], ['Cause', 'Code'], 'at Driver.step'],
  },
  {
    page: 'labs/8-global-snapshots/README.md',
    mutant: 'G-first-marker-ends-all', scenario: 'place-2',
    shown: [
      ['S2 finished', 'joined snapshot'], ['The cluster', 'S3 sends 2 tokens'],
      'finished snapshot A: 3 tokens',
    ],
  },
  {
    page: 'labs/9-paxos/README.md', mutant: 'P-writes-nothing', scenario: 'remembers-promise',
    shown: [
      ['S2 accepts the value', 'accepts the value of ballot 1   t='], 'The last steps',
      ['promised 1 → 3', 'accepted none → 1:tea'],
    ],
  },
  {
    page: 'labs/10-mapreduce/README.md', mutant: 'C-any-result-frees', scenario: 'twice',
    shown: [['W1 was given map 6', 'W1  was given map 6'], 'The last steps',
      ['C ← W1  map 0', 'do map 6']],
  },
  {
    page: 'labs/11-shards/README.md', mutant: 'G-installs-twice', scenario: 'install-twice',
    shown: [['G2 answers get', 'G2  answered get'], 'The last steps',
      ['G2 ← M1  install', 'G2 → C1  done: a']],
  },
  {
    page: 'labs/12-own-raft/README.md', mutant: 'W-forgets-its-vote', scenario: 'forgotten-vote',
    shown: [['Election Safety', 'S1  became'], ['The last steps', 'Replay']],
  },
];

export const commandSamples: readonly CommandSample[] = [
  {
    page: 'README.md', behind: /^```\n(?=Problem 1)/m,
    words: ['test', 'commit'], unwritten: {}, mutant: 'R9-counts-old-terms',
    shown: [['Problem 1', 'The commit rule'], ['The failure in', 'lost its write'], 'Fix first'],
  },
  {
    page: 'HANDOUT.md', behind: /^```\n(?=Fix first)/m,
    words: ['test', 'commit'], unwritten: {}, mutant: 'R9-counts-old-terms',
    shown: [['Fix first', 'Next:']],
  },
  {
    page: 'labs/3-replication/README.md',
    behind: /^npm test -- replication --grep "the rules of terms"\n\n/m,
    words: ['test', 'replication', '--grep', 'the rules of terms'],
    unwritten: {
      'replication.ts': ['initializeLeader', 'appendEntriesFor', 'receiveAppendEntriesResults'],
    },
    shown: [['not written yet', 'Start with']],
  },
];
