/**
 * The ideas of labs 1 to 7 that a quiz asks about. The first idea of a lab is its main one.
 *
 * Read next: directed-stories.ts; watched.ts; harness/tutor/quiz/make-questions.ts.
 */
import type {Idea, ObjectTemplate, Template} from '../../../scenario/quiz-idea';
import {askedLog} from './asked-log';
import {askedNetwork} from './asked-network';
import {askedStore} from './asked-store';
import * as directed from './directed-stories';
import {drawnCluster, freshCluster, clusterWithPast, clusterWithSnapshots} from './drawn-stories';
import * as watched from './watched';

const OF_LINES = ['line matters', 'without line', 'missing line'] as const;
const OF_OBJECTS: readonly ObjectTemplate[] = ['result', 'which', ...OF_LINES];
const OF_MESSAGES: readonly Template[] = ['result', 'which', 'in order', ...OF_LINES];

const LOG: readonly Idea[] = [{
  name: 'which entries a request replaces',
  rule: 'Only a conflict removes entries: a different term at the same index. That entry and ' +
    'everything after it are removed. Entries that match stay, and so does everything after them ' +
    '(§5.3).',
  files: ['log.ts'], templates: OF_OBJECTS, drawObject: chance => askedLog(chance, 'accepted'),
}, {
  name: 'the consistency check',
  rule: 'A log accepts a request only if it has an entry at prevLogIndex, and that entry has the ' +
    'term prevLogTerm. Otherwise it returns false and changes nothing (§5.3).',
  files: ['log.ts'], templates: OF_OBJECTS, drawObject: chance => askedLog(chance, 'refused'),
}];

const NETWORK: readonly Idea[] = [{
  name: 'links that are cut and healed',
  rule: 'A message arrives only if its link works both when it is sent and when it is due. A ' +
    'link has one direction, and healing it does not bring back a lost message.',
  files: ['network.ts'], templates: OF_OBJECTS, drawObject: chance => askedNetwork(chance, 'cuts'),
}, {
  name: 'copies, duplicates and restarts',
  rule: 'A message is copied when it is sent, and may be duplicated then. A restart loses the ' +
    'messages that have arrived, but not those that are still on their way.',
  files: ['network.ts'], templates: OF_OBJECTS,
  drawObject: chance => askedNetwork(chance, 'copies'),
}];

const REPLICATION: readonly Idea[] = [{
  name: 'what a leader learns from results',
  rule: 'Results count only for the leader of their term. A success raises matchIndex and ' +
    'nextIndex, but never lowers them. A refusal moves nextIndex back as far as its hint allows, ' +
    'unless it answers an older request (§5.3).',
  files: ['replication.ts'], templates: [...OF_MESSAGES, 'reaction'],
  begin: drawnCluster(3), direct: directed.replicating, watched: watched.NEXT_INDEX,
  isAbout: ({type, term}, {role, currentTerm = 0}) =>
    type === 'AppendEntriesResults' && role === 'leader' && Number(term) <= currentTerm,
}, {
  name: 'what a follower does with AppendEntries',
  rule: 'A follower refuses a request of an earlier term, and one whose previous entry it does ' +
    'not have. Otherwise it removes only conflicting entries, and adds the new ones (§5.3).',
  files: ['replication.ts'], templates: ['reaction', ...OF_MESSAGES],
  begin: drawnCluster(3), direct: directed.replicating, watched: watched.LOG,
  isAbout: ({type, entries}) =>
    type === 'AppendEntries' && Array.isArray(entries) && entries.length > 0,
}, {
  name: 'terms',
  rule: 'A server that sees a later term becomes a follower in that term, and has not voted in ' +
    'it. A message of an earlier term changes nothing (§5.1).',
  files: ['terms.ts', 'replication.ts'], templates: OF_MESSAGES,
  begin: drawnCluster(3), direct: directed.replicating, watched: watched.TERM,
  isAbout: ({term}, {currentTerm}) => term !== currentTerm,
}];

const COMMIT: readonly Idea[] = [{
  name: 'which entries a leader commits',
  rule: 'A leader commits the highest index that a majority has, itself included, but only if ' +
    'that entry is from its own term. Earlier entries are committed with it (§5.3, §5.4.2).',
  files: ['commit.ts'], templates: OF_MESSAGES,
  begin: drawnCluster(4), direct: directed.committing, watched: watched.COMMIT_INDEX,
  isAbout: ({matchIndex = 0}, {role, commitIndex = 0}) =>
    role === 'leader' && Number(matchIndex) > commitIndex,
}, {
  name: 'how a follower learns what is committed',
  rule: 'If a follower accepts a request, it commits up to leaderCommit, but not beyond the last ' +
    'entry that this request confirms. commitIndex never decreases (Figure 2).',
  files: ['commit.ts'], templates: OF_MESSAGES,
  begin: drawnCluster(4), direct: directed.learning, watched: watched.COMMIT_INDEX,
  isAbout: ({type, leaderCommit}, {commitIndex}) =>
    type === 'AppendEntries' && leaderCommit !== commitIndex,
}];

