/**
 * The rules that can be switched off in the model for lectures.
 *
 * Addresses and stories store the names. The site's page bundles this file, so it imports nothing.
 * Read next: guests/model/raft-model.ts, which obeys them.
 */

export interface ModelRule {
  readonly name: string;
  readonly label: string;
  /** This tells a visitor how to do damage while the rule is off. */
  readonly hint: string;
}

export const MODEL_RULES: readonly ModelRule[] = [
  {
    name: 'vote-once',
    label: 'Vote once in a term',
    hint: 'Pause, make two followers time out, and play on.',
  },
  {
    name: 'up-to-date',
    label: 'Vote only for an up-to-date log',
    hint: 'Let a server miss a write. Then make it time out, and write to it.',
  },
  {
    name: 'remember-vote',
    label: 'Remember the vote after a crash',
    hint: 'Let a server miss an election. Cut the winner off, restart two voters, and time ' +
      'that server out.',
  },
  {
    name: 'previous-entry',
    label: 'Check the entry before the new ones',
    hint: 'Crash a follower, write, and change the leader. Then restart it, and write.',
  },
  {
    name: 'majority',
    label: 'Commit only what a majority stores',
    hint: 'Cut the leader off, and write to it. Then write to the next leader.',
  },
  {
    name: 'current-term',
    label: 'Count copies only in the current term',
    hint: 'Play on from the situation “Figure 8”. Then crash S1, restart S5, and ' +
      'time S5 out twice.',
  },
];
