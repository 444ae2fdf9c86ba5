/**
 * Direct tests of step 2 of lab 13a: asking for a trial, answering one, and counting the answers.
 *
 * Source: Ongaro's dissertation, §4.2.3 and §9.6.
 * Read next: check-quorum.ts.
 */
import type {PreVote} from '#solution/members/pre-vote';
import type {CaseRun} from '../../../harness/guests/direct/case-run';
import {directCase, directTest} from '../../../harness/guests/direct/direct-test';
import {newFollowerIn} from '../../../harness/guests/direct/sample-servers';
import {expectFields, readFields} from '../../../harness/guests/direct/server-case';
import type {PreVoteArguments, PreVoteResults, ServerId} from '../../../harness/raft';
import {memberServer} from './member-server';
import type {MemberServerOptions, MemberTestServer} from './member-server';

const BEGINS = {step: 2, calls: 'members/pre-vote.beginTrial'};
const ANSWERS = {step: 2, calls: 'members/pre-vote.handlePreVote'};
const COUNTS = {
  step: 2, calls: 'members/pre-vote.receivePreVoteResults', alsoCalls: [BEGINS.calls],
};
const LEADER_HEARD = 'members/pre-vote.leaderHeard';

const TIMEOUT_MS = 500;
const THREE_OF_FIVE = {servers: 5, voters: ['S1', 'S2', 'S3'], learners: ['S4']};
const REQUEST: PreVoteArguments = {nextTerm: 4, lastLogIndex: 3, lastLogTerm: 2};
const YES: PreVoteResults = {term: 3, nextTerm: 4, voteGranted: true};
const ELECTIONS = 'the number of calls of server.standForElection';
const GRANTED = 'result.voteGranted';

/** S1 is in term 3 with the log 1 1 2, unless a case says otherwise. */
class TrialServer {
  private constructor(
    private readonly run: CaseRun, readonly server: MemberTestServer, readonly preVote: PreVote,
  ) {}

  /** A design may take its own start for a sign of a leader, so one timeout passes first. */
  static async start(run: CaseRun, state: MemberServerOptions = {}): Promise<TrialServer> {
    const server = memberServer(run, {currentTerm: 3, log: '1 1 2', ...state});
    const file = run.load<{PreVote: typeof PreVote}>('members/pre-vote');
    const preVote = new file.PreVote(server);
    await run.settle(TIMEOUT_MS + 20);
    return new TrialServer(run, server, preVote);
  }

  static async inTrial(run: CaseRun, state: MemberServerOptions = {}): Promise<TrialServer> {
    const started = await TrialServer.start(run, state);
    run.setUp('a trial that is running', () => {
      run.call(started.preVote, 'beginTrial');
      started.expectElections(0);
    });
    return started;
  }

  expectAnswer(request: Partial<PreVoteArguments>, voteGranted: boolean): void {
    const results = this.run.call(this.preVote, 'handlePreVote', {...REQUEST, ...request});
    this.run.expect('result', results, {voteGranted});
  }

  receive(from: ServerId, results: Partial<PreVoteResults> = {}): void {
    this.run.call(this.preVote, 'receivePreVoteResults', from, {...YES, ...results});
  }

  expectElections(count: number): void {
    this.run.expect(ELECTIONS, this.server.stoodAtMs.length, count);
  }
}

type AnswerRow = readonly [MemberServerOptions, Partial<PreVoteArguments>, voteGranted: boolean];

async function expectAnswer(run: CaseRun, [state, request, voteGranted]: AnswerRow): Promise<void> {
  (await TrialServer.start(run, state)).expectAnswer(request, voteGranted);
}

type CountRow = readonly [MemberServerOptions, from: readonly ServerId[], Partial<PreVoteResults>?];

const expectElections = (count: number) =>
  async (run: CaseRun, [state, senders, results]: CountRow): Promise<void> => {
    const trial = await TrialServer.inTrial(run, state);
    for (const sender of senders) trial.receive(sender, results);
    trial.expectElections(count);
  };

