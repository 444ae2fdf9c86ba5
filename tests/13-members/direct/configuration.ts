/**
 * Direct tests of configurationAt, in lab 13b's steps 2 and 5, and of mayLead, in step 4.
 *
 * Read next: changes.ts.
 */
import type {CaseRun} from '../../../harness/guests/direct/case-run';
import {anyValueThat, directTest} from '../../../harness/guests/direct/direct-test';
import type {Choice} from '../../../harness/guests/direct/direct-test';
import type {Configuration, Members, ServerId} from '../../../harness/raft';
import {memberServer} from './member-server';
import type {MemberServerOptions, MemberTestServer} from './member-server';

export type ConfigurationFile = typeof import('#solution/members/configuration');

const CONFIGURATION_AT = 'members/configuration.configurationAt';
const MAY_LEAD = 'members/configuration.mayLead';

const FIRST = {voters: ['S1', 'S2', 'S3'], learners: [], index: 0};
const ADDED = {voters: ['S1', 'S2', 'S3'], learners: ['S4']};
const PROMOTED = {voters: ['S1', 'S2', 'S3', 'S4'], learners: []};
const WITHOUT_S1 = {voters: ['S2', 'S3'], learners: []};
const CLUSTER = {servers: 5, voters: FIRST.voters, currentTerm: 3};

const TWO_CHANGES: MemberServerOptions =
  {...CLUSTER, log: '1 1 1 2 2', membersByIndex: {2: ADDED, 4: PROMOTED}};
const SNAPSHOT = {lastIncludedIndex: 6, lastIncludedTerm: 1, configuration: {...ADDED, index: 2}};

/** The order of the members does not matter. */
export function inAnyOrder({voters, learners}: Members): Record<keyof Members, Choice> {
  const listOf = (ids: readonly ServerId[]): Choice => anyValueThat(
    ids.length === 0 ? 'an empty array' : `an array of ${ids.join(', ')}`,
    value => Array.isArray(value) && value.length === ids.length &&
      ids.every(id => value.includes(id)));
  return {voters: listOf(voters), learners: listOf(learners)};
}

function expectConfiguration(
  run: CaseRun, server: MemberTestServer, lastIndex: number, expected: Configuration,
): void {
  const file = run.load<ConfigurationFile>('members/configuration');
  const found = run.call(file, 'configurationAt', server, lastIndex);
  run.expect('result', found, {...inAnyOrder(expected), index: expected.index});
}

function expectMayLead(run: CaseRun, options: MemberServerOptions, expected: boolean): void {
  const server = memberServer(run, {...CLUSTER, log: '3 3 3', ...options});
  const file = run.load<ConfigurationFile>('members/configuration');
  run.expect('result', run.call(file, 'mayLead', server), expected);
}

const logTests = [
  directTest({
    step: 2, name: 'direct-first-configuration', calls: CONFIGURATION_AT,
    title: 'configurationAt returns the first configuration if no entry names members',
    why: {result: 'Without such an entry, server.firstConfiguration is in force.'},
  }, [{log: '', lastIndex: 0}, {log: '1 1 2', lastIndex: 3}], (run, {log, lastIndex}) => {
    expectConfiguration(run, memberServer(run, {...CLUSTER, log}), lastIndex, FIRST);
  }),

  directTest({
    step: 2, name: 'direct-latest-configuration', calls: CONFIGURATION_AT,
    title: 'configurationAt finds the latest entry that names members, committed or not',
    why: {
      'result': 'A configuration counts as soon as it is in the log, and the latest one wins.',
      'result.index': '`index` is the entry that names the members. A leader needs it to tell ' +
        'whether they are committed.',
    },
  }, [
    {state: {...TWO_CHANGES, commitIndex: 5}, expected: {...PROMOTED, index: 4}},
    {state: {...TWO_CHANGES, commitIndex: 3}, expected: {...PROMOTED, index: 4}},
    {state: {...CLUSTER, log: '1 1', membersByIndex: {2: ADDED}}, expected: {...ADDED, index: 2}},
    {state: {...CLUSTER, log: '1 1', membersByIndex: {1: ADDED}}, expected: {...ADDED, index: 1}},
  ], (run, {state, expected}) => {
    const server = memberServer(run, state);
    expectConfiguration(run, server, server.state.log.lastIndex, expected);
  }),

  directTest({
    step: 2, name: 'direct-configuration-up-to', calls: CONFIGURATION_AT,
    title: 'configurationAt does not look beyond lastIndex',
    why: {result: 'An entry after lastIndex is not in force there, and may yet be overwritten.'},
  }, [
    {lastIndex: 3, expected: {...ADDED, index: 2}}, {lastIndex: 2, expected: {...ADDED, index: 2}},
    {lastIndex: 1, expected: FIRST},
  ], (run, {lastIndex, expected}) => {
    expectConfiguration(run, memberServer(run, TWO_CHANGES), lastIndex, expected);
  }),

  directTest({
    step: 2, name: 'direct-configuration-overwritten', calls: CONFIGURATION_AT,
    title: 'configurationAt forgets configurations whose entries are overwritten',
  }, [
    {keptIndex: 3, expected: {...ADDED, index: 2}}, {keptIndex: 1, expected: FIRST},
  ], (run, {keptIndex, expected}) => {
    const server = memberServer(run, TWO_CHANGES);
    run.setUp('the configuration before the entries are overwritten',
      () => expectConfiguration(run, server, 5, {...PROMOTED, index: 4}));
    const entries = Array.from({length: 5 - keptIndex}, () => ({term: 3, command: 'x = 1'}));
    server.state.log.appendEntries(keptIndex, 1, entries);
    run.note(`the leader of term 3 overwrites the entries after index ${keptIndex} with commands`);
    run.because('A configuration is in force only while its entry is in the log.',
      () => expectConfiguration(run, server, 5, expected));
  }),
];

