/**
 * The pasts of one server in a table of labs 3 to 5: it has voted, followed, stood or led, or a
 * leader has replaced its entries.
 *
 * Promises: after its past the server has the log and the term that the row begins with. It has
 * the row's vote too, unless the row moves on to a later term at once. In that case it keeps the
 * state from its past. Only such a row catches a handler that reads the old term's state too early.
 * Read next: scenario/past.ts; tests/5-election/ballot.ts, for a table that uses them.
 */
import type {RaftMessage, ServerId} from '../../raft/messages';
import type {Scene} from '../../scenario/definition';
import {SkippedPast} from '../../scenario/past';
import type {Past} from '../../scenario/past';
import type {Cluster} from './cluster/cluster';
import {entriesOf} from './cluster/cluster-parts';
import type {InitialServer} from './cluster/cluster-parts';
import {drawLog} from './cluster/server-view';

/** Rows add this to their terms, except those of entries, so that a past has room before them. */
export const TERMS_LATER = 100;

export interface RowStart<R> {
  /** The row with its later terms. */
  readonly row: R;
  /** The disks that this row would begin with. Only these servers start, which saves time. */
  readonly initial: Readonly<Record<ServerId, InitialServer>> | undefined;
  readonly server: ServerId;
  /** The server that the row is about besides, such as the sender of its message. */
  readonly other: ServerId;
  /** The server's next step: it hears of a later term, stands or is appointed, or neither. */
  readonly next: 'later term' | 'stands' | 'same term';
  /** Labs 3 and 4 have no votes. */
  readonly hasElections?: boolean;
  /** All by default. */
  readonly ways?: readonly WayName[];
}

type WayName = 'voted' | 'followed' | 'stood' | 'led' | 'lost entries';

type Played = Pick<Scene, 'cluster' | 'world'>;

interface Stage extends Pick<RowStart<unknown>, 'server' | 'other' | 'hasElections'> {
  readonly cluster: Cluster;
  readonly third: ServerId;
  readonly term: number;
  readonly log: string;
}

interface Way {
  told(other: ServerId): string;
  play(stage: Stage): Promise<unknown>;
  readonly needs?: 'elections' | 'entries';
  /** The log that the server boots with, if it is another one. */
  logBefore?(log: string, term: number): string;
}

const WAYS: Readonly<Record<WayName, Way>> = {
  voted: {
    told: other => `had voted for ${other}`, needs: 'elections',
    play: stage => askForVote(stage, stage.other),
  },
  followed: {told: other => `had followed ${other}`, play: follow},
  stood: {told: () => 'had stood for election', play: stand},
  led: {told: () => 'had led', play: lead},
  'lost entries': {
    told: () => 'had lost two entries to another leader', needs: 'entries', play: replaceEntries,
    logBefore: (log, term) => `${log.split(' ').slice(0, -1).join(' ')} ${term - 1} ${term - 1}`,
  },
};

export function pastsOfServer<R>(start: RowStart<R>): readonly Past<Played, R>[] {
  const {row, initial, server, other, next, hasElections = false} = start;
  const {log = '', currentTerm = TERMS_LATER, votedFor = null} = initial?.[server] ?? {};
  const has = {elections: hasElections, entries: log !== ''};
  const ways = start.ways?.map(name => WAYS[name]) ?? Object.values(WAYS);
  return ways.filter(({needs}) => needs === undefined || has[needs]).map(way => {
    const stays = votedFor === null &&
      (next === 'later term' || (next === 'stands' && way !== WAYS.led));
    const term = stays ? currentTerm : TERMS_LATER / 2;
    const before = {log: way.logBefore?.(log, term).trim() ?? log, currentTerm: term - 1};
    const disks = {...initial, [server]: before};
    return {
      told: `${server} ${way.told(other)} in term ${term}`, row,
      options: {initial: disks, serversPlayed: true},
      play: async ({cluster, world}) => {
        for (const id of Object.keys(disks)) world.boot(id);
        await cluster.now();
        const [third = other] = cluster.others(server, other);
        const stage = {...start, cluster, third, term, log};
        cluster.hold({});
        await way.play(stage);
        if (!stays) await moveOn({...stage, term: currentTerm}, votedFor);
        cluster.dropHeld();
        cluster.hold();
        expectArrived({...stage, term: currentTerm}, stays ? undefined : votedFor);
      },
    };
  });
}

