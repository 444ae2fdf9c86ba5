/**
 * Alternatives of lab 7 that follow real Raft libraries. Only the places that differ are kept.
 *
 * Read next: edited.ts.
 */
import type {EditedAlternative} from './edited';

export const EDITED_KV: readonly EditedAlternative[] = [
  {
    folder: '7-kv/b-fast-forwards',
    design: 'As in etcd and raft-rs, a follower that has the snapshot\'s last entry only raises ' +
      'commitIndex, and a leader keeps a matchIndex for itself. As in etcd, it drops the ' +
      'entries of a request that begins inside its snapshot, and confirms only what it knows. ' +
      'As in willemt/raft, results of a later term reset the election timer.',
    edits: {
      'compaction.ts': [
        [`      state.log.discardThrough(lastIncludedIndex);
    } else {
      state.log.resetTo(lastIncludedIndex, lastIncludedTerm);
    }
`, `      state.commitIndex = lastIncludedIndex;
      return {term, lastIncludedIndex};
    }
    state.log.resetTo(lastIncludedIndex, lastIncludedTerm);
`],
        ['  observeTerm(server, results.term);\n', `  if (results.term > state.currentTerm) {
    becomeFollower(server, results.term);
    server.resetElectionTimer();
  }
`],
      ],
      'replication.ts': [
        ['  if (state.log.appendEntries(', `  if (prevLogIndex < state.log.lastIncludedIndex) {
    const matchIndex = Math.min(prevLogIndex + entries.length, state.log.lastIncludedIndex);
    return {term, success: true, matchIndex};
  }
  if (state.log.appendEntries(`],
      ],
      'commit.ts': [
        [`  const replicated = servers.map(id =>
    id === self ? state.log.lastIndex : state.matchIndex[id] ?? 0);
`, `  state.matchIndex[self] = state.log.lastIndex;
  const replicated = servers.map(id => state.matchIndex[id] ?? 0);
`],
      ],
    },
  },
  {
    folder: '7-kv/c-logs-every-retry',
    design: 'It looks for duplicates only when it applies an entry, so each retry goes through ' +
      'the log.',
    edits: {
      'kv-store.ts': [
        ['this.outcomeOf(session)', 'this.lastOutcome(session)'],
        ['  outcomeOf(session: KvSession): KvOutcome | undefined {\n', `  outcomeOf(): undefined {
    return undefined;
  }

  private lastOutcome(session: KvSession): KvOutcome | undefined {
`],
      ],
    },
  },
  {
    folder: '7-kv/d-backs-off',
    design: 'As in HashiCorp\'s library, the pause doubles with each failure in a row, up to a ' +
      'limit. The first few failures do not count.',
    edits: {
      'transport.ts': [
        ['  private triedAtMs = -Infinity;\n', `  private triedAtMs = -Infinity;
  private failures = 0;
`],
        ['    if (nowMs - this.triedAtMs < reconnectMs) return;\n',
          `    const pauseMs = Math.min(reconnectMs * 2 ** Math.max(this.failures - 3, 0), 5_000);
    if (nowMs - this.triedAtMs < pauseMs) return;
    this.failures++;
`],
        ['    this.connection = connection;\n', `    this.connection = connection;
    this.failures = 0;
`],
      ],
    },
  },
];
