/**
 * Direct tests of the leader's side of AppendEntries.
 *
 * Paper: §5.3; Figure 2, "Leaders".
 */
import {between, oneOf, serverTest} from '../../../harness/guests/direct/direct-test';
import type {ServerCase} from '../../../harness/guests/direct/server-case';
import {logEntries} from '../../../harness/guests/testing/drawn-log';
import {
  CANDIDATE, EVERY_ROLE, FOLLOWERS, newFollowerIn,
} from '../../../harness/guests/direct/sample-servers';

const RECEIVES = 'replication.receiveAppendEntriesResults';

/** The leader of Figure 7. Its numbers for S3 differ from those for S2 in every case. */
function leaderWith(nextIndex: number, matchIndex = 0) {
  return {
    role: 'leader', currentTerm: 8, log: '1 1 1 4 4 5 5 6 6 6',
    nextIndex: {S2: nextIndex, S3: 10}, matchIndex: {S2: matchIndex, S3: 9},
  } as const;
}

/** S2 answers the leader, and the leader's numbers for S2 must be `after`. */
function answer(
  state: ReturnType<typeof leaderWith>, results: object,
  after: {nextIndex?: unknown; matchIndex?: unknown} = {},
): ServerCase {
  const {nextIndex = state.nextIndex.S2, matchIndex = state.matchIndex.S2} = after;
  return {
    state, arguments: ['S2', {term: 8, ...results}],
    changes: {
      nextIndex: {...state.nextIndex, S2: nextIndex},
      matchIndex: {...state.matchIndex, S2: matchIndex},
    },
  };
}

const REQUESTS = [
  {log: '1 1 2', nextIndex: 3, prevLogIndex: 2, prevLogTerm: 1, entries: '2'},
  {log: '1 1 2', nextIndex: 4, prevLogIndex: 3, prevLogTerm: 2, entries: ''},
  {log: '1 1 2', nextIndex: 1, prevLogIndex: 0, prevLogTerm: 0, entries: '1 1 2'},
  {log: '3 4 5 5 7', nextIndex: 3, prevLogIndex: 2, prevLogTerm: 4, entries: '5 5 7'},
  {log: '', nextIndex: 1, prevLogIndex: 0, prevLogTerm: 0, entries: ''},
];

const BOTH_RESULTS = [{success: true, matchIndex: 3}, {success: false, prevLogIndex: 3}];

