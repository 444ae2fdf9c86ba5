/**
 * Made mutants of lab 6 that nobody can see.
 *
 * Read next: ../listed.ts.
 */
import type {Group} from '../listed';

export const groups: readonly Group[] = [
  {
    file: 'timing.ts', reason: 'allowed',
    because: 'It draws any time but the longest.',
    sentence: {
      file: 'skeleton/timing.ts',
      text: 'it runs out after a new random time from [T, 2T]',
    },
    survivors: {
      'Timing.electionTimerReset': [
        ['without + 1', 'const timeoutMs = electionTimeoutMs + Math.floor(Math.rando…'],
      ],
    },
  },
  {
    file: 'timing.ts', reason: 'allowed',
    because: 'A follower that was busy in an earlier term still counts as busy for that time.',
    sentence: {
      file: 'labs/6-timing/README.md',
      text: 'carried entries is unanswered, for at most rpcTimeoutMs',
    },
    survivors: {
      'Timing.leadershipBegan': [
        ['left out', 'this.conversations.clear();'],
      ],
      'Timing.isWaitingFor': [
        ['< to <=', 'return Date.now() - conversation.sentAtMs < this.server.set…'],
      ],
    },
  },
  {
    file: 'timing.ts', reason: 'guarded',
    because: 'The heartbeats of a server that leads no longer are not sent.',
    guard: {
      file: 'harness/raft/given/given-server.ts',
      text: 'sendHeartbeat(follower: ServerId): void { const {state} = this; if (state.role ' +
        '!== \'leader\') return;',
    },
    survivors: {
      'Timing.leadershipEnded': [
        ['left out', 'clearInterval(this.heartbeatTimer);'],
      ],
    },
  },
  {
    file: 'timing.ts', reason: 'allowed',
    because: 'It asks for votes once, or again after a longer time.',
    sentence: {
      file: 'skeleton/timing.ts',
      text: 'you may resend to servers that have not answered, but not sooner than rpcTimeoutMs ' +
        'after the last request',
    },
    survivors: {
      'Timing.onElectionTimeout': [
        ['left out', 'this.askAgain(this.server.state.currentTerm);'],
        ['commitIndex for currentTerm', 'this.askAgain(this.server.state.currentTerm);'],
        ['lastApplied for currentTerm', 'this.askAgain(this.server.state.currentTerm);'],
      ],
      'Timing.askAgain': [
        ['left out', 'setTimeout(() =>'],
        ['always true', 'if (role !== \'candidate\' || currentTerm !== term) return;'],
        ['left out', 'for (const voter of this.followers) this.server.sendRequest…'],
        ['left out', 'this.askAgain(term);'],
        ['electionTimeoutMs for rpcTimeoutMs', 'setTimeout(() =>'],
      ],
    },
  },
  {
    file: 'timing.ts', reason: 'guarded',
    because: 'A server that is no candidate asks for no votes.',
    guard: {
      file: 'harness/raft/given/given-server.ts',
      text: 'if (this.state.role !== \'candidate\') return;',
    },
    survivors: {
      'Timing.askAgain': [
        [
          'without role !== \'candidate\'',
          'if (role !== \'candidate\' || currentTerm !== term) return;',
        ],
      ],
    },
  },
  {
    file: 'reads.ts', reason: 'no difference',
    because: 'Rounds never fall, so answers of an earlier term count for no new one.',
    survivors: {
      'Reads.leadershipBegan': [
        ['left out', 'this.answered.clear();'],
      ],
    },
  },
  {
    file: 'reads.ts', reason: 'no difference',
    because: 'Reads that were refused are settled once more, and a promise is settled once.',
    survivors: {
      'Reads.leadershipEnded': [
        ['left out', 'this.queued = [];'],
        ['left out', 'this.confirmed = [];'],
      ],
    },
  },
  {
    file: 'reads.ts', reason: 'allowed',
    because: 'A new leader confirms a round that nobody waits for, and the next read waits for it.',
    sentence: {
      file: 'skeleton/reads.ts',
      text: 'A leader that is not sure yet waits, however long.',
    },
    survivors: {
      'Reads.leadershipEnded': [
        ['left out', 'this.confirming = [];'],
      ],
    },
  },
  {
    file: 'reads.ts', reason: 'allowed',
    because: 'A late answer to an earlier round takes back a later one.',
    sentence: {
      file: 'skeleton/reads.ts',
      text: 'A leader that is not sure yet waits, however long.',
    },
    survivors: {
      'Reads.roundAnswered': [
        ['only round', 'this.answered.set(from, Math.max(round, this.answered.get(f…'],
      ],
    },
  },
  {
    file: 'reads.ts', reason: 'no difference',
    because: 'Reads at the last index are allowed once more, and a promise is settled once.',
    survivors: {
      'Reads.entriesApplied': [
        ['> to >=', 'this.confirmed = this.confirmed.filter(({index}) => index >…'],
      ],
    },
  },
  {
    file: 'reads.ts', reason: 'allowed',
    because: 'The round leaves with the next heartbeats.',
    sentence: {
      file: 'labs/6-timing/README.md',
      text: 'In a network without faults, a read is answered within 3 intervals.',
    },
    survivors: {
      'Reads.beginRound': [
        ['left out', 'for (const follower of servers)'],
        ['self for follower', 'if (follower !== self) this.server.sendHeartbeat(follower);'],
        ['follower for self', 'if (follower !== self) this.server.sendHeartbeat(follower);'],
      ],
    },
  },
  {
    file: 'reads.ts', reason: 'no difference',
    because: 'Where no read is being confirmed, none waits for the next round.',
    survivors: {
      'Reads.concludeRound': [
        ['left out', 'if (this.confirming.length === 0) return;'],
      ],
    },
  },
  {
    file: 'reads.ts', reason: 'no difference',
    because: 'Where no read is allowed, none is taken from the list.',
    survivors: {
      'Reads.entriesApplied': [
        ['left out', 'if (allowed.length === 0) return;'],
      ],
    },
  },
  {
    file: 'reads.ts', reason: 'allowed',
    because: 'Each round is followed by one that nobody waits for.',
    sentence: {
      file: 'labs/6-timing/README.md',
      text: 'On average, it sends each follower at most five requests in four intervals.',
    },
    survivors: {
      'Reads.concludeRound': [
        ['always true', 'if (this.queued.length > 0) this.beginRound();'],
        ['> to >=', 'if (this.queued.length > 0) this.beginRound();'],
      ],
    },
  },
  {
    file: 'timing.ts', reason: 'guarded',
    because: 'A leader that is told to stand does nothing.',
    guard: {
      file: 'harness/raft/given/given-server.ts',
      text: 'startElection(): void { const {state} = this; if (state.role === \'leader\') return;',
    },
    survivors: {
      'Timing.leadershipBegan': [
        ['left out', 'clearTimeout(this.electionTimer);'],
      ],
    },
  },
  {
    file: 'timing.ts', reason: 'guarded',
    because: 'The last heartbeats ended when the server ceased to lead.',
    guard: {
      file: 'reference/timing.ts',
      text: 'leadershipEnded(): void { clearInterval(this.heartbeatTimer);',
    },
    survivors: {
      'Timing.leadershipBegan': [
        ['left out', 'clearInterval(this.heartbeatTimer);'],
      ],
    },
  },
  {
    file: 'timing.ts', reason: 'guarded',
    because: 'A leader has sent something to each follower before one answers.',
    guard: {
      file: 'reference/timing.ts',
      text: 'this.conversations.set(follower, {sentFrom, sentAtMs: Date.now()});',
    },
    survivors: {
      'Timing.resultsReceived': [
        ['left out', 'if (conversation === undefined) return;'],
      ],
    },
  },
  {
    file: 'timing.ts', reason: 'no difference',
    because: 'A request of time 0 has had its time, as an answered one has.',
    survivors: {
      'Timing.resultsReceived': [
        ['sentAtMs for sentFrom', 'conversation.sentFrom = 0;'],
      ],
    },
  },
  {
    file: 'timing.ts', reason: 'guarded',
    because: 'The two terms are equal.',
    guard: {
      file: 'reference/timing.ts',
      text: 'if (role !== \'candidate\' || currentTerm !== term) return;',
    },
    survivors: {
      'Timing.askAgain': [
        ['currentTerm for term', 'this.askAgain(term);'],
      ],
    },
  },
  {
    file: 'reads.ts', reason: 'guarded',
    because: 'A server that has yet to apply what is committed is not read.',
    guard: {
      file: 'harness/raft/given/classes.ts',
      text: 'if (allowed === true && this.server.isBehind)',
    },
    survivors: {
      'Reads.read': [
        [
          'only this.firstIndexOfTerm',
          'const index = Math.max(state.commitIndex, this.firstIndexOf…',
        ],
        [
          'lastApplied for commitIndex',
          'const index = Math.max(state.commitIndex, this.firstIndexOf…',
        ],
      ],
    },
  },
];
