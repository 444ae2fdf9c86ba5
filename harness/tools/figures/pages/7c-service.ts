/** The figures of lab 7c's chapter. */
import type {Figure} from '../figure';
import type {Moment} from '../moment';
import {exchanges} from '../story-lines';

export const page = 'labs/7-kv/c-chapter.md';

const APPEND = 'append "tea" to orders';
const SET_PIE = 'set pie = "5"';
const ORDER = `C1 ${APPEND}`;

const ELECTION = `# Three servers start with empty stores.
  S1's timer fires
  ${exchanges('S1', 'S2 S3')}
  # S1 wins term 1.`;

const ANA_ORDERS = `C1: append {"key":"orders","value":"tea"}
  C1 and S1 exchange messages`;

/** S2 leads, and C1 has just sent it the order again. */
const RETRY = `crash S1
  # Ana gets no answer, because S1 crashes.
  S2's timer fires
  S2 → S3 RequestVote
  S3 → S2 RequestVoteResults
  C1's timer fires
  # S2 wins term 2. Ana's till times out, and sends the request to S2.`;

const ANA_READS = `C1: get {"key":"orders"}
  C1 and S2 exchange messages
  S2 and S3 exchange messages
  C1 and S2 exchange messages
  lose all messages`;

const RETRY_BEFORE_APPLY = `lab 7, speed
  ${ELECTION}
  ${ANA_ORDERS}
  S1 → S2 AppendEntries
  lose all messages
  # Ana orders tea, with serial 1. S1 copies the entry to S2.
  ${RETRY}
  C1 and S2 exchange messages
  # S2 finds no session for Ana, and adds the request to its log.
  S2 and S3 exchange messages
  C1 and S2 exchange messages
  # S2 commits both entries, and applies them.
  ${ANA_READS}
  # Ana reads the orders.`;

function hasRead(run: Moment, orders: string): boolean {
  return run.operations.includes(`C1 get orders → "${orders}"`);
}