export const tests = [
  serverTest({
    step: 4, name: 'direct-initializes', calls: 'replication.initializeLeader',
    title: 'initializeLeader starts nextIndex after the log, and matchIndex at 0',
    why: 'A new leader knows nothing about the other logs. It guesses that they equal its own.',
  }, [
    {
      state: {role: 'leader', log: '1 1 2', nextIndex: {S2: 2}, matchIndex: {S3: 1}},
      changes: {
        nextIndex: {S1: undefined, S2: 4, S3: 4},
        matchIndex: {S1: undefined, S2: 0, S3: 0},
      },
    },
    {
      state: {self: 'S2', servers: 4, role: 'leader', currentTerm: 3},
      changes: {
        nextIndex: {S1: 1, S2: undefined, S3: 1, S4: 1},
        matchIndex: {S1: 0, S2: undefined, S3: 0, S4: 0},
      },
    },
    {state: {servers: 1, role: 'leader', log: '1'}},
  ]),

  serverTest({
    step: 4, name: 'direct-request', calls: 'replication.appendEntriesFor',
    title: 'appendEntriesFor sends the entries from nextIndex on, with the right prevLogIndex',
    why: 'The follower checks prevLogIndex and prevLogTerm against its own log. The request may ' +
      'get lost, so only results may move nextIndex.',
  }, REQUESTS.map(({log, nextIndex, prevLogIndex, prevLogTerm, entries}) => ({
    state: {self: 'S3', role: 'leader', currentTerm: 8, log, nextIndex: {S2: nextIndex}},
    arguments: ['S2'],
    returns: {
      term: 8, leaderId: 'S3', prevLogIndex, prevLogTerm,
      entries: logEntries(entries, {from: nextIndex}),
    },
  }))),

  serverTest({
    step: 4, name: 'direct-leader-commit', calls: 'replication.appendEntriesFor',
    title: 'appendEntriesFor sends commitIndex as leaderCommit',
    why: 'From lab 4 on, this is how a follower learns which entries it may apply.',
  }, [
    {
      state: {...leaderWith(11, 10), commitIndex: 7, lastApplied: 2},
      arguments: ['S2'], returns: {leaderCommit: 7},
    },
    {state: leaderWith(11, 10), arguments: ['S2'], returns: {leaderCommit: 0}},
  ]),

  serverTest({
    step: 5, name: 'direct-success', calls: RECEIVES,
    title: 'receiveAppendEntriesResults moves matchIndex and nextIndex forward after a success',
    why: 'Only the results say how far the logs match. The leader\'s log may have grown since.',
  }, [
    answer(leaderWith(4), {success: true, matchIndex: 7}, {matchIndex: 7, nextIndex: 8}),
    answer(leaderWith(6, 5), {success: true, matchIndex: 10}, {matchIndex: 10, nextIndex: 11}),
    answer(leaderWith(11), {success: true, matchIndex: 10}, {matchIndex: 10}),
    answer(leaderWith(1), {success: true, matchIndex: 0}),
  ]),

  serverTest({
    step: 5, name: 'direct-late-success', calls: RECEIVES,
    title: 'receiveAppendEntriesResults does not move back for a late or repeated success',
    why: 'Results can overtake each other. The follower still has what it confirmed later.',
  }, [3, 7].map(matchIndex => answer(leaderWith(8, 7), {success: true, matchIndex}))),

  serverTest({
    step: 5, name: 'direct-refusal', calls: RECEIVES,
    title: 'receiveAppendEntriesResults moves nextIndex back after a refusal, but not too far',
    why: 'The leader must try an earlier entry. Entries up to matchIndex are known to match.',
  }, [
    answer(leaderWith(11), {success: false, prevLogIndex: 10}, {nextIndex: between(1, 10)}),
    answer(leaderWith(2), {success: false, prevLogIndex: 1}, {nextIndex: 1}),
    answer(leaderWith(6, 4), {success: false, prevLogIndex: 5}, {nextIndex: 5}),
    answer(leaderWith(6, 5), {success: false, prevLogIndex: 5}),
  ]),

  serverTest({
    step: 5, name: 'direct-late-refusal', calls: RECEIVES,
    title: 'receiveAppendEntriesResults ignores a refusal of an older request',
    why: 'nextIndex has moved since that request was sent, so the refusal is out of date.',
  }, [
    answer(leaderWith(6), {success: false, prevLogIndex: 6}),
    answer(leaderWith(6), {success: false, prevLogIndex: 10}),
    answer(leaderWith(8, 7), {success: false, prevLogIndex: 4}),
  ]),

  serverTest({
    step: 5, name: 'direct-stale-results', calls: RECEIVES,
    title: 'receiveAppendEntriesResults counts only results for the current term\'s leader',
    why: 'Other results describe a log that may have changed since.',
  }, [
    ...BOTH_RESULTS.map(results => answer(leaderWith(4), {...results, term: 6})),
    ...[...FOLLOWERS, CANDIDATE].flatMap(state => BOTH_RESULTS.flatMap(results =>
      [2, 3].map(term => ({state, arguments: ['S2', {term, ...results}]})))),
  ]),

  serverTest({
    step: 5, name: 'direct-later-results', calls: RECEIVES,
    title: 'receiveAppendEntriesResults steps down for a later term',
    why: 'Every function that gets a message must first call observeTerm with its term.',
  }, EVERY_ROLE.map(state => ({
    state, arguments: ['S2', {term: 5, success: false, prevLogIndex: 3}], changes: newFollowerIn(5),
  }))),

  serverTest({
    step: 6, name: 'direct-uses-hints', calls: RECEIVES,
    title: 'receiveAppendEntriesResults uses conflictIndex to move back by many entries',
    why: 'Moving back by one entry takes a request for each entry.',
  }, [
    answer(leaderWith(11), {success: false, prevLogIndex: 10, conflictIndex: 5},
      {nextIndex: between(1, 5)}),
    answer(leaderWith(11), {success: false, prevLogIndex: 10, conflictTerm: 3, conflictIndex: 7},
      {nextIndex: between(1, 7)}),
    answer(leaderWith(8), {success: false, prevLogIndex: 7, conflictTerm: 4, conflictIndex: 4},
      {nextIndex: between(4, 6)}),
    answer(leaderWith(11, 3), {success: false, prevLogIndex: 10, conflictIndex: 2},
      {nextIndex: oneOf(4, 11)}),
  ]),
];
