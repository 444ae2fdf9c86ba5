/** A browser that translates a page skips only `code`, and the elements that are marked. */
import {expect} from 'chai';
import {listKitFiles, readKitFile} from '../../../harness/parts/kit-files';

const CODE_OR_NAME = /<(pre|bdi)\b[^>]*>/g;

describe('the kit\'s HTML', () => {
  it('marks each block of code and each student\'s name against translation', () => {
    const tags = listKitFiles('harness')
      .filter(file => /\.(ts|js|html)$/.test(file))
      .flatMap(file => readKitFile(file).match(CODE_OR_NAME)?.map(tag => `${file}: ${tag}`) ?? []);
    expect(tags).to.not.be.empty;
    expect(tags.filter(tag => !tag.includes('translate="no"'))).to.deep.equal([]);
  });
});
