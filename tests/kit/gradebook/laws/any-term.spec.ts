/** Terms that a generator made up: a few of them, or many at full size. */
import * as fc from 'fast-check';
import {bySize} from '../../full-size';
import {TERM_PROPERTIES} from './term-properties';

const TERMS = bySize({usual: 15, full: 400});

describe('in any term', () => {
  for (const [title, property] of Object.entries(TERM_PROPERTIES)) {
    it(title, () => fc.assert(property, {seed: 42, numRuns: TERMS}));
  }
});
