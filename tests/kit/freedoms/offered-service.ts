/**
 * The smallest literal edits for the offers of labs 7 and 13.
 *
 * Read next: offers.ts, which says which offer each of them takes.
 */
import type {Edit} from '../mutants/edited-text';
import type {Freedom} from './freedom';

const INSTALLS = '  if (lastIncludedIndex > state.commitIndex) {\n';
const KEEPS_THE_REST = '      state.log.discardThrough(lastIncludedIndex);\n';
const SAVES = '    if (changes.snapshot) this.disk.rewrite(';
const SLEEPS = 'Math.max(0, Math.ceil(atMs - this.parts.now()))';
export const RUNS_BATCH = '      for (const input of batch) await this.step(input);\n';
export const RINGS = '      await this.step({kind: \'timer\'});\n';

export function snapshotAt(times: number): Edit {
  return ['Math.max(snapshotBytes, 2 *', `Math.max(${times} * snapshotBytes, 2 *`];
}

/** @param matchIndex code that gives the answer to a request that begins inside the snapshot. */
export function confirmDiscarded(matchIndex: string): Edit {
  return ['  if (state.log.appendEntries(', `  if (prevLogIndex < state.log.lastIncludedIndex) {
    return {term, success: true, matchIndex: ${matchIndex}};
  }
  if (state.log.appendEntries(`];
}

/** @param batch code that runs a batch, and looks at the alarm, which is not in the queue. */
export function checkAlarm(batch: string): readonly Edit[] {
  return [
    ['(this.inputs.length > 0)', '(this.inputs.length > 0 || (this.isDue() && !this.isOver))'],
    [RUNS_BATCH, batch],
    ['if (this.isDue()) this.take({kind: \'timer\'});\n      else this.arm(atMs);',
      'if (!this.isDue()) this.arm(atMs);\n      else if (this.isIdle) void this.work([]);'],
  ];
}

