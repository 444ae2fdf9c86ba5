/**
 * Direct tests of lab 13b's step 1: to whom a leader hands over, when, and for how long.
 *
 * Read next: configuration.ts.
 */
import type {Transfer} from '#solution/members/transfer';
import type {CaseRun} from '../../../harness/guests/direct/case-run';
import {directCase, directTest} from '../../../harness/guests/direct/direct-test';
import type {ServerId} from '../../../harness/raft';
import {memberServer} from './member-server';
import type {MemberServerOptions, MemberTestServer} from './member-server';

const TRANSFER_TO = 'members/transfer.transferTo';
const IS_TRANSFERRING = 'members/transfer.isTransferring';
const FOLLOWER_ANSWERED = 'members/transfer.followerAnswered';

const LAST_INDEX = 4;
const LEADER: MemberServerOptions = {
  role: 'leader', servers: 5, voters: ['S1', 'S2', 'S3'], learners: ['S4'], currentTerm: 2,
  log: '1 1 2 2', commitIndex: 3, matchIndex: {S2: 3, S3: 4, S4: 4, S5: 4},
  nextIndex: {S2: 5, S3: 5, S4: 5, S5: 5},
};
const TIMEOUTS_MS = [500, 150, 2_000];

const NEEDS_WHOLE_LOG = 'The target must store the leader’s last entry first, committed or not. ' +
  'Only matchIndex says what it stores.';
const IS_READY = 'The target stores the leader’s whole log, so it can win now.';
const STILL_RUNS = 'A transfer runs for electionTimeoutMs, before and after TimeoutNow is sent. ' +
  'A new entry would leave the target behind again.';
const IS_OVER = 'No transfer is running, so the leader takes commands and keeps its leadership.';

class Handover {
  readonly server: MemberTestServer;
  private readonly transfer: Transfer;

  constructor(private readonly run: CaseRun, options: MemberServerOptions = {}) {
    this.server = memberServer(run, {...LEADER, ...options});
    const file = run.load<{Transfer: typeof Transfer}>('members/transfer');
    this.transfer = run.act('new Transfer(server)', () => new file.Transfer(this.server));
  }

  begin(target: ServerId): boolean {
    return this.run.call(this.transfer, 'transferTo', target);
  }

  /** The follower answers. If it had not stored the whole log before, it has now. */
  confirm(follower: ServerId): void {
    this.server.state.matchIndex[follower] = LAST_INDEX;
    this.run.act(`${follower} has matchIndex ${LAST_INDEX}: followerAnswered('${follower}')`,
      () => this.transfer.followerAnswered(follower));
  }

  answer(follower: ServerId): void {
    this.run.call(this.transfer, 'followerAnswered', follower);
  }

  receiveTimeoutNow(term: number): void {
    this.run.call(this.transfer, 'handleTimeoutNow', {term});
  }

  loseAndWinAgain(): void {
    const {state} = this.server;
    Object.assign(state, {role: 'follower', currentTerm: state.currentTerm + 1});
    this.run.call(this.transfer, 'leadershipEnded');
    Object.assign(state, {role: 'leader', currentTerm: state.currentTerm + 1});
    this.run.note(`S1 wins term ${state.currentTerm}`);
  }

  expectRunning(isRunning: boolean, why: string): void {
    this.run.expect('result', this.run.read(this.transfer, 'isTransferring'), isRunning, why);
  }

  /** A design may send TimeoutNow from a timer, and more than once. */
  async expectSentTo(targets: readonly ServerId[], why: string): Promise<void> {
    await this.run.settle(20);
    const receivers = [...new Set(this.server.timeoutNows.splice(0))];
    this.run.expect('the list of servers that got TimeoutNow', receivers, targets, why);
  }
}

