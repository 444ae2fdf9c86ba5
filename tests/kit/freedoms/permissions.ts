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

const BOUND = 'a bound';

export const permissions: readonly Permission[] = [
  {page: 'labs/1-log/README.md', says: 'may have later terms', shownBy: 'no permission'},
  {page: 'labs/1-log/README.md', says: 'Your tests may import', shownBy: 'the tests of own tests'},
  {page: 'labs/3-replication/README.md', says: 'may take 115,000 bytes', shownBy: BOUND},
  {page: 'labs/3-replication/README.md', says: 'You may clear `leaderId` in the same term too.',
    shownBy: '3-replication/from-libraries'},
  {page: 'labs/3-replication/README.md', says: 'You may also reset the election timer',
    shownBy: '3-replication/from-libraries'},
  {page: 'labs/3-replication/README.md', says: 'You may ignore `conflictTerm`',
    shownBy: '3-replication/ignores-stale'},
  {page: 'labs/4-commit/README.md', says: 'may also give the leader a key of its own',
    shownBy: '4-commit/counts-itself'},
  {page: 'labs/4-commit/README.md', says: 'you may commit entries of any term',
    shownBy: '4-commit/counts-itself'},
  {page: 'labs/5-election/README.md', says: 'You may reset it more often on a leader',
    shownBy: '5-election/from-libraries'},
  {page: 'labs/5-election/README.md', says: 'You may also ignore any other request',
    shownBy: '5-election/from-libraries'},
  {page: 'labs/5-election/README.md', says: 'You may already fill `nextIndex`',
    shownBy: '5-election/from-libraries'},
  {page: 'labs/7-kv/a-persistence.md', shownBy: '7-kv/a-sends-early',
    says: 'A message that depends on nothing new may leave before the sync.'},
  {page: 'labs/7-kv/a-persistence.md', says: 'a record may hold 100,000 entries', shownBy: BOUND},
  {page: 'labs/7-kv/b-snapshots.md', says: 'The last entry that the snapshot covers may stay',
    shownBy: '7-kv/b-keeps-the-last'},
  {page: 'labs/7-kv/b-snapshots.md', says: 'Earlier ones may not', shownBy: 'no permission'},
  {page: 'labs/7-kv/b-snapshots.md', shownBy: '7-kv/b-retains-and-replies',
    says: 'You may refuse a snapshot of an earlier term, or ignore it.'},
  {page: 'labs/7-kv/b-snapshots.md', says: 'Then it may install the snapshot',
    shownBy: '7-kv/b-keeps-the-last'},
  {page: 'labs/7-kv/b-snapshots.md', says: 'Or it may only answer',
    shownBy: '7-kv/b-retains-and-replies'},
  {page: 'labs/7-kv/b-snapshots.md', says: 'Or it may keep its log',
    shownBy: '7-kv/b-fast-forwards'},
  {page: 'labs/7-kv/c-service.md', says: 'it may always return `undefined`',
    shownBy: '7-kv/c-logs-every-retry'},
  {page: 'labs/7-kv/d-runtime.md', says: 'The pause may grow', shownBy: '7-kv/d-backs-off'},
  {page: 'labs/7-kv/c-service.md', says: 'A server that cannot answer may refuse or stay silent.',
    shownBy: '7-kv/c-silent'},
  {page: 'labs/7-kv/c-service.md', says: 'when a snapshot may be due', shownBy: 'no permission'},
  {page: 'labs/7-kv/d-runtime.md', says: 'You may use callbacks or `async` functions.',
    shownBy: '7-kv/d-callbacks'},
  {page: 'labs/7-kv/d-runtime.md', says: 'You may open connections at once',
    shownBy: '7-kv/d-callbacks'},
  {page: 'labs/7-kv/d-runtime.md', says: 'You may put the timer in the queue',
    shownBy: '7-kv/d-async'},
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
  {page: 'labs/6-timing/README.md', says: 'you may add fields', shownBy: 'the reference'},
  {page: 'skeleton/timing.ts', says: 'what you may ask of `server`', shownBy: 'no permission'},
  {page: 'skeleton/timing.ts', says: 'you may resend to servers that have not answered',
    shownBy: 'the freedoms asks-once and asks-again-then-stands'},
];
