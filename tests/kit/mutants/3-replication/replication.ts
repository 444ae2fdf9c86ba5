/** Mistakes in replication.ts, except those in functions with a file of their own. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(3, 'replication.ts', {
  // initializeLeader
  'one-object-for-both': {
    mistake: 'uses one object as nextIndex and as matchIndex',
    harms: 'data',
    edits: [
      [`
  state.matchIndex = {};
  for`, `
  state.matchIndex = state.nextIndex;
  for`],
    ],
    caughtBy: ['sender-1'],
    says: /initializeLeader .* left state.nextIndex = \{"S2": 0/,
  },
  'a-place-for-itself': {
    mistake: 'keeps a place for itself in nextIndex and matchIndex',
    harms: 'nothing',
    edits: [['    if (follower === self) continue;', '    void self;']],
    caughtBy: ['new-leader'],
    says: /includes itself in nextIndex/,
  },
  'stops-at-itself': {
    mistake: 'prepares only the followers that come before itself',
    harms: 'progress',
    edits: [['if (follower === self) continue;', 'if (follower === self) break;']],
    caughtBy: ['results-4'],
    says: /^S2 has log \(terms\) 1 — it must be 1 /,
  },
  'starts-at-the-last-entry': {
    mistake: 'begins with nextIndex at its last entry, not after it',
    harms: 'progress',
    edits: [
      ['state.nextIndex[follower] = state.log.lastIndex + 1;',
       'state.nextIndex[follower] = Math.max(1, state.log.lastIndex);'],
    ],
    caughtBy: ['results-16'],
    says: /has nextIndex \d+ for S\d+ — it must be \d+/,
  },
  'starts-from-the-first-entry': {
    mistake: 'begins with nextIndex 1, so that every log is sent whole',
    harms: 'nothing',
    edits: [
      ['state.nextIndex[follower] = state.log.lastIndex + 1;', 'state.nextIndex[follower] = 1;'],
    ],
    caughtBy: ['hint-used-3'],
    says: /has nextIndex \d+ for S\d+ — it must be between \d+ and \d+/,
  },
  'believes-in-itself': {
    mistake: 'begins with matchIndex at its own lastIndex',
    harms: 'data',
    edits: [
      ['state.matchIndex[follower] = 0;', 'state.matchIndex[follower] = state.log.lastIndex;'],
    ],
    caughtBy: ['terms-14'],
    says: /matchIndex is wrong/,
  },

  // appendEntriesFor
  'keeps-a-request': {
    mistake: 'remembers the last request in a variable and sends it again',
    harms: 'progress',
    edits: [
      ['export function appendEntriesFor(', `
const made = new Map<string, AppendEntriesArguments>();

export function appendEntriesFor(`],
      [`
  const firstIndex = nextIndex[follower] ?? log.lastIndex + 1;
  return {`, `
  const firstIndex = nextIndex[follower] ?? log.lastIndex + 1;
  const known = made.get(\`\${currentTerm} \${follower} \${firstIndex}\`);
  if (known !== undefined) return known;
  const request = {`],
      [`
    leaderCommit: commitIndex,
  };`, `
    leaderCommit: commitIndex,
  };
  made.set(\`\${currentTerm} \${follower} \${firstIndex}\`, request);
  return request;`],
    ],
    caughtBy: ['batch'],
    says: /logs of S\d+ and S\d+ differ from index/,
  },
  'shared-entries': {
    mistake: 'fills one array with the entries for every follower',
    harms: 'data',
    edits: [
      ['export function appendEntriesFor(', `
const outgoing: LogEntry[] = [];

export function appendEntriesFor(`],
      ['  AppendEntriesArguments, AppendEntriesResults, RaftServer, ServerId,',
       '  AppendEntriesArguments, AppendEntriesResults, LogEntry, RaftServer, ServerId,'],
      [`
  return {
    term: currentTerm,
    leaderId`, `
  outgoing.splice(0, Infinity, ...log.entriesFrom(firstIndex));
  return {
    term: currentTerm,
    leaderId`],
      ['entries: log.entriesFrom(firstIndex),', 'entries: outgoing,'],
    ],
    caughtBy: ['cut-off'],
    says: /sent S\d+ AppendEntries with entry \d+\/\d+/,
  },
  'R19-whole-log': {
    mistake: 'sends its whole log every time',
    harms: 'progress',
    edits: [
      ['  const firstIndex = nextIndex[follower] ?? log.lastIndex + 1;', `
  void nextIndex, follower;
  const firstIndex = 1;`],
    ],
    caughtBy: ['bytes', 'sender-3'],
    says: /Too many bytes of AppendEntries:|sent S\d+ prev=\d+\/\d+ — it must send prev=\d+\/\d+/,
    golden: true,
  },
  'from-match-index': {
    mistake: 'begins after matchIndex, not at nextIndex',
    harms: 'nothing',
    edits: [
      ['nextIndex[follower] ?? log.lastIndex + 1;',
       '(server.state.matchIndex[follower] ?? nextIndex[follower] ?? 0) + 1;'],
    ],
    caughtBy: ['sender-2'],
    says: /sent S\d+ prev=\d+\/\d+ — it must send prev=\d+\/\d+/,
  },
  'slowest-sets-the-pace': {
    mistake: 'sends everybody what the slowest follower lacks',
    harms: 'nothing',
    edits: [
      ['nextIndex[follower] ?? log.lastIndex + 1;',
       'Math.min(nextIndex[follower] ?? 1, ...Object.values(nextIndex));'],
    ],
    caughtBy: ['away'],
    says: /Too many entries:/,
  },
  'takes-sending-for-holding': {
    mistake: 'moves nextIndex when it sends, not when it hears back',
    harms: 'progress',
    edits: [
      [`
  return {
    term: currentTerm,
    leaderId`, `
  nextIndex[follower] = log.lastIndex + 1;
  return {
    term: currentTerm,
    leaderId`],
    ],
    caughtBy: ['sender-5'],
    says: /sent S\d+ prev=\d+\/\d+ — it must send prev=\d+\/\d+/,
  },
  'term-of-the-last-entry': {
    mistake: 'sends the term of its last entry as its own',
    harms: 'progress',
    edits: [['    term: currentTerm,', '    term: Math.max(log.lastTerm, 1 + 0 * currentTerm),']],
    caughtBy: ['orders-of-results'],
    says: /sent S\d+ AppendEntries with term=\d+/,
  },
  'names-the-follower': {
    mistake: 'names the follower as the leader',
    harms: 'progress',
    edits: [['leaderId: server.self', 'leaderId: follower']],
    caughtBy: ['sender-1'],
    says: /sent S\d+ AppendEntries with leaderId=S\d+/,
  },
  'prev-is-next': {
    mistake: 'names the first new entry as the one before it',
    harms: 'data',
    edits: [
      [`
    prevLogIndex: firstIndex - 1,
    prevLogTerm: log.termAt(firstIndex - 1) ?? 0,`, `
    prevLogIndex: firstIndex,
    prevLogTerm: log.termAt(firstIndex) ?? 0,`],
    ],
    caughtBy: ['sender-1'],
    says: /sent S\d+ AppendEntries with prev=\d+\/\d+/,
  },
  'prev-term-is-current': {
    mistake: 'names currentTerm as prevLogTerm',
    harms: 'data',
    edits: [
      ['prevLogTerm: log.termAt(firstIndex - 1) ?? 0',
       'prevLogTerm: firstIndex === 1 ? 0 : currentTerm'],
    ],
    caughtBy: ['figure7-6'],
    says: /sent S\d+ AppendEntries with prev=\d+\/\d+/,
  },
  'prev-term-is-last': {
    mistake: 'names the term of its last entry as prevLogTerm',
    harms: 'data',
    edits: [
      ['prevLogTerm: log.termAt(firstIndex - 1) ?? 0',
       'prevLogTerm: firstIndex === 1 ? 0 : log.lastTerm'],
    ],
    caughtBy: ['sender-6'],
    says: /sent S\d+ AppendEntries with prev=\d+\/\d+/,
  },
  'R20-one-at-a-time': {
    mistake: 'sends one entry at a time',
    harms: 'nothing',
    edits: [
      ['entries: log.entriesFrom(firstIndex),',
       'entries: log.entriesFrom(firstIndex).slice(0, 1),'],
    ],
    caughtBy: ['sender-4'],
    says: /sent S\d+ \d+ entries after \d+\/\d+ — it must send \d+/,
  },
  'heartbeats-only-when-done': {
    mistake: 'sends entries only of its own term',
    harms: 'data',
    edits: [
      ['entries: log.entriesFrom(firstIndex),',
       'entries: log.entriesFrom(firstIndex).filter(entry => entry.term === currentTerm),'],
    ],
    caughtBy: ['figure7-1'],
    says: /has log \(terms\)/,
  },
  'skips-an-entry': {
    mistake: 'sends the entries after nextIndex, without the one at it',
    harms: 'data',
    edits: [['entries: log.entriesFrom(firstIndex),', 'entries: log.entriesFrom(firstIndex + 1),']],
    caughtBy: ['orders-of-requests'],
    says: /Log Matching is broken/,
  },
  'claims-all-committed': {
    mistake: 'says that everything in its log is committed',
    harms: 'data',
    edits: [['leaderCommit: commitIndex,', 'leaderCommit: Math.max(commitIndex, log.lastIndex),']],
    caughtBy: ['terms-15'],
    says: /sent S\d+ AppendEntries with leaderCommit=\d+/,
  },
  'passes-over-large-entries': {
    mistake: 'fills a request by size, and passes over an entry that does not fit',
    harms: 'data',
    edits: [
      ['  const firstIndex = nextIndex[follower] ?? log.lastIndex + 1;', `
  const firstIndex = nextIndex[follower] ?? log.lastIndex + 1;
  let bytes = 0;
  const fits = (entry: object): boolean => {
    const size = JSON.stringify(entry).length;
    if (bytes > 0 && bytes + size > 4_096) return false;
    bytes += size;
    return true;
  };`],
      ['    entries: log.entriesFrom(firstIndex),',
       '    entries: log.entriesFrom(firstIndex).filter(fits),'],
    ],
    caughtBy: ['large-1', 'large-2', 'large-3'],
    says: /^S1 sent S2 its entry 4\/1 in place of 3\/1/,
    golden: true,
  },
  'stops-at-index-500': {
    mistake: 'means to send 500 entries at most, and sends none behind index 500',
    harms: 'progress',
    edits: [['entries: log.entriesFrom(firstIndex),',
             'entries: log.entriesFrom(firstIndex).filter((_, n) => firstIndex + n <= 500),']],
    caughtBy: ['varied'],
    says: /S2 has only 500 of the 1021 entries of S1/,
    golden: true,
  },
  'long-enough-is-a-repeat': {
    mistake: 'takes entries for a repeat if its log is as long and ends in no earlier term',
    harms: 'data',
    edits: [['  if (state.log.appendEntries(prevLogIndex, prevLogTerm, entries)) {', `
  const heldTerm = state.log.termAt(prevLogIndex + entries.length) ?? -1;
  const seemsHeld = state.log.termAt(prevLogIndex) === prevLogTerm &&
    heldTerm >= (entries.at(-1)?.term ?? 0);
  if (seemsHeld || state.log.appendEntries(prevLogIndex, prevLogTerm, entries)) {`]],
    caughtBy: ['receiver-10'],
    says: /S2 holds log 1 3, but must hold log 1 2/,
  },
  'answers-with-the-term-before': {
    mistake: 'reads currentTerm before observeTerm, and answers a new leader with it',
    harms: 'progress',
    edits: [
      ['  const {term, prevLogIndex, prevLogTerm, entries} = request;',
       '  const {term, prevLogIndex, prevLogTerm, entries} = request;\n' +
       '  const own = state.currentTerm;'],
      ['return {term, success: true,', 'return {term: own, success: true,'],
    ],
    caughtBy: ['receiver-1'],
    says: /S2 sent S1 AppendEntriesResults with term=0, but currentTerm is 1/,
  },
});
