/**
 * Direct tests of lab 13a's CheckQuorum while the members change, in steps 2 and 4 of lab 13b.
 *
 * Source: Ongaro's dissertation, §4.1, §4.2.2 and §6.2.
 * Does not: time a step-down. check-quorum.ts does that.
 * Read next: ../b-01-handing-over.spec.ts.
 */
import type {CaseRun} from '../../../harness/guests/direct/case-run';
import {directCase, directTest} from '../../../harness/guests/direct/direct-test';
import {ANSWERED, BEGAN, CheckedLeader} from './check-quorum';
import {ADDED, PROMOTED} from './configuration';

const NOTES = {calls: ANSWERED, alsoCalls: [BEGAN]};
const CHECKS = {calls: BEGAN, alsoCalls: [ANSWERED]};

const ONCE = {everyMs: 100, times: 1};
const FOR_THREE_TIMEOUTS = {everyMs: 250, times: 6};
const FIRST_VOTERS = ['S1', 'S2', 'S3'];
const WITHOUT_S1 = {voters: ['S2', 'S3'], learners: []};

/** S1 begins its term with three voters, and then adds and promotes S4 and S5. */
async function growToFive(run: CaseRun): Promise<CheckedLeader> {
  const leader = new CheckedLeader(run, {servers: 5, voters: FIRST_VOTERS});
  const voters = [...FIRST_VOTERS];
  for (const newcomer of ['S4', 'S5']) {
    const followers = [...voters.slice(1), newcomer];
    leader.change({voters, learners: [newcomer]});
    await leader.hear(followers, ONCE);
    voters.push(newcomer);
    leader.change({voters, learners: []});
    await leader.hear(followers, ONCE);
  }
  return leader;
}

async function beginToLeave(run: CaseRun): Promise<CheckedLeader> {
  const leader = new CheckedLeader(run);
  await leader.hear(['S2', 'S3'], ONCE);
  leader.change(WITHOUT_S1);
  return leader;
}

export const tests = [
  directCase({
    ...NOTES, step: 2, name: 'direct-new-voters-answer',
    title: 'CheckQuorum counts voters that have joined during this term',
  }, async run => {
    const leader = await growToFive(run);
    await leader.hear(['S4', 'S5'], FOR_THREE_TIMEOUTS);
    leader.expectLeading('S1, S4 and S5 are a quorum of the five voters. The voters can change ' +
      'during a term, so a list from leadershipBegan goes out of date.');
  }),

  directCase({
    ...CHECKS, step: 2, name: 'direct-old-voters-answer',
    title: 'CheckQuorum does not keep a leader that hears only a quorum of earlier voters',
  }, async run => {
    const leader = await growToFive(run);
    await leader.hear(['S2'], FOR_THREE_TIMEOUTS);
    leader.expectSteppedDown('S1 and S2 were a quorum of the first three voters. Now there are ' +
      'five, so this leader cannot commit anything.');
  }),

  // The pauses cover every phase of a timeout, so a periodic check falls into one of them.
  directTest({
    ...NOTES, step: 2, name: 'direct-promoted-pauses',
    title: 'CheckQuorum counts the answers that a voter gave while it was still a learner',
  }, [3, 4, 5], async (run, times) => {
    const leader = new CheckedLeader(run, {servers: 4, ...ADDED});
    await leader.hear(['S2', 'S4'], {everyMs: 170, times});
    leader.change(PROMOTED);
    await leader.hear(['S2'], {everyMs: 100, times: 2});
    await leader.hear(['S2', 'S4'], {everyMs: 100, times: 3});
    leader.expectLeading('S2 and S4 have answered in every electionTimeoutMs, and with S1 they ' +
      'are a quorum. A learner may be a voter by the next check, so note its answers too.');
  }),

  directCase({
    ...CHECKS, step: 4, name: 'direct-leaves-unheard',
    title: 'CheckQuorum does not count a leader that is removing itself',
  }, async run => {
    const leader = await beginToLeave(run);
    await leader.hear(['S2'], FOR_THREE_TIMEOUTS);
    leader.expectSteppedDown('S1 is no voter any more, and S2 alone is no quorum of S2 and S3. ' +
      'Leave it to isQuorum whether the leader counts.');
  }),

  directCase({
    ...CHECKS, step: 4, name: 'direct-leaves-heard',
    title: 'CheckQuorum keeps a leader that is removing itself while a quorum answers',
  }, async run => {
    const leader = await beginToLeave(run);
    await leader.hear(['S2', 'S3'], FOR_THREE_TIMEOUTS);
    leader.expectLeading('S2 and S3 are a quorum without S1. It leads until its removal is ' +
      'committed, so mayLead must allow that.');
  }),
];
