/** Mistakes that show only with awkward values, very large numbers, or a certain past. */
import {mutantsOf} from '../mutants-of';

export const mutants = [
  ...mutantsOf(7, 'persistence.ts', {
    'a-saves-pieces-at-one-index': {
      mistake: 'Saves a batch in records of 1,000 entries, which all name the same first index.',
      harms: 'data',
      edits: [['    if (log !== undefined) this.disk.append(log as LogRecord & Json);', `
    for (let done = 0; log && (done === 0 || done < log.entries.length); done += 1000) {
      const piece: LogRecord = {from: log.from, entries: log.entries.slice(done, done + 1000)};
      this.disk.append(piece as LogRecord & Json);
    }`]],
      caughtBy: ['extreme-disk'],
      says: /^The value of lastIndex is 1000 — it must be 5000/,
    },
    'a-restores-by-recursion': {
      mistake: 'Reads its records with a function that calls itself for each.',
      harms: 'progress',
      edits: [
        ['    for (const record of this.disk.records as readonly DiskRecord[]) {', `
    const readFrom = (position: number): void => {
      const record = this.disk.records[position] as DiskRecord | undefined;
      if (record === undefined) return;`],
        ['    }\n    for (const entry of entries) state.log.append(entry);', `
      readFrom(position + 1);
    };
    readFrom(0);
    for (const entry of entries) state.log.append(entry);`],
      ],
      caughtBy: ['extreme-disk'],
      says: /^A server that voted 30000 times threw RangeError: Maximum call stack/,
    },
    'b-falsy-state-is-none': {
      mistake: 'Restores null in place of a state that is 0, false or an empty text.',
      harms: 'data',
      edits: [['const {snapshot} = record;',
        'const snapshot = {...record.snapshot, data: record.snapshot.data || null};']],
      caughtBy: ['extreme-snapshots'],
      says: /^The value of snapshot\.data is null — it must be false/,
    },
  }),
  ...mutantsOf(7, 'compaction.ts', {
    'b-spreads-the-state': {
      mistake: 'Copies the state of a snapshot that it is sent as if every state were an object.',
      harms: 'data',
      edits: [['state.snapshot = {lastIncludedIndex, lastIncludedTerm, data};',
        'state.snapshot = {lastIncludedIndex, lastIncludedTerm, data: {...data as object}};']],
      caughtBy: ['extreme-snapshots'],
      says: /^The value of snapshot\.data is \{\} — it must be null/,
    },
  }),
  ...mutantsOf(7, 'log.ts', {
    'b-index-has-31-bits': {
      mistake: 'Rounds lastIndex with a bitwise operator, which keeps only 32 bits.',
      harms: 'progress',
      edits: [['return this.lastIncludedIndex + this.entries.length;',
        'return (this.lastIncludedIndex + this.entries.length) | 0;']],
      caughtBy: ['extreme-snapshots'],
      says: /^A server with indexes near 2147483646 broke the contract: lastIndex/,
    },
  }),
  ...mutantsOf(7, 'replication.ts', {
    'b-refuses-what-it-discarded': {
      mistake: 'Makes the consistency check itself, and refuses an entry that its snapshot covers.',
      harms: 'progress',
      edits: [['  if (state.log.appendEntries(prevLogIndex, prevLogTerm, entries)) {', `
  if (state.log.termAt(prevLogIndex) === prevLogTerm) {
    state.log.appendEntries(prevLogIndex, prevLogTerm, entries);`]],
      caughtBy: ['sent-what-it-discarded'],
      says: /^No acknowledgement from S3 up to entry 6/,
    },
  }),
  ...mutantsOf(7, 'kv-store.ts', {
    'c-keeps-ten-thousand-sessions': {
      mistake: 'Forgets the oldest session when it has more than 10,000.',
      harms: 'data',
      edits: [['    return outcome;\n  }', `
    if (this.sessions.size > 10_000) this.sessions.delete(this.sessions.keys().next().value!);
    return outcome;
  }`]],
      caughtBy: ['extreme-sessions'],
      says: /^The value of "key 1" is "aa" — it must be "a"/,
    },
  }),
  ...mutantsOf(7, 'kv-client.ts', {
    'c-serial-wraps-at-10000': {
      mistake: 'Begins again with serial 1 after serial 10,000.',
      harms: 'data',
      edits: [['serial: ++this.serial,', 'serial: this.serial++ % 10_000 + 1,']],
      caughtBy: ['extreme-sessions'],
      says: /^Operation 10001 has serial 1, after serial 10000/,
    },
  }),
  ...mutantsOf(7, 'transport.ts', {
    'd-drops-later-introductions': {
      mistake: 'Drops a later frame that looks like an introduction.',
      harms: 'progress',
      edits: [["} else if ('message' in frame) {",
        "} else if ('message' in frame && this.introducedBy(frame) === undefined) {"]],
      caughtBy: ['transport-varied'],
      says: /^S2 received .* when .*from.*S1.* was expected/,
      hint: /Only the first frame/,
    },
  }),
  ...mutantsOf(7, 'kv-server.ts', {
    'c-retry-waits-for-its-old-index': {
      mistake: 'Lets a retry wait for the entry of its first try, also in a later term.',
      harms: 'progress',
      edits: [
        ['  private snapshotSize = 0;', `
  private snapshotSize = 0;
  private readonly places = new Map<string, {serial: number; index: number; term: number}>();`],
        ['    const place = this.raft.submit(request);', `
    const old = session === null ? undefined : this.places.get(session.clientId);
    const isLeader = this.raft.leaderId === this.raft.self;
    const place = old && old.serial === session?.serial && isLeader ? old
      : this.raft.submit(request);
    if (place && session) this.places.set(session.clientId, {...place, serial: session.serial});`],
      ],
      caughtBy: ['asked-again'],
      says: /^No outcome for client ann, which asked for append/,
    },
  }),
];
