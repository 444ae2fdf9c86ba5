/**
 * Direct tests of step 5: what an acceptor saves, and what restore makes of it.
 *
 * Read next: retries.ts.
 */
import type {CaseRun} from '../../../harness/guests/direct/case-run';
import {
  anyValueThat, directCase, directTest, oneOf,
} from '../../../harness/guests/direct/direct-test';
import {OneServer} from './one-server';

const RESTORE = 'paxos/paxos.restore';

/** Checks that a call appends a record and syncs it. */
function expectSynced(run: CaseRun, acceptor: OneServer, call: () => unknown): void {
  const countBefore = acceptor.synced.length;
  call();
  run.expect('the number of new records that are synced', acceptor.synced.length - countBefore,
    anyValueThat('at least 1', count => count !== 0));
}

export const tests = [
  directCase({
    step: 5, name: 'direct-saves-promise', calls: 'paxos/paxos.handlePrepare',
    title: 'handlePrepare appends and syncs each new promise before it returns',
    why: 'A crash loses what is not synced, and then the acceptor breaks its promise.',
  }, run => {
    const acceptor = new OneServer(run);
    for (const ballot of [2, 5]) expectSynced(run, acceptor, () => acceptor.prepare(ballot));
  }),

  directCase({
    step: 5, name: 'direct-saves-proposal', calls: 'paxos/paxos.handleAccept',
    title: 'handleAccept appends and syncs each new proposal before it returns',
    why: 'A crash loses what is not synced, and then a chosen value can be overruled.',
  }, run => {
    const acceptor = new OneServer(run);
    acceptor.prepare(2);
    for (const ballot of [2, 5]) expectSynced(run, acceptor, () => acceptor.accept(ballot, 'milk'));
  }),

  directTest({
    step: 5, name: 'direct-restores-promise', calls: RESTORE,
    alsoCalls: ['paxos/paxos.handlePrepare', 'paxos/paxos.handleAccept'],
    title: 'restore brings back the latest promise',
    why: 'The records must hold every promise, including one that was made by accepting.',
  }, ['by a Prepare', 'by an Accept'], (run, promised) => {
    const acceptor = new OneServer(run);
    acceptor.prepare(2);
    if (promised === 'by a Prepare') acceptor.prepare(9);
    else acceptor.accept(9, 'milk');
    acceptor.crashAndRestore();
    run.expect('the answer', acceptor.prepare(5), {type: 'Refused', ballot: 5, promised: 9});
  }),

  directTest({
    step: 5, name: 'direct-restores-proposal', calls: RESTORE,
    alsoCalls: ['paxos/paxos.handlePrepare', 'paxos/paxos.handleAccept'],
    title: 'restore brings back the latest accepted proposal',
    why: 'The proposal must survive, even if later records are only about promises.',
  }, [[], [5], [5, 6]], (run, laterBallots) => {
    const acceptor = new OneServer(run);
    acceptor.accept(2, 'milk');
    acceptor.accept(3, 'water');
    for (const ballot of laterBallots) acceptor.prepare(ballot);
    acceptor.crashAndRestore();
    const accepted = {ballot: 3, value: 'water'};
    run.expect('the answer', acceptor.prepare(8), {type: 'Promised', ballot: 8, accepted});
  }),

  directCase({
    step: 5, name: 'direct-no-second-value', calls: RESTORE,
    title: 'restore does not let a ballot from before the crash get a second value',
    why: 'If state.ballot is restored without state.value, late promises give that ballot a ' +
      'value again. It is safe to restore neither.',
  }, run => {
    const proposer = new OneServer(run, {servers: 5});
    proposer.step("S1 starts a ballot, gets a majority of promises, and asks for 'tea'", () => {
      proposer.prepare(2);
      proposer.propose();
      for (const from of ['S2', 'S3']) proposer.promised(from);
      proposer.acceptOwn();
    });
    proposer.crashAndRestore();
    const sameAccept = {type: 'Accept', value: 'tea'};
    for (const from of ['S2', 'S4', 'S5']) {
      const accepted = from === 'S2' ? null : {ballot: 2, value: 'milk'};
      const accept = proposer.promised(from, {accepted});
      run.expect('the result of receivePromised', accept, oneOf(undefined, sameAccept));
    }
  }),
];
