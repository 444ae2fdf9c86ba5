/**
 * Sentences that say `may` and are shown by no freedom, each with what shows it.
 *
 * Read next: permissions.spec.ts.
 */
import type {Sentence} from './freedom';

export interface Permission extends Sentence {
  /** An alternative that does so, or why there is none. */
  readonly shownBy: string;
}

export const permissions: readonly Permission[] = [
  {page: 'labs/1-log/README.md', says: 'may have later terms', shownBy: 'no permission'},
  {page: 'labs/9-paxos/README.md', says: 'You may add fields.', shownBy: '9-paxos/counts-up'},
  {page: 'labs/10-mapreduce/README.md', says: 'only where workers may fail',
    shownBy: 'no permission'},
  {page: 'labs/11-shards/README.md', says: 'may be switched off', shownBy: 'no permission'},
  {page: 'labs/11-shards/README.md', says: 'A number for each shard may stay.',
    shownBy: '11-shards/two-lists'},
  {page: 'labs/12-own-raft/README.md', says: 'may ignore candidates',
    shownBy: 'the sticky leaders of lab 6, wrapped as whole servers'},
  {page: 'labs/12-own-raft/README.md', says: 'You may ignore a late answer',
    shownBy: 'the designs and habits in the tests of fairness'},
  {page: 'labs/12-own-raft/README.md', says: 'You may answer, sync or apply from a timer',
    shownBy: 'the designs and habits in the tests of fairness'},
  {page: 'labs/12-own-raft/README.md', says: 'or go on with one that ran while it led',
    shownBy: 'the solution of the Go labs, whose deadline runs on in every role'},
  {page: 'labs/12-own-raft/README.md', says: 'A leader may send new entries at once, in batches',
    shownBy: 'the designs at each pace'},
  {page: 'skeleton/timing.ts', says: 'what you may ask of `server`', shownBy: 'no permission'},
  {page: 'skeleton/timing.ts', says: 'you may resend to servers that have not answered',
    shownBy: 'the freedoms asks-once and asks-again-then-stands'},
];
