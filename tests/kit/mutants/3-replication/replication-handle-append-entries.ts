/** Mistakes in handleAppendEntries of replication.ts. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(3, 'replication.ts', {
  'follower-never-observes': {
    mistake: 'does not look at the term of a request',
    harms: 'data',
    edits: [
      [`
  const {term, prevLogIndex, prevLogTerm, entries} = request;
  observeTerm(server, term);`, '  const {term, prevLogIndex, prevLogTerm, entries} = request;'],
    ],
    caughtBy: ['twice'],
    says: /S\d+ heard of the later term \d+ from S\d+ but is still a follower of term \d+/,
  },
  'never-restarts-the-timer': {
    mistake: 'never restarts the election timer',
    harms: 'progress',
    edits: [['  server.resetElectionTimer();\n', '']],
    caughtBy: ['heard-1', 'heard-2', 'heard-3', 'heard-4'],
    says: /S2 did not reset its election timer/,
    golden: true,
  },
  'restarts-the-timer-for-anybody': {
    mistake: 'restarts the election timer before it looks at the term',
    harms: 'progress',
    edits: [
      [`
  observeTerm(server, term);
  if (term < state.currentTerm) return`, `
  observeTerm(server, term);
  server.resetElectionTimer();
  if (term < state.currentTerm) return`],
    ],
    caughtBy: ['heard-5'],
    says: /it must not reset it, because the request is from an earlier term/,
  },
  'stale-leader-remembered': {
    mistake: 'takes a leader of an earlier term for its leader',
    harms: 'nothing',
    edits: [
      [`
  observeTerm(server, term);
  if (term < state.currentTerm) return`, `
  observeTerm(server, term);
  state.leaderId = request.leaderId;
  if (term < state.currentTerm) return`],
    ],
    caughtBy: ['terms-5'],
    says: /has leaderId S\d+, but it must be null/,
  },
  'stale-leader-unseats': {
    mistake: 'becomes a follower before it sees that the request is stale',
    harms: 'progress',
    edits: [
      [`
  observeTerm(server, term);
  if (term < state.currentTerm) return`, `
  observeTerm(server, term);
  becomeFollower(server, state.currentTerm);
  if (term < state.currentTerm) return`],
    ],
    caughtBy: ['terms-11'],
    says: /has role follower, but it must be candidate/,
  },
  'E25-accepts-earlier-leaders': {
    mistake: 'accepts AppendEntries of an earlier term',
    harms: 'data',
    edits: [
      [`
  if (term < state.currentTerm) return {term: state.currentTerm, success: false, prevLogIndex};
`,
       ''],
      [`
  if (state.log.appendEntries(prevLogIndex, prevLogTerm, entries)) {
    return {term,`, `
  if (state.log.appendEntries(prevLogIndex, prevLogTerm, entries)) {
    return {term: state.currentTerm,`],
    ],
    caughtBy: ['receiver-17'],
    says: /accepted an AppendEntries of term \d+ in term \d+/,
  },
  'refuses-in-the-old-term': {
    mistake: 'refuses an earlier leader in that leader\'s term',
    harms: 'progress',
    edits: [
      [`
  if (term < state.currentTerm) return {term: state.currentTerm, success: false, prevLogIndex};`,
       '  if (term < state.currentTerm) return {term, success: false, prevLogIndex};'],
    ],
    caughtBy: ['receiver-18'],
    says: /sent S\d+ AppendEntriesResults with term=\d+/,
  },
  'refuses-its-own-term': {
    mistake: 'refuses AppendEntries of its own term, too',
    harms: 'progress',
    edits: [
      [`
  if (term < state.currentTerm) return {term: state.currentTerm, success: false, prevLogIndex};`,
       '  if (term <= state.currentTerm) return {term: state.currentTerm, success: false, ' +
        'prevLogIndex};'],
    ],
    caughtBy: ['backup-3'],
    says: /logs of S\d+ and S\d+ differ from index/,
  },
  'candidate-stays': {
    mistake: 'stays a candidate when it hears its term\'s leader',
    harms: 'progress',
    edits: [
      ['  if (state.role !== \'follower\') becomeFollower(server, term);\n', ''],
      ['import {becomeFollower, observeTerm}', 'import {observeTerm}'],
    ],
    caughtBy: ['terms-8'],
    says: /has role candidate, but it must be follower/,
  },
  'leader-id-on-success': {
    mistake: 'remembers the leader only if its entries fit',
    harms: 'nothing',
    edits: [
      ['  state.leaderId = request.leaderId;\n', ''],
      ['  if (state.log.appendEntries(prevLogIndex, prevLogTerm, entries)) {', `
  if (state.log.appendEntries(prevLogIndex, prevLogTerm, entries)) {
    state.leaderId = request.leaderId;`],
    ],
    caughtBy: ['terms-3'],
    says: /has leaderId null, but it must be S\d+/,
  },
  'no-leader-id': {
    mistake: 'does not remember who leads',
    harms: 'nothing',
    edits: [['  state.leaderId = request.leaderId;\n', '']],
    caughtBy: ['terms-4'],
    says: /has leaderId null, but it must be S\d+/,
  },
  'votes-for-the-leader': {
    mistake: 'gives its vote to the leader it follows',
    harms: 'nothing',
    edits: [
      ['  state.leaderId = request.leaderId;', `
  state.leaderId = request.leaderId;
  state.votedFor = request.leaderId;`],
    ],
    caughtBy: ['terms-2'],
    says: /has votedFor S\d+, but it must be null/,
  },
  'R2-heartbeats-skip-the-check': {
    mistake: 'accepts every heartbeat without the consistency check',
    harms: 'data',
    edits: [
      [`
  if (state.log.appendEntries(prevLogIndex, prevLogTerm, entries)) {
    return {term, success: true, matchIndex: prevLogIndex + entries.length};
  }`, `
  if (entries.length === 0) return {term, success: true, matchIndex: prevLogIndex};
  if (state.log.appendEntries(prevLogIndex, prevLogTerm, entries)) {
    return {term, success: true, matchIndex: prevLogIndex + entries.length};
  }`],
    ],
    caughtBy: ['receiver-15'],
    says: /accepted a heartbeat with prev=\d+\/\d+/,
    golden: true,
  },
  'R5-appends-at-its-end': {
    mistake: 'puts new entries at its own end where its log is too short',
    harms: 'data',
    edits: [
      [`
  if (state.log.appendEntries(prevLogIndex, prevLogTerm, entries)) {
    return {term, success: true, matchIndex: prevLogIndex + entries.length};
  }`,
       '  const last = Math.min(prevLogIndex, state.log.lastIndex);\n  if ' +
        '(state.log.appendEntries(last, last < prevLogIndex ? state.log.lastTerm : prevLogTerm, ' +
        'entries)) {\n    return {term, success: true, matchIndex: prevLogIndex + ' +
        'entries.length};\n  }'],
    ],
    caughtBy: ['receiver-16'],
    says: /Persistence is broken|matchIndex/,
  },
  'answers-news-only': {
    mistake: 'does not answer a request that brings nothing new',
    harms: 'progress',
    edits: [
      [`
  if (state.log.appendEntries(prevLogIndex, prevLogTerm, entries)) {
    return {term, success: true, matchIndex: prevLogIndex + entries.length};
  }`, `
  const {lastIndex} = state.log;
  if (state.log.appendEntries(prevLogIndex, prevLogTerm, entries)) {
    if (entries.length > 0 && state.log.lastIndex === lastIndex) return undefined;
    return {term, success: true, matchIndex: prevLogIndex + entries.length};
  }`],
    ],
    caughtBy: ['receiver-12'],
    says: /did not answer an AppendEntries of its leader/,
  },
  'drops-equal-commands': {
    mistake: 'takes a command that equals its last one for a repetition',
    harms: 'data',
    edits: [
      [`
  if (state.log.appendEntries(prevLogIndex, prevLogTerm, entries)) {
    return {term, success: true, matchIndex: prevLogIndex + entries.length};
  }`, `
  const last = JSON.stringify(state.log.entryAt(prevLogIndex)?.command);
  if (JSON.stringify(entries[0]?.command) === last && entries.length === 1) {
    return {term, success: true, matchIndex: prevLogIndex + 1};
  }
  if (state.log.appendEntries(prevLogIndex, prevLogTerm, entries)) {
    return {term, success: true, matchIndex: prevLogIndex + entries.length};
  }`],
    ],
    caughtBy: ['equal-commands'],
    says: /Persistence is broken|matchIndex/,
  },
  'refuses-the-first-entry': {
    mistake: 'refuses what comes before the first entry',
    harms: 'progress',
    edits: [
      [`
  if (state.log.appendEntries(prevLogIndex, prevLogTerm, entries)) {
    return {term, success: true, matchIndex: prevLogIndex + entries.length};
  }`, `
  if (prevLogIndex > 0 && state.log.appendEntries(prevLogIndex, prevLogTerm, entries)) {
    return {term, success: true, matchIndex: prevLogIndex + entries.length};
  }`],
    ],
    caughtBy: ['receiver-2'],
    says: /threw RangeError: index must be whole and at least \d+, but is -\d+/,
  },
  'refuses-what-it-has': {
    mistake: 'refuses entries that it already has',
    harms: 'progress',
    edits: [
      [`
  if (state.log.appendEntries(prevLogIndex, prevLogTerm, entries)) {
    return {term, success: true, matchIndex: prevLogIndex + entries.length};
  }`, `
  const isOld = prevLogIndex + entries.length < state.log.lastIndex && entries.length > 0;
  if (!isOld && state.log.appendEntries(prevLogIndex, prevLogTerm, entries)) {
    return {term, success: true, matchIndex: prevLogIndex + entries.length};
  }`],
    ],
    caughtBy: ['receiver-9'],
    says: /refused entries with prev=\d+\/\d+, although it has that entry/,
  },
  'R1-no-term-check': {
    mistake: 'asks only whether an entry is there at prevLogIndex, not of which term',
    harms: 'data',
    edits: [
      ['state.log.appendEntries(prevLogIndex, prevLogTerm, entries)',
       `
state.log.appendEntries(prevLogIndex, state.log.termAt(prevLogIndex) ?? prevLogTerm, entries)`],
    ],
    caughtBy: ['receiver-7'],
    says: /accepted entries with prev=\d+\/\d+/,
  },
  'drops-falsy-commands': {
    mistake: 'leaves out entries whose command is falsy',
    harms: 'data',
    edits: [
      ['state.log.appendEntries(prevLogIndex, prevLogTerm, entries)', `
state.log.appendEntries(
    prevLogIndex, prevLogTerm, entries.filter(entry => entry.command),
  )`],
    ],
    caughtBy: ['json'],
    says: /Log Matching is broken/,
  },
  'first-entry-only': {
    mistake: 'takes one entry of a request and confirms all',
    harms: 'data',
    edits: [
      ['state.log.appendEntries(prevLogIndex, prevLogTerm, entries)',
       'state.log.appendEntries(prevLogIndex, prevLogTerm, entries.slice(0, 1))'],
    ],
    caughtBy: ['receiver-3'],
    says: /Persistence is broken|matchIndex/,
  },
  'stamps-the-term': {
    mistake: 'writes the term of the request on every entry it takes',
    harms: 'data',
    edits: [
      ['state.log.appendEntries(prevLogIndex, prevLogTerm, entries)', `
state.log.appendEntries(
    prevLogIndex, prevLogTerm, entries.map(entry => ({...entry, term})),
  )`],
    ],
    caughtBy: ['receiver-13'],
    says: /must hold log/,
  },
  'heartbeat-vouches-for-all': {
    mistake: 'answers a heartbeat with its lastIndex',
    harms: 'data',
    edits: [
      ['matchIndex: prevLogIndex + entries.length',
       'matchIndex: entries.length === 0 ? state.log.lastIndex : prevLogIndex + entries.length'],
    ],
    caughtBy: ['receiver-14'],
    says: /answered matchIndex \d+, but the request confirms only up to \d+/,
  },
  'match-index-is-a-count': {
    mistake: 'answers how many entries came, not up to where',
    harms: 'progress',
    edits: [['matchIndex: prevLogIndex + entries.length', 'matchIndex: entries.length']],
    caughtBy: ['receiver-10'],
    says: /answered matchIndex \d+, but the request confirms everything up to \d+/,
  },
  'match-index-is-last-index': {
    mistake: 'answers how long its log is, not what the request confirms',
    harms: 'data',
    edits: [['matchIndex: prevLogIndex + entries.length', 'matchIndex: state.log.lastIndex']],
    caughtBy: ['receiver-11', 'figure7-3'],
    says: /answered matchIndex \d+, but the request confirms only up to \d+|matchIndex is wrong/,
    golden: true,
  },
  'match-index-is-prev': {
    mistake: 'answers prevLogIndex, without the new entries',
    harms: 'progress',
    edits: [['matchIndex: prevLogIndex + entries.length', 'matchIndex: prevLogIndex']],
    caughtBy: ['receiver-1'],
    says: /answered matchIndex \d+, but the request confirms everything up to \d+/,
  },
  'match-index-one-more': {
    mistake: 'answers one index too many',
    harms: 'data',
    edits: [
      ['matchIndex: prevLogIndex + entries.length',
       'matchIndex: prevLogIndex + entries.length + 1'],
    ],
    caughtBy: ['receiver-4'],
    says: /Persistence is broken|matchIndex/,
  },
  'never-refuses': {
    mistake: 'says nothing where it should refuse',
    harms: 'progress',
    edits: [
      ['  const conflictTerm = state.log.termAt(prevLogIndex);', `
  if (term > 0) return undefined;
  const conflictTerm = state.log.termAt(prevLogIndex);`],
    ],
    caughtBy: ['figure7-5'],
    says: /has log \(terms\)/,
  },
  'refusal-names-last-index': {
    mistake: 'says in a refusal how long its log is, not what it refuses',
    harms: 'progress',
    edits: [
      ['return {term, success: false, prevLogIndex, conflictIndex: state.log.lastIndex + 1};',
       'return {\n      term, success: false, prevLogIndex: state.log.lastIndex, conflictIndex: ' +
        'state.log.lastIndex + 1,\n    };'],
    ],
    caughtBy: ['receiver-5'],
    says: /refused prevLogIndex \d+, but was asked about \d+/,
  },
  'hint-term-zero': {
    mistake: 'hints at term 0 where it has no entry',
    harms: 'nothing',
    edits: [
      ['prevLogIndex, conflictIndex: state.log.lastIndex + 1};',
       'prevLogIndex, conflictTerm: 0, conflictIndex: state.log.lastIndex + 1};'],
    ],
    caughtBy: ['hint-given-2'],
    says: /with conflictTerm \d+ — it has no entry there/,
  },
  'hint-last-index': {
    mistake: 'hints at its last entry instead of the place after it',
    harms: 'nothing',
    edits: [['conflictIndex: state.log.lastIndex + 1', 'conflictIndex: state.log.lastIndex']],
    caughtBy: ['hint-given-1'],
    says: /with conflictIndex \d+ — it must be \d+/,
  },
  'hint-before-term': {
    mistake: 'hints at the entry before the conflicting term',
    harms: 'nothing',
    edits: [
      ['while (state.log.termAt(conflictIndex - 1) === conflictTerm) conflictIndex--;',
       'while (state.log.termAt(conflictIndex) === conflictTerm) conflictIndex--;'],
    ],
    caughtBy: ['hint-given-6'],
    says: /with conflictIndex \d+ — it must be \d+/,
  },
  'hint-no-jump': {
    mistake: 'hints at the very entry that was refused',
    harms: 'nothing',
    edits: [
      ['  while (state.log.termAt(conflictIndex - 1) === conflictTerm) conflictIndex--;\n', ''],
      ['  let conflictIndex = prevLogIndex;', '  const conflictIndex = prevLogIndex;'],
    ],
    caughtBy: ['hint-given-7'],
    says: /with conflictIndex \d+ — it must be \d+/,
  },
  'hint-term-for-index': {
    mistake: 'takes prevLogTerm for an index and looks for the conflicting term from there',
    harms: 'nothing',
    edits: [['let conflictIndex = prevLogIndex;', 'let conflictIndex = prevLogTerm;']],
    caughtBy: ['hint-given-8'],
    says: /prev=5\/2 with conflictIndex 2 — it must be 5/,
  },
  'hint-second-of-term': {
    mistake: 'hints at the second entry of the conflicting term',
    harms: 'nothing',
    edits: [
      ['while (state.log.termAt(conflictIndex - 1) === conflictTerm) conflictIndex--;',
       'while (state.log.termAt(conflictIndex - 2) === conflictTerm) conflictIndex--;'],
    ],
    caughtBy: ['hint-given-4'],
    says: /with conflictIndex \d+ — it must be \d+/,
  },
  'hint-last-term': {
    mistake: 'hints at the term of its last entry',
    harms: 'nothing',
    edits: [
      ['return {term, success: false, prevLogIndex, conflictTerm, conflictIndex};',
       `
return {term, success: false, prevLogIndex, conflictTerm: state.log.lastTerm, conflictIndex};`],
    ],
    caughtBy: ['hint-given-5'],
    says: /with conflictTerm \d+ — it must be \d+/,
  },
  'hint-leaders-term': {
    mistake: 'hints at the term the leader named',
    harms: 'nothing',
    edits: [
      ['return {term, success: false, prevLogIndex, conflictTerm, conflictIndex};',
       'return {term, success: false, prevLogIndex, conflictTerm: prevLogTerm, conflictIndex};'],
    ],
    caughtBy: ['backup-2'],
    says: /Too many AppendEntries:/,
  },
  'refusal-names-the-conflict': {
    mistake: 'says in a refusal where the conflict begins, not what it refuses',
    harms: 'progress',
    edits: [
      ['return {term, success: false, prevLogIndex, conflictTerm, conflictIndex};',
       'return {term, success: false, prevLogIndex: conflictIndex, conflictTerm, conflictIndex};'],
    ],
    caughtBy: ['receiver-6'],
    says: /refused prevLogIndex \d+, but was asked about \d+/,
  },
});
