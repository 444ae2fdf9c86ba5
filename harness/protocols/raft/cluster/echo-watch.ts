/**
 * Ends a world in which a leader replies to every answer with another request that has no news.
 *
 * Paper: §5.2.
 * Promises: a request is an echo only if it follows an answer that confirms the whole log, and says
 * the same as the last one. A new commitIndex is news, and so is a new round for a waiting read.
 * Read next: storm-watch.ts, which would end such a world only after many seconds, or never.
 */
import type {AppendEntriesArguments, RaftMessage, ServerId} from '../../../raft/messages';
import {LabFailure} from '../../../world/lab-failure';
import type {RaftCheck} from './raft-watch';
import type {ServerView} from './server-view';

/** A few echoes for each heartbeat are only wasteful, and are left to the tests of cost. */
const ECHOES_PER_INTERVAL = 4;
const EXCESS_MAX = 50;

interface Link {
  request: AppendEntriesArguments;
  sentAtMs: number;
  /** The time of the last request that had news. */
  readonly newsAtMs: number;
  /** Requests since then that followed an answer. */
  echoes: number;
  /** The echoes beyond ECHOES_PER_INTERVAL. */
  excess: number;
}

interface Echo {
  readonly leader: ServerId;
  readonly follower: ServerId;
  /** The sender of the answer, which need not be the follower that gets the request. */
  readonly confirmer: ServerId;
  readonly isNewRound: boolean;
}

export class EchoWatch implements RaftCheck {
  private readonly linksByLeader = new Map<ServerId, Map<ServerId, Link>>();
  /** A leader is listed while it handles an answer that confirms its whole log. */
  private readonly confirmersByLeader = new Map<ServerId, ServerId>();

  constructor(
    private readonly heartbeatIntervalMs: number,
    private readonly mayHaveRead: (leader: ServerId) => boolean,
  ) {}

  received({id, log}: ServerView, from: ServerId, message: RaftMessage): void {
    if (message.type !== 'AppendEntriesResults' || !message.success) return;
    if (message.matchIndex >= log.length) this.confirmersByLeader.set(id, from);
  }

  inputDone({id}: ServerView): void {
    this.confirmersByLeader.delete(id);
  }

  sent({id}: ServerView, to: ServerId, request: RaftMessage, atMs: number): void {
    if (request.type !== 'AppendEntries') return;
    const links = this.linksByLeader.get(id) ?? new Map<ServerId, Link>();
    this.linksByLeader.set(id, links);
    const link = links.get(to);
    if (link === undefined || this.hasNews(request, link.request)) {
      links.set(to, {request, sentAtMs: atMs, newsAtMs: atMs, echoes: 0, excess: 0});
      return;
    }
    const intervals = (atMs - link.sentAtMs) / this.heartbeatIntervalMs;
    const isNewRound = request.round !== link.request.round;
    link.request = request;
    link.sentAtMs = atMs;
    link.excess = Math.max(0, link.excess - ECHOES_PER_INTERVAL * intervals);
    const confirmer = this.confirmersByLeader.get(id);
    if (confirmer === undefined) return;
    link.echoes++;
    if (++link.excess <= EXCESS_MAX) return;
    refuseEchoes({leader: id, follower: to, confirmer, isNewRound}, link);
  }

  private hasNews(request: AppendEntriesArguments, last: AppendEntriesArguments): boolean {
    return request.entries.length > 0 || request.term !== last.term ||
      request.prevLogIndex !== last.prevLogIndex || request.leaderCommit !== last.leaderCommit ||
      request.round !== last.round && this.mayHaveRead(request.leaderId);
  }
}

function refuseEchoes(
  {leader, follower, confirmer, isNewRound}: Echo, {newsAtMs, sentAtMs, echoes}: Link,
): never {
  const reply = isNewRound ? 'a new round, though no read is waiting'
    : `a new request, though ${confirmer} lacks nothing`;
  throw new LabFailure({
    kind: 'cost', rule: 'answers-end-an-exchange', form: isNewRound ? 'round' : 'request',
    claim: `${leader} reacts to every answer with ${reply} — only the heartbeat timer may repeat ` +
      'a request without entries.',
    facts: [
      {who: leader, what: `last sent ${follower} something new`, atMs: newsAtMs},
      {who: leader, what: `has since sent it ${echoes} requests right after an answer`,
        atMs: sentAtMs},
    ],
    why: {
      source: '§5.2',
      text: 'Every request gets an answer. If every answer causes another request, the exchange ' +
        'never ends, and uses up all available time and bandwidth.',
    },
    ...isNewRound ? {
      hint: 'When a majority has answered a round, do you start the next one only if a read is ' +
        'waiting for it?',
      functions: ['reads.roundAnswered'],
    } : {
      hint: 'Does resultsReceived send only if the follower lacks entries? It lacks some if its ' +
        'nextIndex is at most log.lastIndex.',
      functions: ['timing.resultsReceived'],
    },
  });
}
