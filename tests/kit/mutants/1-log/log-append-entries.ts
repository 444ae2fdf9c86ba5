/** Mistakes in appendEntries of log.ts. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(1, 'log.ts', {
  'L-half-done': {
    mistake: 'looks at each entry when it adds it, and has cut and added before it refuses',
    harms: 'data',
    edits: [
      ['    checkEntries(entries, prevLogTerm);\n', ''],
      ['    for (const entry of added) this.entries.push(entry);', `
    for (const entry of added) {
      checkEntry(entry, 'entry', this.lastTerm);
      this.entries.push(entry);
    }`],
    ],
    caughtBy: ['bad-term-5', 'bad-term-6', 'bad-term-7'],
    says: /changed during a refused appendEntries/,
  },
  'L-terms-against-end': {
    mistake: 'compares the terms of new entries with the end of the log, and not with prevLogTerm',
    harms: 'progress',
    edits: [['checkEntries(entries, prevLogTerm)', 'checkEntries(entries, this.lastTerm)']],
    caughtBy: ['check-11', 'conflict-3', 'conflict-5'],
    says: /threw RangeError in AppendEntries/,
    golden: true,
  },
  'L-R1-no-prev-term': {
    mistake: 'looks whether there is an entry at prevLogIndex, and not at its term',
    harms: 'data',
    edits: [
      [`
    if (prevLogIndex >= this.lastIncludedIndex && this.termAt(prevLogIndex) !== prevLogTerm) {`,
       '    if (prevLogIndex > this.lastIndex) {'],
    ],
    caughtBy: ['histories', 'check-10', 'check-11'],
    says: /accepted an AppendEntries .* has a different term/,
  },
  'L-R2-heartbeat-unchecked': {
    mistake: 'answers true to every request without entries',
    harms: 'data',
    edits: [
      [`
    if (prevLogIndex >= this.lastIncludedIndex && this.termAt(prevLogIndex) !== prevLogTerm) {`,
       `
    if (entries.length === 0) return true;
    if (prevLogIndex >= this.lastIncludedIndex && this.termAt(prevLogIndex) !== prevLogTerm) {`],
    ],
    caughtBy: ['check-9', 'check-12', 'histories'],
    says: /accepted an AppendEntries/,
  },
  'L-closes-gap': {
    mistake: 'takes entries behind a gap and puts them at the end',
    harms: 'data',
    edits: [
      [`
    if (prevLogIndex >= this.lastIncludedIndex && this.termAt(prevLogIndex) !== prevLogTerm) {`,
       `
    const before = this.termAt(prevLogIndex);
    if (before !== undefined && before !== prevLogTerm) {`],
      ['    this.entries.length = position;',
       '    this.entries.length = Math.min(this.entries.length, position);'],
    ],
    caughtBy: ['figure7-1', 'figure7-2', 'figure7-5'],
    says: /it must refuse, because its log ends before prevLogIndex\./,
  },
  'L-gap-throws': {
    mistake: 'throws where it should refuse: no entry at prevLogIndex',
    harms: 'progress',
    edits: [
      [`
    if (prevLogIndex >= this.lastIncludedIndex && this.termAt(prevLogIndex) !== prevLogTerm) {`,
       '    if (prevLogIndex > this.lastIndex) throw new RangeError(`no entry at prevLogIndex ' +
        '${prevLogIndex}`);\n    if (prevLogIndex >= this.lastIncludedIndex && ' +
        'this.termAt(prevLogIndex) !== prevLogTerm) {'],
    ],
    caughtBy: ['check-6', 'check-7', 'check-8'],
    says: /threw RangeError in AppendEntries/,
  },
  'L-leaves-hole': {
    mistake: 'takes entries behind a gap, which stays empty',
    harms: 'data',
    edits: [
      [`
    if (prevLogIndex >= this.lastIncludedIndex && this.termAt(prevLogIndex) !== prevLogTerm) {`,
       `
    const before = this.termAt(prevLogIndex);
    if (before !== undefined && before !== prevLogTerm) {`],
    ],
    caughtBy: ['check-6', 'check-7', 'check-8'],
    says: /it must refuse, because its log ends before prevLogIndex\./,
  },
  'L-refuses-empty': {
    mistake: 'refuses a request without entries',
    harms: 'progress',
    edits: [
      [`
    if (prevLogIndex >= this.lastIncludedIndex && this.termAt(prevLogIndex) !== prevLogTerm) {`,
       `
    if (entries.length === 0) return false;
    if (prevLogIndex >= this.lastIncludedIndex && this.termAt(prevLogIndex) !== prevLogTerm) {`],
    ],
    caughtBy: ['check-2', 'check-4', 'figure6-2'],
    says: /refused an AppendEntries/,
  },
  'L-R3-cuts-first': {
    mistake: 'cuts at prevLogIndex before it looks at the entries',
    harms: 'data',
    edits: [
      [`
    while (offset < entries.length && this.entries[position]?.term === entries[offset]?.term) {`,
       `
    this.entries.length = Math.min(this.entries.length, position);
    while (offset < entries.length && this.entries[position]?.term === entries[offset]?.term) {`],
    ],
    caughtBy: ['late-5', 'late-2', 'late-3'],
    says: /lost entr.* it may remove entries only if there is a conflict/,
  },
  'L-adds-again': {
    mistake: 'adds all entries at the end without a look at what is there',
    harms: 'data',
    edits: [
      [`
    while (offset < entries.length && this.entries[position]?.term === entries[offset]?.term) {`,
       '    while (offset < 0) {'],
      ['    this.entries.length = position;\n', ''],
    ],
    caughtBy: ['conflict-7', 'late-1', 'figure7-3'],
    says: /added entries twice|instead of the leader/,
  },
  'L-looks-at-first': {
    mistake: 'takes a request for known if its first entry is',
    harms: 'data',
    edits: [
      [`
    while (offset < entries.length && this.entries[position]?.term === entries[offset]?.term) {`,
       `
    if (entries.length > 0 && this.entries[position]?.term === entries[0]!.term) return true;
    while (offset < entries.length && this.entries[position]?.term === entries[offset]?.term) {`],
    ],
    caughtBy: ['late-6', 'conflict-3', 'conflict-5'],
    says: /instead of the leader's|added no entry/,
  },
  'L-later-term-wins': {
    mistake: 'in a conflict, keeps its own entry if it is of a later term',
    harms: 'data',
    edits: [
      ['this.entries[position]?.term === entries[offset]?.term',
       '(this.entries[position]?.term ?? 0) >= entries[offset]!.term'],
    ],
    caughtBy: ['conflict-7', 'histories'],
    says: /instead of the leader's/,
  },
  'compares-commands': {
    mistake: 'takes an entry for the same if its command says the same, in whatever term',
    harms: 'data',
    edits: [
      ['this.entries[position]?.term === entries[offset]?.term', `
position < this.entries.length && JSON.stringify(this.entries[position]?.command) ===
      JSON.stringify(entries[offset]?.command)`],
    ],
    caughtBy: ['equal-commands', 'terms-decide'],
    says: /RaftLog/,
  },
  'compares-objects': {
    mistake: 'takes an entry for another one if its command is another object, though it says ' +
      'the same',
    harms: 'data',
    edits: [
      ['this.entries[position]?.term === entries[offset]?.term', `
this.entries[position]?.term === entries[offset]?.term &&
      this.entries[position]?.command === entries[offset]?.command`],
    ],
    caughtBy: ['late-objects', 'terms-decide'],
    says: /only if there is a conflict\./,
  },
  'L-takes-one': {
    mistake: 'takes the first new entry only',
    harms: 'data',
    edits: [
      ['entries.slice(offset).map(frozenCopy)',
       'entries.slice(offset, offset + 1).map(frozenCopy)'],
    ],
    caughtBy: ['check-5', 'conflict-4', 'figure6-1'],
    says: /added only \d of \d entries/,
  },
  'L-R3-always-cuts': {
    mistake: 'cuts behind the last entry that it has compared, conflict or not',
    harms: 'data',
    edits: [['    if (added.length === 0) return true;\n', '']],
    caughtBy: ['late-2', 'late-3', 'late-4'],
    says: /lost entr.* it may remove entries only if there is a conflict/,
    golden: true,
  },
  'L-R4-heartbeat-cuts': {
    mistake: 'a request without entries cuts what follows prevLogIndex',
    harms: 'data',
    edits: [
      ['    if (added.length === 0) return true;', `
    if (entries.length === 0) this.entries.length = position;
    if (added.length === 0) return true;`],
    ],
    caughtBy: ['late-4', 'late-5', 'histories'],
    says: /lost entr.*entries=\[\] — it may remove entries only if there is a conflict/,
  },
  'L-conflict-by-last-term': {
    mistake: 'takes a conflict for one only if the last entry of the log is in conflict',
    harms: 'data',
    edits: [
      ['    if (added.length === 0) return true;', `
    if (added.length === 0) return true;
    if (this.lastTerm === added[0]!.term) return true;`],
    ],
    caughtBy: ['check-3', 'late-6', 'figure6-1'],
    says: /added no entry from/,
  },
  'L-R5-never-cuts': {
    mistake: 'adds what is new at the end, behind the entries in conflict',
    harms: 'data',
    edits: [['    this.entries.length = position;\n', '']],
    caughtBy: ['conflict-1', 'conflict-3', 'conflict-5'],
    says: /kept entry \S+ instead of the leader's/,
  },
  'L-R5-overwrites': {
    mistake: 'replaces entries in conflict one by one, and keeps what followed them',
    harms: 'data',
    edits: [
      [`
    this.entries.length = position;
    for (const entry of added) this.entries.push(entry);`,
       '    for (const entry of added) this.entries[position++] = entry;'],
    ],
    caughtBy: ['conflict-2', 'conflict-4', 'conflict-6'],
    says: /kept entr.* after a conflict/,
  },
  'L-cuts-one-less': {
    mistake: 'keeps the entry in conflict',
    harms: 'data',
    edits: [
      ['    this.entries.length = position;',
       '    this.entries.length = Math.min(this.entries.length, position + 1);'],
    ],
    caughtBy: ['conflict-6', 'figure7-5', 'figure7-6'],
    says: /instead of the leader's/,
  },
  'L-cuts-one-more': {
    mistake: 'cuts the entry before the conflict too',
    harms: 'data',
    edits: [
      ['    this.entries.length = position;',
       '    this.entries.length = Math.max(0, position - 1);'],
    ],
    caughtBy: ['check-3', 'conflict-1', 'conflict-2'],
    says: /it must have/,
  },
  'L-returns-nothing': {
    mistake: 'returns nothing after it has added entries',
    harms: 'progress',
    edits: [
      [`
    for (const entry of added) this.entries.push(entry);
    return true;`, `
    for (const entry of added) this.entries.push(entry);
    return undefined as never;`],
    ],
    caughtBy: ['check-1', 'figure6-3', 'figure6-4'],
    says: /undefined for an AppendEntries — it must return true or false/,
  },
  'adds-by-spreading': {
    mistake: 'adds all entries of a request by one push(...entries), which a very long one breaks',
    harms: 'progress',
    edits: [
      ['for (const entry of added) this.entries.push(entry);', 'this.entries.push(...added);'],
    ],
    caughtBy: ['long-request', 'any-number'],
    says: /RaftLog answered appendEntries\(1, 1, entries\)/,
  },
  'compares-32-bits': {
    mistake: 'compares only the low 32 bits of two terms',
    harms: 'data',
    edits: [['this.entries[position]?.term === entries[offset]?.term',
      '((this.entries[position]?.term ?? 0) ^ entries[offset]!.term) === 0']],
    caughtBy: ['conflict-8'],
    says: /RaftLog/,
  },
});
