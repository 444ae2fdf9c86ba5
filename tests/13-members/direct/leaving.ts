/** Direct tests of mayLead, in steps 4 and 5 of lab 13b. */
import type {CaseRun} from '../../../harness/guests/direct/case-run';
import {directTest} from '../../../harness/guests/direct/direct-test';
import {ADDED, CLUSTER, CONFIGURATION_AT, PROMOTED} from './configuration';
import type {ConfigurationFile} from './configuration';
import {memberServer} from './member-server';
import type {MemberServerOptions} from './member-server';

const MAY_LEAD = 'members/configuration.mayLead';
const WITHOUT_S1 = {voters: ['S2', 'S3'], learners: []};
const WITHOUT_S4 = {voters: CLUSTER.voters, learners: []};

function expectMayLead(run: CaseRun, options: MemberServerOptions, expected: boolean): void {
  const server = memberServer(run, {...CLUSTER, log: '3 3 3', ...options});
  const file = run.load<ConfigurationFile>('members/configuration');
  run.expect('result', run.call(file, 'mayLead', server), expected);
}

export const tests = [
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
    step: 4, name: 'direct-newcomer-may-lead', calls: MAY_LEAD, alsoCalls: [CONFIGURATION_AT],
    title: 'mayLead is true for a removed voter that was not among the first voters',
    why: {result: 'S4 votes in the configuration before its removal, which is not committed.'},
  }, [3, 4], (run, index) => {
    const membersByIndex = {1: ADDED, 2: PROMOTED, [index]: WITHOUT_S4};
    expectMayLead(run, {self: 'S4', log: '3 3 3 3', commitIndex: 2, membersByIndex}, true);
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

  directTest({
    step: 5, name: 'direct-may-lead-after-snapshot', calls: MAY_LEAD, alsoCalls: [CONFIGURATION_AT],
    needsSnapshots: true,
    title: 'mayLead is true for a removed voter whose promotion is in the snapshot',
    why: {result: 'S4 votes in the snapshot’s configuration, and its removal is not committed.'},
  }, [7, 8], (run, index) => {
    const configuration = {...PROMOTED, index: 4};
    const snapshot = {lastIncludedIndex: 6, lastIncludedTerm: 3, configuration};
    const membersByIndex = {[index]: WITHOUT_S4};
    expectMayLead(run, {self: 'S4', commitIndex: 6, snapshot, membersByIndex}, true);
  }),
];
