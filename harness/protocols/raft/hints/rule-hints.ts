/**
 * Hints for the rules of labs 3 to 5, when they break in lab 6 or 7.
 *
 * The earlier labs usually pass by then. So a hint first asks about the new code that was involved:
 * a restart, or a snapshot.
 * Read next: raft-run.ts.
 */
import {lastInput} from '../../../scenario/advice';
import type {Advice, FailedRun, HintTable} from '../../../scenario/advice';
import {REJECTION_HINT, contractHint, thrownHint} from '../../../scenario/code-hints';
import {bySituation, hasSnapshot} from './raft-run';

const RESTORED_LOG = 'Does restore let a later record replace the entries of earlier records, ' +
  'from that record\'s first index on?';
const RESTORED_STATE = 'What does restore set besides currentTerm, votedFor and the log? A ' +
  'server starts as a follower, and only its snapshot counts as committed.';
const RESTORES_RECORDS = 'Does restore handle every kind of record that ' +
  'answer writes? Do both mean the same by each field, such as the index of the first entry or ' +
  'of the one before it? Does a later log record replace the entries from its first index on?';
const RESTORES_SNAPSHOT = 'This server had rewritten its disk. Did rewrite get the snapshot, and ' +
  'does restore call log.resetTo with its index and its term before it adds entries? Do answer ' +
  'and restore count their indexes from the end of the snapshot, also in later records?';
const APPLIED_SURVIVES: Advice = {
  hint: 'Servers have restarted in this run. Is every new entry synced when answer returns, also ' +
    'if there is nothing to send? Does restore bring back the whole log?',
  functions: ['persistence.answer', 'persistence.restore'],
};
const OFFSET = 'After a snapshot, an entry\'s position in your array is no longer its index. ' +
  'Does every function of log.ts allow for that, also after a second snapshot?';
const OVERLAP = 'What does your log\'s appendEntries do with a request that starts inside the ' +
  'snapshot? It must skip exactly the entries that the snapshot covers.';
const INSTALL_TERM = 'Does handleInstallSnapshot check the term first, exactly as ' +
  'handleAppendEntries does?';
const INSTALL_KEEPS = 'Which entries does handleInstallSnapshot keep if the log has the ' +
  'snapshot\'s last entry, and which if it does not?';
const LAST_TERM = 'If no entry follows the snapshot, what do your log\'s lastIndex and lastTerm ' +
  'return?';
const LATE_SNAPSHOT = 'The service may hand over a snapshot long after its last entry. Does ' +
  'takeSnapshot leave commitIndex and lastApplied as they are?';
const OWN_FIELDS = 'Does installSnapshotFor send state.currentTerm and server.self? If it ' +
  'spreads state.snapshot over them, has handleInstallSnapshot stored a whole request there?';

const COMMITTING = bySituation({
  restart: RESTORED_STATE,
  restarted: RESTORED_STATE,
  otherwise: 'Which servers does advanceCommitIndex count, and for entries of which term? How ' +
    'far may learnCommitIndex go?',
});
const APPLYING = bySituation({
  take: LATE_SNAPSHOT,
  snapshot: {
    hint: 'When a server installs or restores a snapshot, do you set state.snapshot, ' +
      'commitIndex and lastApplied, all three?',
    functions: ['compaction.handleInstallSnapshot', 'persistence.restore'],
  },
  restarted: RESTORED_STATE,
  otherwise: 'Does takeCommitted return the entry right after lastApplied, and only up to ' +
    'commitIndex?',
});
const STORING = bySituation({
  restart: RESTORED_LOG,
  install: INSTALL_KEEPS,
  snapshot: OVERLAP,
  otherwise: 'Which entries does the request carry, and which does your log remove or add for ' +
    'it? Only a conflict removes anything.',
});
const VOTING = bySituation({
  snapshot: LAST_TERM,
  restarted: 'Does restore bring back the term, the vote and the whole log?',
  otherwise: 'Does handleRequestVote check both votedFor and whether the candidate\'s log is up ' +
    'to date?',
});
const WINNING = 'Does a candidate count each voter once, only in its own term, and against all ' +
  'servers of the cluster?';
const MATCHING = bySituation({
  installResults: 'Does receiveInstallSnapshotResults take matchIndex from ' +
    'results.lastIncludedIndex, only as the leader of that term, and never lower it?',
  otherwise: 'Do you set matchIndex only from a success of this term, and never lower it?',
});
const TERMS = bySituation({
  install: INSTALL_TERM,
  installResults: 'Does receiveInstallSnapshotResults call observeTerm before anything else?',
  otherwise: 'Does the function that handles this message call observeTerm first, and then turn ' +
    'down an earlier term?',
});
const SENDING = bySituation({
  snapshot: 'Is nextIndex still within your log after a snapshot was sent? Do termAt and ' +
    'entriesFrom allow for the entries that the snapshot has replaced?',
  otherwise: 'Do you build this message from server.state as it is now, at the time of sending?',
});

