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
const SYNCED_COUNT = 'the number of new records that are synced';

/** Checks that a call appends a record and syncs it. */
function expectSynced(run: CaseRun, acceptor: OneServer, call: () => unknown): void {
  const countBefore = acceptor.synced.length;
  call();
  run.expect(SYNCED_COUNT, acceptor.synced.length - countBefore,
    anyValueThat('at least 1', count => count !== 0));
}

/** These reach an acceptor that has accepted 3:water, and has promised ballot 9. */
const LATE_MESSAGES: readonly ((acceptor: OneServer) => unknown)[] = [
  acceptor => acceptor.prepare(2),
  acceptor => acceptor.prepare(9),
  acceptor => acceptor.accept(3, 'water'),
  acceptor => acceptor.accept(5, 'milk'),
];

export const tests = [
  directCase({
    step: 5, name: 'direct-saves-promise', calls: 'paxos/paxos.handlePrepare',
    title: 'handlePrepare appends and syncs each new promise before it returns',
    why: {
      [SYNCED_COUNT]: 'A crash loses what is not synced, and then the acceptor breaks its promise.',
    },
  }, run => {
    const acceptor = new OneServer(run);
    for (const ballot of [2, 5]) expectSynced(run, acceptor, () => acceptor.prepare(ballot));
  }),

  directCase({
    step: 5, name: 'direct-saves-proposal', calls: 'paxos/paxos.handleAccept',
    title: 'handleAccept appends and syncs each new proposal before it returns',
    why: {
      [SYNCED_COUNT]: 'A crash loses what is not synced, and then a chosen value can be overruled.',
    },
  }, run => {
    const acceptor = new OneServer(run);
    acceptor.prepare(2);
    for (const ballot of [2, 5]) expectSynced(run, acceptor, () => acceptor.accept(ballot, 'milk'));
  }),

  directTest({
    step: 5, name: 'direct-restores-promise', calls: RESTORE,
    alsoCalls: ['paxos/paxos.handlePrepare', 'paxos/paxos.handleAccept'],
    title: 'restore brings back the latest promise',
    why: {
      'the answer': 'Before the crash, this acceptor promised ballot 9. The records must hold ' +
        'every promise, including one that was made by accepting.',
    },
  }, ['by a Prepare', 'by an Accept'], (run, promised) => {
    const acceptor = new OneServer(run);
    acceptor.prepare(2);
    if (promised === 'by a Prepare') acceptor.prepare(9);
    else acceptor.setUpAccepted(9, 'milk');
    acceptor.crashAndRestore();
    run.expect('the answer', acceptor.prepare(5), {type: 'Refused', ballot: 5, promised: 9});
  }),

  directTest({
    step: 5, name: 'direct-restores-proposal', calls: RESTORE,
    alsoCalls: ['paxos/paxos.handlePrepare', 'paxos/paxos.handleAccept'],
    title: 'restore brings back the latest accepted proposal',
    why: {
      'the answer.type': 'This acceptor has promised no later ballot, so it takes part in this ' +
        'one.',
      'the answer.accepted': 'The latest accepted proposal may be chosen. So it must survive a ' +
        'crash, whatever records were written after it.',
    },
  }, [[], [5], [5, 6]], (run, laterBallots) => {
    const acceptor = new OneServer(run);
    acceptor.setUpAccepted(2, 'milk');
    acceptor.setUpAccepted(3, 'water');
    for (const ballot of laterBallots) acceptor.prepare(ballot);
    acceptor.crashAndRestore();
    const accepted = {ballot: 3, value: 'water'};
    run.expect('the answer', acceptor.prepare(8), {type: 'Promised', ballot: 8, accepted});
  }),

  directTest({
    step: 5, name: 'direct-restores-after-late', calls: RESTORE,
    alsoCalls: ['paxos/paxos.handlePrepare', 'paxos/paxos.handleAccept'],
    title: 'restore brings back the same acceptor after a late or repeated message',
  }, LATE_MESSAGES, (run, sendLate) => {
    const acceptor = new OneServer(run);
    acceptor.setUpAccepted(3, 'water');
    acceptor.prepare(9);
    sendLate(acceptor);
    acceptor.crashAndRestore();
    run.expect('the answer', acceptor.accept(8, 'tea'), {type: 'Refused', promised: 9},
      'This acceptor has promised ballot 9. A late message must not save an earlier promise.');
    run.expect('the answer', acceptor.prepare(11), {accepted: {ballot: 3, value: 'water'}},
      'This acceptor has accepted only 3:water. A late message must not save anything else.');
  }),

  directCase({
    step: 5, name: 'direct-restores-twice', calls: RESTORE,
    alsoCalls: ['paxos/paxos.handlePrepare', 'paxos/paxos.handleAccept'],
    title: 'restore brings back the same proposal after a second crash',
    why: {'the answer.accepted': 'The proposal may be chosen, so it must survive every crash.'},
  }, run => {
    const acceptor = new OneServer(run);
    acceptor.setUpAccepted(3, 'water');
    const crashAndAsk = (ballot: number): void => {
      acceptor.crashAndRestore();
      run.expect('the answer', acceptor.prepare(ballot), {accepted: {ballot: 3, value: 'water'}});
    };
    run.setUp('a proposal that has survived one crash', () => crashAndAsk(5));
    crashAndAsk(8);
  }),

  directCase({
    step: 5, name: 'direct-no-second-value', calls: RESTORE,
    title: 'restore does not let a ballot from before the crash get a second value',
    why: {
      'the result of receivePromised': 'If state.ballot is restored without state.value, late ' +
        'promises give that ballot a value again. It is safe to restore neither.',
    },
  }, run => {
    const proposer = new OneServer(run, {servers: 5});
    proposer.prepare(2);
    proposer.askForTea(['S2', 'S3']);
    proposer.acceptOwn();
    proposer.crashAndRestore();
    const sameAccept = {type: 'Accept', value: 'tea'};
    for (const from of ['S2', 'S4', 'S5']) {
      const accepted = from === 'S2' ? null : {ballot: 2, value: 'milk'};
      const accept = proposer.promised(from, {accepted});
      run.expect('the result of receivePromised', accept, oneOf(undefined, sameAccept));
    }
  }),
];
