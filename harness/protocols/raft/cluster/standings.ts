/**
 * Remembers how each server came by its role and its vote.
 *
 * A test may find a leader where it expects none, or no vote where it expects one. That harms data
 * only if the server never won its term, or if it had given a vote and forgot it.
 * Read next: cluster.ts, which asks; ../checks/votes-won.ts, which counts a candidate's votes.
 */
import type {ServerId} from '../../../raft/messages';
import type {RaftCheck} from './raft-watch';
import type {ServerView} from './server-view';

export class Standings implements RaftCheck {
  private readonly termsOfVotes = new Map<ServerId, number>();
  /** Each server last led this term by an election or by a test's appointment. */
  private readonly termsWon = new Map<ServerId, number>();
  private isAppointing = false;

  constructor(private readonly servers: readonly ServerId[]) {}

  called(_server: ServerView, method: string): void {
    this.isAppointing = method === 'appoint';
  }

  inputDone(): void {
    this.isAppointing = false;
  }

  stateChanged({id, state, voters}: ServerView, before: ServerView['state']): void {
    if (state.votedFor !== null) this.termsOfVotes.set(id, state.currentTerm);
    if (state.role !== 'leader') return;
    const isAlone = (voters ?? this.servers).length === 1;
    if (before.role === 'candidate' || isAlone || this.isAppointing) {
      this.termsWon.set(id, state.currentTerm);
    }
  }

  crashed({id}: ServerView): void {
    this.isAppointing = false;
    this.termsOfVotes.delete(id);
    this.termsWon.delete(id);
  }

  /** True if the server has held a vote in its current term, since it last started. */
  hasVoted({id, state}: ServerView): boolean {
    return this.termsOfVotes.get(id) === state.currentTerm;
  }

  hasWon({id, state}: ServerView): boolean {
    return this.termsWon.get(id) === state.currentTerm;
  }
}
