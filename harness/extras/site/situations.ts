/**
 * The situations that a lecturer can start the live cluster in.
 *
 * Addresses store the names. The site's page bundles this file, so it imports nothing.
 * Read next: engine/live-cluster.ts, which hands a story over to the visitor.
 */

export interface Situation {
  readonly name: string;
  readonly title: string;
  /** This says what the picture shows, and what to try. */
  readonly caption: string;
  readonly servers: number;
  /** These are lines of a story. */
  readonly lines: readonly string[];
}

/** The rules are switched off only at the end, so they cannot spoil the situation. */
export function situationStory(
  {servers, lines}: Situation, rulesOff: readonly string[] = [],
): string {
  const switches = rulesOff.map(rule => `switch off ${rule}`);
  const opening = [`lab 5, ${servers} servers`, 'the servers are the model'];
  return [...opening, ...lines, ...switches].join('\n');
}

function exchanges(server: string, others: string): readonly string[] {
  return others.split(' ').map(other => `${server} and ${other} exchange messages`);
}

function logs(...terms: readonly string[]): readonly string[] {
  return terms.map((log, n) => `S${n + 1} begins with the log ${log}`);
}

/** The first attempt only takes the candidate to the term that the others are in. */
function secondAttempt(server: string): readonly string[] {
  return [`${server} stands for election`, 'lose all messages', `${server} stands for election`];
}

/** Only the votes arrive, and none of the new leader's entries. */
function votes(candidate: string, voters: string): readonly string[] {
  const names = voters.split(' ');
  return [
    ...names.map(voter => `${candidate} → ${voter} RequestVote`),
    ...names.map(voter => `${voter} → ${candidate} RequestVoteResults`),
  ];
}

function writes(leader: string, followers: string, commands: string): readonly string[] {
  return [
    ...commands.split(' ').map(command => `submit ${command} to ${leader}`),
    ...exchanges(leader, followers),
    `${leader} sends AppendEntries`,
    ...exchanges(leader, followers),
    'lose all messages',
  ];
}

export const SITUATIONS: readonly Situation[] = [{
  name: 'split-vote',
  title: 'A split vote',
  caption: 'S1 and S2 have two votes each, and S5 is down. Nobody can win term 1. Play on, and ' +
    'see how random timeouts break the tie.',
  servers: 5,
  lines: [
    'crash S5', 'S1 stands for election', 'S2 stands for election',
    ...exchanges('S1', 'S4'), ...exchanges('S2', 'S3'),
  ],
}, {
  name: 'far-behind',
  title: 'A follower far behind',
  caption: 'S5 has missed five writes, and the new leader S2 does not know that yet. Play on, ' +
    'and watch nextIndex for S5.',
  servers: 5,
  lines: [
    'S1 stands for election', ...exchanges('S1', 'S2 S3 S4 S5'),
    ...writes('S1', 'S2 S3 S4 S5', 'x=1'),
    'crash S5', ...writes('S1', 'S2 S3 S4', 'y=2 z=3 x=4 y=5 z=6'),
    'S2 stands for election', ...exchanges('S2', 'S1 S3 S4'), 'lose all messages', 'start S5',
  ],
}, {
  name: 'two-against-three',
  title: 'Two against three',
  caption: 'The cluster is split, and each side has a leader. Write to both, and see which one ' +
    'can commit. Then repair the links.',
  servers: 5,
  lines: [
    'S1 stands for election', ...exchanges('S1', 'S2 S3 S4 S5'),
    ...writes('S1', 'S2 S3 S4 S5', 'x=1'),
    ...['S3', 'S4', 'S5'].flatMap(server => [`cut S1 and ${server}`, `cut S2 and ${server}`]),
    'S4 stands for election', ...exchanges('S4', 'S3 S5'), 'lose all messages',
  ],
}, {
  name: 'figure-7',
  title: 'Figure 7: seven different logs',
  caption: 'S1 has just won term 8, and no log matches its own. Write a value and play on, to ' +
    'see nextIndex go back until the logs agree.',
  servers: 7,
  lines: [
    ...logs('1 1 1 4 4 5 5 6 6 6', '1 1 1 4 4 5 5 6 6', '1 1 1 4', '1 1 1 4 4 5 5 6 6 6 6',
      '1 1 1 4 4 5 5 6 6 6 7 7', '1 1 1 4 4 4 4', '1 1 1 2 2 2 3 3 3 3 3'),
    ...secondAttempt('S1'), ...votes('S1', 'S2 S3 S6'), 'lose all messages',
    'S1 sends AppendEntries',
  ],
}, {
  name: 'figure-8',
  title: 'Figure 8: an old entry on a majority',
  caption: 'This is Figure 8 (c): "a" is on a majority, but it is from term 2. Crash S1, restart ' +
    'S5, and let S5 time out twice. What if S1 gets a write first?',
  servers: 5,
  lines: [
    ...logs('1', '1', '1', '1', '1'),
    'S1 stands for election', ...votes('S1', 'S2 S3'), 'submit a to S1', ...exchanges('S1', 'S2'),
    'lose all messages', 'crash S1',
    ...secondAttempt('S5'), ...votes('S5', 'S3 S4'), 'submit b to S5',
    'lose all messages', 'crash S5', 'start S1',
    ...secondAttempt('S1'), ...votes('S1', 'S2 S3'), ...exchanges('S1', 'S2 S3'),
    'lose all messages',
  ],
}];
