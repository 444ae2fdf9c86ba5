/** Direct tests of configurationAt with a snapshot, in step 5 of lab 13b. */
import {directTest} from '../../../harness/guests/direct/direct-test';
import {ADDED, CLUSTER, CONFIGURATION_AT, PROMOTED, expectConfiguration} from './configuration';
import {memberServer} from './member-server';

const SNAPSHOT = {lastIncludedIndex: 6, lastIncludedTerm: 1, configuration: {...ADDED, index: 2}};

export const tests = [
  directTest({
    step: 5, name: 'direct-configuration-in-snapshot', calls: CONFIGURATION_AT,
    needsSnapshots: true,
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
    needsSnapshots: true,
    title: 'configurationAt prefers an entry of the log to the snapshot',
    why: {result: 'Every entry of the log is later than the snapshot’s configuration.'},
  }, [7, 8], (run, index) => {
    const server = memberServer(
      run, {...CLUSTER, log: '1 2', membersByIndex: {[index]: PROMOTED}, snapshot: SNAPSHOT});
    expectConfiguration(run, server, 8, {...PROMOTED, index});
  }),
];
