/**
 * Made mutants of labs 7a to 7c that nobody can see.
 *
 * Read next: ../listed.ts.
 */
import type {Group} from '../listed';

export const groups: readonly Group[] = [
  {
    file: 'persistence.ts', reason: 'allowed',
    because: 'Then a leader syncs its own entries first.',
    sentence: {
      file: 'labs/7-kv/a-persistence.md',
      text: 'A leader may send its own new entries first or sync them first.',
    },
    survivors: {
      'Persistence.answer': [
        ['left out', 'if (this.areOwnEntries(changes)) return this.saveWhileTheyT…'],
      ],
    },
  },
  {
    file: 'persistence.ts', reason: 'guarded',
    because: 'A snapshot that has changed is there.',
    guard: {
      file: 'reference/persistence.ts',
      text: 'if (changes.snapshot) this.disk.rewrite(this.everything());',
    },
    survivors: {
      'Persistence.everything': [
        ['always true', 'if (snapshot !== null) records.push({snapshot});'],
      ],
    },
  },
  {
    file: 'persistence.ts', reason: 'no difference',
    because: 'A record without entries restores nothing.',
    survivors: {
      'Persistence.everything': [
        ['always true', 'if (log.lastIndex >= from) records.push({from, entries: log…'],
      ],
    },
  },
  {
    file: 'compaction.ts', reason: 'guarded',
    because: 'An index without a term is behind the snapshot, or not applied.',
    guard: {
      file: 'reference/compaction.ts',
      text: 'if (index <= state.log.lastIncludedIndex || index > state.lastApplied) return;',
    },
    survivors: {
      takeSnapshot: [
        ['left out', 'if (lastIncludedTerm === undefined) return;'],
      ],
    },
  },
  {
    file: 'compaction.ts', reason: 'guarded',
    because: 'It is asked for a snapshot only where one is needed.',
    guard: {
      file: 'harness/raft/given/given-server.ts',
      text: 'const snapshot = firstIndex <= state.log.lastIncludedIndex',
    },
    survivors: {
      installSnapshotFor: [
        ['left out', 'if (snapshot === null || (nextIndex[follower] ?? 0) > snaps…'],
        [
          'without (nextIndex[follower] ?? 0) > snapshot.lastIncludedIndex',
          'if (snapshot === null || (nextIndex[follower] ?? 0) > snaps…',
        ],
        [
          'without snapshot === null',
          'if (snapshot === null || (nextIndex[follower] ?? 0) > snaps…',
        ],
      ],
    },
  },
  {
    file: 'compaction.ts', reason: 'no difference',
    because: 'A follower of this term becomes what it is.',
    survivors: {
      handleInstallSnapshot: [
        ['always true', 'if (state.role !== \'follower\') becomeFollower(server, term);'],
      ],
    },
  },
  {
    file: 'compaction.ts', reason: 'no difference',
    because: 'No entry has a later term than the request, which this server has reached by then.',
    survivors: {
      handleInstallSnapshot: [
        ['lastIncludedTerm for term', 'becomeFollower(server, term);'],
      ],
    },
  },
  {
    file: 'compaction.ts', reason: 'allowed',
    because: 'It takes over a snapshot of entries that it has.',
    sentence: {
      file: 'labs/7-kv/b-snapshots.md',
      text: 'Suppose that a follower could compute the snapshot\'s state by itself. Then it may ' +
        'install the snapshot',
    },
    survivors: {
      handleInstallSnapshot: [
        ['> to >=', 'if (lastIncludedIndex > state.commitIndex)'],
      ],
    },
  },
  {
    file: 'kv-store.ts', reason: 'allowed',
    because: 'An earlier serial has the outcome of a later one.',
    sentence: {
      file: 'labs/7-kv/c-service.md',
      text: 'It changes nothing, and may return null',
    },
    survivors: {
      'KvStore.outcomeOf': [
        ['always true', 'return session.serial === last.serial ? last.outcome : null;'],
      ],
    },
  },
  {
    file: 'kv-client.ts', reason: 'no difference',
    because: 'What is answered again was resolved before, and a promise resolves once.',
    survivors: {
      'KvClient.receive': [
        ['left out', 'this.open = undefined;'],
      ],
    },
  },
  {
    file: 'kv-client.ts', reason: 'guarded',
    because: 'A timer that runs on finds nothing to ask.',
    guard: {
      file: 'reference/kv-client.ts',
      text: 'if (this.open === undefined) return;',
    },
    survivors: {
      'KvClient.receive': [
        ['left out', 'this.wake();'],
      ],
    },
  },
  {
    file: 'kv-client.ts', reason: 'guarded',
    because: 'Nobody asks when no operation is open: the timer has stopped.',
    guard: {
      file: 'reference/kv-client.ts',
      text: 'this.wake();',
    },
    survivors: {
      'KvClient.ask': [
        ['left out', 'if (this.open === undefined) return;'],
      ],
    },
  },
  {
    file: 'kv-client.ts', reason: 'allowed',
    because: 'It follows a hint of any server, and of one that names itself.',
    sentence: {
      file: 'labs/7-kv/c-service.md',
      text: 'A refusal may name the leader: ask that one at once.',
    },
    survivors: {
      'KvClient.receive': [
        ['always true', 'if (from === this.asked)'],
      ],
      'KvClient.refused': [
        [
          'without leaderHint !== this.asked',
          'const isUseful = leaderHint !== null && leaderHint !== this…',
        ],
        ['clientId for asked', 'const isUseful = leaderHint !== null && leaderHint !== this…'],
      ],
    },
  },
  {
    file: 'kv-client.ts', reason: 'allowed',
    because: 'It follows one hint more, or fewer, before it rests.',
    sentence: {
      file: 'labs/7-kv/c-service.md',
      text: 'Two servers may send you back and forth until they learn who leads, so that case ' +
        'needs a pause too.',
    },
    survivors: {
      'KvClient.askNext': [
        ['left out', 'this.hintsFollowed = 0;'],
      ],
      'KvClient.refused': [
        ['< to <=', 'if (isUseful && this.hintsFollowed < this.side.servers.leng…'],
      ],
    },
  },
  {
    file: 'kv-client.ts', reason: 'no difference',
    because: 'The remainder is always the place of a server, and no server\'s name is empty.',
    survivors: {
      'KvClient.askNext': [
        ['?? to ||', 'this.ask(servers[(servers.indexOf(this.asked) + 1) % server…'],
        ['clientId for asked (2)', 'this.ask(servers[(servers.indexOf(this.asked) + 1) % server…'],
      ],
    },
  },
  {
    file: 'kv-client.ts', reason: 'allowed',
    because: 'It rests for a whole timeout.',
    sentence: {
      file: 'labs/7-kv/c-service.md',
      text: 'pause, and then go on to the next server',
    },
    survivors: {
      'KvClient.refused': [
        ['left out', 'this.wake(() => this.askNext(), this.side.requestTimeoutMs …'],
      ],
    },
  },
  {
    file: 'compaction.ts', reason: 'no difference',
    because: 'A leader has no nextIndex of 0.',
    survivors: {
      receiveInstallSnapshotResults: [
        ['?? to ||', 'state.nextIndex[from] = Math.max(state.nextIndex[from] ?? 1…'],
      ],
    },
  },
  {
    file: 'kv-server.ts', reason: 'allowed',
    because: 'A retry makes an entry, and the store finds that it was done.',
    sentence: {
      file: 'skeleton/kv-store.ts',
      text: 'It saves work and nothing else',
    },
    survivors: {
      'KvServer.handleRequest': [
        ['always true', 'const outcome = session === null ? undefined : this.store.o…'],
        ['left out', 'if (outcome !== undefined) return respond({ok: true, outcom…'],
      ],
    },
  },
  {
    file: 'kv-server.ts', reason: 'guarded',
    because: 'Nobody waits any more when a server has ceased to lead.',
    guard: {
      file: 'reference/kv-server.ts',
      text: 'leadershipEnded(): void { this.refuseWaiters(() => true); }',
    },
    survivors: {
      'KvServer.apply': [
        ['always true', 'waiter?.respond(waiter.term === term ? {ok: true, outcome} …'],
      ],
      'KvServer.restore': [
        ['left out', 'this.refuseWaiters(waitingFor => waitingFor <= index);'],
        ['<= to <', 'this.refuseWaiters(waitingFor => waitingFor <= index);'],
        ['<= to >', 'this.refuseWaiters(waitingFor => waitingFor <= index);'],
        ['waitingFor for index', 'this.refuseWaiters(waitingFor => waitingFor <= index);'],
      ],
      'KvServer.refuseWaiters': [
        ['left out', 'if (!which(index)) continue;'],
      ],
    },
  },
  {
    file: 'kv-server.ts', reason: 'allowed',
    because: 'The next snapshot comes sooner or later, and knows the size again.',
    sentence: {
      file: 'labs/7-kv/c-service.md',
      text: 'the limit may be anywhere from `snapshotBytes` to twice as much',
    },
    survivors: {
      'KvServer.restore': [
        ['left out', 'this.snapshotSize = sizeOf(data);'],
        ['storedAtSnapshot for snapshotSize', 'this.snapshotSize = sizeOf(data);'],
      ],
      'KvServer.isSnapshotDue': [
        ['> to >=', 'return storedBytes > Math.max(snapshotBytes, 2 * this.snaps…'],
      ],
    },
  },
  {
    file: 'kv-server.ts', reason: 'allowed',
    because: 'Of many entries that are applied in a row, each hands over the state once more. ' +
      'The disk gets the last.',
    sentence: {
      file: 'labs/7-kv/c-service.md',
      text: 'Copy or measure the whole state only when a snapshot may be due.',
    },
    survivors: {
      'KvServer.isSnapshotDue': [
        [
          'without storedBytes === this.storedAtSnapshot',
          'if (snapshotBytes === null || storedBytes === this.storedAt…',
        ],
        [
          'snapshotSize for storedAtSnapshot',
          'if (snapshotBytes === null || storedBytes === this.storedAt…',
        ],
      ],
      'KvServer.saveSnapshot': [
        ['left out', 'this.storedAtSnapshot = this.raft.storedBytes;'],
      ],
    },
  },
  {
    file: 'kv-server.ts', reason: 'allowed',
    because: 'Those who wait are not answered.',
    sentence: {
      file: 'labs/7-kv/c-service.md',
      text: 'A server that cannot answer may refuse or stay silent.',
    },
    survivors: {
      'KvServer.leadershipEnded': [
        ['left out', 'this.refuseWaiters(() => true);'],
      ],
      'KvServer.refuseWaiters': [
        ['left out', 'for (const [index, {respond}] of this.waiters)'],
        ['always true', 'if (!which(index)) continue;'],
        ['left out', 'respond(this.refusal());'],
      ],
    },
  },
  {
    file: 'kv-server.ts', reason: 'guarded',
    because: 'A server that refuses does not take itself for the leader.',
    guard: {
      file: 'reference/terms.ts',
      text: 'state.leaderId = null;',
    },
    survivors: {
      'KvServer.refusal': [
        ['always false', 'return {ok: false, leaderHint: leaderId === self ? null : l…'],
      ],
    },
  },
  {
    file: 'kv-server.ts', reason: 'guarded',
    because: 'A second answer is not sent.',
    guard: {
      file: 'harness/raft/given/classes.ts',
      text: 'if (isAnswered) return;',
    },
    survivors: {
      'KvServer.refuseWaiters': [
        ['left out', 'this.waiters.delete(index);'],
      ],
    },
  },
];
