/**
 * A failure names the function that wrote a wrong state, or the first link that is missing.
 *
 * Read next: harness/feedback/diagnosis/causes/index.ts.
 */
import {expect} from 'chai';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {findLab} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';
import {resultOf} from '../../../../harness/scenario/results';
import {runSeed} from '../../../../harness/scenario/run';
import type {FailureParts} from '../../../../harness/world/lab-failure';
import {compileAll, layOver} from '../../mutants/lay-over';
import {mutantsOf} from '../../mutants/mutants-of';

type Row = readonly [
  lab: number, scenario: string, file: string, edit: readonly [find: string, replace: string],
  code: string, says: RegExp,
];

const ROWS: readonly Row[] = [
  [4, 'much-to-apply', 'replication.ts', ['log.entriesFrom(', 'log.entriesFrom(99 + '],
    'appendEntriesFor', /^Entry \d+ was never sent to S\d\. Its nextIndex/],
  [4, 'much-to-apply', 'commit.ts', ['    state.commitIndex = index;\n', ''],
    'advanceCommitIndex', /^Entry \d+ is stored on a majority, but it was not committed/],
  [6, 'burst', 'commit.ts', ['Math.min(leaderCommit, lastNewIndex)', '0'],
    'learnCommitIndex', /^Entry 1 is committed and S\d was told so/],
  [6, 'burst', 'commit.ts', ['index <= state.commitIndex ?', 'index < 0 ?'],
    'takeCommitted', /^S\d knows that entry 1 is committed, but it has not applied it/],
  [6, 'concurrent-starts', 'timing.ts', ['server.sendAppendEntries(f', 'server.sendHeartbeat(f'],
    'onHeartbeat', /^Entry 1 has not been sent to S\d since t=\d{5}ms or earlier/],
  [6, 'read-many', 'reads.ts', ['this.confirming = this.queued;',
    'this.confirming = this.round === 0 ? this.queued : [];'],
  'entriesApplied', /A majority has answered a later round/],
  [7, 'speed', 'kv-server.ts',
    ["(operation.op === 'get') {", "(operation.op !== 'get') return; {"],
    'handleRequest', /^The request reached S\d, which leads\. It was not added to the log/],
  [7, 'speed', 'kv-client.ts', ['      open.resolve(results.outcome);\n', ''],
    'receive', /^The answer reached C1 at t=\d+ms, but its promise did not resolve/],
  [7, 'snapshot-brings-it-back', 'persistence.ts', ['state.lastApplied = snapshot', 'snapshot'],
    'restore', /S1 got a snapshot up to index \d+, but its lastApplied is 0/],
  [7, 'replaced-behind', 'compaction.ts',
    ['index, lastIncludedTerm, data}', 'index, lastIncludedTerm: state.currentTerm, data}'],
    'takeSnapshot', /saved a snapshot with lastIncluded=2\/3, but its log had lastIncluded=2\/1/],
  [7, 'restored-2', 'persistence.ts', ['        state.votedFor = record.votedFor;\n', ''],
    'restore', /^The disk of S1 had votedFor S2, in \{.*\}, but restore did not put it back/],
  [7, 'restored-2', 'persistence.ts', [
    '    if (vote) this.disk.append(this.vote());\n',
    '    if (vote) this.disk.append(this.vote());\n    if (vote) this.disk.rewrite([]);\n',
  ], 'answer', /^S1 had currentTerm 3 in memory at t=0ms\. The record .* never synced/],
  [7, 'restored-2', 'persistence.ts', [
    '    if (vote) this.disk.append(this.vote());\n',
    '    if (vote) { this.disk.append(this.vote()); this.disk.sync(); this.disk.rewrite([]); }\n',
  ], 'answer', /was never synced, or a rewrite dropped it/],
  [7, 'restored-8', 'persistence.ts', ['    if (log !== undefined) t', ' if (!vote && log) t'],
    'answer', /^S1 had entry 1\/1 in memory at t=0ms\. No record on its disk has it/],
  [7, 'restored-10', 'persistence.ts', ['    if (log !== undefined) t', ' if (!vote && log) t'],
    'answer', /^S1 had entry 1\/1 in memory at t=0ms\. No record on its disk has it/],
  [7, 'restored-11', 'persistence.ts',
    ['entries.length = record.from - firstIndex', 'entries.splice(record.from)'],
    'restore', /^The disk of S1 had entry 2\/2, .* did not put it back/],
  [7, 'restored-11', 'persistence.ts',
    ['entries.length = record.from - firstIndex', 'entries.length = 0'],
    'restore', /^The disk of S1 had entry 1\/1, .* did not put it back/],
  [7, 'snapshot-brings-it-back', 'kv-store.ts', ['sessions: [...this.sessions]}', 'sessions: []}'],
    'snapshot', /with 2, but .* the answer is 1\. S1 had restored a snapshot/],
  [7, 'any-outcome-in-a-snapshot', 'kv-store.ts',
    ['[...this.sessions]}', "[...this.sessions].filter(([id]) => id !== 'ann')}"],
    'snapshot', /but .* the answer is "new"\. S1 had restored a snapshot/],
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
  [7, 'former-alarm', 'driver.ts', [
    'for (const input of batch) await this.step(input);',
    "for (const input of batch) if (input.kind === 'timer' && !this.isDue()) return;\n" +
      '      else await this.step(input);',
  ], 'step',
  /^The alarm for 20ms was due, but had not fired, when "heartbeat" replaced it at t=35/],
  [7, 'driver-at-once', 'driver.ts', ['    this.mustSync = false;\n', ''],
    'sync', /^Sync \d began at t=\d+ms, although the machine had asked for no new sync/],
  [6, 'read', 'reads.ts', ['if (this.confirming.length === 0) this.beginRound();', ''],
    'read', /began no round for it\. Its requests still carry no round/],
  [6, 'read-follower', 'reads.ts',
    ["if (state.role !== 'leader') return Promise.resolve(false);", ''],
    'read', /^S\d was a follower when the read arrived/],
  [6, 'read-new-leader', 'reads.ts',
    ['index <= lastApplied);', 'index < lastApplied);'],
    'entriesApplied', /but it did not allow the read/],
  [7, 'own-numbers', 'kv-server.ts', ['this.waiters.set(place.index,', 'void (place.index,'],
    'apply', /^The request was applied on S\d at index \d+, but it was not answered/],
  [7, 'late-copy', 'kv-store.ts', ['serial > last.serial', 'serial !== last.serial'],
    'apply', /answered get "x" with "old", but .* the answer is "new"\.$/],
  [6, 'lost', 'timing.ts', ['Date.now() - conversation.sentAtMs <', '0 <'],
    'onHeartbeat', /^Entry 3 was last sent to S1 at t=\d+ms, without success/],
  [6, 'read-new-leader', 'reads.ts', ['this.server.append(null)', '0'],
    'leadershipBegan', /^S2 leads term 2, but it has appended no entry of that term/],
  [6, 'read-no-writes', 'reads.ts', ['this.server.append(null)', '1'],
    'leadershipBegan', /^S\d leads term 1, but it has appended no entry of that term/],
  [6, 'never-silent', 'timing.ts',
    ['settings.heartbeatIntervalMs)', 'settings.electionTimeoutMs)'],
    'leadershipBegan', /^S\d became leader .* no timer set to fire in time/],
  [6, 'initial-election', 'timing.ts', ['= setInterval(', '= setTimeout('],
    'leadershipBegan', /^S\d handled a timeout .* no timer set to fire in time/],
  [6, 'initial-election', 'timing.ts',
    ['    const hasMore =', '    clearInterval(this.heartbeatTimer);\n    const hasMore ='],
    'resultsReceived', /^S\d handled an input .* no timer set to fire in time/],
  [6, 'timer-1', 'timing.ts',
    ['start(): void {\n    this.electionTimerReset();', 'start(): void {'],
    'start', /^S\d has had no timer running since t=0ms, when it started/],
  [6, 'deposed', 'timing.ts', ['Timer);\n    this.electionTimerReset();', 'Timer);'],
    'leadershipEnded', /^S\d has had no timer running since t=\d+ms, when it stepped down/],
  [6, 'last-heartbeat', 'timing.ts', ['    this.server.startElection();\n', ''],
    'electionTimerReset', /when its last one fired and started no election/],
  [6, 'timer-1', 'timing.ts', [
    '    const {electionTimeoutMs} =',
    '    if (this.electionTimer !== undefined) return;\n    const {electionTimeoutMs} =',
  ], 'electionTimerReset', /^S\d has had no timer running since t=\d+ms, when it got a message/],
  [7, 'hears-nothing', 'kv-client.ts',
    ['    this.wake(() => this.askNext(), this.side.requestTimeoutMs);\n', ''],
    'ask', /^C1 is still waiting, but it has set no timer since t=0ms/],
  [7, 'hears-nothing', 'kv-client.ts',
    ['this.askNext(), this.side.requestTimeoutMs);', '0, this.side.requestTimeoutMs);'],
    'ask', /^C1 is still waiting, but it has set no timer since t=200ms/],
  [7, 'left-by-the-last-leader', 'kv-store.ts',
    ['    if (known !== undefined) return known;\n', ''],
    'apply', /with 2, but .* the answer is 1\.$/],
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
    'handleInstallSnapshot', /^The log of S3 already had the snapshot's last entry, 4\/3\. In/],
  [7, 'hints-again', 'kv-client.ts',
    ['{clientId} = this;\n    this.hintsFollowed = 0;', '{clientId} = this;'],
    'perform', /^C1 followed leaderHint at once in each earlier operation/],
  [6, 'burst', 'timing.ts', ['if (!this.isWaitingFor(follower))', 'if (follower)'],
    'entriesAppended', /^Of the last \d+ requests.* right after a new command/],
  [7, 'speed', 'kv-client.ts', ['++this.serial', '1'],
    'perform', /C1 used the clientId and serial of an earlier operation/],
  [7, 'speed', 'kv-client.ts', ['resolve(results.outcome)', 'resolve(7)'],
    'receive', /C1 returned something other than the outcome in its results/],
  [10, 'one-worker', 'mapreduce/coordinator.ts',
    ["if (kind === 'map') memory.waiting", 'if (false) memory.waiting'],
    'endPhase', /^C finished the job before it had the result of reduce 0/],
  [10, 'one-worker', 'mapreduce/coordinator.ts', ['else coordinator.finish(', 'else void ('],
    'taskDone', /^C has had the results of all tasks since t=\d+ms, and has not finished the job/],
  [10, 'one-worker', 'mapreduce/coordinator.ts', ['    endPhase(coordinator, kind);\n', ''],
    'taskDone', /^C has had the results of all map tasks since t=\d+ms, and has given out no/],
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

    expect(origin?.text).to.match(/^S1 had entry 1\/1 in memory at t=0ms\. No record on its disk/);
  });

  it('is not a replaced alarm, if that alarm was not due yet', async () => {
    const {rule, origin} = await failureWith(7, 'alarm-3', {
      file: 'driver.ts',
      edits: [['    if (atMs === null) return;', '    if (atMs === null || this.alarm) return;']],
    });

    expect(rule).to.equal('driver-rings-in-time');
    expect(origin).to.equal(undefined);
  });

  for (const [callback, says] of [
    ['this.server.startElection', /lose `this`.*\(\) => /],
    ['this.onElectionTimeout', /lose `this`.*\(\) => /],
    ['function () { this.onElectionTimeout(); }', /lose `this`.*\(\) => /],
    ['() => [null].forEach(one => one.x)', /^$/],
    ['() => this.server.state.snapshot.data', /^$/],
    ['() => {\n const none = null;\n none.x; // Not this.x\n}', /^$/],
  ] as const) {
    const shown = callback.replaceAll('\n', '');
    it(`is a lost this only if it can be, when a timer calls ${shown}`, async () => {
      const {rule, hint = ''} = await failureWith(6, 'first-timeout', {
        file: 'timing.ts', edits: [['() => this.onElectionTimeout()', callback]],
      });

      expect(rule).to.equal('survives-every-input');
      expect(hint).to.match(says);
    });
  }

  it('lies in the snapshot code, if a server with a snapshot skips an index', async () => {
    const {claim, places} = await failureWith(7, 'none-one-all-behind', {
      file: 'compaction.ts',
      edits: [['    state.snapshot = {lastIncludedIndex, lastIncludedTerm, data};\n', '']],
    });

    expect(claim).to.include('skipped index');
    expect(places?.[0]).to.match(/^handleInstallSnapshot \(/);
  });

  it('replaces the guess that a write was done twice, if an entry was lost', async () => {
    const applying = '    const outcome = command === null ?';
    const edits = [[applying, `if (this.isSnapshotDue()) this.saveSnapshot(index);${applying}`]];
    const [mutant] = mutantsOf(7, 'kv-server.ts', {
      'origin-early': {mistake: '', edits: edits as [string, string][], caughtBy: [], says: /./},
    });
    const subject = layOver(mutant!);
    const definition = registry.find(findLab('7'), 'random-service-five');
    const {outcome} = await runSeed(definition, {subject, host, seed: 2});
    const {form, claim, origin} = outcome.failure!.parts;

    expect(form, 'the history alone must suggest a repeated write').to.match(/^twice/);
    expect(origin?.text).to.match(/but .* the answer is .* had restored a snapshot/);
    expect(claim).to.match(/, which no order of the operations on key "\w" can give\.$/);
  });
});
