/**
 * Direct tests of the two rules about terms.
 *
 * Paper: §5.1.
 */
import {ANYTHING, serverTest} from '../../../harness/guests/direct/direct-test';
import {
  AS_FOLLOWER, CANDIDATE, EVERY_ROLE, FOLLOWERS, newFollowerIn,
} from '../../../harness/guests/direct/sample-servers';

const LATER_TERMS = [4, 10];

const ENTERS_TERM_3 = {
  state: {role: 'candidate', currentTerm: 2}, arguments: [3], resetsTimer: 'either',
  changes: {role: 'follower', currentTerm: 3, votedFor: null, votesGranted: ANYTHING},
} as const;

const ENTERS_LATER_TERMS = EVERY_ROLE.flatMap(state =>
  LATER_TERMS.map(term => ({state, arguments: [term], changes: newFollowerIn(term)})));

export const tests = [
  serverTest({
    step: 2, name: 'first-becomefollower', calls: 'terms.becomeFollower', isFirst: true,
    title: 'becomeFollower enters a later term without a vote',
  }, [ENTERS_TERM_3]),

  serverTest({
    step: 2, name: 'first-observeterm', calls: 'terms.observeTerm', isFirst: true,
    title: 'observeTerm makes a server with an old term a follower',
  }, [ENTERS_TERM_3]),

  serverTest({
    step: 2, name: 'direct-leaves-timer', calls: 'terms.becomeFollower',
    title: 'becomeFollower does not reset the election timer',
    why: 'A later term may come from a candidate that cannot win. If that restarts everybody\'s ' +
      'timer, the servers that could win never start an election.',
  }, [3, 4].map(term => ({
    state: CANDIDATE, arguments: [term],
    changes: {role: ANYTHING, currentTerm: ANYTHING, votedFor: ANYTHING, votesGranted: ANYTHING},
  }))),

  serverTest({
    step: 2, name: 'direct-later-term', calls: 'terms.becomeFollower',
    title: 'becomeFollower forgets its vote, its leader and its old role in a later term',
    why: 'These fields describe the old term, so they would be wrong in the new one. The log and ' +
      'commitIndex stay, because they outlive every term.',
  }, ENTERS_LATER_TERMS),

  serverTest({
    step: 2, name: 'direct-same-term', calls: 'terms.becomeFollower',
    title: 'becomeFollower keeps its vote in the same term',
    why: 'A server that forgets its vote can vote twice in one term. Then two candidates can win.',
  }, [CANDIDATE, ...FOLLOWERS].map(state => ({state, arguments: [3], changes: AS_FOLLOWER}))),

  serverTest({
    step: 2, name: 'direct-observes-later', calls: 'terms.observeTerm',
    title: 'observeTerm makes any server a follower in a later term',
    why: 'A later term shows that this server is out of date, even if it is the leader.',
  }, ENTERS_LATER_TERMS),

  serverTest({
    step: 2, name: 'direct-observes-others', calls: 'terms.observeTerm',
    title: 'observeTerm changes nothing for an equal or earlier term',
    why: 'Most messages carry the current term. A leader that stepped down for them would lose ' +
      'its role at the first answer that it gets.',
  }, EVERY_ROLE.flatMap(state => [3, 2, 1].map(term => ({state, arguments: [term]})))),
];
