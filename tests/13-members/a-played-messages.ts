/**
 * The messages that lab 13a's stories send in a server's name, and the trials that they watch.
 *
 * A message that the test gives is lost on a cut link, like any other. So a story switches off the
 * voters that it plays.
 * Read next: a-01-quorum.spec.ts.
 */
import {acrossBox} from '../../harness/host/json';
import type {MemberCluster} from '../../harness/protocols/members';
import type {PreVoteArguments, PreVoteResults, ServerId} from '../../harness/raft';
import type {Because, Scene} from '../../harness/scenario';
import {SLACK_MS} from '../6-timing/candidacies';
import {listSpares, listVoters, timeouts, waitFor} from './a-verbs';

export interface MemberScene {
  readonly cluster: MemberCluster;
  readonly world: Scene['world'];
}

type TrialMessage =
  | ({readonly type: 'PreVote'} & PreVoteArguments)
  | ({readonly type: 'PreVoteResults'} & PreVoteResults);

interface Question {
  readonly voter: ServerId;
  readonly sender: ServerId;
  /** The default is the term after the voter's. */
  readonly nextTerm?: number;
}

/** The cluster's verbs take any message, but their types list only those of labs 3 to 7. */
type RaftMessage = Parameters<MemberCluster['receive']>[2];

/** An answer needs less than this in a calm network. */
const ANSWER_MS = 5;

export const PRE_VOTES = {type: 'PreVote' as RaftMessage['type']};
export const PRE_VOTE_RESULTS = {type: 'PreVoteResults' as RaftMessage['type']};

/** Cuts these voters off from all other voters. The test can still speak as a spare machine. */
export function cutOff(cluster: MemberCluster, ...voters: readonly ServerId[]): void {
  const groups = [...voters.map(voter => [voter]), listVoters(cluster, ...voters)];
  cluster.partition(...groups.map(group => [...group, ...listSpares(cluster)]));
}

/** A spare machine tells a server of a later term. */
export async function raiseTerm(
  cluster: MemberCluster, server: ServerId, term: number,
): Promise<void> {
  await cluster.receive(server, listSpares(cluster).at(-1)!, {
    type: 'AppendEntriesResults', term, success: false, prevLogIndex: 0,
  });
  cluster.expectTerm(server, term);
}

/** Lets a server that is cut off lead a term, and append commands. Returns its last index. */
export async function appendAlone(
  cluster: MemberCluster, server: ServerId, {term, count}: Record<'term' | 'count', number>,
): Promise<number> {
  await cluster.appoint(server, {term});
  for (let n = 1; n <= count; n++) await cluster.submit(server, `${server} ${n}`);
  return cluster.view(server).log.length;
}

interface Copy {
  readonly to: readonly ServerId[];
  /** The default is the leader's whole log. */
  readonly lastIndex?: number;
  readonly round?: number;
}

/** Sends the leader's log in its name, as a learner would get it, and lets the answers arrive. */
export async function copyLog(
  cluster: MemberCluster, leader: ServerId, {to, lastIndex, round}: Copy,
): Promise<void> {
  const {state: {currentTerm: term}, log} = cluster.view(leader);
  const entries = log.slice(0, lastIndex);
  for (const receiver of to) {
    await cluster.receive(receiver, leader, {
      type: 'AppendEntries', term, leaderId: leader, prevLogIndex: 0, prevLogTerm: 0, entries,
      leaderCommit: 0, ...round !== undefined && {round},
    });
  }
  await cluster.runFor(ANSWER_MS);
}

/** Sees the messages of trials that are sent from now on, and sends some itself. */
export class Trials {
  private readonly cluster: MemberCluster;
  private readonly sent: {readonly from: ServerId; readonly message: TrialMessage}[] = [];

  constructor({cluster, world}: MemberScene) {
    this.cluster = cluster;
    world.observe({
      effectKinds: ['send'],
      effect: (from, effect) => {
        if (effect.kind !== 'send' || !effect.message.includes('"PreVote')) return;
        this.sent.push({from, message: JSON.parse(effect.message) as TrialMessage});
      },
    });
  }

  countRequests(server: ServerId): number {
    return this.sent.filter(({from, message}) => from === server && message.type === 'PreVote')
      .length;
  }

  /** Waits until a server that hears no leader asks for support. */
  async waitForNext(server: ServerId, because: Because): Promise<void> {
    const before = this.countRequests(server);
    await waitFor(this.cluster, () => this.countRequests(server) > before, {
      what: `PreVote from ${server}, which hears no leader,`,
      withinMs: timeouts(this.cluster, 2) + SLACK_MS, because,
    });
  }

  /** Asks in the name of a sender that has the same log as the voter. */
  async ask({voter, sender, nextTerm}: Question): Promise<void> {
    const {log, state: {currentTerm}} = this.cluster.view(voter);
    await this.give(voter, sender, {
      type: 'PreVote', nextTerm: nextTerm ?? currentTerm + 1,
      lastLogIndex: log.length, lastLogTerm: log.at(-1)?.term ?? 0,
    });
  }

  async expectAnswer(question: Question, wanted: 'yes' | 'no', because: Because): Promise<void> {
    const {voter} = question;
    const countBefore = this.sent.length;
    await this.ask(question);
    const isGranted = this.sent.slice(countBefore).some(({from, message}) =>
      from === voter && message.type === 'PreVoteResults' && message.voteGranted);
    this.cluster.expectSame(voter, 'answered a PreVote with', isGranted ? 'yes' : 'no', wanted,
      because);
  }

  async sayYes(server: ServerId, senders: readonly ServerId[], nextTerm: number): Promise<void> {
    for (const sender of senders) {
      await this.give(server, sender, {
        type: 'PreVoteResults', term: nextTerm - 1, nextTerm, voteGranted: true,
      });
    }
  }

  async sayNo(
    server: ServerId, sender: ServerId, terms: Pick<PreVoteResults, 'term' | 'nextTerm'>,
  ): Promise<void> {
    await this.give(server, sender, {type: 'PreVoteResults', ...terms, voteGranted: false});
  }

  private async give(server: ServerId, sender: ServerId, message: TrialMessage): Promise<void> {
    await this.cluster.receive(server, sender, acrossBox<RaftMessage>(message));
  }
}
