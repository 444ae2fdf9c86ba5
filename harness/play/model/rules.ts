/**
 * The rules that can be switched off in the model for lectures.
 *
 * Addresses and stories store the names. The site's page bundles this file, so it imports nothing.
 * Read next: guests/model/raft-model.ts, which obeys them.
 */

export interface ModelRule {
  readonly name: string;
  readonly label: string;
  /** The section of the paper that explains the rule. */
  readonly section: string;
}

export const MODEL_RULES: readonly ModelRule[] = [
  {name: 'vote-once', label: 'Vote once in a term', section: '§5.2'},
  {name: 'up-to-date', label: 'Vote only for an up-to-date log', section: '§5.4.1'},
  {name: 'remember-vote', label: 'Remember the vote after a crash', section: '§5.2'},
  {name: 'previous-entry', label: 'Check the entry before the new ones', section: '§5.3'},
  {name: 'majority', label: 'Commit only what a majority stores', section: '§5.3'},
  {name: 'current-term', label: 'Count copies only in the current term', section: '§5.4.2'},
];
