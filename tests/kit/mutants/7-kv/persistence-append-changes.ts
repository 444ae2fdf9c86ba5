/** Mistakes in appendChanges of persistence.ts. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(7, 'persistence.ts', {
  'a-E6-term-without-vote-not-saved': {
    mistake: 'Saves term and vote only when there is a vote: a later term that it hears of is ' +
      'forgotten.',
    harms: 'data',
    edits: [
      ['    if (vote) this.disk.append(this.vote());',
       '    if (vote && this.server.state.votedFor !== null) this.disk.append(this.vote());'],
    ],
    caughtBy: ['told-5', 'leader-comes-back', 'crash-over-conflict'],
    says: /sent AppendEntriesResults to S\d before currentTerm 2 was synced/,
  },
  'a-appends-always': {
    mistake: 'Appends term and vote after every input, whether they have changed or not.',
    harms: 'nothing',
    edits: [
      ['    if (vote) this.disk.append(this.vote());', '    this.disk.append(this.vote());'],
      ['    if (vote || log !== undefined) this.disk.sync();', '    this.disk.sync();'],
    ],
    caughtBy: ['heartbeats'],
    says: /Too many syncs on S\d: 30, at most 0/,
  },
  'a-rewrites-in-two-steps': {
    mistake: 'Empties the disk, and then writes everything anew: a crash between the two loses ' +
      'all of it.',
    harms: 'data',
    edits: [
      [`
    if (vote) this.disk.append(this.vote());
    if (log !== undefined) this.disk.append(log as LogRecord & Json);`, `
    if (vote || log !== undefined) {
      this.disk.rewrite([]);
      for (const record of this.everything()) this.disk.append(record);
    }`],
    ],
    caughtBy: ['crash-over-own', 'crash-over-alone', 'crash-over-again', 'crash-over-conflict'],
    says: /restarted without entry \d+\/\d+/,
  },
  'a-saves-one-life': {
    mistake: 'Saves only what changes in its first life.',
    harms: 'data',
    edits: [
      [`
    if (vote) this.disk.append(this.vote());
    if (log !== undefined) this.disk.append(log as LogRecord & Json);`, `
    const isFirst = this.disk.records.length === 0;
    if (vote && isFirst) this.disk.append(this.vote());
    if (log !== undefined && isFirst) this.disk.append(log as LogRecord & Json);`],
    ],
    caughtBy: ['again-and-again', 'figure-8-e', 'reliable-churn'],
    says: /before (currentTerm \d+|votedFor S\d|the entry at index \d+) was synced/,
  },
  'a-saves-the-state-object': {
    mistake: 'Appends server.state as it is.',
    harms: 'progress',
    edits: [
      ['    if (vote) this.disk.append(this.vote());',
       '    if (vote) this.disk.append(this.server.state as unknown as Json);'],
    ],
    caughtBy: ['restored-2', 'told-1'],
    says: /record\.log .* is an instance of RaftLog/,
  },
  'a-syncs-before-appending': {
    mistake: 'Syncs, then appends.',
    harms: 'data',
    edits: [
      ['    if (vote) this.disk.append(this.vote());', `
    if (vote || log !== undefined) this.disk.sync();
    if (vote) this.disk.append(this.vote());`],
      [`
    if (log !== undefined) this.disk.append(log as LogRecord & Json);
    if (vote || log !== undefined) this.disk.sync();`,
       '    if (log !== undefined) this.disk.append(log as LogRecord & Json);'],
    ],
    caughtBy: ['told-1', 'alone'],
    says: /before currentTerm \d+ was synced|counting itself, before it had synced that entry/,
  },
  'a-vote-before-its-term': {
    mistake: 'Saves vote and term as two records, and the vote first: half of it may survive a ' +
      'crash.',
    harms: 'data',
    edits: [
      ['    if (vote) this.disk.append(this.vote());', `
    const {currentTerm, votedFor} = this.server.state;
    if (vote) {
      this.disk.append({votedFor});
      this.disk.append({currentTerm});
    }`],
      [`
        state.currentTerm = record.currentTerm;
        state.votedFor = record.votedFor;`, `
        state.currentTerm = record.currentTerm ?? state.currentTerm;
        if (record.votedFor !== undefined) state.votedFor = record.votedFor;`],
    ],
    caughtBy: ['record-over-vote', 'record-over-conflict'],
    says: /came back in term \d+ with votedFor \w+, though it voted for S\d/,
    golden: true,
  },
  'a-vote-first-with-syncs': {
    mistake: 'Saves vote and term one after the other, the vote first, and syncs each of them.',
    harms: 'data',
    edits: [
      ['    if (vote) this.disk.append(this.vote());', `
    const {currentTerm, votedFor} = this.server.state;
    if (vote) {
      this.disk.append({votedFor});
      this.disk.sync();
      this.disk.append({currentTerm});
    }`],
      [`
        state.currentTerm = record.currentTerm;
        state.votedFor = record.votedFor;`, `
        state.currentTerm = record.currentTerm ?? state.currentTerm;
        if (record.votedFor !== undefined) state.votedFor = record.votedFor;`],
    ],
    caughtBy: ['crash-over-vote', 'crash-over-conflict'],
    says: /came back in term \d+ with votedFor \w+, though it voted for S\d/,
    golden: true,
  },
  'a-R25-follower-log-not-saved': {
    mistake: 'Saves its log only while it leads.',
    harms: 'data',
    edits: [
      ['    if (log !== undefined) this.disk.append(log as LogRecord & Json);', `
    if (log !== undefined && this.server.state.role === 'leader') {
      this.disk.append(log as LogRecord & Json);
    }`],
    ],
    caughtBy: ['told-7', 'persist-1', 'leader-and-follower'],
    says: /without entry 1\/1|before the entry at index 1 was synced/,
  },
  'a-R25-leader-log-not-saved': {
    mistake: 'Saves its log only while it follows: what a leader appends itself is forgotten.',
    harms: 'data',
    edits: [
      ['    if (log !== undefined) this.disk.append(log as LogRecord & Json);', `
    if (log !== undefined && this.server.state.role !== 'leader') {
      this.disk.append(log as LogRecord & Json);
    }`],
    ],
    caughtBy: ['leader-and-follower', 'persist-3', 'crash-over-own'],
    says: /counting itself, before it had synced that entry/,
  },
  'a-empties-and-syncs': {
    mistake: 'Saves a log by a record that empties it, a sync, and one with all entries.',
    harms: 'data',
    edits: [
      ['    if (log !== undefined) this.disk.append(log as LogRecord & Json);',
       '    if (log !== undefined) {\n      const from = ' +
        'this.server.state.log.lastIncludedIndex + 1;\n      this.disk.append({from, entries: ' +
        '[]});\n      this.disk.sync();\n      this.disk.append({from, entries: ' +
        'this.server.state.log.entriesFrom(from)} as LogRecord & Json);\n    }'],
    ],
    caughtBy: ['crash-over-own', 'crash-over-vote'],
    says: /restarted without entry \d+\/\d+/,
  },
  'a-empties-the-log-first': {
    mistake: 'Saves the log by a record that empties it and one with all entries: half of it ' +
      'may survive.',
    harms: 'data',
    edits: [
      ['    if (log !== undefined) this.disk.append(log as LogRecord & Json);',
       '    if (log !== undefined) {\n      const {lastIncludedIndex} = ' +
        'this.server.state.log;\n      const from = lastIncludedIndex + 1;\n      ' +
        'this.disk.append({from, entries: []});\n      this.disk.append({from, entries: ' +
        'this.server.state.log.entriesFrom(from)} as LogRecord & Json);\n    }'],
    ],
    caughtBy: ['record-over-own', 'record-over-alone', 'record-over-conflict', 'record-over-again'],
    says: /restarted without entry \d+\/\d+/,
  },
  'a-one-entry-a-record': {
    mistake: 'Saves the first of the entries that came together.',
    harms: 'data',
    edits: [
      ['    if (log !== undefined) this.disk.append(log as LogRecord & Json);', `
    if (log !== undefined) {
      const {from, entries} = log;
      this.disk.append({from, entries: entries.slice(0, 1)} as LogRecord & Json);
    }`],
    ],
    caughtBy: ['restored-8', 'told-7'],
    says: /restarted without entry \d+\/\d+/,
  },
  'a-saves-the-committed-part': {
    mistake: 'Saves only what is committed of its log.',
    harms: 'data',
    edits: [
      ['    if (log !== undefined) this.disk.append(log as LogRecord & Json);',
       '    if (log !== undefined) {\n      const {commitIndex} = this.server.state;\n      ' +
        'const count = Math.max(0, commitIndex - log.from + 1);\n      this.disk.append({from: ' +
        'log.from, entries: log.entries.slice(0, count)} as LogRecord & Json);\n    }'],
    ],
    caughtBy: ['restored-8', 'told-7'],
    says: /restarted without entry \d+\/\d+/,
  },
  'a-syncs-between': {
    mistake: 'Appends the vote, syncs, and appends the log.',
    harms: 'data',
    edits: [
      [`
    if (log !== undefined) this.disk.append(log as LogRecord & Json);
    if (vote || log !== undefined) this.disk.sync();`, `
    if (vote || log !== undefined) this.disk.sync();
    if (log !== undefined) this.disk.append(log as LogRecord & Json);`],
    ],
    caughtBy: ['told-7', 'alone', 'record-over-alone'],
    says: /without entry 1\/1|counting itself, before it had synced that entry/,
  },
  'a-syncs-each-entry': {
    mistake: 'Appends and syncs each entry by itself.',
    harms: 'nothing',
    edits: [
      ['    if (log !== undefined) this.disk.append(log as LogRecord & Json);', `
    log?.entries.forEach((entry, n) => {
      this.disk.append({from: log.from + n, entries: [entry]} as LogRecord & Json);
      this.disk.sync();
    });`],
    ],
    caughtBy: ['sync-together'],
    says: /Too many syncs on S\d: \d+, at most 15/,
  },
  'a-vote-or-log': {
    mistake: 'Saves the vote, or else the log, but never both of one input.',
    harms: 'data',
    edits: [
      ['    if (log !== undefined) this.disk.append(log as LogRecord & Json);',
       '    else if (log !== undefined) this.disk.append(log as LogRecord & Json);'],
    ],
    caughtBy: ['restored-8', 'crash-over-alone'],
    says: /restarted without entry \d+\/\d+/,
    golden: true,
  },
  'a-candidate-does-not-sync': {
    mistake: 'Asks for votes before its own is synced.',
    harms: 'data',
    edits: [
      ['    if (vote || log !== undefined) this.disk.sync();', `
    const {role} = this.server.state;
    if ((vote || log !== undefined) && role !== 'candidate') this.disk.sync();`],
    ],
    caughtBy: ['told-2', 'candidate-starts-again'],
    says: /sent RequestVote to S2 before currentTerm 1 was synced/,
  },
  'a-cleans-without-the-vote': {
    mistake: 'Rewrites the disk after every two hundred inputs, and forgets the vote then.',
    harms: 'data',
    edits: [
      ['    if (vote || log !== undefined) this.disk.sync();', `
    if (vote || log !== undefined) this.disk.sync();
    this.inputs++;
    if (this.inputs % 200 > 0) return;
    const {currentTerm} = this.server.state;
    this.disk.rewrite([{currentTerm, votedFor: null}, ...this.everything().slice(1)]);`],
      [`
  constructor(
    protected readonly server: RaftServer, protected`, `
  private inputs = 0;

  constructor(
    protected readonly server: RaftServer, protected`],
    ],
    caughtBy: ['five-hundred', 'vote-of-long-ago'],
    says: /came back in term \d+ with votedFor null/,
  },
  'a-leader-does-not-sync': {
    mistake: 'Syncs while it follows; a leader is in a hurry.',
    harms: 'data',
    edits: [
      ['    if (vote || log !== undefined) this.disk.sync();', `
    const {role} = this.server.state;
    if ((vote || log !== undefined) && role !== 'leader') this.disk.sync();`],
    ],
    caughtBy: ['alone', 'leader-and-follower', 'crash-over-own'],
    says: /counting itself, before it had synced that entry/,
    golden: true,
  },
  'a-never-syncs': {
    mistake: 'Appends every record, and never syncs.',
    harms: 'data',
    edits: [['    if (vote || log !== undefined) this.disk.sync();\n', '']],
    caughtBy: ['told-1', 'alone', 'unreliable-agree'],
    says: /before currentTerm \d+ was synced|counting itself, before it had synced that entry/,
  },
  'a-syncs-always': {
    mistake: 'Syncs after every input, whether anything has changed or not.',
    harms: 'nothing',
    edits: [['    if (vote || log !== undefined) this.disk.sync();', '    this.disk.sync();']],
    caughtBy: ['heartbeats'],
    says: /Too many syncs on S\d: 30, at most 0/,
  },
  'a-syncs-four-times': {
    mistake: 'Syncs four times where once is enough.',
    harms: 'nothing',
    edits: [
      ['    if (vote || log !== undefined) this.disk.sync();',
       '    if (vote || log !== undefined) for (let n = 0; n < 4; n++) this.disk.sync();'],
    ],
    caughtBy: ['sync-per-command', 'crash-over-vote'],
    says: /Too many syncs on S\d: 40|Too many effects/,
  },
  'a-syncs-log-only': {
    mistake: 'Syncs the log, but not a vote.',
    harms: 'data',
    edits: [
      ['    if (vote || log !== undefined) this.disk.sync();',
       '    if (log !== undefined) this.disk.sync();'],
    ],
    caughtBy: ['told-1', 'voters-in-turn'],
    says: /before currentTerm \d+ was synced/,
  },
  'a-syncs-votes-only': {
    mistake: 'Syncs a vote, but not the log.',
    harms: 'data',
    edits: [
      ['    if (vote || log !== undefined) this.disk.sync();', '    if (vote) this.disk.sync();'],
    ],
    caughtBy: ['told-8', 'crash-over-again'],
    says: /before the entry at index \d+ was synced/,
  },
  'b-saves-snapshots-with-the-next-record': {
    mistake: 'Writes a new snapshot when a vote or an entry is to be saved, too.',
    harms: 'data',
    edits: [
      ['    if (changes.snapshot) this.disk.rewrite(this.everything());', `
    this.isSnapshotDue ||= changes.snapshot;
    if (this.isSnapshotDue && (changes.vote || changes.log !== undefined)) {
      this.isSnapshotDue = false;
      this.disk.rewrite(this.everything());
    }`],
      ['  /** The vote before the log:', `
  private isSnapshotDue = false;

  /** The vote before the log:`],
    ],
    caughtBy: ['crash-installing-alike'],
    says: /before the snapshot up to index 4 was synced/,
    golden: true,
  },
});
