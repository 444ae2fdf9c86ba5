/** Mistakes in restore of persistence.ts. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(7, 'persistence.ts', {
  'b-reads-entries-without-the-offset': {
    mistake: 'Counts the entries of a record from index 1, although a snapshot comes before them.',
    harms: 'data',
    edits: [['        firstIndex = snapshot.lastIncludedIndex + 1;\n', '']],
    caughtBy: ['replaced-behind'],
    says: /^S3 threw TypeError/,
  },
  'a-drops-the-last-record': {
    mistake: 'Starts again without its newest record, which may be torn, as it believes.',
    harms: 'data',
    edits: [
      ['    for (const record of this.disk.records as readonly DiskRecord[]) {',
       '    for (const record of this.disk.records.slice(0, -1) as readonly DiskRecord[]) {'],
    ],
    caughtBy: ['restored-5', 'restored-8'],
    says: /with votedFor null, though|without entry 1\/1/,
  },
  'a-memory-of-the-module': {
    mistake: 'Keeps its records in a variable of the file.',
    harms: 'data',
    edits: [
      ['export class Persistence implements PersistenceRules {', `
const records = new Map<ServerId, Json[]>();

export class Persistence implements PersistenceRules {`],
      ['    for (const record of this.disk.records as readonly DiskRecord[]) {', `
    const saved = records.get(this.server.self) ?? [];
    for (const record of saved as readonly DiskRecord[]) {`],
      ['    if (vote) this.disk.append(this.vote());', `
    const saved = records.get(this.server.self) ?? [];
    records.set(this.server.self, saved);
    if (vote) saved.push(this.vote());
    if (vote) this.disk.append(this.vote());`],
      ['    if (log !== undefined) this.disk.append(log as LogRecord & Json);', `
    if (log !== undefined) saved.push(log as LogRecord & Json);
    if (log !== undefined) this.disk.append(log as LogRecord & Json);`],
    ],
    caughtBy: ['restored-2', 'alone', 'persist-1'],
    says: /came back in term 0|without entry 1\/1/,
  },
  'a-newest-first': {
    mistake: 'Reads the records from the newest to the oldest.',
    harms: 'data',
    edits: [
      ['    for (const record of this.disk.records as readonly DiskRecord[]) {',
       '    for (const record of [...this.disk.records as readonly DiskRecord[]].reverse()) {'],
      ['        entries.length = record.from - firstIndex;',
       '        entries.length = Math.min(entries.length, record.from - firstIndex);'],
    ],
    caughtBy: ['restored-4', 'restored-10', 'persist-1'],
    says: /came back in term 1, though|without entry 2\/1/,
  },
  'b-snapshot-not-restored': {
    mistake: 'Starts again behind its snapshot, but without it.',
    harms: 'data',
    edits: [['        state.snapshot = snapshot;\n', '']],
    caughtBy: [
      'a-cluster-of-such-servers-elects-a', 'a-server-begins-behind-its-snapshot',
      'a-server-that-was-sent-its-snapshot', 'random-snapshots-three',
    ],
    says: /restarted without state\.snapshot|and skipped index 1 /,
  },
  'b-log-not-behind': {
    mistake: 'Starts again with the snapshot, but not with a log behind it.',
    harms: 'data',
    edits: [
      ['        state.log.resetTo(snapshot.lastIncludedIndex, snapshot.lastIncludedTerm);\n', ''],
    ],
    caughtBy: [
      'a-cluster-of-such-servers-elects-a', 'a-server-begins-behind-its-snapshot',
      'a-server-that-was-sent-its-snapshot', 'random-snapshots-three',
    ],
    says: new RegExp(
      'Persistence is broken: \\w+ (?:acknowledged|' +
      'committed) index \\d+.* but restarted with'),
  },
  'b-S15-begins-at-0': {
    mistake: 'Starts again with lastApplied 0, behind a snapshot.',
    harms: 'data',
    edits: [['        state.commitIndex = state.lastApplied = snapshot.lastIncludedIndex;\n', '']],
    caughtBy: ['a-server-begins-behind-its-snapshot', 'a-server-that-was-sent-its-snapshot'],
    says: /restarted with commitIndex 0 — it must be/,
    hint: /^Does restore set commitIndex /,
    golden: true,
  },
  'b-commit-index-0': {
    mistake: 'Starts again with commitIndex 0, behind a snapshot.',
    harms: 'data',
    edits: [
      ['        state.commitIndex = state.lastApplied = snapshot.lastIncludedIndex;',
       '        state.lastApplied = snapshot.lastIncludedIndex;'],
    ],
    caughtBy: [
      'a-cluster-of-such-servers-elects-a', 'a-server-begins-behind-its-snapshot',
      'a-server-that-was-sent-its-snapshot', 'random-snapshots-three',
    ],
    says: /lastApplied \d+, which is above its commitIndex 0/,
  },
  'b-last-applied-0': {
    mistake: 'Starts again with the snapshot committed, but not applied.',
    harms: 'data',
    edits: [
      ['        state.commitIndex = state.lastApplied = snapshot.lastIncludedIndex;',
       '        state.commitIndex = snapshot.lastIncludedIndex;'],
    ],
    caughtBy: ['a-server-begins-behind-its-snapshot', 'a-server-that-was-sent-its-snapshot'],
    says: /restarted with lastApplied 0 — it must be/,
    hint: /^Does restore set lastApplied /,
  },
  'b-one-entry-too-early': {
    mistake: 'Puts its entries one place too early when it starts again.',
    harms: 'data',
    edits: [
      ['        firstIndex = snapshot.lastIncludedIndex + 1;',
       '        firstIndex = snapshot.lastIncludedIndex + 2;'],
    ],
    caughtBy: [
      'a-server-begins-behind-its-snapshot', 'a-server-that-was-sent-its-snapshot',
      'crash-taking-follower', 'random-snapshots-three',
    ],
    says: /threw RangeError: Invalid array length/,
  },
  'a-cuts-one-less': {
    mistake: 'Starts again with one old entry left before those that replaced it.',
    harms: 'data',
    edits: [
      ['        entries.length = record.from - firstIndex;',
       '        entries.length = Math.min(entries.length, record.from - firstIndex + 1);'],
    ],
    caughtBy: ['restored-11'],
    says: /restarted without entry \d+\/\d+/,
  },
  'a-cuts-one-more': {
    mistake: 'Starts again with one entry less before each that was appended.',
    harms: 'data',
    edits: [
      ['        entries.length = record.from - firstIndex;',
       '        entries.length = Math.max(0, record.from - firstIndex - 1);'],
    ],
    caughtBy: ['restored-10', 'applies-again', 'persist-1'],
    says: /restarted without entry \d+\/\d+/,
  },
  'a-forgets-to-cut': {
    mistake: 'Starts again with the entries that were replaced in front of those that replaced ' +
      'them.',
    harms: 'data',
    edits: [['        entries.length = record.from - firstIndex;\n', '']],
    caughtBy: ['restored-11', 'told-10'],
    says: /restarted without entry \d+\/\d+/,
  },
  'a-last-entries-only': {
    mistake: 'Starts again with the entries of its newest record only.',
    harms: 'data',
    edits: [['        entries.length = record.from - firstIndex;', '        entries.length = 0;']],
    caughtBy: ['restored-10', 'applies-again'],
    says: /restarted without entry \d+\/\d+/,
  },
  'a-commands-as-text': {
    mistake: 'Saves commands as text, and starts again with the text.',
    harms: 'data',
    edits: [
      ['        for (const entry of record.entries) entries.push(entry);',
       '        for (const {term, command} of record.entries) {\n          entries.push({term, ' +
        'command: typeof command === \'number\' ? `${command}` : command});\n        }'],
    ],
    caughtBy: ['restored-14', 'persist-1'],
    says: /a different command at index \d/,
  },
  'a-drops-empty-commands': {
    mistake: 'Starts again without the entries whose command is null, false, 0 or empty.',
    harms: 'data',
    edits: [
      ['        for (const entry of record.entries) entries.push(entry);',
       '        entries.push(...record.entries.filter(({command}) => Boolean(command)));'],
    ],
    caughtBy: ['restored-14', 'told-13'],
    says: /restarted without entry \d+\/\d+/,
  },
  'a-entries-without-terms': {
    mistake: 'Saves the commands of its entries only, and takes the terms from currentTerm.',
    harms: 'data',
    edits: [
      ['        for (const entry of record.entries) entries.push(entry);', `
        const term = state.currentTerm;
        for (const {command} of record.entries) entries.push({term, command});`],
    ],
    caughtBy: ['restored-9', 'persist-2'],
    says: /restarted without entry \d+\/\d+/,
  },
  'a-E7-term-not-saved': {
    mistake: 'Saves the vote, and never the term.',
    harms: 'data',
    edits: [['        state.currentTerm = record.currentTerm;\n', '']],
    caughtBy: ['restored-2', 'later-term', 'persist-2'],
    says: /came back in term \d+, though it was in term \d+/,
  },
  'a-first-vote-counts': {
    mistake: 'Starts again with the oldest term and vote of its disk.',
    harms: 'data',
    edits: [
      [`
        state.currentTerm = record.currentTerm;
        state.votedFor = record.votedFor;`, `
        if (state.currentTerm === 0) state.currentTerm = record.currentTerm;
        state.votedFor ??= record.votedFor;`],
    ],
    caughtBy: ['restored-4', 'later-term'],
    says: /came back in term \d+, though it was in term \d+/,
  },
  'a-restores-no-vote': {
    mistake: 'Saves its vote, but starts again without it.',
    harms: 'data',
    edits: [['        state.votedFor = record.votedFor;\n', '']],
    caughtBy: ['voter-starts-again', 'restored-2'],
    says: /came back in term \d+ with votedFor \w+, though it voted for S\d/,
  },
  'a-keeps-the-old-vote': {
    mistake: 'Starts again with a vote of an earlier term, when it has given none in the last.',
    harms: 'nothing',
    edits: [
      ['        state.votedFor = record.votedFor;',
       '        state.votedFor = record.votedFor ?? state.votedFor;'],
    ],
    caughtBy: ['restored-7', 'told-6'],
    says: /votedFor S2 — it must be null/,
  },
  'a-R25-log-not-restored': {
    mistake: 'Saves its log, and starts again with an empty one.',
    harms: 'data',
    edits: [['    for (const entry of entries) state.log.append(entry);\n', '']],
    caughtBy: ['restored-8', 'lost-before-sync', 'persist-1', 'again-and-again'],
    says: /restarted without entry \d+\/\d+/,
  },
  'a-commit-index-one-too-far': {
    mistake: 'Keeps commitIndex on its disk, and counts one too many when it starts again.',
    harms: 'data',
    edits: [
      ['    for (const entry of entries) state.log.append(entry);', `
    for (const entry of entries) state.log.append(entry);
    if (entries.length > 1) state.commitIndex = entries.length - 1;`],
    ],
    caughtBy: ['restored-9', 'crash-over-conflict'],
    says: /believes that index 1 is committed|treats its entry/,
  },
  'a-empties-the-disk': {
    mistake: 'Empties its disk as soon as it has read it.',
    harms: 'data',
    edits: [
      ['    for (const entry of entries) state.log.append(entry);', `
    for (const entry of entries) state.log.append(entry);
    this.disk.rewrite([]);`],
    ],
    caughtBy: ['restored-2', 'restored-8'],
    says: /came back in term 0|without entry 1\/1/,
  },
  'a-enters-a-new-term': {
    mistake: 'Enters a new term whenever it starts again.',
    harms: 'nothing',
    edits: [
      ['    for (const entry of entries) state.log.append(entry);', `
    for (const entry of entries) state.log.append(entry);
    if (this.disk.records.length > 0) state.currentTerm += 1;`],
    ],
    caughtBy: ['restored-2'],
    says: /restarted with currentTerm 4 — it must be 3/,
  },
  'a-needs-a-record': {
    mistake: 'Reads the newest record first, and there is none when a server starts for the ' +
      'first time.',
    harms: 'progress',
    edits: [
      ['    for (const entry of entries) state.log.append(entry);', `
    const newest = this.disk.records[this.disk.records.length - 1] as VoteRecord;
    if (newest.currentTerm > state.currentTerm) state.currentTerm = newest.currentTerm;
    for (const entry of entries) state.log.append(entry);`],
    ],
    caughtBy: ['restored-1'],
    says: /Cannot read properties of undefined/,
  },
  'a-restores-commit-index': {
    mistake: 'Takes everything on its disk as committed.',
    harms: 'data',
    edits: [
      ['    for (const entry of entries) state.log.append(entry);', `
    for (const entry of entries) state.log.append(entry);
    state.commitIndex = entries.length;`],
    ],
    caughtBy: ['restored-8', 'restored-11'],
    says: /believes that index \d is committed/,
  },
  'a-restores-its-role': {
    mistake: 'Starts again as the leader that it was.',
    harms: 'data',
    edits: [
      ['    for (const entry of entries) state.log.append(entry);', `
    for (const entry of entries) state.log.append(entry);
    if (state.votedFor === this.server.self && entries.length > 0) state.role = 'leader';`],
    ],
    caughtBy: ['leader-comes-back'],
    says: /has role leader — it must be follower/,
  },
  'a-starts-in-term-1': {
    mistake: 'Starts in term 1, though nobody has stood for election yet.',
    harms: 'nothing',
    edits: [
      ['    for (const entry of entries) state.log.append(entry);', `
    for (const entry of entries) state.log.append(entry);
    state.currentTerm = Math.max(1, state.currentTerm);`],
    ],
    caughtBy: ['restored-1', 'restored-3'],
    says: /restarted with currentTerm [12] —/,
  },
  'a-puts-entries-by-index': {
    mistake: 'Never cuts what it has read, and lets only falling terms end the log.',
    harms: 'data',
    edits: [
      ['        entries.length = record.from - firstIndex;\n', ''],
      ['        for (const entry of record.entries) entries.push(entry);', `
        const place = record.from - firstIndex;
        record.entries.forEach((entry, n) => { entries[place + n] = entry; });`],
      ['    for (const entry of entries) state.log.append(entry);', `
    for (const entry of entries) {
      if (entry.term < state.log.lastTerm) break;
      state.log.append(entry);
    }`],
    ],
    caughtBy: ['restored-15', 'told-14'],
    says: /S1 restarted with entry 3\/3, which others had replaced/,
    golden: true,
  },
  'b-cuts-only-without-a-snapshot': {
    mistake: 'Never cuts what it has read behind a snapshot.',
    harms: 'data',
    edits: [
      ['        entries.length = record.from - firstIndex;\n',
       '        if (state.snapshot === null) entries.length = record.from - firstIndex;\n'],
      ['        for (const entry of record.entries) entries.push(entry);', `
        const place = record.from - firstIndex;
        record.entries.forEach((entry, n) => { entries[place + n] = entry; });`],
      ['    for (const entry of entries) state.log.append(entry);', `
    for (const entry of entries) {
      if (entry.term < state.log.lastTerm) break;
      state.log.append(entry);
    }`],
    ],
    caughtBy: ['replaced-behind'],
    says: /S3 restarted with entry 4\/3, which others had replaced/,
    golden: true,
  },
  'a-appends-after-its-last-term': {
    mistake: 'Passes lastTerm as prevLogTerm, so its log refuses a record that replaces entries.',
    harms: 'data',
    edits: [
      ['        entries.length = record.from - firstIndex;', `
        state.log.appendEntries(record.from - 1, state.log.lastTerm, record.entries);`],
      ['    for (const entry of entries) state.log.append(entry);\n', ''],
    ],
    caughtBy: ['restored-12'],
    says: /but restarted without entry 1\/2/,
    golden: true,
  },
});
