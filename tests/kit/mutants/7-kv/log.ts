/** Mistakes in log.ts. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(7, 'log.ts', {
  // lastIndex
  'b-counts-entries': {
    mistake: 'Takes the number of entries it has left for its last index.',
    harms: 'data',
    edits: [
      ['return this.lastIncludedIndex + this.entries.length;', 'return this.entries.length;'],
    ],
    caughtBy: ['discard-1', 'discard-2', 'reset-1'],
    says: /returned \d for lastIndex — it must be/,
  },

  // lastTerm
  'b-last-term-0': {
    mistake: 'Has last term 0 when no entry is left behind the snapshot.',
    harms: 'data',
    edits: [
      ['return this.entries.at(-1)?.term ?? this.lastIncludedTerm;',
       'return this.entries.at(-1)?.term ?? 0;'],
    ],
    caughtBy: ['discard-3', 'reset-1', 'votes-4', 'it-wins-an-election-leads-and-passes'],
    says: /returned 0 for lastTerm — it must be|voted|votedFor|last=/,
  },

  // termAt
  'b-no-term-at-the-boundary': {
    mistake: 'Does not know the term of the entry the snapshot ends with.',
    harms: 'progress',
    edits: [['    if (index === this.lastIncludedIndex) return this.lastIncludedTerm;\n', '']],
    caughtBy: ['discard-1', 'discard-2', 'reset-1'],
    says: /returned undefined for termAt\(\d\)/,
  },

  // appendEntries
  'b-below-is-refused': {
    mistake: 'Refuses an AppendEntries whose prevLogIndex lies in the snapshot.',
    harms: 'progress',
    edits: [
      [`
    if (prevLogIndex >= this.lastIncludedIndex && this.termAt(prevLogIndex) !== prevLogTerm) {`,
       '    if (this.termAt(prevLogIndex) !== prevLogTerm) {'],
    ],
    caughtBy: ['behind-5', 'behind-6'],
    says: /refused appendEntries with .* — it must accept it/,
  },
  'b-below-is-unchecked-everywhere': {
    mistake: 'Compares no term at prevLogIndex once there is a snapshot.',
    harms: 'data',
    edits: [
      [`
    if (prevLogIndex >= this.lastIncludedIndex && this.termAt(prevLogIndex) !== prevLogTerm) {`,
       `
    const isChecked = this.lastIncludedIndex === 0 || prevLogIndex > this.lastIndex;
    if (isChecked && this.termAt(prevLogIndex) !== prevLogTerm) {`],
    ],
    caughtBy: ['behind-10'],
    says: /accepted appendEntries with prevLogIndex 6, prevLogTerm 4|Log Matching is broken/,
  },
  'b-drops-all-of-such-a-request': {
    mistake: 'Takes nothing of a request that begins in the snapshot.',
    harms: 'data',
    edits: [
      ['    let position = this.positionOf(prevLogIndex + 1);', `
    if (prevLogIndex < this.lastIncludedIndex) return true;
    let position = this.positionOf(prevLogIndex + 1);`],
    ],
    caughtBy: ['behind-6', 'behind-7', 'random-snapshots-three'],
    says: /returned \d for last(?:Index|Term) — it must be|a follower cannot confirm entries/,
  },
  'b-appends-what-is-in-the-snapshot': {
    mistake: 'Appends entries that are in its snapshot once more.',
    harms: 'data',
    edits: [
      [`
    let offset = Math.max(0, -position);
    position += offset;`, `
    let offset = 0;
    position = Math.max(0, position);`],
    ],
    caughtBy: ['behind-6', 'behind-7', 'random-snapshots-three'],
    says: /returned \d for lastIndex|appended .* which the AppendEntries of \w+ does not carry/,
  },
  'b-skips-one-more': {
    mistake: 'Skips one entry too many of a request that begins in the snapshot.',
    harms: 'data',
    edits: [
      ['    let offset = Math.max(0, -position);',
       '    let offset = position < 0 ? 1 - position : 0;'],
    ],
    caughtBy: ['behind-7', 'random-snapshots-three'],
    says: new RegExp(
      'returned 3 for termAt\\(5\\) — it must be 4|' +
      'learnCommitIndex .* log\\.entries\\[0\\] is undefined'),
  },
  'b-below-cuts': {
    mistake: 'Throws its entries away when a request begins in the snapshot.',
    harms: 'data',
    edits: [
      ['    position += offset;', `
    position += offset;
    if (offset > 0) this.entries.length = 0;`],
    ],
    caughtBy: ['behind-5', 'behind-8', 'random-snapshots-three'],
    says: /returned 4 for lastIndex — it must be 6|cut its log from index/,
  },

  // discardThrough
  'b-discards-no-earlier': {
    mistake: 'Throws when what is to be discarded is gone already.',
    harms: 'progress',
    edits: [
      [`
    if (index <= this.lastIncludedIndex) return;
    if (term`, '    if (term'],
    ],
    caughtBy: ['discard-5'],
    says: /threw RangeError in discardThrough\(2\)/,
  },
  'b-goes-back': {
    mistake: 'Moves the boundary back when an earlier index is to be discarded.',
    harms: 'data',
    edits: [
      [`
    if (index <= this.lastIncludedIndex) return;
    if (term === undefined) {`, '    if (term === undefined && index > this.lastIncludedIndex) {'],
      [`
    this.lastIncludedTerm = term;
  }

  /**
   * Lab 7: throws`, `
    this.lastIncludedTerm = term ?? 0;
  }

  /**
   * Lab 7: throws`],
    ],
    caughtBy: ['discard-5'],
    says: /returned 2 for lastIncludedIndex — it must be 3\.$/,
  },
  'b-discards-what-is-not-there': {
    mistake: 'Discards beyond the end of the log.',
    harms: 'nothing',
    edits: [
      ['    if (term === undefined) {\n      throw new RangeError(`index must be at most ' +
        'lastIndex ${this.lastIndex}, but is ${index}`);\n    }',
       '    if (term === undefined) return this.resetTo(index, this.lastTerm);'],
    ],
    caughtBy: ['discard-7'],
    says: /accepted discardThrough\(5\)/,
  },
  'b-S2-discards-one-more': {
    mistake: 'Discards one entry more than the snapshot covers.',
    harms: 'data',
    edits: [
      ['this.entries = this.entries.slice(this.positionOf(index) + 1);',
       'this.entries = this.entries.slice(this.positionOf(index) + 2);'],
    ],
    caughtBy: ['discard-1', 'discard-2', 'behind-1'],
    says: /returned 3 for lastIndex — it must be 4|it must be/,
  },
  'b-counts-from-the-first-left': {
    mistake: 'Discards a second time as if the log still began at index 1.',
    harms: 'data',
    edits: [
      ['this.entries = this.entries.slice(this.positionOf(index) + 1);',
       'this.entries = this.entries.slice(index);'],
    ],
    caughtBy: ['discard-4', 'take-1', 'take-2', 'random-snapshots-three'],
    says: /returned 3 for lastIndex — it must be 4|Leader Append-Only is broken/,
  },
  'b-discards-one-less': {
    mistake: 'Keeps the last entry of the snapshot, one place too far on.',
    harms: 'data',
    edits: [
      ['this.entries = this.entries.slice(this.positionOf(index) + 1);',
       'this.entries = this.entries.slice(this.positionOf(index));'],
    ],
    caughtBy: ['discard-1', 'discard-2'],
    says: /returned 5 for lastIndex — it must be 4|1 for lastIncludedTerm — it must be 3/,
  },
  'b-term-of-the-last-entry': {
    mistake: 'Takes the term of the last entry of the log for that of the snapshot.',
    harms: 'data',
    edits: [
      [`
    this.entries = this.entries.slice(this.positionOf(index) + 1);
    this.lastIncludedIndex = index;
    this.lastIncludedTerm = term;`, `
    this.lastIncludedTerm = this.lastTerm;
    this.entries = this.entries.slice(this.positionOf(index) + 1);
    this.lastIncludedIndex = index;`],
    ],
    caughtBy: ['discard-1', 'discard-2', 'install-12'],
    says: /returned 3 for lastIncludedTerm — it must be 1|snapshot ends with entry 2\/[23]/,
  },
  'b-reads-the-term-too-late': {
    mistake: 'Asks for the term of the snapshot after it has moved the boundary.',
    harms: 'data',
    edits: [['    this.lastIncludedTerm = term;',
             '    this.lastIncludedTerm = this.termAt(index)!;']],
    caughtBy: ['behind-1'],
    says: /^RaftLog (?:refused appendEntries|returned 0 for lastIncludedTerm)/,
    hint: /Which value does discardThrough give to lastIncludedTerm/,
    golden: true,
  },
  'b-S3-term-lost': {
    mistake: 'Forgets the term of the last entry in the snapshot.',
    harms: 'data',
    edits: [
      [`
    this.lastIncludedIndex = index;
    this.lastIncludedTerm = term;`, '    this.lastIncludedIndex = index;'],
    ],
    caughtBy: ['discard-1', 'discard-3'],
    says: /returned 0 for lastIncludedTerm — it must be/,
  },

  'b-keeps-what-it-discards': {
    mistake: 'Moves its boundary, and keeps the entries before it in memory.',
    harms: 'progress',
    edits: [
      ['  private entries: LogEntry[] = [];', `
  private entries: LogEntry[] = [];
  private readonly discarded: LogEntry[] = [];`],
      ['    this.entries = this.entries.slice(this.positionOf(index) + 1);', `
    this.discarded.push(...this.entries.splice(0, this.positionOf(index) + 1));`],
    ],
    caughtBy: ['entries-forgotten'],
    says: /RaftLog keeps most of 10000 entries in memory after discardThrough/,
    golden: true,
  },
  'b-keeps-in-a-closure': {
    mistake: 'Keeps in a closure what it has discarded, where no property leads.',
    harms: 'progress',
    edits: [
      ['  private entries: LogEntry[] = [];', `
  private entries: LogEntry[] = [];
  private before = (_index: number): LogEntry | undefined => undefined;`],
      ['    this.entries = this.entries.slice(this.positionOf(index) + 1);', `
    const [old, before, first] = [this.entries, this.before, this.lastIncludedIndex + 1];
    this.before = at => at < first ? before(at) : old[at - first];
    this.entries = this.entries.slice(this.positionOf(index) + 1);`],
    ],
    caughtBy: ['entries-forgotten'],
    says: /RaftLog keeps most of 10000 entries in memory after discardThrough/,
  },

  // resetTo
  'b-reset-keeps': {
    mistake: 'Starts behind a snapshot with the entries it had before.',
    harms: 'data',
    edits: [
      [`
    this.entries = [];
    this.lastIncludedIndex = lastIncludedIndex;`,
       '    this.lastIncludedIndex = lastIncludedIndex;'],
    ],
    caughtBy: ['reset-2', 'reset-3', 'install-4'],
    says: /returned \d+ for lastIndex — it must be|after the snapshot, but must hold nothing/,
  },
  'b-reset-without-term': {
    mistake: 'Starts behind a snapshot without its last term.',
    harms: 'data',
    edits: [
      [`
    this.entries = [];
    this.lastIncludedIndex = lastIncludedIndex;
    this.lastIncludedTerm = lastIncludedTerm;`, `
    this.entries = [];
    this.lastIncludedIndex = lastIncludedIndex;`],
    ],
    caughtBy: ['reset-1', 'reset-2', 'install-1'],
    says: /returned \d for lastIncludedTerm — it must be 3|snapshot ends with entry .\/0/,
  },
  'b-moves-the-boundary-first': {
    mistake: 'Moves lastIncludedIndex before it computes from it how many entries to discard.',
    harms: 'data',
    edits: [[`
    this.entries = this.entries.slice(this.positionOf(index) + 1);
    this.lastIncludedIndex = index;`, `
    this.lastIncludedIndex = index;
    this.entries = this.entries.slice(this.positionOf(index) + 1);`]],
    caughtBy: ['discard-1', 'behind-4'],
    says: /^RaftLog (returned \d+ for lastIndex|refused appendEntries)/,
    hint: /before it changes lastIncludedIndex/,
  },
});
