/**
 * Mistakes in code that many tests rely on. The plain test of that code must be the first problem.
 *
 * Read next: direct-mistakes.ts; tests/kit/feedback/progress/plain-test-first.long.spec.ts.
 */
import type {Edit} from '../edited-text';
import type {DirectMistake} from './direct-mistakes';

const LOG = {lab: 1, file: 'log.ts', harms: 'data'} as const;
const NETWORK = {lab: 2, file: 'network.ts', harms: 'progress'} as const;
const SHORTENED_LOG = {lab: 7, file: 'log.ts', harms: 'data'} as const;
const PERSISTENCE = {lab: 7, file: 'persistence.ts', harms: 'data'} as const;
const DRIVER = {lab: 7, file: 'driver.ts'};
const TRANSPORT = {lab: 7, file: 'transport.ts', harms: 'progress'} as const;

const RECEIVES = 'resultsReceived(from: ServerId): void {';
const READS_TERM_LATE: Edit =
  ['this.lastIncludedTerm = term;', 'this.lastIncludedTerm = this.termAt(index) ?? 0;'];

function omit(statement: string): readonly Edit[] {
  return [[statement, ';']];
}

export const PLAIN_MISTAKES: readonly DirectMistake[] = [
  {
    ...LOG, test: 'direct-adds-entries', mistake: 'adds only the first entry of a request',
    edits: [['entries.slice(offset).map', 'entries.slice(offset, offset + 1).map']],
    says: 'the list of terms is [1, 2] — it must be [1, 2, 3]', why: 'The log had the terms [1]',
  },
  {
    ...LOG, test: 'direct-repeated-entries', mistake: 'adds matching entries again',
    edits: [['entries.slice(offset).map', 'entries.map']],
    says: 'the list of terms is [1, 2, 1, 2]',
    why: '[1, 2, 3, 3], and got [1, 2] from index 1 on. Entries that it already had were added',
  },
  {
    ...NETWORK, test: 'direct-one-way', mistake: 'never looks at its cuts',
    edits: [['this.cutFrom.get(from)?.has(to) ?? false', 'false']],
    says: 'After cutOneWay(\'S1\', \'S2\'), the list of servers that S1 reaches', why: 'dropped',
  },
  {
    ...NETWORK, test: 'direct-cuts-add-up', mistake: 'lets a cut replace the earlier ones',
    edits: [['unreached.add(to)', 'new Set([to])']],
    says: 'cutOneWay(\'S1\', \'S3\'), the list of servers that S1 reaches is [\'S1\', \'S2\']',
    why: 'a new cut must not replace the earlier ones',
  },
  {
    ...NETWORK, test: 'direct-cut-off', mistake: 'cuts off a server in one direction',
    edits: omit('this.cut(other, server);'), says: 'After cutOff(\'S2\')', why: 'both directions',
  },
  {
    ...NETWORK, test: 'direct-heal', mistake: 'heals no link',
    edits: omit('this.cutFrom.clear();'), says: 'After heal()', why: 'every link works',
  },
  {
    ...NETWORK, test: 'direct-loss', mistake: 'ignores setLoss',
    edits: omit('this.lossProbability = lossProbability;'),
    says: 'it must be []', why: 'loses every message',
  },
  {
    ...NETWORK, test: 'direct-duplication', mistake: 'ignores setDuplication',
    edits: omit('this.duplicationProbability = duplicationProbability;'),
    says: 'the list of arrivals', why: 'one copy of every message',
  },
  {
    ...NETWORK, test: 'direct-reordering', mistake: 'ignores setReordering',
    edits: omit('this.reordering = {...reordering};'),
    says: 'atMs: 0', why: 'hold every message back',
  },
  {
    ...NETWORK, test: 'direct-debug-log', mistake: 'ignores setDebugLog',
    edits: omit('this.write = write;'), says: 'the list of events is []', why: 'when it arrives',
  },
  {
    lab: 6, file: 'timing.ts', test: 'direct-answer-frees', harms: 'progress',
    mistake: 'ignores every answer',
    edits: [[RECEIVES, `${RECEIVES} if (from) return;`]],
    says: '\'y\'', why: 'no longer busy',
  },
  {
    lab: 6, file: 'reads.ts', test: 'direct-read-new-answers', harms: 'data',
    mistake: 'keeps the answers of an earlier round', edits: [['this.round++;', 'this.round = 1;']],
    says: 'it must be still pending', why: 'Answers to an earlier round must not count',
  },
  {
    lab: 6, file: 'reads.ts', test: 'direct-read-majority', harms: 'nothing',
    mistake: 'confirms a read with half of the servers',
    edits: [['2 * (followers + 1) <=', '2 * (followers + 1) <']],
    says: 'it must be still pending', why: 'The leader alone is 1 of 2 servers',
  },
  {
    ...SHORTENED_LOG, test: 'direct-log-discards',
    mistake: 'reads the last discarded term too late and cuts at an old position',
    edits: [
      READS_TERM_LATE,
      ['this.entries.length = position;', 'this.entries.splice(prevLogIndex + offset);'],
    ],
    says: 'After discardThrough(2), lastIncludedTerm is 0 — it must be 5', why: 'Read that term',
  },
  {
    ...PERSISTENCE, test: 'direct-rewrites-everything', mistake: 'leaves the log out of a rewrite',
    edits: omit('if (log.lastIndex >= from) records.push({from, entries: log.entriesFrom(from)});'),
    says: 'entry 4 is not on the disk', why: 'every entry after the snapshot',
  },
  {
    ...PERSISTENCE, test: 'direct-rewrites-everything', mistake: 'leaves the vote out of a rewrite',
    edits: [['DiskRecord[] = [this.vote()];', 'DiskRecord[] = [];']],
    says: 'currentTerm is not on the disk', why: 'so it must hold the term',
  },
  {
    ...PERSISTENCE, test: 'direct-restores-snapshot', mistake: 'restores no snapshot',
    edits: omit('state.snapshot = snapshot;'), says: 'state.snapshot is null', why: 'are gone',
  },
  {
    lab: 7, file: 'kv-server.ts', test: 'direct-read', harms: 'progress',
    mistake: 'never answers a read',
    edits: [['respond(isAllowed ?', 'void (isAllowed ?']],
    says: 'the answer is missing', why: 'The client is waiting',
  },
  {
    ...TRANSPORT, test: 'direct-delivers', mistake: 'delivers no message',
    edits: omit('this.parts.deliver(from, frame.message);'),
    says: 'the list of deliveries is []', why: 'parts.deliver',
  },
  {
    ...TRANSPORT, test: 'direct-writes', mistake: 'writes nothing to a new connection',
    edits: omit('for (const frame of frames) connection.write(frame);'),
    says: 'connection.write is not called', why: 'Once it is open',
  },
  {
    ...DRIVER, test: 'direct-sends-effect', harms: 'progress', mistake: 'sends no message',
    edits: omit('this.parts.send(effect.to, effect.message);'),
    says: 'the list of sent messages is []', why: 'parts.send',
  },
  {
    ...DRIVER, test: 'direct-waits-for-sync', harms: 'data', mistake: 'never asks for a sync',
    edits: omit('await this.save(() => this.parts.disk.sync());'),
    says: 'disk.sync is not called', why: 'sync effect',
  },
];