export const RULE_HINTS: HintTable = {
  'commits-by-majority': COMMITTING,
  'counts-its-own-term': COMMITTING,
  'commits-what-it-has': COMMITTING,
  'commits-what-the-leader-committed': COMMITTING,
  'leader-commits-first': COMMITTING,
  'applies-by-majority-only': COMMITTING,
  'never-goes-back': bySituation({
    take: LATE_SNAPSHOT,
    install: 'What does handleInstallSnapshot do with a snapshot that ends at or before ' +
      'commitIndex?',
    otherwise: 'Which line assigns that field without comparing it with its old value?',
  }),
  'applies-once-in-order': APPLYING,
  'applies-what-is-committed': APPLYING,
  'applies-its-log': APPLYING,
  'last-applied-up-to-commit-index': APPLYING,
  'same-command-at-an-index': STORING,
  'same-command-everywhere': STORING,

  'log-matching': STORING,
  'stores-what-was-sent': STORING,
  'removes-only-conflicts': STORING,
  'appends-after-a-match': STORING,
  'keeps-acknowledged-entries': STORING,
  'keeps-committed-entries': STORING,
  'log-changes-by-the-leader': STORING,
  'confirms-what-it-has': STORING,
  'confirms-what-was-sent': STORING,
  'success-means-equal-logs': STORING,
  'leader-only-appends': bySituation({
    take: 'Does takeSnapshot keep the entries after its index? resetTo removes them, and ' +
      'discardThrough must not.',
    snapshot: `Does takeSnapshot keep the entries after its index? ${OFFSET}`,
    otherwise: 'Which of your functions changes a leader\'s log, other than by appending to it?',
  }),
  'entries-stay-as-they-are': 'Does any of your code change a command or an entry after it has ' +
    'gone into the log?',

  'one-vote': VOTING,
  'votes-for-up-to-date-logs': VOTING,
  'remembers-the-vote-it-tells': VOTING,
  'leader-completeness': VOTING,
  'names-its-last-entry': VOTING,
  'one-leader': WINNING,
  'leads-by-majority': WINNING,
  'no-leader-without-a-majority': WINNING,
  'candidate-wins-with-a-majority': VOTING,
  'candidate-enters-a-new-term': 'Does your code call sendRequestVote only while it is a ' +
    'candidate, and startElection for each new election?',

  'true-match-index': MATCHING,
  'confirmed-match-index': MATCHING,
  'match-index-rises': MATCHING,
  'results-count-for-their-leader': MATCHING,
  'next-index-beyond-match-index': bySituation({
    installResults: 'The next entry to send is the one after results.lastIncludedIndex. And what ' +
      'if the results are late, and nextIndex is already higher?',
    otherwise: 'Can a late refusal move nextIndex back to matchIndex or below?',
  }),
  'enters-later-terms': TERMS,
  'refuses-earlier-terms': TERMS,
  'ignores-earlier-leaders': TERMS,
  'one-term-among-connected': TERMS,
  'sends-its-current-term': run => isOfSnapshot(run) ? OWN_FIELDS : bySituation({
    install: INSTALL_TERM,
    otherwise: 'Is the term of the message state.currentTerm, read at the moment of sending?',
  })(run),
  'names-the-previous-entry': SENDING,
  'sends-the-entries-that-follow': SENDING,
  'sends-its-commit-index': SENDING,
  'sends-what-its-role-sends': SENDING,
  'names-itself': run => isOfSnapshot(run) ? OWN_FIELDS
    : 'Does the function that builds this message put server.self into that field?',
  'holds-what-it-must': run => bySituation({
    restart: RESTORED_STATE,
    installResults: 'What should receiveInstallSnapshotResults do with these results? Does it ' +
      'call observeTerm, and then set both matchIndex and nextIndex?',
    ...run.parts.field === 'votedFor' ? {snapshot: LAST_TERM} : {},
    ...run.parts.field === 'applied' && !hasSnapshot(run) ? {restarted: APPLIED_SURVIVES} : {},
    otherwise: `Which of your functions last changed ${run.parts.field ?? 'that value'}, or ` +
      'should have changed it?',
  })(run),
  'survives-every-input': run => bySituation({
    restart: hasRewritten(run) ? RESTORES_SNAPSHOT : restoreHint(run),
    ...run.parts.stack?.[0]?.startsWith('RaftLog.discardThrough ') ? {install: INSTALL_KEEPS} : {},
    ...run.parts.claim.includes('lastIncludedIndex') ? {snapshot: askedForDiscarded(run)} : {},
    otherwise: isThrownInRestore(run) ? restoreHint(run) : thrownHint(run),
  })(run),
  'keeps-the-contract': brokenContractHint,
  'handles-its-rejections': rejectionHint,
};

