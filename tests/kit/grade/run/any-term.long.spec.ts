/** Many terms that a generator made up. */
import fc from 'fast-check';
import {TERM_PROPERTIES} from './term-properties';
import {IS_FULL_SIZE} from '../../full-size';

describe('in any term', () => {
  for (const [title, property] of Object.entries(TERM_PROPERTIES)) {
    it(title, () => { fc.assert(property, {seed: 2026, numRuns: IS_FULL_SIZE ? 400 : 60}); });
  }
});