export const figures: readonly Figure[] = [{
  name: 'c-twice',
  story: `lab 7, speed
    ${ELECTION}
    ${ANA_ORDERS}
    ${exchanges('S1', 'S2 S3')}
    lose all messages
    # Ana orders tea. S1 commits and applies the order, but its answer is lost.
    C1's timer fires
    C1 and S2 exchange messages
    C1 and S1 exchange messages
    ${exchanges('S1', 'S2 S3 C1')}
    # Ana's till tries S2, which sends it back to S1. S1 takes the request for a new order.
    C1: get {"key":"orders"}
    ${exchanges('S1', 'C1 S2 S3 C1')}
    # Ana reads the orders, and finds two teas.`,
  flaw: 'the store does not detect a repeated request',
  mistake: 'c-K1-no-duplicate-detection',
  view: 'clients',
  notes: {S1: 'has applied both copies'},
  shows: run => run.terms('S1') === '1 1 1' &&
    run.operations.join() === `${ORDER} → 6,C1 get orders → "teatea"`,
}, {
  name: 'c-on-arrival',
  story: RETRY_BEFORE_APPLY,
  flaw: 'a repeated request is detected only on arrival',
  mistake: 'c-K2-detects-on-arrival-only',
  view: 'clients',
  notes: {S2: 'has carried out both copies'},
  shows: run => run.terms('S2') === '1 1 2 2' && hasRead(run, 'teatea'),
}, {
  name: 'c-once',
  story: RETRY_BEFORE_APPLY,
  at: 'times out',
  view: 'logs',
  notes: {S1: 'never answered Ana', S2: 'leads term 2, and commitIndex is 1'},
  shows: run => run.leaders === 'S2' && run.terms('S2') === '1 1 2' &&
    run.holders(APPEND) === 'S1 S2' && run.state('S2').commitIndex === 1 &&
    run.operations.join() === `${ORDER} → ?`,
  prediction: {
    choices: {
      A: run => run.terms('S2') === '1 1 2' && hasRead(run, 'tea'),
      B: run => run.terms('S2') === '1 1 2 2' && run.state('S2').commitIndex === 4 &&
        run.operations.includes(`${ORDER} → 3`) && hasRead(run, 'tea'),
      C: run => run.terms('S2') === '1 1 2 2' && hasRead(run, 'teatea'),
    },
    notes: {S2: 'index 4 changed nothing: orders is "tea"'},
  },
}, {
  name: 'c-same-index',
  story: `lab 7, snapshot-rpc
    ${ELECTION}
    cut S1 and S2
    cut S1 and S3
    C1: set {"key":"pie","value":"5"}
    C1 and S1 exchange messages
    lose all messages
    # S1 is cut off from the other servers. It puts Ana's pie=5 at index 2, and she waits.
    S2's timer fires
    S2 and S3 exchange messages
    # S2 wins term 2, and commits its no-op at index 2.
    heal S1 and S2
    ${"S2's timer fires\nS2 and S3 exchange messages\n".repeat(3)}
    S2 and S1 exchange messages
    S1 → C1 KvResults
    lose all messages
    # The network heals. S1 applies index 2, and confirms pie=5 to Ana.`,
  flaw: 'a request is confirmed once its index is applied',
  mistake: 'c-any-entry-will-do',
  at: 'commits its no-op',
  view: 'logs',
  notes: {S1: 'cut off, and Ana waits for index 2', S2: 'has committed index 2'},
  shows: run => run.holders(SET_PIE) === 'S1' && run.terms('S2') === '1 2' &&
    run.state('S2').commitIndex === 2 && run.operations.join() === `C1 ${SET_PIE} → ?`,
  prediction: {
    choices: {
      A: run => run.holders(SET_PIE) === '' && run.operations.join() === `C1 ${SET_PIE} → null`,
      B: run => run.operations.join() === `C1 ${SET_PIE} → ?`,
      C: run => run.holders(SET_PIE) !== '',
    },
    notes: {S1: 'has confirmed pie=5 to Ana'},
  },
}, {
  name: 'c-stale',
  story: `lab 7, snapshot-rpc
    ${ELECTION}
    C1: set {"key":"tea","value":"3"}
    ${exchanges('S1', 'C1 S2 S3 C1')}
    # Ana sets tea=3.
    cut S1 and S2
    cut S1 and S3
    S2's timer fires
    S2 and S3 exchange messages
    # S1 is cut off from the other servers, and S2 wins term 2.
    C2: set {"key":"tea","value":"4"}
    lose all messages
    C2's timer fires
    ${exchanges('S2', 'C2 S3 C2')}
    # Ben sets tea=4. His till finds S2, which confirms the new price.
    C1: get {"key":"tea"}
    C1 and S1 exchange messages
    lose all messages
    # Only then does Ana ask for the price. S1 answers from its own store.`,
  flaw: 'a leader answers reads without asking anybody',
  mistake: 'c-K6-leader-reads-at-once',
  view: 'clients',
  notes: {S1: 'cut off, with tea=3', S2: 'has confirmed tea=4'},
  shows: run => run.leaders === 'S1 S2' &&
    run.operations.slice(1).join() === 'C2 set tea = "4" → null,C1 get tea → "3"',
}, {
  name: 'c-forgotten',
  story: `lab 7, explored-service
    ${ELECTION}
    ${ANA_ORDERS}
    ${exchanges('S1', 'S2 S3')}
    lose all messages
    # Ana orders tea. S1 applies the order, but its answer is lost.
    C2: set {"key":"pie","value":"5"}
    ${exchanges('S1', 'C2 S2 S3 C2')}
    # Ben sets pie=5. The servers take snapshots, which have no sessions.
    crash and restart S2
    # S2 restarts, and restores its store from its snapshot.
    ${RETRY}
    ${exchanges('S2', 'C1 S3 C1')}
    ${ANA_READS}
    # S2 has no session for Ana, and carries out her order again.`,
  flaw: 'a snapshot leaves out the sessions',
  mistake: 'c-K3-snapshot-without-sessions',
  view: 'clients',
  notes: {S2: 'its restart lost the session'},
  shows: run => run.state('S2').snapshotIndex === 5 && run.leaders === 'S2' &&
    hasRead(run, 'teatea'),
}];
