/**
 * Floods and loops that a direct test must stop by counting, with the words of its failure.
 *
 * Read next: direct-mistakes.ts; tests/kit/feedback/progress/direct-counts.long.spec.ts.
 */
import type {Edit} from '../edited-text';
import type {DirectMistake} from './direct-mistakes';

const NEVER_ENDS = 'a loop whose condition never changes';

/** A loop repeats a statement of the reference, and the test counts the function that it calls. */
type Loop = readonly [test: string, statement: string, counted: string];

function loopsIn(lab: number, file: string, loops: readonly Loop[]): readonly DirectMistake[] {
  return loops.map(([test, statement, counted]) => ({
    lab, file, test, harms: 'progress',
    mistake: `repeats ${counted.replace('.', ' ')} for ever in ${test}`,
    edits: [[statement, `for (;;) ${statement}`]],
    says: `the number of calls of ${counted} is already`, why: NEVER_ENDS,
  }));
}

/** The code makes a call in a loop before a statement, although the reference has none there. */
function loopBefore(
  place: Pick<DirectMistake, 'lab' | 'file' | 'test'>, statement: string, call: string,
): DirectMistake {
  const counted = /\w+\.\w+(?=\()/.exec(call)![0];
  return {
    ...place, harms: 'progress',
    mistake: `calls ${counted.replace('.', ' ')} for ever in ${place.test}`,
    edits: [[statement, `for (;;) ${call};\n${statement}`]],
    says: `the number of calls of ${counted} is already`, why: NEVER_ENDS,
  };
}

const DRIVER = {lab: 7, file: 'driver.ts', test: 'direct-append-alone'};
const AFTER_APPEND = 'this.hasUnsynced = true;';

export const KEEPS_ITS_QUEUE: DirectMistake = {
  ...DRIVER, harms: 'progress',
  mistake: 'never empties its queue',
  edits: [['const batch = this.inputs;\n      this.inputs = [];', 'const batch = this.inputs;']],
  says: 'work() seems to go on forever: after receive(…), the number of times that machine.step ' +
    'got the same input is already 7 — it must be 1.',
  why: 'stays in the queue',
};

export const REPLIES_TO_EVERY_ANSWER: DirectMistake = {
  lab: 6, file: 'timing.ts', test: 'direct-heartbeats', harms: 'progress',
  mistake: 'replies to every answer',
  edits: [['hasMore && !this.isWaitingFor(from)', '!this.isWaitingFor(from)']],
  says: 'the number of requests to S3 in 12 intervals is already 55 — it must be at most 18',
  why: 'after every answer',
};

const SENDS_HEARTBEAT = 'else this.sendTo(follower);';

function beatEvery(ms: number): Edit {
  return ['onHeartbeat(), this.server.settings.heartbeatIntervalMs', `onHeartbeat(), ${ms}`];
}

export const ENDLESS_MISTAKES: readonly DirectMistake[] = [
  KEEPS_ITS_QUEUE,
  REPLIES_TO_EVERY_ANSWER,
  {
    ...REPLIES_TO_EVERY_ANSWER, test: 'direct-timer-after-leading',
    mistake: 'floods a test that has no bound of its own',
    says: 'the number of its requests to S2 in 1000 ms is already 201',
  },
  {
    lab: 6, file: 'timing.ts', test: 'direct-heartbeats', harms: 'progress',
    mistake: 'sends a heartbeat in every millisecond', edits: [beatEvery(1)],
    says: 'After leadershipBegan() and the events that followed, the number of requests to S2 ' +
      'in 12 intervals is already 55',
    why: 'More only load the network',
  },
  {
    lab: 6, file: 'timing.ts', test: 'direct-tells-at-once', harms: 'progress',
    mistake: 'sends its first heartbeat for ever',
    edits: [[SENDS_HEARTBEAT, 'else for (;;) this.sendTo(follower);']],
    says: 'the number of messages to S1 in 1000 ms is already 2001', why: NEVER_ENDS,
  },
  {
    lab: 6, file: 'timing.ts', test: 'direct-asks-again', harms: 'progress',
    mistake: 'asks for votes in every millisecond',
    edits: [['}, this.server.settings.rpcTimeoutMs);', '}, 1);']],
    says: 'the number of requests to S2 is already 76', why: 'still be on its way',
  },
  {
    lab: 7, file: 'timing.ts', test: 'direct-snapshot-is-busy', harms: 'progress',
    mistake: 'sends its snapshot every 20 ms',
    edits: [
      beatEvery(20),
      ['this.server.sendHeartbeat(follower)', 'this.sendTo(follower)'],
    ],
    says: 'the number of snapshots that went to S2 is already 28', why: 'makes a follower busy',
  },
  {
    lab: 7, file: 'kv-client.ts', test: 'direct-client-timeout', harms: 'progress',
    mistake: 'asks the next server in every millisecond',
    edits: [['this.askNext(), this.side.requestTimeoutMs);', 'this.askNext(), 1);']],
    says: 'the number of requests in 1000 ms is already 401', why: 'floods the servers',
  },
  {
    lab: 7, file: 'transport.ts', test: 'direct-pause-is-bounded', harms: 'progress',
    mistake: 'connects again at once after a refusal',
    edits: [[
      '() => { this.waiting = undefined; }',
      '() => { this.triedAtMs = -Infinity; this.tryToOpen(); }',
    ]],
    says: 'calls of sockets.connect in 1000 ms is already 201', why: 'parts.reconnectMs',
  },
  ...loopsIn(3, 'replication.ts', [
    ['direct-follows', 'server.resetElectionTimer();', 'server.resetElectionTimer'],
  ]),
  ...loopsIn(6, 'timing.ts', [
    ['first-electiontimerreset', 'this.server.startElection();', 'server.startElection'],
  ]),
  loopBefore(
    {lab: 6, file: 'reads.ts', test: 'direct-no-op'},
    'this.firstIndexOfTerm = this.server.append(null);', 'this.server.append(null)',
  ),
  {
    lab: 13, file: 'members/transfer.ts', test: 'direct-transfer-ready', harms: 'progress',
    mistake: 'sends heartbeats to its target for ever',
    edits: [['this.server.sendTimeoutNow(target);', 'for (;;) this.server.sendHeartbeat(target);']],
    says: 'the number of messages is already 1001', why: NEVER_ENDS,
  },
  ...loopsIn(7, 'persistence.ts', [
    ['direct-restores-vote', 'this.disk.append(this.vote());', 'disk.append'],
    ['direct-restores-vote', 'this.disk.sync();\n  }', 'disk.sync'],
    ['direct-snapshot-synced', 'this.disk.rewrite(this.everything());', 'disk.rewrite'],
    ['direct-sends-all', 'for (const message of outgoing) send(message);', 'send'],
  ]),
  ...loopsIn(7, 'kv-server.ts', [
    ['direct-snapshot-due', 'this.raft.takeSnapshot(index, data);', 'raft.takeSnapshot'],
    ['direct-read', 'respond(isAllowed ?', 'respond'],
  ]),
  {
    lab: 7, file: 'kv-server.ts', test: 'direct-read-denied', harms: 'progress',
    mistake: 'asks for reads without end',
    edits: [[
      'const isAllowed = await this.raft.read();',
      'const isAllowed = true;\n    for (;;) void this.raft.read();',
    ]],
    says: 'calls of raft.read is already 2001', why: NEVER_ENDS,
  },
  loopBefore(
    {lab: 7, file: 'kv-server.ts', test: 'direct-write'},
    'const place = this.raft.submit(request);', 'this.raft.submit(request)',
  ),
  loopBefore(
    {lab: 7, file: 'transport.ts', test: 'direct-frame-limit'},
    'let isRefused = false;', 'connection.close()',
  ),
  ...loopsIn(7, 'transport.ts', [
    ['direct-frame-limit', 'this.parts.deliver(from, frame.message);', 'parts.deliver'],
    [
      'direct-pause-is-bounded', 'for (const frame of frames) connection.write(frame);',
      'connection.write',
    ],
  ]),
  ...loopsIn(7, 'driver.ts', [
    ['direct-append-alone', 'disk.append(effect.record);', 'disk.append'],
    ['direct-append-alone', 'this.parts.send(effect.to, effect.message);', 'parts.send'],
  ]),
  ...[
    'disk.sync()', 'disk.rewrite([])', 'this.parts.now()', 'this.parts.answer(1, null)',
    'this.parts.failed(new Error())', 'this.parts.machine.step({kind: \'timer\'})',
  ].map(call => loopBefore(DRIVER, AFTER_APPEND, call)),
  ...loopsIn(8, 'global-snapshots/snapshots.ts', [
    ['direct-start-markers', 'server.sendMarker(link, snapshot);', 'server.sendMarker'],
    ['direct-last-marker', 'server.finish(snapshot, {tokens, underWay});', 'server.finish'],
  ]),
  ...loopsIn(9, 'paxos/paxos.ts', [
    ['direct-saves-promise', 'disk.append({promised: ballot,', 'disk.append'],
    ['direct-saves-promise', 'disk.sync();', 'disk.sync'],
  ]),
  ...loopsIn(10, 'mapreduce/coordinator.ts', [
    ['direct-first-task', 'coordinator.give(worker, task);', 'coordinator.give'],
    ['direct-finishes', 'coordinator.finish(memory', 'coordinator.finish'],
  ]),
  ...loopsIn(10, 'mapreduce/worker.ts', [
    ['direct-map-places', 'for (const pair of job.map(', 'job.map'],
  ]),
  loopBefore(
    {lab: 10, file: 'mapreduce/worker.ts', test: 'direct-reduce-once'},
    'return [...valuesOf]', 'job.reduce(\'a\', [])',
  ),
  ...loopsIn(13, 'members/pre-vote.ts', [
    ['direct-asks-voters', 'this.server.sendPreVote(voter, {', 'server.sendPreVote'],
  ]),
  ...loopsIn(13, 'members/transfer.ts', [
    ['direct-transfer-ready', 'this.server.sendTimeoutNow(target);', 'server.sendTimeoutNow'],
    ['direct-timeout-now', 'this.server.standForElection();', 'server.standForElection'],
  ]),
  ...loopsIn(13, 'members/check-quorum.ts', [
    ['direct-never-answered', 'server.stepDown();', 'server.stepDown'],
  ]),
];
