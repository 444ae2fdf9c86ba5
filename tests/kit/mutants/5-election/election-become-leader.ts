/** Mistakes in becomeLeader of election.ts. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(5, 'election.ts', {
  'never-leads': {
    mistake: 'Wins and stays a candidate.',
    harms: 'progress',
    edits: [['  state.role = \'leader\';\n', '']],
    caughtBy: ['count-1', 'winner'],
    says: /must be a leader|a majority could vote/,
  },
  'keeps-votes': {
    mistake: 'Keeps its votes when it becomes leader.',
    harms: 'nothing',
    edits: [
      [`
  state.leaderId = server.self;
  state.votesGranted = new Set();`, '  state.leaderId = server.self;'],
    ],
    caughtBy: ['fresh'],
    says: /has votesGranted/,
  },
  'leader-commits-its-log': {
    mistake: 'Takes its whole log for committed when it becomes leader.',
    harms: 'data',
    edits: [
      [`
  state.leaderId = server.self;
  state.votes`, `
  state.leaderId = server.self;
  state.commitIndex = state.log.lastIndex;
  state.votes`],
    ],
    caughtBy: ['count-1'],
    says: /commit rule is broken/,
  },
  'leader-cuts-log': {
    mistake: 'Removes what is not committed from its log when it becomes leader.',
    harms: 'data',
    edits: [
      [`
  state.leaderId = server.self;
  state.votes`,
       '  state.leaderId = server.self;\n  const kept = state.commitIndex;\n  const next = ' +
        'state.log.entryAt(kept + 1);\n  if (next !== undefined) {\n    ' +
        'state.log.appendEntries(kept, state.log.termAt(kept) ?? 0, [{...next, term: ' +
        'state.currentTerm}]);\n  }\n  state.votes'],
    ],
    caughtBy: ['keeps', 'complete'],
    says: /has log|Leader Completeness is broken|Leader Append-Only is broken/,
  },
  'leader-frees-vote': {
    mistake: 'Empties votedFor when it becomes leader, and votes again in the same term.',
    harms: 'data',
    edits: [
      [`
  state.leaderId = server.self;
  state.votes`, `
  state.leaderId = server.self;
  state.votedFor = null;
  state.votes`],
    ],
    caughtBy: ['loser', 'rival-3'],
    says: /^S1 has votedFor null in term \d, though it voted for S1/,
  },
  'leader-new-term': {
    mistake: 'Enters a new term when it becomes leader.',
    harms: 'data',
    edits: [
      [`
  state.leaderId = server.self;
  state.votes`, `
  state.leaderId = server.self;
  state.currentTerm++;
  state.votes`],
    ],
    caughtBy: ['count-1', 'winner'],
    says: /has currentTerm|has votedFor|more than half of/,
  },
  'leader-resets-commit-index': {
    mistake: 'Sets commitIndex back to 0 when it becomes leader.',
    harms: 'nothing',
    edits: [
      [`
  state.leaderId = server.self;
  state.votes`, `
  state.leaderId = server.self;
  state.commitIndex = 0;
  state.votes`],
    ],
    caughtBy: ['fresh'],
    says: /commitIndex never decreases is broken: S\d lowered it/,
  },
  'no-leader-id': {
    mistake: 'Becomes leader and does not know that it is the leader.',
    harms: 'nothing',
    edits: [['  state.leaderId = server.self;\n', '']],
    caughtBy: ['winner'],
    says: /has leaderId/,
  },
  'no-initialize': {
    mistake: 'Becomes leader and prepares neither nextIndex nor matchIndex.',
    harms: 'progress',
    edits: [
      [`
  state.votesGranted = new Set();
  initializeLeader(server);`, '  state.votesGranted = new Set();'],
      ['import {initializeLeader} from \'#solution/replication\';\n', ''],
    ],
    caughtBy: ['fresh', 'returning-leader'],
    says: /has nextIndex|logs of S\d+ and S\d+ differ/,
  },
  'match-index-from-next': {
    mistake: 'Starts matchIndex at its own last index when it becomes leader.',
    harms: 'data',
    edits: [
      ['  initializeLeader(server);', `
  initializeLeader(server);
  for (const id of Object.keys(state.matchIndex)) state.matchIndex[id] = state.log.lastIndex;`],
    ],
    caughtBy: ['count-2', 'fresh'],
    says: /believes that S\d has all|has matchIndex/,
  },
});
