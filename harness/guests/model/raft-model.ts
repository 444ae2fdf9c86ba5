/**
 * A small Raft for lectures, in which six rules can be switched off.
 *
 * Paper: Figure 2. A seventh switch adds the no-op of §8, which the later lectures have.
 * Does not: fit any lab. It has no timers, snapshots, reads or sessions.
 * Read next: model-program.ts, which saves the state and sends the messages.
 */
import type {Command, LogEntry, RaftMessage, ServerId} from '../../raft/messages';

export interface Model {
  readonly name: ServerId;
  readonly others: readonly ServerId[];
  obeys: (rule: string) => boolean;
  readonly outbox: [ServerId, RaftMessage][];
  /** Each change makes a new array. */
  log: readonly LogEntry[];
  currentTerm: number;
  votedFor: ServerId | null;
  role: 'follower' | 'candidate' | 'leader';
  leaderId: ServerId | null;
  votesGranted: readonly ServerId[];
  commitIndex: number;
  lastApplied: number;
  nextIndex: Record<ServerId, number>;
  matchIndex: Record<ServerId, number>;
  electionTimerResets: number;
}

export type ModelInput =
  | (RaftMessage & {readonly from: ServerId})
  | {readonly type: 'restart' | 'timeout' | 'heartbeat' | 'switch'}
  | {readonly type: 'write'; readonly command: Command};

type Received<Type> = Extract<ModelInput, {readonly type: Type}>;

export function stepModel(me: Model, input: ModelInput): void {
  if ('term' in input && input.term > me.currentTerm) enterTerm(me, input.term);
  switch (input.type) {
    case 'restart':
      if (!me.obeys('remember-vote')) me.votedFor = null;
      break;
    case 'timeout':
      stand(me);
      break;
    case 'RequestVote':
      vote(me, input);
      break;
    case 'RequestVoteResults':
      if (input.voteGranted && input.term === me.currentTerm) countVote(me, input.from);
      break;
    case 'write':
      write(me, input.command);
      break;
    case 'heartbeat':
      for (const other of me.others) sendEntries(me, other);
      break;
    case 'AppendEntries':
      follow(me, input);
      break;
    case 'AppendEntriesResults':
      if (me.role === 'leader' && input.term === me.currentTerm) trackFollower(me, input);
      break;
    default:
  }
  if (me.role === 'leader') commit(me);
  me.lastApplied = me.commitIndex;
}

function enterTerm(me: Model, term: number): void {
  me.currentTerm = term;
  me.votedFor = null;
  takeRole(me, 'follower', null);
}

export function takeRole(me: Model, role: Model['role'], leaderId: ServerId | null): void {
  const followers = role === 'leader' ? me.others : [];
  me.role = role;
  me.leaderId = leaderId;
  me.votesGranted = [];
  me.nextIndex = Object.fromEntries(followers.map(other => [other, me.log.length + 1]));
  me.matchIndex = Object.fromEntries(followers.map(other => [other, 0]));
  for (const other of followers) sendEntries(me, other);
}

function stand(me: Model): void {
  enterTerm(me, me.currentTerm + 1);
  me.role = 'candidate';
  me.votedFor = me.name;
  me.electionTimerResets++;
  for (const other of me.others) {
    me.outbox.push([other, {
      type: 'RequestVote',
      term: me.currentTerm,
      candidateId: me.name,
      lastLogIndex: me.log.length,
      lastLogTerm: entryTerm(me, me.log.length),
    }]);
  }
  countVote(me, me.name);
}

function vote(me: Model, input: Received<'RequestVote'>): void {
  const hasOtherVote = me.votedFor !== null && me.votedFor !== input.from;
  const termsAhead = entryTerm(me, me.log.length) - input.lastLogTerm;
  const hasBetterLog = termsAhead === 0 ? me.log.length > input.lastLogIndex : termsAhead > 0;
  const refuses = input.term < me.currentTerm ||
    (me.obeys('vote-once') && hasOtherVote) ||
    (me.obeys('up-to-date') && hasBetterLog);
  if (!refuses) {
    me.votedFor = input.from;
    me.electionTimerResets++;
  }
  const term = me.currentTerm;
  me.outbox.push([input.from, {type: 'RequestVoteResults', term, voteGranted: !refuses}]);
}

