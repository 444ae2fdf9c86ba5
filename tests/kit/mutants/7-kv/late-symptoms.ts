/** Mistakes in persistence.ts that break a rule of an earlier lab, some time after the restart. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(7, 'persistence.ts', {
  'a-joins-all-records': {
    mistake: 'Restores the entries of all records in a row, also those that were replaced.',
    harms: 'data',
    edits: [['        entries.length = record.from - firstIndex;\n', '']],
    caughtBy: ['crash-over-conflict'],
    says: /Log Matching is broken/,
  },
  'a-syncs-only-to-send': {
    mistake: 'Syncs only if there is something to send.',
    harms: 'data',
    edits: [
      ['    if (this.areOwnEntries(changes)) return', `
    if (outgoing.length === 0 && changes.log !== undefined && !changes.vote) {
      return this.disk.append(changes.log as LogRecord & Json);
    }
    if (this.areOwnEntries(changes)) return`],
    ],
    caughtBy: ['figure-8-d'],
    says: /has applied .* it must be/,
    golden: true,
  },
});