export const tests = [
  directTest({
    step: 1, name: 'direct-transfer-begins', calls: TRANSFER_TO, alsoCalls: [IS_TRANSFERRING],
    title: 'transferTo begins a transfer to another voter',
  }, ['S2', 'S3'], (run, target) => {
    const leader = new Handover(run);
    leader.expectRunning(false, IS_OVER);
    run.expect('result', leader.begin(target), true,
      'Any other voter may take over, even one that is behind.');
    leader.expectRunning(true, STILL_RUNS);
  }),

  directTest({
    step: 1, name: 'direct-transfer-refuses', calls: TRANSFER_TO, alsoCalls: [IS_TRANSFERRING],
    title: 'transferTo refuses this server, a learner and a non-member, and does nothing',
  }, ['S1', 'S4', 'S5'], async (run, target) => {
    const leader = new Handover(run);
    run.expect('result', leader.begin(target), false, 'Only another voter can take over.');
    leader.expectRunning(false, IS_OVER);
    await leader.expectSentTo([], IS_OVER);
  }),

  directCase({
    step: 1, name: 'direct-transfer-ready', calls: TRANSFER_TO, alsoCalls: [FOLLOWER_ANSWERED],
    title: 'transferTo leads to TimeoutNow for a target that already has the whole log',
  }, async run => {
    const leader = new Handover(run);
    leader.begin('S3');
    leader.answer('S3');
    await leader.expectSentTo(['S3'], IS_READY);
    leader.expectRunning(true, STILL_RUNS);
  }),

  directTest({
    step: 1, name: 'direct-transfer-waits', calls: FOLLOWER_ANSWERED, alsoCalls: [TRANSFER_TO],
    title: 'followerAnswered sends TimeoutNow when the target has the whole log, and not before',
  }, [3, 0], async (run, stored) => {
    const leader = new Handover(run, {matchIndex: {...LEADER.matchIndex, S2: stored}});
    leader.answer('S3');
    await leader.expectSentTo([], IS_OVER);
    leader.begin('S2');
    await leader.expectSentTo([], NEEDS_WHOLE_LOG);
    leader.answer('S3');
    await leader.expectSentTo([], 'S3 is not the target, and S2 still lacks an entry.');
    leader.answer('S2');
    await leader.expectSentTo([], NEEDS_WHOLE_LOG);
    leader.confirm('S2');
    await leader.expectSentTo(['S2'], IS_READY);
  }),

  directTest({
    step: 1, name: 'direct-transfer-gives-up', calls: TRANSFER_TO,
    alsoCalls: [IS_TRANSFERRING, FOLLOWER_ANSWERED],
    title: 'transferTo gives up after electionTimeoutMs, and can then begin again',
  }, TIMEOUTS_MS, async (run, electionTimeoutMs) => {
    const leader = new Handover(run, {settings: {electionTimeoutMs}});
    for (const target of ['S2', 'S3']) {
      leader.begin(target);
      await run.wait(0.8 * electionTimeoutMs);
      leader.answer(target);
      leader.expectRunning(true, STILL_RUNS);
      await run.wait(0.4 * electionTimeoutMs);
      leader.expectRunning(false, 'The target may be dead, and clients are waiting.');
      leader.server.timeoutNows.length = 0;
      leader.confirm(target);
      await leader.expectSentTo([], IS_OVER);
    }
  }),

  directCase({
    step: 1, name: 'direct-transfer-ends', calls: 'members/transfer.leadershipEnded',
    alsoCalls: [IS_TRANSFERRING],
    title: 'leadershipEnded leaves neither the target nor its timer for a later term',
  }, async run => {
    const leader = new Handover(run);
    const {electionTimeoutMs} = leader.server.settings;
    leader.begin('S2');
    await run.wait(0.5 * electionTimeoutMs);
    leader.loseAndWinAgain();
    leader.expectRunning(false, IS_OVER);
    leader.confirm('S2');
    await leader.expectSentTo([], IS_OVER);

    leader.begin('S3');
    await run.wait(0.8 * electionTimeoutMs);
    leader.expectRunning(true, 'The timer of the first transfer must not end the second one.');
  }),

  directCase({
    step: 1, name: 'direct-timeout-now', calls: 'members/transfer.handleTimeoutNow',
    title: 'handleTimeoutNow stands for election at once, but only for a message of currentTerm',
  }, async run => {
    const target = new Handover(run, {role: 'follower', matchIndex: {}, nextIndex: {}});
    const expectElections = async (count: number, why: string): Promise<void> => {
      await run.settle(20);
      const name = 'the number of calls of server.standForElection()';
      run.expect(name, target.server.stoodAtMs.length, count, why);
    };
    target.receiveTimeoutNow(1);
    await expectElections(0, 'This message is late. An election would depose a later leader.');
    target.receiveTimeoutNow(2);
    await expectElections(1, 'The leader of this term hands over, and waits for the election.');
    target.receiveTimeoutNow(2);
    await expectElections(1, 'This is a duplicate. A second election would undo the first one.');
  }),
];
