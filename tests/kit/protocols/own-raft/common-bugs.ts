/**
 * Mistakes that people make in Raft, each with the part of lab 12 in which it is made.
 *
 * Read next: search.long.spec.ts.
 */
import {DESIGNS, edited} from './designs';
import type {Edit} from './designs';
import type {PacedDesign} from './paces';

type Row = readonly [part: string, mistake: string, ...edits: Edit[]];

const FOLLOW = '  private followLeader(): void {';
const DISPATCH = 'if (message.term === this.durable.currentTerm';
const CUT = '    this.entries.length = this.positionOf(index);';
const MARK = '    this.unsavedFrom = Math.min(';
const APPEND = '    const {prevLogIndex, prevLogTerm, entries, leaderCommit} = request;';
const CHECK = '    // Committed entries equal the leader';
const IGNORE = 'if (![null, leader, this.environment.self].includes(durable.votedFor)) return;';
const ENTER = '    this.durable.setVote(term, null);';

const WITH_MESSAGES: readonly Row[] = [
  ['a', 'ignores a leader that it did not vote for', [APPEND, APPEND + IGNORE]],
  ['b', 'takes no entries from a leader that it did not vote for', [CHECK, IGNORE + CHECK]],
  ['c', 'trusts a half-written vote',
    [ENTER, `this.durable.setVote(term, this.durable.votedFor); this.durable.save(); ${ENTER}`],
    ['isUpToDate && (votedFor === null || votedFor === candidate)',
      'votedFor === candidate || isUpToDate && votedFor === null']],
  ['a', 'clears its vote when it hears the leader',
    [FOLLOW, `${FOLLOW} this.durable.votedFor = null;`]],
  ['a', 'counts votes of old terms', [DISPATCH, `${DISPATCH} || message.type === 'Vote'`]],
  ['b', 'counts answers of old terms', [DISPATCH, `${DISPATCH} || message.type === 'Stored'`]],
  ['b', 'checks only the first entry for a conflict', ['      return index > this.commitIndex &&',
    'return (offset === 0 || index > durable.lastIndex) && index > this.commitIndex &&']],
  ['b', 'cuts its log at every request', [' && durable.termAt(index) !== term;', ' && term > 0;']],
  ['b', 'answers with its own last index',
    ['\'Stored\', {matchIndex});', '\'Stored\', {matchIndex: durable.lastIndex});']],
  ['b', 'does not check a heartbeat',
    ['if (prevLogIndex > this.commitIndex &&',
      'if ((entries.length > 0 || prevLogIndex > durable.lastIndex) &&']],
  ['b', 'counts entries of old terms', [' && durable.termAt(index) === durable.currentTerm', '']],
  ['b', 'commits its own tail',
    ['(leaderCommit, matchIndex)', '(leaderCommit, durable.lastIndex)']],
  ['c', 'saves its log only if the length changed',
    [CUT, `const {length} = this.entries; ${CUT}`],
    [MARK, `if (this.entries.length === length) return; ${MARK}`]],
  ['c', 'saves a vote only with a new term',
    ['this.durable.setVote(currentTerm, candidate);', 'this.durable.votedFor = candidate;']],
  ['d', 'drops its whole log for the leader\'s snapshot',
    ['      this.commitIndex = lastIncludedIndex;',
      'this.commitIndex = lastIncludedIndex;' +
      'this.durable.replaceFrom(lastIncludedIndex + 1, []);']],
  ['d', 'gives a snapshot the current term',
    ['lastIncludedTerm: durable.termAt(index)!', 'lastIncludedTerm: durable.currentTerm']],
];

const HEAR = '    if (request.type === \'AppendEntries\') return';
const STORE = '    for (const entry of request.entries) {';

const WITH_CALLS: readonly Row[] = [
  ['a', 'clears its vote when it hears the leader', [HEAR, `this.votedFor = null; ${HEAR}`]],
  ['a', 'counts votes of old terms', ['this.currentTerm === term && reply', 'reply']],
  ['b', 'counts answers of old terms', [' || this.currentTerm !== request.term', '']],
  ['b', 'takes its present log for what it sent',
    ['request.prevLogIndex + request.entries.length', 'this.lastIndex()']],
  ['b', 'adds to its present nextIndex', ['request.prevLogIndex + request.entries.length',
    'Math.min(this.lastIndex(), this.nextIndex.get(follower)! - 1 + request.entries.length)']],
  ['b', 'keeps matchIndex from its last reign',
    ['.set(follower, 0)', '.set(follower, this.matchIndex.get(follower) ?? 0)']],
  ['b', 'cuts its log at every request',
    [STORE, `this.log.length = Math.max(index, this.commitIndex) - this.firstIndex + 1; ${STORE}`]],
  ['b', 'checks only the first entry for a conflict',
    ['!== entry.term)', '!== entry.term && entry === request.entries[0])']],
  ['b', 'overwrites a conflict, and keeps what follows',
    ['this.log = this.log.slice(0, index - this.firstIndex);',
      'this.log[index - this.firstIndex] = entry;']],
  ['b', 'counts entries of old terms',
    ['if (this.termAt(index) !== this.currentTerm) return;', '']],
  ['c', 'saves its log only if the length changed', [STORE, `const {length} = this.log; ${STORE}`],
    ['request.entries.length > 0', 'this.log.length !== length']],
  ['c', 'does not save a vote', ['= candidate;\n    this.persist();', '= candidate;']],
  ['d', 'says yes to a request from before its snapshot',
    ['this.reply(false, this.firstIndex + 1)', 'this.reply(true)']],
  ['d', 'drops its whole log for the leader\'s snapshot', ['agrees ? ', 'agrees && false ? ']],
  ['d', 'gives a snapshot the current term',
    ['{term: this.termAt(index), command', '{term: this.currentTerm, command']],
  ['d', 'does not count a snapshot as committed', ['\n    this.commitUpTo(index);', '']],
];

function bugsIn(design: PacedDesign, rows: readonly Row[]) {
  return rows.map(([part, mistake, ...edits]) =>
    ({design, part, mistake, edits, text: edited(DESIGNS[design], ...edits)}));
}

export const COMMON_BUGS = [
  ...bugsIn('empty-entry', WITH_MESSAGES),
  ...bugsIn('group-commit', WITH_MESSAGES),
  ...bugsIn('remote-calls', WITH_CALLS),
];
