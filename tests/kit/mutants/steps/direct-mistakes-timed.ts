/**
 * Mistakes that a direct test of lab 6 or 7 must catch, with the words of its failure.
 *
 * Read next: direct-mistakes-reads.ts, for reads; direct-mistakes.ts, for the other labs.
 */
import type {DirectMistake} from './direct-mistakes';

const TIMING = {lab: 6, file: 'timing.ts'};
const SNAPSHOT_LOG = {lab: 7, file: 'log.ts'};
const REPLICATION = {lab: 7, file: 'replication.ts'};
const COMPACTION = {lab: 7, file: 'compaction.ts'};
const SNAPSHOT_COMMIT = {lab: 7, file: 'commit.ts'};
const SNAPSHOT_TIMING = {lab: 7, file: 'timing.ts'};
const PERSISTENCE = {lab: 7, file: 'persistence.ts'};
const KV_STORE = {lab: 7, file: 'kv-store.ts'};
const KV_SERVER = {lab: 7, file: 'kv-server.ts'};
const TRANSPORT = {lab: 7, file: 'transport.ts'};
const DRIVER = {lab: 7, file: 'driver.ts'};
const KV_CLIENT = {lab: 7, file: 'kv-client.ts'};

const CHECKS_TERM = '  observeTerm(server, term);\n';

const KEEPS_QUEUE = [
  ['export function takeCommitted(', 'const queue = [];\nexport function takeCommitted('],
  ['  const entry = index <= state.commitIndex ? state.log.entryAt(index) : undefined;', `
  if (queue.length === 0) {
    queue.push(...state.log.entriesFrom(index).slice(0, state.commitIndex - state.lastApplied));
  }
  const entry = queue.shift();`],
] as const;

