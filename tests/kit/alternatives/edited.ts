/**
 * Alternatives that differ from the reference in a few places: only these places are kept.
 *
 * Alternatives with more of their own are folders of whole files.
 * Read next: all-alternatives.ts.
 */
import type {Edit} from '../mutants/edited-text';

export interface EditedAlternative {
  /** The place where its other files would be, which names it and its lab. */
  readonly folder: string;
  /** The ways in which it differs. */
  readonly design: string;
  /** Changes by file of the reference. */
  readonly edits: Readonly<Record<string, readonly Edit[]>>;
}

export const EDITED: readonly EditedAlternative[] = [
  {
    folder: '3-replication/ignores-stale',
    design: 'It ignores requests of an earlier term (§5.1), and its hints name no term (§5.3). ' +
      'The sender of an ignored request tries again and learns later.',
    edits: {
      'replication.ts': [
        [`  observeTerm(server, term);
  if (term < state.currentTerm) return {term: state.currentTerm, success: false, prevLogIndex};

  // A candidate of the same term has lost (§5.2).
  if (state.role !== 'follower') becomeFollower(server, term);
`, `  if (term < state.currentTerm) return undefined;
  // This changes nothing on a follower of the same term.
  becomeFollower(server, term);
`],
        [`  const conflictTerm = state.log.termAt(prevLogIndex);
  if (conflictTerm === undefined) {
    return {term, success: false, prevLogIndex, conflictIndex: state.log.lastIndex + 1};
`, `  const {log} = state;
  if (prevLogIndex > log.lastIndex) {
    return {term, success: false, prevLogIndex, conflictIndex: log.lastIndex + 1};
`],
        [`  while (state.log.termAt(conflictIndex - 1) === conflictTerm) conflictIndex--;
  return {term, success: false, prevLogIndex, conflictTerm, conflictIndex};
`, `  while (log.termAt(conflictIndex - 1) === log.termAt(prevLogIndex)) conflictIndex--;
  return {term, success: false, prevLogIndex, conflictIndex};
`],
        [`  const {prevLogIndex, conflictTerm, conflictIndex = prevLogIndex} = results;
  if (prevLogIndex !== nextIndex - 1) return;

  // Ends at the last entry of conflictTerm here, or just below conflictIndex if there is none.
  let last = prevLogIndex - 1;
  while (last >= conflictIndex && state.log.termAt(last) !== conflictTerm) last--;
  state.nextIndex[from] = Math.max(last, matchIndex) + 1;
`, `  if (results.prevLogIndex !== nextIndex - 1) return;
  const {prevLogIndex, conflictIndex = prevLogIndex} = results;
  state.nextIndex[from] = Math.max(Math.min(conflictIndex, prevLogIndex), matchIndex + 1);
`],
      ],
    },
  },
  {
    folder: '3-replication/no-hint',
    design: 'Its refusals carry no hint, since the hint is an optimization (§5.3). Late refusals ' +
      'are not told from fresh ones: nextIndex moves back only, and never behind matchIndex + 1.',
    edits: {
      'replication.ts': [
        [`  const conflictTerm = state.log.termAt(prevLogIndex);
  if (conflictTerm === undefined) {
    return {term, success: false, prevLogIndex, conflictIndex: state.log.lastIndex + 1};
  }
  let conflictIndex = prevLogIndex;
  while (state.log.termAt(conflictIndex - 1) === conflictTerm) conflictIndex--;
  return {term, success: false, prevLogIndex, conflictTerm, conflictIndex};
`, '  return {term, success: false, prevLogIndex};\n'],
        [`  const {prevLogIndex, conflictTerm, conflictIndex = prevLogIndex} = results;
  if (prevLogIndex !== nextIndex - 1) return;

  // Ends at the last entry of conflictTerm here, or just below conflictIndex if there is none.
  let last = prevLogIndex - 1;
  while (last >= conflictIndex && state.log.termAt(last) !== conflictTerm) last--;
  state.nextIndex[from] = Math.max(last, matchIndex) + 1;
`, `  const {prevLogIndex, conflictIndex = prevLogIndex} = results;
  // A late refusal may still move nextIndex, but only back, and not behind what has matched.
  const back = Math.max(1, Math.min(nextIndex, prevLogIndex, conflictIndex));
  state.nextIndex[from] = Math.max(back, matchIndex + 1);
`],
      ],
    },
  },
  {
    folder: '6-timing/hears-its-leader',
    design: 'A server that hears a leader votes for nobody else, and learns no term from a ' +
      'candidate (§6, end). A server that was cut off for a while disturbs nobody when it comes ' +
      'back.',
    edits: {
      'election.ts': [
        ['import {initializeLeader', 'import {hearsLeader, initializeLeader'],
        ['  const {term, candidateId, lastLogIndex, lastLogTerm} = request;\n',
          `  const {term, candidateId, lastLogIndex, lastLogTerm} = request;
  if (hearsLeader(server)) return {term: state.currentTerm, voteGranted: false};
`],
      ],
      'replication.ts': [
        ['import {becomeFollower, observeTerm} from \'#solution/terms\';\n',
          `import {becomeFollower, observeTerm} from '#solution/terms';

const heardMs = new WeakMap<RaftServer, number>();

/** Whether a leader was heard so lately that nobody who hears it would stand for election. */
export function hearsLeader(server: RaftServer): boolean {
  const atMs = heardMs.get(server);
  return atMs !== undefined && Date.now() - atMs < server.settings.electionTimeoutMs;
}
`],
        ['  state.leaderId = request.leaderId;\n', `  state.leaderId = request.leaderId;
  heardMs.set(server, Date.now());
`],
      ],
    },
  },
  {
    folder: '7-kv/b-goes-on-at-once',
    design: 'An eager leader takes a snapshot that has left for one that has arrived, and sends ' +
      'the entries behind it at once. If the snapshot was lost, the consistency check says so.',
    edits: {
      'compaction.ts': [
        [`    return undefined;
  }
`, `    return undefined;
  }
  nextIndex[follower] = snapshot.lastIncludedIndex + 1;
`],
      ],
    },
  },
  {
    folder: '7-kv/b-keeps-the-last',
    design: 'Its log keeps the last entry that the snapshot covers: a follower that lacks only ' +
      'this one needs no snapshot. The disk remembers where both begin.',
    edits: {
      'compaction.ts': [
        ['state.log.lastIncludedIndex', '(state.snapshot?.lastIncludedIndex ?? 0)'],
        ['  state.log.discardThrough(index', '  keepFrom(server, index'],
        [`  const {currentTerm, snapshot, nextIndex} = server.state;
  if (snapshot === null || (nextIndex[follower] ?? 0) > snapshot.lastIncludedIndex) {
`, `  const {currentTerm, snapshot, nextIndex, log} = server.state;
  if (snapshot === null || (nextIndex[follower] ?? 0) > log.lastIncludedIndex) {
`],
        ['   state.log.discardThrough(lastIncludedIndex', '   keepFrom(server, lastIncludedIndex'],
        [`  state.nextIndex[from] = Math.max(state.nextIndex[from] ?? 1, lastIncludedIndex + 1);
}
`, `  state.nextIndex[from] = Math.max(state.nextIndex[from] ?? 1, lastIncludedIndex + 1);
}

function keepFrom({state: {log}}: RaftServer, index: number): void {
  if (index - 1 > log.lastIncludedIndex) log.discardThrough(index - 1);
}
`],
      ],
    },
  },
  {
    folder: '7-kv/c-saves-later',
    design: 'Its service hands a snapshot over 20 ms after it took it, like one that writes or ' +
      'compresses it elsewhere.',
    edits: {
      'kv-server.ts': [
        ['import {KvStore} from \'#solution/kv-store\';\n',
          `import {KvStore} from '#solution/kv-store';

const LATER_MS = 20;
`],
        ['this.raft.takeSnapshot(index, data',
          'setTimeout(() => this.raft.takeSnapshot(index, data), LATER_MS'],
      ],
    },
  },
  {
    folder: '7-kv/d-exact-timer',
    design: 'Its alarm is set for a fraction of a millisecond, or for less than nothing. Timers ' +
      'that ring too early are set again.',
    edits: {
      'driver.ts': [
        ['Math.max(0, Math.ceil(atMs - this.parts.now())', 'atMs - this.parts.now('],
      ],
    },
  },
  {
    folder: '9-paxos/counts-up',
    design: 'It counts rounds, keeps only the best proposal that it is told of, and repeats its ' +
      'messages.',
    edits: {
      'paxos/paxos.ts': [
        ['  learned: string | null;\n', `  learned: string | null;
  round: number;
  best: Proposal | null;
`],
        ['    learned: null,\n', `    learned: null,
    round: 0, best: null,
`],
        [`  const latest = Math.max(state.ballot, state.promised, state.refusedFor);
  let ballot = servers.indexOf(id) + 1;
  while (ballot <= latest) ballot += servers.length;
  Object.assign(state, {ballot, promises: {}, value: null, accepts: {}});
  return {type: 'Prepare', ballot};
`, `  const known = Math.max(state.promised, state.refusedFor);
  state.round = Math.max(state.round, Math.ceil(known / servers.length)) + 1;
  state.ballot = (state.round - 1) * servers.length + servers.indexOf(id) + 1;
  Object.assign(state, {promises: {}, best: null, value: null, accepts: {}});
  return {type: 'Prepare', ballot: state.ballot};
`],
        [`  if (ballot !== state.ballot || state.value !== null) return undefined;
  state.promises[from] = accepted;
  const promises = Object.values(state.promises);
  if (!isMajority(promises.length, servers)) return undefined;
  const latest = promises.reduce((a, b) => (a?.ballot ?? 0) < (b?.ballot ?? 0) ? b : a);
  state.value = latest?.value ?? state.wanted;
  return state.value === null ? undefined : {type: 'Accept', ballot, value: state.value};
`, `  if (ballot !== state.ballot) return undefined;
  if (state.value === null) {
    state.promises[from] = null;
    if ((accepted?.ballot ?? 0) > (state.best?.ballot ?? 0)) state.best = accepted;
    if (!isMajority(Object.keys(state.promises).length, servers)) return undefined;
    state.value = state.best?.value ?? state.wanted;
  }
  // A late participant is asked, too, and so is everybody else once more.
  return {type: 'Accept', ballot, value: state.value ?? ''};
`],
        ['null || state.learned !== null', 'null'],
        [`  if (!isMajority(Object.keys(state.accepts).length, servers)) return undefined;
  return {type: 'Learn', value: state.value};
`, `  return isMajority(Object.keys(state.accepts).length, servers)
    ? {type: 'Learn', value: state.value} : undefined;
`],
        [`  const longestMs = Math.min(60_000, 50 * 2 ** attempt);
  return longestMs / 2 + Math.random() * longestMs / 2;
`, '  return 20 * 1.6 ** Math.min(attempt, 16);\n'],
      ],
    },
  },
  {
    folder: '9-paxos/field-by-field',
    design: 'It writes each field by itself, refuses a Prepare that comes twice, and waits ' +
      'without chance.',
    edits: {
      'paxos/paxos.ts': [
        [`  let ballot = servers.indexOf(id) + 1;
  while (ballot <= latest) ballot += servers.length;
  Object.assign(state, {ballot, promises: {}, value: null, accepts: {}});
  return {type: 'Prepare', ballot};
`, `  const rounds = Math.floor(latest / servers.length) + 1;
  state.ballot = rounds * servers.length + servers.indexOf(id) + 1;
  state.promises = {};
  state.value = null;
  state.accepts = {};
  return {type: 'Prepare', ballot: state.ballot};
`],
        [`  const {state} = server;
  if (ballot < state.promised) return {type: 'Refused', ballot, promised: state.promised};
  promise(server, ballot);
`, `  const {state, disk} = server;
  if (ballot <= state.promised) return {type: 'Refused', ballot, promised: state.promised};
  state.promised = ballot;
  disk.append({promised: ballot});
  disk.sync();
`],
        [`): Accepted | Refused {
  const {state} = server;
`, `): Accepted | Refused {
  const {state, disk} = server;
`],
        ['if (state.accepted?.ballot !== ballot) {', 'state.promised = ballot;'],
        [`    promise(server, ballot);
  }
`, `  disk.append({promised: ballot});
  disk.append({accepted: state.accepted});
  disk.sync();
`],
        ['Object.assign(server.state, records.at(-1)',
          'for (const record of records) Object.assign(server.state, record'],
        [`  const longestMs = Math.min(60_000, 50 * 2 ** attempt);
  return longestMs / 2 + Math.random() * longestMs / 2;
}

/** The acceptor takes part in no ballot before this one, whatever happens. */
function promise({state, disk}: PaxosServer, ballot: Ballot): void {
  state.promised = ballot;
  disk.append({promised: ballot, accepted: state.accepted});
  disk.sync();
`, '  return Math.min(100 * attempt, 60_000);\n'],
      ],
    },
  },
  {
    folder: '9-paxos/forgets-promises',
    design: 'After a refusal it collects promises anew, as if the earlier ones had been lost. ' +
      'Any majority of promises is enough to pick a value.',
    edits: {
      'paxos/paxos.ts': [
        ['  server.state.refusedFor =',
          '  server.state.promises = {};\n  server.state.refusedFor ='],
      ],
    },
  },
  {
    folder: '9-paxos/whole-records',
    design: 'Each record holds the whole state, the proposer\'s part too. After a crash the ' +
      'proposer knows its last ballot, and takes no part in it again.',
    edits: {
      'paxos/paxos.ts': [
        [`  const {state} = server;
  if (ballot < state.promised) return {type: 'Refused', ballot, promised: state.promised};
  promise(server, ballot);
`, `  const {state, disk} = server;
  if (ballot < state.promised) return {type: 'Refused', ballot, promised: state.promised};
  state.promised = ballot;
  disk.append(state);
  disk.sync();
`],
        [`): Accepted | Refused {
  const {state} = server;
`, `): Accepted | Refused {
  const {state, disk} = server;
`],
        ['if (state.accepted?.ballot !== ballot) {', 'state.promised = ballot;'],
        [`    promise(server, ballot);
  }
`, `  disk.append(state);
  disk.sync();
`],
        ['Object.assign(server.state, records.at(-1));\n',
          `const {promised = 0, accepted = null, ballot = 0, learned = null} = records.at(-1) ?? {};
  Object.assign(server.state, {promised, accepted, learned, refusedFor: ballot});
`],
        [`  const longestMs = Math.min(60_000, 50 * 2 ** attempt);
  return longestMs / 2 + Math.random() * longestMs / 2;
}

/** The acceptor takes part in no ballot before this one, whatever happens. */
function promise({state, disk}: PaxosServer, ballot: Ballot): void {
  state.promised = ballot;
  disk.append({promised: ballot, accepted: state.accepted});
  disk.sync();
`, '  return 1 + Math.random() * Math.min(200 * attempt ** 2, 50_000);\n'],
      ],
    },
  },
];
