/**
 * A failure names the function that wrote a wrong state, or the first link that is missing.
 *
 * Read next: harness/protocols/raft/origins/index.ts.
 */
import {expect} from 'chai';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {findLab} from '../../../harness/scenario/labs';
import {registry} from '../../../harness/scenario/registry';
import {resultOf} from '../../../harness/scenario/results';
import {runSeed} from '../../../harness/scenario/run';
import type {FailureParts} from '../../../harness/world/lab-failure';
import {compileAll, layOver} from '../mutants/lay-over';
import {mutantsOf} from '../mutants/mutants-of';

type Row = readonly [
  lab: number, scenario: string, file: string, edit: readonly [find: string, replace: string],
  code: string, says: RegExp,
];

const LOST_ENTRY = /as if each snapshot that it restored lacked its last entry/;

const ROWS: readonly Row[] = [
  [4, 'much-to-apply', 'replication.ts', ['log.entriesFrom(', 'log.entriesFrom(99 + '],
    'appendEntriesFor', /^Entry \d+ was never sent to S\d\. Its nextIndex/],
  [4, 'much-to-apply', 'commit.ts', ['    state.commitIndex = index;\n', ''],
    'advanceCommitIndex', /^Entry \d+ is stored on a majority, but it was not committed/],
  [5, 'figure-8-d', 'election.ts', ['|| votesGranted.has(voter)', '|| !votesGranted.has(voter)'],
    'requestVoteFor', /^S1 sent RequestVote to nobody, in a cluster of 5/],
  [5, 'figure-8-d', 'election.ts', ['state.votedFor === null ||', 'state.votedFor !== null ||'],
    'handleRequestVote', /^S1 asked all other servers, and received a vote from nobody/],
  [5, 'figure-8-d', 'election.ts', ['votesGranted.add(from)', 'votesGranted.has(from)'],
    'receiveRequestVoteResults', /^S1 received the votes of S2 S3 S4 S5\. With its own vote/],
  [6, 'burst', 'commit.ts', ['Math.min(leaderCommit, lastNewIndex)', '0'],
    'learnCommitIndex', /^Entry 1 is committed and S\d was told so/],
  [6, 'burst', 'commit.ts', ['index <= state.commitIndex ?', 'index < 0 ?'],
    'takeCommitted', /^S\d knows that entry 1 is committed, but it has not applied it/],
  [6, 'concurrent-starts', 'timing.ts', ['server.sendAppendEntries(f', 'server.sendHeartbeat(f'],
    'onHeartbeat', /^Entry 1 has not been sent to S\d since t=\d{5}ms or earlier/],
  [6, 'read', 'reads.ts', ['this.queued.push({index, allow});', 'return allow(true);'],
    'read', /^S\d allowed the read at once, and none of its requests has carried a round/],
  [6, 'read-many', 'reads.ts', ['this.confirming = this.queued;',
    'this.confirming = this.round === 0 ? this.queued : [];'],
  'entriesApplied', /An earlier read was answered at t=\d+ms\.$/],
  [7, 'stays', 'kv-client.ts', ['.then(() => undefined)', ' && Promise.resolve()'],
    'set', /^The set of C1 resolved at t=0ms, before any server had answered/],
  [7, 'speed', 'kv-server.ts',
    ["(operation.op === 'get') {", "(operation.op !== 'get') return; {"],
    'handleRequest', /^The request reached S\d, which leads\. It is in no entry/],
  [7, 'speed', 'kv-client.ts', ['      open.resolve(results.outcome);\n', ''],
    'receive', /^The answer reached C1 at t=\d+ms, and its promise did not resolve/],
  [7, 'snapshot-brings-it-back', 'persistence.ts', ['state.lastApplied = snapshot', 'snapshot'],
    'restore', /restore left S1 with a snapshot up to index \d+ and lastApplied 0/],
  [7, 'a-server-begins-behind-its-snapshot', 'persistence.ts',
    ['record.from - firstIndex', 'record.from - 1'],
    'restore', /^The error came from log\.append, which got its arguments from Persistence\./],
  [7, 'snapshot-rpc', 'compaction.ts', ['if (snapshot === null ||', 'if (snapshot !== null ||'],
    'installSnapshotFor', /only if installSnapshotFor returns undefined/],
  [7, 'replaced-behind', 'compaction.ts',
    ['index, lastIncludedTerm, data}', 'index, lastIncludedTerm: state.currentTerm, data}'],
    'takeSnapshot', /saved a snapshot with lastIncluded=2\/3, but its log had lastIncluded=2\/1/],
  [7, 'restored-2', 'persistence.ts', ['= record.currentTerm', '= record.term'],
    'restore', /restore set the currentTerm of S1 to undefined\. The disk had \{"currentTerm":3/],
  [7, 'restored-2', 'persistence.ts', ['        state.votedFor = record.votedFor;\n', ''],
    'restore', /^The disk of S1 had votedFor S2, in \{.*\}, but restore did not put it back/],
  [7, 'restored-2', 'persistence.ts', [
    '    if (vote) this.disk.append(this.vote());\n',
    '    if (vote) this.disk.append(this.vote());\n    if (vote) this.disk.rewrite([]);\n',
  ], 'answer', /^S1 got currentTerm 3 at t=0ms\. Its record was never synced, or a rewrite/],
  [7, 'restored-2', 'persistence.ts', [
    '    if (vote) this.disk.append(this.vote());\n',
    '    if (vote) { this.disk.append(this.vote()); this.disk.sync(); this.disk.rewrite([]); }\n',
  ], 'answer', /^S1 got currentTerm 3 at t=0ms\. Its record was synced, but a later rewrite/],
  [7, 'restored-8', 'persistence.ts', ['    if (log !== undefined) t', ' if (!vote && log) t'],
    'answer', /^S1 got entry 1\/1 at t=0ms\. No record that answer wrote then has it/],
  [7, 'restored-10', 'persistence.ts', ['    if (log !== undefined) t', ' if (!vote && log) t'],
    'answer', /^S1 got entry 1\/1 at t=0ms\. No record that answer wrote then has it/],
  [7, 'restored-5', 'persistence.ts', ['= record.votedFor', '= record.votedFor ?? state.votedFor'],
    'restore', /^An earlier restart went wrong already\. The disk of S1 had votedFor null/],
  [7, 'restored-11', 'persistence.ts',
    ['entries.length = record.from - firstIndex', 'entries.splice(record.from)'],
    'restore', /restore put it at index 3 instead of 2\. It kept 1 old entry too many\.$/],
  [7, 'restored-11', 'persistence.ts',
    ['entries.length = record.from - firstIndex', 'entries.length = 0'],
    'restore', /restore put it at index 1 instead of 2\. It kept 1 old entry too few\.$/],
  [7, 'a-cluster-of-such-servers-elects-a', 'persistence.ts', ['state.snapshot = snapshot;', ''],
    'restore', /with a log that begins after index \d+, but state\.snapshot was not set/],
  [7, 'snapshot-rpc', 'kv-server.ts', ['(this.isSnapshotDue', '(waiter && this.isSnapshotDue'],
    'apply', /^Only S\d took snapshots, and only as leader\. S\d applied \d+ entries as follower/],
  [7, 'snapshot-rpc', 'kv-server.ts', ['(this.isSnapshotDue', '(!waiter && this.isSnapshotDue'],
    'apply', /^Only S\d took snapshots, and only as follower\. S\d applied \d+ entries as leader/],
  [7, 'operations-8', 'kv-store.ts',
    ['this.values.set(key, operation.value);\n        return true', 'return true'],
    'perform', /as if compareAndSet "x" from "a" to "c" had changed nothing\..* An earlier get/],
  [7, 'speed', 'kv-client.ts', ['    clearTimeout(this.timer);\n', ''],
    'receive', /^C1 set a timer with its request at t=\d+ms\. The results arrived .* kept running/],
  [7, 'snapshot-brings-it-back', 'kv-store.ts', ['sessions: [...this.sessions]}', 'sessions: []}'],
    'snapshot', /as if it had lost its sessions .* contains no clientId/],
  [7, 'snapshot-brings-it-back', 'kv-store.ts', ['new Map(sessions)', 'new Map()'],
    'restore', /That snapshot contains the clientId "ann" of the retry/],
  [7, 'any-outcome-in-a-snapshot', 'kv-store.ts',
    ['[...this.sessions]}', "[...this.sessions].filter(([id]) => id !== 'ann')}"],
    'snapshot', /That snapshot lacks the clientId "ann" of the retry/],
  [7, 'exact-snapshot', 'kv-server.ts',
    ['command === null ? null', 'command === null || !this.waiters.has(index) ? null'],
    'apply', /as if its store had missed the write at index \d+/],
  [7, 'exact-snapshot', 'kv-server.ts', [
    '    const outcome = command === null ?',
    '    if (this.isSnapshotDue()) this.saveSnapshot(index);\n' +
      '    const outcome = command === null ?',
  ], 'apply', LOST_ENTRY],
  [7, 'snapshot-rpc', 'kv-client.ts',
    ['askNext(), this.side.requestTimeoutMs);', 'ask(server), this.side.requestTimeoutMs);'],
    'ask', /^S\d refused the request at t=\d+ms\. It leads now, but C1 has not asked it again/],
  [7, 'one-partition', 'kv-client.ts',
    ['askNext(), this.side.requestTimeoutMs);', 'ask(server), this.side.requestTimeoutMs);'],
    'ask', /which leads|It leads now/],
  [7, 'one-partition', 'kv-client.ts',
    ['this.ask(leaderHint);', 'this.ask(leaderHint);\n      this.wake();'],
    'receive', /^C\d still waits, but it has sent no request since t=\d+ms/],
  [7, 'restored-stays-as-it-was', 'kv-server.ts',
    ['command === null ? null', 'command === null || !this.waiters.has(index) ? null'],
    'apply', /That snapshot lacks the text "x", but another snapshot of this run contains it/],
  [7, 'restored-stays-as-it-was', 'kv-store.ts', ['new Map(values)', 'new Map()'],
    'restore', /as if that key had been absent .* That snapshot contains the text "x"\.$/],
  [7, 'reached-again-1', 'transport.ts', ['() => { this.waiting = undefined; }', '() => undefined'],
    'tryToOpen', /^S1 last tried to connect to S2 at t=0ms\. It failed/],
  [7, 'restarted', 'transport.ts', ['{ this.connection = undefined; }', 'undefined'],
    'tryToOpen', /^S1 last tried to connect to S2 at t=0ms\. That connection opened and then/],
  [7, 'reached-again-1', 'transport.ts',
    ['this.connection = connection;', 'this.connection = connection;\n    connection.close();'],
    'send', /The other server was up at that time/],
  [7, 'transport-closed', 'transport.ts', ['of this.accepted) connection.close()', 'of []) 0'],
    'close', /^close\(\) was called at t=4ms\. S1 had accepted this connection before, at t=1ms/],
  [7, 'transport-closed', 'transport.ts', [
    'Connection): void {\n    if (this.isClosed)', 'Connection): void {\n    if (false)',
  ], 'accept', /S1 accepted this connection afterwards/],
  [7, 'transport-closed', 'transport.ts', ['    this.connection?.close();\n', ''],
    'close', /S1 had opened this connection before, at t=0ms/],
  [7, 'transport-closed', 'transport.ts',
    ['undefined;\n    if (this.isClosed)', 'undefined;\n    if (false)'],
    'tryToOpen', /still being opened then: sockets\.connect was called at t=3ms, and .* t=25ms/],
  [7, 'transport-closed', 'transport.ts', ['    if (this.isClosed) return;\n', ''],
    'send', /S1 opened this connection afterwards, at t=\d+ms, when send\(\) was called/],
  [7, 'transport-closed', 'transport.ts', [
    '{ this.connection = undefined; }', '{ void this.parts.sockets.connect(this.to); }',
  ], 'tryToOpen', /S1 opened this connection afterwards, at t=\d+ms, without a call of send/],
  [7, 'transport-opening', 'transport.ts',
    ['if (this.waiting === undefined) this.tryToOpen();', 'this.tryToOpen();'],
    'tryToOpen', /and again at t=60ms\. The first call had not resolved yet/],
  [7, 'transport-wire', 'transport.ts', ['    this.connection = connection;\n', ''],
    'tryToOpen', /The first connection had been open since t=\d+ms/],
  [7, 'transport-wire', 'transport.ts',
    ['of frames) connection.write(frame);', 'of frames) connection.write(frame);\n' +
      '    connection.close();'],
    'tryToOpen', /It had closed the first connection itself/],
  [7, 'long-away', 'transport.ts', ['    this.waitingBytes = 0;\n    sockets', '    sockets'],
    'tryToOpen', /after 60 earlier attempts\. S1 wrote only its first frame on it/],
  [7, 'long-away', 'transport.ts', ['of frames) connection.write(frame)', 'of frames) 0'],
    'tryToOpen', /S1 wrote nothing on it/],
  [7, 'long-away', 'transport.ts', [
    '[encodeFrame({...introduction})];\n    this.waitingBytes = 0;',
    '(this.kept ??= [encodeFrame({...introduction})]);',
  ], 'tryToOpen', /S1 wrote \d+ older messages on it/],
  [7, 'speed', 'kv-client.ts', ['side.requestTimeoutMs);', 'side.requestTimeoutMs / 100);'],
    'ask', /Only 2ms later, before any results, a timer made it ask again/],
  [7, 'hears-nothing', 'kv-client.ts', [
    '(servers.indexOf(this.asked) + 1) % servers.length] ?? this.asked',
    'servers.indexOf(this.asked) + 1]',
  ], 'askNext', /It was choosing the server to ask after S5, which had not answered/],
  [7, 'refused', 'kv-client.ts', ['leaderHint !== null && leaderHint', 'leaderHint'],
    'receive', /^C1 had asked only S1, which refused/],
  [7, 'random-snapshots-three', 'persistence.ts',
    ['records.push({from,', 'records.unshift({from,'],
    'answer', /with entries in record 1, and the snapshot that they follow only in record 3/],
  [7, 'random-snapshots-three', 'persistence.ts',
    ['records.push({from, entries:', 'records.unshift({from: 1, entries: [], unread:'],
    'answer', /with entries in record 1, and the snapshot that they follow only in record 3/],
  [7, 'former-alarm', 'driver.ts', [
    'for (const input of batch) await this.step(input);',
    "for (const input of batch) if (input.kind === 'timer' && !this.isDue()) return;\n" +
      '      else await this.step(input);',
  ], 'step', /^The alarm for 20ms was due, but had not rung, when "heartbeat" replaced it at t=35/],
  [7, 'driver-at-once', 'driver.ts', ['    this.mustSync = false;\n', ''],
    'sync', /^Sync \d began at t=\d+ms, although the machine had asked for no new sync/],
  [6, 'read', 'reads.ts', ['if (this.confirming.length === 0) this.beginRound();', ''],
    'read', /began no round for it\. Its requests still carry no round/],
  [6, 'read', 'reads.ts',
    ['this.round++;\n    const {self, servers}', 'this.round = 1;\n    const {self, servers}'],
    'read', /^S\d allowed the read at once\. Its latest round, 1, began at t=\d+ms, before/],
  [6, 'read-follower', 'reads.ts',
    ["if (state.role !== 'leader') return Promise.resolve(false);", ''],
    'read', /^S\d was a follower when the read arrived/],
  [6, 'read-majority', 'reads.ts',
    ['2 * (followers + 1) <= this', 'followers + 2 <= this'],
    'concludeRound', /a majority had answered a later round .* had been applied by then/],
  [6, 'read-new-leader', 'reads.ts',
    ['index <= lastApplied);', 'index < lastApplied);'],
    'entriesApplied', /After that, S\d applied the first entry of its term/],
  [7, 'own-numbers', 'kv-server.ts',
    ['undefined : this.store.outcomeOf(session)', 'undefined : 9'],
    'handleRequest', /but it had applied no entry with that request/],
  [7, 'own-numbers', 'kv-server.ts', ['if (place === null) return', 'if (place !== null) return'],
    'handleRequest', /refused the request as soon as it arrived, although it was the leader/],
  [7, 'own-numbers', 'kv-server.ts', ['this.waiters.set(place.index,', 'void (place.index,'],
    'apply', /^The request was applied on S\d at index \d+, but it was not answered/],
  [7, 'operations-2', 'kv-store.ts', [
    'undefined || session.serial > last.serial) return undefined;\n' +
      '    return session.serial === last',
    'undefined) return undefined;\n    return session.serial >= last',
  ], 'outcomeOf', /has serial 3, but it got the outcome of serial 1, the previous write/],
  [7, 'late-copy', 'kv-store.ts', ['serial > last.serial', 'serial !== last.serial'],
    'apply', /as if it had performed the entry at index 4\. An entry before that one has a higher/],
  [6, 'lost', 'timing.ts', ['Date.now() - conversation.sentAtMs <', '0 <'],
    'onHeartbeat', /must send it\. If that timer runs, check how it decides that a follower/],
  [6, 'read-new-leader', 'reads.ts', ['this.server.append(null)', '0'],
    'leadershipBegan', /^S2 leads term 2, but it has appended no entry of that term/],
  [6, 'read-new-leader', 'reads.ts',
    ['Math.max(state.commitIndex, this.firstIndexOfTerm)', 'state.commitIndex'],
    'read', /^S2 allowed the read with commitIndex 2\. The first entry of its term is at index 4/],
  [6, 'read-no-writes', 'reads.ts', ['this.server.append(null)', '1'],
    'leadershipBegan', /^S\d leads term 1, but it has appended no entry of that term/],
  [6, 'never-silent', 'timing.ts',
    ['settings.heartbeatIntervalMs)', 'settings.electionTimeoutMs)'],
    'leadershipBegan', /^S\d became leader .* its next timer was due only \d+ms later/],
  [6, 'initial-election', 'timing.ts', ['= setInterval(', '= setTimeout('],
    'leadershipBegan', /^Leader S\d handled a timeout at t=\d+ms, and after that its next timer/],
  [6, 'initial-election', 'timing.ts',
    ['    const hasMore =', '    clearInterval(this.heartbeatTimer);\n    const hasMore ='],
    'resultsReceived', /^Leader S\d handled a message from S\d at t=\d+ms, and after that/],
  [6, 'timer-1', 'timing.ts',
    ['start(): void {\n    this.electionTimerReset();', 'start(): void {'],
    'start', /^S\d has had no timer running since t=0ms, when it started/],
  [6, 'initial-election', 'timing.ts', ['Timeout(), timeoutMs)', 'Timeout(), electionTimeoutMs)'],
    'electionTimerReset', /^All servers stand for election at the same moment, exactly every/],
  [6, 'deposed', 'timing.ts', ['Timer);\n    this.electionTimerReset();', 'Timer);'],
    'leadershipEnded', /^S\d has had no timer running since t=\d+ms, when it stepped down/],
  [6, 'last-heartbeat', 'timing.ts', ['    this.server.startElection();\n', ''],
    'electionTimerReset', /when its last one rang and started no election/],
  [6, 'timer-1', 'timing.ts', [
    '    const {electionTimeoutMs} =',
    '    if (this.electionTimer !== undefined) return;\n    const {electionTimeoutMs} =',
  ], 'electionTimerReset', /^S\d has had no timer running since t=\d+ms, when it got a message/],
  [7, 'hears-nothing', 'kv-client.ts',
    ['    this.wake(() => this.askNext(), this.side.requestTimeoutMs);\n', ''],
    'ask', /^C1 sent a request at t=\d+ms, and has had no timer running since/],
  [7, 'hears-nothing', 'kv-client.ts',
    ['this.askNext(), this.side.requestTimeoutMs);', '0, this.side.requestTimeoutMs);'],
    'ask', /^A timer of C1 rang at t=\d+ms\. It sent no request then/],
  [7, 'outcomes-1', 'kv-client.ts', ["    this.asked = side.servers[0] ?? '';\n", ''],
    'constructor', /^This was the first request of C1 since it started/],
  [7, 'operations-1', 'kv-server.ts', ['command === null ? null : this.store', 'this.store'],
    'apply', /^S\d was applying the entry at index 1, whose command is null/],
  [7, 'operations-1', 'kv-store.ts', ['    return outcome;\n', ''],
    'apply', /^S\d was answering .*, and the outcome was missing or undefined\.$/],
  [7, 'operations-1', 'kv-store.ts', ['this.values.get(key) ?? null', 'this.values.get(key)'],
    'read', /^S\d was answering get "x", and the outcome was missing or undefined/],
  [7, 'operations-1', 'kv-server.ts', ['if (outcome !== undefined) return', 'return'],
    'handleRequest', /the outcome was missing or undefined\. It applied no entry in that input/],
  [7, 'operations-2', 'kv-store.ts',
    ['this.values.set(key, operation.value);\n        return null', 'return null'],
    'perform', /as if set "x" = "a" had changed nothing\. It had applied that entry at index 2/],
  [7, 'operations-11', 'kv-store.ts',
    ['this.values.get(key) ?? null', 'this.values.get(key) || null'],
    'read', /as if set "x" = "" had changed nothing/],
  [7, 'retried', 'kv-store.ts', ['session.serial > last.serial', 'session.serial >= last.serial'],
    'outcomeOf', /and its retry at index 3\. It had applied the first one before it appended/],
  [7, 'left-by-the-last-leader', 'kv-store.ts',
    ['    if (known !== undefined) return known;\n', ''],
    'apply', /as if it had performed both the entry at index \d and its retry at index \d\.$/],
  [7, 'extreme-snapshots', 'compaction.ts',
    ['      state.log.discardThrough(lastIncludedIndex);\n', ''],
    'handleInstallSnapshot', /the snapshot had lastIncludedIndex 4, but the log had 2/],
  [7, 'driver-order', 'driver.ts', ['this.mustSync ||= this.hasUnsynced;', ''],
    'carryOut', /^The machine had asked for a sync before that, and the driver had not begun it/],
  [7, 'transport-arrives', 'transport.ts',
    ['bytes => decoder.push(bytes)', 'bytes => (from = undefined, decoder).push(bytes)'],
    'accept', /^S\d closed the connection from S\d .* had already delivered messages/],
  [7, 'transport-pieces', 'transport.ts', ['server !== self', 'server === self'],
    'accept', /^S1 closed the connection from S2 .* began with a correct introduction\.$/],
  [7, 'transport-pieces', 'transport.ts', ["if ('message' in frame) {", 'if (frame.message) {'],
    'accept', /and S1 read all of its bytes\. So S1 has lost it/],
  [7, 'transport-arrives', 'transport.ts', ['    this.waiting.push(frame);\n', ''],
    'tryToOpen', /^S1 never wrote \{"to":"S2","n":0,\S+ on a connection to S2/],
  [7, 'connections-apart', 'transport.ts',
    ['isRefused = from === undefined;', 'isRefused = this.accepted.size > 2;'],
    'accept', /S1 had accepted an earlier connection from S2/],
  [7, 'install-9', 'compaction.ts',
    ['    state.snapshot = {lastIncludedIndex, lastIncludedTerm, data};\n', ''],
    'handleInstallSnapshot', /^The log of S3 already had the snapshot's last entry, 4\/3\. On/],
  [7, 'reads-what-was-committed', 'kv-server.ts',
    ['command === null ? null', 'command === null || !this.waiters.has(index) ? null'],
    'handleRequest', /when the request arrived, .* The outcome would be the same/],
  [7, 'hints-again', 'kv-client.ts',
    ['{clientId} = this;\n    this.hintsFollowed = 0;', '{clientId} = this;'],
    'perform', /^C1 followed such a hint at once in each earlier operation/],
  [10, 'one-worker', 'mapreduce/coordinator.ts',
    ["if (kind === 'map') memory.waiting", 'if (false) memory.waiting'],
    'endPhase', /^C finished the job before it had the result of reduce 0/],
  [10, 'one-worker', 'mapreduce/coordinator.ts', ['else coordinator.finish(', 'else void ('],
    'taskDone', /^C has had the results of all tasks since t=\d+ms, and has not finished the job/],
  [10, 'one-worker', 'mapreduce/coordinator.ts', ['    endPhase(coordinator, kind);\n', ''],
    'taskDone', /^C has had the results of all map tasks since t=\d+ms, and has given out no/],
  [11, 'moves', 'shards/mover.ts', ['number: next.number', 'number: current.number'],
    'changeTo', /^M1 asked G1 to freeze shard 0 for configuration 1\. That configuration was not/],
  [11, 'late-move', 'shards/shard-server.ts',
    ['{number, isServed: true, data};', '{number, isServed: number < 3, data};'],
    'install', /^Shard 0 left G1 in configuration 2, and came back in configuration 3/],
  [11, 'dropped', 'shards/shard-server.ts', [
    '{number, isServed: false});\n  return !one.isServed && number === one.number ?',
    '{isServed: false});\n  return !one.isServed ?',
  ], 'freeze', /^G1 froze the shard for configuration 2, but that number is nowhere in its memory/],
  [11, 'own-shards', 'shards/shard-server.ts', ['serial <= last.serial', 'serial >= last.serial'],
    'handleCommand', /^Command 3 of C1 is new, but it got the same outcome as command 1/],
  [11, 'sessions-move', 'shards/shard-server.ts',
    ['{number, isServed: true, data};', '{number, isServed: true, data: {...data, sessions: {}}};'],
    'install', /^The data that G1 handed on for shard 0 contains the clientId "C1"/],
];

describe('the cause of a failure', () => {
  const host = new InProcessHost();
  const mutants = ROWS.flatMap(([lab, , file, edit, code, says], n) => mutantsOf(lab, file, {
    [`origin-${n}`]: {mistake: code, edits: [edit], caughtBy: [], says},
  }));
  before(() => compileAll(mutants));
  after(() => host.close());

  /** Files are loaded once, so each mutant needs a name of its own. */
  let mutantCount = 0;

  async function failureWith(
    lab: number, scenario: string,
    {file, edits}: {readonly file: string; readonly edits: readonly Row[3][]},
  ): Promise<FailureParts> {
    const [mutant] = mutantsOf(lab, file, {
      [`origin-other-${mutantCount++}`]: {mistake: scenario, caughtBy: [], says: /./, edits},
    });
    const definition = registry.find(findLab(String(lab)), scenario);
    const {shown} = await resultOf(definition, {subject: layOver(mutant!), host, explain: false});
    return shown.failure!.parts;
  }

  ROWS.forEach(([lab, scenario, , , code, says], n) => {
    it(`is found in ${code}, by row ${n + 1}`, async () => {
      const definition = registry.find(findLab(String(lab)), scenario);
      const {shown} =
        await resultOf(definition, {subject: layOver(mutants[n]!), host, explain: false});
      const {origin, places = [], claim, hint} = shown.failure!.parts;
      expect(origin?.text, claim).to.match(says);
      if (origin?.hint !== undefined) expect(hint).to.equal(origin.hint);
      expect(places[0]).to.match(new RegExp(`^${code} \\(`));
    });
  });

  it('is an entry that was never saved, if restore has closed the gap', async () => {
    const {origin} = await failureWith(7, 'restored-10', {
      file: 'persistence.ts',
      edits: [
        ['    if (log !== undefined) t', ' if (!vote && log) t'],
        ['entries.length = record.from - firstIndex', 'entries.splice(record.from - firstIndex)'],
      ],
    });

    expect(origin?.text).to.match(/^S1 got entry 1\/1 at t=0ms\. No record that answer wrote then/);
  });

  for (const [scenario, list] of [
    ['a-server-begins-behind-its-snapshot', 'an empty list of entries'],
    ['extreme-snapshots', 'entries'],
  ] as const) {
    it(`is the order of a rewrite with ${list}, in ${scenario}`, async () => {
      const {origin} = await failureWith(7, scenario, {
        file: 'persistence.ts',
        edits: [
          ['if (log.lastIndex >= from) records.push(', 'records.unshift('],
          ['entries.length = record.from - firstIndex',
            'state.log.appendEntries(record.from - 1, state.log.termAt(record.from - 1)!, [])'],
        ],
      });

      expect(origin?.text).to.include(`with ${list} in record 1, and the snapshot`);
    });
  }

  it('is not a replaced alarm, if that alarm was not due yet', async () => {
    const {rule, origin} = await failureWith(7, 'alarm-3', {
      file: 'driver.ts',
      edits: [['    if (atMs === null) return;', '    if (atMs === null || this.alarm) return;']],
    });

    expect(rule).to.equal('driver-rings-in-time');
    expect(origin).to.equal(undefined);
  });

  for (const [callback, says] of [
    ['this.server.startElection', /^A method loses its `this`/],
    ['this.onElectionTimeout', /It may be `this`/],
    ['function () { this.onElectionTimeout(); }', /It may be `this`/],
    ['() => [null].forEach(one => one.x)', /^Which value in that line is not what/],
  ] as const) {
    it(`is a lost this only if it can be, when a timer calls ${callback}`, async () => {
      const {rule, hint} = await failureWith(6, 'first-timeout', {
        file: 'timing.ts', edits: [['() => this.onElectionTimeout()', callback]],
      });

      expect(rule).to.equal('survives-every-input');
      expect(hint).to.match(says);
    });
  }

  it('may be read, if the value that a restored store lacks is empty', async () => {
    const {hint, places} = await failureWith(7, 'odd-keys-in-a-snapshot', {
      file: 'kv-store.ts', edits: [['values.get(key) ?? null', 'values.get(key) || null']],
    });

    expect(hint).to.include('This value was ""');
    expect(places?.[1]).to.match(/^read \(/);
  });

  it('lies in the snapshot code, if a server with a snapshot skips an index', async () => {
    const {claim, places} = await failureWith(7, 'none-one-all-behind', {
      file: 'compaction.ts',
      edits: [['    state.snapshot = {lastIncludedIndex, lastIncludedTerm, data};\n', '']],
    });

    expect(claim).to.include('skipped index');
    expect(places?.[0]).to.match(/^handleInstallSnapshot \(/);
  });

  it('is a wait within the time that the test has measured', async () => {
    const {claim, facts} = await failureWith(6, 'gathered', {
      file: 'timing.ts', edits: [['? firstIndex : 0', '? log.lastIndex + 1 : 0']],
    });
    const duration = (text = ''): number => Number(/(\d+)ms/.exec(text)?.[1]);

    expect(duration(facts?.[0]?.what), claim).to.be.at.most(duration(claim));
  });

  it('replaces the guess that a write was done twice, if an entry was lost', async () => {
    const subject = layOver(mutants.find(({says}) => says === LOST_ENTRY)!);
    const definition = registry.find(findLab('7'), 'random-service-five');
    const {outcome} = await runSeed(definition, {subject, host, seed: 2});
    const {form, claim, origin} = outcome.failure!.parts;

    expect(form, 'the history alone must suggest a repeated write').to.match(/^twice/);
    expect(origin?.text).to.match(LOST_ENTRY);
    expect(claim).to.match(/, which no order of the operations on key "\w" can give\.$/);
  });
});