export const TIMED_MISTAKES: readonly DirectMistake[] = [
  {
    ...TIMING, test: 'direct-busy-heartbeats',
    mistake: 'starts its wait for lost entries again with each answer to a heartbeat',
    harms: 'progress',
    edits: [['const hasMore =', 'conversation.sentAtMs = Date.now();\n    const hasMore =']],
    says: 'the entry \'x\' is not sent again', why: 'may be lost',
  },
  {
    ...TIMING, test: 'direct-asks-again',
    mistake: 'asks for votes again with every interval',
    harms: 'nothing',
    edits: [
      ['}, this.server.settings.rpcTimeoutMs);',
        '}, this.server.settings.heartbeatIntervalMs);'],
    ],
    says: 'the number of requests to S2 is', why: 'still be on its way',
  },
  {
    ...TIMING, test: 'direct-heartbeats',
    mistake: 'sends a heartbeat every 10 ms',
    harms: 'nothing',
    edits: [
      ['this.server.settings.heartbeatIntervalMs)', '10)'],
    ],
    says: 'requests to S2 in 12 intervals', why: 'More only load the network',
  },
  {
    ...TIMING, test: 'direct-sends-waiting',
    mistake: 'sends no new entries, so that nothing can be answered',
    harms: 'nothing',
    edits: [
      ['if (!this.isWaitingFor(follower)) this.sendTo(follower);', 'void follower;'],
    ],
    says: 'The test stopped in its set-up',
  },
  {
    ...REPLICATION, test: 'direct-covered-earlier-term',
    mistake: 'accepts a request that begins inside its snapshot, even from an earlier term',
    harms: 'data',
    edits: [['if (term < state.currentTerm) return', `
if (term < state.currentTerm && prevLogIndex < state.log.lastIncludedIndex) {
    return {term: state.currentTerm, success: true, matchIndex: prevLogIndex + entries.length};
  }
  if (term < state.currentTerm) return`]],
    says: 'success: true, matchIndex: 7', why: 'confirms nothing',
  },
  {
    ...REPLICATION, test: 'direct-hints-after-snapshot',
    mistake: 'takes a position in its array for the first index of conflictTerm',
    harms: 'nothing',
    edits: [['  return {term, success: false, prevLogIndex, conflictTerm, conflictIndex};', `
  const stored = state.log.entriesFrom(state.log.lastIncludedIndex + 1);
  conflictIndex = stored.findIndex(entry => entry.term === conflictTerm) + 1;
  return {term, success: false, prevLogIndex, conflictTerm, conflictIndex};`]],
    says: 'result.conflictIndex is 1', why: 'lastIncludedIndex or the next index',
  },
  {
    ...REPLICATION, test: 'direct-hints-after-snapshot',
    mistake: 'counts only the entries after its snapshot when its log is too short',
    harms: 'nothing',
    edits: [['conflictIndex: state.log.lastIndex + 1',
      'conflictIndex: state.log.lastIndex - state.log.lastIncludedIndex + 1']],
    says: 'result.conflictIndex is 3', why: 'lastIndex + 1',
  },
  {
    ...REPLICATION, test: 'direct-covered-follows',
    mistake: 'answers a heartbeat inside its snapshot before it looks at the term',
    harms: 'progress',
    edits: [[CHECKS_TERM, `
  const {lastIncludedIndex} = state.log;
  if (term >= state.currentTerm && prevLogIndex < lastIncludedIndex && entries.length === 0) {
    return {term: state.currentTerm, success: true, matchIndex: lastIncludedIndex};
  }
${CHECKS_TERM}`]],
    says: 'the election timer is left alone', why: 'it is alive',
  },
  {
    ...SNAPSHOT_LOG, test: 'direct-log-last-index',
    mistake: 'takes the length of its array for lastIndex',
    harms: 'data',
    edits: [['return this.lastIncludedIndex + this.entries.length', 'return this.entries.length']],
    says: 'the result is 2', why: 'lastIndex must still count them',
  },
  {
    ...SNAPSHOT_LOG, test: 'direct-log-term-at',
    mistake: 'has no term at lastIncludedIndex',
    harms: 'progress',
    edits: [['if (index === this.lastIncludedIndex) return', 'if (index === 0) return']],
    says: 'the result is undefined', why: 'Its term is lastIncludedTerm',
  },
  {
    ...SNAPSHOT_LOG, test: 'direct-log-last-term',
    mistake: 'keeps 0 as the last term of an empty array',
    harms: 'data',
    edits: [['?.term ?? this.lastIncludedTerm;', '?.term ?? 0;']],
    says: 'the result is 0', why: 'Elections compare',
  },
  {
    ...SNAPSHOT_LOG, test: 'direct-log-covered-request',
    mistake: 'keeps the check of prevLogTerm from lab 1',
    harms: 'progress',
    edits: [['prevLogIndex >= this.lastIncludedIndex && this.termAt', 'this.termAt']],
    says: 'the result is false', why: 'the check from lab 1',
  },
  {
    ...REPLICATION, test: 'direct-covered-request',
    mistake: 'confirms its whole snapshot for a request that ends inside it',
    harms: 'nothing',
    edits: [['matchIndex: prevLogIndex + entries.length',
      'matchIndex: Math.max(prevLogIndex + entries.length, state.log.lastIncludedIndex)']],
    says: 'result.matchIndex is 4', why: 'this request covers',
  },
  {
    ...REPLICATION, test: 'direct-late-into-snapshot',
    mistake: 'follows any hint into its snapshot, even below matchIndex',
    harms: 'nothing',
    edits: [['  if (prevLogIndex !== nextIndex - 1) return;\n', `
  if (prevLogIndex !== nextIndex - 1) return;
  if (conflictIndex <= state.log.lastIncludedIndex) {
    state.nextIndex[from] = conflictIndex;
    return;
  }
`]],
    says: 'nextIndex.S2 is 2', why: 'whole snapshot again',
  },
  {
    ...SNAPSHOT_COMMIT, test: 'direct-install-overtakes',
    mistake: 'keeps a queue of committed entries across a snapshot',
    harms: 'data',
    edits: KEEPS_QUEUE,
    says: 'it must be undefined', why: 'would get them twice',
  },
  {
    ...SNAPSHOT_COMMIT, test: 'direct-install-overtakes',
    mistake: 'returns to such a queue when the next entry is committed',
    harms: 'data',
    edits: [
      ...KEEPS_QUEUE,
      ['queue.shift()', 'index > state.commitIndex ? undefined : queue.shift()'],
    ],
    says: 'result.entry', why: 'would get them twice',
  },
  {
    ...COMPACTION, test: 'direct-install-earlier',
    mistake: 'commits up to a snapshot whose last entry it has, before it looks at the term',
    harms: 'nothing',
    edits: [[CHECKS_TERM, `
  const isHeld = state.log.termAt(lastIncludedIndex) === lastIncludedTerm;
  if (isHeld && lastIncludedIndex > state.commitIndex) {
    state.commitIndex = lastIncludedIndex;
    return {term: state.currentTerm, lastIncludedIndex};
  }
${CHECKS_TERM}`]],
    says: 'commitIndex is 3', why: 'was replaced',
  },
  {
    ...COMPACTION, test: 'direct-install-keeps',
    mistake: 'keeps its log instead of a matching snapshot, but still moves lastApplied',
    harms: 'data',
    edits: [['      state.log.discardThrough(lastIncludedIndex);', `
      state.commitIndex = state.lastApplied = lastIncludedIndex;
      return {term, lastIncludedIndex};`]],
    says: 'lastApplied is 4', why: 'It would skip some',
  },
  {
    ...COMPACTION, test: 'direct-install-keeps',
    mistake: 'keeps its log instead of a matching snapshot, and commits all of that log',
    harms: 'data',
    edits: [['      state.log.discardThrough(lastIncludedIndex);', `
      state.commitIndex = state.log.lastIndex;
      return {term, lastIncludedIndex};`]],
    says: 'commitIndex is 5', why: 'its own last index',
  },
  {
    ...SNAPSHOT_TIMING, test: 'direct-commands-skip-snapshot',
    mistake: 'sends its snapshot again with every new command',
    harms: 'progress',
    edits: [['      if (!this.isWaitingFor(follower)) this.sendTo(follower);', `
      const {nextIndex, log} = this.server.state;
      const needsSnapshot = (nextIndex[follower] ?? 0) <= log.lastIncludedIndex;
      if (needsSnapshot || !this.isWaitingFor(follower)) this.sendTo(follower);`]],
    says: 'went to S2 is 21', why: 'each command',
  },
  {
    ...SNAPSHOT_TIMING, test: 'direct-snapshot-is-busy',
    mistake: 'waits forever for the answer to a snapshot',
    harms: 'progress',
    edits: [['    return Date.now() - conversation.sentAtMs', `
    if (conversation.sentFrom <= this.server.state.log.lastIncludedIndex) return true;
    return Date.now() - conversation.sentAtMs`]],
    says: 'the snapshot is not sent again', why: 'never catches up',
  },
  {
    ...PERSISTENCE, test: 'direct-syncs-after-snapshot',
    mistake: 'does not sync a vote once it has a snapshot',
    harms: 'data',
    edits: [['if (vote || log !== undefined) this.disk.sync();',
      'if ((vote && this.server.state.snapshot === null) || log !== undefined) this.disk.sync();']],
    says: 'currentTerm is not synced', why: 'A crash loses',
  },
  {
    ...KV_STORE, test: 'direct-any-key-after-restore',
    mistake: 'looks keys up in a plain object after a restore',
    harms: 'data',
    edits: [
      ['private sessions =', 'private restored?: Record<string, string>;\n  private sessions ='],
      ['this.values.get(key) ?? null', 'this.values.get(key) ?? this.restored?.[key] ?? null'],
      ['new Map(values);', 'new Map(values);\n    this.restored = {};'],
    ],
    says: 'After read(\'__proto__\')', why: 'A plain object',
  },
  {
    ...KV_STORE, test: 'direct-restore-keys',
    mistake: 'puts a Map into its snapshot',
    // The kit refuses to save such a snapshot, so the server stops before it loses anything.
    harms: 'progress',
    edits: [['values: [...this.values]', 'values: new Map(this.values) as never']],
    says: 'in the snapshot is an instance of Map', why: 'JSON text',
  },
  {
    ...KV_SERVER, test: 'direct-restore-gives-no-outcome',
    mistake: 'keeps waiting writes, and calls them done when a snapshot covers them',
    harms: 'data',
    edits: [
      ['    this.refuseWaiters(() => true);\n', ''],
      ['respond(this.refusal());\n    }', 'respond({ok: true, outcome: null});\n    }'],
    ],
    says: 'the answer to ann is {ok: true', why: 'replaced its entry',
  },
  {
    ...TRANSPORT, test: 'direct-pause-is-bounded',
    mistake: 'doubles its pause with each failed attempt, up to 256 times reconnectMs',
    harms: 'progress',
    edits: [
      ['  private triedAtMs', '  private failures = 0;\n  private triedAtMs'],
      ['< reconnectMs) return;', `
< reconnectMs * 2 ** Math.min(Math.max(this.failures - 1, 0), 8)) {
      return;
    }
    this.failures++;`],
      ['this.connection = connection;', 'this.connection = connection;\n    this.failures = 0;'],
    ],
    says: 'reach S2 is 12800 ms', why: 'comes back',
  },
  {
    ...TRANSPORT, test: 'direct-pause-is-bounded',
    mistake: 'adds reconnectMs to its pause with each attempt, without a limit',
    harms: 'progress',
    edits: [
      ['  private triedAtMs', '  private attempts = 0;\n  private triedAtMs'],
      ['< reconnectMs) return;', '< reconnectMs * this.attempts) return;\n    this.attempts++;'],
    ],
    says: 'without an attempt to reach S2 is 5400 ms', why: 'comes back',
  },
  {
    ...TRANSPORT, test: 'direct-pause-is-bounded',
    mistake: 'adds 20 ms to its pause with each attempt, without a limit',
    harms: 'progress',
    edits: [
      ['  private triedAtMs', '  private attempts = 0;\n  private triedAtMs'],
      ['< reconnectMs) return;', '< reconnectMs + 20 * this.attempts) return;\nthis.attempts++;'],
    ],
    says: 'after attempt number 256 to reach S2 is longer', why: 'comes back',
  },
  {
    ...DRIVER, test: 'direct-timer-waits-for-sync',
    mistake: 'sends the messages of a timer input without waiting for its sync',
    harms: 'data',
    edits: [['      this.arm(null);\n', `
      this.arm(null);
      const effects = await this.parts.machine.step(input);
      await this.carryOut(effects.filter(({kind}) => kind === 'send'));
      return this.carryOut(effects.filter(({kind}) => kind !== 'send'));
`]],
    says: 'sent messages is [\'A\']', why: 'starts an election',
  },
  {
    ...PERSISTENCE, test: 'direct-restores-log',
    mistake: 'loses the last entry of its log',
    harms: 'data',
    edits: [
      ['for (const entry of entries) state',
        'for (const entry of entries.slice(0, -1)) state'],
    ],
    says: 'log.lastIndex is 2', why: 'entries that this server has acknowledged',
  },
  {
    ...PERSISTENCE, test: 'direct-sends-all',
    mistake: 'hands send only the message',
    harms: 'progress',
    edits: [
      ['for (const message of outgoing) send(message);',
        'for (const {message} of outgoing) send(message as never);'],
    ],
    says: 'the argument of send is', why: 'one whole element',
  },
  {
    ...PERSISTENCE, test: 'direct-one-rewrite',
    mistake: 'empties its disk before it saves a snapshot of a new term',
    harms: 'data',
    edits: [
      ['if (changes.snapshot) this',
        'if (changes.snapshot && changes.vote) this.disk.rewrite([]);\nif (changes.snapshot) this'],
    ],
    says: 'currentTerm is 0', why: 'between any two calls',
  },
  {
    ...COMPACTION, test: 'direct-install-follows',
    mistake: 'stays in its term if its own snapshot is later',
    harms: 'progress',
    edits: [
      [CHECKS_TERM,
        `  if (lastIncludedIndex < state.log.lastIncludedIndex) return undefined;\n${CHECKS_TERM}`],
    ],
    says: 'currentTerm is 3', why: 'the term of its leader',
  },
  {
    ...KV_SERVER, test: 'direct-answered-is-forgotten',
    mistake: 'keeps the requests that it has answered',
    harms: 'progress',
    edits: [
      ['this.waiters.delete(index);\n    waiter?.', 'waiter?.'],
    ],
    says: 'still keeping data for 500 answered requests', why: 'runs out of memory',
  },
  {
    ...KV_STORE, test: 'direct-known-outcome',
    mistake: 'tells no outcome that is null',
    harms: 'data',
    edits: [
      ['return session.serial === last.serial ? last.outcome : null;',
        'return last.outcome ?? undefined;'],
    ],
    says: 'the result is undefined', why: 'are outcomes too',
  },
  ...[
    {answer: 'a refusal without a leader', find: 'this.wake(() => this.askNext(), this.side.' +
      'requestTimeoutMs * REST_SHARE);'},
    {answer: 'a refusal with a leader', find: 'this.ask(leaderHint);'},
    {answer: 'an outcome', find: 'this.wake();'},
  ].map(({answer, find}): DirectMistake => ({
    ...KV_CLIENT, test: 'direct-client-clears-timers',
    mistake: `leaves its timer running after ${answer}`,
    harms: 'progress',
    edits: [
      [find, `this.timer = undefined; ${find}`],
      ['setTimeout(then, afterMs)',
        'setTimeout(() => { this.timer = undefined; then(); }, afterMs)'],
    ],
    says: 'requests from its timers', why: 'Clear the old timer',
  })),
  {
    ...KV_CLIENT, test: 'direct-client-ignores',
    mistake: 'throws if results come while no operation is open',
    harms: 'progress',
    edits: [
      ['open === undefined || results.serial !== open.request',
        'results.serial !== open!.request'],
      ['open.resolve', 'open!.resolve'],
    ],
    says: 'TypeError',
  },
  {
    ...KV_STORE, test: 'direct-every-session',
    mistake: 'keeps only the first 10000 sessions',
    harms: 'data',
    edits: [[
      'if (session !== null) this',
      'if (session !== null && this.sessions.size < 10_000) this',
    ]],
    says: 'outcome', why: 'performed again',
  },
  {
    ...PERSISTENCE, test: 'direct-restores-log',
    mistake: 'restores only 4096 entries of a record',
    harms: 'data',
    edits: [[
      'of record.entries)',
      'of record.entries.slice(0, 4096))',
    ]],
    says: 'log.lastIndex is', why: 'has acknowledged',
  },
  {
    ...PERSISTENCE, test: 'direct-restores-snapshot',
    mistake: 'saves only 4096 entries after a snapshot',
    harms: 'data',
    edits: [[
      'entries: log.entriesFrom(from)',
      'entries: log.entriesFrom(from).slice(0, 4096)',
    ]],
    says: 'log.lastIndex is 4098', why: 'the rest of the log too',
  },
];
