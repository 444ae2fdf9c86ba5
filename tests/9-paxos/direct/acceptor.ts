/**
 * Direct tests of step 2. The tables in ../01-acceptor.spec.ts check each single answer.
 *
 * Read next: proposer.ts.
 */
import {directCase, directTest} from '../../../harness/guests/direct/direct-test';
import {OneServer} from './one-server';

const NAMES_BALLOT = 'An answer names the ballot that it answers, because it may arrive late.';
const REFUSAL_REASONS = {
  'result.ballot': NAMES_BALLOT,
  'result.promised': 'A refusal names the highest promise, so that the proposer can go above it.',
};

export const tests = [
  directTest({
    step: 2, name: 'direct-keeps-promise', calls: 'paxos/paxos.handlePrepare',
    title: 'handlePrepare refuses every ballot before the latest one that it has promised',
    why: {
      ...REFUSAL_REASONS,
      'result.type': 'This acceptor has promised ballot 11, and that proposer relies on it. So ' +
        'it refuses every earlier ballot.',
    },
  }, [[11], [2, 11], [11, 2]], (run, earlierBallots) => {
    const acceptor = new OneServer(run);
    for (const ballot of earlierBallots) acceptor.prepare(ballot);
    run.expect('result', acceptor.prepare(9), {type: 'Refused', ballot: 9, promised: 11});
  }),

  directTest({
    step: 2, name: 'direct-accept-is-promise', calls: 'paxos/paxos.handleAccept',
    title: 'handleAccept refuses every ballot before the latest one that it has accepted',
    why: {
      ...REFUSAL_REASONS,
      'result.type': 'This acceptor has accepted ballot 11, which is also a promise. So it ' +
        'refuses every earlier ballot.',
    },
  }, [[11], [2, 11], [11, 2]], (run, earlierBallots) => {
    const acceptor = new OneServer(run);
    for (const ballot of earlierBallots) acceptor.accept(ballot, 'milk');
    run.expect('result', acceptor.accept(9, 'tea'), {type: 'Refused', ballot: 9, promised: 11});
  }),

  directCase({
    step: 2, name: 'direct-reports-again', calls: 'paxos/paxos.handlePrepare',
    alsoCalls: ['paxos/paxos.handleAccept'],
    title: 'handlePrepare reports the accepted proposal to every later ballot',
    why: {
      'result.type': 'This acceptor has promised no later ballot, so it takes part in this one.',
      'result.ballot': NAMES_BALLOT,
      'result.accepted': 'The value that handleAccept has stored may be chosen, so each proposer ' +
        'must hear of it.',
    },
  }, run => {
    const acceptor = new OneServer(run);
    const accepted = {ballot: 2, value: 'milk'};
    acceptor.setUpAccepted(2, 'milk');
    for (const ballot of [3, 5]) {
      run.expect('result', acceptor.prepare(ballot), {type: 'Promised', ballot, accepted});
    }
  }),
];
