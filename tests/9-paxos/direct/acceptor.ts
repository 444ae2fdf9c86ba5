/**
 * Direct tests of step 2. The tables in ../01-acceptor.spec.ts check each single answer.
 *
 * Read next: proposer.ts.
 */
import {directCase, directTest} from '../../../harness/guests/direct/direct-test';
import {OneServer} from './one-server';

export const tests = [
  directTest({
    step: 2, name: 'direct-keeps-promise', calls: 'paxos/paxos.handlePrepare',
    title: 'handlePrepare refuses every ballot before the latest one that it has promised',
    why: 'A proposer relies on the promise. A refusal must not change it.',
  }, [[11], [2, 11], [11, 2]], (run, earlierBallots) => {
    const acceptor = new OneServer(run);
    for (const ballot of earlierBallots) acceptor.prepare(ballot);
    run.expect('result', acceptor.prepare(9), {type: 'Refused', ballot: 9, promised: 11});
  }),

  directTest({
    step: 2, name: 'direct-accept-is-promise', calls: 'paxos/paxos.handleAccept',
    title: 'handleAccept refuses every ballot before the latest one that it has accepted',
    why: 'Accepting is also a promise. A refusal must not change it.',
  }, [[11], [2, 11], [11, 2]], (run, earlierBallots) => {
    const acceptor = new OneServer(run);
    for (const ballot of earlierBallots) acceptor.accept(ballot, 'milk');
    run.expect('result', acceptor.accept(9, 'tea'), {type: 'Refused', ballot: 9, promised: 11});
  }),

  directCase({
    step: 2, name: 'direct-reports-again', calls: 'paxos/paxos.handlePrepare',
    alsoCalls: ['paxos/paxos.handleAccept'],
    title: 'handlePrepare reports the accepted proposal to every later ballot',
    why: 'The value that handleAccept has stored may be chosen, so each proposer must hear of it.',
  }, run => {
    const acceptor = new OneServer(run);
    const accepted = {ballot: 2, value: 'milk'};
    acceptor.accept(2, 'milk');
    for (const ballot of [3, 5]) {
      run.expect('result', acceptor.prepare(ballot), {type: 'Promised', ballot, accepted});
    }
  }),
];
