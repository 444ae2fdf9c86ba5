/** Mistakes that show only with awkward values or very large numbers. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(1, 'log.ts', {
  'L-cuts-by-recursion': {
    mistake: 'Removes conflicting entries with a function that calls itself for each.',
    harms: 'progress',
    edits: [['    this.entries.length = position;', `
    const cut = (): void => {
      if (this.entries.length <= position) return;
      this.entries.pop();
      cut();
    };
    cut();`]],
    caughtBy: ['any-number'],
    says: /^A log of 30000 entries threw RangeError: Maximum call stack/,
  },
});
