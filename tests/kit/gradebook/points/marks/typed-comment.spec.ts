/** A comment's text survives the notation of a sheet's cell. */
import {expect} from 'chai';
import * as fc from 'fast-check';
import {
  cleanStaffText, listComments,
} from '../../../../../harness/gradebook/points/marks/staff-text';
import {
  readTyped, withoutEscapes, writeTyped,
} from '../../../../../harness/gradebook/points/marks/typed-text';
import {SEED} from '../../trials/random-runs';

describe('a typed comment', () => {
  it('stays one comment in a cell, and reads back as typed', async () => {
    const piece = fc.constantFrom(
      'log.ts', ':', ': ', ' line ', ' of ', '31', '\\', ' ', '\n', '\n', 'a', '=', '#L', '(');
    const anyText = fc.array(piece, {maxLength: 14, size: 'max'})
      .map(pieces => pieces.join('').replace(/ +$/gm, '').trimEnd())
      .filter(text => text !== '');
    await fc.assert(fc.property(anyText, typed => {
      const general = writeTyped(typed);
      const placed = writeTyped(typed, {file: 'log.ts', line: 2});
      const cell = `${general}\n${placed}`;
      expect(cleanStaffText(cell)).to.equal(cell);
      expect(listComments(cell).map(({text}) => text)).to.deep.equal([general, placed]);
      expect([withoutEscapes(general), readTyped(placed)]).to.deep.equal([typed, typed]);
    }), {numRuns: 2_000, seed: SEED});
  });
});
