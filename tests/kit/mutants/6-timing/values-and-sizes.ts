/** Mistakes that show only with awkward values or very large numbers. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(6, 'reads.ts', {
  'round-wraps-at-1000': {
    mistake: 'Begins again with round 1 after round 1,000, so old answers confirm new reads.',
    harms: 'data',
    edits: [['this.round++;', 'this.round = this.round % 1000 + 1;']],
    caughtBy: ['read-forgotten'],
    says: /^Read number 1001 was allowed before any follower had answered a new round/,
  },
  'round-has-16-bits': {
    mistake: 'Keeps its round in 16 bits.',
    harms: 'data',
    edits: [['this.round++;', 'this.round = (this.round + 1) & 0xffff;']],
    caughtBy: ['read-forgotten'],
    says: /^Read number 65536 was allowed before/,
  },
  'queues-4096-reads': {
    mistake: 'Forgets a read when 4,096 are waiting for the next round.',
    harms: 'progress',
    edits: [['this.queued.push({index, allow});',
      'if (this.queued.length < 4096) this.queued.push({index, allow});']],
    caughtBy: ['extremes'],
    says: /^Read number 4098 was not allowed/,
  },
});
