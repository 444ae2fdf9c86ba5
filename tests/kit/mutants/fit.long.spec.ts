/** Many tests edit the reference's text, so a change there can make an edit miss. */
import {expect} from 'chai';
import {readKitFile} from '../../../harness/parts/kit-files';
import {allLabs} from '../../../harness/scenario/labs';
import {alternativesOf} from '../alternatives/all-alternatives';
import {allFreedoms, layOver as layFreedomOver} from '../freedoms/lay-over';
import {SAMPLE_EDITS} from '../house/rule-samples/edits';
import {editedText} from './edited-text';
import {allMutants, layOver} from './lay-over';

describe('the reference', () => {
  it('has the text that each mutant edits', () => {
    for (const mutant of allMutants()) expect(() => layOver(mutant)).to.not.throw();
  });

  it('has the text that each freedom edits', () => {
    for (const freedom of allFreedoms()) expect(() => layFreedomOver(freedom)).to.not.throw();
  });

  it('has the text that each rule\'s sample edits', () => {
    for (const [rule, {file, find, replace}] of Object.entries(SAMPLE_EDITS)) {
      const text = readKitFile(`reference/${file}`);
      const complaint = `the sample of ${rule} does not fit ${file}`;
      expect(() => editedText(text, [[find, replace]], complaint)).to.not.throw();
    }
  });

  it('has the text that each alternative edits', () => {
    for (const lab of allLabs()) expect(() => alternativesOf(lab)).to.not.throw();
  });
});
