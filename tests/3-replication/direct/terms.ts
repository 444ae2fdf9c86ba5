/**
 * Direct tests of the two rules about terms.
 *
 * Paper: §5.1.
 */
import {ANYTHING, oneOf, serverTest} from '../../../harness/guests/direct/direct-test';
import {
  AS_FOLLOWER, CANDIDATE, EVERY_ROLE, FOLLOWERS, newFollowerIn,
} from '../../../harness/guests/direct/sample-servers';
import {AS_FOLLOWER_REASONS, KEEPS_VOTE, LATER_TERM_REASONS, TIMER} from './reasons';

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
    why: LATER_TERM_REASONS,
  }, [ENTERS_TERM_3]),

  serverTest({
    step: 2, name: 'first-observeterm', calls: 'terms.observeTerm', isFirst: true,
    title: 'observeTerm makes a server with an old term a follower',
    why: LATER_TERM_REASONS,
  }, [ENTERS_TERM_3]),

  serverTest({
    step: 2, name: 'direct-leaves-timer', calls: 'terms.becomeFollower',
    title: 'becomeFollower does not reset a follower\'s election timer in a later term',
    why: LATER_TERM_REASONS,
  }, FOLLOWERS.map(state => ({
    state, arguments: [4], changes: {currentTerm: ANYTHING, votedFor: ANYTHING, leaderId: ANYTHING},
  }))),

  serverTest({
    step: 2, name: 'direct-later-term', calls: 'terms.becomeFollower',
    title: 'becomeFollower forgets its vote, its leader and its old role in a later term',
    why: LATER_TERM_REASONS,
  }, ENTERS_LATER_TERMS),

  serverTest({
    step: 2, name: 'direct-same-term', calls: 'terms.becomeFollower',
    title: 'becomeFollower keeps its vote in the same term',
    why: {
      ...AS_FOLLOWER_REASONS,
      role: 'A candidate gets here when another server has won its term. It must follow that one.',
      votedFor: KEEPS_VOTE,
    },
  }, [CANDIDATE, ...FOLLOWERS].map(state => ({
    // The caller has just heard from the leader, so it sets leaderId and resets the timer anyway.
    state, arguments: [3], resetsTimer: 'either',
    changes: {...AS_FOLLOWER, leaderId: oneOf(...new Set([state.leaderId ?? null, null]))},
  }))),

  serverTest({
    step: 2, name: 'direct-observes-later', calls: 'terms.observeTerm',
    title: 'observeTerm makes any server a follower in a later term',
    why: LATER_TERM_REASONS,
  }, ENTERS_LATER_TERMS),

  serverTest({
    step: 2, name: 'direct-observes-others', calls: 'terms.observeTerm',
    title: 'observeTerm changes nothing for an equal or earlier term',
    why: {
      currentTerm: 'Only a later term changes currentTerm. It never decreases.',
      role: 'Most messages carry the current term. A candidate or a leader that stepped down for ' +
        'them would lose its role at the first answer that it gets.',
      votedFor: KEEPS_VOTE,
      [TIMER]: 'Not every message comes from the leader. If each one resets the timer, a ' +
        'follower may never start an election.',
    },
  }, EVERY_ROLE.flatMap(state => [3, 2, 1].map(term => ({state, arguments: [term]})))),
];
