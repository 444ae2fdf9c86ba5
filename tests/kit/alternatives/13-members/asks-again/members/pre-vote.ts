/** A trial repeats its requests. A timer says whether there is a leader, also after a start. */
import type {MemberServer, PreVoteArguments, PreVoteResults, ServerId} from '#raft';
import {isQuorum} from '#solution/members/quorum';
import {observeTerm} from '#solution/terms';

interface Trial {
  readonly nextTerm: number;
  readonly supporters: ServerId[];
}

export class PreVote {
  private trial: Trial | null = null;
  private leaderTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(protected readonly server: MemberServer) {
    this.leaderHeard();
  }

  leaderHeard(): void {
    this.trial = null;
    clearTimeout(this.leaderTimer);
    this.leaderTimer = setTimeout(() => {
      this.leaderTimer = undefined;
    }, this.server.settings.electionTimeoutMs);
  }

  beginTrial(): void {
    this.trial = {nextTerm: this.server.state.currentTerm + 1, supporters: [this.server.self]};
    this.ask(this.trial);
  }

  handlePreVote({nextTerm, lastLogIndex, lastLogTerm}: PreVoteArguments): PreVoteResults {
    const {role, currentTerm: term, log} = this.server.state;
    const lead = lastLogTerm - log.lastTerm || lastLogIndex - log.lastIndex;
    const isFree = role !== 'leader' && this.leaderTimer === undefined;
    return {voteGranted: isFree && lead >= 0 && nextTerm > term, nextTerm, term};
  }

  receivePreVoteResults(from: ServerId, results: PreVoteResults): void {
    const {server, trial} = this;
    observeTerm(server, results.term);
    if (!this.isRunning(trial) || !results.voteGranted) return;
    if (results.nextTerm === trial.nextTerm) trial.supporters.push(from);
    if (isQuorum(server, trial.supporters)) server.standForElection();
  }

  private isRunning(trial: Trial | null): trial is Trial {
    return trial === this.trial && trial?.nextTerm === this.server.state.currentTerm + 1;
  }

  private ask(trial: Trial): void {
    if (!this.isRunning(trial)) return;
    const {server} = this;
    const {lastIndex: lastLogIndex, lastTerm: lastLogTerm} = server.state.log;
    for (const voter of server.configuration.voters) {
      if (trial.supporters.includes(voter)) continue;
      server.sendPreVote(voter, {nextTerm: trial.nextTerm, lastLogIndex, lastLogTerm});
    }
    setTimeout(() => this.ask(trial), server.settings.rpcTimeoutMs);
  }
}
