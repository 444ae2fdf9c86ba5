/**
 * Designs that a wider wording of an offer would invite, each with a test that it fails.
 *
 * They show why the offers have their conditions, and that offers.long.spec.ts notices a bad offer.
 * Read next: offers.ts.
 */
import type {Freedom} from './freedom';
import {RINGS, RUNS_BATCH, checkAlarm, confirmDiscarded, snapshotAt} from './offered-service';
import {
  REFUSES_WHILE_IT_HEARS, STEPS_DOWN, beatEvery, holdRepeatsIf, onFirstRead, probeIf,
} from './offered-timing';
import {freedoms as timing} from './timing';

interface Withdrawn extends Freedom {
  readonly failsIn: readonly [lab: number, test: string];
}

const NO_OP_LATER = timing.find(({id}) => id === 'no-op-later')!.edits['reads.ts']!;

export const WITHDRAWN: readonly Withdrawn[] = [
  {
    id: 'hears-in-replication', failsIn: [5, 'returning-leader'],
    change: 'handleAppendEntries may note the time for which a server refuses its vote',
    edits: {
      'replication.ts': [
        ['\'#solution/terms\';\n',
          '\'#solution/terms\';\n\nexport const heardAtMs = new WeakMap<object, number>();\n'],
        ['request.leaderId;\n', 'request.leaderId;\n  heardAtMs.set(state, Date.now());\n'],
      ],
      'election.ts': [
        ['{initializeLeader}', '{heardAtMs, initializeLeader}'], REFUSES_WHILE_IT_HEARS,
      ],
      'timing.ts': STEPS_DOWN,
    },
  },
  {
    id: 'too-many-heartbeats', failsIn: [6, 'count'],
    change: 'a leader may send three requests in two intervals',
    edits: {'timing.ts': [beatEvery(0.7)]},
  },
  {
    id: 'first-read-always-appends', failsIn: [6, 'read-lost'],
    change: 'the first read of a term may always append',
    edits: {'reads.ts': onFirstRead('this.server.append(null)')},
  },
  {
    id: 'always-appends-later', failsIn: [7, 'reads-add-nothing'],
    change: 'a leader may always append its empty entry up to 5 ms after its election',
    edits: {'reads.ts': [...NO_OP_LATER, ['log.lastTerm === now ? log.lastIndex : ', '']]},
  },
  {
    id: 'entries-after-a-heartbeat', failsIn: [6, 'speed'],
    change: 'new entries may wait for the next heartbeat\'s answer',
    edits: {'timing.ts': [['if (!this.isWaitingFor(follower)) this.sendTo(follower);', '']]},
  },
  {
    id: 'holds-snapshots', failsIn: [7, 'results-after-restart'],
    change: 'any repeat may wait for an answer',
    edits: {'timing.ts': holdRepeatsIf('true')},
  },
  {
    id: 'probes-before-snapshots', failsIn: [7, 'needs-1'],
    change: 'a snapshot may wait until the follower\'s log matches',
    edits: {'timing.ts': [probeIf('true')]},
  },
  {
    id: 'appends-the-whole-state', failsIn: [7, 'snapshot-basic'],
    change: 'each record may hold the whole state',
    edits: {'persistence.ts': [
      ['of this.disk.records as', 'of (this.disk.records.at(-1) ?? []) as'],
      ['rewrite(this.everything())', 'rewrite([this.everything()])'],
      ['    if (vote) this.disk.append(this.vote());\n', ''],
      ['(log !== undefined) this.disk.append(log as LogRecord & Json)',
        '(vote || log !== undefined) this.disk.append(this.everything())'],
    ]},
  },
  {
    id: 'no-sync-for-any-heartbeat', failsIn: [7, 'told-5'],
    change: 'a server never syncs for a heartbeat, which may bring a later term',
    edits: {'persistence.ts': [['    else this.appendChanges(changes);\n', `
    else if (changes.log === undefined && outgoing[0]?.message.type === 'AppendEntriesResults') {
      if (changes.vote) this.disk.append(this.vote());
    } else this.appendChanges(changes);
`]]},
  },
  {
    id: 'confirms-the-snapshot', failsIn: [7, 'direct-covered-request'],
    change: 'a follower may confirm just the entries that it has discarded',
    edits: {'replication.ts': [confirmDiscarded('state.log.lastIncludedIndex')]},
  },
  {
    id: 'too-late-snapshots', failsIn: [7, 'random-service-three'],
    change: 'a snapshot may come at any size below eight times snapshotBytes',
    edits: {'kv-server.ts': [snapshotAt(6)]},
  },
  {
    id: 'timer-before-a-batch', failsIn: [7, 'former-alarm'],
    change: 'a driver may check its alarm between two batches',
    edits: {'driver.ts': checkAlarm(`${RINGS}${RUNS_BATCH}`)},
  },
];
