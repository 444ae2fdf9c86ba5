/**
 * Tables: how far a follower's commitIndex goes after one AppendEntries.
 *
 * S1 leads term 2 with the log 1 2 2 2, and has committed all of it with S2. S3 is the follower
 * that is looked at; what it is told was true when it was sent, and may arrive late.
 * Paper: §5.3; Figure 2, "AppendEntries RPC", receiver, step 5.
 */
import {TERMS_LATER, pastsOfServer} from '../../harness/protocols/raft/pasts';
import type {RaftMessage} from '../../harness/raft/messages';
import {entriesOf, lab, section, table} from '../../harness/scenario';
import type {Past, ScenarioOptions, Scene} from '../../harness/scenario';
import {counted} from '../../harness/world/text-layout';
import {
  expectAppliedEntries, expectCommitted, expectLearned, whileLearning,
} from './expectations';

const LEADER = '1 2 2 2';

/** S2's results. */
const ALL_OF_IT: RaftMessage = {
  type: 'AppendEntriesResults', term: 2, success: true, matchIndex: 4,
};

interface Request {
  readonly prevLogIndex: number;
  /** How many entries follow the one at prevLogIndex; 0 for a heartbeat. */
  readonly carries: number;
  readonly leaderCommit: number;
}

interface LearnCase {
  readonly follower: string;
  readonly requests: readonly Request[];
  readonly commits: number;
  /** The term of the requests; 2 by default. */
  readonly term?: number;
  readonly because: string;
}

const heartbeat = (prevLogIndex: number, leaderCommit: number): Request =>
  ({prevLogIndex, carries: 0, leaderCommit});
const entries = (prevLogIndex: number, carries: number, leaderCommit: number): Request =>
  ({prevLogIndex, carries, leaderCommit});

const learning: LearnCase[] = [
  {follower: '1 2 2 2', requests: [heartbeat(4, 4)], commits: 4,
    because: 'a heartbeat carries the leader\'s commitIndex'},
  {follower: '', requests: [entries(0, 4, 2)], commits: 2,
    because: 'the leader sends more entries than it has committed'},
  {follower: '', requests: [entries(0, 4, 0)], commits: 0,
    because: 'it has the entries, but the leader has not committed them'},
  {follower: '1', requests: [heartbeat(1, 1)], commits: 1,
    because: 'the committed entry may be from an earlier term'},
  {follower: '', requests: [entries(0, 2, 4)], commits: 2,
    because: 'the leader has committed more entries than it sends'},
  {follower: '1', requests: [heartbeat(1, 4)], commits: 1,
    because: 'a heartbeat confirms entries up to prevLogIndex'},
  {follower: '1 1 1', requests: [heartbeat(1, 4)], commits: 1,
    because: 'its entries after prevLogIndex are from another leader'},
  {follower: '1 1 1 1', requests: [heartbeat(1, 3)], commits: 1,
    because: 'its log goes past leaderCommit, but has another leader\'s entries'},
  {follower: '1', requests: [heartbeat(4, 4)], commits: 0,
    because: 'it has no entry at the heartbeat\'s prevLogIndex'},
  {follower: '1 1 1', requests: [heartbeat(3, 4)], commits: 0,
    because: 'its entry at prevLogIndex has a different term'},
  {follower: '1', requests: [heartbeat(1, 1), entries(1, 3, 1), heartbeat(4, 4)], commits: 4,
    because: 'three requests arrive, and commitIndex keeps up'},
  {follower: '', requests: [entries(0, 4, 4), entries(0, 1, 1)], commits: 4,
    because: 'an old request does not lower commitIndex'},
  {follower: '', requests: [entries(0, 3, 3), heartbeat(1, 4)], commits: 3,
    because: 'a request with a low prevLogIndex does not lower commitIndex'},
  {follower: '1 1', requests: [heartbeat(1, 1), heartbeat(1, 4)], commits: 1,
    because: 'a higher leaderCommit does not commit entries after prevLogIndex'},
];

lab(4, 'commit', () => {
  section('Figure 2', 'what a follower learns', () => {
    table<LearnCase>(
      'a follower learns what is committed',
      {
        name: 'learn', points: 0.9, servers: 3, pastsBefore,
        // A past in which S3 commits early as a leader must be skipped, even if that was safe.
        about: ['never-goes-back', 'counts-its-own-term'],
      },
      learning,
      async ({cluster}, row) => {
        const {requests, commits, term = 2} = row;
        cluster.hold({});
        await cluster.appoint('S1', {term: 2});
        await cluster.receive('S1', 'S2', ALL_OF_IT);
        expectCommitted(cluster, {S1: 4}, {source: '§5.3', text: 'S2 has every entry that S1 ' +
          'has.'});

        await whileLearning(cluster, {id: 'S3', index: commits}, async () => {
          for (const one of requests) await cluster.receive('S3', 'S1', messageOf(one, term));
        });

        const why = {source: 'Figure 2, "AppendEntries RPC"', text: storyOf(row)};
        expectLearned(cluster, {S3: commits}, why);
        expectAppliedEntries(cluster, 'S3', entriesOf(LEADER).slice(0, commits));
      },
      initialOf,
    );
  });
});

function initialOf({follower}: LearnCase): ScenarioOptions['initial'] {
  return {
    S1: {log: LEADER, currentTerm: 2}, S2: {log: LEADER, currentTerm: 2}, S3: {log: follower},
  };
}

/** The requests come from a later term of S1, in which it has the same log. */
function pastsBefore(row: LearnCase): readonly Past<Scene, LearnCase>[] {
  return pastsOfServer({
    row: {...row, term: TERMS_LATER + 1}, server: 'S3', other: 'S1', next: 'later term',
    initial: {...initialOf(row), S3: {log: row.follower, currentTerm: TERMS_LATER}},
    ways: ['followed', 'led', 'lost entries'],
  });
}

/** What S3 held, what it was sent, and what follows. */
function storyOf({follower, requests, commits}: LearnCase): string {
  const sent = requests.map(({prevLogIndex, carries, leaderCommit}) =>
    `prevLogIndex=${prevLogIndex} with ${counted(carries, 'entry', 'entries')} and ` +
      `leaderCommit=${leaderCommit}`);
  return `S1's log is ${LEADER}, and S3's was ${follower === '' ? 'empty' : follower}. S1 sent ` +
    `${sent.join(', then ')}. So S3's commitIndex must be ${commits}. A follower commits up to ` +
    'leaderCommit, but only as far as a request that it accepts has confirmed its log.';
}

function messageOf({prevLogIndex, carries, leaderCommit}: Request, term: number): RaftMessage {
  const log = entriesOf(LEADER);
  return {
    type: 'AppendEntries', term, leaderId: 'S1', prevLogIndex,
    prevLogTerm: log[prevLogIndex - 1]?.term ?? 0,
    entries: log.slice(prevLogIndex, prevLogIndex + carries), leaderCommit,
  };
}
