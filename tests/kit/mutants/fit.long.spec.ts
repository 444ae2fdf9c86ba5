/** Mutants and freedoms are edits of the reference's text, so a change there can make one miss. */
import {expect} from 'chai';
import {allFreedoms, layOver as layFreedomOver} from '../freedoms/lay-over';
import {allMutants, layOver} from './lay-over';

describe('the reference', () => {
  it('has the text that each mutant edits', () => {
    for (const mutant of allMutants()) expect(() => layOver(mutant)).to.not.throw();
  });

  it('has the text that each freedom edits', () => {
    for (const freedom of allFreedoms()) expect(() => layFreedomOver(freedom)).to.not.throw();
  });
});
