/**
 * Lists the student's functions that a Raft server calls for each input, the main one first.
 *
 * A property is checked after the call that broke it has returned, so its failure has no stack.
 * Read next: guests/server.ts, which loads these functions.
 */
import type {Input} from '../../host/box';
import {fieldsOf} from '../../world/notation';

const TERMS = ['terms.observeTerm', 'terms.becomeFollower'];
const STANDING = ['election.becomeCandidate', 'election.requestVoteFor'];
const LEADING = ['election.becomeLeader', 'replication.initializeLeader'];
const COMMITTING = ['commit.advanceCommitIndex', 'commit.takeCommitted'];
const SENDING = ['replication.appendEntriesFor', 'compaction.installSnapshotFor'];

const FUNCTIONS_BY_INPUT: ReadonlyMap<string, readonly string[]> = new Map(Object.entries({
  boot: ['persistence.restore', 'persistence.answer'],
  AppendEntries: [
    'replication.handleAppendEntries', 'commit.learnCommitIndex', 'commit.takeCommitted', ...TERMS,
  ],
  AppendEntriesResults: [
    'replication.receiveAppendEntriesResults', ...COMMITTING, ...SENDING, ...TERMS,
    'reads.roundAnswered', 'timing.resultsReceived',
  ],
  RequestVote: ['election.handleRequestVote', ...TERMS],
  RequestVoteResults: ['election.receiveRequestVoteResults', ...LEADING, ...SENDING, ...TERMS],
  InstallSnapshot: ['compaction.handleInstallSnapshot'],
  InstallSnapshotResults: ['compaction.receiveInstallSnapshotResults', ...SENDING],
  takeSnapshot: ['compaction.takeSnapshot'],
  appoint: LEADING,
  startElection: STANDING,
  submit: ['timing.entriesAppended', ...COMMITTING, ...SENDING],
  replicate: SENDING,
  read: ['reads.read'],
  PreVote: ['members/pre-vote.handlePreVote'],
  PreVoteResults: ['members/pre-vote.receivePreVoteResults', ...STANDING, ...TERMS],
  TimeoutNow: ['members/transfer.handleTimeoutNow', ...STANDING],
  timer: [...STANDING, ...SENDING],
}));

export function functionsCalledFor(input: Input): readonly string[] {
  return FUNCTIONS_BY_INPUT.get(inputName(input)) ?? [];
}

/** Returns the type of a message, the method of a call, 'boot' or 'timer'. */
export function inputName(input: Input): string {
  if (input.kind === 'call') return input.method;
  if (input.kind === 'receive') return String(fieldsOf(input.message)?.['type']);
  return input.kind;
}