function askForVote({cluster, server, term, log}: Stage, candidateId: ServerId): Promise<unknown> {
  const {index: lastLogIndex, term: lastLogTerm} = lastEntry(log);
  return cluster.receive(server, candidateId, {
    type: 'RequestVote', term, candidateId, lastLogIndex, lastLogTerm,
  });
}

/** The leader's first heartbeat is refused, and its second one is accepted. */
async function follow({cluster, server, other, term, log}: Stage): Promise<void> {
  const last = lastEntry(log);
  for (const previous of [{index: last.index + 1, term}, last]) {
    await cluster.receive(server, other, appendEntries({term, leaderId: other, previous}));
  }
}

/** With more than three servers the candidate has a vote, and no majority. */
async function stand({cluster, server, other, term, hasElections}: Stage): Promise<void> {
  if (hasElections !== true) return cluster.nominate(server, {term});
  await cluster.startElection(server);
  if (cluster.servers.length > 3) await cluster.receive(server, other, vote(term));
}

/** The leader has heard from each follower how far their logs agree. */
async function lead({cluster, server, term, log, hasElections}: Stage): Promise<void> {
  const followers = cluster.others(server);
  if (hasElections === true) {
    await cluster.startElection(server);
    for (const voter of followers) await cluster.receive(server, voter, vote(term));
  } else {
    await cluster.appoint(server, {term});
  }
  const entries = entriesOf(log);
  for (const follower of followers) {
    const held = cluster.view(follower).log;
    const shared = entries.findIndex((entry, n) => entry.term !== held[n]?.term);
    const type = 'AppendEntriesResults';
    if (shared !== -1) {
      await cluster.receive(server, follower, {
        type, term, success: false, prevLogIndex: entries.length, conflictIndex: shared + 1,
      });
    }
    await cluster.receive(server, follower, {
      type, term, success: true, matchIndex: shared === -1 ? entries.length : shared,
    });
  }
}

/** The last entry of the row's log replaces two of a later term, as in Figure 8 (d). */
function replaceEntries({cluster, server, third, term, log}: Stage): Promise<unknown> {
  const previous = lastEntry(log.split(' ').slice(0, -1).join(' '));
  return cluster.receive(server, third, {
    ...appendEntries({term, leaderId: third, previous}), entries: entriesOf(log).slice(-1),
  });
}

/** Late results tell the server of the row's term, and then it gives the row's vote. */
async function moveOn(stage: Stage, votedFor: ServerId | null): Promise<void> {
  const {cluster, server, third, term} = stage;
  await cluster.receive(server, third, {
    type: 'AppendEntriesResults', term: votedFor === server ? term - 1 : term, success: false,
    prevLogIndex: 1,
  });
  if (votedFor === server) await cluster.startElection(server);
  else if (votedFor !== null) await askForVote(stage, votedFor);
}

/** @param votedFor undefined if any vote will do. @throws SkippedPast */
function expectArrived(
  {cluster, server, term, log}: Stage, votedFor: ServerId | null | undefined,
): void {
  const {state, log: held} = cluster.view(server);
  const hasVote = votedFor === undefined || state.votedFor === votedFor;
  if (state.currentTerm === term && drawLog(held) === log && hasVote) return;
  throw new SkippedPast(`${server} is not where the row begins`);
}

interface Place {
  readonly index: number;
  readonly term: number;
}

function lastEntry(log: string): Place {
  const entries = entriesOf(log);
  return {index: entries.length, term: entries.at(-1)?.term ?? 0};
}

function appendEntries(
  {term, leaderId, previous}: {term: number; leaderId: ServerId; previous: Place},
): RaftMessage & {readonly type: 'AppendEntries'} {
  return {
    type: 'AppendEntries', term, leaderId, prevLogIndex: previous.index,
    prevLogTerm: previous.term, entries: [], leaderCommit: 0,
  };
}

function vote(term: number): RaftMessage {
  return {type: 'RequestVoteResults', term, voteGranted: true};
}
