/** Mistakes in timing.ts. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(7, 'timing.ts', {
  'b-waits-for-the-rest': {
    mistake: 'Takes the answer to a snapshot for no answer to what it sent.',
    harms: 'nothing',
    edits: [
      [`
  sentFrom: number;`, `
  sentFrom: number;
  sentUpTo?: number;`],
      [`
    if (conversation.sentFrom !== nextIndex[from]) conversation.sentFrom = 0;`, `
    const next = nextIndex[from] ?? 0;
    if (next < conversation.sentFrom || next > (conversation.sentUpTo ?? 0)) {
      conversation.sentFrom = 0;
    }`],
      ['{sentFrom, sentAtMs: Date.now()}',
       '{sentFrom, sentUpTo: log.lastIndex, sentAtMs: Date.now()}'],
    ],
    caughtBy: ['entries-follow'],
    says: /took \d+ms for the entries that follow an acknowledged snapshot/,
    golden: true,
  },
  'b-resends-with-heartbeats': {
    mistake: 'Sends a snapshot again with every heartbeat.',
    harms: 'nothing',
    edits: [
      [`
    const {nextIndex, log} = this.server.state;
    const firstIndex = nextIndex[follower] ?? 0;
    const sentFrom = firstIndex <= log.lastIndex ? firstIndex : 0;`, `
    const {nextIndex, log} = this.server.state;
    const firstIndex = nextIndex[follower] ?? 0;
    const isInLog = firstIndex > log.lastIncludedIndex && firstIndex <= log.lastIndex;
    const sentFrom = isInLog ? firstIndex : 0;`],
    ],
    caughtBy: ['a-snapshot-crosses-once-to-a-follower', 'a-follower-that-does-not-answer-is-not'],
    says: /Too many InstallSnapshot messages: \d+ to S3/,
  },
});
