/**
 * Mistakes that a direct test of labs 0 to 5 or 8 to 10 must catch, with the words of its failure.
 *
 * Most of them break a rule of an earlier step on a branch that a later step adds. They are not
 * among the mutants, because those must lose points, and some of these keep them all.
 * Those that harm data must meet the safety cap, which `mutants --points` checks.
 * Read next: tests/kit/feedback/progress/direct-mistakes.long.spec.ts.
 */
import type {Protection} from '../../../../harness/world/lab-failure';
import type {Edit} from '../edited-text';

export interface DirectMistake {
  readonly mistake: string;
  /** The worst that the code can do, as for a mutant. The labels are model-labelled. */
  readonly harms: Protection;
  readonly lab: number;
  /** The direct test that catches it. */
  readonly test: string;
  /** A file of the reference. */
  readonly file: string;
  readonly edits: readonly Edit[];
  /** A part of the failure's first sentence. */
  readonly says: string;
  /** A part of the failure's reason. Without it, the failure must give no reason. */
  readonly why?: string;
}

const CROSSING = {lab: 0, file: 'states/traffic-light.ts'};
const LOG = {lab: 1, file: 'log.ts'};
const NETWORK = {lab: 2, file: 'network.ts'};
const TERMS = {lab: 3, file: 'terms.ts'};
const REPLICATION = {lab: 3, file: 'replication.ts'};
const COMMIT = {lab: 4, file: 'commit.ts'};
const ELECTION = {lab: 5, file: 'election.ts'};
const SNAPSHOTS = {lab: 8, file: 'global-snapshots/snapshots.ts'};
const PAXOS = {lab: 9, file: 'paxos/paxos.ts'};
const COORDINATOR = {lab: 10, file: 'mapreduce/coordinator.ts'};

const SENDS_DUPLICATE = '\'duplicated\', packet);\n      this.dispatch(packet);';
const IGNORES_STALE =
  'if (state.role !== \'leader\' || results.term !== state.currentTerm) return;';
const IGNORES_LATE = 'if (prevLogIndex !== nextIndex - 1) return;';
const FINDS_CONFLICT = 'let conflictIndex = prevLogIndex;';

function duplicateBy(code: string): Edit {
  return [SENDS_DUPLICATE, `'duplicated', packet);\n${code}`];
}

