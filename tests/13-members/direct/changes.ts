/**
 * Direct tests of changeFor: what a change does, in lab 13b's step 2, and when it waits, in step 3.
 *
 * Read next: ../b-01-handing-over.spec.ts.
 */
import type {CaseRun} from '../../../harness/guests/direct/case-run';
import {directTest} from '../../../harness/guests/direct/direct-test';
import type {MemberChange, Members} from '../../../harness/raft';
import {inAnyOrder} from './configuration';
import type {ConfigurationFile} from './configuration';
import {memberServer} from './member-server';
import type {MemberServerOptions} from './member-server';

const CHANGE_FOR = 'members/configuration.changeFor';

const MEMBERS = {voters: ['S1', 'S2', 'S3'], learners: ['S4', 'S5']};
const MATCHED = {S2: 4, S3: 4, S4: 4, S5: 4, S6: 4};

/** Nothing makes this leader wait. */
const LEADER: MemberServerOptions = {
  role: 'leader', servers: 6, voters: MEMBERS.voters, currentTerm: 2, log: '1 1 2 2',
  membersByIndex: {2: MEMBERS}, commitIndex: 4, matchIndex: MATCHED,
};

interface Outcome {
  readonly change: MemberChange;
  readonly members: Members;
}

const PROMOTION: Outcome = {
  change: {kind: 'promote', id: 'S4'},
  members: {voters: ['S1', 'S2', 'S3', 'S4'], learners: ['S5']},
};
const OUTCOMES: readonly Outcome[] = [
  {change: {kind: 'add', id: 'S6'}, members: {...MEMBERS, learners: ['S4', 'S5', 'S6']}},
  PROMOTION,
  {change: {kind: 'remove', id: 'S3'}, members: {...MEMBERS, voters: ['S1', 'S2']}},
  {change: {kind: 'remove', id: 'S5'}, members: {...MEMBERS, learners: ['S4']}},
  {change: {kind: 'remove', id: 'S1'}, members: {...MEMBERS, voters: ['S2', 'S3']}},
];

function askFor(run: CaseRun, change: MemberChange, state: MemberServerOptions = {}): unknown {
  const server = memberServer(run, {...LEADER, ...state});
  const file = run.load<ConfigurationFile>('members/configuration');
  return run.call(file, 'changeFor', server, change);
}

/** Pairs each state with each kind of change. */
function inEachState(...states: readonly MemberServerOptions[]) {
  return states.flatMap(state => OUTCOMES.map(outcome => ({...outcome, state})));
}

export const tests = [
  directTest({
    step: 2, name: 'direct-change-members', calls: CHANGE_FOR,
    title: 'changeFor adds a learner, promotes a learner, and removes a voter or a learner',
    why: {result: 'A change moves one server, and leaves all other members as they are.'},
  }, OUTCOMES, (run, {change, members}) => {
    run.expect('result', askFor(run, change), inAnyOrder(members));
  }),

  directTest({
    step: 2, name: 'direct-change-invalid', calls: CHANGE_FOR,
    title: 'changeFor refuses a change that does not fit what the server is now',
    why: {
      result: 'Only a non-member can be added, only a learner can be promoted, and only a member ' +
        'can be removed.',
    },
  }, [
    {kind: 'add', id: 'S2'}, {kind: 'add', id: 'S4'}, {kind: 'promote', id: 'S2'},
    {kind: 'promote', id: 'S6'}, {kind: 'remove', id: 'S6'},
  ] as const, (run, change) => {
    run.expect('result', askFor(run, change), 'invalid');
  }),

  directTest({
    step: 3, name: 'direct-change-after-change', calls: CHANGE_FOR,
    title: 'changeFor is busy while the latest configuration is not committed',
    why: {result: 'Two changes at once can leave two quorums with no server in common.'},
  }, inEachState({membersByIndex: {4: MEMBERS}, commitIndex: 3}), (run, {change, state}) => {
    run.expect('result', askFor(run, change, state), 'busy');
  }),

  directTest({
    step: 3, name: 'direct-change-after-own-commit', calls: CHANGE_FOR,
    title: 'changeFor is busy until an entry of currentTerm is committed',
    why: {
      result: 'Until then, an earlier leader can still win with a change that this one has never ' +
        'seen. It is not enough that such an entry is in the log.',
    },
  }, inEachState(
    {currentTerm: 3}, {commitIndex: 2},
    {membersByIndex: {}, learners: MEMBERS.learners, commitIndex: 0},
  ), (run, {change, state}) => {
    run.expect('result', askFor(run, change, state), 'busy');
  }),

  directTest({
    step: 3, name: 'direct-change-behind', calls: CHANGE_FOR,
    title: 'changeFor does not promote a learner that lacks a committed entry',
    why: {result: 'Its matchIndex is below commitIndex. As a voter it could hold up commits.'},
  }, [3, 0], (run, stored) => {
    const state = {matchIndex: {...MATCHED, S4: stored}};
    run.expect('result', askFor(run, PROMOTION.change, state), 'behind');
  }),

  directTest({
    step: 3, name: 'direct-change-need-not-wait', calls: CHANGE_FOR,
    title: 'changeFor waits for nothing else',
    why: {
      result: 'The latest configuration and an entry of currentTerm are committed. Only a ' +
        'promotion needs its server to keep up, and only with the committed entries.',
    },
  }, inEachState(
    {membersByIndex: {4: MEMBERS}},
    {commitIndex: 3, matchIndex: {S2: 3, S3: 0, S4: 3, S5: 0, S6: 0}},
  ), (run, {change, members, state}) => {
    run.expect('result', askFor(run, change, state), inAnyOrder(members));
  }),

  directTest({
    step: 5, name: 'direct-change-after-snapshot', calls: CHANGE_FOR, needsSnapshots: true,
    title: 'changeFor is not busy if the snapshot ends with an entry of currentTerm',
    why: {result: 'A snapshot has only committed entries, and log.termAt must give its last term.'},
  }, inEachState({
    log: '', membersByIndex: {},
    snapshot: {lastIncludedIndex: 4, lastIncludedTerm: 2, configuration: {...MEMBERS, index: 2}},
  }), (run, {change, members, state}) => {
    run.expect('result', askFor(run, change, state), inAnyOrder(members));
  }),
];
