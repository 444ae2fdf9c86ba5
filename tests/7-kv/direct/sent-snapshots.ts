/**
 * Direct tests of the leader's side of InstallSnapshot.
 *
 * Paper: §7; Figure 13.
 */
import {directCase, oneOf, serverTest} from '../../../harness/guests/direct/direct-test';
import {
  CANDIDATE, EVERY_ROLE, FOLLOWERS, newFollowerIn,
} from '../../../harness/guests/direct/sample-servers';
import type {RunningServer} from '../../../harness/guests/direct/running-server';
import type {ServerCase} from '../../../harness/guests/direct/server-case';
import {
  ENTRIES_SLACK_MS, INTERVAL_MS, SETTINGS, expectAtMost, expectHeartbeats, requestsTo,
  requestsWithEntry, startServer,
} from '../../6-timing/direct/running';

const RECEIVES = 'compaction.receiveInstallSnapshotResults';

const SNAPSHOT = {lastIncludedIndex: 4, lastIncludedTerm: 3, data: {x: 1}};
const LEADER = {role: 'leader', currentTerm: 9, snapshot: SNAPSHOT, log: '3 5 5 9'} as const;
/** S2 has an empty log, so it refuses the new leader's first request. */
const BEFORE_ELECTION = {
  currentTerm: 3, snapshot: SNAPSHOT, log: '3', lastIndexByFollower: {S2: 0},
};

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

function snapshotsToS2(leader: RunningServer) {
  return requestsTo(leader, 'S2').filter(({message}) => message.type === 'InstallSnapshot');
}

export const tests = [
  serverTest({
    step: 5, name: 'direct-snapshot-for', calls: 'compaction.installSnapshotFor',
    title: 'installSnapshotFor returns the snapshot if the entry at nextIndex is gone',
    why: 'The request carries the leader\'s term and name, and the three fields of state.snapshot.',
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
    why: 'The follower matches up to results.lastIncludedIndex. The leader\'s own snapshot may ' +
      'be a later one by now.',
  }, [
    answer({lastIncludedIndex: 4}, {nextIndex: 1, matchIndex: 0}, {nextIndex: 5, matchIndex: 4}),
    answer({lastIncludedIndex: 3}, {nextIndex: 2, matchIndex: 1}, {nextIndex: 4, matchIndex: 3}),
  ]),

  serverTest({
    step: 5, name: 'direct-results-late', calls: RECEIVES,
    title: 'receiveInstallSnapshotResults never lowers matchIndex or nextIndex',
    why: 'Results may arrive late or twice. A refusal has lastIncludedIndex 0.',
  }, [
    answer({lastIncludedIndex: 4}, {nextIndex: 8, matchIndex: 7}),
    answer({lastIncludedIndex: 0}, {nextIndex: 4, matchIndex: 3}),
  ]),

  serverTest({
    step: 5, name: 'direct-results-ignored', calls: RECEIVES,
    title: 'receiveInstallSnapshotResults ignores results unless it leads their term',
    why: 'The follower\'s log may have changed since. A server that restarts is a follower, even ' +
      'in the term that it led.',
  }, [
    answer({term: 8, lastIncludedIndex: 4}, {nextIndex: 1, matchIndex: 0}),
    ...[CANDIDATE, ...FOLLOWERS].map(state =>
      ({state, arguments: ['S2', {term: 3, lastIncludedIndex: 2}]})),
  ]),

  serverTest({
    step: 5, name: 'direct-results-later-term', calls: RECEIVES,
    title: 'receiveInstallSnapshotResults makes any server a follower in a later term',
    why: 'A later term shows that this server is out of date, in results as in requests.',
  }, EVERY_ROLE.map(state => ({
    state, arguments: ['S2', {term: 4, lastIncludedIndex: 0}], changes: newFollowerIn(4),
  }))),

  directCase({
    step: 5, name: 'direct-snapshot-is-busy', calls: 'timing.leadershipBegan',
    title: 'leadershipBegan starts heartbeats that repeat a snapshot only after rpcTimeoutMs',
    why: 'A snapshot makes a follower busy, as entries do. Until it answers or the time is over, ' +
      'it gets only server.sendHeartbeat.',
  }, async run => {
    const leader = startServer(run, BEFORE_ELECTION);
    leader.letAnswer(['S2'], 'only heartbeats');
    leader.winElection();
    const fromMs = leader.nowMs;
    await run.wait(4 * SETTINGS.rpcTimeoutMs);
    expectHeartbeats(run, leader, fromMs);
    const count = snapshotsToS2(leader).length;
    expectAtMost(run, 'the number of snapshots that went to S2', {count, max: 6});
  }),

  directCase({
    step: 5, name: 'direct-entries-follow', calls: 'timing.resultsReceived', alsoCalls: [RECEIVES],
    title: 'resultsReceived sends the entries after a snapshot as soon as that is answered',
    why: 'The follower is no longer busy, and it still lacks entries.',
  }, async run => {
    const leader = startServer(run, BEFORE_ELECTION);
    leader.winElection();
    await run.wait(3 * INTERVAL_MS);
    const [snapshot] = snapshotsToS2(leader);
    // The tests of installSnapshotFor report a snapshot that is never sent.
    if (snapshot === undefined) return;
    const isFollowed = requestsWithEntry(leader, 'S2', '5/3').some(({atMs}) =>
      atMs >= snapshot.atMs && atMs <= snapshot.atMs + ENTRIES_SLACK_MS);
    if (isFollowed) return;
    run.failInWords({
      name: 'the entry at index 5', actual: 'held back', expected: 'sent when S2 answers',
    });
  }),
];
