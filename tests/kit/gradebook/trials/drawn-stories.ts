/**
 * Draws a term of stories. In each, staff grant an appeal, and then give an old file again.
 *
 * The first value of each list is the plainest, because shrinking moves towards it.
 * Read next: trial-stories.ts, which enters such a term.
 */
import * as fc from 'fast-check';
import type {LineCell} from '../laws/line-model';

export const WAYS_BY_CELL = {
  time: ['--at', 'corrected file'],
  midterm: ['command', 'sheet', 'page', 'corrected file'],
  adjustment: ['corrected file', 'sheet', 'page', 'command', 'further list'],
  owner: ['corrected file'],
} as const;

export interface Story {
  readonly cell: LineCell;
  readonly way: typeof WAYS_BY_CELL[LineCell][number];
  /** This picks the old file among those that can be given again. */
  readonly file: number;
  /** This picks the line of that file which the appeal is about. */
  readonly line: number;
  /** An appeal by hand returns to the cell's first value. */
  readonly goesBack: boolean;
  readonly meanwhile: 'nothing' | 'compact' | 'new zone';
  /** With clones, a colleague gives the old file before she has pulled the appeal. */
  readonly plot: 'plain' | 'undo first' | 'undo last' | 'clone gives first' | 'clone gives last';
  readonly hasFurtherStudent: boolean;
  readonly isRenamed: boolean;
}

const story: fc.Arbitrary<Story> = fc
  .constantFrom<LineCell>('midterm', 'midterm', 'time', 'time', 'adjustment', 'adjustment', 'owner')
  .chain(cell => fc.record({
    cell: fc.constant(cell),
    way: fc.constantFrom(...WAYS_BY_CELL[cell]),
    file: fc.nat(11),
    line: fc.constantFrom(0, 0, 0, 1, 2, 3),
    goesBack: fc.constantFrom(false, false, true),
    meanwhile: fc.constantFrom('nothing', 'nothing', 'compact', 'new zone'),
    plot: fc.constantFrom(
      'plain', 'plain', 'undo first', 'undo last', 'clone gives first', 'clone gives last'),
    hasFurtherStudent: fc.boolean(),
    isRenamed: fc.boolean(),
  }));

export const storyTerms = fc.array(story, {minLength: 5, maxLength: 9, size: 'max'});
