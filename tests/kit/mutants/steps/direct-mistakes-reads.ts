/**
 * Mistakes in reads.ts that a direct test must catch, with the words of its failure.
 *
 * Read next: direct-mistakes-timed.ts, for the other files of labs 6 and 7.
 */
import type {DirectMistake} from './direct-mistakes';

const READS = {lab: 6, file: 'reads.ts'};
const SNAPSHOT_READS = {lab: 7, file: 'reads.ts'};

export const READ_MISTAKES: readonly DirectMistake[] = [
  {
    ...READS, test: 'direct-reads-all-applied',
    mistake: 'allows only one read in each call',
    harms: 'progress',
    edits: [[
      'this.confirmed.filter(({index}) => index > lastApplied);\n' +
        '    for (const {allow} of allowed) allow(true);',
      'this.confirmed.slice(1);\n    allowed[0].allow(true);',
    ]],
    says: 'the second read() is still pending', why: 'a read that this call skips',
  },
  {
    ...READS, test: 'direct-read-skips-busy',
    mistake: 'begins its rounds with sendAppendEntries, also for a busy follower',
    harms: 'progress',
    edits: [['this.server.sendHeartbeat(follower)', 'this.server.sendAppendEntries(follower)']],
    says: 'carried \'x\' to S2 is 21', why: 'only server.sendHeartbeat',
  },
  {
    ...READS, test: 'direct-reads-lead-again',
    mistake: 'counts rounds from 0 in each term, but keeps the answers of earlier terms',
    harms: 'data',
    edits: [['this.answered.clear();', 'this.round = 0;']],
    says: 'is resolved to true', why: 'answers from its earlier term',
  },
  {
    ...READS, test: 'direct-read-next-round',
    mistake: 'never begins a round for the reads that waited',
    harms: 'progress',
    edits: [
      ['if (this.queued.length > 0) this.beginRound();', ''],
    ],
    says: 'the last read() is still pending', why: 'waits forever if nobody begins it',
  },
  {
    ...SNAPSHOT_READS, test: 'direct-reads-with-snapshot',
    mistake: 'allows a read only if its log still has an applied entry of its own term',
    harms: 'progress',
    edits: [['    const {lastApplied} = this.server.state;\n', `
    const {lastApplied, log, currentTerm} = this.server.state;
    if (log.entryAt(lastApplied)?.term !== currentTerm) return;
`]],
    says: 'read() is still pending', why: 'with entryAt',
  },
];