/** In lab 7d the kit's disk and sockets reject promises on purpose. */
function rejectionHint({parts: {claim}}: FailedRun): string {
  if (claim.includes('the disk is full')) {
    return 'The test made this write fail. Is it awaited inside a try, with an await at every ' +
      'call in between? Does the catch stop the driver and call parts.failed?';
  }
  return !/Error: S\d+ (?:refuses|does not answer|is gone)/.test(claim) ? REJECTION_HINT
    : 'sockets.connect rejects if the other server cannot be reached. Does your code catch that, ' +
      'so that a later send can connect again?';
}

/** Some tests call restore directly, so their last input is not a start. */
function restoreHint(run: FailedRun): string {
  const input = lastInput(run);
  if (input?.kind === 'boot' && input.disk.length === 0) {
    return 'The disk was empty. Does restore expect at least one record?';
  }
  if (input?.kind === 'call' && /snapshot.* undefined/.test(run.parts.claim)) {
    return 'Does answer rewrite the disk for every new snapshot, with all entries after it? Does ' +
      'restore call log.resetTo before it adds entries, and read the fields that answer wrote?';
  }
  return run.parts.stack?.some(frame => frame.startsWith('RaftLog.appendEntries ')) === true
    ? 'Is prevLogTerm the term of the entry at prevLogIndex, also if the record replaces ' +
      'entries? Is prevLogIndex the index before the record\'s first entry? Does restore read ' +
      'the fields that answer wrote?'
    : RESTORES_RECORDS;
}

function isOfSnapshot({parts}: FailedRun): boolean {
  return parts.form === 'InstallSnapshot';
}

function isThrownInRestore({parts: {stack = []}}: FailedRun): boolean {
  return stack.some(frame => frame.startsWith('Persistence.restore '));
}

/** True if the server of the last input has a snapshot, and has called rewrite. */
function hasRewritten({steps}: FailedRun): boolean {
  const server = steps.findLast(step => step.kind === 'input')?.box;
  const effects = steps.flatMap(step =>
    step.kind === 'effect' && step.box === server ? [step.effect] : []);
  return effects.some(({kind}) => kind === 'rewrite') &&
    effects.some(one => one.kind === 'changed' && /"lastIncludedIndex":[1-9]/.test(one.fields));
}

function brokenContractHint(run: FailedRun): string {
  const {claim} = run.parts;
  if (claim.includes('log.entries') && hasSnapshot(run)) return OVERLAP;
  if (/plain JSON|returned a promise/.test(claim)) return contractHint(run);
  if (claim.includes('contract: answer ')) {
    return 'On every path through answer, do you pass each element of outgoing to send exactly ' +
      'once, in order, before you return?';
  }
  if (/^C\d.* sent a request to .*, which is no server/.test(claim)) {
    return 'Where does your client choose the server to ask? Is that a name from side.servers ' +
      'at the start, after the last server of the list, and when leaderHint is null?';
  }
  if (/^C\d.*: operation is a KvOperation/.test(claim)) {
    return 'An operation has the name of its method in `op`, and the arguments in `key`, `value` ' +
      'and `expected`. Which of them is missing here, or has another name?';
  }
  if (/^C\d.* sent .*"KvRequest"/.test(claim)) {
    return 'One field of this request is wrong. Where does your client set that field? Does it ' +
      'do so before the first request?';
  }
  return /^C\d/.test(claim)
    ? 'Does the client resolve only when results.ok is true, with the outcome unchanged? Does ' +
      'it keep trying in every other case?'
    : contractHint(run);
}

/** The log throws because it is asked for an entry that a snapshot has replaced. */
function askedForDiscarded({parts: {stack = []}}: FailedRun): string {
  return stack.some(frame => frame.startsWith('takeCommitted'))
    ? 'The next entry to apply is inside the snapshot. Do restore and handleInstallSnapshot ' +
      'both move lastApplied to the end of the snapshot?'
    : 'That entry is inside the snapshot. Does installSnapshotFor return the snapshot whenever ' +
      'nextIndex is at or below lastIncludedIndex?';
}
