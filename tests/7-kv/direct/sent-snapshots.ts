/**
 * Direct tests of the leader's side of InstallSnapshot.
 *
 * Paper: §7; Figure 13.
 */
import type {CaseRun} from '../../../harness/guests/direct/case-run';
import {directCase, oneOf, serverTest} from '../../../harness/guests/direct/direct-test';
import {
  CANDIDATE, EVERY_ROLE, FOLLOWERS, newFollowerIn,
} from '../../../harness/guests/direct/sample-servers';
import type {RunningServer, SentMessage} from '../../../harness/guests/direct/running-server';
import type {ServerCase} from '../../../harness/guests/direct/server-case';
import {
  ENTRIES_SLACK_MS, INTERVAL_MS, SETTINGS, expectAtMost, expectHeartbeats, noteSetting, requestsTo,
  requestsWithEntry, startServer,
} from '../../6-timing/direct/running';
import {LATER_TERM} from './term-reasons';

const RECEIVES = 'compaction.receiveInstallSnapshotResults';

const SNAPSHOT = {lastIncludedIndex: 4, lastIncludedTerm: 3, data: {x: 1}};
const LEADER = {role: 'leader', currentTerm: 9, snapshot: SNAPSHOT, log: '3 5 5 9'} as const;
/** S2 has an empty log, so it refuses the new leader's first request. */
const BEFORE_ELECTION = {
  currentTerm: 3, snapshot: SNAPSHOT, log: '3', lastIndexByFollower: {S2: 0},
};

const NEVER_LOWER = 'Results may arrive late or twice, and a refusal has lastIncludedIndex 0. A ' +
  'leader that goes back sends the whole snapshot again.';
const OWN_TERM_ONLY = 'Results count only for the leader of their term. The follower\'s log may ' +
  'have changed since, and a server that restarts is a follower, even in the term that it led.';
const COMMANDS_IN_A_ROW = 20;

interface Progress {
  readonly nextIndex: number;
  readonly matchIndex: number;
}

/** S2 answers the leader. The leader's numbers for S3 must stay as they are. */
function answer(results: object, before: Progress, after = before): ServerCase {
  const tables = ({nextIndex, matchIndex}: Progress) =>
    ({nextIndex: {S2: nextIndex, S3: 8}, matchIndex: {S2: matchIndex, S3: 1}});
  return {
    state: {...LEADER, ...tables(before)}, arguments: ['S2', {term: 9, ...results}],
    changes: tables(after),
  };
}

function snapshotsToS2(leader: RunningServer): readonly SentMessage[] {
  return requestsTo(leader, 'S2').filter(({message}) => message.type === 'InstallSnapshot');
}

/** Starts a leader that has sent its snapshot to S2. S2 answers only heartbeats. */
function startSending(run: CaseRun): Promise<RunningServer> {
  return run.setUp('a snapshot that is on its way to S2', async () => {
    const leader = startServer(run, BEFORE_ELECTION);
    leader.letAnswer(['S2'], 'only heartbeats');
    leader.winElection();
    await run.wait(ENTRIES_SLACK_MS);
    noteSetting(run, 'heartbeatIntervalMs');
    // The leader may need a few heartbeats to find out how far S2 is behind.
    for (let waits = 0; waits < 12 && snapshotsToS2(leader).length === 0; waits++) {
      await run.wait(INTERVAL_MS);
    }
    if (snapshotsToS2(leader).length > 0) return leader;
    return run.failInWords({name: 'the snapshot', actual: 'not sent', expected: 'sent to S2'});
  });
}

