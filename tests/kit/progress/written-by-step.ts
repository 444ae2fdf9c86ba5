/** The functions and classes that each page asks for, by step, in the page's order. */
export const WRITTEN_BY_STEP: Record<string, Record<number, string>> = {
  '0': {2: 'nextState', 4: 'reachableStates', 5: 'shortestPath', 6: 'deadlocks pathToTrap'},
  '1': {2: 'lastIndex append lastTerm termAt entryAt entriesFrom', 3: 'appendEntries'},
  '2': {
    2: 'createEndpoint send receive setDelay',
    5: 'cutOff partition cutOneWay heal',
    6: 'setLoss setDuplication setReordering setDebugLog',
    7: 'encodeFrame push',
  },
  '3': {
    2: 'becomeFollower observeTerm',
    3: 'handleAppendEntries',
    4: 'initializeLeader appendEntriesFor',
    5: 'receiveAppendEntriesResults',
  },
  '4': {2: 'takeCommitted advanceCommitIndex', 4: 'learnCommitIndex'},
  '5': {
    2: 'becomeCandidate requestVoteFor',
    3: 'handleRequestVote',
    4: 'receiveRequestVoteResults becomeLeader',
  },
  '6': {
    2: 'electionTimerReset start',
    3: 'leadershipBegan leadershipEnded entriesAppended resultsReceived currentRound ' +
      'roundAnswered entriesApplied',
    5: 'read',
  },
  '7a': {2: 'restore answer'},
  '7b': {
    2: 'discardThrough resetTo',
    3: 'takeSnapshot',
    4: 'handleInstallSnapshot',
    5: 'installSnapshotFor receiveInstallSnapshotResults',
  },
  '7c': {
    2: 'KvStore.read outcomeOf KvStore.apply',
    3: 'handleRequest apply',
    5: 'leadershipEnded',
    6: 'KvClient',
    7: 'snapshot restore',
  },
  '7d': {2: 'Transport.constructor Transport', 4: 'start receive call', 6: 'stop'},
  '8': {2: 'startSnapshot receiveMarker', 3: 'receiveToken'},
  '9': {
    2: 'handlePrepare handleAccept',
    3: 'startBallot receivePromised receiveRefused receiveAccepted',
    4: 'handleLearn',
    5: 'restore',
    6: 'retryAfterMs',
  },
  '10': {2: 'partitionOf runMap runReduce', 3: 'startJob workerStarted taskDone', 4: 'onTick'},
  '11': {
    1: 'acquire release',
    2: 'place',
    3: 'startGroup handleCommand freeze install drop',
    4: 'moveShard changeTo',
    5: 'perform',
  },
};
