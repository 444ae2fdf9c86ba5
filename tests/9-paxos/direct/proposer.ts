/**
 * Direct tests of step 3: ballot numbers, promises, acceptances and refusals.
 *
 * Read next: learner.ts.
 */
import {
  anyValueThat, directCase, directTest, oneOf,
} from '../../../harness/guests/direct/direct-test';
import type {Choice} from '../../../harness/guests/direct/direct-test';
import {OneServer} from './one-server';

const START_BALLOT = 'paxos/paxos.startBallot';
const RECEIVE_PROMISED = 'paxos/paxos.receivePromised';
const RECEIVE_ACCEPTED = 'paxos/paxos.receiveAccepted';
const AFTER_PROMISE = 'the result of receivePromised';
const AFTER_ACCEPTANCE = 'the result of receiveAccepted';
const LEARN_TEA = {type: 'Learn', value: 'tea'};

const TOO_FEW = 'At most half of the servers have answered so far. Each server counts once, even ' +
  'if its answer arrives twice.';
const HAS_PROMISES = 'More than half of the servers have promised, and none has accepted ' +
  'anything. So the ballot asks for the wanted value.';
const ONE_VALUE = 'A ballot has one value, so later promises change nothing. Store the value ' +
  'when you first return an Accept.';
const IS_CHOSEN = 'More than half of the servers have accepted, so the value is chosen.';

/** The last server of `others` completes a majority with S1. */
const MAJORITIES = [
  {servers: 3, others: ['S2']},
  {servers: 4, others: ['S2', 'S2', 'S3']},
  {servers: 5, others: ['S5', 'S5', 'S3']},
];

function above(ballot: number): Choice {
  const isHigher = (value: unknown): boolean => typeof value === 'number' && value > ballot;
  return anyValueThat(`higher than ${ballot}`, isHigher);
}

function acceptTea({ballot}: OneServer): object {
  return {type: 'Accept', ballot, value: 'tea'};
}

const numberTests = [
  directTest({
    step: 3, name: 'direct-own-numbers', calls: START_BALLOT,
    title: "startBallot takes one of the server's own numbers, and a higher one each time",
  }, [
    {self: 'S1', servers: 3, own: [1, 4, 7]}, {self: 'S3', servers: 3, own: [3, 6, 9]},
    {self: 'S2', servers: 5, own: [2, 7, 12]},
  ], (run, {own, ...place}) => {
    const proposer = new OneServer(run, place);
    const ballot = anyValueThat(`one of ${own.join(', ')} and so on`, value =>
      typeof value === 'number' && value > 0 && (value - own[0]!) % place.servers === 0);
    for (const _ of own) {
      const previous = proposer.ballot;
      run.expect('result', proposer.startBallot(), {type: 'Prepare', ballot},
        'The result is a Prepare with a number that no other server can use.');
      run.expect('result.ballot', proposer.ballot, above(previous),
        'Acceptors cannot tell two ballots apart if they have the same number.');
      proposer.prepare(proposer.ballot);
    }
  }),

  directTest({
    step: 3, name: 'direct-above-promise', calls: START_BALLOT,
    title: 'startBallot takes a higher number than its own acceptor has promised',
    why: {
      'result.ballot': 'Acceptors refuse every ballot before the one that they have promised.',
    },
  }, [2, 30, 101], (run, promised) => {
    const proposer = new OneServer(run);
    proposer.prepare(promised);
    run.expect('result', proposer.startBallot(), {ballot: above(promised)});
  }),

  directTest({
    step: 3, name: 'direct-above-refusal', calls: 'paxos/paxos.receiveRefused',
    alsoCalls: [START_BALLOT],
    title: 'receiveRefused remembers the highest ballot that a refusal has named',
    why: {
      'the next ballot': 'startBallot has to read that number and go above it, or it is refused ' +
        'again.',
    },
  }, [[[1_001]], [[1_001, 62]], [[62], [1_001]]], (run, refusalsByBallot) => {
    const proposer = new OneServer(run);
    // A proposer may give up at a ballot's first refusal, so that one is the highest.
    for (const refusals of refusalsByBallot) {
      proposer.propose();
      for (const promised of refusals) proposer.refused(promised);
    }
    run.expect('the next ballot', proposer.startBallot().ballot, above(1_001));
  }),
];

const promiseTests = [
  directTest({
    step: 3, name: 'direct-majority-promises', calls: RECEIVE_PROMISED, alsoCalls: [START_BALLOT],
    title: 'receivePromised returns an Accept when more than half of the servers have promised',
  }, MAJORITIES, (run, {servers, others}) => {
    const proposer = new OneServer(run, {servers});
    proposer.prepare(2);
    run.expect('result', proposer.propose(), undefined, TOO_FEW);
    for (const from of others.slice(0, -1)) {
      run.expect('result', proposer.promised(from), undefined, TOO_FEW);
    }
    run.expect('result', proposer.promised(others.at(-1)!), acceptTea(proposer), HAS_PROMISES);
    const accepted = {ballot: 2, value: 'milk'};
    const late = proposer.promised(servers === 3 ? 'S3' : 'S4', {accepted});
    run.expect('result', late, oneOf(undefined, acceptTea(proposer)), ONE_VALUE);
  }),

  directCase({
    step: 3, name: 'direct-old-promise', calls: RECEIVE_PROMISED,
    title: 'receivePromised ignores a promise for an earlier ballot',
    why: {
      result: 'No majority has promised the latest ballot. An acceptor that promised an earlier ' +
        'one may have accepted another value since.',
    },
  }, run => {
    const proposer = new OneServer(run, {servers: 5});
    proposer.propose();
    const ballot = proposer.ballot;
    proposer.propose();
    run.expect('result', proposer.promised('S2', {ballot}), undefined);
    run.expect('result', proposer.promised('S3'), undefined);
    run.expect('result', proposer.promised('S2', {ballot}), undefined);
  }),
];