function countVote(me: Model, voter: ServerId): void {
  if (me.role !== 'candidate' || me.votesGranted.includes(voter)) return;
  me.votesGranted = [...me.votesGranted, voter];
  if (!isMajority(me, me.votesGranted.length)) return;
  takeRole(me, 'leader', me.name);
  if (me.obeys('no-op')) write(me, null);
}

function write(me: Model, command: Command): void {
  me.log = [...me.log, {term: me.currentTerm, command}];
  // A follower that is behind gets the entry when it answers, or with the next heartbeat.
  for (const other of me.others) {
    if (me.nextIndex[other] === me.log.length) sendEntries(me, other);
  }
}

function sendEntries(me: Model, other: ServerId): void {
  const before = me.nextIndex[other]! - 1;
  me.outbox.push([other, {
    type: 'AppendEntries',
    term: me.currentTerm,
    leaderId: me.name,
    prevLogIndex: before,
    prevLogTerm: entryTerm(me, before),
    entries: me.log.slice(before),
    leaderCommit: me.commitIndex,
  }]);
}

function follow(me: Model, input: Received<'AppendEntries'>): void {
  const {from, prevLogIndex, entries} = input;
  const answer = {type: 'AppendEntriesResults', term: me.currentTerm} as const;
  const isStale = input.term < me.currentTerm;
  if (!isStale) {
    takeRole(me, 'follower', from);
    me.electionTimerResets++;
  }
  const lacksPrevious = entryTerm(me, prevLogIndex) !== input.prevLogTerm;
  if (isStale || (me.obeys('previous-entry') && lacksPrevious)) {
    const hint = prevLogIndex > me.log.length ? {conflictIndex: me.log.length + 1} : {};
    me.outbox.push([from, {...answer, ...hint, prevLogIndex, success: false}]);
    return;
  }
  const firstNew = entries.findIndex((entry, n) => entry.term !== me.log[prevLogIndex + n]?.term);
  if (firstNew !== -1) {
    me.log = me.log.slice(0, prevLogIndex + firstNew).concat(entries.slice(firstNew));
  }
  const matchIndex = prevLogIndex + entries.length;
  const safeIndex = Math.min(input.leaderCommit, matchIndex, me.log.length);
  if (safeIndex > me.commitIndex) me.commitIndex = safeIndex;
  me.outbox.push([from, {...answer, matchIndex, success: true}]);
}

function trackFollower(me: Model, input: Received<'AppendEntriesResults'>): void {
  const {from} = input;
  const known = me.matchIndex[from]!;
  if (input.success) {
    if (input.matchIndex <= known) return;
    me.matchIndex[from] = input.matchIndex;
    me.nextIndex[from] = input.matchIndex + 1;
  } else {
    const isLate = input.prevLogIndex <= known || input.prevLogIndex + 1 !== me.nextIndex[from];
    if (isLate) return;
    me.nextIndex[from] = Math.max(known + 1, input.conflictIndex ?? input.prevLogIndex);
  }
  if (me.nextIndex[from] <= me.log.length) sendEntries(me, from);
}

function commit(me: Model): void {
  for (let index = me.log.length; index > me.commitIndex; index--) {
    const copies = 1 + me.others.filter(other => me.matchIndex[other]! >= index).length;
    if (me.obeys('majority') && !isMajority(me, copies)) continue;
    if (me.obeys('current-term') && entryTerm(me, index) !== me.currentTerm) continue;
    me.commitIndex = index;
  }
}

function isMajority(me: Model, count: number): boolean {
  return 2 * count > me.others.length + 1;
}

/** Returns 0 if the log has no such entry. */
function entryTerm(me: Model, index: number): number {
  return me.log[index - 1]?.term ?? 0;
}
