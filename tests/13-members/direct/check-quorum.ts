/**
 * Direct tests of step 3 of lab 13a. They accept any moment between one and two election timeouts.
 *
 * Source: Ongaro's dissertation, §6.2.
 * Read next: ../a-01-quorum.spec.ts.
 */
import type {CheckQuorum} from '#solution/members/check-quorum';
import type {CaseRun} from '../../../harness/guests/direct/case-run';
import {directCase, directTest} from '../../../harness/guests/direct/direct-test';
import type {Members, ServerId} from '../../../harness/raft';
import {changeMembers, memberServer} from './member-server';
import type {MemberServerOptions, MemberTestServer} from './member-server';

export const BEGAN = 'members/check-quorum.leadershipBegan';
export const ANSWERED = 'members/check-quorum.followerAnswered';
const CHECKS = {step: 3, calls: BEGAN, alsoCalls: [ANSWERED]};

const TIMEOUT_MS = 500;
/** A design that looks at its clock now and then may be this late. */
const SLACK_MS = 20;
const THREE_OF_FIVE = {servers: 5, voters: ['S1', 'S2', 'S3'], learners: ['S4']};
const STEPS_DOWN = 'the number of calls of server.stepDown';

const TOO_EARLY = 'Answers may be late or lost for a while. A leader waits for at least one ' +
  'electionTimeoutMs without a quorum.';
const TOO_LATE = 'While this leader sends heartbeats, its followers refuse every trial. It must ' +
  'step down after at most two electionTimeoutMs without a quorum.';

/** S1 has just won term 3. */
export class CheckedLeader {
  readonly checkQuorum: CheckQuorum;
  private readonly server: MemberTestServer;

  constructor(private readonly run: CaseRun, state: MemberServerOptions = {}) {
    this.server = memberServer(run, {role: 'leader', currentTerm: 3, ...state});
    const file = run.load<{CheckQuorum: typeof CheckQuorum}>('members/check-quorum');
    this.checkQuorum = new file.CheckQuorum(this.server);
    run.call(this.checkQuorum, 'leadershipBegan');
  }

  /** Lets `everyMs` pass before each round of answers. A server that has stepped down gets none. */
  async hear(
    followers: readonly ServerId[], {everyMs, times}: Record<'everyMs' | 'times', number>,
  ): Promise<void> {
    for (let round = 0; round < times && this.server.state.role === 'leader'; round++) {
      await this.run.wait(everyMs);
      if (this.server.steppedDownAtMs.length > 0) return;
      for (const follower of followers) {
        this.run.call(this.checkQuorum, 'followerAnswered', follower);
      }
    }
  }

  change(members: Members): void {
    changeMembers(this.run, this.server, members);
  }

  async loseAndWinAfter(ms: number): Promise<void> {
    const {run, checkQuorum, server: {state}} = this;
    Object.assign(state, {role: 'follower', currentTerm: 4});
    run.act('S1 learns of term 4: leadershipEnded()', () => checkQuorum.leadershipEnded());
    await run.wait(ms);
    Object.assign(state, {role: 'leader', currentTerm: 5});
    run.act('S1 wins term 5: leadershipBegan()', () => checkQuorum.leadershipBegan());
  }

  expectLeading(why: string): void {
    this.run.expect(STEPS_DOWN, this.server.steppedDownAtMs.length, 0, why);
  }

  expectSteppedDown(why: string): void {
    this.run.expect(STEPS_DOWN, this.server.steppedDownAtMs.length, 1, why);
  }

  /** From now on nobody answers. */
  async expectStepDownInTime(whyNotEarlier = TOO_EARLY): Promise<void> {
    const {electionTimeoutMs} = this.server.settings;
    await this.run.wait(electionTimeoutMs - 1);
    this.expectLeading(whyNotEarlier);
    await this.run.wait(electionTimeoutMs + 1 + SLACK_MS);
    this.expectSteppedDown(TOO_LATE);
  }
}

export const tests = [
  directTest({
    step: 3, name: 'direct-never-answered', calls: BEGAN,
    title: 'leadershipBegan makes a leader that nobody answers step down after one or two timeouts',
  }, [TIMEOUT_MS, 150, 2_000], (run, electionTimeoutMs) =>
    new CheckedLeader(run, {settings: {electionTimeoutMs}}).expectStepDownInTime()),

  directTest<readonly [MemberServerOptions, readonly ServerId[], everyMs: number]>({
    ...CHECKS, name: 'direct-stays',
    title: 'CheckQuorum keeps a leader that hears from a quorum in every timeout',
  }, [
    [{}, ['S2', 'S3'], 200],
    [{}, ['S3'], 200],
    [THREE_OF_FIVE, ['S2'], 200],
    [{servers: 5}, ['S2', 'S5'], 470],
  ], async (run, [state, followers, everyMs]) => {
    const leader = new CheckedLeader(run, state);
    await leader.hear(followers, {everyMs, times: 12});
    leader.expectLeading('The leader counts too. Together with these followers it is a quorum ' +
      'of the voters, in every electionTimeoutMs.');
  }),

  directTest({
    ...CHECKS, name: 'direct-answers-stop',
    title: 'CheckQuorum counts an answer only for one or two timeouts',
  }, [1, 4, 5, 13], async (run, times) => {
    const leader = new CheckedLeader(run);
    await run.setUp('a leader whose followers answer', async () => {
      await leader.hear(['S2', 'S3'], {everyMs: 120, times});
      leader.expectLeading(TOO_EARLY);
    });
    await leader.expectStepDownInTime();
  }),

  directTest<readonly [MemberServerOptions, readonly ServerId[]]>({
    ...CHECKS, name: 'direct-too-few-answer',
    title: 'CheckQuorum does not keep a leader that hears from too few voters',
  }, [
    [{servers: 5}, ['S2']],
    [{servers: 4}, ['S2']],
    [THREE_OF_FIVE, ['S4', 'S5']],
    [{servers: 4, voters: ['S2', 'S3', 'S4']}, ['S2']],
  ], async (run, [state, followers]) => {
    const leader = new CheckedLeader(run, state);
    await leader.hear(followers, {everyMs: (2 * TIMEOUT_MS + SLACK_MS) / 6, times: 6});
    leader.expectSteppedDown('These servers are no quorum of the voters, however often they ' +
      'answer. So this leader cannot commit anything.');
  }),

  directTest({
    step: 3, name: 'direct-leads-again', calls: 'members/check-quorum.leadershipEnded',
    alsoCalls: [BEGAN],
    title: 'leadershipEnded leaves nothing that shortens this server\'s next term as the leader',
  }, [10, 250, 3_100], async (run, pauseMs) => {
    const leader = new CheckedLeader(run);
    await leader.hear(['S2'], {everyMs: 100, times: 1});
    await leader.loseAndWinAfter(pauseMs);
    await leader.expectStepDownInTime('A new leader gets a whole electionTimeoutMs to hear from ' +
      'a quorum. No timer and no time of its earlier term may cut that short.');
  }),

  directCase({
    ...CHECKS, name: 'direct-take-turns',
    title: 'CheckQuorum keeps a leader whose followers take turns to answer',
  }, async run => {
    const leader = new CheckedLeader(run, {servers: 5});
    for (const follower of ['S2', 'S3', 'S4', 'S5', 'S2', 'S3', 'S4', 'S5']) {
      await leader.hear([follower], {everyMs: 210, times: 1});
    }
    leader.expectLeading('Two followers answer in every electionTimeoutMs. They need not be the ' +
      'same two, and need not answer together.');
  }),
];
