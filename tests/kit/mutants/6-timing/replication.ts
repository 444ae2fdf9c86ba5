/** Mistakes in replication.ts. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(6, 'replication.ts', {
  // appendEntriesFor
  'R19-whole-log': {
    mistake: 'Every AppendEntries carries the whole log.',
    harms: 'progress',
    edits: [
      ['  const firstIndex = nextIndex[follower] ?? log.lastIndex + 1;',
       '  const firstIndex = nextIndex[follower] === undefined ? log.lastIndex + 1 : 1;'],
    ],
    caughtBy: ['rpc-bytes'],
    says: /Too many bytes/,
    hint: /^Does a follower stay busy [^?]*\?$/,
  },
  'R20-one-at-a-time': {
    mistake: 'Every AppendEntries carries one entry at most.',
    harms: 'nothing',
    edits: [
      ['    entries: log.entriesFrom(firstIndex),',
       '    entries: log.entriesFrom(firstIndex).slice(0, 1),'],
    ],
    caughtBy: ['burst'],
    says: /No entry at index \d+ applied by/,
  },

  // handleAppendEntries
  'E32-no-timer-on-refused': {
    mistake: 'Starts its election timer only for AppendEntries that it accepts.',
    harms: 'progress',
    edits: [
      [`
  server.resetElectionTimer();

  if (state.log.appendEntries(prevLogIndex, prevLogTerm, entries)) {`, `
  if (state.log.appendEntries(prevLogIndex, prevLogTerm, entries)) {
    server.resetElectionTimer();`],
    ],
    caughtBy: ['timer-2', 'timer-3'],
    says: /that must reset its election timer/,
  },

  // receiveAppendEntriesResults
  'R17-never-backs-up': {
    mistake: 'A refusal does not move nextIndex.',
    harms: 'progress',
    edits: [
      ['  state.nextIndex[from] = Math.max(last, matchIndex) + 1;',
       '  state.nextIndex[from] = Math.max(nextIndex, matchIndex + 1);'],
    ],
    caughtBy: ['fail-agree', 'rejoin', 'backup'],
    says: /No agreement/,
  },
});