export const DIRECT_MISTAKES: readonly DirectMistake[] = [
  {
    ...CROSSING, test: 'direct-ticks-repeat', mistake: 'repeats too late for the graded test',
    harms: 'nothing',
    edits: [
      ['{ticks: 0, isPressed: false};\n  if', '{...memory, ticks: 0, isPressed: false};\n  if'],
      [
        'const {ew, ns, memory} = state;',
        'const {ew, ns} = state;\n' +
        '  const clock = ((Reflect.get(state.memory, \'clock\') ?? 0) + 1) % 1000;\n' +
        '  const memory = {...state.memory, clock};',
      ],
    ],
    says: 'one that it had before', why: 'A field that only grows',
  },
  {
    ...LOG, test: 'direct-checks-first', mistake: 'skips the check if it would replace entries',
    harms: 'data',
    edits: [[
      'this.termAt(prevLogIndex) !== prevLogTerm) {',
      'this.termAt(prevLogIndex) !== prevLogTerm && prevLogIndex >= this.lastIndex) {',
    ]],
    says: 'the result is true — it must be false', why: 'So the log refuses',
  },
  {
    ...NETWORK, test: 'direct-faults-restart', mistake: 'holds messages back for the old endpoint',
    harms: 'progress',
    edits: [
      ['to, text};', 'to, text, ...{end: this.endpoints.get(to)}};'],
      [
        'endpoint = this.endpoints.get(packet.to);',
        'endpoint = this.reordering.reorderProbability === 1 ? Reflect.get(packet, \'end\')\n' +
        '  : this.endpoints.get(packet.to);',
      ],
    ],
    says: 'the number of arrivals is 0 — it must be 1', why: 'A restart does not lose',
  },
  {
    ...NETWORK, test: 'direct-faults-copies', mistake: 'copies a duplicate only when it arrives',
    harms: 'data',
    edits: [
      duplicateBy('this.dispatch({...packet, get text() { return JSON.stringify(message); }});'),
    ],
    says: 'the list of messages is', why: 'as it was when it was sent',
  },
  {
    ...NETWORK, test: 'direct-faults-cuts', mistake: 'sends a duplicate over a link that is cut',
    harms: 'progress',
    edits: [duplicateBy('this.options.schedule(this.drawDelayMs(), () => this.deliver(packet));')],
    says: 'the list of arrivals is', why: 'cut when the message was sent',
  },
  {
    ...NETWORK, test: 'direct-faults-cuts', mistake: 'never duplicates a message',
    harms: 'progress',
    edits: [duplicateBy('')],
    says: 'The test stopped in its set-up',
  },
  {
    ...TERMS, test: 'direct-leaves-timer', mistake: 'resets the timer in every later term',
    harms: 'progress',
    edits: [['state.votedFor = null;', 'state.votedFor = null; server.resetElectionTimer();']],
    says: 'the election timer is reset', why: 'a candidate that cannot win',
  },
  {
    ...TERMS, test: 'direct-later-term', mistake: 'keeps the leader of the old term',
    harms: 'nothing',
    edits: [['state.leaderId = null;', '']],
    says: 'leaderId is \'S2\' — it must be null', why: 'The old leader led the old term',
  },
  {
    ...REPLICATION, test: 'direct-short-repair', mistake: 'sends its whole log after a refusal',
    harms: 'nothing',
    edits: [
      ['const conflictTerm = state.log.termAt(prevLogIndex);', 'const conflictTerm = undefined;'],
      [', conflictIndex: state.log.lastIndex + 1};', '};'],
      [IGNORES_LATE, `${IGNORES_LATE}\nif (results.conflictIndex === undefined) {
        state.nextIndex[from] = matchIndex + 1;
        return;
      }`],
    ],
    says: 'nextIndex.S2 is 1 — it must be at least 400', why: 'S2 lacks only three',
  },
  {
    ...REPLICATION, test: 'direct-true-hints', mistake: 'names another index as the refused one',
    harms: 'progress',
    edits: [['prevLogIndex, conflictTerm, conflictIndex};', 'prevLogIndex: 0, conflictTerm};']],
    says: 'result.prevLogIndex is 0', why: 'which request was refused',
  },
  {
    ...REPLICATION, test: 'direct-hints-keep-terms', mistake: 'forgets its leader at a conflict',
    harms: 'nothing',
    edits: [[FINDS_CONFLICT, `${FINDS_CONFLICT} state.leaderId = null;`]],
    says: 'leaderId is null — it must be \'S2\'', why: 'even if its entries do not fit',
  },
  {
    ...REPLICATION, test: 'direct-late-hints', mistake: 'believes a conflictTerm after a success',
    harms: 'nothing',
    edits: [[
      'Math.max(last, matchIndex) + 1',
      '(conflictTerm === undefined ? Math.max(last, matchIndex) : last) + 1',
    ]],
    says: 'nextIndex.S2 is 7 — it must be 11', why: 'never goes below matchIndex + 1',
  },
  {
    ...REPLICATION, test: 'direct-stale-hints', mistake: 'believes a conflictTerm of any term',
    harms: 'nothing',
    edits: [[IGNORES_STALE, `if (!('conflictTerm' in results)) { ${IGNORES_STALE} }`]],
    says: 'nextIndex.S2 is 2 — it must be 4', why: 'from an earlier term',
  },
  {
    ...COMMIT, test: 'direct-still-counts', mistake: 'counts half in a log with earlier terms',
    harms: 'data',
    edits: [[
      'Math.floor(servers.length / 2)',
      'Math.floor((servers.length - (state.log.termAt(1) === state.currentTerm ? 0 : 1)) / 2)',
    ]],
    says: 'commitIndex is 3 — it must be 2', why: 'exactly half is not enough',
  },
  {
    ...COMMIT, test: 'direct-majority', mistake: 'changes the matchIndex of a follower',
    harms: 'progress',
    edits: [['  replicated.sort(', '  state.matchIndex[\'S2\'] = 0;\n  replicated.sort(']],
    says: 'matchIndex.S2 is 0 — it must be 2',
  },
  {
    ...ELECTION, test: 'direct-votes-once', mistake: 'votes for a second candidate',
    harms: 'data',
    edits: [['state.votedFor === null || state.votedFor === candidateId', 'true']],
    says: 'votedFor is \'S2\' — it must be \'S3\'', why: 'If it voted twice',
  },
  {
    ...REPLICATION, test: 'direct-stale-request', mistake: 'lets an old leader delay a candidate',
    harms: 'progress',
    edits: [[
      '  observeTerm(server, term);',
      '  observeTerm(server, term);\n' +
      '  if (state.role === \'candidate\') server.resetElectionTimer();',
    ]],
    says: 'the election timer is reset', why: 'does not show that a leader is alive',
  },
  {
    ...ELECTION, test: 'direct-asks', mistake: 'resets its timer whenever it asks for a vote',
    harms: 'progress',
    edits: [['has(voter)) return undefined;', 'has(voter)) return;\nserver.resetElectionTimer();']],
    says: 'the election timer is reset', why: 'a split vote never ends',
  },
  {
    ...ELECTION, test: 'direct-ignores-votes', mistake: 'resets its timer at each refusal',
    harms: 'progress',
    edits: [[
      '(!results.voteGranted) return', '(!results.voteGranted) return server.resetElectionTimer()',
    ]],
    says: 'the election timer is reset', why: 'a split vote never ends',
  },
  {
    ...ELECTION, test: 'direct-votes-once', mistake: 'lets a rival delay a candidate',
    harms: 'progress',
    edits: [[
      'const isFree =',
      'if (state.role === \'candidate\') server.resetElectionTimer();\nconst isFree =',
    ]],
    says: 'the election timer is reset', why: 'Only a vote that is granted',
  },
  {
    ...ELECTION, test: 'direct-ignores-votes', mistake: 'lets a follower win with late votes',
    harms: 'nothing',
    edits: [['state.role !== \'candidate\' ||', 'state.role === \'leader\' ||']],
    says: 'role is \'leader\' — it must be \'follower\'', why: 'no candidate any more',
  },
  {
    ...ELECTION, test: 'direct-counts', mistake: 'does not record a vote in votesGranted',
    harms: 'progress',
    edits: [['state.votesGranted.add(from);', '']],
    says: 'votesGranted is [\'S1\']', why: 'it never times out',
  },
  {
    ...ELECTION, test: 'direct-ignores-votes', mistake: 'needs every vote',
    harms: 'progress',
    edits: [['> server.servers.length / 2', '=== server.servers.length']],
    says: 'The test stopped in its set-up',
  },
  {
    ...ELECTION, test: 'direct-alone', mistake: 'wins alone only with an empty log',
    harms: 'progress',
    edits: [['servers.length === 1', 'servers.length === 1 && state.log.lastIndex === 0']],
    says: 'role is \'candidate\' — it must be \'leader\'', why: 'Its own vote is a majority',
  },
  {
    ...SNAPSHOTS, test: 'direct-own-links', mistake: 'stops at a snapshot that has the marker',
    harms: 'data',
    edits: [['?.push(count);', '?.push(count);\n    else break;']],
    says: 'underWay.S2 in part B is []', why: 'before its marker',
  },
  {
    ...SNAPSHOTS, test: 'direct-nothing-twice', mistake: 'finishes only its first snapshot at once',
    harms: 'progress',
    edits: [[
      '  record(server, snapshot);\n  finishIfComplete(server, snapshot);',
      '  record(server, snapshot);\n' +
      '  if (!Reflect.has(server.memory, \'hasRun\')) finishIfComplete(server, snapshot);\n' +
      '  Reflect.set(server.memory, \'hasRun\', true);',
    ]],
    says: 'calls of finish for B is 0', why: 'No marker can arrive',
  },
  {
    ...PAXOS, test: 'direct-restores-after-late', mistake: 'saves a ballot that it refuses',
    harms: 'data',
    edits: [[
      'Promised | Refused {\n  const {state} = server;',
      'Promised | Refused {\n  const {state} = server;\n' +
      '  server.disk.append({promised: ballot, accepted: state.accepted});\n  server.disk.sync();',
    ]],
    says: 'the answer.type is \'Accepted\'', why: 'must not save an earlier promise',
  },
  {
    ...PAXOS, test: 'direct-restores-twice', mistake: 'loses its proposal in the second crash',
    harms: 'data',
    edits: [
      ['records.at(-1));', 'records.at(-1), {wasRestored: true});'],
      [
        'ballot, accepted: state.accepted});',
        'ballot, accepted: \'wasRestored\' in state ? null : state.accepted});',
      ],
    ],
    says: 'the answer.accepted is null', why: 'must survive every crash',
  },
  {
    ...PAXOS, test: 'direct-restores-twice', mistake: 'loses its proposal in the first crash',
    harms: 'data',
    edits: [['ballot, accepted: state.accepted});', 'ballot});']],
    says: 'The test stopped in its set-up',
  },
  {
    ...PAXOS, test: 'direct-majority-promises', mistake: 'gives a ballot a second value',
    harms: 'data',
    edits: [['ballot !== state.ballot || state.value !== null', 'ballot !== state.ballot']],
    says: 'the result is', why: 'A ballot has one value',
  },
  {
    ...PAXOS, test: 'direct-above-refusal', mistake: 'notes only the first refusal of all',
    harms: 'progress',
    edits: [['= Math.max(server.state.refusedFor, promised)', '||= promised']],
    says: 'it must be higher than 1001', why: 'or it is refused again',
  },
  {
    ...COORDINATOR, test: 'direct-late-reduce', mistake: 'finishes again for a late output',
    harms: 'nothing',
    edits: [['(!isDone(coordinator, done))', '(kind !== \'map\' || !isDone(coordinator, done))']],
    says: 'calls of finish is 2 — it must be 1', why: 'exactly once',
  },
  {
    ...COORDINATOR, test: 'direct-late-order', mistake: 'adds the pairs of a late result again',
    harms: 'data',
    edits: [[
      '  if (!isDone(coordinator, done)) {',
      '  if (done.kind === \'map\' && isDone(coordinator, done)) {\n' +
      '    memory.partitions.push(done.partitions);\n  }\n  if (!isDone(coordinator, done)) {',
    ]],
    says: 'task.pairs is', why: 'each split once',
  },
  {
    ...LOG, test: 'direct-long-tail',
    mistake: 'compares only 1000 entries of a request',
    harms: 'data',
    edits: [[
      'while (offset < entries.length',
      'while (offset < 1000 && offset < entries.length',
    ]],
    says: 'lastIndex is 1022', why: 'every old entry stays',
  },
  {
    ...NETWORK, test: 'direct-every-message',
    mistake: 'lets only 10000 messages wait',
    harms: 'progress',
    edits: [[
      'endpoint.arrived.push(packet);',
      'if (endpoint.arrived.length < 10_000) endpoint.arrived.push(packet);',
    ]],
    says: 'arrivals is 10000', why: 'however many',
  },
  {
    ...REPLICATION, test: 'direct-request',
    mistake: 'sends only 100 entries at once',
    harms: 'nothing',
    edits: [[
      'log.entriesFrom(firstIndex)',
      'log.entriesFrom(firstIndex).slice(0, 100)',
    ]],
    says: 'result.entries', why: 'carries them all',
  },
  {
    ...COMMIT, test: 'direct-learns',
    mistake: 'learns of only 1000 commits at once',
    harms: 'nothing',
    edits: [[
      'Math.min(leaderCommit, lastNewIndex)',
      'Math.min(leaderCommit, lastNewIndex, state.commitIndex + 1000)',
    ]],
    says: 'commitIndex is 1000', why: 'that much is committed',
  },
];
