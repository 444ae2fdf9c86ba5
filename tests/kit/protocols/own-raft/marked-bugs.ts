/**
 * Mistakes in lab 12's reference that print a word in each input in which they take effect.
 *
 * A report has marked the right step if that step has the word.
 * Read next: marked-steps.long.spec.ts.
 */
import {DESIGNS, edited} from './designs';
import type {Edit} from './designs';

type Row = readonly [mistake: string, test: string, hint: RegExp, ...edits: Edit[]];

export const MARKER = 'the mistake';

/** The edit gives an expression the wrong value, and prints the marker if the right one differs. */
function swap(right: string, wrong: string): Edit {
  return [right, `pick(${right}, ${wrong})`];
}

const PICK = `
function pick<Value>(right: Value, wrong: Value): Value {
  if (right !== wrong) console.log('${MARKER}');
  return wrong;
}
`;
const UP_TO_DATE = `request.lastLogTerm === lastTerm
      ? request.lastLogIndex >= lastIndex : request.lastLogTerm > lastTerm`;
const MATCH_INDEX = '    const matchIndex = prevLogIndex + entries.length;';
const DISPATCH = 'message.term === this.durable.currentTerm';
const AGREES = 'this.termAt(lastIncludedIndex) === lastIncludedTerm';
const FOLLOWER_COMMIT = 'Math.max(this.commitIndex, Math.min(leaderCommit, matchIndex))';
const FOLLOW = '  private followLeader(): void {';
const REFUSE = 'const conflictIndex = this.firstIndexOfTermAt(prevLogIndex);';
const WIN = '  private becomeLeader(): void {';
const ENTER = 'this.durable.setVote(term, null);';
const LOADED = '      this.replaceFrom(from, entries);\n    }';
const VOTE = 'this.durable.setVote(currentTerm, candidate);';

const ROWS: readonly Row[] = [
  ['always truncates', 'basic-agree', /cut its log only at/,
    [MATCH_INDEX, `${MATCH_INDEX}
    const end = Math.max(matchIndex, this.commitIndex);
    if (pick(false, durable.lastIndex > end)) durable.replaceFrom(end + 1, []);`]],
  ['votes by length', 'rejoin', /compare last terms first/,
    swap(UP_TO_DATE, 'request.lastLogIndex >= lastIndex')],
  ['never clears its vote', 're-election', /begin without a vote/,
    [ENTER, 'this.durable.setVote(term, pick(null, this.durable.votedFor));']],
  ['drops its log for a snapshot', 'snapshot-late', /agrees with a snapshot/,
    [AGREES, `${AGREES} && !pick(false,
    new Error().stack!.includes('onInstallSnapshot') && this.lastIndex > lastIncludedIndex)`]],
  ['commits entries of old terms', 'figure-8', /Figure 8/,
    ['index > this.commitIndex && durable.termAt(index) === ' +
    'durable.currentTerm', 'index > this.commitIndex && ' +
    'pick(durable.termAt(index) === durable.currentTerm, true)']],
  ['does not save its vote', 'later-vote', /Is a vote saved/,
    [VOTE, `this.durable.votedFor = candidate; pick(false, true);`],
    [ENTER, `${ENTER} this.durable.save();`]],
  ['counts stale answers', 'late-answers', /of an earlier term/,
    swap(DISPATCH, `${DISPATCH} || message.type === 'Stored'`)],
  ['counts stale votes', 'late-vote', /of an earlier term/,
    swap(DISPATCH, `${DISPATCH} || message.type === 'Vote'`)],
  ['commits beyond the last new entry', 'stale-tail', /left over/,
    swap(FOLLOWER_COMMIT,
    'Math.max(this.commitIndex, Math.min(leaderCommit, durable.lastIndex))')],
  ['votes by the last term alone', 'shorter-log', /and then lengths/,
    swap(UP_TO_DATE, 'request.lastLogTerm >= lastTerm')],
  ['votes if either end is as good', 'older-log', /compare last terms first/,
    swap(UP_TO_DATE,
    'request.lastLogTerm >= lastTerm || request.lastLogIndex >= lastIndex')],
  ['wants a strictly longer log', 'initial-election', /give no vote/,
    swap(UP_TO_DATE,
    'request.lastLogTerm > lastTerm || request.lastLogIndex > lastIndex')],
  ['votes twice', 'one-vote', /voted twice/,
    swap('votedFor === null || votedFor === candidate', 'true')],
  ['clears its vote when it hears the leader', 'search-elections-three', /voted twice/,
    [FOLLOW,
    `${FOLLOW} this.durable.votedFor = pick(this.durable.votedFor, null);`]],
  ['checks only the length before new entries', 'figure-8', /differs from the leader/,
    swap('durable.termAt(prevLogIndex) !== prevLogTerm', 'prevLogIndex > durable.lastIndex')],
  ['skips entries at indexes that it has', 'rejoin', /left over/,
    swap('durable.termAt(index) !== term', 'index > durable.lastIndex')],
  ['appends at its end, wherever entries belong', 'rejoin', /left over/,
    ['replaceFrom(prevLogIndex + 1 + firstNew,',
    'replaceFrom(pick(prevLogIndex + 1 + firstNew, durable.lastIndex + 1),']],
  ['answers with its own last index', 'stale-tail', /at most 1 of 5/,
    ['\'Stored\', {matchIndex});',
      '\'Stored\', {matchIndex: pick(matchIndex, durable.lastIndex)});']],
  ['commits with one copy too few', 'basic-agree', /at most 1 of 3/,
    ['held.sort((a, b) => b - a)[this.majority - 1]!',
    'pick(held.sort((a, b) => b - a)[this.majority - 1]!, ' +
    'held[Math.max(0, this.majority - 2)]!)']],
  ['commits all that it stores', 'fail-no-agree', /before its leader had/,
    swap(FOLLOWER_COMMIT, 'Math.max(this.commitIndex, matchIndex)')],
  ['commits on a refused request', 'rejoin', /left over/,
    [REFUSE, `${REFUSE} this.commitIndex = pick(this.commitIndex,
    Math.max(this.commitIndex, Math.min(leaderCommit, durable.lastIndex)));`]],
  ['drops uncommitted entries when it wins', 'persist-1', /only ever append/,
    [WIN, `${WIN}
    if (pick(false, this.durable.lastIndex > this.commitIndex)) {
      this.durable.replaceFrom(this.commitIndex + 1, []);
    }`]],
  ['drops uncommitted entries in a new term', 'persist-2', /removed it/,
    [ENTER, `${ENTER}
    if (pick(false, this.durable.lastIndex > this.commitIndex)) {
      this.durable.replaceFrom(this.commitIndex + 1, []);
    }`]],
  ['drops its log for its own snapshot', 'snapshot-basic', /took a snapshot/,
    [AGREES, `${AGREES} && !pick(false,
    !new Error().stack!.includes('onInstallSnapshot') && this.lastIndex > lastIncludedIndex)`]],
  ['forgets its last entry at a restart', 'persist-1', /restarted without it/,
    [LOADED, `${LOADED}
    if (pick(false, this.entries.length > 0)) this.entries.pop();`]],
  ['counts a refusal as a vote', 'one-vote', /Which answers/,
    ['message.voteGranted ? this.countVote',
    'pick(message.voteGranted, true) ? this.countVote']],
];

export const MARKED_BUGS = ROWS.map(([mistake, test, hint, ...edits]) =>
  ({mistake, test, hint, text: edited(DESIGNS['empty-entry'], ...edits) + PICK}));
