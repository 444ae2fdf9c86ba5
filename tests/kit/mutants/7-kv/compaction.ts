/** Mistakes in compaction.ts, except those in functions with a file of their own. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(7, 'compaction.ts', {
  // takeSnapshot
  'b-index-of-now': {
    mistake: 'Says of a snapshot that it goes as far as was applied by now.',
    harms: 'data',
    edits: [
      [`
export function takeSnapshot(server: RaftServer, index: number, data: Json): void {
  const {state} = server;`, `
export function takeSnapshot(server: RaftServer, handed: number, data: Json): void {
  const {state} = server;
  const index = Math.max(handed, state.lastApplied);`],
    ],
    caughtBy: ['take-1', 'take-2', 'needs-1'],
    says:
      /has a snapshot up to index 6, but must have a|snapshot for index 6 that is not the state/,
  },
  'b-sends-it-as-it-was': {
    mistake: 'Keeps the message with its snapshot, and sends it in later terms as it was.',
    harms: 'progress',
    edits: [
      ['  return {term: currentTerm, leaderId: server.self, ...snapshot};\n}\n', `
  const kept = messages.get(snapshot) ?? {term: currentTerm, leaderId: server.self, ...snapshot};
  messages.set(snapshot, kept);
  return kept;
}

const messages = new WeakMap<object, InstallSnapshotArguments>();
`],
    ],
    caughtBy: ['a-snapshot-of-an-earlier-term-is', 'random-snapshots-five'],
    says: /^S\d sent S\d InstallSnapshot with term=1, but currentTerm is \d — a message/,
    golden: true,
  },
  'b-takes-it-again': {
    mistake: 'Takes the snapshot that it has once more, and writes it again.',
    harms: 'nothing',
    edits: [['index <= state.log.lastIncludedIndex', 'index < state.log.lastIncludedIndex']],
    caughtBy: ['snapshot-written-once'],
    says: /^Too many syncs on S1: 1, at most 0 allowed for a snapshot up to index 4/,
  },
  'b-takes-what-is-only-committed': {
    mistake: 'Takes a snapshot of entries that the service was never given.',
    harms: 'data',
    edits: [['index > state.lastApplied', 'index > state.commitIndex']],
    caughtBy: ['take-not-applied'],
    says: /^State Machine Safety is broken: S3 gave its state machine a snapshot for index 4/,
    golden: true,
  },
  'b-S17-older': {
    mistake: 'Takes an older snapshot for a new one.',
    harms: 'data',
    edits: [
      [`
  const lastIncludedTerm = state.log.termAt(index);
  if (index <= state.log.lastIncludedIndex || index > state.lastApplied) return;
  if (lastIncludedTerm === undefined) return;`, `
  const lastIncludedTerm = state.log.termAt(index) ?? state.currentTerm;
  if (index > state.lastApplied) return;`],
    ],
    caughtBy: ['take-5'],
    says: /has a snapshot up to index 1, but must have a snapshot up to index 2/,
  },
  'b-S17-beyond-applied': {
    mistake: 'Takes a snapshot of entries that were not applied.',
    harms: 'data',
    edits: [
      ['  if (index <= state.log.lastIncludedIndex || index > state.lastApplied) return;',
       '  if (index <= state.log.lastIncludedIndex) return;'],
    ],
    caughtBy: ['take-6', 'take-7'],
    says: /but no server has applied anything beyond index 6/,
  },
  'b-applied-is-not-enough': {
    mistake: 'Takes no snapshot up to the last entry that was applied.',
    harms: 'progress',
    edits: [['index > state.lastApplied) return;', 'index >= state.lastApplied) return;']],
    caughtBy: [
      'take-3', 'a-snapshot-may-be-taken-while-its-last',
      'a-follower-that-was-cut-off-for-long-is',
    ],
    says: new RegExp(
      'but must have a snapshot up to index|' +
      'did not catch up from a snapshot|' +
      'restarted without state.snapshot'),
  },
  'b-keeps-ten': {
    mistake: 'Keeps the last ten entries that the snapshot covers.',
    harms: 'data',
    edits: [
      [`
  state.log.discardThrough(index);
  state.snapshot = {lastIncludedIndex: index`, `
  if (index > 10) state.log.discardThrough(index - 10);
  state.snapshot = {lastIncludedIndex: index`],
    ],
    caughtBy: ['take-2', 'take-4'],
    says: /has a snapshot up to index \d, but its log still begins with entry 1/,
    golden: true,
  },
  'b-S1-log-stays': {
    mistake: 'Takes a snapshot and keeps the whole log.',
    harms: 'data',
    edits: [
      [`
  state.log.discardThrough(index);
  state.snapshot = {lastIncludedIndex: index`, '  state.snapshot = {lastIncludedIndex: index'],
    ],
    caughtBy: ['snapshot-basic', 'snapshot-install', 'snapshot-install-unreliable'],
    says: /Too many bytes stored/,
  },
  'b-drops-snapshots': {
    mistake: 'Does nothing with a snapshot, so the service makes a new one at each entry.',
    harms: 'progress',
    edits: [['  if (lastIncludedTerm === undefined) return;', '  if (index > 0) return;']],
    caughtBy: ['snapshot-rpc'],
    says: /takeSnapshot \(skeleton\/compaction\.ts:\d+\) dropped more than 50 snapshots in a row/,
  },
  'b-takes-and-resets': {
    mistake: 'Throws the whole log away with every snapshot.',
    harms: 'data',
    edits: [
      [`
  state.log.discardThrough(index);
  state.snapshot = {lastIncludedIndex: index`, `
  state.log.resetTo(index, lastIncludedTerm);
  state.snapshot = {lastIncludedIndex: index`],
    ],
    caughtBy: ['take-1', 'take-2', 'needs-1', 'random-snapshots-three'],
    says: /Leader Append-Only is broken/,
  },
  'b-data-of-the-first': {
    mistake: 'Keeps the data of its first snapshot.',
    harms: 'data',
    edits: [
      ['  state.snapshot = {lastIncludedIndex: index, lastIncludedTerm, data};', `
  const first = state.snapshot?.data ?? data;
  state.snapshot = {lastIncludedIndex: index, lastIncludedTerm, data: first};`],
    ],
    caughtBy: [
      'a-follower-that-was-cut-off-for-long-is', 'a-snapshot-takes-the-place-of-entries',
      'an-older-snapshot-that-arrives-behind-a', 'random-snapshots-three',
    ],
    says: /a snapshot for index \d+ that is not the state after/,
  },
  'b-term-of-now': {
    mistake: 'Gives the snapshot the current term.',
    harms: 'data',
    edits: [
      ['  state.snapshot = {lastIncludedIndex: index, lastIncludedTerm, data};',
       '  state.snapshot = {lastIncludedIndex: index, lastIncludedTerm: state.currentTerm, data};'],
    ],
    caughtBy: ['take-4', 'needs-1', 'needs-2', 'random-snapshots-five'],
    says: /name the last entry in the snapshot|lastIncludedTerm is the term of the entry/,
  },

  // installSnapshotFor
  'b-S4-never-sends': {
    mistake: 'Never sends a snapshot.',
    harms: 'progress',
    edits: [
      [`
  if (snapshot === null || (nextIndex[follower] ?? 0) > snapshot.lastIncludedIndex) {
    return undefined;
  }
  return {term: currentTerm, leaderId: server.self, ...snapshot};`, `
  void [currentTerm, snapshot, nextIndex, follower];
  return undefined;`],
    ],
    caughtBy: [
      'needs-1', 'needs-2', 'a-follower-that-was-cut-off-for-long-is', 'random-snapshots-three',
    ],
    says: /threw RangeError: index must be above lastIncludedIndex/,
  },
  'b-not-for-the-last-one': {
    mistake: 'Sends no snapshot to a follower that lacks only its last entry.',
    harms: 'progress',
    edits: [
      ['(nextIndex[follower] ?? 0) > snapshot.lastIncludedIndex',
       '(nextIndex[follower] ?? 0) >= snapshot.lastIncludedIndex'],
    ],
    caughtBy: [
      'needs-2', 'it-wins-an-election-leads-and-passes', 'a-snapshot-of-an-earlier-term-is',
      'random-snapshots-three',
    ],
    says: /threw RangeError: index must be above lastIncludedIndex (\d+), but is \1/,
    hint: /installSnapshotFor/,
  },
  'b-sends-its-last-index': {
    mistake: 'Sends a snapshot with its own last index.',
    harms: 'data',
    edits: [
      ['  return {term: currentTerm, leaderId: server.self, ...snapshot};', `
  const {lastIndex: lastIncludedIndex} = server.state.log;
  return {term: currentTerm, leaderId: server.self, ...snapshot, lastIncludedIndex};`],
    ],
    caughtBy: [
      'needs-1', 'needs-2', 'a-follower-that-was-cut-off-for-long-is', 'random-snapshots-three',
    ],
    says: /a snapshot for index \d+ that is not the state|name the last entry in the snapshot/,
  },
  'b-sends-the-term-of-now': {
    mistake: 'Sends a snapshot with the current term as the term of its last entry.',
    harms: 'data',
    edits: [
      ['  return {term: currentTerm, leaderId: server.self, ...snapshot};', `
  return {
    term: currentTerm, leaderId: server.self, ...snapshot, lastIncludedTerm: currentTerm,
  };`],
    ],
    caughtBy: [
      'needs-1', 'needs-2', 'it-wins-an-election-leads-and-passes', 'random-snapshots-three',
    ],
    says: /name the last entry in the snapshot/,
  },
  'b-skips-what-is-gone': {
    mistake: 'Goes on behind the snapshot without sending it.',
    harms: 'progress',
    edits: [
      ['  return {term: currentTerm, leaderId: server.self, ...snapshot};', `
  void currentTerm;
  nextIndex[follower] = snapshot.lastIncludedIndex + 1;
  return undefined;`],
    ],
    caughtBy: [
      'needs-1', 'needs-2', 'a-follower-that-was-cut-off-for-long-is', 'random-snapshots-three',
    ],
    says: /No entry 6 applied by S3|No agreement on/,
  },

  // receiveInstallSnapshotResults
  'b-leader-never-observes': {
    mistake: 'Does not step down when results carry a later term.',
    harms: 'progress',
    edits: [['  observeTerm(server, results.term);\n', '']],
    caughtBy: ['results-of-a-later-term-depose-the'],
    says: /has role leader — it must be follower|still a leader of term/,
  },
  'b-results-of-any-term': {
    mistake: 'Believes results of an earlier term.',
    harms: 'data',
    edits: [
      ['  if (state.role !== \'leader\' || results.term !== state.currentTerm) return;',
       '  if (state.role !== \'leader\') return;'],
    ],
    caughtBy: ['results-of-an-earlier-term-tell-a'],
    says: /has confirmed nothing in this term/,
  },
  'b-follower-counts-results': {
    mistake: 'Counts results of its term though it is no longer the leader.',
    harms: 'nothing',
    edits: [['state.role !== \'leader\' || results.term', 'results.term']],
    caughtBy: ['results-after-restart'],
    says: /^S1 set matchIndex S3=4 as a follower/,
  },
  'b-match-index-is-its-boundary': {
    mistake: 'Believes that a follower has the snapshot the leader has now.',
    harms: 'data',
    edits: [['  const {lastIncludedIndex} = results;', '  const {lastIncludedIndex} = state.log;']],
    caughtBy: [
      'a-snapshot-of-an-earlier-term-is', 'snapshot-install-uncrash', 'random-snapshots-three',
    ],
    says: /believes that \w+ has all entries up to index/,
  },
  'b-S5-next-index-stays': {
    mistake: 'Sends the follower that has the snapshot the same again.',
    harms: 'progress',
    edits: [
      [`
  state.matchIndex[from] = Math.max(state.matchIndex[from] ?? 0, lastIncludedIndex);
  state.nextIndex[from] = Math.max(state.nextIndex[from] ?? 1, lastIncludedIndex + 1);`,
       '  void [from, lastIncludedIndex];'],
    ],
    caughtBy: ['results-tell-the-leader-how-far-the'],
    says: /has matchIndex\[S3\] 0 — it must be 6/,
  },
  'b-match-index-falls': {
    mistake: 'Believes late results against later ones.',
    harms: 'nothing',
    edits: [
      [`
  state.matchIndex[from] = Math.max(state.matchIndex[from] ?? 0, lastIncludedIndex);
  state.nextIndex[from] = Math.max(state.nextIndex[from] ?? 1, lastIncludedIndex + 1);`, `
  state.matchIndex[from] = lastIncludedIndex;
  state.nextIndex[from] = lastIncludedIndex + 1;`],
    ],
    caughtBy: ['an-older-snapshot-that-arrives-behind-a', 'results-that-arrive-late-do-not-take'],
    says: /lowered matchIndex\[\w+\] from/,
  },
  'b-match-index-is-last-index': {
    mistake: 'Believes that a follower with the snapshot has the whole log.',
    harms: 'data',
    edits: [
      ['Math.max(state.matchIndex[from] ?? 0, lastIncludedIndex)', 'state.log.lastIndex'],
      ['Math.max(state.nextIndex[from] ?? 1, lastIncludedIndex + 1)', 'state.log.lastIndex + 1'],
    ],
    caughtBy: [
      'needs-1', 'needs-2', 'a-follower-that-was-cut-off-for-long-is', 'random-snapshots-three',
    ],
    says: /believes that \w+ has all entries up to index/,
  },
  'b-next-index-falls': {
    mistake: 'Goes back to the end of a snapshot when its results come late.',
    harms: 'nothing',
    edits: [
      ['Math.max(state.nextIndex[from] ?? 1, lastIncludedIndex + 1)', 'lastIncludedIndex + 1'],
    ],
    caughtBy: ['an-older-snapshot-that-arrives-behind-a', 'results-that-arrive-late-do-not-take'],
    says: /has nextIndex \d+ for \w+, though its matchIndex/,
  },
  'b-next-index-is-the-last': {
    mistake: 'Goes on with the last entry of the snapshot.',
    harms: 'nothing',
    edits: [
      ['Math.max(state.nextIndex[from] ?? 1, lastIncludedIndex + 1)',
       'Math.max(state.nextIndex[from] ?? 1, lastIncludedIndex)'],
    ],
    caughtBy: ['needs-1', 'needs-2'],
    says: /has nextIndex \d+ for \w+, though its matchIndex/,
    golden: true,
  },
  'b-next-index-one-too-far': {
    mistake: 'Goes on with the second entry behind the snapshot.',
    harms: 'progress',
    edits: [
      ['Math.max(state.nextIndex[from] ?? 1, lastIncludedIndex + 1)',
       'Math.max(state.nextIndex[from] ?? 1, lastIncludedIndex + 2)'],
    ],
    caughtBy: ['results-tell-the-leader-how-far-the', 'random-snapshots-three'],
    says: /has nextIndex\[S3\] 8 — it must be 7|with prev=\d+\/0/,
  },
});
