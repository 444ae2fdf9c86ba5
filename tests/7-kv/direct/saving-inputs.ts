/**
 * Inputs for the direct tests of Persistence. Each sets the state that Raft's rules would leave.
 *
 * Paper: Figure 2, Figure 13.
 * Read next: saving-checks.ts.
 */
import type {Json, Outgoing, RaftState, ServerId, Snapshot} from '#raft';
import {logEntries} from '../../../harness/guests/testing/drawn-log';
import type {Input} from './saving-server';

const FOLLOWERS = ['S2', 'S3'];

function follow(state: RaftState, term: number): void {
  if (term > state.currentTerm) Object.assign(state, {currentTerm: term, votedFor: null});
  state.role = 'follower';
}

function putEntries({log}: RaftState, from: number, terms: string): void {
  log.appendEntries(from - 1, log.termAt(from - 1)!, logEntries(terms, {from}));
}

export function votes(candidate: ServerId, term: number): Input {
  return {
    text: `S1 votes for ${candidate} in term ${term}`,
    change({state}) {
      follow(state, term);
      state.votedFor = candidate;
    },
    outgoing: [{to: candidate, message: {type: 'RequestVoteResults', term, voteGranted: true}}],
  };
}

export function refuses(term: number): Input {
  return {
    text: `S1 refuses a candidate of term ${term}`,
    change: ({state}) => follow(state, term),
    outgoing: [{to: 'S3', message: {type: 'RequestVoteResults', term, voteGranted: false}}],
  };
}

export function learnsTerm(term: number): Input {
  const change: Input['change'] = ({state}) => follow(state, term);
  return {text: `S1 learns of term ${term}, and sends nothing`, change, outgoing: []};
}

/** S1 becomes a candidate. It is the leader at once if it asks nobody. */
export function stands(term: number, voters = FOLLOWERS): Input {
  const message =
    {type: 'RequestVote', term, candidateId: 'S1', lastLogIndex: 0, lastLogTerm: 0} as const;
  const role = voters.length === 0 ? 'leader' : 'candidate';
  return {
    text: `S1 becomes a ${role} in term ${term}`,
    change: ({state}) => void Object.assign(state, {role, currentTerm: term, votedFor: 'S1'}),
    outgoing: voters.map(to => ({to, message})),
  };
}

/** S1 accepts entries from S2, the leader of `term`. Without entries this is a heartbeat. */
export function accepts(term: number, {from, terms}: {from: number; terms: string}): Input {
  const matchIndex = from - 1 + logEntries(terms).length;
  const message = {type: 'AppendEntriesResults', term, success: true, matchIndex} as const;
  return {
    text: `S1 accepts ${terms === '' ? 'a heartbeat' : 'entries'} in term ${term}`,
    change({state}) {
      follow(state, term);
      state.leaderId = 'S2';
      putEntries(state, from, terms);
    },
    outgoing: [{to: 'S2', message}],
  };
}

/** S1 leads `term`, and appends one entry at `index`. */
export function appends(term: number, index: number, followers = FOLLOWERS): Input {
  return {
    text: `S1 appends an entry as leader${followers.length === 0 ? ', and sends nothing' : ''}`,
    change({state}) {
      Object.assign(state, {role: 'leader', leaderId: 'S1'});
      putEntries(state, index, String(term));
    },
    outgoing: followers.map(to => requestWithEntry(to, term, index)),
  };
}

/** S1 has a new term and leads it, within one input. The tests of later labs elect it this way. */
export function leadsAtOnce(term: number): Input {
  const {change, outgoing} = appends(term, 1);
  return {
    text: `S1 enters term ${term}, becomes its leader and appends an entry`,
    change(server, run) {
      Object.assign(server.state, {currentTerm: term, votedFor: 'S1'});
      change?.(server, run);
    },
    outgoing,
  };
}

/** S1 sends the entry that it has appended earlier. */
export function sendsEntry(term: number, index: number): Input {
  return {text: 'S1 sends that entry', outgoing: [requestWithEntry('S2', term, index)]};
}

function requestWithEntry(to: ServerId, term: number, index: number): Outgoing {
  return {to, message: {
    type: 'AppendEntries', term, leaderId: 'S1', prevLogIndex: index - 1,
    prevLogTerm: index === 1 ? 0 : term, entries: logEntries(String(term), {from: index}),
    leaderCommit: 0,
  }};
}

/** Extends an input, so that S1 also commits and applies its log up to `index`. */
export function applying(index: number, input: Input): Input {
  return {
    ...input,
    text: `${input.text}, and applies up to index ${index}`,
    change(server, run) {
      input.change?.(server, run);
      Object.assign(server.state, {commitIndex: index, lastApplied: index});
    },
  };
}

/** The student's own takeSnapshot decides where the log starts. */
export function takesSnapshot(index: number, data: Json = {x: index}): Input {
  return {
    text: `S1 takes a snapshot up to index ${index}`,
    change(server, run) {
      Object.assign(server.state, {commitIndex: index, lastApplied: index});
      const compaction = run.load<typeof import('#solution/compaction')>('compaction');
      run.setUp('a snapshot that answer can save', () => {
        run.call(compaction, 'takeSnapshot', run.named('server', server), index, data);
        run.expect('state.snapshot', server.state.snapshot, {
          lastIncludedIndex: index, lastIncludedTerm: server.state.log.termAt(index), data,
        });
      });
    },
    outgoing: [],
  };
}

/** S1 replaces its whole log by a snapshot from S2, the leader of `term`. */
export function installs(term: number, snapshot: Snapshot): Input {
  const {lastIncludedIndex, lastIncludedTerm} = snapshot;
  return {
    text: `S1 installs a snapshot up to index ${lastIncludedIndex} in term ${term}`,
    change({state}) {
      follow(state, term);
      state.log.resetTo(lastIncludedIndex, lastIncludedTerm);
      state.snapshot = {...snapshot};
      Object.assign(state, {commitIndex: lastIncludedIndex, lastApplied: lastIncludedIndex});
    },
    outgoing: [{to: 'S2', message: {type: 'InstallSnapshotResults', term, lastIncludedIndex}}],
  };
}
