/**
 * A server whose cluster can change, as your files of lab 13 see it, and its three new messages.
 *
 * Source: Ongaro's dissertation, §3.10, chapter 4, §6.2 and §9.6.
 * Promises: a message leaves when the input is over, after what changed was saved.
 * Given. You need not change this file.
 * Read next: skeleton/members/quorum.ts.
 */
import type {ServerId} from './messages';
import type {TimedServer} from './timed-server';

/** A log entry whose command is `{members}` changes the cluster. */
export type Members = {
  /** Only these servers count toward a quorum. There are always at least two. */
  readonly voters: readonly ServerId[];
  /** These servers get the log, but count for nothing. */
  readonly learners: readonly ServerId[];
};

/** `index` is the log entry that names these members. It is 0 for the cluster's first members. */
export type Configuration = Members & {readonly index: number};

export type MemberChange = {
  readonly kind: 'add' | 'promote' | 'remove';
  readonly id: ServerId;
};

export type ChangeRefusal = 'busy' | 'behind' | 'invalid';

export type PreVoteArguments = {
  /** The sender would stand for election in this term. Nobody enters it because of a PreVote. */
  readonly nextTerm: number;
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
};

export type PreVoteResults = {
  /** This is the currentTerm of the server that answers. */
  readonly term: number;
  /** This is copied from the request, so that the answer is counted in the right trial. */
  readonly nextTerm: number;
  readonly voteGranted: boolean;
};

export type TimeoutNowArguments = {
  /** This is the currentTerm of the leader that hands over. */
  readonly term: number;
};

export type MemberMessage =
  | ({readonly type: 'PreVote'} & PreVoteArguments)
  | ({readonly type: 'PreVoteResults'} & PreVoteResults)
  | ({readonly type: 'TimeoutNow'} & TimeoutNowArguments);

/** `servers` still lists all machines, whether they are members or not. */
export interface MemberServer extends TimedServer {
  /** All machines but this one. */
  readonly others: readonly ServerId[];
  /** The members right now. From lab 13b on, your configurationAt finds them for the whole log. */
  readonly configuration: Configuration;
  /** The members before the log had any entry. */
  readonly firstConfiguration: Configuration;
  /** The configuration that was saved with state.snapshot, or undefined without a snapshot. */
  readonly snapshotConfiguration: Configuration | undefined;
  /** Returns the members that the entry at this index names, or undefined for any other entry. */
  membersAt(index: number): Members | undefined;
  /** Starts a real election, with no trial before it. It does nothing on a leader. */
  standForElection(): void;
  /** Makes a leader a follower in the same term. */
  stepDown(): void;
  sendPreVote(voter: ServerId, request: PreVoteArguments): void;
  /** Tells a server to stand for election at once. The message carries currentTerm. */
  sendTimeoutNow(target: ServerId): void;
}
