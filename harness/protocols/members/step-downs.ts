/**
 * Remembers when each leader stepped down, and explains that to a test that needs it to lead.
 *
 * Source: Ongaro's dissertation, §6.2.
 * Promises: it says that a leader had heard a quorum only if it saw those answers arrive.
 * Read next: member-cluster.ts.
 */
import type {RaftMessage, ServerId} from '../../raft/messages';
import type {Fact} from '../../world/lab-failure';
import {fact, listed} from '../raft/checks/failures';
import type {Because} from '../raft/cluster/expectations';
import type {RaftCheck} from '../raft/cluster/raft-watch';
import type {ReportedState, ServerView} from '../raft/cluster/server-view';

export interface StepDown {
  /** This follows 'S1 stepped down': 'because it learned of term 3'. */
  readonly circumstance: string;
  readonly fact: Fact;
  readonly because: Because;
}

const ANSWERED = 'members/check-quorum.followerAnswered';
const IS_QUORUM = 'members/quorum.isQuorum';
const MAY_LEAD = 'members/configuration.mayLead';
const FINDS_VOTERS = 'members/configuration.configurationAt';

const HEARS_QUORUM: Because = {
  source: 'dissertation §6.2',
  functions: [ANSWERED, 'members/check-quorum.leadershipBegan', IS_QUORUM, FINDS_VOTERS],
  text: 'A leader that hears from a quorum in every election timeout stays. The voters can ' +
    'change during its term, so even a learner’s answer may count at the next check.',
};
const MAY_STAY: Because = {
  source: 'dissertation §4.2.2, §6.2', functions: [MAY_LEAD, FINDS_VOTERS, ANSWERED],
  text: 'A leader that a quorum answers gives up its term only when its own removal is committed.',
};
const NEEDS_ANSWERS: Because = {
  source: 'dissertation §4.1, §6.2', functions: [FINDS_VOTERS, 'timing.leadershipBegan'],
  text: 'A leader sends heartbeats to all members of its latest configuration. Without their ' +
    'answers, CheckQuorum makes it step down.',
};
const NOT_DEPOSED: Because = {
  source: 'dissertation §4.2.3, §9.6',
  functions: ['members/pre-vote.handlePreVote', 'members/pre-vote.receivePreVoteResults'],
  text: 'No server starts a later term while a quorum hears the leader, because its trials fail. ' +
    'Only a transfer skips the trial.',
};

export class StepDowns implements RaftCheck {
  private readonly latestByServer = new Map<ServerId, StepDown>();
  private readonly answerTimesByLeader = new Map<ServerId, Map<ServerId, number>>();
  private isInTimer = false;

  constructor(private readonly electionTimeoutMs: number) {}

  /** Returns undefined if the server leads, or has not led since it started. */
  findLatest(server: ServerId): StepDown | undefined {
    return this.latestByServer.get(server);
  }

  crashed({id}: ServerView): void {
    this.latestByServer.delete(id);
    this.answerTimesByLeader.delete(id);
    this.isInTimer = false;
  }

  fired(): void {
    this.isInTimer = true;
  }

  inputDone(): void {
    this.isInTimer = false;
  }

  received({id, state}: ServerView, from: ServerId, message: RaftMessage, atMs: number): void {
    const isAnswer =
      message.type === 'AppendEntriesResults' || message.type === 'InstallSnapshotResults';
    if (!isAnswer || message.term !== state.currentTerm) return;
    this.answerTimesByLeader.get(id)?.set(from, atMs);
  }

  stateChanged(server: ServerView, before: Readonly<ReportedState>, atMs: number): void {
    const {id, state} = server;
    if (state.role === before.role) return;
    if (state.role === 'leader') {
      this.latestByServer.delete(id);
      this.answerTimesByLeader.set(id, new Map());
    } else if (before.role === 'leader') {
      this.latestByServer.set(id, this.explain(server, before.currentTerm, atMs));
    }
  }

  private explain({id, state, voters = []}: ServerView, ledTerm: number, atMs: number): StepDown {
    if (state.currentTerm > ledTerm) {
      return {
        circumstance: `because it learned of term ${state.currentTerm}`,
        fact: fact(id, `stopped leading term ${ledTerm}`, atMs),
        because: NOT_DEPOSED,
      };
    }
    const heard = this.listHeard(id, atMs);
    const counted = voters.filter(voter => voter === id || heard.includes(voter));
    const answers = heard.length === 0 ? 'no answer' : `answers from ${listed(heard)}`;
    const evidence = fact(id, `had the voters ${listed(voters.toSorted())}, and ${answers} in ` +
      `the last ${this.electionTimeoutMs}ms`, atMs);
    if (2 * counted.length <= voters.length) {
      return {circumstance: 'when it heard no quorum', fact: evidence, because: NEEDS_ANSWERS};
    }
    // A timer changes neither the log nor commitIndex, so it cannot change what mayLead says.
    const because = this.isInTimer ? HEARS_QUORUM : MAY_STAY;
    return {circumstance: 'although it had heard a quorum', fact: evidence, because};
  }

  private listHeard(leader: ServerId, atMs: number): readonly ServerId[] {
    const answers = [...this.answerTimesByLeader.get(leader) ?? []];
    const recent = answers.filter(([, heardAtMs]) => atMs - heardAtMs < this.electionTimeoutMs);
    return recent.map(([follower]) => follower).sort();
  }
}
