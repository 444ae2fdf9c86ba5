/**
 * Direct tests of configurationAt, in step 2 of lab 13b.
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

export const CONFIGURATION_AT = 'members/configuration.configurationAt';

const FIRST = {voters: ['S1', 'S2', 'S3'], learners: [], index: 0};
export const ADDED = {voters: ['S1', 'S2', 'S3'], learners: ['S4']};
export const PROMOTED = {voters: ['S1', 'S2', 'S3', 'S4'], learners: []};
export const CLUSTER = {servers: 5, voters: FIRST.voters, currentTerm: 3};

const TWO_CHANGES: MemberServerOptions =
  {...CLUSTER, log: '1 1 1 2 2', membersByIndex: {2: ADDED, 4: PROMOTED}};

/** The order of the members does not matter. */
export function inAnyOrder({voters, learners}: Members): Record<keyof Members, Choice> {
  const listOf = (ids: readonly ServerId[]): Choice => anyValueThat(
    `[${ids.map(id => `'${id}'`).join(', ')}]`,
    value => Array.isArray(value) && value.length === ids.length &&
      ids.every(id => value.includes(id)));
  return {voters: listOf(voters), learners: listOf(learners)};
}

export function expectConfiguration(
  run: CaseRun, server: MemberTestServer, lastIndex: number, expected: Configuration,
): void {
  const file = run.load<ConfigurationFile>('members/configuration');
  const found = run.call(file, 'configurationAt', server, lastIndex);
  run.expect('result', found, {...inAnyOrder(expected), index: expected.index});
}

export const tests = [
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