export const tests = [
  serverTest({
    step: 5, name: 'direct-snapshot-for', calls: 'compaction.installSnapshotFor',
    title: 'installSnapshotFor returns the snapshot if the entry at nextIndex is gone',
    why: {
      result: 'Only the snapshot can bring this follower up to date. The request carries the ' +
        'leader\'s term and name, and the three fields of state.snapshot.',
    },
  }, [
    {nextIndex: 1, snapshot: SNAPSHOT},
    {nextIndex: 4, snapshot: {...SNAPSHOT, data: null}},
    {nextIndex: 2, snapshot: {lastIncludedIndex: 2, lastIncludedTerm: 3, data: 0}},
  ].map(({nextIndex, snapshot}) => ({
    state: {...LEADER, self: 'S3', snapshot, commitIndex: 6, nextIndex: {S2: nextIndex}},
    arguments: ['S2'], returns: {term: 9, leaderId: 'S3', ...snapshot},
    // A leader may count on the snapshot's arrival, and go on with the entries after it.
    changes: {nextIndex: {S2: oneOf(nextIndex, snapshot.lastIncludedIndex + 1)}},
  }))),

  serverTest({
    step: 5, name: 'direct-results-raise', calls: RECEIVES,
    title: 'receiveInstallSnapshotResults raises matchIndex and nextIndex to what was answered',
    why: {
      'matchIndex.S2': 'The follower matches up to results.lastIncludedIndex. The leader\'s own ' +
        'snapshot may be a later one by now.',
      'nextIndex.S2': 'The follower needs the entry after results.lastIncludedIndex next.',
    },
  }, [
    answer({lastIncludedIndex: 4}, {nextIndex: 1, matchIndex: 0}, {nextIndex: 5, matchIndex: 4}),
    answer({lastIncludedIndex: 3}, {nextIndex: 2, matchIndex: 1}, {nextIndex: 4, matchIndex: 3}),
  ]),

  serverTest({
    step: 5, name: 'direct-results-late', calls: RECEIVES,
    title: 'receiveInstallSnapshotResults never lowers matchIndex or nextIndex',
    why: {'matchIndex.S2': NEVER_LOWER, 'nextIndex.S2': NEVER_LOWER},
  }, [
    answer({lastIncludedIndex: 4}, {nextIndex: 8, matchIndex: 7}),
    answer({lastIncludedIndex: 4}, {nextIndex: 5, matchIndex: 4}),
    answer({lastIncludedIndex: 0}, {nextIndex: 4, matchIndex: 3}),
  ]),

  serverTest({
    step: 5, name: 'direct-results-ignored', calls: RECEIVES,
    title: 'receiveInstallSnapshotResults ignores results unless it leads their term',
    why: {matchIndex: OWN_TERM_ONLY, nextIndex: OWN_TERM_ONLY},
  }, [
    answer({term: 8, lastIncludedIndex: 4}, {nextIndex: 1, matchIndex: 0}),
    ...[CANDIDATE, ...FOLLOWERS].map(state =>
      ({state, arguments: ['S2', {term: 3, lastIncludedIndex: 2}]})),
  ]),

  serverTest({
    step: 5, name: 'direct-results-later-term', calls: RECEIVES,
    title: 'receiveInstallSnapshotResults makes any server a follower in a later term',
    why: LATER_TERM,
  }, EVERY_ROLE.map(state => ({
    state, arguments: ['S2', {term: 4, lastIncludedIndex: 0}], changes: newFollowerIn(4),
    // Results come from no candidate, so this reset cannot keep delaying an election.
    resetsTimer: 'either',
  }))),

  directCase({
    step: 5, name: 'direct-snapshot-is-busy', calls: 'timing.leadershipBegan',
    alsoCalls: ['timing.resultsReceived'],
    title: 'leadershipBegan starts heartbeats that repeat a snapshot only after rpcTimeoutMs',
  }, async run => {
    const leader = await startSending(run);
    const fromMs = leader.nowMs;
    const name = 'the number of snapshots that went to S2';
    const bound = {
      max: 9,
      why: 'A snapshot makes a follower busy, as entries do. Until it answers or rpcTimeoutMs is ' +
        'over, it gets only server.sendHeartbeat.',
    };
    noteSetting(run, 'rpcTimeoutMs');
    await leader.waitWithin(4 * SETTINGS.rpcTimeoutMs, {
      ...bound, name: () => name,
      isCounted: ({to, message}) => to === 'S2' && message.type === 'InstallSnapshot',
    });
    expectHeartbeats(run, leader, fromMs);
    const count = snapshotsToS2(leader).length;
    expectAtMost(run, name, {...bound, count});
    if (count > 1) return;
    run.failInWords({
      name: 'the snapshot', actual: 'not sent again', expected: 'sent to S2 again',
      why: 'A snapshot can get lost, as entries can. Without a repeat, S2 never catches up.',
    });
  }),

  directCase({
    step: 5, name: 'direct-commands-skip-snapshot', calls: 'timing.entriesAppended',
    title: 'entriesAppended does not send a snapshot again that is still on its way',
  }, async run => {
    const leader = await startSending(run);
    await run.act(`entriesAppended(), for ${COMMANDS_IN_A_ROW} commands, 2 ms apart`, async () => {
      for (let command = 0; command < COMMANDS_IN_A_ROW; command++) {
        leader.server.append(command);
        await run.settle(2);
      }
    });
    expectAtMost(run, 'the number of snapshots that went to S2', {
      count: snapshotsToS2(leader).length, max: 3,
      why: 'A snapshot makes a follower busy, as entries do. Otherwise each command sends it the ' +
        'whole state again.',
    });
  }),

  directCase({
    step: 5, name: 'direct-entries-follow', calls: 'timing.resultsReceived', alsoCalls: [RECEIVES],
    title: 'resultsReceived sends the entries after a snapshot as soon as that is answered',
  }, async run => {
    const leader = await startSending(run);
    const snapshot = snapshotsToS2(leader)[0]!;
    const countBefore = requestsWithEntry(leader, 'S2', '5/3').length;
    run.act('S2 confirms the snapshot: resultsReceived(\'S2\')', () => leader.answer(snapshot));
    await run.wait(ENTRIES_SLACK_MS);
    if (requestsWithEntry(leader, 'S2', '5/3').length > countBefore) return;
    run.failInWords({
      name: 'the entry at index 5', actual: 'held back', expected: 'sent when S2 answers',
      why: 'The follower is no longer busy, and it still lacks entries.',
    });
  }),
];
