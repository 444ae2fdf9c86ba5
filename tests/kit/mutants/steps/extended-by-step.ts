/**
 * The functions and classes that a page asks to extend, after an earlier step has begun them.
 *
 * Read next: own-steps.ts.
 */
export const EXTENDED_BY_STEP: Record<string, Record<number, string>> = {
  '0': {3: 'nextState'},
  '1': {4: 'appendEntries', 5: 'append termAt entryAt entriesFrom appendEntries'},
  '2': {3: 'send receive', 4: 'send receive', 5: 'send receive', 6: 'send'},
  '3': {6: 'handleAppendEntries receiveAppendEntriesResults'},
  '4': {3: 'advanceCommitIndex'},
  '5': {4: 'becomeCandidate'},
  '6': {
    4: 'Timing.leadershipBegan entriesAppended resultsReceived',
    5: 'Reads.leadershipBegan Reads.leadershipEnded currentRound roundAnswered entriesApplied',
  },
  '7a': {3: 'answer restore'},
  '7b': {
    2: 'lastIndex lastTerm termAt entryAt entriesFrom append appendEntries', 3: 'answer restore',
  },
  '7c': {5: 'KvServer.apply', 7: 'KvServer.apply'},
  '7d': {3: 'Transport', 5: 'start receive call', 6: 'start receive call'},
  '8': {
    3: 'startSnapshot receiveMarker', 4: 'receiveMarker',
    5: 'startSnapshot receiveToken receiveMarker',
  },
  '9': {5: 'handlePrepare handleAccept'},
  '10': {4: 'workerStarted', 5: 'taskDone workerStarted onTick'},
};
