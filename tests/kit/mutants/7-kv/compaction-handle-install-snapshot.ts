/** Mistakes in handleInstallSnapshot of compaction.ts. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(7, 'compaction.ts', {
  'b-is-async': {
    mistake: 'Returns a promise of its results.',
    harms: 'progress',
    edits: [
      [`
export function handleInstallSnapshot(
  server: RaftServer, request: InstallSnapshotArguments,
): InstallSnapshotResults | undefined {
  const {state} = server;`, `
export function handleInstallSnapshot(
  server: RaftServer, request: InstallSnapshotArguments,
): InstallSnapshotResults | undefined {
  return handle(server, request) as object as InstallSnapshotResults;
}

async function handle(
  server: RaftServer, request: InstallSnapshotArguments,
): Promise<InstallSnapshotResults | undefined> {
  const {state} = server;
  await null;`],
    ],
    caughtBy: ['install-1', 'install-2', 'sender-1', 'random-snapshots-three'],
    says: /handleInstallSnapshot .* returned a promise/,
  },
  'b-E26-later-term-not-entered': {
    mistake: 'Does not enter the later term of a snapshot.',
    harms: 'data',
    edits: [
      [`
  observeTerm(server, term);
  if (term < state.currentTerm) return`, '  if (term < state.currentTerm) return'],
    ],
    caughtBy: ['install-1', 'install-2', 'sender-3'],
    says: /S\d+ heard of the later term \d+ from S\d+ but is still a follower of term \d+/,
  },
  'b-compares-with-last-applied': {
    mistake: 'Installs a snapshot of entries that it has committed but not applied, and so ' +
      'lowers commitIndex.',
    harms: 'nothing',
    edits: [['lastIncludedIndex > state.commitIndex', 'lastIncludedIndex > state.lastApplied']],
    caughtBy: ['slow-services'],
    says: /commitIndex never decreases is broken: S\d lowered it/,
  },
  'b-skips-to-its-commit-index': {
    mistake: 'Counts all committed entries as applied when a snapshot arrives.',
    harms: 'data',
    edits: [['  return {term, lastIncludedIndex};',
      '  state.lastApplied = state.commitIndex;\n  return {term, lastIncludedIndex};']],
    caughtBy: ['slow-services'],
    says: /skipped index/,
  },
  'b-stale-is-installed': {
    mistake: 'Follows a leader of an earlier term that sends a snapshot.',
    harms: 'data',
    edits: [
      ['  if (term < state.currentTerm) return {term: state.currentTerm, lastIncludedIndex: 0};\n',
       ''],
    ],
    caughtBy: ['sender-7', 'sender-8', 'a-snapshot-of-an-earlier-term-is'],
    says: /a message carries the sender's currentTerm/,
  },
  'b-refusal-vouches': {
    mistake: 'Refuses a snapshot of an earlier term with the index of that snapshot.',
    harms: 'data',
    edits: [
      ['return {term: state.currentTerm, lastIncludedIndex: 0};',
       'return {term: state.currentTerm, lastIncludedIndex};'],
    ],
    caughtBy: [
      'a-snapshot-of-an-earlier-term-is', 'sender-7', 'sender-9', 'snapshot-install-unreliable',
    ],
    says: /a refusal must carry 0|it must be 0|but accepted InstallSnapshot/,
    golden: true,
  },
  'b-candidate-stays': {
    mistake: 'Stays a candidate when the leader of its term sends a snapshot.',
    harms: 'progress',
    edits: [
      ['  if (state.role !== \'follower\') becomeFollower(server, term);',
       '  if (state.role === \'leader\') becomeFollower(server, term);'],
    ],
    caughtBy: ['sender-4'],
    says: /is a candidate, but it must be a follower/,
  },
  'b-E32-no-timer': {
    mistake: 'Lets its election timer run when a snapshot arrives.',
    harms: 'progress',
    edits: [
      [`
  state.leaderId = leaderId;
  server.resetElectionTimer();`, '  state.leaderId = leaderId;'],
    ],
    caughtBy: ['sender-1', 'sender-2'],
    says: /did not reset its election timer —/,
  },
  'b-no-leader-id': {
    mistake: 'Does not remember who sent the snapshot.',
    harms: 'nothing',
    edits: [['  state.leaderId = leaderId;', '  void leaderId;']],
    caughtBy: ['sender-1', 'sender-2'],
    says: /has leaderId \w+, but it must be S2/,
  },
  'b-timer-only-for-news': {
    mistake: 'Restarts its election timer only for a snapshot that is news.',
    harms: 'progress',
    edits: [
      [`
  state.leaderId = leaderId;
  server.resetElectionTimer();`, `
  state.leaderId = leaderId;
  if (lastIncludedIndex > state.commitIndex) server.resetElectionTimer();`],
    ],
    caughtBy: ['sender-2'],
    says: /did not reset its election timer —/,
  },
  'b-S7-later': {
    mistake: 'Answers at once and installs the snapshot a little later.',
    harms: 'data',
    edits: [
      ['  if (lastIncludedIndex > state.commitIndex) {', `
  setTimeout(() => {
    if (lastIncludedIndex <= state.commitIndex) return;`],
      [`
    state.commitIndex = state.lastApplied = lastIncludedIndex;
  }`, `
    state.commitIndex = state.lastApplied = lastIncludedIndex;
  }, 0);`],
    ],
    caughtBy: ['install-1', 'install-2', 'sender-1', 'random-snapshots-three'],
    says: /cannot confirm a snapshot/,
  },
  'b-S8-accepts-older': {
    mistake: 'Installs a snapshot that is older than what it has applied.',
    harms: 'data',
    edits: [['  if (lastIncludedIndex > state.commitIndex) {', '  if (lastIncludedIndex > 0) {']],
    caughtBy: [
      'install-15', 'install-16', 'a-snapshot-that-arrives-twice-is',
      'an-older-snapshot-that-arrives-behind-a',
    ],
    says: /commitIndex never decreases is broken: S3 lowered it from|but discarded its log/,
  },
  'b-no-answer-without-news': {
    mistake: 'Does not answer a snapshot that is no news.',
    harms: 'progress',
    edits: [
      ['  if (lastIncludedIndex > state.commitIndex) {', `
  if (lastIncludedIndex <= state.commitIndex) return undefined;
  if (lastIncludedIndex > state.commitIndex) {`],
    ],
    caughtBy: ['install-13', 'install-14'],
    says: /did not answer an InstallSnapshot/,
  },
  'b-S10-drops-what-follows': {
    mistake: 'Throws its whole log away, though it has the last entry of the snapshot.',
    harms: 'data',
    edits: [
      [`
    if (state.log.termAt(lastIncludedIndex) === lastIncludedTerm) {
      state.log.discardThrough(lastIncludedIndex);
    } else {
      state.log.resetTo(lastIncludedIndex, lastIncludedTerm);
    }`, '    state.log.resetTo(lastIncludedIndex, lastIncludedTerm);'],
    ],
    caughtBy: ['install-10', 'install-11', 'install-12', 'random-snapshots-three'],
    says: /discarded its log from .* on — the entries after a matching entry must stay/,
    golden: true,
  },
  'b-keeps-only-what-is-longer': {
    mistake: 'Keeps the log only if it is longer than the snapshot.',
    harms: 'data',
    edits: [
      ['    if (state.log.termAt(lastIncludedIndex) === lastIncludedTerm) {',
       '    if (state.log.lastIndex > lastIncludedIndex) {'],
    ],
    caughtBy: ['install-7', 'install-8', 'crash-installing-over'],
    says: /snapshot ends with entry .\/2, but the entry there is .\/3/,
  },
  'b-keeps-what-conflicts': {
    mistake: 'Keeps what follows an entry of another term.',
    harms: 'data',
    edits: [
      ['    if (state.log.termAt(lastIncludedIndex) === lastIncludedTerm) {',
       '    if (state.log.lastIndex >= lastIncludedIndex) {'],
    ],
    caughtBy: ['install-6', 'install-7', 'crash-installing-over'],
    says: /snapshot ends with entry \d+\/\d, but the entry there is/,
  },
  'b-S6-not-given': {
    mistake: 'Does not give the snapshot to the service.',
    harms: 'data',
    edits: [['    state.snapshot = {lastIncludedIndex, lastIncludedTerm, data};\n', '']],
    caughtBy: ['install-1', 'install-2', 'needs-1'],
    says: /its state machine has not reached that index|and skipped index 1 /,
  },
  'b-old-data': {
    mistake: 'Keeps the data of the snapshot it had before.',
    harms: 'data',
    edits: [
      ['    state.snapshot = {lastIncludedIndex, lastIncludedTerm, data};', `
    const old = state.snapshot?.data ?? data;
    state.snapshot = {lastIncludedIndex, lastIncludedTerm, data: old};`],
    ],
    caughtBy: [
      'snapshot-install', 'snapshot-install-unreliable', 'snapshot-install-crash',
      'random-snapshots-three',
    ],
    says: /gave its state machine a snapshot for index \d+ that is not the state/,
  },
  'b-no-commit-index': {
    mistake: 'Does not take what a snapshot holds as committed and applied.',
    harms: 'data',
    edits: [['    state.commitIndex = state.lastApplied = lastIncludedIndex;\n', '']],
    caughtBy: ['install-1', 'install-2'],
    says: /has commitIndex \d, but it must be/,
  },
  'b-no-last-applied': {
    mistake: 'Does not take what a snapshot holds as applied.',
    harms: 'data',
    edits: [
      ['    state.commitIndex = state.lastApplied = lastIncludedIndex;',
       '    state.commitIndex = lastIncludedIndex;'],
    ],
    caughtBy: ['install-1', 'install-2'],
    says: /has lastApplied \d, but it must be/,
  },
  'b-answers-its-own-boundary': {
    mistake: 'Answers with the end of its own snapshot.',
    harms: 'progress',
    edits: [
      ['  return {term, lastIncludedIndex};',
       '  return {term, lastIncludedIndex: state.log.lastIncludedIndex};'],
    ],
    caughtBy: [
      'install-13', 'install-14', 'an-older-snapshot-that-arrives-behind-a',
      'random-snapshots-three',
    ],
    says: /answered lastIncludedIndex \d+ to a snapshot up to/,
  },
  'b-keeps-what-it-covers': {
    mistake: 'Leaves the entries that a snapshot covers in the log if it has them already.',
    harms: 'data',
    edits: [['      state.log.discardThrough(lastIncludedIndex);\n', '']],
    caughtBy: ['crash-installing-held'],
    says: /^S3 threw RangeError: Invalid array length/,
    golden: true,
  },
  'b-takes-an-index-for-a-term': {
    mistake: 'Enters a term that is the last index of the snapshot.',
    harms: 'progress',
    edits: [
      ['becomeFollower(server, term);', 'becomeFollower(server, lastIncludedIndex);'],
    ],
    caughtBy: ['sender-10'],
    says: /S3 sent S2 InstallSnapshotResults with term=4/,
  },
  'b-compares-its-last-term': {
    mistake: 'Keeps the log after a snapshot if its own last term is no earlier.',
    harms: 'data',
    edits: [['state.log.termAt(lastIncludedIndex) === lastIncludedTerm',
      'state.log.lastIndex >= lastIncludedIndex && state.log.lastTerm >= lastIncludedTerm']],
    caughtBy: ['install-17'],
    says: /its snapshot ends with entry 2\/2, but the entry there is 2\/1/,
  },
});
