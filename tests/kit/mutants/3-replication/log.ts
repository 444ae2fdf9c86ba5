/** Mistakes in log.ts. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(3, 'log.ts', {
  'forgets-commands-that-were-read': {
    mistake: 'empties the commands of its entries when they are read, and keeps their terms',
    harms: 'data',
    edits: [
      ['    return this.entries.slice(this.positionOf(index));\n', `
    const read = this.entries.slice(this.positionOf(index));
    this.entries = this.entries.map(({term}) => ({term, command: null}));
    return read;
`],
    ],
    caughtBy: ['receiver-1'],
    says: /^Log Matching is broken: the entry at index 1 of S2 changed after it was appended\.$/,
  },
  'R3-always-truncates': {
    mistake: 'cuts its log after the last entry of every request',
    harms: 'data',
    edits: [
      ['    if (added.length === 0) return true;',
       '    if (added.length === 0 && entries.length === 0) return true;'],
    ],
    caughtBy: ['receiver-11', 'every-log'],
    says: /must hold log|Log Matching is broken/,
  },
  'R4-heartbeats-truncate': {
    mistake: 'cuts its log after prevLogIndex, also for a heartbeat',
    harms: 'data',
    edits: [['    if (added.length === 0) return true;\n', '']],
    caughtBy: ['figure7-4'],
    says: /has log \(terms\)|removed entry/,
  },
  'R5-adds-at-the-end': {
    mistake: 'adds new entries behind its own, whatever they conflict with',
    harms: 'data',
    edits: [['    this.entries.length = position;\n', '']],
    caughtBy: ['replaced-leader'],
    says: /matchIndex is wrong|does not carry/,
  },
  'R5-never-truncates': {
    mistake: 'puts new entries in the place of its own, but removes nothing behind them',
    harms: 'data',
    edits: [
      [`
    this.entries.length = position;
    for (const entry of added) this.entries.push(entry);`,
       '    this.entries.splice(position, added.length, ...added);'],
    ],
    caughtBy: ['receiver-8'],
    says: /must hold log/,
  },
});