const ELECTION: readonly Idea[] = [{
  name: 'who gets a vote',
  rule: 'A server votes for at most one candidate per term, and only if that candidate\'s log is ' +
    'at least as up to date as its own: the later last term wins, then the longer log (§5.4.1).',
  files: ['election.ts'], templates: ['votes', 'reaction', ...OF_MESSAGES],
  begin: drawnCluster(5), direct: directed.electing, watched: watched.VOTE,
  isAbout: ({type}) => type === 'RequestVote',
}, {
  name: 'when a candidate wins',
  rule: 'A candidate counts each voter once, and only votes of its current term. It leads when ' +
    'it has more than half of all servers, itself included. A later term ends its election (§5.2).',
  files: ['election.ts'], templates: ['loss', ...OF_MESSAGES],
  begin: drawnCluster(5), direct: directed.counting, watched: watched.VICTORY,
  isAbout: ({type}, {role}) => type === 'RequestVoteResults' && role === 'candidate',
}];

const TIMING: readonly Idea[] = [{
  name: 'when a read is safe',
  rule: 'A leader allows a read when a majority, itself included, has answered a round that ' +
    'began after the read, and an entry of its own term is applied. It refuses the read if it ' +
    'stops being the leader first (§8).',
  files: ['reads.ts'], templates: OF_MESSAGES,
  begin: freshCluster(6), direct: directed.reading, watched: watched.READ,
  isAbout: (_message, {role}) => role === 'leader',
}, {
  name: 'heartbeats and entries',
  rule: 'A follower is busy until it answers the entries that it was sent. The answer to a ' +
    'heartbeat does not free it. A busy follower gets only heartbeats, and a free one gets all ' +
    'entries that it lacks, at once (§5.3).',
  files: ['timing.ts'], templates: [...OF_MESSAGES, 'timer'], timerRole: 'leader',
  begin: freshCluster(6), direct: directed.gathering, watched: watched.SENT_ENTRIES,
  isAbout: ({type}, {role}) => type === 'AppendEntriesResults' && role === 'leader',
}, {
  name: 'the election timer',
  rule: 'A server restarts its election timer when it hears from the leader of its term, grants ' +
    'a vote, or starts an election. When the timer runs out, it starts an election (§5.2).',
  files: ['timing.ts', 'election.ts', 'replication.ts'],
  // A candidate asks again, or stands again: that depends on how long it has been one.
  templates: ['which', 'timer'], timerRole: 'follower',
  begin: drawnCluster(6), direct: directed.electing, watched: watched.ELECTION_TIMER,
  // A leader that steps down starts a timer that it did not have.
  isAbout: (_message, {role}) => role === 'follower' || role === 'candidate',
}];

const KEY_VALUE_SYSTEM: readonly Idea[] = [{
  name: 'what survives a crash',
  rule: 'currentTerm, votedFor and the log are synced before a server answers, so they survive. ' +
    'commitIndex is lost, and starts again at 0 or at the end of the snapshot (Figure 2).',
  files: ['persistence.ts'], templates: ['crash', ...OF_LINES],
  begin: chance => chance.happens(0.5) ? clusterWithPast(chance) : clusterWithSnapshots(chance),
  direct: directed.anyMoment, isAbout: () => true,
}, {
  name: 'installing a snapshot',
  rule: 'A snapshot that goes beyond commitIndex replaces the log up to its last entry. Later ' +
    'entries stay only if the log has that entry. All of the snapshot counts as committed and ' +
    'applied (§7, Figure 13).',
  files: ['compaction.ts'], templates: ['result', 'reaction', 'without line', 'missing line'],
  begin: clusterWithSnapshots, direct: directed.catchingUp, watched: watched.INSTALLED,
  isAbout: ({type}) => type === 'InstallSnapshot',
}, {
  name: 'each command happens once',
  rule: 'A store remembers the last serial of each client, and saves it in its snapshot. A ' +
    'command with that serial or an earlier one changes nothing (§8).',
  files: ['kv-store.ts'], templates: OF_OBJECTS, drawObject: askedStore,
}];

/** Ideas by the number of their lab. */
export const RAFT_IDEAS: Readonly<Record<number, readonly Idea[]>> = {
  1: LOG, 2: NETWORK, 3: REPLICATION, 4: COMMIT, 5: ELECTION, 6: TIMING, 7: KEY_VALUE_SYSTEM,
};