const acceptanceTests = [
  directTest({
    step: 3, name: 'direct-majority-accepts', calls: RECEIVE_ACCEPTED,
    title: 'receiveAccepted returns a Learn when more than half of the servers have accepted',
  }, MAJORITIES, (run, {servers, others}) => {
    const proposer = new OneServer(run, {servers});
    proposer.askForTea(others);
    run.expect('result', proposer.acceptOwn(), undefined, TOO_FEW);
    for (const from of others.slice(0, -1)) {
      run.expect('result', proposer.accepted(from), undefined, TOO_FEW);
    }
    run.expect('result', proposer.accepted(others.at(-1)!), LEARN_TEA, IS_CHOSEN);
  }),

  directTest({
    step: 3, name: 'direct-learn-value', calls: RECEIVE_ACCEPTED, alsoCalls: [RECEIVE_PROMISED],
    title: "receiveAccepted announces the ballot's value, which need not be the wanted one",
    why: {
      'result.type': IS_CHOSEN,
      'result.value': 'The acceptors have accepted the value of the Accept. An empty text is a ' +
        'value too.',
    },
  }, ['milk', ''], (run, value) => {
    const proposer = new OneServer(run);
    proposer.prepare(2);
    proposer.propose();
    run.setUp('a ballot that asks for the value that S2 reports', () =>
      run.expect('result', proposer.promised('S2', {accepted: {ballot: 2, value}}), {value}));
    proposer.acceptOwn(value);
    run.expect('result', proposer.accepted('S2'), {type: 'Learn', value});
  }),
];

/** No late message arrives in these, so only what the previous ballot left can make them fail. */
const newBallotTests = [
  directCase({
    step: 3, name: 'direct-forgets-promises', calls: START_BALLOT, alsoCalls: [RECEIVE_PROMISED],
    title: 'startBallot forgets the promises of the previous ballot',
    why: {
      [AFTER_PROMISE]: 'If state.promises is not emptied, old promises count towards the new ' +
        'majority.',
    },
  }, run => {
    const proposer = new OneServer(run, {servers: 5});
    proposer.propose();
    proposer.promised('S2');
    proposer.propose();
    run.expect(AFTER_PROMISE, proposer.promised('S3'), undefined);
  }),

  directCase({
    step: 3, name: 'direct-forgets-value', calls: START_BALLOT, alsoCalls: [RECEIVE_PROMISED],
    title: 'startBallot forgets the value of the previous ballot',
    why: {
      [AFTER_PROMISE]: 'A majority has promised the new ballot, which must ask for the latest ' +
        'value that they report. If state.value is not reset, it seems to have its value already.',
    },
  }, run => {
    const proposer = new OneServer(run);
    proposer.askForTea(['S2']);
    proposer.acceptOwn();
    const accepted = {ballot: proposer.ballot + 1, value: 'milk'};
    proposer.prepare(accepted.ballot);
    const accept = proposer.propose() ?? proposer.promised('S2', {accepted});
    run.expect(AFTER_PROMISE, accept, {type: 'Accept', ballot: proposer.ballot, value: 'milk'});
  }),

  directCase({
    step: 3, name: 'direct-forgets-accepts', calls: START_BALLOT, alsoCalls: [RECEIVE_ACCEPTED],
    title: 'startBallot forgets who accepted the previous ballot',
    why: {
      [AFTER_ACCEPTANCE]: 'If state.accepts is not emptied, old acceptances count towards the ' +
        'new majority.',
    },
  }, run => {
    const proposer = new OneServer(run, {servers: 5});
    proposer.askForTea(['S2', 'S3']);
    proposer.acceptOwn();
    proposer.accepted('S2');
    proposer.askForTea(['S3', 'S4']);
    proposer.acceptOwn();
    run.expect(AFTER_ACCEPTANCE, proposer.accepted('S3'), undefined);
  }),
];

/** This test needs a second ballot that works, so it comes after those of a new ballot. */
const oldAcceptanceTest = directCase({
  step: 3, name: 'direct-old-acceptance', calls: RECEIVE_ACCEPTED,
  title: 'receiveAccepted ignores an acceptance of an earlier ballot',
  why: {
    result: 'A value is chosen only if a majority has accepted it in the same ballot. No ' +
      'ballot has a majority here.',
  },
}, run => {
  const proposer = new OneServer(run, {servers: 5});
  proposer.askForTea(['S2', 'S3']);
  const earlierBallot = proposer.ballot;
  proposer.acceptOwn();
  proposer.askForTea(['S2', 'S3']);
  proposer.acceptOwn();
  run.expect('result', proposer.accepted('S2', earlierBallot), undefined);
  run.expect('result', proposer.accepted('S3'), undefined);
  run.expect('result', proposer.accepted('S2', earlierBallot), undefined);
});

export const tests = [
  ...numberTests, ...promiseTests, ...acceptanceTests, ...newBallotTests, oldAcceptanceTest,
];