const mayLeadTests = [
  directTest({
    step: 4, name: 'direct-voter-may-lead', calls: MAY_LEAD,
    title: 'mayLead is true for a voter',
    why: {result: 'Every voter of the latest configuration may stand, committed or not.'},
  }, [
    {}, {role: 'leader', commitIndex: 3},
    {self: 'S4', membersByIndex: {1: ADDED, 3: PROMOTED}, commitIndex: 2},
  ] as const, (run, options) => expectMayLead(run, options, true)),

  directTest({
    step: 4, name: 'direct-leaving-may-lead', calls: MAY_LEAD,
    title: 'mayLead is true for a removed voter, in any role, until its removal is committed',
    why: {result: 'This server may be the only one with that entry, and so the only one to win.'},
  }, [
    {role: 'leader', commitIndex: 1}, {role: 'follower', commitIndex: 0},
    {role: 'candidate', commitIndex: 1},
  ] as const, (run, state) => {
    expectMayLead(run, {...state, membersByIndex: {2: WITHOUT_S1}}, true);
  }),

  directTest({
    step: 4, name: 'direct-others-may-not-lead', calls: MAY_LEAD,
    title: 'mayLead is false for a server that does not vote in a committed configuration',
    why: {result: 'The configuration is committed, so its voters can do without this server.'},
  }, [
    {role: 'leader', membersByIndex: {2: WITHOUT_S1}, commitIndex: 2},
    {membersByIndex: {2: WITHOUT_S1}, commitIndex: 3},
    {self: 'S4', membersByIndex: {2: ADDED}, commitIndex: 2}, {self: 'S5'},
  ] as const, (run, options) => expectMayLead(run, options, false)),
];

const snapshotTests = [
  directTest({
    step: 5, name: 'direct-configuration-in-snapshot', calls: CONFIGURATION_AT,
    title: 'configurationAt returns the snapshot’s configuration if the log has none up to there',
    why: {result: 'The snapshot has replaced the entry that named these members.'},
  }, [
    {state: {log: '1 2'}, lastIndex: 8}, {state: {log: ''}, lastIndex: 6},
    {state: {log: '1 2', membersByIndex: {8: PROMOTED}}, lastIndex: 7},
  ], (run, {state, lastIndex}) => {
    const server = memberServer(run, {...CLUSTER, ...state, snapshot: SNAPSHOT});
    expectConfiguration(run, server, lastIndex, SNAPSHOT.configuration);
  }),

  directTest({
    step: 5, name: 'direct-configuration-after-snapshot', calls: CONFIGURATION_AT,
    title: 'configurationAt prefers an entry of the log to the snapshot',
    why: {result: 'Every entry of the log is later than the snapshot’s configuration.'},
  }, [7, 8], (run, index) => {
    const server = memberServer(
      run, {...CLUSTER, log: '1 2', membersByIndex: {[index]: PROMOTED}, snapshot: SNAPSHOT});
    expectConfiguration(run, server, 8, {...PROMOTED, index});
  }),
];

export const tests = [...logTests, ...mayLeadTests, ...snapshotTests];