export const freedoms: readonly Freedom[] = [
  {
    id: 'conflict-after-the-snapshot', change: 'conflictIndex is never the snapshot\'s last index',
    hides: ['refuses-without-hint'],
    edits: {'replication.ts': [[
      'state.log.termAt(conflictIndex - 1) === conflictTerm',
      'state.log.entryAt(conflictIndex - 1)?.term === conflictTerm',
    ]]},
  },
  {
    id: 'records-as-text', change: 'each record is one string',
    edits: {'persistence.ts': [
      ['this.disk.records as readonly DiskRecord[]',
        'this.disk.records.map(text => JSON.parse(text as string) as DiskRecord)'],
      ['rewrite(this.everything())', 'rewrite(this.everything().map(one => JSON.stringify(one)))'],
      ['append(this.vote())', 'append(JSON.stringify(this.vote()))'],
      ['append(log as LogRecord & Json)', 'append(JSON.stringify(log))'],
    ]},
  },
  {
    id: 'sends-what-needs-no-sync', change: 'requests of a term that is saved leave first',
    edits: {'persistence.ts': [[SAVES, `
    if (!changes.vote && outgoing.every(({message}) => !message.type.endsWith('Results'))) {
      for (const early of outgoing) send(early);
      outgoing = [];
    }
${SAVES}`]]},
  },
  {
    id: 'installs-any-later-snapshot', change: 'a snapshot of committed entries is installed, too',
    edits: {'compaction.ts': [
      [INSTALLS, '  if (lastIncludedIndex > state.log.lastIncludedIndex) {\n'],
      ['    state.commitIndex = state.lastApplied = lastIncludedIndex;\n', `
    state.commitIndex = Math.max(state.commitIndex, lastIncludedIndex);
    state.lastApplied = Math.max(state.lastApplied, lastIncludedIndex);
`],
    ]},
  },
  {
    id: 'only-answers-a-snapshot', change: 'a follower that has its last entry changes nothing',
    hides: ['installs-any-later-snapshot'],
    edits: {'compaction.ts': [[KEEPS_THE_REST, '      return {term, lastIncludedIndex};\n']]},
  },
  {
    id: 'snapshot-as-news', change: 'a follower that has its last entry only raises commitIndex',
    hides: ['installs-any-later-snapshot'],
    edits: {'compaction.ts': [[KEEPS_THE_REST, `      state.commitIndex = lastIncludedIndex;
      return {term, lastIncludedIndex};
`]]},
  },
  {
    id: 'logs-every-retry', change: 'only apply looks for duplicates',
    edits: {'kv-store.ts': [
      ['this.outcomeOf(session)', 'this.lastOutcome(session)'],
      ['  outcomeOf(session: KvSession): KvOutcome | undefined {\n', `  outcomeOf(): undefined {
    return undefined;
  }

  private lastOutcome(session: KvSession): KvOutcome | undefined {
`],
    ]},
  },
  {
    id: 'never-refuses-a-client', change: 'a server that cannot answer says nothing',
    hides: ['waits-after-two-refusals'],
    edits: {'kv-server.ts': [['    const {session, operation} = request;\n', `
    const {session, operation} = request;
    const tell = respond;
    respond = answer => {
      if (answer.ok) tell(answer);
    };
`]]},
  },
  {
    id: 'async-service', change: 'handleRequest and apply are async functions',
    edits: {'kv-server.ts': [
      ['  handleRequest(', '  async handleRequest('],
      ['void): void {\n', 'void): Promise<void> {\n'],
      ['  apply(index: number, term: number, command: Command): void {',
        '  async apply(index: number, term: number, command: Command): Promise<void> {'],
    ]},
  },
  {
    id: 'waits-after-two-refusals', change: 'only the first refusal\'s hint is followed',
    edits: {'kv-client.ts': [
      ['  private hintsFollowed = 0;', '  private hintsFollowed = 0;\n  private refusals = 0;'],
      ['    return new Promise(', '    this.refusals = 0;\n    return new Promise('],
      ['if (isUseful && this.hintsFollowed < this.side.servers.length)',
        'if (++this.refusals === 1 && isUseful)'],
    ]},
  },
  {
    id: 'asks-at-random', change: 'a client that has waited draws the next server',
    edits: {'kv-client.ts': [[
      '(servers.indexOf(this.asked) + 1) % servers.length',
      'Math.floor(Math.random() * servers.length)',
    ]]},
  },
  {
    id: 'id-from-name-and-constant',
    change: 'a clientId is side.self and a random constant of the module',
    edits: {'kv-client.ts': [
      ['Math.random().toString(36).slice(2, 10)', 'PROCESS_ID'],
      ['const REST_SHARE', 'const PROCESS_ID = crypto.randomUUID();\nconst REST_SHARE'],
    ]},
    allowedBy: {page: 'labs/7-kv/c-service.md', says: 'each with its own `side.self`'},
  },
  {
    id: 'latest-snapshots', change: 'a snapshot is due at twice snapshotBytes',
    edits: {'kv-server.ts': [snapshotAt(2)]},
  },
  {
    id: 'connects-at-once', change: 'a transport opens its connections when it is made',
    edits: {'transport.ts': [
      ['this.accept(connection));\n', `this.accept(connection));
    for (const to of parts.servers.filter(server => server !== parts.self)) {
      const link = new Link(to, parts);
      this.links.set(to, link);
      link.tryToOpen();
    }
`],
      ['  private tryToOpen(', '  tryToOpen('],
    ]},
  },
  {
    id: 'doubles-the-pause', change: 'the pause doubles with each failure, up to 5 seconds',
    edits: {'transport.ts': [
      ['  private waitingBytes = 0;\n', '  private waitingBytes = 0;\n  private failures = 0;\n'],
      ['< reconnectMs) return;', '< Math.min(reconnectMs * 2 ** this.failures, 5_000)) return;'],
      ['{ this.waiting = undefined; }', '{ this.waiting = undefined; this.failures++; }'],
      ['this.connection = connection;', 'this.connection = connection;\n    this.failures = 0;'],
    ]},
  },
  {
    id: 'timer-ends-a-batch', change: 'a driver looks at its alarm after the inputs of a batch',
    edits: {'driver.ts': checkAlarm(`${RUNS_BATCH}${RINGS}`)},
  },
  {
    id: 'polls-the-clock', change: 'a driver looks at the clock every 5 ms',
    edits: {'driver.ts': [[SLEEPS, '5']]},
  },
  {
    id: 'learner-may-stand',
    change: 'any server stands until it knows that its configuration is committed',
    edits: {'members/configuration.ts': [
      [`  const wasVoter = configurationAt(server, index - 1).voters.includes(server.self);
  return wasVoter && `, '  return '],
    ]},
  },
];