export const tests = [
  directTest<readonly [MemberServerOptions, readonly ServerId[], PreVoteArguments]>({
    ...BEGINS, name: 'direct-asks-voters',
    title: 'beginTrial asks every other voter about the next term',
    why: 'A voter needs the next term and the end of this log to say whether it would vote.',
  }, [
    [{}, ['S2', 'S3'], REQUEST],
    [{...THREE_OF_FIVE, self: 'S2'}, ['S1', 'S3'], REQUEST],
    [{currentTerm: 0, log: ''}, ['S2', 'S3'], {nextTerm: 1, lastLogIndex: 0, lastLogTerm: 0}],
    [{currentTerm: 7, log: '1 5'}, ['S2', 'S3'], {nextTerm: 8, lastLogIndex: 2, lastLogTerm: 5}],
  ], async (run, [state, voters, request]) => {
    const {server, preVote} = await TrialServer.start(run, state);
    run.call(preVote, 'beginTrial');
    const receivers = server.preVotes.map(({to}) => to);
    const asked = server.configuration.voters.filter(voter => receivers.includes(voter));
    run.expect('the list of voters that were asked', asked, voters);
    for (const sent of server.preVotes) run.expect('request', sent.request, request);
  }),

  directCase({
    ...BEGINS, name: 'direct-trial-is-free',
    title: 'beginTrial changes nothing in the server\'s state',
  }, async run => {
    const trial = await TrialServer.start(run, {votedFor: 'S2'});
    const before = readFields(trial.server);
    run.call(trial.preVote, 'beginTrial');
    run.because('A server that cannot win must leave no trace. A later term would depose the ' +
      'leader.', () => {
      trial.expectElections(0);
      expectFields(run, trial.server, before);
    });
  }),

  directTest<readonly [nextTerm: number, voteGranted: boolean]>({
    ...ANSWERS, name: 'direct-next-term',
    title: 'handlePreVote says yes only to a later term, and names both terms',
    why: {
      [GRANTED]: 'The sender can win an election only in a term that is later than currentTerm.',
      'result.term': 'The sender gives this term to observeTerm, so it must be the real one.',
      'result.nextTerm': 'The sender needs its own nextTerm back, to find the trial.',
    },
  }, [[4, true], [9, true], [3, false], [2, false]], async (run, [nextTerm, voteGranted]) => {
    const {preVote} = await TrialServer.start(run);
    const results = run.call(preVote, 'handlePreVote', {...REQUEST, nextTerm});
    run.expect('result', results, {term: 3, nextTerm, voteGranted});
  }),

  directTest<AnswerRow>({
    ...ANSWERS, name: 'direct-compares-logs',
    title: 'handlePreVote says yes only to a log that is at least as up to date',
    why: {
      [GRANTED]: 'The answer must predict the real vote. The later last term wins, and only with ' +
        'equal last terms does the longer log win.',
    },
  }, [
    [{}, {lastLogIndex: 4}, true],
    [{}, {lastLogIndex: 2, lastLogTerm: 3}, true],
    [{log: '1 2 2'}, {lastLogIndex: 2}, false],
    [{}, {lastLogIndex: 9, lastLogTerm: 1}, false],
    [{log: ''}, {lastLogIndex: 0, lastLogTerm: 0}, true],
  ], expectAnswer),

  directCase({
    ...ANSWERS, name: 'direct-leader-refuses',
    title: 'handlePreVote says no on a leader',
    why: {[GRANTED]: 'A leader hears no heartbeats, but it knows best that there is a leader.'},
  }, run => expectAnswer(run, [{role: 'leader'}, {}, false])),

  directTest({
    ...ANSWERS, name: 'direct-hears-leader', alsoCalls: [LEADER_HEARD],
    title: 'handlePreVote says no for electionTimeoutMs after each leaderHeard',
  }, [TIMEOUT_MS, 150], async (run, electionTimeoutMs) => {
    const trial = await TrialServer.start(run, {leaderId: 'S2', settings: {electionTimeoutMs}});
    await run.because('This server has a leader that works. A yes would help to depose it.',
      async () => {
        for (let heartbeat = 0; heartbeat < 2; heartbeat++) {
          run.call(trial.preVote, 'leaderHeard');
          trial.expectAnswer({}, false);
          await run.wait(electionTimeoutMs - 20);
          trial.expectAnswer({}, false);
        }
      });
    await run.wait(40);
    run.because('The leader has been silent for electionTimeoutMs, and may be gone. leaderId ' +
      'still names it, because only a later term clears that.', () => trial.expectAnswer({}, true));
  }),

  directTest<AnswerRow>({
    ...ANSWERS, name: 'direct-anybody-answers',
    title: 'handlePreVote says yes on a candidate, after a vote, and on a non-voter',
    why: {
      [GRANTED]: 'A vote or a candidacy in this term says nothing about the next term. And a ' +
        'server may be a voter without knowing it yet. The sender decides whose answer counts.',
    },
  }, [
    [{role: 'candidate'}, {}, true],
    [{votedFor: 'S3'}, {}, true],
    [{...THREE_OF_FIVE, self: 'S4'}, {}, true],
    [{...THREE_OF_FIVE, self: 'S5'}, {}, true],
  ], expectAnswer),

  directTest<AnswerRow>({
    ...ANSWERS, name: 'direct-no-promise',
    title: 'handlePreVote changes nothing, and gives the same answer again',
    why: {
      currentTerm: 'Nobody is in nextTerm yet. A server that enters it deposes the leader.',
      [GRANTED]: 'A yes is no promise. The server that got the first one may never stand.',
      'the number of resets of the election timer': 'A server that cannot win asks again and ' +
        'again. If that resets this timer, this server may never begin its own trial.',
    },
  }, [
    [{}, {}, true],
    [{}, {nextTerm: 9}, true],
    [{votedFor: 'S3'}, {nextTerm: 9, lastLogTerm: 1}, false],
    [{role: 'leader'}, {nextTerm: 9}, false],
  ], async (run, [state, request, voteGranted]) => {
    const trial = await TrialServer.start(run, state);
    const before = readFields(trial.server);
    for (let asked = 0; asked < 2; asked++) {
      trial.expectAnswer(request, voteGranted);
      expectFields(run, trial.server, before);
      run.expect('the number of resets of the election timer', trial.server.electionTimerResets, 0);
    }
  }),

  directTest<CountRow>({
    ...COUNTS, name: 'direct-stands',
    title: 'receivePreVoteResults starts one election when a quorum has said yes',
    why: {
      [ELECTIONS]: 'This server supports its own trial. A yes counts even if its sender is in an ' +
        'earlier term. The trial ends with the yes that makes a quorum.',
    },
  }, [
    [{}, ['S2']],
    [THREE_OF_FIVE, ['S3']],
    [{servers: 5}, ['S2', 'S5']],
    [{}, ['S2'], {term: 1}],
    [{}, ['S2', 'S3', 'S2']],
  ], expectElections(1)),

  directTest<CountRow>({
    ...COUNTS, name: 'direct-too-few',
    title: 'receivePreVoteResults waits for a yes from enough different voters',
    why: {[ELECTIONS]: 'An election that this server cannot win only deposes the leader.'},
  }, [
    [{}, ['S2', 'S3'], {voteGranted: false}],
    [{servers: 4}, ['S2']],
    [{servers: 5}, ['S2', 'S2']],
    [THREE_OF_FIVE, ['S4', 'S5']],
  ], expectElections(0)),

  directCase({
    ...COUNTS, name: 'direct-outlasts-a-no',
    title: 'receivePreVoteResults goes on counting after a no',
    why: {[ELECTIONS]: 'One voter may still hear the old leader. The others can elect without it.'},
  }, async run => {
    const trial = await TrialServer.inTrial(run);
    trial.receive('S2', {voteGranted: false});
    trial.receive('S3');
    trial.expectElections(1);
  }),

  directCase({
    ...COUNTS, name: 'direct-other-term',
    title: 'receivePreVoteResults ignores a yes to another term',
    why: {[ELECTIONS]: 'That yes belongs to an earlier trial. Its sender may have a leader now.'},
  }, run => expectElections(0)(run, [{}, ['S2', 'S3'], {term: 2, nextTerm: 3}])),

  directCase({
    ...COUNTS, name: 'direct-no-trial',
    title: 'receivePreVoteResults ignores a yes while no trial is running',
    why: {[ELECTIONS]: 'After a restart, answers to a trial from before may still arrive.'},
  }, async run => {
    const trial = await TrialServer.start(run);
    trial.receive('S2');
    trial.receive('S3');
    trial.expectElections(0);
  }),

  directCase({
    ...COUNTS, name: 'direct-leader-ends-trial', alsoCalls: [LEADER_HEARD],
    title: 'receivePreVoteResults ignores a yes that comes after leaderHeard',
    why: {[ELECTIONS]: 'The leader is back, so the trial is over. An election would depose it.'},
  }, async run => {
    const trial = await TrialServer.inTrial(run);
    run.call(trial.preVote, 'leaderHeard');
    trial.receive('S2');
    trial.receive('S3');
    trial.expectElections(0);
  }),

  directCase({
    ...COUNTS, name: 'direct-new-trial',
    title: 'receivePreVoteResults counts from the start in each trial',
  }, async run => {
    const trial = await TrialServer.inTrial(run, {servers: 5});
    trial.receive('S2');
    await run.wait(TIMEOUT_MS);
    run.call(trial.preVote, 'beginTrial');
    trial.receive('S3');
    run.because('S2 said yes in the last trial, and may have a leader now. Only this server ' +
      'supports a new trial at first.', () => trial.expectElections(0));
    trial.receive('S4');
    run.because('S1, S3 and S4 are three of five.', () => trial.expectElections(1));
  }),

  directTest({
    ...COUNTS, name: 'direct-learns-term',
    title: 'receivePreVoteResults enters a later term, and leaves the trial of the old one',
  }, [4, 9], async (run, term) => {
    const trial = await TrialServer.inTrial(run);
    trial.receive('S2', {term, voteGranted: false});
    run.because('This server may have the best log. If it stays in its old term, the others ' +
      'refuse each of its trials.', () => expectFields(run, trial.server, newFollowerIn(term)));
    trial.receive('S3');
    run.because('S3 said yes to term 4, but this server would now stand in a later term.',
      () => trial.expectElections(0));
  }),
];
